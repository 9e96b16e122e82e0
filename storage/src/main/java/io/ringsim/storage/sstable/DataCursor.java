package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.HeapLimit;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A cursor over the uncompressed data of an SSTable. Not thread-safe, and valid only until another reader uses the same
 * buffers.
 */
final class DataCursor {
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    /** The largest array that every JVM can allocate. */
    private static final int MAX_ARRAY_LENGTH = Integer.MAX_VALUE - 8;

    private final DataFile file;
    private final ReadBuffers buffers;
    private final ChunkTable table;
    private final long end;
    private long position;

    /** The most recently read chunk, which may no longer contain the position. */
    private ByteBuffer chunk = EMPTY;

    private long chunkStart;

    DataCursor(DataFile file, ReadBuffers buffers) {
        this.file = file;
        this.buffers = buffers;
        this.table = file.table();
        this.end = table.dataLength();
    }

    /** Returns a cursor at the given position that has its own buffers. */
    DataCursor fork(long offset) {
        var fork = new DataCursor(file, new ReadBuffers());
        fork.seek(offset);
        return fork;
    }

    long position() {
        return position;
    }

    void seek(long to) {
        position = to;
    }

    /** Loads the chunk that contains the position, and returns the offset within that chunk. */
    private int loadChunk() throws IOException {
        long offsetInChunk = position - chunkStart;
        if (offsetInChunk >= 0 && offsetInChunk < chunk.capacity()) {
            return (int) offsetInChunk;
        }
        if (position < 0 || position >= end) {
            throw corrupt("read beyond the end of the data (" + end + " bytes)");
        }
        int index = table.chunkAt(position);
        chunk = EMPTY; // A failed read may have overwritten the buffer of the previous chunk.
        chunk = file.readChunk(index, buffers);
        chunkStart = table.start(index);
        return (int) (position - chunkStart);
    }

    int readByte() throws IOException {
        int offset = loadChunk();
        position++;
        return chunk.clear().get(offset) & 0xFF;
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
    ByteBuffer readBytes(long length) throws IOException {
        if (!hasRemaining(length) || length > MAX_ARRAY_LENGTH) {
            throw corrupt("the data ends at " + end + ", inside a read of " + length + " bytes");
        }
        if (length == 0) {
            return EMPTY;
        }
        int offset = loadChunk();
        if (length <= chunk.capacity() - offset) {
            position += length;
            return chunk.clear().position(offset).limit(offset + (int) length);
        }
        return readAcrossChunks((int) length);
    }

    private ByteBuffer readAcrossChunks(int length) throws IOException {
        checkAllocation(length);
        var joined = buffers.joinBuffer(length);
        while (joined.hasRemaining()) {
            int offset = loadChunk();
            int partLength = Math.min(joined.remaining(), chunk.capacity() - offset);
            joined.put(chunk.clear().position(offset).limit(offset + partLength));
            position += partLength;
        }
        return joined.flip();
    }

    /** Throws if a value of this size is too large for the heap. */
    void checkAllocation(long bytes) throws IOException {
        HeapLimit.check(file.file().path(), bytes);
    }

    /** Returns the number of bytes up to the end of the current chunk, but at most {@code count}. */
    int limitToChunkEnd(long count) throws IOException {
        int offset = loadChunk();
        return (int) Math.min(count, chunk.capacity() - offset);
    }

    private boolean hasRemaining(long length) {
        return length >= 0 && length <= end - position;
    }

    void skip(long length) throws IOException {
        if (!hasRemaining(length)) {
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
