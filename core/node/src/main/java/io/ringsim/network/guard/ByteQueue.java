package io.ringsim.network.guard;

import akka.util.ByteString;
import java.nio.ByteBuffer;

/**
 * The received bytes of a connection that have not been parsed yet. Not thread-safe.
 *
 * <p>The bytes are kept in one array. A concatenated {@link ByteString} would use about 60 bytes of heap for each byte
 * of a client that sends single bytes, and a small slice would retain the whole chunk that it came from.
 */
public final class ByteQueue {
    private static final byte[] EMPTY = new byte[0];

    private byte[] bytes = EMPTY;
    private int start;
    private int end;

    /** Returns the number of queued bytes. */
    public int size() {
        return end - start;
    }

    /** Appends a copy of the bytes. */
    public void add(ByteString received) {
        if (received.size() > bytes.length - end) {
            reallocate(size() + Math.max(received.size(), size() / 2));
        }
        received.copyToBuffer(ByteBuffer.wrap(bytes, end, received.size()));
        end += received.size();
    }

    /** Returns the first {@code count} bytes without removing them. There must be that many. */
    public ByteString peek(int count) {
        return ByteString.fromArrayUnsafe(bytes, start, count); // bytes before `end` are never overwritten
    }

    /** Removes and returns the first {@code count} bytes. There must be that many. */
    public ByteString take(int count) {
        var head = peek(count);
        start += count;
        if (size() < bytes.length / 4 || size() == 0) {
            reallocate(size());
        }
        return head;
    }

    private void reallocate(int capacity) {
        var newBytes = capacity == 0 ? EMPTY : new byte[capacity];
        System.arraycopy(bytes, start, newBytes, 0, size());
        bytes = newBytes;
        end = size();
        start = 0;
    }
}
