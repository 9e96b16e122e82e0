package io.ringsim.gossip;

import io.ringsim.network.WireMessage;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import java.util.Collection;
import java.util.List;

/** A membership layer for a simulation: {@code SimulatedClusterLayer} or {@code Gossip}. */
public interface SimulatedMembershipLayer extends MembershipLayer {
    /**
     * Preloads an already converged ring. Nodes that start with the generation given here know each other from the
     * start, and announcing the same state again is not a change.
     */
    void preload(Collection<Endpoint> endpoints);

    /** Returns the states that a node's gossiper knows, in name order. Empty if it runs no Cassandra gossip. */
    default List<GossipState> statesKnownBy(NodeId node) {
        return List.of();
    }

    /** Returns a record with the content of a message for a trace: the message itself, unless this layer encodes it. */
    default Object decode(WireMessage message) {
        return message;
    }
}
