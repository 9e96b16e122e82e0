package io.ringsim.storage.disk;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/**
 * An open file. Reads and writes are positional, so several threads may use the file concurrently, provided that their
 * writes do not overlap.
 */
public interface DiskFile extends Closeable {
    /** The default size of a read, in bytes. */
    int DEFAULT_READ_SIZE = 64 << 10;

    String path();

    long size() throws IOException;

    /**
     * Reads at least one byte, but possibly fewer than fit the buffer. Returns the number of bytes read, or -1 at the
     * end of the file.
     */
    int read(ByteBuffer into, long position) throws IOException;

    /** Reads until the buffer is full, and throws {@link EOFException} if the file ends first. */
    default void readFully(ByteBuffer into, long position) throws IOException {
        long offset = position;
        while (into.hasRemaining()) {
            int read = read(into, offset);
            if (read < 0) {
                throw new EOFException(path() + " ends at offset " + size() + ", but the read extends to offset "
                        + (offset + into.remaining()));
            }
            offset += read;
        }
    }

    /**
     * Reads from an immutable file like {@link #readFully}, but copies from a memory map if the disk supports mapping. The
     * file then stays mapped until it is closed. A device error in the map leaves the end of the buffer unchanged, and
     * surfaces as an {@link InternalError}, possibly after this method has returned.
     *
     * @param into a buffer with an accessible array
     */
    default void readMapped(ByteBuffer into, long position) throws IOException {
        readFully(into, position);
    }

    /**
     * Transfers up to {@code count} bytes to a channel, zero-copy if the disk supports it. Returns the number of bytes
     * transferred: 0 at the end of the file, or if the channel is full.
     */
    default long transferTo(long position, long count, WritableByteChannel to) throws IOException {
        var piece = ByteBuffer.allocate((int) Math.min(count, DEFAULT_READ_SIZE));
        int read = read(piece, position);
        return read <= 0 ? 0 : to.write(piece.flip());
    }

    /** Writes all remaining bytes of the buffer at the position, and extends the file if needed. */
    void write(ByteBuffer from, long position) throws IOException;

    /**
     * Fsyncs the file. If {@code metadata} is false, syncs only the metadata needed to read the content back, like
     * {@code fdatasync}.
     */
    void force(boolean metadata) throws IOException;

    @Override
    void close() throws IOException;
}
