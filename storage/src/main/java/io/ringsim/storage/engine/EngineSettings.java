package io.ringsim.storage.engine;

import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.table.CompactionSettings;
import io.ringsim.storage.table.MemtableLimits;
import io.ringsim.storage.table.ResourceLimits;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The settings of a storage engine. Immutable.
 *
 * @param sync when the commit log is fsynced, and when a write is acknowledged
 * @param commitLog the disk and memory settings of the commit log
 * @param memtables the limits at which the memtable of one table is flushed
 * @param memory the total size of all memtables, in bytes, at which writes wait for a flush; positive
 * @param cleanupThreshold the fraction of {@code memory} at which the largest memtable is flushed, greater than 0 and
 *     at most 1; Cassandra's {@code memtable_cleanup_threshold}
 * @param streamEntireSSTables whether an SSTable that lies entirely within the requested ranges is streamed component
 *     by component; Cassandra's {@code stream_entire_sstables}
 * @param streamsSurviveSchemaChanges whether a stream session continues if one of its tables is dropped, or is not
 *     yet known to the receiver; otherwise the session fails, as in Cassandra (default true)
 * @param protectsPaxosState whether Paxos state is fsynced in every sync mode, and is streamed with its token ranges.
 *     Cassandra's Paxos v1 does neither (default true)
 * @param autoSnapshot the rules for the snapshot before a table is dropped or truncated
 * @param limits the concurrency limits and buffer sizes
 */
public record EngineSettings(
        SyncMode sync,
        CommitLogSettings commitLog,
        MemtableLimits memtables,
        long memory,
        double cleanupThreshold,
        CompactionSettings compaction,
        boolean streamEntireSSTables,
        boolean streamsSurviveSchemaChanges,
        boolean protectsPaxosState,
        AutoSnapshot autoSnapshot,
        ResourceLimits limits) {
    /**
     * The rules for automatic snapshots: Cassandra's {@code auto_snapshot} and {@code auto_snapshot_ttl}. Immutable.
     *
     * @param ttl how long a snapshot is kept; zero disables automatic snapshots (default 3 days)
     * @param minFreeBytes the free space at or below which the snapshot is skipped (default 0)
     */
    public record AutoSnapshot(Duration ttl, long minFreeBytes) {
        static final AutoSnapshot DEFAULT = new AutoSnapshot(Duration.ofDays(3), 0);
    }

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if {@code memory} is not positive, or {@code cleanupThreshold} is not in (0, 1]
     */
    public EngineSettings {
        if (memory < 1 || !(cleanupThreshold > 0 && cleanupThreshold <= 1)) {
            throw new IllegalArgumentException(
                    "memtable memory must be positive and the cleanup threshold must be in (0, 1], but they are "
                            + memory + " bytes and " + cleanupThreshold);
        }
    }

    /**
     * {@return the settings for a node with its own disk} The commit log is fsynced every 10 s, memtables may use 512
     * MiB, the cleanup threshold is 1/3, and entire SSTables are streamed.
     */
    public static EngineSettings defaults() {
        return new EngineSettings(
                SyncMode.periodic(),
                CommitLogSettings.defaults(),
                MemtableLimits.defaults(),
                512L << 20,
                1.0 / 3,
                CompactionSettings.defaults(),
                true,
                true,
                true,
                AutoSnapshot.DEFAULT,
                ResourceLimits.defaults());
    }

    /**
     * {@return settings with a small memory footprint, for hundreds of simulated nodes in one process} They differ from
     * {@link #defaults} in 16 MiB of memtable memory and in {@link CommitLogSettings#simulated}.
     */
    public static EngineSettings simulated() {
        return new EngineSettings(
                SyncMode.periodic(),
                CommitLogSettings.simulated(),
                MemtableLimits.defaults(),
                16L << 20,
                1.0 / 3,
                CompactionSettings.defaults(),
                true,
                true,
                true,
                AutoSnapshot.DEFAULT,
                ResourceLimits.defaults());
    }

    /** {@return a copy with the given commit log sync mode} */
    public EngineSettings with(SyncMode changed) {
        return edited(copy -> copy.sync = changed);
    }

    /** {@return a copy with the given commit log settings} */
    public EngineSettings with(CommitLogSettings changed) {
        return edited(copy -> copy.commitLog = changed);
    }

    /** {@return a copy with the given per-table memtable limits} */
    public EngineSettings with(MemtableLimits changed) {
        return edited(copy -> copy.memtables = changed);
    }

    /** {@return a copy with the given compaction settings} */
    public EngineSettings with(CompactionSettings changed) {
        return edited(copy -> copy.compaction = changed);
    }

    /**
     * {@return a copy with the given memtable cleanup threshold}
     *
     * @throws IllegalArgumentException if the fraction is not in (0, 1]
     */
    public EngineSettings withCleanupThreshold(double share) {
        return edited(copy -> copy.cleanupThreshold = share);
    }

    /**
     * {@return a copy with the given limit on total memtable memory}
     *
     * @param bytes the limit, in bytes
     * @throws IllegalArgumentException if the limit is not positive
     */
    public EngineSettings withMemory(long bytes) {
        return edited(copy -> copy.memory = bytes);
    }

    /** {@return a copy with streaming of entire SSTables enabled or disabled} */
    public EngineSettings withEntireSSTables(boolean entire) {
        return edited(copy -> copy.streamEntireSSTables = entire);
    }

    /** {@return a copy whose stream sessions survive a schema change, or fail as in Cassandra} */
    public EngineSettings withStreamsSurvivingSchemaChanges(boolean survive) {
        return edited(copy -> copy.streamsSurviveSchemaChanges = survive);
    }

    /** {@return a copy that fsyncs and streams Paxos state, or does neither as in Cassandra} */
    public EngineSettings withProtectedPaxosState(boolean isProtected) {
        return edited(copy -> copy.protectsPaxosState = isProtected);
    }

    /** {@return a copy with the given concurrency limits and buffer sizes} */
    public EngineSettings with(ResourceLimits changed) {
        return edited(copy -> copy.limits = changed);
    }

    /** {@return a copy with the given rules for automatic snapshots} */
    public EngineSettings with(AutoSnapshot changed) {
        return edited(copy -> copy.autoSnapshot = changed);
    }

    private EngineSettings edited(Consumer<Copy> change) {
        var copy = new Copy();
        change.accept(copy);
        return new EngineSettings(
                copy.sync,
                copy.commitLog,
                copy.memtables,
                copy.memory,
                copy.cleanupThreshold,
                copy.compaction,
                copy.streamEntireSSTables,
                copy.streamsSurviveSchemaChanges,
                copy.protectsPaxosState,
                copy.autoSnapshot,
                copy.limits);
    }

    /** A mutable copy of the components. */
    private final class Copy {
        SyncMode sync = sync();
        CommitLogSettings commitLog = commitLog();
        MemtableLimits memtables = memtables();
        long memory = memory();
        double cleanupThreshold = cleanupThreshold();
        CompactionSettings compaction = compaction();
        boolean streamEntireSSTables = streamEntireSSTables();
        boolean streamsSurviveSchemaChanges = streamsSurviveSchemaChanges();
        boolean protectsPaxosState = protectsPaxosState();
        AutoSnapshot autoSnapshot = autoSnapshot();
        ResourceLimits limits = limits();
    }
}
