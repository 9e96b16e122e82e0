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
    private final Map<Holder, Long> incompleteFrames = new LinkedHashMap<>();

    private long incompleteBytes;
    private final AtomicLong totalBytes = new AtomicLong();
    private final long limitBytes;

    InFlightBytes(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    void add(long delta) {
        totalBytes.addAndGet(delta);
    }

    /**
     * Records the size of a connection's incomplete frame, and evicts the frames of other connections if necessary.
     *
     * @param size the size in bytes, or 0 if the connection has no incomplete frame any more
     */
    synchronized void setIncomplete(Holder holder, long size) {
        long before = incompleteBytes;
        long previousSize = Objects.requireNonNullElse(incompleteFrames.remove(holder), 0L);
        incompleteBytes += size - previousSize;
        if (size > 0) {
            // The frame is put back afterwards, so that it cannot evict itself.
            evictStalestFrames();
            incompleteFrames.put(holder, size);
        }
        add(incompleteBytes - before);
    }

    private void evictStalestFrames() {
        var frames = incompleteFrames.entrySet().iterator();
        while (incompleteBytes > limitBytes / 2 && frames.hasNext()) {
            var frame = frames.next();
            incompleteBytes -= frame.getValue();
            frame.getKey().evict();
            frames.remove();
        }
    }

    boolean isFull() {
        return totalBytes.get() > limitBytes;
    }
}
