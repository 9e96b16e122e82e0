package io.ringsim.run;

import io.ringsim.storage.Coverage;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Counts the live copies that the worst range lacks. A copy is missing if its node is not serving, if the ring has too
 * few nodes for the replication factor, or if its node has gained the range without the data. Not thread-safe.
 */
final class ReplicaCount {
    /** The replicas of one or more ranges, and the number that their keyspace asks for. */
    private record ReplicaSet(List<NodeId> nodes, int factor) {}

    private final RunningRing ring;
    private final Gauges gauges;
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

    ReplicaCount(RunningRing ring, Gauges gauges) {
        this.ring = ring;
        this.gauges = gauges;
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
        mayLackData |= operation.isBegun() && (operation.has(Effect.SKIPS_STREAMING) || outcome == Expectation.Outcome.INCOMPLETE);
        areDisksDue |= mayLackData && (operation.movesRanges() || operation.has(Effect.REFILLS_REPLICAS) || lacksData);
        witness = ring.find(operation.node()).filter(RingNode::isServing).orElse(witness);
    }

    /** Reads the token ring, the keyspaces and, if they may have changed, the disks. */
    void update() {
        down.removeIf(node -> !ring.node(node).isMember());
        if (witness == null || !witness.isServing()) {
            witness = ring.nodes().stream().filter(RingNode::isServing).findFirst().orElse(null);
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
        for (var keyspace : keyspaces) {
            var ownership = seen.ownership(keyspace.replication());
            double copies = ownership.values().stream().mapToDouble(share -> share).sum();
            lackingNodes = Math.max(lackingNodes, keyspace.replication().replicationFactor(seen) - (int) Math.round(copies));
            if (ring.design().keyspaces().stream().anyMatch(declared -> declared.name().equals(keyspace.name()))) {
                gauges.skewOf(keyspace.name()).add(ring.now(), RingSampler.imbalance(ownership, seen::location));
            }
        }
        hadTooFewNodes |= lackingNodes > 0;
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
                long live = set.nodes().stream().filter(replica -> !down.contains(replica)).count();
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
            set.nodes().forEach(node -> replicaSets.computeIfAbsent(node, any -> new ArrayList<>()).add(set));
        }
    }

    /** Returns why copies were missing, or empty if none ever was. */
    Optional<Risk> risk() {
        var periods = gauges.missingReplicas.atLeast(1, List.of(new Period(Duration.ZERO, ring.now())));
        if (periods.isEmpty()) {
            return Optional.empty();
        }
        var until = periods.get(periods.size() - 1).until();
        return Optional.of(new Risk(periods.get(0).from(), until, List.copyOf(everDown), List.copyOf(everWithoutData), hadTooFewNodes));
    }
}
