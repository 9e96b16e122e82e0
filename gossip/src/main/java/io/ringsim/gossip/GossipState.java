package io.ringsim.gossip;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * One gossiper's copy of the state of a node, like Cassandra's {@code EndpointState}.
 *
 * @param heartbeat the heartbeat version
 * @param version the highest version of the heartbeat and the application states
 * @param states the application states, in the order of Cassandra's {@code ApplicationState}
 * @param endpoint the same state as a ring endpoint; empty until the node has announced a status
 */
public record GossipState(
        NodeId node, int generation, int heartbeat, int version, List<Value> states, Optional<Endpoint> endpoint) {
    /** An application state, under the name that the profile's Cassandra version uses. */
    public record Value(String name, int version, String value) {}

    public GossipState {
        states = List.copyOf(states);
    }
}
