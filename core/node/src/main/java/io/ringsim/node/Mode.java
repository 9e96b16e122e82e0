package io.ringsim.node;

import io.ringsim.operation.OperationPreconditions;
import io.ringsim.ring.Status;

/** The operation mode of a node, named as in {@code nodetool netstats}. */
public enum Mode {
    /** The node has started but has not announced a status yet. */
    STARTING,
    /** The node is bootstrapping, or replacing a dead node. */
    JOINING,
    /** The node is a full member of the ring. */
    NORMAL,
    /** The node is moving to another token. After a failed move, it remains in this mode until it restarts. */
    MOVING,
    /** The node is being decommissioned. */
    LEAVING,
    /** The node has left the ring. */
    DECOMMISSIONED,
    /** The node is being drained. */
    DRAINING,
    /** The node is out of service: until its next start, or in profile {@code ringsim} permanently if it was removed. */
    DRAINED;

    /** {@return whether the node has stopped taking part in the ring: {@link #DECOMMISSIONED} or {@link #DRAINED}} */
    public boolean hasLeft() {
        return this == DECOMMISSIONED || this == DRAINED;
    }

    /** Returns the node's role in the ring, which operations use to check their preconditions. */
    OperationPreconditions.Role role() {
        return switch (this) {
            case STARTING, DECOMMISSIONED -> OperationPreconditions.Role.NONE;
            case JOINING -> OperationPreconditions.Role.JOINING;
            case NORMAL -> OperationPreconditions.Role.MEMBER;
            case MOVING -> OperationPreconditions.Role.MOVING;
            case LEAVING -> OperationPreconditions.Role.LEAVING;
            case DRAINING, DRAINED -> OperationPreconditions.Role.DRAINED;
        };
    }

    /** Returns the mode that corresponds to an announced status. */
    static Mode of(Status status) {
        return switch (status) {
            case BOOT, BOOT_REPLACE, HIBERNATE -> JOINING;
            case NORMAL -> NORMAL;
            case MOVING -> MOVING;
            case SHUTDOWN -> DRAINING;
            case LEAVING -> LEAVING;
            case LEFT -> DECOMMISSIONED;
            case REMOVING, REMOVED -> DRAINED;
        };
    }
}
