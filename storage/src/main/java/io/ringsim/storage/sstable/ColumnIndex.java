package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Deletion;
import io.ringsim.data.Position;
import io.ringsim.data.Slice;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import io.ringsim.storage.codec.RowCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The index of a wide partition, which locates its blocks of rows.
 *
 * <pre>
 * index       varint header, byte flags, [deletion], varint blocks, blocks
 *   flags     1 has a partition deletion, 2 has a static row
 * block       end first, end last, varint width, byte flags, [deletion open]
 *   flags     1 a range tombstone is open at the start of the block
 * end         byte side + 2, bytes clustering
 * </pre>
 *
 * <p>A partition has this index if its items fill more than one block of {@code column_index_size} bytes. A block ends
 * with the item that brings it to that size. Blocks are contiguous.
 *
 * @param headerLength the number of bytes from the start of the partition to its first block
 * @param deletion the partition-level deletion
 * @param blocks the blocks in clustering order; at least one
 */
record ColumnIndex(int headerLength, Deletion deletion, boolean hasStatic, List<Block> blocks) {
    private static final int DELETED = 1;
    private static final int STATIC = 2;

    /** An upper bound on the serialized size of the index header, and of a block without its clusterings. */
    private static final int MAX_FIXED_BYTES = 64;

    /**
     * A run of consecutive rows and markers.
     *
     * @param offset the offset from the start of the partition, in bytes
     * @param width the length in bytes
     * @param open the range tombstone that is open at the start of the block, or {@code LIVE}
     */
    record Block(Position first, Position last, long offset, long width, Deletion open) {
        long end() {
            return offset + width;
        }
    }

    ColumnIndex {
        blocks = List.copyOf(blocks);
    }

    /**
     * Returns the index of the first block that may contain items at or after the start of the slice, or the number of
     * blocks if there is none.
     */
    int firstBlockOf(Slice slice, Comparator<Bytes> order) {
        int low = 0;
        int high = blocks.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (blocks.get(middle).last().compareTo(slice.from(), order) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Returns the index of the last block that starts at or before the end of the slice, but at least {@code first}.
     */
    int lastBlockOf(Slice slice, int first, Comparator<Bytes> order) {
        int low = first;
        int high = blocks.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (blocks.get(middle).first().compareTo(slice.to(), order) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    ByteBuffer write() {
        int size = MAX_FIXED_BYTES;
        for (var block : blocks) {
            size += MAX_FIXED_BYTES
                    + block.first().clustering().size()
                    + block.last().clustering().size();
        }
        var to = ByteBuffer.allocate(size);
        Varint.put(to, headerLength);
        to.put((byte) ((deletion.isLive() ? 0 : DELETED) | (hasStatic ? STATIC : 0)));
        if (!deletion.isLive()) {
            RowCodec.write(deletion, to);
        }
        Varint.put(to, blocks.size());
        for (var block : blocks) {
            RowCodec.write(block.first, to);
            RowCodec.write(block.last, to);
            Varint.put(to, block.width);
            to.put((byte) (block.open.isLive() ? 0 : 1));
            if (!block.open.isLive()) {
                RowCodec.write(block.open, to);
            }
        }
        return to.flip();
    }

    /**
     * Deserializes and validates a column index.
     *
     * @param partitionSize the partition's size in bytes; the blocks must extend exactly to the end-of-partition byte
     */
    static ColumnIndex read(ByteBuffer from, long partitionSize) throws MalformedException {
        int headerLength = Varint.getInt(from, (int) Math.min(Integer.MAX_VALUE, partitionSize));
        int flags = Varint.getInt(from, DELETED | STATIC);
        var deletion = (flags & DELETED) == 0 ? Deletion.LIVE : RowCodec.readDeletion(from);
        int count = Varint.getInt(from, from.remaining());
        var blocks = new ArrayList<Block>();
        long offset = headerLength;
        for (int i = 0; i < count; i++) {
            var first = RowCodec.readSliceBound(from);
            var last = RowCodec.readSliceBound(from);
            long width = Varint.get(from);
            var open = Varint.getInt(from, 1) == 0 ? Deletion.LIVE : RowCodec.readDeletion(from);
            if (width <= 0 || width > partitionSize - offset) {
                throw new MalformedException("a block of " + width + " bytes at offset " + offset
                        + " does not fit a partition of size " + partitionSize);
            }
            blocks.add(new Block(first, last, offset, width, open));
            offset += width;
        }
        boolean coversPartition = count > 0 && offset == partitionSize - 1;
        if (!coversPartition || from.hasRemaining()) {
            throw new MalformedException(
                    "the blocks of a partition of " + partitionSize + " bytes end at offset " + offset);
        }
        return new ColumnIndex(headerLength, deletion, (flags & STATIC) != 0, blocks);
    }
}
