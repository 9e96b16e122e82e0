package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Iterates over the index entries of an SSTable for streaming. An index block without column indexes is already in the
 * wire format, so its length is known without reading it. Not thread-safe.
 */
final class IndexEntryCursor {
    /** The visitor of the index entries. */
    interface EntryVisitor {
        /**
         * Visits a single entry.
         *
         * @param columns the serialized column index, or an empty buffer if there is none; valid only during the call
         */
        void visitEntry(Bytes key, long size, ByteBuffer columns) throws IOException;

        /** Visits a whole index block, whose entries are already in the wire format. */
        void visitBlock(int block, int entries, int bytes) throws IOException;
    }

    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    private final IndexFile index;
    private final Summary summary;
    private final ReadBuffers buffers = new ReadBuffers();
    private int block;
    /** The unread part of the current block; empty between blocks. */
    private ByteBuffer body = EMPTY;
    /** The data position of the next entry's partition. */
    private long position;

    private IndexEntryCursor(IndexFile index, int block) {
        this.index = index;
        this.summary = index.summary();
        this.block = block;
        this.position = summary.position(block);
    }

    /** Returns a cursor at the first entry whose partition starts at or after the data position. */
    static IndexEntryCursor from(IndexFile index, long position) throws IOException {
        var cursor = new IndexEntryCursor(index, index.summary().blockAt(position));
        cursor.advanceTo(position, new EntryVisitor() {
            @Override
            public void visitEntry(Bytes key, long size, ByteBuffer columns) {
                // Skip entries before the start position.
            }

            @Override
            public void visitBlock(int blockIndex, int entries, int bytes) {
                // Skip blocks before the start position.
            }
        });
        return cursor;
    }

    /** Visits all remaining entries whose partitions start before the data position {@code end}. */
    void advanceTo(long end, EntryVisitor visitor) throws IOException {
        while (position < end && block < summary.size()) {
            boolean needsWholeBlock = !body.hasRemaining() && endOf(block) <= end;
            if (needsWholeBlock && isInWireFormat(block)) {
                visitor.visitBlock(block, index.entriesIn(block), entryBytes(block));
                position = endOf(block);
                block++;
            } else {
                visitNextEntry(visitor);
            }
        }
    }

    private void visitNextEntry(EntryVisitor visitor) throws IOException {
        if (!body.hasRemaining()) {
            var entries = readEntries(block);
            body = ByteBuffer.allocate(entries.remaining()).put(entries).flip();
        }
        try {
            var key = Varint.getBytes(body);
            long size = index.readPartitionSize(body, position);
            var columns = index.readColumnIndexBody(Varint.get(body), buffers);
            visitor.visitEntry(key, size, columns);
            position += size;
        } catch (MalformedException cause) {
            throw index.corrupt(block, cause);
        }
        if (!body.hasRemaining()) {
            block++;
        }
    }

    /** Returns the serialized entries of a block. The buffer is valid until the next read. */
    ByteBuffer readEntries(int blockIndex) throws IOException {
        var blockBody = index.readBlock(blockIndex, buffers);
        return blockBody.position(blockBody.position() + Long.BYTES);
    }

    private int entryBytes(int blockIndex) {
        return summary.length(blockIndex) - IndexFile.MIN_PIECE - Long.BYTES;
    }

    private long endOf(int blockIndex) {
        return blockIndex + 1 < summary.size() ? summary.position(blockIndex + 1) : index.dataLength();
    }

    /** Returns true if the block has no column indexes, which would be stored immediately before it. */
    private boolean isInWireFormat(int blockIndex) {
        long previousEnd =
                blockIndex == 0 ? Header.BYTES : summary.offset(blockIndex - 1) + summary.length(blockIndex - 1);
        return summary.offset(blockIndex) == previousEnd;
    }
}
