package io.ringsim.run;

import io.ringsim.check.DataLocator;
import io.ringsim.data.Amounts;
import io.ringsim.history.UnderReplication;
import io.ringsim.metric.Gauges;
import io.ringsim.metric.Period;
import io.ringsim.operation.Join;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.scenario.Expectation;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The placement of the replicas over time: how even it is, and how many live copies the worst range lacks. A copy is
 * missing if its node is not serving, if the ring has too few nodes for the replication factor, or if its node has gained
 * the range without the data, or has missed background writes. Not thread-safe.
 */
final class PlacementLog {
    /** The replicas of one or more ranges, and the number that their keyspace asks for. */
    private record ReplicaSet(Keyspace keyspace, List<NodeId> nodes, int factor, List<TokenRange> ranges) {}

    private final RingInspector ring;
    private final Gauges gauges;
    private final boolean hasWrites;

    /** The initial bytes of each declared keyspace, before replication. */
    private final Map<String, Double> keyspaceBytes = new HashMap<>();

    private final SortedSet<NodeId> downMembers = new TreeSet<>();
    private final SortedSet<NodeId> everDown = new TreeSet<>();
    private final SortedSet<NodeId> everWithoutData = new TreeSet<>();
    private boolean hadTooFewNodes;

    /** The node whose view is used: that of the last operation, which learns of its change first. */
    private @Nullable NodeInspector referenceNode;

    private @Nullable TokenRing members;
    private List<Keyspace> keyspaces = List.of();

    /** The replica sets of each node, which are computed only once a node is down or may lack data or writes. */
    private final Map<NodeId, List<ReplicaSet>> replicaSets = new HashMap<>();

    /** The number of nodes that the ring lacks for the replication factor of its most demanding keyspace. */
    private int nodeShortage;

    /** Whether an operation has left out data. Until then, the disks need not be read. */
    private boolean mayLackData;

    /** Whether the next {@link #update} must read the disks. */
    private boolean areDisksDue;

    /** The replicas that lack the data of their ranges. Each set exists once, so it is found by identity. */
    private final IdentityHashMap<ReplicaSet, List<NodeId>> gaps = new IdentityHashMap<>();

    /** The same for the replicas that lack background writes. */
    private final IdentityHashMap<ReplicaSet, List<NodeId>> missedWrites = new IdentityHashMap<>();

    private final SortedSet<NodeId> everWithoutWrites = new TreeSet<>();

    /** Whether ranges may have moved, so that any node can lack writes. */
    private boolean areAllWritesDue;

    /** The version of the background traffic from which {@link #missedWrites} was computed. */
    private long comparedVersion;

    PlacementLog(RingInspector ring, Gauges gauges) {
        this.ring = ring;
        this.gauges = gauges;
        this.hasWrites = ring.design().tables().stream()
                .anyMatch(table -> table.traffic().writes().peak() > 0);
        // The one byte gives equal weights to keyspaces that are all empty.
        ring.design().keyspaces().forEach(keyspace -> keyspaceBytes.put(keyspace.name(), 1.0));
        for (var table : ring.design().sizes()) {
            var keyspace = table.id().keyspace();
            double allCopies =
                    table.bytes().values().stream().mapToDouble(bytes -> bytes).sum();
            int factor = ring.design().replicationOf(keyspace).replicationFactor();
            keyspaceBytes.merge(keyspace, allCopies / Math.max(1, factor), Double::sum);
        }
    }

    boolean isAnyMemberDown() {
        return !downMembers.isEmpty();
    }

    /** Called when the process or the mode of a node has changed. */
    void onNodeChanged(NodeInspector node) {
        boolean isDown = node.ownsTokens() && (!node.isServing() || node.isPaused());
        boolean hasChanged = isDown ? downMembers.add(node.id()) : downMembers.remove(node.id());
        if (hasChanged) {
            compareWrites(node);
            sampleMissingReplicas();
        }
    }

    void onOperationEnded(TrackedOperation operation) {
        areAllWritesDue = true;
        var outcome = Expectation.Outcome.of(operation.outcome().orElseThrow());
        mayLackData |= operation.isBegun()
                && (operation.has(Effect.SKIPS_STREAMING) || outcome == Expectation.Outcome.INCOMPLETE);
        areDisksDue |=
                mayLackData && (operation.movesRanges() || operation.has(Effect.REFILLS_REPLICAS) || !gaps.isEmpty());
        // A node that joins without streaming can be done before it has learned of the other members.
        if (!operation.is(Join.class)) {
            referenceNode = ring.find(operation.node())
                    .filter(NodeInspector::isServing)
                    .map(NodeInspector.class::cast)
                    .orElse(referenceNode);
        }
    }

    /** Reads the token ring, the keyspaces and, if they may have changed, the disks. */
    void update() {
        downMembers.removeIf(node -> !ring.node(node).ownsTokens());
        if (referenceNode == null || !referenceNode.isServing()) {
            referenceNode = ring.nodes().stream()
                    .filter(NodeInspector::isServing)
                    .findFirst()
                    .orElse(null);
        }
        var state = Optional.ofNullable(referenceNode).flatMap(ring::peek);
        state.ifPresent(
                nodeState -> updatePlacement(nodeState.knowledge().view().ring(), nodeState.keyspaces()));
        if (areDisksDue && members != null) {
            areDisksDue = false;
            readDisks(members);
        }
        compareWrites();
        sampleMissingReplicas();
    }

    private void updatePlacement(TokenRing tokenRing, List<Keyspace> currentKeyspaces) {
        if (tokenRing.equals(members) && currentKeyspaces.equals(keyspaces)) {
            return;
        }
        members = tokenRing;
        keyspaces = currentKeyspaces;
        replicaSets.clear();
        areAllWritesDue = true;
        areDisksDue |= mayLackData;

        nodeShortage = 0;
        var loads = new TreeMap<NodeId, Double>();
        for (var keyspace : keyspaces) {
            var ownership = tokenRing.ownership(keyspace.replication());
            double copies =
                    ownership.values().stream().mapToDouble(share -> share).sum();
            nodeShortage = Math.max(
                    nodeShortage, keyspace.replication().replicationFactor(tokenRing) - (int) Math.round(copies));
            var size = keyspaceBytes.get(keyspace.name());
            if (size != null) {
                gauges.skewOf(keyspace.name()).add(ring.now(), imbalance(ownership, tokenRing));
                ownership.forEach((node, share) -> loads.merge(node, share * size, Double::sum));
            }
        }
        gauges.balance.add(ring.now(), imbalance(loads, tokenRing));
        hadTooFewNodes |= nodeShortage > 0;
    }

    /** Returns the highest ratio, in any datacenter, of the largest amount of a node to the mean amount. */
    private static double imbalance(Map<NodeId, Double> amounts, TokenRing tokenRing) {
        var byDatacenter = new TreeMap<String, DoubleSummaryStatistics>();
        amounts.forEach((node, amount) -> byDatacenter
                .computeIfAbsent(tokenRing.location(node).datacenter(), any -> new DoubleSummaryStatistics())
                .accept(amount));
        double highest = 1;
        for (var statistics : byDatacenter.values()) {
            if (statistics.getAverage() > 0) {
                highest = Math.max(highest, statistics.getMax() / statistics.getAverage());
            }
        }
        return highest;
    }

    private void readDisks(TokenRing tokenRing) {
        gaps.clear();
        for (var node : ring.nodes()) {
            if (node.isServing() && tokenRing.isMember(node.id())) {
                for (var set : replicaSetsOf(node.id())) {
                    if (lacksData(node.id(), set, tokenRing)) {
                        gaps.computeIfAbsent(set, any -> new ArrayList<>()).add(node.id());
                        everWithoutData.add(node.id());
                    }
                }
            }
        }
    }

    private boolean lacksData(NodeId node, ReplicaSet set, TokenRing tokenRing) {
        for (var table : ring.design().tablesOf(set.keyspace.name())) {
            var locator = new DataLocator(ring, tokenRing, set.keyspace.replication(), table);
            if (!ring.design().isEmpty(table) && locator.lacksData(node, Coverage.of(set.ranges))) {
                return true;
            }
        }
        return false;
    }

    private void compareWrites() {
        if (!areAllWritesDue && comparedVersion == ring.traffic().version()) {
            return;
        }
        comparedVersion = ring.traffic().version();
        missedWrites.clear();
        if (hasWrites) {
            ring.nodes().forEach(this::compareWrites);
        }
        areAllWritesDue = false;
    }

    private void compareWrites(NodeInspector node) {
        boolean isDue = areAllWritesDue
                || everWithoutWrites.contains(node.id())
                || ring.traffic().hasMissedWrites(node.id());
        if (hasWrites && isDue && node.isServing()) {
            for (var keyspace : keyspaces) {
                missedBy(node.id(), keyspace, true).forEach(data -> addMissed(node.id(), keyspace, data));
            }
        }
    }

    private void addMissed(NodeId node, Keyspace keyspace, SizedData missed) {
        everWithoutWrites.add(node);
        for (var set : replicaSetsOf(node)) {
            if (set.keyspace.equals(keyspace)
                    && missed.within(Coverage.of(set.ranges)).bytes() > 0) {
                missedWrites.computeIfAbsent(set, any -> new ArrayList<>()).add(node);
            }
        }
    }

    private List<SizedData> missedBy(NodeId node, Keyspace keyspace, boolean includesHinted) {
        var owned = replicaSetsOf(node).stream()
                .filter(set -> set.keyspace.equals(keyspace))
                .flatMap(set -> set.ranges.stream());
        return ring.traffic().missedBy(node, keyspace.name(), Coverage.of(owned.toList()), includesHinted);
    }

    /** Returns a warning for each replica that has served without background writes for which there are no hints. */
    List<Warning> repairsDue() {
        var warnings = new ArrayList<Warning>();
        for (var node : everWithoutWrites) {
            long bytes = keyspaces.stream()
                    .flatMap(keyspace -> missedBy(node, keyspace, false).stream())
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
        int missing = nodeShortage;
        for (var set : missedWrites.keySet()) {
            missing = Math.max(missing, missingIn(set));
        }
        for (var set : gaps.keySet()) {
            missing = Math.max(missing, missingIn(set));
        }
        for (var node : downMembers) {
            for (var set : replicaSetsOf(node)) {
                missing = Math.max(missing, missingIn(set));
                everDown.add(node);
            }
        }
        gauges.missingReplicas.add(ring.now(), missing);
    }

    private int missingIn(ReplicaSet set) {
        var withoutData = gaps.getOrDefault(set, List.of());
        var withoutWrites = missedWrites.getOrDefault(set, List.of());
        int live = 0;
        for (var node : set.nodes) {
            boolean isMissing =
                    downMembers.contains(node) || withoutData.contains(node) || withoutWrites.contains(node);
            if (!isMissing) {
                live++;
            }
        }
        return set.factor - live;
    }

    private List<ReplicaSet> replicaSetsOf(NodeId node) {
        if (replicaSets.isEmpty() && members != null) {
            for (var keyspace : keyspaces) {
                indexReplicaSets(keyspace, members);
            }
        }
        return replicaSets.getOrDefault(node, List.of());
    }

    /** Groups the ranges of a keyspace by their replicas, and files each group under each of its nodes. */
    private void indexReplicaSets(Keyspace keyspace, TokenRing tokenRing) {
        int factor = keyspace.replication().replicationFactor(tokenRing);
        var sets = new LinkedHashMap<List<NodeId>, ReplicaSet>();
        keyspace.replication().replicas(tokenRing).forEach((range, nodes) -> {
            var set = sets.computeIfAbsent(nodes, any -> new ReplicaSet(keyspace, nodes, factor, new ArrayList<>()));
            set.ranges.add(range);
        });

        for (var set : sets.values()) {
            for (var replica : set.nodes) {
                replicaSets.computeIfAbsent(replica, any -> new ArrayList<>()).add(set);
            }
        }
    }

    /** Returns why copies were missing, or empty if none ever was. */
    Optional<UnderReplication> risk() {
        var periods = gauges.missingReplicas.atLeast(1, Period.fromStart(ring.now()));
        if (periods.isEmpty()) {
            return Optional.empty();
        }
        var until = periods.get(periods.size() - 1).until();
        return Optional.of(new UnderReplication(
                periods.get(0).from(),
                until,
                List.copyOf(everDown),
                List.copyOf(everWithoutData),
                List.copyOf(everWithoutWrites),
                hadTooFewNodes));
    }
}
