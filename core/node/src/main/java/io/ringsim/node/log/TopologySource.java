package io.ringsim.node.log;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Membership;
import java.util.List;

/**
 * The origin of a node's view of the ring: the metadata log, or gossip. Runs on the node's actor. A source ignores the events
 * that it does not override.
 */
sealed interface TopologySource permits TopologyFollower, GossipedTopology {
    /** Chooses the source when the node is built. */
    static TopologySource of(MetadataLog.Setup setup, RegainedRanges regained) {
        return switch (setup.settings().operations().topologyProtocol()) {
            case LOG -> new TopologyFollower(setup, regained);
            case GOSSIP -> new GossipedTopology();
        };
    }

    /** Returns whether the node's view of the ring includes the topology changes of all entries up to this epoch. */
    boolean hasFollowed(long epoch);

    /** Returns whether an operation may change the node's stage and tokens. */
    boolean letsOperationsSetStage();

    /** Returns the nodes that have left according to a membership event, and that no entry will record. */
    List<NodeId> trackUnrecordedDepartures(Membership.Event event);

    /** Returns the voters that had left before this process started, and whose departure no entry will record. */
    default List<NodeId> findUnrecordedDepartures(MetadataLog.Local local) {
        return List.of();
    }

    /** Handles a chosen entry before the node's saved state includes it. */
    default void beforeLearning(ClusterMetadata entry) {}

    /** Handles a chosen entry that has just replaced {@code before} in memory, and is about to be saved. */
    default void onLearned(ClusterMetadata before, ClusterMetadata entry) {}

    /** Updates the node's view of the ring to an entry, once the node uses that entry's schema. */
    default void follow(ClusterMetadata entry) {}

    default void onMembership(Membership.Event event) {}

    /** Notes that a node has responded to a probe or a barrier. */
    default void onReached(NodeId node) {}

    default void onGossipOverdue(TopologyFollower.GossipOverdue overdue) {}
}
