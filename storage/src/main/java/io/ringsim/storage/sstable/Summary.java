package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.storage.codec.TokenPrefix;
import io.ringsim.storage.disk.HeapLimit;
import java.io.IOException;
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

    private static final int MIN_CAPACITY = 16;
    private static final int ESTIMATED_KEY_BYTES = 16;

    /** Upper bounds on the serialized size of the header, and of a block's entry without its key. */
    private static final int MAX_HEADER_BYTES = 32;

    private static final int MAX_ENTRY_BYTES = 44;

    private final Partitioner partitioner;
    private int size;
    /**
     * The {@link TokenPrefix} of each block's first key. Under some partitioners, different tokens have equal prefixes.
     */
    private long[] prefixes;

    private long[] offsets;
    private int[] lengths;
    private int[] checksums;
    private long[] positions;
    /** The end offset of each block's first key in {@link #keys}, which holds all these keys back to back. */
    private int[] keyEnds;

    private byte[] keys;

    Summary(Partitioner partitioner, int capacity) {
        this.partitioner = partitioner;
        prefixes = new long[capacity];
        offsets = new long[capacity];
        lengths = new int[capacity];
        checksums = new int[capacity];
        positions = new long[capacity];
        keyEnds = new int[capacity];
        keys = new byte[capacity * ESTIMATED_KEY_BYTES];
    }

    void add(Bytes key, Token token, long offset, int length, int check, long position) {
        if (size == prefixes.length) {
            int capacity = Math.max(MIN_CAPACITY, 2 * size);
            prefixes = Arrays.copyOf(prefixes, capacity);
            offsets = Arrays.copyOf(offsets, capacity);
            lengths = Arrays.copyOf(lengths, capacity);
            checksums = Arrays.copyOf(checksums, capacity);
            positions = Arrays.copyOf(positions, capacity);
            keyEnds = Arrays.copyOf(keyEnds, capacity);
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
        checksums[size] = check;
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

    int checksum(int block) {
        return checksums[block];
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
        return findLastBlock(TokenPrefix.of(key.token()), block -> key(block).compareTo(key) <= 0);
    }

    /** Returns the last block whose first token is at most the given token, or -1 if there is none. */
    int blockOf(Token token) {
        return findLastBlock(TokenPrefix.of(token), block -> key(block).token().compareTo(token) <= 0);
    }

    /** Returns the block of the partition that starts at the data position. */
    int blockAt(long position) {
        int index = Arrays.binarySearch(positions, 0, size, position);
        return index >= 0 ? index : Math.max(0, -index - 2);
    }

    /** Returns the last block that has a smaller prefix, or has an equal prefix and satisfies {@code isIncluded}. */
    private int findLastBlock(long prefix, IntPredicate isIncluded) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (prefixes[middle] < prefix || (prefixes[middle] == prefix && isIncluded.test(middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    ByteBuffer write() {
        int entryBytes = Math.addExact(Math.multiplyExact(size, MAX_ENTRY_BYTES), keyStart(size));
        var to = ByteBuffer.allocate(Math.addExact(MAX_HEADER_BYTES, entryBytes));
        Varint.put(to, INTERVAL);
        Varint.put(to, size);
        for (int i = 0; i < size; i++) {
            int start = keyStart(i);
            Varint.put(to, keyEnds[i] - start);
            to.put(keys, start, keyEnds[i] - start);
            Varint.put(to, offsets[i] - (i == 0 ? 0 : offsets[i - 1]));
            Varint.put(to, lengths[i]);
            to.putInt(checksums[i]);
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
            throws IOException {
        try {
            int interval = Varint.getInt(from, Integer.MAX_VALUE);
            int blocks = Varint.getInt(from, from.remaining());
            if (interval != INTERVAL || blocks != (partitions + INTERVAL - 1) / INTERVAL) {
                throw new MalformedException(
                        blocks + " blocks of " + interval + " keys do not match " + partitions + " partitions");
            }
            HeapLimit.check(path, (long) blocks * (MAX_ENTRY_BYTES + ESTIMATED_KEY_BYTES));
            var summary = new Summary(partitioner, blocks);
            long offset = 0;
            long position = 0;
            for (int i = 0; i < blocks; i++) {
                var key = Varint.getBytes(from);
                offset += Varint.get(from);
                int length = Varint.getInt(from, Integer.MAX_VALUE);
                int check = readChecksum(from);
                position += Varint.get(from);
                boolean fitsIndex =
                        offset >= Header.BYTES && length >= IndexFile.MIN_PIECE && offset <= indexSize - length;
                if (!fitsIndex || position < 0) {
                    throw new MalformedException("a block of " + length + " bytes at offset " + offset
                            + " does not fit an index of size " + indexSize);
                }
                summary.add(key, Key.of(partitioner, key).token(), offset, length, check, position);
            }
            if (from.hasRemaining()) {
                throw new MalformedException("found " + from.remaining() + " unexpected bytes after the last block");
            }
            return summary;
        } catch (MalformedException | IllegalArgumentException cause) {
            throw SmallFile.malformed(path, from, cause);
        }
    }

    /** Reads a big-endian int byte by byte, so that a truncated file is reported as malformed. */
    private static int readChecksum(ByteBuffer from) throws MalformedException {
        int checksum = 0;
        for (int i = 0; i < Integer.BYTES; i++) {
            checksum = checksum << Byte.SIZE | Varint.getByte(from);
        }
        return checksum;
    }
}
