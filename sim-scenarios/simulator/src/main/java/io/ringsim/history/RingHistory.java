package io.ringsim.history;

import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Key;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.Request;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.NodeRole;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.workload.RingViews;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The sequence of token rings of a run, and the time at which each node learned of them. It also records the data that
 * operations could not stream, and the rebuilds that streamed data again. Not thread-safe.
 *
 * <p>The views of a large ring take much memory, so only the modes and processes of nodes are recorded until {@link
 * #startWatching} is called for the first client.
 */
public final class RingHistory implements RingViews {
    /** A change of the members or their tokens, at the time when the first node saw it. */
    public record Change(Duration at, TokenRing before, TokenRing after) {}

    /**
     * An operation's report that it cannot stream some ranges from enough replicas.
     *
     * @param deadNode the node that the operation replaces or removes, if any
     */
    public record Report(Duration at, TokenRing members, MissingData missingData, Optional<NodeId> deadNode) {}

    /** The start of the streams of a rebuild. */
    public record Refill(Duration at, TokenRing members, NodeId node, String plan) {}

    /**
     * The view of the ring that a node has.
     *
     * @param changeCount the number of changes that the view includes
     */
    private record NodeView(RingView view, int changeCount) {}

    private final RingInspector ring;
    private final NodeView initialView;
    private final List<Change> changes = new ArrayList<>();
    private final List<Report> reports = new ArrayList<>();
    private final List<Refill> refills = new ArrayList<>();
    private final NodeTimelines timelines = new NodeTimelines();
    private final ReplicationHistory replications;
    private final SortedMap<NodeId, NodeView> viewsByNode = new TreeMap<>();
    private final SortedMap<NodeId, Duration> lastLearnedAt = new TreeMap<>();

    /** The replica placement of each ring, cached by identity because comparing large rings is slow. */
    private final IdentityHashMap<TokenRing, NaiveReplicas> placements = new IdentityHashMap<>();

    private boolean isWatching;

    RingHistory(RingInspector ring) {
        this.ring = ring;
        this.replications = new ReplicationHistory(ring.design().keyspaces());
        this.initialView = new NodeView(RingView.of(ring.design().ring()), /* changeCount= */ 0);
    }

    /** Starts to record every state of every node. Only the first call has an effect. */
    public void startWatching() {
        if (isWatching) {
            return;
        }
        isWatching = true;

        // The current states are backdated, so that no older state counts for a request that is sent now.
        var justBeforeNow = ring.now().minusNanos(1);
        ring.nodes().forEach(node -> ring.peekState(node).ifPresent(state -> recordState(justBeforeNow, state)));
        ring.observeStates(state -> recordState(ring.now(), state));
    }

    private void recordState(Duration at, Node.State state) {
        timelines.record(at, state);
        boolean isServing = NodeRole.of(state.mode()) == NodeRole.SERVING;
        replications.record(at, state.node(), isServing ? state.schema().entries() : List.of());
        if (isServing) {
            recordView(at, state.node(), state.knowledge().view());
        }
    }

    void onModeChanged(NodeInspector node) {
        ring.peekState(node).ifPresent(state -> timelines.record(ring.now(), state));
    }

    void onProcessChanged(NodeInspector node) {
        if (ring.peekState(node).isEmpty()) {
            timelines.recordStop(ring.now(), node.id());
            replications.record(ring.now(), node.id(), List.of());
        }
    }

    /** Records a node's view. A token ring that no node has seen before is a new change. */
    private void recordView(Duration at, NodeId node, RingView view) {
        var before = viewsByNode.get(node);
        if (before != null && before.view().equals(view)) {
            return;
        }

        // A node's view only moves forward, so the search starts at the ring that the node had before.
        int changeCount = before == null ? 0 : before.changeCount();
        while (changeCount <= changes.size() && !ringAfter(changeCount).equals(view.ring())) {
            changeCount++;
        }
        boolean isUnknownRing = changeCount > changes.size();
        if (isUnknownRing && isIncomplete(view)) {
            // A partial view is no change of the ring. The node counts as having seen no change yet.
            changeCount = 0;
        } else if (isUnknownRing) {
            changes.add(new Change(at, latestRing(), view.ring()));
        }

        viewsByNode.put(node, new NodeView(view, changeCount));
        if (before == null || !before.view().ring().equals(view.ring())) {
            lastLearnedAt.put(node, at);
        }
    }

    /**
     * Returns whether a view lacks a member that no operation adds, moves or removes. This happens with gossip, where a
     * node that joins without a bootstrap can serve clients before it knows all members.
     */
    private boolean isIncomplete(RingView view) {
        return latestRing().nodes().stream()
                .filter(member -> !view.ring().isMember(member))
                .anyMatch(member -> !isSubjectOfRangeMovement(member));
    }

    private boolean isSubjectOfRangeMovement(NodeId node) {
        return ring.operations().stream()
                .filter(operation -> operation.movesRanges())
                .anyMatch(operation ->
                        operation.node().equals(node) || operation.deadNode().equals(Optional.of(node)));
    }

    private TokenRing ringAfter(int changeCount) {
        return changeCount == 0
                ? initialView.view().ring()
                : changes.get(changeCount - 1).after();
    }

    void onProgress(Node.OperationProgressed progress) {
        if (progress.event() instanceof Operation.Step step) {
            addReports(step.missing(), progress.request());
        } else if (progress.event() instanceof Operation.Ended ended
                && ended.outcome() instanceof Operation.Completed completed) {
            onCompleted(progress.request(), completed);
        } else if (progress.event() instanceof Operation.Streaming streaming
                && streaming.event() instanceof RangeStreamer.Prepared prepared) {
            onSessionPrepared(progress, prepared.plan());
        }
    }

    private void onCompleted(Request request, Operation.Completed completed) {
        if (request.kind().has(Effect.STREAMS_GAINED_RANGES)) {
            var unreported = new ArrayList<>(completed.missing());
            unreported.removeAll(reports.stream().map(Report::missingData).toList());
            addReports(unreported, request);
        }
    }

    private void onSessionPrepared(Node.OperationProgressed progress, String plan) {
        if (progress.request() instanceof Rebuild
                && refills.stream().noneMatch(refill -> refill.plan().equals(plan))) {
            refills.add(new Refill(ring.now(), latestRing(), progress.node(), plan));
        }
    }

    private void addReports(List<MissingData> missing, Request request) {
        missing.forEach(data -> reports.add(new Report(ring.now(), latestRing(), data, request.deadNode())));
    }

    @Override
    public TokenRing latestRing() {
        return ringAfter(changes.size());
    }

    @Override
    public RingView viewOf(NodeId node) {
        return viewsByNode.getOrDefault(node, initialView).view();
    }

    @Override
    public int changesSeenBy(NodeId node) {
        var seen = viewsByNode.getOrDefault(node, initialView);
        // A removed node that returns restores the ring that it had before, so its view is current without a change.
        boolean isCurrentAgain =
                ring.node(node).lastReturn().isPresent() && seen.view().ring().equals(latestRing());
        return isCurrentAgain ? changes.size() : seen.changeCount();
    }

    @Override
    public ReplicationStrategy replicationOn(NodeId node, String keyspace) {
        return replications.strategyOn(node, keyspace);
    }

    public ReplicationHistory replications() {
        return replications;
    }

    /** Returns the time at which a node last learned of a change. */
    public Duration lastLearnedAt(NodeId node) {
        return lastLearnedAt.getOrDefault(node, Duration.ZERO);
    }

    public NodeTimelines timelines() {
        return timelines;
    }

    /** Returns an unmodifiable view of the changes, oldest first. */
    public List<Change> changes() {
        return Collections.unmodifiableList(changes);
    }

    /** Returns an unmodifiable view of the reports of missing data, oldest first. */
    public List<Report> reports() {
        return Collections.unmodifiableList(reports);
    }

    /** Returns an unmodifiable view of the rebuilds that have streamed, oldest first. */
    public List<Refill> refills() {
        return Collections.unmodifiableList(refills);
    }

    /** Returns the replicas of a key in one of the rings of this history, by the reference implementation. */
    public List<NodeId> replicas(TokenRing members, ReplicationStrategy replication, Key key) {
        return members.size() == 0
                ? List.of()
                : placements.computeIfAbsent(members, NaiveReplicas::forRing).replicas(replication, key.token());
    }

    /** Returns the replicas of a partition in the latest ring, under the latest replication. */
    public List<NodeId> replicas(PartitionId partition) {
        return replicas(
                latestRing(), replications.latestStrategy(partition.table().keyspace()), partition.key());
    }

    /** Returns the replicas that a partition had at a time. */
    public List<NodeId> replicasAt(Duration time, PartitionId partition) {
        return replicas(
                ringsSince(time).get(0),
                replications.strategyAt(partition.table().keyspace(), time),
                partition.key());
    }

    /** Returns the replicas of a partition in each ring, and under each replication, from a time until now. */
    public List<List<NodeId>> replicasSince(Duration time, PartitionId partition) {
        var replicaSets = new ArrayList<List<NodeId>>();
        for (var replication : replications.strategiesSince(partition.table().keyspace(), time)) {
            ringsSince(time).forEach(members -> replicaSets.add(replicas(members, replication, partition.key())));
        }
        return replicaSets;
    }

    private List<TokenRing> ringsSince(Duration time) {
        var rings = new ArrayList<TokenRing>();
        for (var change : changes) {
            if (change.at().compareTo(time) >= 0) {
                rings.add(change.before());
            }
        }
        rings.add(latestRing());
        return rings;
    }
}
