package io.ringsim.probe;

import io.ringsim.runtime.Probes;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/**
 * A rule of a protocol, which is evaluated at the event where it could break. The protocols are redundant, so a bug breaks
 * a rule long before a client sees wrong data. The idea is TigerBeetle's.
 *
 * <p>Each constant names a page of {@code docs/design}, and quotes the sentence that states the rule there. A rule about one node is asserted in the product, in
 * every mode. A rule about several nodes is asserted by the simulator. A failure ends a simulated run. Elsewhere it is
 * logged and counted, and fails only the request or operation that broke the rule. Thread-safe.
 */
public enum Assertion {
    // Topology
    VIEW_DERIVES_FROM_ENTRY("topology", "A node derives its view of the ring from that entry alone"),
    SWITCH_FOLLOWS_START("topology", "A change switches only after its start"),
    FINISH_FOLLOWS_SWITCH("topology", "A change finishes only after its switch"),
    NEW_REPLICAS_RAISE_VERSION("topology", "An entry that changes any replicas raises the version"),
    BARRIER_WAITS_FOR_FSYNC("topology", "A progress barrier waits until these nodes have fsynced the entry"),
    BOTH_ENDS_CONFIRM("topology", "Both ends of each transfer must confirm"),
    OLD_REPLICAS_CONFIRM("topology", "Half of the old replicas of each range must confirm"),
    GAINED_RANGES_ARE_STREAMED("topology", "A change can finish only on the ring for which it was planned"),
    MESSAGES_CARRY_EPOCH("topology", "Each message between a coordinator and a replica carries its sender's epoch"),
    GAINED_RANGES_ARE_SET_ASIDE("topology", "A node therefore sets aside whatever it has in a range"),
    DECOMMISSION_LEAVES_NO_HINTS("topology", "A node has no hints left when its decommission completes"),
    HELD_RANGES_ARE_KEPT("topology", "A node never sets aside a range of which it has been a replica throughout"),
    CLEANUP_KEEPS_GAINED_RANGES("topology", "A node that is about to gain a range runs no cleanup"),
    SET_ASIDE_PRECEDES_CONFIRMATION("topology", "The node confirms the barrier afterwards"),
    REFUSED_CHANGE_NOT_IN_LOG("topology", "A refused change is not in the log"),
    COMPLETED_CHANGE_IN_LOG("topology", "A completed change is in the log"),

    // Metadata log
    MAJORITY_PROMISES("metadata", "An entry is proposed only after a majority of the voters has promised"),
    ACCEPTED_ENTRY_IS_PROPOSED("metadata", "Proposes the entry that a voter has already accepted, if any"),
    VOTES_RESPECT_BALLOTS("metadata", "A voter never goes back to a lower ballot, or hides what it accepted"),
    VOTERS_CHOOSE_NEXT_ENTRY("metadata", "The voters of one entry choose the next"),
    UNAVAILABLE_NEVER_APPLIED("metadata", "A change that is reported as unavailable will never be applied"),
    UNSAVED_EPOCH_NOT_ACKNOWLEDGED("metadata", "A node neither acknowledges nor announces an unsaved epoch"),
    LATE_NODES_ARE_REPORTED("metadata", "The reply names each node that has not applied the entry"),
    ONE_VOTER_PER_HOST("metadata", "A ring has one voter per host, at most seven"),
    LEAVING_VOTER_IS_DROPPED("metadata", "A voter that leaves the ring is dropped by the entry"),
    DEPARTED_NODE_STOPS("metadata", "A node that learns of its own departure stops for good"),
    CLEANUP_FOLLOWS_CONFIRMATION("metadata", "A cleanup begins only after a majority has confirmed the node's epoch"),
    FOREIGN_ENTRIES_ARE_IGNORED("metadata", "A foreign peer gets no vote, its entries are ignored"),

    // Reads and writes
    REQUEST_CHECKS_EPOCH("topology", "A request checks its node's epoch at each response"),
    WRITE_MEETS_ITS_LEVEL("requests", "A write is acknowledged only with its level in every ring"),
    REPLICA_HAS_WRITE_OR_HINT("requests", "Each replica has acknowledged the write or has a hint"),
    BATCH_IS_REMOVED_LAST(
            "requests", "The coordinator removes the batchlog entry when all writes have met their level"),
    READ_MEETS_ITS_LEVEL("requests", "A read is answered only with its level"),
    RESULT_INCLUDES_RESPONSES("requests", "The merged result is at least as new as every response"),
    READ_REPAIR_IS_COMPLETE("requests", "A stale replica is sent all that its response lacks"),
    READ_WAITS_FOR_REPAIRS("requests", "The reply waits until every repair is acknowledged"),

    // Lightweight transactions
    REPLICA_KEEPS_PROMISES("requests", "A replica grants no ballot below one that it has promised"),
    PAXOS_STATE_IS_MERGED("topology", "Paxos state is streamed with its range, and a replica merges it with its own"),
    VOTE_IS_STORED_FIRST("requests", "A replica stores each vote and commit before it responds"),
    PROMISES_COME_FIRST("requests", "A quorum promises the ballot before the read and the proposal"),
    ONE_PROPOSAL_PER_BALLOT("requests", "A ballot has only one proposal"),
    UNFINISHED_PROPOSAL_FIRST("requests", "The newest unfinished proposal is completed before a new one"),
    QUORUM_HAS_PREVIOUS_COMMIT("requests", "A quorum has the previous commit before the read"),
    DECISION_NEEDS_A_QUORUM("requests", "Nothing is committed or decided until a quorum has accepted it"),
    APPLIED_NEEDS_A_QUORUM("topology", "A client learns that its update is applied only when a quorum has the commit"),

    // Hints
    HINT_STAYS_WHILE_NEEDED("requests", "A hint is deleted only when it is acknowledged or of no use"),
    OLD_HINT_IS_NOT_DELIVERED("requests", "A hint is never delivered after gc_grace_seconds"),
    HINTS_FOLLOW_THEIR_RANGE("topology", "A coordinator copies each hint for the nodes that gain its key"),

    // Streaming
    SELECTION_HAS_EARLIER_WRITES("streaming", "A selection includes every write that was applied before it"),
    RECEIVED_FILES_ARE_DURABLE("streaming", "Received is sent only for a file that is durable"),
    COMMIT_FOLLOWS_LAST_FILE("streaming", "A table's files are committed only after the last one"),
    COMMITS_ARE_SELECTIONS("streaming", "A receiver commits exactly the files that the sender has selected"),
    FILES_ARE_COMMITTED_ONCE("streaming", "A file is committed only once"),
    SESSION_AWAITS_ALL_FILES("streaming", "A session completes only when all announced files are acknowledged"),
    SENDER_AWAITS_COMPLETE("streaming", "A sender waits for Complete, which says that its files are live"),
    SESSION_AWAITS_COMMITS("streaming", "A receiver completes only when its files are live"),
    SESSION_ENDS_ONCE("streaming", "A session reports exactly one outcome"),

    // Storage
    ACKNOWLEDGEMENT_AWAITS_LOG("storage", "A write is acknowledged only when its sync mode allows it"),
    FSYNC_COVERS_EARLIER_WRITES("storage", "One fsync covers all writes appended before it starts"),
    NEEDED_SEGMENTS_ARE_KEPT("storage", "A segment is freed only when no memtable has a write from it"),
    MEMTABLE_TAKES_LATER_WRITES("storage", "A memtable takes only writes after the position where it starts"),
    FLUSH_AWAITS_BARRIER("storage", "The flush queue waits for the barrier"),
    FLUSH_WRITES_EVERY_PARTITION("storage", "A flush writes every partition of its memtable"),
    FLUSHED_POSITION_IS_SAFE("storage", "The flushed position only advances, and never passes a memtable"),
    LISTED_SSTABLES_ARE_DURABLE("storage", "An SSTable is durable before the manifest lists it"),
    REPLACED_FILES_ARE_DURABLE("storage", "A new manifest or node record is durable before it is used"),
    LISTED_SSTABLES_ARE_KEPT("storage", "An SSTable is deleted only when the manifest no longer lists it"),
    REFERENCES_ARE_RELEASED_ONCE("storage", "Each reference to an SSTable is released once"),
    SSTABLES_ARE_SORTED("storage", "An SSTable holds partitions of one table, sorted by token"),
    SSTABLES_ARE_REWRITTEN_ONCE("storage", "Only one cleanup or compaction replaces a size-only SSTable"),
    DISK_USE_IS_SUM_OF_PARTS(
            "storage",
            "The use of a size-only disk is the sum of its SSTables, copies, snapshots, incoming files and hints"),
    FILL_INTERSECTS_QUORUMS(
            "storage",
            "A range is filled from complete replicas that intersect every quorum, or by a forced repair with all replicas"),
    PURGE_SPARES_INCOMPLETE_RANGES("storage", "No tombstone is purged in an incomplete range"),
    SALVAGE_ACCOUNTS_FOR_PARTITIONS("storage", "A salvage that drops a partition records a lost range"),
    PURGE_AWAITS_GC_GRACE("storage", "A tombstone is purged only after gc_grace_seconds"),
    RECORDED_REPAIR_HAD_ALL_REPLICAS("storage", "Only a repair with all replicas of a range is recorded"),
    PURGE_UNCOVERS_NOTHING("storage", "No memtable or other SSTable may hold data that it shadows"),
    PURGE_AWAITS_INCOMING_FILES("storage", "No tombstone is purged while a file of its table is arriving"),
    ;

    private static final Map<Assertion, Long> FAILURES = new ConcurrentHashMap<>();

    private final String page;
    private final String sentence;

    Assertion(String page, String sentence) {
        this.page = page;
        this.sentence = sentence;
    }

    /**
     * Evaluates the rule. If the result is false, the caller must fail its request or operation.
     *
     * @param format what was observed, with {@code %s} for each fact; it is only formatted after a failure
     * @param facts the values that the rule is about. Pass keys, tables, mutations, nodes and metadata entries as objects,
     *     because the simulator uses them to explain the failure.
     * @return the condition
     */
    public boolean check(boolean condition, String format, Object... facts) {
        Probes.reach(this);
        if (!condition) {
            report(format, facts);
        }
        return condition;
    }

    /**
     * Like {@link #check}, for code in which an exception fails only its own request or operation.
     *
     * @throws AssertionFailedException if the condition is false
     */
    public void require(boolean condition, String format, Object... facts) {
        Probes.reach(this);
        if (!condition) {
            throw report(format, facts);
        }
    }

    private AssertionFailedException report(String format, Object[] facts) {
        var failure = new AssertionFailedException(this, String.format(Locale.ROOT, format, facts), List.of(facts));
        long count = FAILURES.merge(this, 1L, Long::sum);
        // A bug can fail every request, and must not fill the disk with its log.
        boolean isPowerOfTwo = Long.bitCount(count) == 1;
        if (isPowerOfTwo) {
            LoggerFactory.getLogger(Assertion.class)
                    .error("Failure {} of this assertion; please report it as a bug in RingSim", count, failure);
        }
        Probes.reach(failure);
        return failure;
    }

    /** Returns how often the assertion has failed in this JVM. */
    public long failures() {
        return FAILURES.getOrDefault(this, 0L);
    }

    /** Returns the name of the design page that states the rule, such as {@code topology}. */
    public String page() {
        return page;
    }

    /** Returns the rule in the words of its page, without a period. */
    public String sentence() {
        return sentence;
    }

    /** Returns the name in reports and metrics, such as {@code epochs-increase}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
