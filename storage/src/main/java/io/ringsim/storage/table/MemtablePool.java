package io.ringsim.storage.table;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory budget that all memtables of a store share. When it is exhausted, writes are queued in FIFO order until a
 * flush releases memory (backpressure).
 */
public final class MemtablePool {
    private final long limit;
    private final AtomicLong usedBytes = new AtomicLong();
    private final Queue<Runnable> waitingWrites = new ArrayDeque<>();

    /**
     * Creates a pool.
     *
     * @param limit the budget in bytes
     */
    public MemtablePool(long limit) {
        if (limit < 1) {
            throw new IllegalArgumentException(
                    "the memtable memory limit must be positive, but is " + limit + " bytes");
        }
        this.limit = limit;
    }

    public long limit() {
        return limit;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    /**
     * Returns true if a write may proceed. Otherwise queues {@code writer}, to be run once when memory is available. An
     * admitted write may exceed the remaining budget, so that no write is too large to be admitted.
     */
    public boolean admitOrQueue(Runnable writer) {
        if (usedBytes.get() < limit) {
            return true;
        }
        synchronized (this) {
            if (usedBytes.get() < limit) {
                return true;
            }
            waitingWrites.add(writer);
            return false;
        }
    }

    void allocate(long bytes) {
        usedBytes.addAndGet(bytes);
    }

    void release(long bytes) {
        usedBytes.addAndGet(-bytes);
        resume();
    }

    /** Runs queued writes while memory is available. */
    public void resume() {
        while (usedBytes.get() < limit) {
            Runnable next;
            synchronized (this) {
                next = waitingWrites.poll();
            }
            if (next == null) {
                return;
            }
            next.run();
        }
    }

    /** Runs each queued write once, regardless of the budget, so that a store that stops or is full can reject them. */
    public void resumeAll() {
        List<Runnable> waiters;
        synchronized (this) {
            waiters = List.copyOf(waitingWrites);
            waitingWrites.clear();
        }
        waiters.forEach(Runnable::run);
    }
}
