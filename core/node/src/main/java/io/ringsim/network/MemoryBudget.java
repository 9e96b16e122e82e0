package io.ringsim.network;

import akka.actor.typed.ActorSystem;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A limit on the heap that one queue or cache retains. The owner tests {@link #isFull} before it adds an item, so the
 * last item may exceed the limit, and an item is never rejected for its own size. Thread-safe.
 */
public final class MemoryBudget {
    /** The estimated heap of a request's actor, messages and timers, in bytes. */
    public static final int REQUEST_BYTES = 1 << 10;

    /** The key of the heap size that a simulation assumes, so that a run does not depend on its JVM. */
    public static final String ASSUMED_HEAP = "ringsim.assumed-heap";

    private static final long SHARE_MIN_BYTES = 32 << 20;

    private final AtomicLong usedBytes = new AtomicLong();
    private final long limitBytes;

    /** Creates an empty budget of the given number of bytes. */
    public MemoryBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Returns the bytes from which a node's memory limits are derived: a tenth of the maximum heap, and at least 32 MiB. */
    public static long share(ActorSystem<?> system) {
        var config = system.settings().config();
        long heap = config.hasPath(ASSUMED_HEAP)
                ? config.getBytes(ASSUMED_HEAP)
                : Runtime.getRuntime().maxMemory();
        return Math.max(heap / 10, SHARE_MIN_BYTES);
    }

    /** Counts bytes that are now retained. */
    public void add(long bytes) {
        usedBytes.addAndGet(bytes);
    }

    /** Releases bytes that were added before. */
    public void release(long bytes) {
        usedBytes.addAndGet(-bytes);
    }

    /** Returns whether the limit has been reached. */
    public boolean isFull() {
        return usedBytes.get() >= limitBytes;
    }
}
