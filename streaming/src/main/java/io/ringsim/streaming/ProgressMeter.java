package io.ringsim.streaming;

import io.ringsim.runtime.Clock;

/**
 * Rate-limits the progress reports of a file: a report needs at least 1% more of the file and one second since the last
 * report. A file that advances more slowly is still reported several times per socket timeout, because the session
 * takes silence for a stalled data channel. A paced chunk is always reported, because a
 * condition may wait for it. The end of a file is not reported here, but when the file is durable.
 */
final class ProgressMeter {
    private static final long EVERY_NANOS = 1_000_000_000;
    private static final int STEPS = 100;
    private static final int REPORTS_PER_TIMEOUT = 4;

    private final Clock clock;
    private final long maxSilenceNanos;
    private long reportedAt = Long.MIN_VALUE;
    private long reportedBytes;
    private long silentSince;

    ProgressMeter(StreamLimits limits) {
        this.clock = limits.clock();
        this.maxSilenceNanos =
                limits.settings().timeouts().streamingSocketTimeout().toNanos() / REPORTS_PER_TIMEOUT;
        this.silentSince = clock.nanos();
    }

    boolean shouldReport(long bytes, long total, boolean isPaced) {
        long now = clock.nanos();
        if (bytes < reportedBytes) {
            reportedBytes = 0;
        }
        if (bytes >= total) {
            silentSince = now;
            return false;
        }
        boolean hasAdvanced = bytes - reportedBytes >= total / STEPS && now - EVERY_NANOS >= reportedAt;
        if (!isPaced && !hasAdvanced && now - silentSince < maxSilenceNanos) {
            return false;
        }
        reportedAt = now;
        reportedBytes = bytes;
        silentSince = now;
        return true;
    }
}
