package io.ringsim.spi;

import akka.actor.typed.ActorRef;
import io.ringsim.data.MerkleTree;
import io.ringsim.data.TableId;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.RangeStreamer.FailureCause;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The store's messages for maintenance operations, and for checking whether streaming still holds resources.
 *
 * <p>Several messages deal with <em>old copies</em>. A node that gains a range may still have data from an earlier time
 * at which it replicated that range. The store sets such data aside as an old copy, which stays on disk but is not
 * read, streamed or validated.
 */
public interface Maintenance {
    sealed interface Command extends LocalStore.Extension
            permits SaveRecordAndReply,
                    Flush,
                    Compact,
                    Reclaim,
                    Cleanup,
                    StopCleanup,
                    Suspension,
                    ResumeRanges,
                    RestoreOldCopies,
                    CompactOldCopies,
                    SetCompactionThroughput,
                    Recover,
                    Validate,
                    GetRepairState,
                    RecordRepair,
                    GetSplitToken,
                    GetOpenResources {}

    /** Replaces the node's saved state like {@link LocalStore.SaveRecord}, and replies once it is on disk. */
    record SaveRecordAndReply(NodeRecord record, ActorRef<? super Result> replyTo) implements Command {}

    /**
     * Flushes all memtables to SSTables, like {@code nodetool flush}.
     *
     * @param isDrain whether the process is about to stop, so that every later write is fsynced before it is acknowledged
     */
    record Flush(ActorRef<? super Result> replyTo, boolean isDrain) implements Command {
        public Flush(ActorRef<? super Result> replyTo) {
            this(replyTo, /* isDrain= */ false);
        }
    }

    /** Runs a major compaction of each table, like {@code nodetool compact}. */
    record Compact(ActorRef<? super Result> replyTo) implements Command {}

    /** Flushes and compacts one table, to free the space of its deleted rows. There is no reply. */
    record Reclaim(TableId table) implements Command {}

    /**
     * Rewrites the SSTables that contain keys outside the owned ranges, like {@code nodetool cleanup}. Keyspaces that
     * are not listed are left unchanged.
     *
     * <p>The cleanup also deletes old copies. It keeps the old copies of the ranges that the node has gained without
     * having received their data, which {@code SavedMetadata.unfilled} lists.
     */
    record Cleanup(List<KeyspaceRanges> owned, ActorRef<? super Result> replyTo) implements Command {
        public Cleanup {
            owned = List.copyOf(owned);
        }
    }

    /** Stops the running cleanup from picking up further SSTables, so that data written or received later is kept. */
    enum StopCleanup implements Command {
        INSTANCE
    }

    /**
     * A command that changes what the store has in some ranges. Replies once the change is durable.
     *
     * <p>Until it receives {@link ResumeRanges}, the store holds back up to 4 MiB of reads and writes of these ranges,
     * and rejects validations and streams of these ranges. If this command fails, the store rejects the reads and
     * writes as well, until a repetition of the command succeeds or the store restarts.
     */
    sealed interface Suspension extends Command {
        List<KeyspaceRanges> ranges();

        ActorRef<? super Result> replyTo();
    }

    /**
     * Turns all data in the ranges into an old copy, which requires at most one flush. If the store has no data in the
     * ranges, it writes nothing.
     */
    record SetAside(List<KeyspaceRanges> ranges, ActorRef<? super Result> replyTo) implements Suspension {
        public SetAside {
            ranges = List.copyOf(ranges);
        }
    }

    /** Records that the existing tables with rows are {@linkplain Recovery incomplete} in the ranges. */
    record MarkIncomplete(List<KeyspaceRanges> ranges, ActorRef<? super Result> replyTo) implements Suspension {}

    /** Makes the old copies of the ranges live again, and replies once that is durable. */
    record RestoreOldCopies(List<KeyspaceRanges> ranges, ActorRef<? super Result> replyTo) implements Command {}

    /** Deletes, in the background, the partitions of a keyspace's old copies that live SSTables supersede. There is no reply. */
    record CompactOldCopies(String keyspace) implements Command {}

    /** Resumes serving the ranges of every {@link Suspension} that has succeeded. */
    enum ResumeRanges implements Command {
        INSTANCE
    }

    /** Changes the throughput limit of compactions and cleanups, including those in progress. 0 means no limit. */
    record SetCompactionThroughput(long bytesPerSecond) implements Command {}

    /**
     * Builds Merkle trees for repair over ranges of a keyspace, table by table. Tree depth grows with the number of
     * partitions.
     *
     * @param ranges the ranges to validate; must not wrap around
     * @param tables the only tables to validate; empty for all
     * @param gcBefore the time before which a table's tombstones are ignored, in seconds since the epoch. A table
     *     without an entry ignores those that its reads omit
     */
    record Validate(
            KeyspaceRanges ranges,
            List<TableId> tables,
            SortedMap<String, Long> gcBefore,
            ActorRef<? super Validation> replyTo)
            implements Command {
        public Validate(KeyspaceRanges ranges, ActorRef<? super Validation> replyTo) {
            this(ranges, List.of(), Collections.emptySortedMap(), replyTo);
        }

        public boolean includes(TableId table) {
            return tables.isEmpty() || tables.contains(table);
        }
    }

    /** Requests what a repair of the ranges must know of this replica. Does not use the disk. */
    record GetRepairState(KeyspaceRanges ranges, ActorRef<? super RepairState> replyTo) implements Command {}

    /**
     * The reply to {@link GetRepairState}. Times are in seconds since the epoch.
     *
     * @param topologyEpoch the last log entry that changed the topology, as far as the store knows
     * @param gcBefore for the {@linkplain TableId#uniqueName unique name} of each table with rows, the time before which it may purge tombstones in all the ranges
     * @param tables the state of each table with rows; empty unless the store salvages
     */
    record RepairState(
            long nowSeconds, long topologyEpoch, SortedMap<String, Long> gcBefore, List<Recovery.TableState> tables) {
        /** The state of a store that has no tombstones. */
        public static final RepairState WITHOUT_ROWS = new RepairState(0, 0, Collections.emptySortedMap(), List.of());
    }

    /**
     * Records that all replicas have completed a repair of the ranges, which releases the tombstones that are {@code
     * gc_grace_seconds} older than its start. Replies once the record is durable.
     *
     * @param startSeconds the earliest time that a replica reported before the validation, in seconds since the epoch
     */
    record RecordRepair(KeyspaceRanges ranges, List<String> tables, long startSeconds, ActorRef<? super Result> replyTo)
            implements Command {}

    /** Runs a step of the recovery from corrupt files. Replies once its changes are durable. */
    record Recover(Recovery step, ActorRef<? super Result> replyTo) implements Command {}

    /** Requests the token that splits the keys of a range in half, as the token for a bootstrapping node. */
    record GetSplitToken(TokenRange range, ActorRef<? super SplitToken> replyTo) implements Command {}

    /** The median token of a sample of keys, or the midpoint of the range if the sample has fewer than 3 keys. */
    record SplitToken(Token token) {}

    sealed interface Validation permits Validated, Failed {}

    /** The Merkle trees of each table, one per range. */
    record Validated(SortedMap<TableId, List<MerkleTree>> trees) implements Validation {
        public Validated {
            trees = Collections.unmodifiableSortedMap(new TreeMap<>(trees));
        }
    }

    sealed interface Result permits Done, Failed {}

    /**
     * The maintenance command succeeded.
     *
     * @param bytes the number of bytes written or freed
     */
    record Done(long bytes) implements Result {}

    record Failed(FailureCause cause, String reason) implements Result, Validation, Snapshots.SearchOutcome {
        /** Creates a failure that the disk has not caused. */
        public Failed(String reason) {
            this(FailureCause.OTHER, reason);
        }
    }

    /** Requests the number of resources that streaming holds. Both counts are 0 when no stream is running. */
    record GetOpenResources(ActorRef<? super OpenResources> replyTo) implements Command {}

    /**
     * The resources that streaming holds open.
     *
     * @param references the number of SSTable references
     * @param temporaries the number of temporary files being received
     * @param kept the number of files that failed sessions have left for reuse, without those of repairs
     */
    record OpenResources(int references, int temporaries, int kept) {}
}
