package io.ringsim.storage.sstable;

import io.ringsim.data.TableOptions.Compression;
import io.ringsim.storage.codec.RowCodec;
import io.ringsim.storage.disk.BufferPipeline;
import io.ringsim.storage.disk.TrickleFsyncFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Buffers the uncompressed bytes of a {@link Component#DATA} file, and passes whole chunks to a {@link ChunkFile},
 * which compresses them in the background.
 */
final class ChunkWriter implements RowCodec.Output {
    private static final int FULL_BUFFER_BYTES = 128 << 10;
    private static final int INITIAL_BUFFER_BYTES = 2 << 10;

    private final DataHeader header;
    private final ChunkFile file;
    private final BufferPipeline pipeline;

    /** The size to which the buffer grows before it is submitted. It starts small, because many SSTables are small. */
    private final int fullSize;

    /** The bytes not yet submitted for compression. The buffer starts at a chunk boundary. */
    private ByteBuffer plain;

    /** The number of bytes submitted for compression. */
    private long submitted;

    ChunkWriter(TrickleFsyncFile file, DataHeader header, SSTableWriter.Options options) throws IOException {
        this.header = header;
        this.file = new ChunkFile(file, header, options.portable(), options.dataBuffer());
        this.pipeline = new BufferPipeline(options.writeBehind(), this.file::write);
        this.fullSize = Math.max(FULL_BUFFER_BYTES, 2 * header.chunkLength());
        this.plain = ByteBuffer.allocate(INITIAL_BUFFER_BYTES);
    }

    /** Returns the number of uncompressed bytes written so far. */
    long position() {
        return submitted + plain.position();
    }

    /** Returns the write buffer, with at least the given number of bytes remaining. */
    @Override
    public ByteBuffer ensureRemaining(int bytes) throws IOException {
        if (plain.remaining() < bytes) {
            if (bytes > fullSize - plain.position()) {
                submitWholeChunks();
            }
            if (plain.remaining() < bytes) {
                long needed = Math.addExact(plain.position(), bytes);
                plain = ByteBuffer.allocate((int) Math.max(needed, Math.min(fullSize, 4 * needed)))
                        .put(plain.flip());
            }
        }
        return plain;
    }

    /** Submits all whole chunks, and moves the remaining bytes to the start of a new buffer. */
    private void submitWholeChunks() throws IOException {
        int wholeChunkBytes = plain.position() / header.chunkLength() * header.chunkLength();
        if (wholeChunkBytes == 0) {
            return;
        }
        var rest = plain.duplicate().flip().position(wholeChunkBytes);
        submitted += wholeChunkBytes;
        pipeline.submit(plain.flip().limit(wholeChunkBytes));
        plain = pipeline.acquireBuffer(Math.max(fullSize, rest.capacity())).put(rest);
    }

    /** Compresses and writes the remaining bytes, and returns the length of the file. */
    long finish() throws IOException {
        submitted += plain.position();
        pipeline.submit(plain.flip());
        pipeline.finish();
        plain = ByteBuffer.allocate(0);
        return file.finish();
    }

    /** Stops all background writes to the file. */
    void abandon() {
        pipeline.abandon();
    }

    boolean isCompressed() {
        return header.compression() != Compression.NONE;
    }

    /** Returns the CRC-32 of the whole file. Valid only after {@link #finish}. */
    long digest() {
        return file.digest();
    }

    /** Returns the number of writes to the file. Valid only after {@link #finish}. */
    int writes() {
        return file.writes();
    }

    /** Returns the body of the compression info component. */
    ByteBuffer serializeChunkTable() {
        return file.serializeChunkTable(submitted);
    }
}
