package io.ringsim.storage.table;

import io.ringsim.runtime.Clock;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.NoSpaceLeftException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The flush, compaction, fsync and failure metrics of a store since it was opened. Thread-safe. */
public final class DiskWorkMetrics {
    private static final long RECENT_NANOS = Duration.ofMinutes(1).toNanos();

    /**
     * A snapshot of the metrics.
     *
     * @param flushes the number of memtables flushed; {@code flushedBytes} is the size of their SSTables
     * @param compactions the number of completed compactions; {@code compactedBytes} is the size of their inputs
     * @param compactingBytes the size of the SSTables whose compaction or cleanup is running or queued
     * @param syncs the number of scheduled commit log fsyncs; {@code syncTime} is their total duration
     * @param slowestSync the longest fsync of the last minute, including a running fsync
     * @param failures the number of failed disk operations
     * @param refusal the message of the latest failure, if it occurred within the last minute and the disk has not
     *     {@linkplain #clearFailure recovered}
     */
    public record Totals(
            long flushes,
            long flushedBytes,
            long compactions,
            long compactedBytes,
            long compactingBytes,
            long syncs,
            Duration syncTime,
            Duration slowestSync,
            long failures,
            Optional<String> refusal) {}

    private record Timestamped<T>(T value, long nanos) {}

    private final Clock clock;
    private final AtomicLong flushes = new AtomicLong();
    private final AtomicLong flushedBytes = new AtomicLong();
    private final AtomicLong compactions = new AtomicLong();
    private final AtomicLong compactedBytes = new AtomicLong();
    private final AtomicLong compactingBytes = new AtomicLong();
    private final AtomicLong syncs = new AtomicLong();
    private final AtomicLong syncNanos = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicBoolean hasRunOutOfSpace = new AtomicBoolean();
    private volatile @Nullable Timestamped<String> latestFailure;
    private volatile @Nullable Timestamped<Long> slowestSyncNanos;
    private volatile @Nullable Long syncStartNanos;

    public DiskWorkMetrics(Clock clock) {
        this.clock = clock;
    }

    void recordFlush(long bytes) {
        flushes.incrementAndGet();
        flushedBytes.addAndGet(bytes);
    }

    void recordCompaction(long bytes) {
        compactions.incrementAndGet();
        compactedBytes.addAndGet(bytes);
    }

    /** Records that compactions have claimed SSTables of this size, or released them if it is negative. */
    void addCompactingBytes(long bytes) {
        compactingBytes.addAndGet(bytes);
    }

    /** Records the start of a commit log fsync. At most one fsync is tracked at a time. */
    public void recordSyncStart() {
        syncStartNanos = clock.nanos();
    }

    /** Records the end of the commit log fsync that is being tracked, if there is one. */
    public void recordSyncEnd() {
        var startNanos = syncStartNanos;
        if (startNanos == null) {
            return;
        }
        syncStartNanos = null;
        long nowNanos = clock.nanos();
        syncs.incrementAndGet();
        syncNanos.addAndGet(nowNanos - startNanos);
        if (nowNanos - startNanos >= valueIfRecent(slowestSyncNanos, nowNanos).orElse(0L)) {
            slowestSyncNanos = new Timestamped<>(nowNanos - startNanos, nowNanos);
        }
    }

    /** Counts a failed write or fsync. Errors from corrupt or dropped tables are not disk failures, and are ignored. */
    public void recordFailure(IOException reason) {
        if (reason instanceof NoSpaceLeftException) {
            hasRunOutOfSpace.set(true);
        }
        if (!(reason instanceof CorruptFileException || reason instanceof TableDroppedException)) {
            failures.incrementAndGet();
            latestFailure = new Timestamped<>(String.valueOf(reason.getMessage()), clock.nanos());
        }
    }

    /** Returns whether a write has found the disk full since the previous call. */
    public boolean takeRanOutOfSpace() {
        return hasRunOutOfSpace.getAndSet(false);
    }

    /** Forgets the latest failure, because a full disk has space again. A further failure is recorded as usual. */
    public void clearFailure() {
        latestFailure = null;
    }

    private static <T> Optional<T> valueIfRecent(@Nullable Timestamped<T> sample, long nowNanos) {
        return sample == null || nowNanos - sample.nanos() > RECENT_NANOS
                ? Optional.empty()
                : Optional.of(sample.value());
    }

    public Totals totals() {
        long nowNanos = clock.nanos();
        var startNanos = syncStartNanos;
        long runningNanos = startNanos == null ? 0 : nowNanos - startNanos;
        return new Totals(
                flushes.get(),
                flushedBytes.get(),
                compactions.get(),
                compactedBytes.get(),
                compactingBytes.get(),
                syncs.get(),
                Duration.ofNanos(syncNanos.get()),
                Duration.ofNanos(Math.max(
                        runningNanos, valueIfRecent(slowestSyncNanos, nowNanos).orElse(0L))),
                failures.get(),
                valueIfRecent(latestFailure, nowNanos));
    }
}
