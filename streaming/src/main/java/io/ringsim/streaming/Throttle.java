package io.ringsim.streaming;

import io.ringsim.resource.Capacity;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A rate limiter that several streams share. A stream reserves bytes before sending them and gets the time to wait;
 * reservations are served in FIFO order. As with Guava's RateLimiter in Cassandra, a reservation waits only for earlier
 * reservations, not for its own cost. Thread-safe.
 */
final class Throttle {
    private static final double NANOS_PER_SECOND = 1e9;

    /** The time in nanoseconds at which all reservations so far have been served. */
    private final AtomicLong freeAtNanos = new AtomicLong();

    /**
     * The capacity that reservations share with paced transfers. It needs no lock, because only a {@link Pacer} adds
     * transfers to it, and a pacer runs only in a simulation, which has one thread.
     */
    private final Capacity capacity = new Capacity(now -> 1);

    private volatile long bytesPerSecond;

    /** The end of the last reservation that did not share the rate with paced transfers. */
    private volatile long exclusiveUntilNanos;

    /** Sets the rate of later reservations in bytes per second, or 0 for no limit, which is the initial rate. */
    void setRate(long rate) {
        bytesPerSecond = rate;
        capacity.requestReallocation(0);
    }

    /** Reserves the bytes, and returns how many nanoseconds after {@code now} they may be sent. */
    long reserve(long bytes, long now) {
        long rate = bytesPerSecond;
        if (rate == 0) {
            return 0;
        }
        long costNanos = capacity.serve(now, (long) (bytes * NANOS_PER_SECOND / rate));
        long startNanos = freeAtNanos.getAndUpdate(free -> Math.max(free, now) + costNanos);
        if (capacity.transfers() == 0) {
            exclusiveUntilNanos = Math.max(startNanos, now) + costNanos;
        }
        return Math.max(0, startNanos - now);
    }

    /** Returns the cost of a paced transfer at the current rate. The transfer waits for the earlier reservations. */
    Capacity.Use use(long now) {
        long rate = bytesPerSecond;
        if (rate > 0 && now < exclusiveUntilNanos) {
            return Capacity.Use.stalled(capacity, exclusiveUntilNanos);
        }
        return new Capacity.Use(capacity, rate == 0 ? 0 : NANOS_PER_SECOND / rate);
    }
}
