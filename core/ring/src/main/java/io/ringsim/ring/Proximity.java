package io.ringsim.ring;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * Sorts peers by their distance from a node, like a Cassandra snitch. The sort is stable.
 */
@FunctionalInterface
@API(status = API.Status.INTERNAL)
public interface Proximity {
    /** Treats all peers as equally close. */
    Proximity NONE = (from, peers, locations) -> List.copyOf(peers);

    /**
     * Prefers the node itself, then its datacenter, then other datacenters. Within each group, prefers racks with the
     * node's rack name. As in Cassandra, a matching rack name counts even in another datacenter.
     */
    Proximity BY_LOCATION = (from, peers, locations) -> {
        var origin = locations.apply(from);
        var sorted = new ArrayList<>(peers);
        sorted.sort(Comparator.comparingInt(peer -> {
            var peerLocation = locations.apply(peer);
            int datacenter = peerLocation.datacenter().equals(origin.datacenter()) ? 0 : 2;
            int rack = peerLocation.rack().equals(origin.rack()) ? 0 : 1;
            return peer.equals(from) ? -1 : datacenter + rack;
        }));
        return List.copyOf(sorted);
    };

    List<NodeId> sorted(NodeId from, Collection<NodeId> peers, Function<NodeId, Location> locations);
}
