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
    /**
     * Prefers the node itself, then its datacenter, then other datacenters. Within each group, prefers racks with the
     * node's rack name. As in Cassandra, a matching rack name counts even in another datacenter.
     */
    Proximity BY_LOCATION = Proximity::sortByLocation;

    /** Returns an immutable list of the peers, closest first. */
    List<NodeId> sort(NodeId from, Collection<NodeId> peers, Function<NodeId, Location> locations);

    private static List<NodeId> sortByLocation(
            NodeId from, Collection<NodeId> peers, Function<NodeId, Location> locations) {
        var origin = locations.apply(from);
        var sorted = new ArrayList<>(peers);
        sorted.sort(Comparator.comparingInt(peer -> {
            int distance = distance(origin, locations.apply(peer));
            return peer.equals(from) ? -1 : distance;
        }));
        return List.copyOf(sorted);
    }

    /** Returns a rank from 0 to 3, in which another datacenter outweighs another rack. */
    private static int distance(Location from, Location to) {
        int datacenterDistance = to.datacenter().equals(from.datacenter()) ? 0 : 2;
        int rackDistance = to.rack().equals(from.rack()) ? 0 : 1;
        return datacenterDistance + rackDistance;
    }
}
