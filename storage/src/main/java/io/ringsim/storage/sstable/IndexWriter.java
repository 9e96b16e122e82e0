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

    private static final int FIRST_BYTES = 256;
    private static final ByteBuffer NONE = ByteBuffer.allocate(0);

    private final TrickleFsyncFile file;
    private final CRC32C pieceCheck = new CRC32C();
    private final CRC32C check = new CRC32C();
    private final Summary summary;
    private final int bufferSize;

    /** The completed pieces that are not yet written to the file. */
    private ByteBuffer output = ByteBuffer.allocate(FIRST_BYTES);

    private long written;

    /** The body of the index block being built. */
    private ByteBuffer block = ByteBuffer.allocate(FIRST_BYTES);

    private Optional<Key> firstOfBlock = Optional.empty();
    private long firstPosition;
    private int keys;

    IndexWriter(TrickleFsyncFile file, Partitioner partitioner) {
        this(file, partitioner, DEFAULT_BUFFER);
    }

    IndexWriter(TrickleFsyncFile file, Partitioner partitioner, int bufferSize) {
        this.bufferSize = bufferSize;
        this.file = file;
        this.summary = new Summary(partitioner, 16);
        Header.write(Component.INDEX, output);
    }

    void add(Key key, long position, long size, Optional<ColumnIndex> columns) throws IOException {
        add(key, position, size, columns.map(ColumnIndex::write).orElse(NONE));
    }

    /** Adds an entry with an already serialized column index, which is empty if the partition has none. */
    void add(Key key, long position, long size, ByteBuffer columns) throws IOException {
        long columnsAt = columns.hasRemaining() ? writePiece(IndexFile.COLUMNS, columns) : 0;
        if (firstOfBlock.isEmpty()) {
            firstOfBlock = Optional.of(key);
            firstPosition = position;
            block.putLong(position);
        }
        int needed = Varint.size(key.bytes()) + Varint.size(size) + Varint.size(columnsAt);
        if (block.remaining() < needed) {
            block = ByteBuffer.allocate(Math.max(2 * block.capacity(), block.position() + needed))
                    .put(block.flip());
        }
        Varint.put(block, key.bytes());
        Varint.put(block, size);
        Varint.put(block, columnsAt);
        if (++keys == Summary.INTERVAL) {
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
        summary.add(first.bytes(), first.token(), offset, length, (int) pieceCheck.getValue(), firstPosition);
        block.clear();
        firstOfBlock = Optional.empty();
        keys = 0;
    }

    /** Appends a piece, and returns its file offset. */
    private long writePiece(byte kind, ByteBuffer body) throws IOException {
        int length = Math.addExact(body.remaining(), IndexFile.MIN_PIECE);
        if (output.remaining() < length) {
            if ((long) output.position() + length > bufferSize) {
                write();
            }
            if (output.remaining() < length) {
                int larger = Math.max(
                        (int) Math.min(bufferSize, 2L * output.capacity()), Math.addExact(output.position(), length));
                output = ByteBuffer.allocate(larger).put(output.flip());
            }
        }
        int start = output.position();
        output.put(kind).putInt(body.remaining()).put(body);
        pieceCheck.reset();
        pieceCheck.update(output.array(), start, output.position() - start);
        output.putInt((int) pieceCheck.getValue());
        return written + start;
    }

    private void write() throws IOException {
        check.update(output.array(), 0, output.position());
        output.flip();
        int length = output.remaining();
        file.write(output, written);
        written += length;
        output.clear();
    }

    /** Writes the last block and all buffered output. */
    void finish() throws IOException {
        finishBlock();
        write();
    }

    Summary summary() {
        return summary;
    }

    Statistics.Part part() {
        return new Statistics.Part(written, (int) check.getValue());
    }
}
