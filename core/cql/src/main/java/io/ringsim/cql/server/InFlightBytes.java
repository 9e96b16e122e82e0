package io.ringsim.cql.server;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes of incomplete frames, in-flight requests and unsent responses over all client connections of a node.
 * This class is thread-safe.
 *
 * <p>Incomplete frames may use half of the limit, so that stalled clients cannot overload the node. Above that, the
 * frames that have made no progress for the longest time are evicted.
 */
final class InFlightBytes {
    /** A connection that holds an incomplete frame. */
    interface Holder {
        /** Asks the connection to discard the frame. Called on any thread; must not block. */
        void evict();
    }

    /** The sizes of incomplete frames, least recently extended first. */
    private final Map<Holder, Long> incomplete = new LinkedHashMap<>();

    private long incompleteBytes;
    private final AtomicLong bytes = new AtomicLong();
    private final long limit;

    InFlightBytes(long limit) {
        this.limit = limit;
    }

    void add(long delta) {
        bytes.addAndGet(delta);
    }

    /**
     * Records the size of a connection's incomplete frame, and evicts the frames of other connections if necessary.
     *
     * @param size the size in bytes, or 0 if the connection has no incomplete frame any more
     */
    synchronized void setIncomplete(Holder holder, long size) {
        long before = incompleteBytes;
        incompleteBytes += size - Objects.requireNonNullElse(incomplete.remove(holder), 0L);
        var stalest = incomplete.entrySet().iterator();
        while (size > 0 && incompleteBytes > limit / 2 && stalest.hasNext()) {
            var evicted = stalest.next();
            incompleteBytes -= evicted.getValue();
            evicted.getKey().evict();
            stalest.remove();
        }
        if (size > 0) {
            incomplete.put(holder, size);
        }
        add(incompleteBytes - before);
    }

    boolean isFull() {
        return bytes.get() > limit;
    }
}
