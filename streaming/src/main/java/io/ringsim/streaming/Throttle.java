package io.ringsim.streaming;

import io.ringsim.resource.Capacity;

/**
 * A rate limiter that several streams share, as a queue of bytes that drains at the current rate. A stream reserves bytes
 * before sending them, and gets its position in the queue. As with Guava's RateLimiter in Cassandra, a reservation waits
 * only for earlier reservations, not for its own bytes. Times are nanoseconds. Not thread-safe.
 */
final class Throttle {
    /** The rate without a limit, and the wait at a rate of 0. */
    static final long INFINITE = Long.MAX_VALUE;

    private static final double NANOS_PER_SECOND = 1e9;

    /** The capacity that reservations share with the paced transfers of a simulation. */
    private final Capacity capacity = new Capacity(now -> 1);

    private long bytesPerSecond = INFINITE;

    /** The position of the end of the queue. Positions count bytes, so they stay valid when the rate changes. */
    private double end;

    /** The position up to which the queue had drained at {@link #drainedAt}. */
    private double drained;

    private long drainedAt;

    /** The end of the last reservation that did not share the rate with paced transfers. */
    private double exclusiveEnd;

    /**
     * Sets the rate in bytes per second, which is 0 for a pause. It also applies to the bytes that are in the queue.
     *
     * @param waitMaxNanos a cut empties the queue if it would take longer than this to drain
     */
    void setRate(long rate, long now, long waitMaxNanos) {
        if (rate == bytesPerSecond) {
            return;
        }
        drain(now);
        boolean isCut = rate < bytesPerSecond;
        if (!isCut) {
            capacity.scaleBacklog(now, (double) bytesPerSecond / rate);
        }
        bytesPerSecond = rate;
        if (isCut && nanosUntil(end, now) > waitMaxNanos) {
            drained = end;
        }
        capacity.requestReallocation(0);
    }

    /** Appends the bytes to the queue, and returns the position at which they may be sent. */
    double reserve(long bytes, long now) {
        drain(now);
        double position = end;
        end += bytes * capacity.slowdown(now);
        if (capacity.transfers() == 0) {
            exclusiveEnd = end;
        } else if (bytesPerSecond > 0) {
            capacity.charge(now, bytes * nanosPerByte());
        }
        return position;
    }

    /** Returns the time until the queue has drained to a position at the current rate. */
    long nanosUntil(double position, long now) {
        drain(now);
        return bytesPerSecond == 0 ? INFINITE : (long) (Math.max(0, position - drained) * nanosPerByte());
    }

    /** Returns the cost of a paced transfer at the current rate. The transfer waits for the earlier reservations. */
    Capacity.Use use(long now) {
        long wait = nanosUntil(exclusiveEnd, now);
        if (wait == 0) {
            return new Capacity.Use(capacity, nanosPerByte());
        }
        return Capacity.Use.stalled(capacity, wait == INFINITE ? INFINITE : now + wait);
    }

    private double nanosPerByte() {
        return bytesPerSecond == INFINITE ? 0 : NANOS_PER_SECOND / bytesPerSecond;
    }

    private void drain(long now) {
        double bytes = (now - drainedAt) / NANOS_PER_SECOND * bytesPerSecond;
        drained = bytesPerSecond == INFINITE ? end : Math.min(end, drained + bytes);
        drainedAt = now;
    }
}
