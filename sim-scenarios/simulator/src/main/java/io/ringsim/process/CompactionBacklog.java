package io.ringsim.process;

import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.sized.Compaction;

/**
 * The mean compaction load of the background writes to one table on one node, and its effect on reads. A short run would
 * otherwise see none of the large compactions. The compactions that the simulated disk runs by itself are deducted.
 */
final class CompactionBacklog {
    private final Compaction strategy;
    private final long memtableBytes;
    private final int fanOut;

    /** The bytes to rewrite because of flushes. */
    private double pendingBytes;

    /** The number of flushes whose SSTables wait for compaction. */
    private double pendingFlushes;

    /** The bytes that the simulated disk has compacted by itself, and that have been deducted from the backlog. */
    private double deductedBytes;

    CompactionBacklog(Compaction strategy, EngineSettings engine) {
        this.strategy = strategy;
        this.memtableBytes = engine.memtables().bytes();
        this.fanOut = engine.compaction().strategy().minThreshold();
    }

    double pendingBytes() {
        return pendingBytes;
    }

    /**
     * Adds the compaction work that newly flushed bytes cause.
     *
     * @param compactedByDisk the total bytes of background writes that the simulated disk has compacted by itself
     */
    void addFlushed(double bytes, long tableBytes, long compactedByDisk) {
        double rewrites = rewrites(tableBytes);
        double alreadyCompactedBytes = Math.max(0, Math.min(bytes * rewrites, compactedByDisk - deductedBytes));
        deductedBytes += alreadyCompactedBytes;
        pendingBytes += bytes * rewrites - alreadyCompactedBytes;
        pendingFlushes += rewrites == 0 ? 0 : bytes / memtableBytes;
    }

    /** Completes the given fraction of the work. */
    void compact(double fraction) {
        pendingBytes *= 1 - fraction;
        pendingFlushes *= 1 - fraction;
    }

    /**
     * Returns the mean number of SSTables that a read visits: one, and those that wait for compaction. Small SSTables
     * are merged first, also by LCS ({@code LeveledManifest#getSTCSInL0CompactionCandidate}), so the waiting ones form
     * size tiers that are half full on average.
     */
    double sstablesPerRead() {
        return 1 + (fanOut - 1) / 2.0 * StrictMath.log1p(pendingFlushes) / StrictMath.log(fanOut);
    }

    /** Returns how often compaction rewrites a flushed byte. */
    private double rewrites(long tableBytes) {
        return switch (strategy) {
            case SIZE_TIERED, UNIFIED -> tiers(tableBytes);
            // Only the newest window has tiers, and it is compacted once more when it closes.
            case TIME_WINDOW -> Math.min(tiers(tableBytes), tiers(tableBytes / Compaction.WINDOWS) + 1);
            // A byte is merged with the overlapping part of each level, which is half full on average.
            case LEVELED ->
                StrictMath.log10(Math.max(1, (double) tableBytes / Compaction.LEVELED_BYTES))
                        * (Compaction.LEVEL_FAN_OUT + 1)
                        / 2;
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
