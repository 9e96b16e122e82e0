package io.ringsim.ring.movement;

import io.ringsim.ring.NodeId;

/**
 * The rejection of a topology change.
 *
 * @param reason the cause, and a remedy that works in every ring
 * @param cassandraOverride a sentence on how to skip the check in Apache Cassandra, for plans; may be empty
 */
public record Refusal(String reason, String cassandraOverride) implements MovementPlan {
    public Refusal(String reason) {
        this(reason, "");
    }

    /** Returns a rejection that consistent range movement causes. */
    static Refusal inconsistent(String reason) {
        return new Refusal(
                reason,
                "If you wish to move the data from a potentially inconsistent replica, restart the node with"
                        + " -Dcassandra.consistent.rangemovement=false");
    }

    /** Returns the message for the operator of a Cassandra cluster. */
    public String forCassandra() {
        return cassandraOverride.isEmpty() ? reason : reason + ". " + cassandraOverride;
    }

    /** Returns the rejection of an operation on a node that is down. */
    public static Refusal down(NodeId node) {
        return new Refusal(node + " is down and cannot run the operation; start it first, or remove or replace it");
    }
}
