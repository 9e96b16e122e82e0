package io.ringsim.history;

import io.ringsim.node.Mode;
import io.ringsim.process.NodeInspector;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Records membership events: which nodes mark which peers down, and how many nodes have not yet received a ring change.
 */
final class GossipLog {
    /** The minimum interval between progress events while a ring change spreads. */
    private static final Duration COUNTED_EVERY = Duration.ofMillis(500);

    private final Consumer<RunEvent> events;
    private final Supplier<Collection<? extends NodeInspector>> nodes;
    /** The peers that each node has marked down. */
    private final SortedMap<NodeId, TreeSet<NodeId>> down = new TreeMap<>();

    private final SortedMap<NodeId, Endpoint> latest = new TreeMap<>();
    /** For each node whose status changed, the nodes that have not seen the change yet. */
    private final SortedMap<NodeId, TreeSet<NodeId>> unaware = new TreeMap<>();

    private Duration countedAt = Duration.ZERO;

    GossipLog(Consumer<RunEvent> events, Supplier<Collection<? extends NodeInspector>> nodes) {
        this.events = events;
        this.nodes = nodes;
    }

    void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {
        if (event instanceof Membership.PeersDown markedDown) {
            var downPeers = down.computeIfAbsent(node, any -> new TreeSet<>());
            report(now, node, markedDown.peers().stream().filter(downPeers::add).toList(), List.of());
        } else if (event instanceof Membership.PeersUp markedUp) {
            var downPeers = down.computeIfAbsent(node, any -> new TreeSet<>());
            report(
                    now,
                    node,
                    List.of(),
                    markedUp.peers().stream().filter(downPeers::remove).toList());
        } else if (event instanceof Membership.EndpointRemoved removed && unaware.containsKey(removed.node())) {
            unaware.remove(removed.node());
            count(now);
        } else if (event instanceof Membership.EndpointsChanged changed) {
            changed.endpoints().forEach(endpoint -> onEndpoint(now, node, endpoint));
        }
    }

    /** Stops waiting for the nodes that have stopped, been drained or left the ring. */
    void onNodeChanged(Duration now) {
        boolean hasChanged = false;
        for (var others : unaware.values()) {
            for (var node : nodes.get()) {
                hasChanged |= !receivesChanges(node) && others.remove(node.id());
            }
        }
        if (hasChanged) {
            unaware.values().removeIf(TreeSet::isEmpty);
            count(now);
        }
    }

    /** The process of a decommissioned or drained node keeps running, but takes no part in membership. */
    private static boolean receivesChanges(NodeInspector node) {
        return node.isRunning() && node.isPresent() && node.mode() != Mode.DRAINED;
    }

    private void report(Duration now, NodeId node, List<NodeId> nowDown, List<NodeId> nowUp) {
        if (!nowDown.isEmpty() || !nowUp.isEmpty()) {
            events.accept(new RunEvent.LivenessChanged(now, node, nowDown, nowUp));
        }
    }

    private void onEndpoint(Duration now, NodeId node, Endpoint endpoint) {
        var last = latest.get(endpoint.node());
        boolean isLater = last == null || endpoint.isNewerThan(last);
        if (isLater) {
            latest.put(endpoint.node(), endpoint);
        }
        if (isLater && endpoint.status() != (last == null ? Status.NORMAL : last.status())) {
            var others = new TreeSet<NodeId>();
            nodes.get().stream()
                    .filter(GossipLog::receivesChanges)
                    .map(NodeInspector::id)
                    .filter(other -> !other.equals(node))
                    .forEach(others::add);
            unaware.put(endpoint.node(), others);
            count(now);
            return;
        }
        var others = unaware.get(endpoint.node());
        if (others != null && last != null && endpoint.status() == last.status() && others.remove(node)) {
            if (others.isEmpty()) {
                unaware.remove(endpoint.node());
            }
            if (others.isEmpty() || now.minus(countedAt).compareTo(COUNTED_EVERY) >= 0) {
                count(now);
            }
        }
    }

    private void count(Duration now) {
        countedAt = now;
        long behind =
                unaware.values().stream().flatMap(TreeSet::stream).distinct().count();
        events.accept(new RunEvent.GossipSpread(now, behind));
    }
}
