package io.ringsim.deployment;

import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.sized.Compaction;

/** The compaction work that one size-only table has pending on one node, and its effect on reads. */
final class CompactionBacklog {
    /** {@code LeveledCompactionStrategy#DEFAULT_LEVEL_FANOUT_SIZE}. */
    private static final int LEVEL_FAN_OUT = 10;

    /** The windows of a TWCS table. Cassandra's documentation of the strategy recommends 20 to 30. */
    private static final int WINDOWS = 30;

    private final Compaction strategy;
    private final long memtableBytes;
    private final int fanOut;

    /** The bytes to rewrite because of flushes, and the number of those flushes. */
    private double flushed;

    private double flushes;

    /** The bytes to rewrite because of streams and cleanups, which add no overlapping SSTables. */
    private double streamed;

    CompactionBacklog(Compaction strategy, EngineSettings engine) {
        this.strategy = strategy;
        this.memtableBytes = engine.memtables().bytes();
        this.fanOut = engine.compaction().strategy().minThreshold();
    }

    double flushedBytes() {
        return flushed;
    }

    double streamedBytes() {
        return streamed;
    }

    void addFlushed(double bytes, long tableBytes) {
        double rewrites = rewrites(tableBytes);
        flushed += bytes * rewrites;
        flushes += rewrites == 0 ? 0 : bytes / memtableBytes;
    }

    void addStreamed(long bytes) {
        streamed += (double) bytes;
    }

    /** Completes the given fractions of the two kinds of work. */
    void compact(double ofFlushed, double ofStreamed) {
        flushed *= 1 - ofFlushed;
        flushes *= 1 - ofFlushed;
        streamed *= 1 - ofStreamed;
    }

    /**
     * Returns the mean number of SSTables that a read visits: one, and those that wait for compaction. Small SSTables
     * are merged first, also by LCS ({@code LeveledManifest#getSTCSInL0CompactionCandidate}), so the waiting ones form
     * size tiers that are half full on average.
     */
    double sstablesPerRead() {
        return 1 + (fanOut - 1) / 2.0 * StrictMath.log1p(flushes) / StrictMath.log(fanOut);
    }

    /** Returns how often compaction rewrites a flushed byte. */
    private double rewrites(long tableBytes) {
        return switch (strategy) {
            case SIZE_TIERED, UNIFIED -> tiers(tableBytes);
            // Only the newest window has tiers, and it is compacted once more when it closes.
            case TIME_WINDOW -> Math.min(tiers(tableBytes), tiers(tableBytes / WINDOWS) + 1);
            // A byte is merged with the overlapping part of each level, which is half full on average.
            case LEVELED ->
                StrictMath.log10(Math.max(1, (double) tableBytes / Compaction.LEVELED_BYTES)) * (LEVEL_FAN_OUT + 1) / 2;
        };
    }

    private int tiers(long bytes) {
        int tiers = 0;
        for (long memtables = bytes / memtableBytes; memtables >= fanOut; memtables /= fanOut) {
            tiers++;
        }
        return tiers;
    }
}
