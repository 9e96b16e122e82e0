package io.ringsim.streaming.channel;

import java.nio.ByteBuffer;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;

/** A pool of page-aligned direct buffers of one size. Thread-safe. */
final class PageBuffers {
    /**
     * The alignment. A copy is several times slower if the destination's page offset is slightly ahead of the source's.
     */
    private static final int PAGE_BYTES = 4 << 10;

    private final int bufferBytes;
    private final int maxIdle;
    private final ConcurrentLinkedDeque<ByteBuffer> idleBuffers = new ConcurrentLinkedDeque<>();
    private final AtomicInteger idleCount = new AtomicInteger();

    /**
     * Creates a pool of buffers with the given size in bytes.
     *
     * @param maxIdle the maximum number of idle buffers; further buffers are left to the garbage collector
     */
    PageBuffers(int bufferBytes, int maxIdle) {
        this.bufferBytes = bufferBytes;
        this.maxIdle = maxIdle;
    }

    /** Returns a cleared buffer from the pool, or allocates a new one. */
    ByteBuffer take() {
        var buffer = idleBuffers.pollFirst();
        if (buffer == null) {
            return ByteBuffer.allocateDirect(bufferBytes + PAGE_BYTES)
                    .alignedSlice(PAGE_BYTES)
                    .slice(0, bufferBytes);
        }
        idleCount.decrementAndGet();
        return buffer.clear();
    }

    /** Returns a buffer to the pool. The buffer must no longer be in use. */
    void release(ByteBuffer buffer) {
        if (idleCount.incrementAndGet() <= maxIdle) {
            idleBuffers.addFirst(buffer);
        } else {
            idleCount.decrementAndGet();
        }
    }
}
