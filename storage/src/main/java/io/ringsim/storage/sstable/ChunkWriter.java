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
    private static final int PLAIN_BYTES = 128 << 10;
    private static final int FIRST_BYTES = 2 << 10;

    private final DataHeader header;
    private final ChunkFile file;
    private final BufferPipeline chunks;

    /** The size to which the buffer grows before it is submitted. It starts small, because many SSTables are small. */
    private final int fullSize;

    /** The bytes not yet submitted for compression. The buffer starts at a chunk boundary. */
    private ByteBuffer plain;

    /** The number of bytes submitted for compression. */
    private long submitted;

    ChunkWriter(TrickleFsyncFile file, DataHeader header, SSTableWriter.Options options) throws IOException {
        this.header = header;
        this.file = new ChunkFile(file, header, options.portable(), options.dataBuffer());
        this.chunks = new BufferPipeline(options.writeBehind(), this.file::write);
        this.fullSize = Math.max(PLAIN_BYTES, 2 * header.chunkLength());
        this.plain = ByteBuffer.allocate(FIRST_BYTES);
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
        int whole = plain.position() / header.chunkLength() * header.chunkLength();
        if (whole == 0) {
            return;
        }
        var rest = plain.duplicate().flip().position(whole);
        submitted += whole;
        chunks.submit(plain.flip().limit(whole));
        plain = chunks.empty(Math.max(fullSize, rest.capacity())).put(rest);
    }

    /** Compresses and writes the remaining bytes, and returns the length of the file. */
    long finish() throws IOException {
        submitted += plain.position();
        chunks.submit(plain.flip());
        chunks.finish();
        plain = ByteBuffer.allocate(0);
        return file.finish();
    }

    /** Stops all background writes to the file. */
    void abandon() {
        chunks.abandon();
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
    ByteBuffer table() {
        return file.table(submitted);
    }
}
