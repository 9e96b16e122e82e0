package io.ringsim.runtime;

import org.apiguardian.api.API;

/**
 * Accumulates the time during which a sequential resource, such as a disk, is busy. All times are in nanoseconds.
 */
@API(status = API.Status.INTERNAL)
public final class BusyTime {
    private long busyUntil;
    private long total;

    /** Records a busy interval. Any overlap with earlier intervals is counted once. */
    public void add(long from, long to) {
        long start = Math.max(from, busyUntil);
        if (to > start) {
            total += to - start;
            busyUntil = to;
        }
    }

    /** Returns the total busy time up to {@code now}, which must not be earlier than in the previous call. */
    public long totalAt(long now) {
        return total - Math.max(0, busyUntil - now);
    }
}
