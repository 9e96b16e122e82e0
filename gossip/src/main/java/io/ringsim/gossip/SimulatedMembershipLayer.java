package io.ringsim.gossip;

import io.ringsim.network.WireMessage;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import java.util.Collection;
import java.util.List;

/**
 * A membership layer for a simulation, which can also start from a converged ring and be inspected from outside. The
 * implementations are {@code Gossip}, for Cassandra's gossip protocol, and {@code SimulatedClusterLayer}, a model of
 * Akka Cluster.
 */
public interface SimulatedMembershipLayer extends MembershipLayer {
    /**
     * Preloads a ring on which all nodes already agree. A node that later starts with the generation of its endpoint
     * in {@code endpoints} knows all the other preloaded nodes at once, without discovery. If the node then announces
     * the state that was preloaded for it, the announcement has no effect.
     */
    void preload(Collection<Endpoint> endpoints);

    /**
     * Returns the endpoint states that a node's gossiper knows, sorted by node name. The list is empty if the node has
     * no gossiper, because the node is stopped or because this layer does not run Cassandra's gossip protocol.
     */
    default List<GossipState> statesKnownBy(NodeId node) {
        return List.of();
    }

    /**
     * Returns a readable form of a message, to be written to a trace. A layer whose messages have a compact internal
     * representation expands them into a record. Any other message is returned unchanged.
     */
    default Object decode(WireMessage message) {
        return message;
    }
}
