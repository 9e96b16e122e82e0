package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.storage.codec.TokenPrefix;
import io.ringsim.storage.disk.CorruptFileException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The in-memory index summary: the first key of each index block, stored in parallel arrays.
 *
 * <p>{@link Component#SUMMARY} holds {@code varint interval, varint blocks}, then for each block {@code bytes key,
 * varint offset, varint length, int check, varint position}. Offset, length and check describe the block in the index
 * file, and position is that of its first partition in the data. Offset and position are deltas from the previous
 * block.
 */
final class Summary {
    /** The number of keys per index block. The last block may have fewer. */
    static final int INTERVAL = 128;

    private final Partitioner partitioner;
    private int size;
    /**
     * The {@link TokenPrefix} of each block's first key. Under some partitioners, different tokens have equal prefixes.
     */
    private long[] prefixes;

    private long[] offsets;
    private int[] lengths;
    private int[] checks;
    private long[] positions;
    private int[] keyEnds;
    private byte[] keys;

    Summary(Partitioner partitioner, int capacity) {
        this.partitioner = partitioner;
        prefixes = new long[capacity];
        offsets = new long[capacity];
        lengths = new int[capacity];
        checks = new int[capacity];
        positions = new long[capacity];
        keyEnds = new int[capacity];
        keys = new byte[capacity * 16];
    }

    void add(Bytes key, Token token, long offset, int length, int check, long position) {
        if (size == prefixes.length) {
            int larger = Math.max(16, 2 * size);
            prefixes = Arrays.copyOf(prefixes, larger);
            offsets = Arrays.copyOf(offsets, larger);
            lengths = Arrays.copyOf(lengths, larger);
            checks = Arrays.copyOf(checks, larger);
            positions = Arrays.copyOf(positions, larger);
            keyEnds = Arrays.copyOf(keyEnds, larger);
        }
        int start = keyStart(size);
        int end = Math.addExact(start, key.size());
        if (end > keys.length) {
            keys = Arrays.copyOf(keys, Math.max(end, 2 * keys.length));
        }
        key.writeTo(ByteBuffer.wrap(keys, start, key.size()));
        prefixes[size] = TokenPrefix.of(token);
        offsets[size] = offset;
        lengths[size] = length;
        checks[size] = check;
        positions[size] = position;
        keyEnds[size] = end;
        size++;
    }

    private int keyStart(int block) {
        return block == 0 ? 0 : keyEnds[block - 1];
    }

    Partitioner partitioner() {
        return partitioner;
    }

    int size() {
        return size;
    }

    /** Returns the offset of the block in the index file. */
    long offset(int block) {
        return offsets[block];
    }

    int length(int block) {
        return lengths[block];
    }

    int check(int block) {
        return checks[block];
    }

    /** Returns the data position of the block's first partition. */
    long position(int block) {
        return positions[block];
    }

    Key key(int block) {
        int start = keyStart(block);
        return Key.of(partitioner, Bytes.read(ByteBuffer.wrap(keys).position(start), keyEnds[block] - start));
    }

    /** Returns the only block that can contain the key, or -1 if the key sorts before all blocks. */
    int blockOf(Key key) {
        return last(TokenPrefix.of(key.token()), block -> key(block).compareTo(key) <= 0);
    }

    /** Returns the last block whose first token is at most the given token, or -1 if there is none. */
    int blockOf(Token token) {
        return last(TokenPrefix.of(token), block -> key(block).token().compareTo(token) <= 0);
    }

    /** Returns the block of the partition that starts at the data position. */
    int blockAt(long position) {
        int index = Arrays.binarySearch(positions, 0, size, position);
        return index >= 0 ? index : Math.max(0, -index - 2);
    }

    /** Returns the last block that has a smaller prefix, or has an equal prefix and satisfies {@code included}. */
    private int last(long prefix, IntPredicate included) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (prefixes[middle] < prefix || (prefixes[middle] == prefix && included.test(middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    ByteBuffer write() {
        var to = ByteBuffer.allocate(Math.addExact(32, Math.addExact(Math.multiplyExact(size, 44), keyStart(size))));
        Varint.put(to, INTERVAL);
        Varint.put(to, size);
        for (int i = 0; i < size; i++) {
            int start = keyStart(i);
            Varint.put(to, keyEnds[i] - start);
            to.put(keys, start, keyEnds[i] - start);
            Varint.put(to, offsets[i] - (i == 0 ? 0 : offsets[i - 1]));
            Varint.put(to, lengths[i]);
            to.putInt(checks[i]);
            Varint.put(to, positions[i] - (i == 0 ? 0 : positions[i - 1]));
        }
        return to.flip();
    }

    /**
     * Deserializes and validates a summary.
     *
     * @param indexSize the size of the index file, in which all blocks must lie
     * @param partitions the number of partitions, which determines the expected number of blocks
     */
    static Summary read(ByteBuffer from, Partitioner partitioner, long indexSize, long partitions, String path)
            throws CorruptFileException {
        try {
            int interval = Varint.getInt(from, Integer.MAX_VALUE);
            int blocks = Varint.getInt(from, from.remaining());
            if (interval != INTERVAL || blocks != (partitions + INTERVAL - 1) / INTERVAL) {
                throw new MalformedException(
                        blocks + " blocks of " + interval + " keys do not match " + partitions + " partitions");
            }
            var read = new Summary(partitioner, blocks);
            long offset = 0;
            long position = 0;
            for (int i = 0; i < blocks; i++) {
                var key = Varint.getBytes(from);
                offset += Varint.get(from);
                int length = Varint.getInt(from, Integer.MAX_VALUE);
                int check = (int) ((long) Varint.getByte(from) << 24
                        | Varint.getByte(from) << 16
                        | Varint.getByte(from) << 8
                        | Varint.getByte(from));
                position += Varint.get(from);
                if (offset < Header.BYTES
                        || length < IndexFile.MIN_PIECE
                        || offset > indexSize - length
                        || position < 0) {
                    throw new MalformedException("a block of " + length + " bytes at offset " + offset
                            + " does not fit an index of size " + indexSize);
                }
                read.add(key, Key.of(partitioner, key).token(), offset, length, check, position);
            }
            if (from.hasRemaining()) {
                throw new MalformedException("found " + from.remaining() + " unexpected bytes after the last block");
            }
            return read;
        } catch (MalformedException | IllegalArgumentException cause) {
            throw SmallFile.malformed(path, from, cause);
        }
    }
}
