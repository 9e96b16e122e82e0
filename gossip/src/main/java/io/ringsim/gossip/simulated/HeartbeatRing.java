package io.ringsim.gossip.simulated;

import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/** The heartbeat ring, in which each node monitors the nodes that follow it. It is unrelated to the token ring. */
public final class HeartbeatRing {
    private record Place(long hash, int number) {
        static final Comparator<Place> ORDER =
                Comparator.comparingLong(Place::hash).thenComparingInt(Place::number);
    }

    /** The places of all nodes, in ring order. */
    private final NavigableSet<Place> places = new TreeSet<>(Place.ORDER);

    private final List<Place> placeByNode = new ArrayList<>();

    /** Adds a node to the ring, under the next node index. */
    public void add(NodeId node) {
        long hash = node.value().hashCode() * 0x9E3779B97F4A7C15L;
        var place = new Place(hash ^ (hash >>> 29), placeByNode.size());
        placeByNode.add(place);
        places.add(place);
    }

    /**
     * Returns the peers that a node monitors: the members that follow it, until {@code count} of them are reachable.
     * Unreachable members among the first {@code count} are included, so that their recovery is detected.
     */
    public List<Integer> receivers(int sender, BitSet members, BitSet down, int count) {
        var receivers = new ArrayList<Integer>();
        int reachable = 0;
        var place = placeByNode.get(sender);
        for (int i = 1; i < places.size() && reachable < count; i++) {
            place = Objects.requireNonNullElseGet(places.higher(place), places::first);
            int next = place.number();
            boolean isSkipped = down.get(next) && receivers.size() >= count;
            if (members.get(next) && !isSkipped) {
                receivers.add(next);
                reachable += down.get(next) ? 0 : 1;
            }
        }
        return receivers;
    }
}
