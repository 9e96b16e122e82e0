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
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(500);

    private final Consumer<RunEvent> events;
    private final Supplier<Collection<? extends NodeInspector>> nodes;
    /** The peers that each node has marked down. */
    private final SortedMap<NodeId, TreeSet<NodeId>> downPeersByNode = new TreeMap<>();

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
            var downPeers = downPeersByNode.computeIfAbsent(node, any -> new TreeSet<>());
            reportLiveness(
                    now,
                    node,
                    markedDown.peers().stream().filter(downPeers::add).toList(),
                    List.of());
        } else if (event instanceof Membership.PeersUp markedUp) {
            var downPeers = downPeersByNode.computeIfAbsent(node, any -> new TreeSet<>());
            reportLiveness(
                    now,
                    node,
                    List.of(),
                    markedUp.peers().stream().filter(downPeers::remove).toList());
        } else if (event instanceof Membership.EndpointRemoved removed
                && unawareByEndpoint.containsKey(removed.node())) {
            unawareByEndpoint.remove(removed.node());
            reportProgress(now);
        } else if (event instanceof Membership.EndpointsChanged changed) {
            changed.endpoints().forEach(endpoint -> onEndpoint(now, node, endpoint));
        }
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

    /** The process of a decommissioned or drained node keeps running, but takes no part in membership. */
    private static boolean receivesChanges(NodeInspector node) {
        return node.isRunning() && node.isPresent() && node.mode() != Mode.DRAINED;
    }

    private void reportLiveness(Duration now, NodeId node, List<NodeId> nowDown, List<NodeId> nowUp) {
        if (!nowDown.isEmpty() || !nowUp.isEmpty()) {
            events.accept(new RunEvent.LivenessChanged(now, node, nowDown, nowUp));
        }
    }

    private void onEndpoint(Duration now, NodeId node, Endpoint endpoint) {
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
