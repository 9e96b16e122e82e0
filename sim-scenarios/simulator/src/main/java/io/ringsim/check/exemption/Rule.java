package io.ringsim.check.exemption;

import java.util.Locale;
import java.util.Optional;

/**
 * The limits of a ring's guarantees. Each constant is the row of {@code docs/reference/guarantees.md} with its name. A
 * check may tolerate an anomaly only with an {@link Exemption} under one of these rules.
 */
public enum Rule {
    // Durability

    /** A power loss under periodic commit log sync has destroyed a copy of a recent write. */
    UNSYNCED_WRITE,

    /** A disk was replaced with an empty one, or a repair set aside a corrupt table. */
    LOST_DISK,

    /** A fault has corrupted files of the node, or of a node from which it streamed. */
    BIT_ROT,

    /** A node deleted a key while it was not one of its replicas. */
    FORMER_REPLICA,

    // Consistency

    /** A dead replica had a write that no quorum had. */
    DEAD_REPLICA,

    /** A failed write was read from the former replicas, and has not reached the new or remaining ones. */
    FAILED_WRITE,

    /** An operation has reported that it cannot stream the key from enough replicas. */
    REPORTED_MISSING,

    /** A node has gained the key without streaming it. */
    NOT_STREAMED,

    /** An alter has given the key new replicas that lack a write, or has taken away those that have it. */
    ALTERED_REPLICATION,

    /** A bootstrap without consistent range movement has streamed from a replica that stays. */
    INCONSISTENT_MOVEMENT,

    /** A snapshot with a dropped or truncated row was loaded. */
    RESTORED_SNAPSHOT,

    /** The scenario expects lost writes. */
    EXPECTED_LOSS,

    // Convergence

    /** Hinted handoff was disabled when a replica needed a hint. */
    HINTS_DISABLED,

    /** A stop or a lost disk has destroyed the hint. */
    LOST_HINT,

    /** The hint is on the disk of a node that is down or evicted. */
    STRANDED_HINT,

    /** A power loss has destroyed the write on a node from which a new replica could stream it. */
    LOSS_AT_SOURCE,

    /** The replicas of the key changed after a repair had begun. */
    MOVED_DURING_REPAIR,

    /** The repair or rebuild that was to fill a gap did not complete. */
    UNFINISHED_REFILL,

    /** A node with batchlog entries is down or has lost its disk, or a node lost power before its fsync. */
    LOST_BATCHLOG,

    /** A cleanup began while hints or writes could still bring data of former ranges. */
    EARLY_CLEANUP,

    // The Cassandra profiles

    /** A coordinator had not learned of a topology change. */
    STALE_VIEW,

    /** A replacement or removal has streamed the key from one replica. */
    SINGLE_SOURCE,

    /** An operation has skipped the key, because an earlier attempt had streamed it before the write. */
    SKIPPED_RANGE,

    /** A coordinator did not know a joining node that had begun to stream, usually because it had evicted the node. */
    EVICTED_JOINER,

    /** A removed or replaced node has rejoined with its old data. */
    RETURNED_NODE,

    /** A replica with a full disk has rejected a write, for which it gets no hint. */
    REJECTED_WRITE,

    /** A new replica has streamed the key from one whose hints had not arrived. */
    HINT_FOR_FORMER_REPLICA,

    /** Paxos state was lost before its fsync, or did not move with its range. */
    PAXOS_STATE_LOST,

    // Availability

    /** A modelled CPU, disk or link was measurably too slow for the timeout of a request. */
    OVERLOAD,

    /** A Paxos request timed out while another one competed for its partition. */
    PAXOS_CONTENTION,

    /** A coordinator waited for a replica that was faulty, but not yet marked down. */
    UNDETECTED_FAULT,

    /** A fault on other links made a coordinator mark a healthy replica down. */
    FALSE_CONVICTION,

    /** The final read of a key had no healthy coordinator, or too few healthy replicas. */
    UNREADABLE_KEY,

    /** A statement failed while another one changed its table. */
    CONCURRENT_SCHEMA_CHANGE,

    // Stream sessions

    /** The process of an end was not running, or was being restarted. */
    STREAM_END_STOPPED,

    /** A fault was active on an end of the session or on its link while it was open. */
    FAULT_DURING_STREAM,

    /** The connection of the session was lost or stalled, and had not worked since an earlier fault or process. */
    BROKEN_CONNECTION,

    /** A fault corrupted the content of the session on its link. */
    CORRUPT_TRANSFER,

    /** The session read or received a file that a fault had damaged. */
    DAMAGED_FILE_STREAMED,

    /** A modelled disk reached its capacity. */
    DISK_TOO_SMALL,

    /** A concurrent operation made an end gain a range of the session again, and set its copy aside. */
    REGAINED_RANGE,

    /** The operator removed the node that an end was replacing. */
    ABORTED_REPLACEMENT,

    /** The session streamed for a change of replication, which another operation took back or made plan again. */
    SUPERSEDED_ALTER,

    /** The session streamed for a repair that was cancelled in favor of another operation. */
    YIELDED_REPAIR,

    /** The session was rejected or cancelled, because a fault had cut an end off from the membership messages. */
    OUTDATED_RING,

    /** A table that it streamed was created, dropped or truncated during a stream session of a Cassandra profile. */
    TABLE_CHANGED_DURING_STREAM,

    /** A session of a profile without keep-alive messages timed out, while its content waited for the throttle. */
    NO_KEEP_ALIVE;

    /**
     * Returns an exemption under this rule.
     *
     * @param evidence the recorded facts to which the rule applies, as a clause: {@code n2 lost power at 1m5s}
     */
    public Exemption because(String evidence) {
        return new Exemption(this, evidence);
    }

    /** Returns an exemption under this rule if the rule applies, and otherwise empty. */
    Optional<Exemption> when(boolean applies, String evidence) {
        return applies ? Optional.of(because(evidence)) : Optional.empty();
    }

    /** Returns the name in reports and on the page, such as {@code unsynced-write}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
