package io.ringsim.storage.engine;

import io.ringsim.runtime.copy.CopyStyle;
import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.table.CompactionSettings;
import io.ringsim.storage.table.MemtableLimits;
import io.ringsim.storage.table.ResourceLimits;
import java.time.Duration;
import org.immutables.value.Value;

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
 * @param keepsTombstonesForStreams whether no tombstone is purged while older data may still arrive by streaming, which
 *     Cassandra does not ensure (default true)
 * @param purgesAfterRepair whether a replicated table purges a tombstone only after a repair with all replicas, instead
 *     of after {@code gc_grace_seconds} alone, as Cassandra does (default true)
 * @param salvagesCorruptTables whether a table replaces a corrupt SSTable with its readable partitions;
 *     otherwise it stays quarantined (default true)
 * @param marksSyncedPosition whether the fsynced position of the commit log is recorded beside its segments, so that
 *     replay can tell damage to the newest entries from a torn write (default true)
 * @param rejectsOversizedStreams whether an incoming stream is rejected at its start if it does not fit on the disk
 *     beside the other streams (default true)
 * @param keepsStreamedFiles whether a start looks for the files that failed stream sessions have left for reuse (default true)
 * @param autoSnapshot the rules for the snapshot before a table is dropped or truncated
 * @param limits the concurrency limits and buffer sizes
 */
@Value.Builder
@CopyStyle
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
        boolean keepsTombstonesForStreams,
        boolean purgesAfterRepair,
        boolean salvagesCorruptTables,
        boolean marksSyncedPosition,
        boolean rejectsOversizedStreams,
        boolean keepsStreamedFiles,
        AutoSnapshot autoSnapshot,
        ResourceLimits limits)
        implements WithEngineSettings {
    /**
     * The rules for automatic snapshots: Cassandra's {@code auto_snapshot} and {@code auto_snapshot_ttl}. Immutable.
     *
     * @param ttl how long a snapshot is kept; zero disables automatic snapshots (default 3 days)
     * @param warnBelowBytes the free space below which a warning to the client says how to clear the snapshot (default 0)
     */
    public record AutoSnapshot(Duration ttl, long warnBelowBytes) {
        static final AutoSnapshot DEFAULT = new AutoSnapshot(Duration.ofDays(3), 0);
    }

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if {@code memory} is not positive, or {@code cleanupThreshold} is not in (0, 1]
     */
    public EngineSettings {
        boolean isThresholdValid = cleanupThreshold > 0 && cleanupThreshold <= 1;
        if (memory < 1 || !isThresholdValid) {
            throw new IllegalArgumentException(
                    "memtable memory must be positive and the cleanup threshold must be in (0, 1], but they are "
                            + memory + " bytes and " + cleanupThreshold);
        }
    }

    /**
     * {@return the settings for a node with its own disk} A write is fsynced before it is acknowledged, memtables
     * may use 512 MiB, the cleanup threshold is 1/3, and entire SSTables are streamed.
     */
    public static EngineSettings defaults() {
        return defaultsWith(CommitLogSettings.defaults(), 512L << 20);
    }

    /**
     * {@return settings with a small memory footprint, for hundreds of simulated nodes in one process} They differ from
     * {@link #defaults} in 16 MiB of memtable memory and in {@link CommitLogSettings#simulated}.
     */
    public static EngineSettings simulated() {
        return defaultsWith(CommitLogSettings.simulated(), 16L << 20);
    }

    private static EngineSettings defaultsWith(CommitLogSettings commitLog, long memory) {
        return new EngineSettings(
                SyncMode.batch(),
                commitLog,
                MemtableLimits.defaults(),
                memory,
                /* cleanupThreshold= */ 1.0 / 3,
                CompactionSettings.defaults(),
                /* streamEntireSSTables= */ true,
                /* streamsSurviveSchemaChanges= */ true,
                /* protectsPaxosState= */ true,
                /* keepsTombstonesForStreams= */ true,
                /* purgesAfterRepair= */ true,
                /* salvagesCorruptTables= */ true,
                /* marksSyncedPosition= */ true,
                /* rejectsOversizedStreams= */ true,
                /* keepsStreamedFiles= */ true,
                AutoSnapshot.DEFAULT,
                ResourceLimits.defaults());
    }
}
