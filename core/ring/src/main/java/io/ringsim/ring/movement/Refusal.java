package io.ringsim.ring.movement;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.TopologyRules;
import java.util.List;

/**
 * The rejection of a topology change.
 *
 * @param reason the cause, and a remedy
 * @param down the nodes that the change needs, and that are down
 */
public record Refusal(Kind kind, String reason, List<NodeId> down) implements MovementPlan {
    public Refusal {
        down = List.copyOf(down);
    }

    public Refusal(Kind kind, String reason, NodeId... down) {
        this(kind, reason, List.of(down));
    }

    /** The kinds of rejection. An operation reports each as the cause of the same name. */
    public enum Kind {
        NOT_A_MEMBER,
        ALREADY_A_MEMBER,
        NODE_DOWN,
        NODE_ALIVE,
        TOKEN_TAKEN,
        CONCURRENT_CHANGE,
        TOO_FEW_NODES,
        NO_SOURCE,
        INVALID_REQUEST
    }

    /** Returns a rejection that consistent range movement causes. Cassandra's message says how to skip the check. */
    static Refusal inconsistent(Kind kind, String reason, TopologyRules rules, NodeId... down) {
        return new Refusal(
                kind,
                rules != TopologyRules.RINGSIM
                        ? reason + ". If you wish to move the data from a potentially inconsistent replica, restart the"
                                + " node with -Dcassandra.consistent.rangemovement=false"
                        : reason,
                down);
    }

    /** Returns the rejection of an operation on a node that is down. */
    public static Refusal down(NodeId node) {
        return new Refusal(
                Kind.NODE_DOWN,
                node + " is down and cannot run the operation; start it first, or remove or replace it",
                node);
    }

    public static Refusal invalid(String reason) {
        return new Refusal(Kind.INVALID_REQUEST, reason);
    }
}
