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
    private final AtomicLong used = new AtomicLong();
    private final Queue<Runnable> waiting = new ArrayDeque<>();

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

    public long used() {
        return used.get();
    }

    public synchronized int waiting() {
        return waiting.size();
    }

    /**
     * Returns true if a write may proceed. Otherwise queues {@code writer}, to be run once when memory is available. An
     * admitted write may exceed the remaining budget, so that no write is too large to be admitted.
     */
    public boolean admit(Runnable writer) {
        if (used.get() < limit) {
            return true;
        }
        synchronized (this) {
            if (used.get() < limit) {
                return true;
            }
            waiting.add(writer);
            return false;
        }
    }

    void allocated(long bytes) {
        used.addAndGet(bytes);
    }

    void released(long bytes) {
        used.addAndGet(-bytes);
        resume();
    }

    /** Runs queued writes while memory is available. */
    public void resume() {
        while (used.get() < limit) {
            Runnable next;
            synchronized (this) {
                next = waiting.poll();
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
            waiters = List.copyOf(waiting);
            waiting.clear();
        }
        waiters.forEach(Runnable::run);
    }
}
