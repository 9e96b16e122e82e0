package io.ringsim.storage.sized;

import java.util.NavigableMap;
import java.util.TreeMap;

/** The peaks of the usage of a {@link SizedDisk}. Each query also considers the current usage. Not thread-safe. */
final class DiskPeaks {
    /**
     * The recorded usages that exceed all later ones, by their time in nanoseconds. The usages therefore decrease with
     * time, and the first entry at or after a time is the peak since that time.
     */
    private final NavigableMap<Long, DiskUsage> peaksByNanos = new TreeMap<>();

    /** The highest usage that was recorded since the last call of {@link #takeRecent}. */
    private DiskUsage recentPeak = DiskUsage.NONE;

    private long highestRequiredBytes;

    void record(long nanos, DiskUsage usage) {
        recentPeak = recentPeak.max(usage);
        highestRequiredBytes = highestRequiredBytes(usage);
        while (!peaksByNanos.isEmpty() && peaksByNanos.lastEntry().getValue().bytes() <= usage.bytes()) {
            peaksByNanos.pollLastEntry();
        }
        peaksByNanos.putIfAbsent(nanos, usage);
    }

    /** Returns the highest usage since the previous call, and resets that peak. */
    DiskUsage takeRecent(DiskUsage current) {
        var highest = current.max(recentPeak);
        recentPeak = DiskUsage.NONE;
        return highest;
    }

    /** Returns the highest usage at or after a time of the simulation's clock. */
    DiskUsage highestSince(long nanos, DiskUsage current) {
        var recorded = peaksByNanos.ceilingEntry(nanos);
        return recorded == null ? current : current.max(recorded.getValue());
    }

    /** Returns the highest {@linkplain DiskUsage#required required} space so far. */
    long highestRequiredBytes(DiskUsage current) {
        return Math.max(highestRequiredBytes, current.required().bytes());
    }
}
