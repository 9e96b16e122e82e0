package io.ringsim.cql.server;

import akka.util.ByteString;
import io.ringsim.network.guard.ByteQueue;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * Splits a client's byte stream into native protocol frames, each including its header. For an oversized frame, only
 * the header is emitted and the body is discarded.
 */
final class FrameSplitter {
    static final int HEADER = 9;

    private static final int LENGTH_OFFSET = 5;
    private static final int MIN_VERSION = 3;
    private static final int MAX_VERSION = 5;

    private final ByteQueue buffered = new ByteQueue();
    private long bytesToSkip;
    private boolean isOutOfSync;

    /** Returns the body length that the frame's header declares, in bytes. */
    static int lengthOf(ByteString frame) {
        return frame.slice(LENGTH_OFFSET, HEADER).iterator().getInt(ByteOrder.BIG_ENDIAN);
    }

    void add(ByteString received) {
        int skipped = (int) Math.min(bytesToSkip, received.size());
        bytesToSkip -= skipped;
        buffered.add(received.drop(skipped));
    }

    /** Removes and returns the next frame, or returns empty if it is incomplete. */
    Optional<ByteString> next(int maxFrameSize) {
        if (isOutOfSync || buffered.size() < HEADER) {
            return Optional.empty();
        }
        var header = buffered.peek(HEADER);
        int length = lengthOf(header);
        if (isInvalid(header, length, maxFrameSize)) {
            isOutOfSync = true;
            return Optional.of(takeAll().take(HEADER));
        } else if (length > maxFrameSize) {
            return discardFrame();
        }
        return buffered.size() < HEADER + length ? Optional.empty() : Optional.of(buffered.take(HEADER + length));
    }

    /**
     * Discards the next frame, including the part that has yet to arrive, and returns its header. Returns empty if the
     * header is incomplete.
     */
    Optional<ByteString> discardFrame() {
        if (buffered.size() < HEADER) {
            return Optional.empty();
        }
        var header = ByteString.fromArrayUnsafe(buffered.peek(HEADER).toArray());
        long size = (long) HEADER + lengthOf(header);
        bytesToSkip =
                size - buffered.take((int) Math.min(size, buffered.size())).size();
        return Optional.of(header);
    }

    ByteString takeAll() {
        return buffered.take(buffered.size());
    }

    /**
     * Returns true if the frame header is unusable. Protocol versions before 3 have a different header layout, and the
     * client may not be using the native protocol at all.
     */
    private static boolean isInvalid(ByteString header, int length, int maxFrameSize) {
        int version = header.apply(0) & 0x7F;
        return version < MIN_VERSION || length < 0 || (version > MAX_VERSION && length > maxFrameSize);
    }

    /** Returns true if an invalid header was received, so that the start of the next frame cannot be determined. */
    boolean isOutOfSync() {
        return isOutOfSync;
    }

    int bufferedBytes() {
        return buffered.size();
    }
}
