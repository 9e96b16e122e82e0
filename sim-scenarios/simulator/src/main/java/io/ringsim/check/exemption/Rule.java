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

    /** A statement failed while another one changed its table. */
    CONCURRENT_SCHEMA_CHANGE,

    // Stream sessions

    /** A table was created, dropped or truncated during a stream session of a Cassandra profile. */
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
