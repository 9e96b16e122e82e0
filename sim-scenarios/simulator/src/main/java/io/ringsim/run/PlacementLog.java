package io.ringsim.run;

import io.ringsim.check.DataLocator;
import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.history.Risk;
import io.ringsim.metric.Gauges;
import io.ringsim.metric.Period;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.scenario.Expectation;
import io.ringsim.storage.Coverage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Follows the placement of the replicas: how even it is, and how many live copies the worst range lacks. A copy is missing if its node is not serving, if the ring has too
 * few nodes for the replication factor, or if its node has gained the range without the data. Not thread-safe.
 */
final class PlacementLog {
    /** The replicas of one or more ranges, and the number that their keyspace asks for. */
    private record ReplicaSet(List<NodeId> nodes, int factor) {}

    private final RunningRing ring;
    private final Gauges gauges;

    /** The initial bytes of each declared keyspace, before replication. */
    private final Map<String, Double> sizes = new HashMap<>();

    private final SortedSet<NodeId> down = new TreeSet<>();
    private final SortedSet<NodeId> everDown = new TreeSet<>();
    private final SortedSet<NodeId> everWithoutData = new TreeSet<>();
    private boolean hadTooFewNodes;

    /** The node whose view is used: that of the last operation, which learns of its change first. */
    private @Nullable RingNode witness;

    private @Nullable TokenRing members;
    private List<Keyspace> keyspaces = List.of();

    /** The replica sets of each node, which are computed only once a node is down. */
    private final Map<NodeId, List<ReplicaSet>> replicaSets = new HashMap<>();

    private int lackingNodes;

    /** Whether an operation has left out data. Until then, the disks need not be read. */
    private boolean mayLackData;

    private boolean areDisksDue;
    private boolean lacksData;

    PlacementLog(RunningRing ring, Gauges gauges) {
        this.ring = ring;
        this.gauges = gauges;
        // The one byte gives equal weights to keyspaces that are all empty.
        ring.design().keyspaces().forEach(keyspace -> sizes.put(keyspace.name(), 1.0));
        for (var table : ring.design().sizes()) {
            var keyspace = table.id().keyspace();
            double allCopies =
                    table.bytes().values().stream().mapToDouble(bytes -> bytes).sum();
            int factor = ring.design().replicationOf(keyspace).replicationFactor();
            sizes.merge(keyspace, allCopies / Math.max(1, factor), Double::sum);
        }
    }

    boolean isAnyMemberDown() {
        return !down.isEmpty();
    }

    /** Called when the process or the mode of a node has changed. */
    void onNodeChanged(RingNode node) {
        boolean isDown = node.isMember() && (!node.isServing() || node.isPaused());
        if (isDown ? down.add(node.id()) : down.remove(node.id())) {
            count();
        }
    }

    void onOperationEnded(RingOperation operation) {
        var outcome = Expectation.Outcome.of(operation.outcome().orElseThrow());
        mayLackData |= operation.isBegun()
                && (operation.has(Effect.SKIPS_STREAMING) || outcome == Expectation.Outcome.INCOMPLETE);
        areDisksDue |= mayLackData && (operation.movesRanges() || operation.has(Effect.REFILLS_REPLICAS) || lacksData);
        witness = ring.find(operation.node()).filter(RingNode::isServing).orElse(witness);
    }

    /** Reads the token ring, the keyspaces and, if they may have changed, the disks. */
    void update() {
        down.removeIf(node -> !ring.node(node).isMember());
        if (witness == null || !witness.isServing()) {
            witness = ring.nodes().stream()
                    .filter(RingNode::isServing)
                    .findFirst()
                    .orElse(null);
        }
        var state = Optional.ofNullable(witness).flatMap(ring::peek);
        state.ifPresent(known -> place(known.knowledge().view().ring(), known.keyspaces()));
        if (areDisksDue && members != null) {
            areDisksDue = false;
            readDisks(members);
        }
        count();
    }

    private void place(TokenRing seen, List<Keyspace> seenKeyspaces) {
        if (seen.equals(members) && seenKeyspaces.equals(keyspaces)) {
            return;
        }
        members = seen;
        keyspaces = seenKeyspaces;
        replicaSets.clear();
        areDisksDue |= mayLackData;
        lackingNodes = 0;
        var loads = new TreeMap<NodeId, Double>();
        for (var keyspace : keyspaces) {
            var ownership = seen.ownership(keyspace.replication());
            double copies =
                    ownership.values().stream().mapToDouble(share -> share).sum();
            lackingNodes =
                    Math.max(lackingNodes, keyspace.replication().replicationFactor(seen) - (int) Math.round(copies));
            var size = sizes.get(keyspace.name());
            if (size != null) {
                gauges.skewOf(keyspace.name()).add(ring.now(), imbalance(ownership, seen));
                ownership.forEach((node, share) -> loads.merge(node, share * size, Double::sum));
            }
        }
        gauges.balance.add(ring.now(), imbalance(loads, seen));
        hadTooFewNodes |= lackingNodes > 0;
    }

    /** Returns the highest ratio, in any datacenter, of the largest amount of a node to the mean amount. */
    private static double imbalance(Map<NodeId, Double> amounts, TokenRing seen) {
        var byDatacenter = new TreeMap<String, DoubleSummaryStatistics>();
        amounts.forEach((node, amount) -> byDatacenter
                .computeIfAbsent(seen.location(node).datacenter(), any -> new DoubleSummaryStatistics())
                .accept(amount));
        double highest = 1;
        for (var ofDatacenter : byDatacenter.values()) {
            if (ofDatacenter.getAverage() > 0) {
                highest = Math.max(highest, ofDatacenter.getMax() / ofDatacenter.getAverage());
            }
        }
        return highest;
    }

    private void readDisks(TokenRing seen) {
        lacksData = false;
        for (var keyspace : keyspaces) {
            for (var node : seen.nodes()) {
                if (ring.find(node).filter(RingNode::isServing).isPresent() && lacksData(node, keyspace, seen)) {
                    lacksData = true;
                    everWithoutData.add(node);
                }
            }
        }
    }

    private boolean lacksData(NodeId node, Keyspace keyspace, TokenRing seen) {
        var owned = Coverage.of(keyspace.replication().rangesOf(seen, node));
        for (var table : ring.design().tablesOf(keyspace.name())) {
            var locator = new DataLocator(ring, seen, keyspace.replication(), table);
            if (!ring.design().isEmpty(table) && locator.missing(node, owned).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private void count() {
        int missing = Math.max(lackingNodes, lacksData ? 1 : 0);
        if (replicaSets.isEmpty() && !down.isEmpty() && members != null) {
            indexReplicaSets(members);
        }
        for (var node : down) {
            for (var set : replicaSets.getOrDefault(node, List.of())) {
                long live = set.nodes().stream()
                        .filter(replica -> !down.contains(replica))
                        .count();
                missing = Math.max(missing, set.factor() - (int) live);
                everDown.add(node);
            }
        }
        gauges.missingReplicas.add(ring.now(), missing);
    }

    private void indexReplicaSets(TokenRing seen) {
        var sets = new LinkedHashSet<ReplicaSet>();
        for (var keyspace : keyspaces) {
            int factor = keyspace.replication().replicationFactor(seen);
            keyspace.replication().replicas(seen).values().forEach(nodes -> sets.add(new ReplicaSet(nodes, factor)));
        }
        for (var set : sets) {
            set.nodes()
                    .forEach(node -> replicaSets
                            .computeIfAbsent(node, any -> new ArrayList<>())
                            .add(set));
        }
    }

    /** Returns why copies were missing, or empty if none ever was. */
    Optional<Risk> risk() {
        var periods = gauges.missingReplicas.atLeast(1, List.of(new Period(Duration.ZERO, ring.now())));
        if (periods.isEmpty()) {
            return Optional.empty();
        }
        var until = periods.get(periods.size() - 1).until();
        return Optional.of(new Risk(
                periods.get(0).from(), until, List.copyOf(everDown), List.copyOf(everWithoutData), hadTooFewNodes));
    }
}
