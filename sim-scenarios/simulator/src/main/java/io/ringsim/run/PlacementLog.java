package io.ringsim.run;

import io.ringsim.check.DataLocator;
import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.history.UnderReplication;
import io.ringsim.metric.Gauges;
import io.ringsim.metric.Period;
import io.ringsim.operation.Join;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.process.MissingData;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.run.RingPlacement.ReplicaSet;
import io.ringsim.scenario.Expectation;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Records over time how many live copies the worst token range lacks, and passes each new token ring to the {@link
 * RingBalance}. A copy is missing if its node is not serving, if the ring has too few nodes for the replication factor,
 * if its node has gained the range without the data, or if its node has missed writes of the declared traffic.
 *
 * <p>Reading the disks and the missed writes is expensive. Events therefore only set flags, and {@link #update} repeats
 * just the work that the flags ask for. Not thread-safe.
 */
final class PlacementLog {
    private final RingInspector ring;
    private final Map<String, List<TableId>> tablesWithData;
    private final Gauges gauges;
    private final boolean hasWrites;

    private final RingBalance balance;

    private final SortedSet<NodeId> downMembers = new TreeSet<>();

    // The causes of all missing copies so far.
    private final SortedSet<NodeId> nodesEverDown = new TreeSet<>();
    private final SortedSet<NodeId> nodesEverWithoutData = new TreeSet<>();
    private final SortedSet<NodeId> nodesEverWithoutWrites = new TreeSet<>();
    private boolean hadTooFewNodes;

    /**
     * The node whose view of the ring is used. The node of the last operation is preferred, because it is the first to
     * learn of the change that the operation has made.
     */
    private @Nullable NodeInspector referenceNode;

    /** The placement in the view of the reference node; null until a node has served. */
    private @Nullable RingPlacement placement;

    /** Whether an operation has skipped or failed to stream data. Until that happens, the disks need not be read. */
    private boolean mayLackData;

    /** Whether the next {@link #update} must read the disks. */
    private boolean mustReadDisks;

    /**
     * The replicas in each set that lack the data of its ranges. There is only one object for each set, so identity
     * suffices.
     */
    private final IdentityHashMap<ReplicaSet, List<NodeId>> replicasWithoutData = new IdentityHashMap<>();

    /** The replicas in each set that have missed writes of the declared traffic. */
    private final IdentityHashMap<ReplicaSet, List<NodeId>> replicasWithoutWrites = new IdentityHashMap<>();

    /** The ranges of each table in which a replica lacks the initial data. */
    private final Map<TableId, Map<NodeId, Coverage>> missingRanges = new HashMap<>();

    /** The writes to each table that a replica has missed. */
    private final Map<TableId, Map<NodeId, SizedData>> missingWrites = new HashMap<>();

    /** Whether ranges may have moved since the last {@link #update}, so that any node can lack writes. */
    private boolean mayHaveMovedRanges;

    /** The version of the background traffic from which {@link #replicasWithoutWrites} was computed. */
    private long checkedTrafficVersion;

    PlacementLog(RingInspector ring, Gauges gauges) {
        this.ring = ring;
        this.tablesWithData = ring.design().tablesWithData();
        this.gauges = gauges;
        this.hasWrites = ring.design().tables().stream()
                .anyMatch(table -> table.traffic().writes().peak() > 0);
        this.balance = new RingBalance(ring, gauges);
    }

    boolean isAnyMemberDown() {
        return !downMembers.isEmpty();
    }

    /** Called when the process or the mode of a node has changed. */
    void onNodeChanged(NodeInspector node) {
        boolean isDown = node.ownsTokens() && (!node.isServing() || node.isPaused());
        boolean hasChanged = isDown ? downMembers.add(node.id()) : downMembers.remove(node.id());
        if (hasChanged) {
            if (mayLackWrites(node)) {
                checkWritesOf(node.id());
            }
            sampleMissingReplicas();
        }
    }

    void onOperationEnded(TrackedOperation operation) {
        mayHaveMovedRanges = true;
        var outcome = Expectation.Outcome.of(operation.outcome().orElseThrow());
        boolean mayHaveSkippedData =
                operation.hasEffect(Effect.SKIPS_STREAMING) || outcome == Expectation.Outcome.INCOMPLETE;
        if (operation.hasBegun() && mayHaveSkippedData) {
            mayLackData = true;
        }
        boolean mayHaveMovedData = operation.movesRanges() || operation.hasEffect(Effect.REFILLS_REPLICAS);
        if (mayLackData && (mayHaveMovedData || !replicasWithoutData.isEmpty())) {
            mustReadDisks = true;
        }
        // A node that joins without streaming can be done before it has learned of the other members.
        if (!operation.hasRequestType(Join.class)) {
            referenceNode = ring.find(operation.node())
                    .filter(NodeInspector::isServing)
                    .map(NodeInspector.class::cast)
                    .orElse(referenceNode);
        }
    }

    /**
     * Reads the token ring, the keyspaces and, if they may have changed, the disks. Then samples the missing copies.
     */
    void update() {
        downMembers.removeIf(node -> !ring.node(node).ownsTokens());
        maybeReplaceReferenceNode();
        var state = Optional.ofNullable(referenceNode).flatMap(ring::peekState);
        state.ifPresent(
                nodeState -> maybeUpdatePlacement(nodeState.knowledge().view().ring(), nodeState.keyspaces()));
        if (mustReadDisks && placement != null) {
            mustReadDisks = false;
            findReplicasWithoutData(placement.tokenRing());
        }
        maybeCheckWritesOfAllNodes();
        mayHaveMovedRanges = false;
        sampleMissingReplicas();
    }

    private void maybeReplaceReferenceNode() {
        if (referenceNode == null || !referenceNode.isServing()) {
            referenceNode = ring.nodes().stream()
                    .filter(NodeInspector::isServing)
                    .findFirst()
                    .orElse(null);
        }
    }

    private void maybeUpdatePlacement(TokenRing tokenRing, List<Keyspace> keyspaces) {
        if (placement != null && placement.isFor(tokenRing, keyspaces)) {
            return;
        }
        // With gossip, ALTER KEYSPACE adds replicas without their data, and is no operation.
        mayLackData |= placement != null
                && !placement.isFor(placement.tokenRing(), keyspaces)
                && ring.settings().operations().topologyProtocol() == TopologyProtocol.GOSSIP;
        placement = new RingPlacement(tokenRing, keyspaces);
        mayHaveMovedRanges = true;
        // Reads reach a new replica from now on, although the operation that skips its data may not have ended.
        mayLackData |=
                ring.unfinishedOperations().stream().anyMatch(operation -> operation.hasEffect(Effect.SKIPS_STREAMING));
        mustReadDisks |= mayLackData;
        hadTooFewNodes |= placement.nodeShortage() > 0;
        balance.sample(tokenRing, placement.ownershipByKeyspace());
    }

    private void findReplicasWithoutData(TokenRing tokenRing) {
        replicasWithoutData.clear();
        missingRanges.clear();
        for (var node : ring.nodes()) {
            if (node.isServing() && tokenRing.isMember(node.id())) {
                for (var set : replicaSetsOf(node.id())) {
                    if (recordMissingRanges(node, set, tokenRing)) {
                        replicasWithoutData
                                .computeIfAbsent(set, any -> new ArrayList<>())
                                .add(node.id());
                        nodesEverWithoutData.add(node.id());
                    }
                }
            }
        }
    }

    /** Records the ranges of a set in which a node lacks the initial data of a table. Returns whether there are any. */
    private boolean recordMissingRanges(NodeInspector node, ReplicaSet set, TokenRing tokenRing) {
        boolean lacksData = false;
        var ranges = Coverage.of(set.ranges());
        for (var table : tablesWithData.getOrDefault(set.keyspace().name(), List.of())) {
            var locator = new DataLocator(ring, tokenRing, set.keyspace().replication(), table);
            if (locator.lacksData(node.id(), ranges)) {
                lacksData = true;
                var missing = ranges.minus(node.disk().sized().initialDataRanges(table));
                missingRanges.computeIfAbsent(table, any -> new TreeMap<>()).merge(node.id(), missing, Coverage::union);
            }
        }
        return lacksData;
    }

    /** Returns the data of a table that its replicas lacked at the last {@link #update}. */
    MissingData missingData(TableId table) {
        var byReplica = new TreeMap<>(missingWrites.getOrDefault(table, Collections.emptyMap()));
        missingRanges.getOrDefault(table, Collections.emptyMap()).forEach((node, ranges) -> {
            // Only the ranges and times of the data matter, and not its size.
            byReplica.merge(node, SizedData.of(ranges, WriteTimes.PAST, /* bytes= */ 1), SizedData::plus);
        });
        return new MissingData(byReplica);
    }

    /** Recomputes {@link #replicasWithoutWrites} if ranges may have moved or the traffic has changed. */
    private void maybeCheckWritesOfAllNodes() {
        if (!mayHaveMovedRanges && checkedTrafficVersion == ring.traffic().version()) {
            return;
        }
        checkedTrafficVersion = ring.traffic().version();
        replicasWithoutWrites.clear();
        missingWrites.clear();
        for (var node : ring.nodes()) {
            if (mayLackWrites(node)) {
                checkWritesOf(node.id());
            }
        }
    }

    /** Returns whether a node serves, and there is reason to suspect that it has missed writes. */
    private boolean mayLackWrites(NodeInspector node) {
        if (!hasWrites || !node.isServing()) {
            return false;
        }
        return mayHaveMovedRanges
                || nodesEverWithoutWrites.contains(node.id())
                || ring.traffic().hasMissedWrites(node.id());
    }

    private void checkWritesOf(NodeId node) {
        for (var keyspace : keyspaces()) {
            writesMissedBy(node, keyspace, /* includesHinted= */ true).forEach((table, data) -> {
                missingWrites.computeIfAbsent(table, any -> new TreeMap<>()).put(node, data);
                recordMissedWrites(node, keyspace, data);
            });
        }
    }

    private void recordMissedWrites(NodeId node, Keyspace keyspace, SizedData missed) {
        nodesEverWithoutWrites.add(node);
        for (var set : replicaSetsOf(node)) {
            if (set.keyspace().equals(keyspace)
                    && missed.within(Coverage.of(set.ranges())).bytes() > 0) {
                replicasWithoutWrites
                        .computeIfAbsent(set, any -> new ArrayList<>())
                        .add(node);
            }
        }
    }

    private Map<TableId, SizedData> writesMissedBy(NodeId node, Keyspace keyspace, boolean includesHinted) {
        var owned = replicaSetsOf(node).stream()
                .filter(set -> set.keyspace().equals(keyspace))
                .flatMap(set -> set.ranges().stream());
        return ring.traffic().writesMissedBy(node, keyspace.name(), Coverage.of(owned.toList()), includesHinted);
    }

    /** Returns a warning for each replica that has served without background writes for which there are no hints. */
    List<Warning> repairWarnings() {
        var warnings = new ArrayList<Warning>();
        for (var node : nodesEverWithoutWrites) {
            long bytes = keyspaces().stream()
                    .flatMap(keyspace -> writesMissedBy(node, keyspace, /* includesHinted= */ false).values().stream())
                    .mapToLong(SizedData::bytes)
                    .sum();
            if (bytes > 0) {
                var message = node + " lacks " + Amounts.bytes(bytes) + " of writes that no hint will bring";
                warnings.add(Warning.of(WarningKind.MISSED_WRITES, message, "it needs a repair", node)
                        .withSeverity((double) bytes));
            }
        }
        return warnings;
    }

    private void sampleMissingReplicas() {
        recordDownReplicas();
        int maxMissingCopies = placement == null ? 0 : placement.nodeShortage();
        for (var set : affectedReplicaSets()) {
            maxMissingCopies = Math.max(maxMissingCopies, countMissingCopies(set));
        }
        gauges.missingReplicas.add(ring.now(), maxMissingCopies);
    }

    private void recordDownReplicas() {
        for (var node : downMembers) {
            boolean isReplica = !replicaSetsOf(node).isEmpty();
            if (isReplica) {
                nodesEverDown.add(node);
            }
        }
    }

    /** Returns the sets in which a replica is down or lacks data. A set may occur more than once. */
    private List<ReplicaSet> affectedReplicaSets() {
        var sets = new ArrayList<>(replicasWithoutWrites.keySet());
        sets.addAll(replicasWithoutData.keySet());
        downMembers.forEach(node -> sets.addAll(replicaSetsOf(node)));
        return sets;
    }

    private int countMissingCopies(ReplicaSet set) {
        var withoutData = replicasWithoutData.getOrDefault(set, List.of());
        var withoutWrites = replicasWithoutWrites.getOrDefault(set, List.of());
        int liveCopies = 0;
        for (var node : set.nodes()) {
            boolean isMissing =
                    downMembers.contains(node) || withoutData.contains(node) || withoutWrites.contains(node);
            if (!isMissing) {
                liveCopies++;
            }
        }
        return set.factor() - liveCopies;
    }

    private List<ReplicaSet> replicaSetsOf(NodeId node) {
        return placement == null ? List.of() : placement.replicaSetsOf(node);
    }

    private List<Keyspace> keyspaces() {
        return placement == null ? List.of() : placement.keyspaces();
    }

    /** Returns why copies were missing, or empty if none ever was. */
    Optional<UnderReplication> underReplication() {
        var periods = gauges.missingReplicas.periodsAtLeast(1, Period.fromStart(ring.now()));
        if (periods.isEmpty()) {
            return Optional.empty();
        }
        var until = periods.get(periods.size() - 1).until();
        return Optional.of(new UnderReplication(
                periods.get(0).from(),
                until,
                List.copyOf(nodesEverDown),
                List.copyOf(nodesEverWithoutData),
                List.copyOf(nodesEverWithoutWrites),
                hadTooFewNodes));
    }
}
