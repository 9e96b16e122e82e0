package io.ringsim.ring.movement;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.TopologyRules;

/**
 * The rejection of a topology change.
 *
 * @param reason the cause, and a remedy
 */
public record Refusal(String reason) implements MovementPlan {
    /** Returns a rejection that consistent range movement causes. Cassandra's message says how to skip the check. */
    static Refusal inconsistent(String reason, TopologyRules rules) {
        return new Refusal(
                rules != TopologyRules.RINGSIM
                        ? reason + ". If you wish to move the data from a potentially inconsistent replica, restart the"
                                + " node with -Dcassandra.consistent.rangemovement=false"
                        : reason);
    }

    /** Returns the rejection of an operation on a node that is down. */
    public static Refusal down(NodeId node) {
        return new Refusal(node + " is down and cannot run the operation; start it first, or remove or replace it");
    }
}
