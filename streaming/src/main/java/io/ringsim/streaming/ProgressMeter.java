package io.ringsim.streaming;

import io.ringsim.runtime.Clock;

/**
 * Rate-limits the progress reports of a file: a report needs at least 1% more of the file and one second since the last
 * report. A file that advances more slowly is still reported several times per socket timeout, because the session
 * treats silence as a stalled data channel. A paced chunk, which stands for a long part of the transfer, is always
 * reported. The end of a file is not reported here, but when the file is durable.
 */
final class ProgressMeter {
    private static final long MIN_INTERVAL_NANOS = 1_000_000_000;
    private static final int MAX_REPORTS_PER_FILE = 100;
    private static final int REPORTS_PER_TIMEOUT = 4;

    private final Clock clock;
    private final long maxSilenceNanos;
    private long reportedAtNanos = Long.MIN_VALUE;
    private long reportedBytes;
    private long silentSinceNanos;

    ProgressMeter(StreamLimits limits) {
        this.clock = limits.clock();
        this.maxSilenceNanos =
                limits.settings().timeouts().streamingSocketTimeout().toNanos() / REPORTS_PER_TIMEOUT;
        this.silentSinceNanos = clock.nanos();
    }

    /** Returns whether the caller must report that a file has reached {@code bytes}, and if so records that report. */
    boolean tryClaimReport(long bytes, long totalBytes, boolean isPaced) {
        long now = clock.nanos();
        if (bytes < reportedBytes) {
            reportedBytes = 0; // a new file or a retry has started
        }
        if (bytes >= totalBytes) {
            silentSinceNanos = now;
            return false;
        }
        boolean hasAdvanced = bytes - reportedBytes >= totalBytes / MAX_REPORTS_PER_FILE
                && now - MIN_INTERVAL_NANOS >= reportedAtNanos;
        boolean isDue = hasAdvanced || now - silentSinceNanos >= maxSilenceNanos;
        if (!isPaced && !isDue) {
            return false;
        }
        reportedAtNanos = now;
        reportedBytes = bytes;
        silentSinceNanos = now;
        return true;
    }
}
