package io.ringsim.host;

import io.ringsim.host.disk.HostDirectory;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The locations of a host's configured nodes. If no rack is configured, the first of these rules decides:
 *
 * <ol>
 *   <li>A member keeps its stored rack.
 *   <li>A replacement takes the rack of the dead node.
 *   <li>A node takes the rack of the host's other nodes.
 *   <li>A host with several nodes takes its own name, so that NetworkTopologyStrategy spreads the replicas over hosts. It
 *       does not if all nodes of its datacenter are in {@link #DEFAULT}: a second rack would get a replica of every range.
 *   <li>The rack is {@link #DEFAULT}.
 * </ol>
 *
 * <p>Only a running node can discover the ring. A new node therefore starts in the rack for an empty ring, and restarts
 * before it joins if the discovered ring demands another. Not thread-safe.
 */
final class Racks {
    static final String DEFAULT = "r1";

    private final HostSettings settings;
    private final boolean isWholeRing;
    private final SortedMap<NodeId, Location> locations = new TreeMap<>();

    Racks(HostSettings settings, HostDisks disks, boolean isWholeRing) throws IOException {
        this.settings = settings;
        this.isWholeRing = isWholeRing;
        locations.putAll(settings.directorySettings().nodes());
        if (settings.choosesRack()) {
            var emptyRing = RingView.empty(settings.ring().partitioner());
            for (var node : settings.nodes().keySet()) {
                var stored = HostDirectory.locationOfMember(node, disks, settings.directorySettings());
                locations.put(node, stored.orElseGet(() -> choose(predecessors(node), emptyRing)));
            }
        }
    }

    /** Returns the location in which a configured node starts. */
    Location locationOf(NodeId node) {
        return locations.getOrDefault(node, settings.location());
    }

    /** Returns whether the node's rack can still change, because the node is new and has not discovered the ring. */
    boolean isUndecided(Node.State state) {
        return isChoosing(state) && !state.knowledge().ringDiscovered();
    }

    /** Chooses the rack of a new node from the ring that it knows. Returns true if the node must restart to take it. */
    boolean update(Node.State state) {
        if (!isChoosing(state) || !state.knowledge().ringDiscovered()) {
            return false;
        }
        var chosen = choose(predecessors(state.node()), state.knowledge().view());
        return !chosen.equals(locations.put(state.node(), chosen));
    }

    private boolean isChoosing(Node.State state) {
        boolean isNew = !state.record().isMember() && !state.record().hasLeft() && state.mode() == Mode.STARTING;
        return settings.choosesRack() && locations.containsKey(state.node()) && isNew;
    }

    /** Returns the node that a node replaces, and the node itself, which the ring knows if it has lost its directory. */
    private Stream<NodeId> predecessors(NodeId node) {
        return Stream.concat(settings.joining().replaced(node).stream(), Stream.of(node));
    }

    /** Returns the location of a new node, given the nodes whose place it may take. */
    Location choose(Stream<NodeId> predecessors, RingView ring) {
        var datacenter = settings.location().datacenter();
        var siblings = settings.nodes().keySet().stream().flatMap(this::predecessors);
        return Stream.concat(predecessors, siblings)
                .filter(ring::knows)
                .map(ring::location)
                .filter(location -> location.datacenter().equals(datacenter))
                .findFirst()
                .orElseGet(() -> new Location(datacenter, needsOwnRack(datacenter, ring) ? settings.name() : DEFAULT));
    }

    private boolean needsOwnRack(String datacenter, RingView ring) {
        var racks = ring.ring().nodes().stream()
                .map(ring::location)
                .filter(location -> location.datacenter().equals(datacenter))
                .map(Location::rack)
                .toList();
        boolean isAllDefault = !racks.isEmpty() && racks.stream().allMatch(DEFAULT::equals);
        return !isWholeRing && settings.nodes().size() > 1 && !isAllDefault;
    }
}
