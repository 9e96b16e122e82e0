package io.ringsim.cql.server;

import io.ringsim.cql.response.CqlError;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.zip.Checksum;

/** A fixed-size byte buffer with separate reader and writer indexes. */
final class WireBuffer {
    /** The maximum number of values in a request. A decoded value uses 20 times more heap than its smallest encoding. */
    private static final int MAX_VALUES = 250_000;

    private final byte[] bytes;
    private int valueCount;
    private int readerIndex;
    private int markedIndex;
    private int writerIndex;

    private WireBuffer(byte[] bytes, int readerIndex, int writerIndex) {
        this.bytes = bytes;
        this.readerIndex = readerIndex;
        this.markedIndex = readerIndex;
        this.writerIndex = writerIndex;
    }

    static WireBuffer ofSize(int size) {
        return new WireBuffer(new byte[size], /* readerIndex= */ 0, /* writerIndex= */ 0);
    }

    static WireBuffer of(byte[] bytes) {
        return new WireBuffer(bytes, /* readerIndex= */ 0, bytes.length);
    }

    /** Returns the backing array. Use this only when the buffer has been written to its full capacity. */
    byte[] array() {
        return bytes;
    }

    int readableBytes() {
        return writerIndex - readerIndex;
    }

    void mark() {
        markedIndex = readerIndex;
    }

    void reset() {
        readerIndex = markedIndex;
    }

    byte read() {
        checkReadable(1);
        return bytes[readerIndex++];
    }

    byte[] read(int size) {
        checkReadable(size);
        var copy = new byte[size];
        System.arraycopy(bytes, readerIndex, copy, 0, size);
        readerIndex += size;
        return copy;
    }

    /** Consumes the next {@code size} bytes and returns them as a buffer that shares this buffer's array. */
    WireBuffer slice(int size) {
        checkReadable(size);
        readerIndex += size;
        return new WireBuffer(bytes, readerIndex - size, readerIndex);
    }

    /** Counts a value that is about to be read, and throws {@link CqlError} if there are too many. */
    void countValue() {
        valueCount++;
        CqlError.check(
                valueCount <= MAX_VALUES, "The request has more than " + MAX_VALUES + " values; split the batch");
    }

    private void checkReadable(int size) {
        if (size < 0 || size > readableBytes()) {
            throw new BufferUnderflowException();
        }
    }

    int intAt(int offset) {
        int index = readerIndex + offset;
        return (bytes[index] & 0xFF) << 24
                | (bytes[index + 1] & 0xFF) << 16
                | (bytes[index + 2] & 0xFF) << 8
                | (bytes[index + 3] & 0xFF);
    }

    void write(int value) {
        bytes[writerIndex++] = (byte) value;
    }

    void write(byte[] value, int from, int size) {
        System.arraycopy(value, from, bytes, writerIndex, size);
        writerIndex += size;
    }

    void writeReadable(WireBuffer other) {
        write(other.bytes, other.readerIndex, other.readableBytes());
    }

    /** Writes the remaining bytes of a buffer, whose position does not change. */
    void writeRemaining(ByteBuffer value) {
        value.get(value.position(), bytes, writerIndex, value.remaining());
        writerIndex += value.remaining();
    }

    /** Adds the readable bytes to a checksum without consuming them. */
    void addTo(Checksum checksum) {
        checksum.update(bytes, readerIndex, readableBytes());
    }
}
