package io.ringsim.storage.sstable;

import io.ringsim.data.Key;
import io.ringsim.network.wire.Varint;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.disk.TrickleFsyncFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Writes {@link Component#INDEX} in the format that {@link IndexFile} describes, and builds the index summary. */
final class IndexWriter {
    static final int DEFAULT_BUFFER = 512 << 10;

    private static final int INITIAL_BUFFER_BYTES = 256;
    private static final ByteBuffer NO_COLUMN_INDEX = ByteBuffer.allocate(0);

    private static final int INITIAL_SUMMARY_BLOCKS = 16;

    private final TrickleFsyncFile file;
    private final CRC32C pieceChecksum = new CRC32C();
    private final CRC32C fileChecksum = new CRC32C();
    private final Summary summary;
    private final int bufferSize;

    /** The completed pieces that are not yet written to the file. */
    private ByteBuffer output = ByteBuffer.allocate(INITIAL_BUFFER_BYTES);

    private long written;

    /** The body of the index block being built. */
    private ByteBuffer block = ByteBuffer.allocate(INITIAL_BUFFER_BYTES);

    private Optional<Key> firstOfBlock = Optional.empty();
    private long firstPosition;
    private int keysInBlock;

    IndexWriter(TrickleFsyncFile file, Partitioner partitioner) {
        this(file, partitioner, DEFAULT_BUFFER);
    }

    IndexWriter(TrickleFsyncFile file, Partitioner partitioner, int bufferSize) {
        this.bufferSize = bufferSize;
        this.file = file;
        this.summary = new Summary(partitioner, INITIAL_SUMMARY_BLOCKS);
        Header.write(Component.INDEX, output);
    }

    void add(Key key, long position, long size, Optional<ColumnIndex> columns) throws IOException {
        add(key, position, size, columns.map(ColumnIndex::write).orElse(NO_COLUMN_INDEX));
    }

    /** Adds an entry with an already serialized column index, which is empty if the partition has none. */
    void add(Key key, long position, long size, ByteBuffer columns) throws IOException {
        long columnsOffset = columns.hasRemaining() ? writePiece(IndexFile.COLUMNS, columns) : 0;
        if (firstOfBlock.isEmpty()) {
            firstOfBlock = Optional.of(key);
            firstPosition = position;
            block.putLong(position);
        }
        int needed = Varint.size(key.bytes()) + Varint.size(size) + Varint.size(columnsOffset);
        if (block.remaining() < needed) {
            block = ByteBuffer.allocate(Math.max(2 * block.capacity(), block.position() + needed))
                    .put(block.flip());
        }
        Varint.put(block, key.bytes());
        Varint.put(block, size);
        Varint.put(block, columnsOffset);
        keysInBlock++;
        if (keysInBlock == Summary.INTERVAL) {
            finishBlock();
        }
    }

    private void finishBlock() throws IOException {
        if (firstOfBlock.isEmpty()) {
            return;
        }
        var first = firstOfBlock.get();
        int length = block.position() + IndexFile.MIN_PIECE;
        long offset = writePiece(IndexFile.KEYS, block.flip());
        summary.add(first.bytes(), first.token(), offset, length, (int) pieceChecksum.getValue(), firstPosition);
        block.clear();
        firstOfBlock = Optional.empty();
        keysInBlock = 0;
    }

    /** Appends a piece, and returns its file offset. */
    private long writePiece(byte kind, ByteBuffer body) throws IOException {
        makeRoom(Math.addExact(body.remaining(), IndexFile.MIN_PIECE));
        int start = output.position();
        output.put(kind).putInt(body.remaining()).put(body);
        pieceChecksum.reset();
        pieceChecksum.update(output.array(), start, output.position() - start);
        output.putInt((int) pieceChecksum.getValue());
        return written + start;
    }

    private void makeRoom(int bytes) throws IOException {
        if (output.remaining() >= bytes) {
            return;
        }
        if ((long) output.position() + bytes > bufferSize) {
            flush();
        }
        if (output.remaining() < bytes) {
            int doubled = (int) Math.min(bufferSize, 2L * output.capacity());
            int capacity = Math.max(doubled, Math.addExact(output.position(), bytes));
            output = ByteBuffer.allocate(capacity).put(output.flip());
        }
    }

    private void flush() throws IOException {
        fileChecksum.update(output.array(), 0, output.position());
        output.flip();
        int length = output.remaining();
        file.write(output, written);
        written += length;
        output.clear();
    }

    /** Writes the last block and all buffered output. */
    void finish() throws IOException {
        finishBlock();
        flush();
    }

    Summary summary() {
        return summary;
    }

    Statistics.Part part() {
        return new Statistics.Part(written, (int) fileChecksum.getValue());
    }
}
