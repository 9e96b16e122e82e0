package io.ringsim.check.exemption;

import java.util.Locale;

/**
 * The limits of a ring's guarantees. Each constant is the row of {@code docs/reference/guarantees.md} with its name. A
 * check may tolerate an anomaly only with an {@link Exemption} under one of these rules.
 */
public enum Rule {
    // Durability

    /** A power loss under periodic commit log sync has destroyed a copy of a recent write. */
    UNSYNCED_WRITE,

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

    /** The session lost a connection that had not worked since an earlier fault or process. */
    BROKEN_CONNECTION,

    /** A fault corrupted the content of the session on its link. */
    CORRUPT_TRANSFER,

    /** The session read or received a file that a fault had damaged. */
    DAMAGED_FILE_STREAMED,

    /** A modelled disk reached its capacity. */
    DISK_TOO_SMALL,

    /** The session was rejected or cancelled, because a fault had cut an end off from the membership messages. */
    OUTDATED_RING,

    /** A table that it streamed was created, dropped or truncated during a stream session of a Cassandra profile. */
    TABLE_CHANGED_DURING_STREAM;

    /**
     * Returns an exemption under this rule.
     *
     * @param evidence the recorded facts to which the rule applies, as a clause: {@code n2 lost power at 1m5s}
     */
    public Exemption because(String evidence) {
        return new Exemption(this, evidence);
    }

    /** Returns the name in reports and on the page, such as {@code unsynced-write}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
