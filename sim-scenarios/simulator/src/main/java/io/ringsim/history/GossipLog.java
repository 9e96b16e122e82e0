package io.ringsim.history;

import io.ringsim.node.Mode;
import io.ringsim.process.NodeInspector;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.ArrayList;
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
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(500);

    private final Consumer<RunEvent> events;
    private final Supplier<Collection<? extends NodeInspector>> nodes;
    /** The peers that each node has marked down. */
    private final SortedMap<NodeId, TreeSet<NodeId>> downPeersByNode = new TreeMap<>();

    /** The newest state of each endpoint that any node has seen. */
    private final SortedMap<NodeId, Endpoint> latestEndpoints = new TreeMap<>();
    /** For each node whose status changed, the nodes that have not seen the change yet. */
    private final SortedMap<NodeId, TreeSet<NodeId>> unawareByEndpoint = new TreeMap<>();

    private Duration lastProgressAt = Duration.ZERO;

    GossipLog(Consumer<RunEvent> events, Supplier<Collection<? extends NodeInspector>> nodes) {
        this.events = events;
        this.nodes = nodes;
    }

    void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {
        if (event instanceof Membership.PeersDown markedDown) {
            onPeersDown(now, node, markedDown.peers());
        } else if (event instanceof Membership.PeersUp markedUp) {
            onPeersUp(now, node, markedUp.peers());
        } else if (event instanceof Membership.EndpointRemoved removed
                && unawareByEndpoint.containsKey(removed.node())) {
            unawareByEndpoint.remove(removed.node());
            reportProgress(now);
        } else if (event instanceof Membership.EndpointsChanged changed) {
            changed.endpoints().forEach(endpoint -> onEndpointChanged(now, node, endpoint));
        }
    }

    private void onPeersDown(Duration now, NodeId node, Collection<NodeId> peers) {
        var downPeers = downPeersByNode.computeIfAbsent(node, any -> new TreeSet<>());
        var changedPeers = new ArrayList<NodeId>();
        for (var peer : peers) {
            if (downPeers.add(peer)) {
                changedPeers.add(peer);
            }
        }
        reportLiveness(now, node, changedPeers, List.of());
    }

    private void onPeersUp(Duration now, NodeId node, Collection<NodeId> peers) {
        var downPeers = downPeersByNode.computeIfAbsent(node, any -> new TreeSet<>());
        var changedPeers = new ArrayList<NodeId>();
        for (var peer : peers) {
            if (downPeers.remove(peer)) {
                changedPeers.add(peer);
            }
        }
        reportLiveness(now, node, List.of(), changedPeers);
    }

    /** Stops waiting for the nodes that have stopped, been drained or left the ring. */
    void onNodeChanged(Duration now) {
        boolean hasChanged = false;
        for (var unawareNodes : unawareByEndpoint.values()) {
            for (var node : nodes.get()) {
                if (!receivesChanges(node)) {
                    hasChanged |= unawareNodes.remove(node.id());
                }
            }
        }
        if (hasChanged) {
            unawareByEndpoint.values().removeIf(TreeSet::isEmpty);
            reportProgress(now);
        }
    }

    /** Returns whether a node takes part in membership. A decommissioned or drained node does not, although it runs. */
    private static boolean receivesChanges(NodeInspector node) {
        return node.isRunning() && node.isPresent() && node.mode() != Mode.DRAINED;
    }

    private void reportLiveness(Duration now, NodeId node, List<NodeId> markedDown, List<NodeId> markedUp) {
        if (!markedDown.isEmpty() || !markedUp.isEmpty()) {
            events.accept(new RunEvent.LivenessChanged(now, node, markedDown, markedUp));
        }
    }

    /**
     * Handles a node's new view of an endpoint. The first node that sees a new status starts its spread, and each later
     * node that sees the same status becomes aware of it.
     */
    private void onEndpointChanged(Duration now, NodeId node, Endpoint endpoint) {
        var previous = latestEndpoints.get(endpoint.node());
        boolean isNewer = previous == null || endpoint.isNewerThan(previous);
        if (isNewer) {
            latestEndpoints.put(endpoint.node(), endpoint);
        }

        var previousStatus = previous == null ? Status.NORMAL : previous.status();
        if (isNewer && endpoint.status() != previousStatus) {
            startSpread(now, node, endpoint.node());
        } else if (previous != null && endpoint.status() == previousStatus) {
            markAware(now, node, endpoint.node());
        }
    }

    /** Starts to wait until all other nodes have seen the new status of {@code subject}. */
    private void startSpread(Duration now, NodeId firstObserver, NodeId subject) {
        var unawareNodes = new TreeSet<NodeId>();
        for (var node : nodes.get()) {
            if (receivesChanges(node) && !node.id().equals(firstObserver)) {
                unawareNodes.add(node.id());
            }
        }
        unawareByEndpoint.put(subject, unawareNodes);
        reportProgress(now);
    }

    private void markAware(Duration now, NodeId observer, NodeId subject) {
        var unawareNodes = unawareByEndpoint.get(subject);
        if (unawareNodes == null || !unawareNodes.contains(observer)) {
            return;
        }

        unawareNodes.remove(observer);
        if (unawareNodes.isEmpty()) {
            unawareByEndpoint.remove(subject);
            reportProgress(now);
        } else if (now.minus(lastProgressAt).compareTo(PROGRESS_INTERVAL) >= 0) {
            reportProgress(now);
        }
    }

    private void reportProgress(Duration now) {
        lastProgressAt = now;
        long unawareCount = unawareByEndpoint.values().stream()
                .flatMap(TreeSet::stream)
                .distinct()
                .count();
        events.accept(new RunEvent.GossipSpread(now, unawareCount));
    }
}
