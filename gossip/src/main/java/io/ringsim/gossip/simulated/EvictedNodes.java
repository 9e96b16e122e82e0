package io.ringsim.gossip.simulated;

import io.ringsim.gossip.AnnouncedState;
import io.ringsim.ring.Endpoint;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The last known states of the nodes that one node has evicted, by node index. Receiving such a state again does not
 * bring a node back.
 */
final class EvictedNodes {
    private final SortedMap<Integer, Endpoint> evicted = new TreeMap<>();

    /** Records the state at which a node was evicted. */
    void add(AnnouncedState state) {
        evicted.put(state.number(), state.endpoint());
    }

    /** Clears the record of a node that has announced a newer state. */
    void remove(int number) {
        evicted.remove(number);
    }

    /** Returns the eviction notice to send to the state's node, or empty if the state is newer than any eviction. */
    Optional<ClusterMessage.Forgotten> evictionNotice(AnnouncedState state) {
        var evictedEndpoint = evicted.get(state.number());
        return evictedEndpoint == null || state.endpoint().isNewerThan(evictedEndpoint)
                ? Optional.empty()
                : Optional.of(new ClusterMessage.Forgotten(evictedEndpoint.generation(), evictedEndpoint.version()));
    }
}
