package io.ringsim.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Passes filled buffers from a producer thread to a consumer, one at a time and in order. The consumer normally runs in
 * a background task of the {@link WriteBehind}. If too many buffers are queued and no task is consuming, the producer
 * runs the consumer itself, so it never waits for a task that has not started.
 */
public final class BufferPipeline {
    /** The consumer of filled buffers. */
    @FunctionalInterface
    public interface BufferConsumer {
        void consume(ByteBuffer full) throws IOException;
    }

    /** The number of buffers that may be queued; enough to absorb a short delay on either side. */
    private static final int MAX_QUEUED = 4;

    private final WriteBehind background;
    private final BufferConsumer consumer;
    private final int maxQueued;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition consumed = lock.newCondition();
    private final ArrayDeque<ByteBuffer> waiting = new ArrayDeque<>();
    private final ArrayDeque<ByteBuffer> empty = new ArrayDeque<>();
    private boolean taskScheduled;
    private boolean busy;
    private @Nullable IOException failure;

    public BufferPipeline(WriteBehind background, BufferConsumer consumer) {
        this.background = background;
        this.consumer = consumer;
        this.maxQueued = background == WriteBehind.NONE ? 0 : MAX_QUEUED;
    }

    /**
     * Queues a buffer for the consumer. Blocks while too many buffers are queued.
     *
     * @throws IOException if the consumer failed on this buffer or an earlier one
     */
    public void submit(ByteBuffer full) throws IOException {
        if (enqueueAndCheckSchedule(full)) {
            background.submit(this::drainInBackground);
        }
        awaitConsumed(maxQueued, false);
    }

    private boolean enqueueAndCheckSchedule(ByteBuffer full) {
        lock.lock();
        try {
            waiting.add(full);
            boolean due = maxQueued > 0 && !taskScheduled;
            taskScheduled |= due;
            return due;
        } finally {
            lock.unlock();
        }
    }

    /** Returns an empty buffer of at least the given size, reusing a consumed buffer if possible. */
    public ByteBuffer empty(int size) {
        lock.lock();
        try {
            var recycled = empty.poll();
            return recycled != null && recycled.capacity() >= size ? recycled.clear() : ByteBuffer.allocate(size);
        } finally {
            lock.unlock();
        }
    }

    /** Blocks until all queued buffers have been consumed. */
    public void finish() throws IOException {
        awaitConsumed(0, true);
    }

    /** Discards the queued buffers, and waits for the consumer to finish its current buffer. */
    public void abandon() {
        lock.lock();
        try {
            fail(new IOException("the writer was closed"));
            while (busy) {
                consumed.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
    }

    private void awaitConsumed(int mayWait, boolean idle) throws IOException {
        lock.lock();
        try {
            while (waiting.size() > mayWait || (idle && busy)) {
                if (busy) {
                    consumed.awaitUninterruptibly();
                } else {
                    consumeOne();
                }
            }
            if (failure != null) {
                throw failure;
            }
        } finally {
            lock.unlock();
        }
    }

    private void drainInBackground() {
        lock.lock();
        try {
            taskScheduled = false;
            while (!busy && !waiting.isEmpty()) {
                consumeOne();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Consumes the oldest queued buffer. The caller holds the lock, which is released while the consumer runs. */
    private void consumeOne() {
        var full = waiting.remove();
        busy = true;
        boolean done = false;
        IOException refused = null;
        lock.unlock();
        try {
            consumer.consume(full);
            done = true;
        } catch (IOException failed) {
            refused = failed;
        } finally {
            lock.lock();
            busy = false;
            empty.add(full);
            if (!done) {
                fail(
                        refused == null
                                ? new IOException(
                                        "internal error: a buffer was not written because of an unexpected exception")
                                : refused);
            }
            consumed.signalAll();
        }
    }

    private void fail(IOException cause) {
        failure = failure == null ? cause : failure;
        waiting.clear();
    }
}
