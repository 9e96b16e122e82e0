package io.ringsim.streaming;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A rate limiter that several streams share. A stream reserves bytes before sending them and gets the time to wait;
 * reservations are served in FIFO order. As with Guava's RateLimiter in Cassandra, a reservation waits only for earlier
 * reservations, not for its own cost. Thread-safe.
 */
final class Throttle {
    private static final double NANOS_PER_SECOND = 1e9;

    private final AtomicLong freeAt = new AtomicLong();
    private volatile long bytesPerSecond;

    /** Sets the rate of later reservations in bytes per second, or 0 for no limit, which is the initial rate. */
    void setRate(long rate) {
        bytesPerSecond = rate;
    }

    /** Reserves the bytes, and returns how many nanoseconds after {@code now} they may be sent. */
    long reserve(long bytes, long now) {
        long rate = bytesPerSecond;
        if (rate == 0) {
            return 0;
        }
        long cost = (long) (bytes * NANOS_PER_SECOND / rate);
        long begin = freeAt.getAndUpdate(free -> Math.max(free, now) + cost);
        return Math.max(0, begin - now);
    }
}
