package io.ringsim.storage.sstable;

import io.ringsim.network.wire.MalformedException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reassembles a {@link SectionFormat} frame from incoming bytes. The buffer grows with the bytes actually received, so
 * a corrupt length field cannot cause a large allocation.
 */
final class FrameReader {
    private static final int INITIAL_CAPACITY = 4 << 10;

    private byte[] bytes = new byte[INITIAL_CAPACITY];
    private int count;

    /** Returns the number of bytes of the frame received so far. */
    int pendingBytes() {
        return count;
    }

    /**
     * Consumes bytes up to the end of the frame, and returns true if the frame is complete.
     *
     * @throws MalformedException if the frame has an invalid length or checksum
     */
    boolean consume(ByteBuffer content) throws MalformedException {
        fill(content, Integer.BYTES);
        if (count < Integer.BYTES) {
            return false;
        }
        int length = length();
        if (length < 1 || length > SectionFormat.MAX_FRAME) {
            throw new MalformedException("invalid frame length of " + length + " bytes");
        }
        fill(content, length + SectionFormat.FRAME);
        if (count < length + SectionFormat.FRAME) {
            return false;
        }
        int end = count - Integer.BYTES;
        if (SmallFile.crc(bytes, end) != ByteBuffer.wrap(bytes).getInt(end)) {
            throw new MalformedException("the checksum of a frame does not match");
        }
        return true;
    }

    private int length() {
        return ByteBuffer.wrap(bytes).getInt(0);
    }

    private void fill(ByteBuffer content, int upTo) {
        int partLength = Math.min(upTo - count, content.remaining());
        if (partLength > 0) {
            if (bytes.length < count + partLength) {
                bytes = Arrays.copyOf(bytes, Math.min(upTo, Math.max(count + partLength, 2 * bytes.length)));
            }
            content.get(bytes, count, partLength);
            count += partLength;
        }
    }

    /**
     * Returns the body of the completed frame, and resets the reader. The buffer is valid until the next call of
     * {@link #consume}.
     */
    ByteBuffer takeBody() {
        var body = ByteBuffer.wrap(bytes, Integer.BYTES, length()).slice();
        count = 0;
        return body;
    }

    /** Discards the received part of an incomplete frame. */
    void discardPartial() {
        count = 0;
    }
}
