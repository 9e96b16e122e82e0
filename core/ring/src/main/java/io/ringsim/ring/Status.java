package io.ringsim.ring;

import org.apiguardian.api.API;

/** The status that a node announces for its place in the ring (the STATUS application state). */
@API(status = API.Status.INTERNAL)
public enum Status {
    /** The node is bootstrapping. It has tokens and receives writes as a pending replica, but serves no reads. */
    BOOT,
    /**
     * The node is bootstrapping at the tokens of a dead member. It receives writes as a pending replica, but serves no
     * reads.
     */
    BOOT_REPLACE,
    /** The node is a full member of the ring. */
    NORMAL,
    /** The node is being decommissioned, and is streaming its ranges to other nodes. */
    LEAVING,
    /** The node has been decommissioned. */
    LEFT,
    /** The node is a member that is moving to another token. */
    MOVING,
    /** The node was shut down cleanly, and is still a member. */
    SHUTDOWN,
    /**
     * The node lost its data and is replacing itself at the same tokens. Peers treat it as down, so it receives no
     * writes and serves no reads.
     */
    HIBERNATE,
    /** The node is dead, and other nodes are taking over its ranges. Announced by the node that removes it. */
    REMOVING,
    /** The node was dead and has been removed from the ring by another node. */
    REMOVED;

    /** {@return whether this status is announced by another node on behalf of a dead node: REMOVING or REMOVED} */
    public boolean isRemoval() {
        return this == REMOVING || this == REMOVED;
    }

    /** {@return whether a node with this status is no longer a member: LEFT or REMOVED} */
    public boolean hasLeft() {
        return this == LEFT || this == REMOVED;
    }

    /** {@return whether this status is one of Cassandra's dead states, in which a node is never marked up} */
    public boolean isDead() {
        return hasLeft() || this == REMOVING || this == HIBERNATE;
    }

    /** {@return whether a node with this status can be marked up} */
    public boolean canBeMarkedUp() {
        return !isDead() && this != SHUTDOWN;
    }

    /** {@return whether a node with this status has tokens but is not a member yet} */
    public boolean isBootstrapping() {
        return this == BOOT || this == BOOT_REPLACE;
    }
}
