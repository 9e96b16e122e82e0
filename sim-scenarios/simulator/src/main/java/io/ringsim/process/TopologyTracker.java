package io.ringsim.process;

import io.ringsim.network.simulated.CutLinks;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.ring.RingView;
import io.ringsim.schema.Schema;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Follows the state of the ring on which the routing of {@link BackgroundTraffic} depends: the nodes' views, their DOWN marks,
 * network partitions and slow disks. Not thread-safe.
 */
final class TopologyTracker implements NetworkObserver {
    /**
     * The inputs of the routing. The traffic must be routed again when two snapshots differ.
     *
     * @param serving the nodes that are coordinators and replicas
     * @param respondingNodes the serving nodes, and the joining nodes that receive writes
     * @param slowNodes the nodes that the dynamic snitch avoids
     * @param linkChanges the number of changes of the partitions and of the DOWN marks so far
     */
    record Topology(
            RingView view,
            Schema schema,
            List<NodeId> serving,
            SortedSet<NodeId> respondingNodes,
            List<NodeId> slowNodes,
            int linkChanges) {}

    private final RunningRing ring;
    private final Map<NodeId, Node.State> states = new HashMap<>();
    private final Map<NodeId, Set<NodeId>> markedDown = new HashMap<>();
    private int linkChanges;

    /**
     * The nodes that were slow at the last update. The snitch thus reacts after at least a second, so that the peak of a
     * slow disk does not depend on the instant between two updates at which a fault begins.
     */
    private List<NodeId> lastSlowNodes = List.of();

    TopologyTracker(RunningRing ring) {
        this.ring = ring;
    }

    void onState(Node.State state) {
        states.put(state.node(), state);
        var knowledge = state.knowledge();
        var down = new TreeSet<>(NodeSet.of(knowledge.up())
                .absentMembers(knowledge.view().ring())
                .toList());
        down.remove(state.node());
        if (!down.equals(markedDownBy(state.node()))) {
            markedDown.put(state.node(), Collections.unmodifiableSet(down));
            linkChanges++;
        }
    }

    @Override
    public void onPartitioned(CutLinks partition) {
        linkChanges++;
    }

    @Override
    public void onHealed(CutLinks partition) {
        linkChanges++;
    }

    Set<NodeId> markedDownBy(NodeId node) {
        return markedDown.getOrDefault(node, Collections.emptySet());
    }

    /**
     * Returns the ring as the best connected member knows it, or empty if no member is running.
     *
     * @param previous the snapshot of the last update
     */
    Optional<Topology> snapshot(Optional<Topology> previous) {
        var serving = nodesWith(NodeRole.SERVING);
        var joining = nodesWith(NodeRole.JOINING);
        var reference = serving.stream()
                .flatMap(node -> Stream.ofNullable(states.get(node)))
                .filter(state -> state.knowledge().view().ring().isMember(state.node()))
                .max(Comparator.comparingInt(state -> state.knowledge().up().size()));
        if (reference.isEmpty()) {
            return Optional.empty();
        }

        var state = reference.get();
        boolean hasSameServingNodes =
                previous.isPresent() && previous.get().serving().equals(serving);
        return Optional.of(new Topology(
                state.knowledge().view(),
                state.schema(),
                serving,
                respondingNodes(state, serving, joining),
                hasSameServingNodes ? lastSlowNodes : findSlowNodes(serving),
                linkChanges));
    }

    private List<NodeId> nodesWith(NodeRole role) {
        return ring.nodes().stream()
                .filter(node -> roleOf(node) == role)
                .map(RunningNode::id)
                .toList();
    }

    /** Records the nodes that are slow under the current load, for the next snapshot. */
    void updateSlowNodes(Topology topology) {
        lastSlowNodes = findSlowNodes(topology.serving());
    }

    /** Returns the nodes that get writes. A replacement at the same address stays down while it streams. */
    private static SortedSet<NodeId> respondingNodes(Node.State reference, List<NodeId> serving, List<NodeId> joining) {
        var respondingNodes = new TreeSet<>(serving);
        var knowledge = reference.knowledge();
        for (var node : joining) {
            if (!knowledge.view().ring().isMember(node) || knowledge.up().contains(node)) {
                respondingNodes.add(node);
            }
        }
        return respondingNodes;
    }

    /** Returns the nodes that the dynamic snitch would avoid, because a read takes their disk much longer than the median. */
    private List<NodeId> findSlowNodes(List<NodeId> serving) {
        if (!ring.settings().requests().routing().dynamicSnitch()) {
            return List.of();
        }
        long now = ring.simulation().clock().nanos();
        ToLongFunction<NodeId> readTime = node ->
                ring.node(node).sizedDisk().queue().readNanos(now, NodeWork.readNanos(ring.node(node), /* bytes= */ 0));
        long median = serving.stream().mapToLong(readTime).sorted().toArray()[(serving.size() - 1) / 2];
        double limit = (1 + ring.settings().requests().routing().badnessThreshold()) * median;
        return serving.stream()
                .filter(node -> readTime.applyAsLong(node) > limit)
                .toList();
    }

    /** Returns whether a coordinator gets responses from a replica. */
    boolean reaches(Topology topology, NodeId from, NodeId to) {
        boolean areBothResponding = topology.respondingNodes().contains(from)
                && topology.respondingNodes().contains(to);
        return areBothResponding && !markedDownBy(from).contains(to) && !isPartitioned(from, to);
    }

    private boolean isPartitioned(NodeId from, NodeId to) {
        return ring.network().isCut(from, to) || ring.network().isCut(to, from);
    }

    /** Returns the role of a node, which counts as stopped while it is paused. */
    static NodeRole roleOf(RunningNode node) {
        return node.isRunning() && !node.isPaused() ? NodeRole.of(node.mode()) : NodeRole.STOPPED;
    }
}
