package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.CorruptFileException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A cursor over the uncompressed data of an SSTable. Not thread-safe, and valid only until another reader uses the same
 * buffers.
 */
final class DataCursor {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final DataFile file;
    private final ReadBuffers buffers;
    private final ChunkTable table;
    private final long end;
    private long position;

    /** The most recently read chunk, which may no longer contain the position. */
    private ByteBuffer chunk = NOTHING;

    private long chunkStart;

    DataCursor(DataFile file, ReadBuffers buffers) {
        this.file = file;
        this.buffers = buffers;
        this.table = file.table();
        this.end = table.dataLength();
    }

    /** Returns a cursor at the given position that has its own buffers. */
    DataCursor fork(long at) {
        var other = new DataCursor(file, new ReadBuffers());
        other.seek(at);
        return other;
    }

    long position() {
        return position;
    }

    void seek(long to) {
        position = to;
    }

    /** Loads the chunk that contains the position, and returns the offset within that chunk. */
    private int enter() throws IOException {
        long within = position - chunkStart;
        if (within >= 0 && within < chunk.capacity()) {
            return (int) within;
        }
        if (position < 0 || position >= end) {
            throw corrupt("read beyond the end of the data (" + end + " bytes)");
        }
        int index = table.chunkAt(position);
        chunk = NOTHING;
        chunk = file.chunk(index, buffers);
        chunkStart = table.start(index);
        return (int) (position - chunkStart);
    }

    int readByte() throws IOException {
        int at = enter();
        position++;
        return chunk.clear().get(at) & 0xFF;
    }

    /** Reads a non-negative number in the encoding of {@link io.ringsim.network.wire.Varint}. */
    long readVarint() throws IOException {
        long start = position;
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = readByte();
            value |= (long) (next & 0x7F) << shift;
            if (next < 0x80) {
                if (value < 0) {
                    break;
                }
                return value;
            }
        }
        position = start;
        throw corrupt("a length has more than 63 bits");
    }

    /** Returns the next {@code length} bytes. The buffer is valid only until the next read. */
    ByteBuffer take(long length) throws IOException {
        if (length < 0 || length > end - position || length > Integer.MAX_VALUE - 8) {
            throw corrupt("the data ends at " + end + ", inside a read of " + length + " bytes");
        }
        if (length == 0) {
            return NOTHING;
        }
        int at = enter();
        if (length <= chunk.capacity() - at) {
            position += length;
            return chunk.clear().position(at).limit(at + (int) length);
        }
        return join((int) length);
    }

    private ByteBuffer join(int length) throws IOException {
        var joined = buffers.joined(length);
        while (joined.hasRemaining()) {
            int at = enter();
            int partLength = Math.min(joined.remaining(), chunk.capacity() - at);
            joined.put(chunk.clear().position(at).limit(at + partLength));
            position += partLength;
        }
        return joined.flip();
    }

    /** Returns the number of bytes up to the end of the current chunk, but at most {@code count}. */
    int upToChunkEnd(long count) throws IOException {
        int at = enter();
        return (int) Math.min(count, chunk.capacity() - at);
    }

    void skip(long length) throws IOException {
        if (length < 0 || length > end - position) {
            throw corrupt("the data ends at " + end + ", inside a skip of " + length + " bytes");
        }
        position += length;
    }

    CorruptFileException corrupt(String problem) {
        return file.corrupt(position, problem);
    }

    CorruptFileException corrupt(String problem, Throwable cause) {
        return file.corrupt(position, problem, cause);
    }
}
