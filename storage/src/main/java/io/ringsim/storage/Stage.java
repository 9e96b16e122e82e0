package io.ringsim.storage;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A limit on the number of requests in progress, like the thread pool of a stage in Cassandra. Further requests queue in
 * arrival order. Unlike in a thread pool, a request that waits for the disk blocks no thread. Thread-safe.
 */
final class Stage {
    private final int limit;
    private final Queue<Consumer<Runnable>> pending = new ArrayDeque<>();
    private int activeCount;

    /** Creates a stage. A limit of 0 means no limit. */
    Stage(int limit) {
        this.limit = limit;
    }

    /**
     * Starts a request, now or when an earlier one ends.
     *
     * @param request starts the work asynchronously, and runs its argument when the work has ended
     */
    void submit(Consumer<Runnable> request) {
        if (limit == 0) {
            request.accept(() -> {});
            return;
        }
        synchronized (this) {
            if (activeCount == limit) {
                pending.add(request);
                return;
            }
            activeCount++;
        }
        start(request);
    }

    /** Starts a request that holds a slot. The slot is released only once, even if the request reports its end twice. */
    private void start(Consumer<Runnable> request) {
        var hasEnded = new AtomicBoolean();
        request.accept(() -> {
            if (!hasEnded.getAndSet(true)) {
                startNext();
            }
        });
    }

    /** Passes the slot of an ended request to the oldest queued request, or frees the slot if none is queued. */
    private void startNext() {
        Consumer<Runnable> next;
        synchronized (this) {
            next = pending.poll();
            if (next == null) {
                activeCount--;
                return;
            }
        }
        start(next);
    }

    /** Discards the queued requests. */
    synchronized void clear() {
        pending.clear();
    }
}
