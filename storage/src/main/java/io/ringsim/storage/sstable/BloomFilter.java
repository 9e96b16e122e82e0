package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.storage.disk.CorruptFileException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A blocked Bloom filter of partition keys. All bits of a key lie in one 512-bit block, which is one CPU cache line.
 *
 * <p>The hash is derived from the key's Murmur3 token, or from its bytes under other partitioners. The upper 32 bits of
 * the hash select the block. Each probe takes nine bits of the remixed hash, which is remixed again after every seven
 * probes.
 *
 * <p>The body of {@link Component#FILTER} is {@code int k, int n}, and n blocks of eight little-endian 64-bit words.
 * The number of probes k is 1 to 14. Bit b of a block is bit b mod 64 of word b / 64. Arithmetic is modulo 2^64, shifts
 * are unsigned, and G is 0x9E3779B97F4A7C15:
 *
 * <pre>
 * mix(v)      v ^= v &gt;&gt; 33; v *= 0xff51afd7ed558ccd; v ^= v &gt;&gt; 33; v *= 0xc4ceb9fe1a85ec53; v ^= v &gt;&gt; 33
 * hash(key)   under Murmur3Partitioner: mix(token)
 *             otherwise: h = length * G; for each 8 whole bytes as a long: h = mix(h ^ long);
 *             mix(h ^ the remaining bytes as a big-endian number)
 * block       ((hash &gt;&gt; 32) * n) &gt;&gt; 32
 * bits        d = hash; for i = 0 to k - 1: if i mod 7 = 0 then d = mix(d + G), else d = d &gt;&gt; 9; bit d mod 512
 * </pre>
 */
final class BloomFilter {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int BLOCK_BYTES = 64;
    private static final int BLOCK_BITS = 8 * BLOCK_BYTES;
    private static final int BITS_PER_PROBE = 9;
    private static final int PROBES_PER_MIX = Long.SIZE / BITS_PER_PROBE;
    /** The blocks that fit in the file, leaving the size of one block for its header and checksum. */
    private static final int MAX_BLOCKS = (SmallFile.LIMIT - BLOCK_BYTES) / BLOCK_BYTES;

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private final int probes;
    private final int blocks;
    private final byte[] bits;

    private BloomFilter(int probes, byte[] bits) {
        this.probes = probes;
        this.blocks = bits.length / BLOCK_BYTES;
        this.bits = bits;
    }

    /**
     * Creates an empty filter.
     *
     * @param keys the expected number of keys; more keys raise the false-positive rate
     * @param falsePositiveTarget the target false-positive probability, strictly between 0 and 1
     */
    static BloomFilter withCapacity(long keys, double falsePositiveTarget) {
        var sizing = BloomSizing.of(falsePositiveTarget);
        long neededBlocks = (long) Math.ceil(Math.max(1, keys) * sizing.bitsPerKey() / BLOCK_BITS);
        int blocks = (int) Math.min(MAX_BLOCKS, Math.max(1, neededBlocks));
        return new BloomFilter(sizing.probes(), new byte[blocks * BLOCK_BYTES]);
    }

    void add(Key key) {
        long hash = hash(key);
        int blockStart = blockOffset(hash);
        long probeBits = hash;
        for (int i = 0; i < probes; i++) {
            probeBits = i % PROBES_PER_MIX == 0 ? mix(probeBits + GOLDEN_RATIO) : probeBits >>> BITS_PER_PROBE;
            int bit = (int) probeBits & (BLOCK_BITS - 1);
            int offset = wordOffset(blockStart, bit);
            LONGS.set(bits, offset, (long) LONGS.get(bits, offset) | 1L << bit);
        }
    }

    /** Returns false only if the key was never added. */
    boolean mayContain(Key key) {
        long hash = hash(key);
        int blockStart = blockOffset(hash);
        long probeBits = hash;
        for (int i = 0; i < probes; i++) {
            probeBits = i % PROBES_PER_MIX == 0 ? mix(probeBits + GOLDEN_RATIO) : probeBits >>> BITS_PER_PROBE;
            int bit = (int) probeBits & (BLOCK_BITS - 1);
            long word = (long) LONGS.get(bits, wordOffset(blockStart, bit));
            if ((word & (1L << bit)) == 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the byte offset of the 64-bit word that holds a bit of a block. */
    private static int wordOffset(int blockStart, int bit) {
        return blockStart + bit / Long.SIZE * Long.BYTES;
    }

    /** Returns the byte offset of the block that the hash selects. */
    private int blockOffset(long hash) {
        return (int) (((hash >>> 32) * blocks) >>> 32) * BLOCK_BYTES;
    }

    private static long hash(Key key) {
        return key.token() instanceof LongToken hashed ? mix(hashed.value()) : hash(key.bytes());
    }

    private static long hash(Bytes key) {
        long hash = key.size() * GOLDEN_RATIO;
        int offset = 0;
        for (; offset + Long.BYTES <= key.size(); offset += Long.BYTES) {
            hash = mix(hash ^ key.longAt(offset));
        }
        long rest = 0;
        for (; offset < key.size(); offset++) {
            rest = rest << Byte.SIZE | (key.at(offset) & 0xFF);
        }
        return mix(hash ^ rest);
    }

    /** The finalizer of MurmurHash3. */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 33)) * 0xff51afd7ed558ccdL;
        mixed = (mixed ^ (mixed >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return mixed ^ (mixed >>> 33);
    }

    /** Serializes the filter as {@code int probes, int blocks, blocks}. */
    ByteBuffer write() {
        return ByteBuffer.allocate(2 * Integer.BYTES + bits.length)
                .putInt(probes)
                .putInt(blocks)
                .put(bits)
                .flip();
    }

    static BloomFilter read(ByteBuffer body, String path) throws CorruptFileException {
        if (body.remaining() < 2 * Integer.BYTES) {
            throw Header.corrupt(path, Header.BYTES, "the file is truncated");
        }
        int probes = body.getInt();
        int blocks = body.getInt();
        boolean hasValidProbes = probes >= 1 && probes <= BloomSizing.MAX_PROBES;
        boolean hasValidBlocks = blocks >= 1 && (long) blocks * BLOCK_BYTES == body.remaining();
        if (!hasValidProbes || !hasValidBlocks) {
            throw Header.corrupt(
                    path,
                    Header.BYTES,
                    blocks + " blocks and " + probes + " probes are invalid for a filter of this size");
        }
        var bits = new byte[body.remaining()];
        body.get(bits);
        return new BloomFilter(probes, bits);
    }
}
