package io.ringsim.probe;

import io.ringsim.runtime.Probes;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rare situation in a node. The code that handles the situation calls {@link #reach}. A sweep (a run of one scenario with many
 * seeds) lists the probes that no seed reached, and a scenario can trigger a step, such as a fault, at a probe. The idea is
 * FoundationDB's {@code CODE_PROBE}.
 *
 * <p>Each group of constants begins with its <em>windows</em>. A window is a common but short state, such as a vote that is
 * fsynced and not yet sent, in which a randomly timed fault would rarely land. A triggered step runs only after the current
 * actor message or disk task has been processed. The probe of a window must therefore be reached during an earlier message or
 * task than the one that ends the state. Thread-safe.
 */
public enum Probe {
    // Metadata log
    ENTRY_PROPOSED("a metadata entry is proposed, and not yet chosen"),
    VOTE_CAST("a voter has voted on a metadata entry, and has not yet fsynced the vote"),
    VOTE_SYNCED("a vote on a metadata entry is fsynced, and its reply is not yet sent"),
    VOTE_SENT("a voter has sent its vote, and does not yet know the outcome"),
    ENTRY_LEARNED("a node has learned a metadata entry, and has not yet saved it"),
    SCHEMA_SAVED("a new schema is saved, and its tables are not yet created or dropped"),
    VOTE_RESTORED("a voter restarts with a vote on an entry that it has not learned"),
    VOTE_REPEATED("a voter is asked again about an entry on which it voted before a restart"),
    VOTE_POSTPONED("a voter must catch up before it can vote"),
    BALLOT_REJECTED("a voter rejects a ballot, because it has promised a later one"),
    PROPOSAL_ADOPTED("a proposer adopts an accepted entry in place of its own"),
    PROPOSAL_SUPERSEDED("another entry is chosen for the epoch of a proposal"),
    PROPOSAL_RESENT("a proposer repeats a request that voters have not answered"),
    PROPOSAL_TIMED_OUT("a proposal times out, and may still take effect"),
    MAJORITY_UNAVAILABLE("a metadata request fails, because no majority of the voters responds"),
    EPOCHS_SKIPPED("a node catches up over several epochs with one snapshot"),
    VOTERS_CHANGED("a node learns an entry that changes the voters"),
    STARTUP_BEHIND("a starting node waits until it has caught up with the metadata log"),
    METADATA_SAVE_FAILED("a node cannot save the cluster metadata, and retries"),

    // Schema changes
    SCHEMA_CHANGE_OUTDATED("a schema change is based on an outdated schema"),
    SCHEMA_AWAITED("a request waits for a schema that the node does not have yet"),
    DDL_REJECTED("a schema statement is invalid, which a majority must confirm"),
    STATEMENT_UNPREPARED("a client executes a prepared statement that the node does not have"),

    // Topology changes
    DISCARD_STARTED("a node gains a range, and has not yet set aside its old copy"),
    CHANGE_RECORDED("a topology change is in the metadata log, and has not yet streamed"),
    CHANGE_STREAMED("a topology change has streamed, and reads have not yet switched"),
    READS_SWITCHED("reads have switched to the new replicas, and the change is not yet finished"),
    REPLICATION_CHANGE_RETRIED("an attempt to change the replication of a keyspace fails, and is repeated"),
    REPLICATION_CHANGE_TAKEN_OVER("a node takes over the changes of replication from a node that is down"),
    REPLICATION_CHANGE_FINISHED("a change of replication has streamed, and is finished"),
    DISCARD_RESUMED("a node restarts before it has set aside its old copy of a range"),
    OLD_COPY_DISCARDED("a compaction deletes old data of a regained range, because live data supersedes it"),
    OLD_COPY_RESTORED("a node serves its old copy of a range, because no node with the current data is left"),
    SSTABLE_SALVAGED("a replica has replaced a corrupt SSTable with its readable partitions"),
    OLD_DATA_SET_ASIDE(
            "a replica has set aside the old data of its incomplete ranges, which a repair has not filled yet"),
    UNFETCHED_RANGES_MARKED("a node learns that it has gained ranges of a removed node while it was down"),
    INCOMPLETE_RANGES_RECEIVED(
            "a receiver has recorded the ranges that its source lacks, and has not yet added the files"),
    DAMAGED_SOURCE_SCRUBBED(
            "a replacement or removal has a source verify its files, because a stream has failed on one"),
    RANGES_FILLED("a repair has made incomplete ranges of a replica complete"),
    DAMAGED_COPIES_MERGED("a repair has merged the replicas of a range that too few of them hold completely"),
    LOSS_ACCEPTED("a forced repair completes a range that too few replicas hold completely"),
    BARRIER_RESENT("a progress barrier asks a node again"),
    BARRIER_FAILED("a progress barrier fails, because a required node is down"),
    BARRIER_BLOCKED("a progress barrier fails, because the store of a node has failed"),
    CHANGE_RETRIED("a step of a topology change is proposed again"),
    CHANGE_REPLANNED("a topology change is planned again, because the ring has changed"),
    CHANGE_RESUMED("a failed topology change is resumed"),
    CHANGE_ABORTED("a node aborts its own topology change"),
    CHANGE_INTERRUPTED("a node finds a topology change that its restart interrupted"),
    JOIN_ABORTED("a voter aborts the join of a node that stays down"),

    // Reads and writes
    READ_REPAIR_SENT("replicas differ in a read, and the read repair is not yet acknowledged"),
    BATCH_LOGGED("a batch is in the batchlog, and its mutations are not yet sent"),
    COUNTER_APPLIED("the leader has applied a counter update, and has not yet replicated it"),
    READ_LEFT_DOWN_REPLICA("a read asks another replica, because one that it waits for is marked down"),
    READ_SPECULATED("a read is sent to a spare replica, because a replica is late"),
    PENDING_REPLICA_REPAIRED("a read writes its result to a replica of a pending ring"),
    READ_REPAIR_LATE("a read starts again without a replica whose read repair is late"),
    READ_REJECTED("a replica rejects a read"),
    READ_EPOCH_STALE("the ring changes while a read waits for its replicas"),
    SHORT_READ("a read is repeated with a higher limit, because tombstones removed rows"),
    INDEX_READ_RECHECKED("an indexed read is repeated, because the replicas found different keys"),
    WRITE_REPLANNED("a write is sent again, because its replicas have changed"),
    BATCH_RESTORED("a node restarts with a batch in its batchlog"),
    BATCH_HANDED_OFF("a departing node turns a batchlog entry into hints"),
    BATCH_REPLAYED("a mutation is replayed from the batchlog"),
    BATCH_REPLAY_FAILED("the replay of a mutation from the batchlog fails"),
    COUNTER_REJECTED("the leader of a counter update cannot write it"),

    // Lightweight transactions
    PAXOS_PROPOSED("a conditional write is proposed, and not yet committed"),
    PAXOS_APPLIED("a replica has applied a Paxos commit, and has not yet saved its Paxos state"),
    PAXOS_PREEMPTED("a replica rejects a Paxos prepare, because it has promised a later ballot"),
    PAXOS_ADOPTED("a coordinator finishes the unfinished proposal of another Paxos round"),
    PAXOS_COMMIT_REPEATED("a coordinator sends the last Paxos commit to a replica that missed it"),
    PAXOS_UNDECIDED("only a minority accepts a Paxos proposal"),
    PAXOS_REPLANNED("a Paxos round starts again, because its replicas have changed"),

    // Hints and repair
    HINT_CREATED("a hint is in memory, and not yet on disk"),
    REPAIR_MISMATCH("a repair has found ranges that differ, and has not yet streamed them"),
    HINTS_RESTORED("a node restarts with hints"),
    HINT_SEGMENT_LOADED("one of several segments of hints is read from disk"),
    HINT_BATCH_SENT("several hints are sent to a replica at once"),
    HINT_FAILED("the delivery of a hint fails"),
    HINTS_TRANSFERRED("a leaving node hands its hints to a peer"),
    HINT_TRANSFER_REPEATED("a leaving node repeats a transfer of hints that its peer has not acknowledged"),
    HINTS_ORPHANED("hints are discarded, because their replica has left the ring"),
    REPAIR_FAILED("a repair session fails"),

    // Storage
    MEMTABLE_SWITCHED("a memtable is switched, and not yet flushed"),
    MEMTABLE_FLUSHED("an SSTable is flushed, and the commit log may still hold its writes"),
    COMPACTION_STARTED("a compaction has created its output, and has not yet replaced its inputs"),
    CLEANUP_STARTED("a cleanup has chosen its SSTables, and has not yet rewritten them"),
    INDEX_CREATED("an index is created, and not yet built"),
    TABLE_DROPPING("a table is dropped or truncated, and its files are not yet deleted"),
    SEGMENT_DISCARDED("a commit log segment is discarded, and its directory is not yet fsynced"),
    LOG_REPLAYED("a starting node replays writes from its commit log"),
    LOG_TAIL_TORN("the commit log ends in a torn write"),
    REPLAY_SKIPS_FLUSHED("the commit log replay skips writes that are in SSTables"),
    REPLAY_SKIPS_DROPPED("the commit log replay skips writes to a dropped or truncated table"),
    LOG_SYNC_FAILED("an fsync of the commit log fails"),
    FLUSH_FAILED("a flush fails"),
    COMPACTION_FAILED("a compaction fails with a disk error"),
    PURGE_LIMITED("a compaction with tombstones finds the partition outside its inputs too"),
    PURGED_AFTER_REPAIR("a compaction purges a deleted partition that a complete repair has released"),
    REPAIR_NOT_RECORDED("a repair session releases no tombstone, because it lacked a replica or the topology changed"),
    OLD_WRITE_REJECTED("a replica rejects a write that may be older than a purged tombstone"),
    RANGE_REGAINED_UNNOTICED("a node learns that it has lost and regained a range while it was away"),
    ORPHAN_SSTABLE_DELETED("a starting node deletes an SSTable that the manifest does not list"),
    INDEX_BUILT("an index is built for an SSTable that is already live"),
    INDEX_INCOMPLETE("an indexed read scans the table, because the index is not built yet"),

    // Streaming
    FILE_RECEIVED("a received file is complete, and not yet added to its table"),
    FILES_ADDED("received files are added to their table, and the session is not yet complete"),
    FILE_RETRIED("a file is sent again"),
    FILE_RETRIED_FROM_OFFSET("a file is sent again from an offset"),
    FILE_NOT_STORED("a received file cannot be stored"),
    STREAM_DOES_NOT_FIT("a receiver rejects a stream, because its disk is too small"),
    FILE_KEPT("a receiver keeps a file of a failed session"),
    FILE_REUSED("a session reuses a whole file that its receiver has kept"),
    FILE_CONTINUED("a session continues a file of which its receiver has kept a part"),
    KEPT_FILE_NOT_SELECTED("a kept file is deleted, because its source has selected other files"),
    KEPT_FILE_DAMAGED("a kept file fails its checksums, and is sent again"),
    KEPT_FILES_EVICTED("kept files are deleted, because the disk needs their space"),
    COMMITTED_TABLE_SKIPPED("a session skips a table that its predecessor has committed"),
    FILES_ABANDONED("complete files are deleted, because their session has failed"),
    STREAMED_TABLE_DROPPED("a table is dropped or truncated while its files are received"),
    SESSION_FAILED_PREPARING("a stream session fails before it sends or receives files"),
    SESSION_FAILED_STREAMING("a stream session fails while it sends or receives files"),
    SESSION_FAILED_COMPLETING("a stream session fails while it waits for completion"),
    SESSION_TIMED_OUT("a stream session times out"),
    SESSION_REPLACED("a node replaces a broken stream session"),
    SESSION_NOT_REPLACED_ON_NEW_RING("a broken stream session is not replaced, because the ring has changed"),
    STREAM_MESSAGE_MISSED("an end of a stream session notices a lost message"),
    STREAM_MESSAGE_REPEATED("an end of a stream session drops a repeated message"),
    SESSION_UNKNOWN("a message arrives for a stream session that the node does not have"),

    // Membership and hosts
    MEMBER_ISOLATED("a member reaches no peer, and returns to its contact points"),
    MEMBER_EVICTED("a node is evicted from the membership table"),
    CONTACT_POINT_STARTING("a starting node is welcomed by a contact point that is starting too"),
    GOSSIP_REPAIRED("full-state gossip sends a state that the peer has missed"),
    SHADOW_ROUND_REPEATED("a shadow round times out, and starts again"),
    HOST_REJOINED("a host restarts its nodes to join the cluster again");

    private final String description;

    Probe(String description) {
        this.description = description;
    }

    /** Returns the probe with the given {@linkplain #toString name}, or empty if there is none. */
    public static Optional<Probe> named(String name) {
        return Stream.of(values())
                .filter(probe -> probe.toString().equals(name))
                .findFirst();
    }

    /** Records that the calling node is in this situation. Does nothing outside a simulation. */
    public void reach() {
        Probes.reach(this);
    }

    /** Records that the calling node is in this situation, if the condition is true. */
    public void reachIf(boolean condition) {
        if (condition) {
            reach();
        }
    }

    /** Returns the situation as a sentence, such as {@code a file is sent again}. */
    public String description() {
        return description;
    }

    /** Returns the name in scenario files and reports, such as {@code file-retried}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
