package io.ringsim.history;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Amounts;
import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Replace;
import io.ringsim.plan.Availability;
import io.ringsim.plan.Balance;
import io.ringsim.plan.LoadCheck;
import io.ringsim.plan.Topology;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.storage.sized.Compaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The warnings that an operator should read before starting a change. The summaries of a run and of a plan show them. */
public final class Risks {
    private static final double LARGE_SKEW = 1.3;
    private static final double FAR_FROM_MEAN = 1.5;

    /** Size-tiered compaction may rewrite a whole table at once. Other strategies are given this share of a table. */
    private static final double INCREMENTAL_HEADROOM = 0.2;

    private Risks() {}

    /** Returns the risks of some operations, and of the topology that they lead to if none has failed. */
    public static List<String> of(List<OperationFacts> operations, Topology before, Topology after) {
        var warnings = new LinkedHashSet<String>();
        for (var facts : operations) {
            var subject = operations.size() > 1 ? facts.operation().label() + ": " : "";
            facts.risks().forEach(risk -> warnings.add(subject + risk));
        }
        if (operations.stream().allMatch(facts -> facts.operation().isCompleted())) {
            warnings.addAll(ofResult(before, after));
        }
        return List.copyOf(warnings);
    }

    /** Returns the risks of an operation that has completed, or the causes and remedies of one that has not. */
    static List<String> ofOperation(RingOperation operation, Topology before, Topology after, RunningRing ring) {
        var warnings = new ArrayList<>(operation.warnings());
        if (!(operation.outcome().orElse(null) instanceof Operation.Completed completed)) {
            warnings.addAll(ofFailure(operation, ring));
            return warnings;
        }
        if (operation.is(Bootstrap.class) && !ring.settings().operations().consistentRangeMovement()) {
            warnings.add(
                    "without consistent range movement, the new replica may miss writes that only the node losing the range has;"
                            + " run repair afterwards");
        }
        var replace = operation.request(Replace.class).orElse(null);
        if (replace != null
                && !replace.location().equals(ring.node(replace.replaced()).location())
                && rackAwareFactor(after, replace.location().datacenter()) > 1) {
            warnings.add(
                    "the replacement is in another rack, so other nodes can gain ranges without a stream; repair all of "
                            + replace.location().datacenter() + " afterwards");
        }
        if (operation.is(Rebuild.class)
                && after.userKeyspaces().stream()
                        .noneMatch(keyspace -> after.replicasOf(keyspace.name()).contains(operation.node()))) {
            warnings.add(
                    operation.node() + " replicates nothing: add its datacenter to the keyspace's replication first");
        }
        var lacking = completed.missing().stream()
                .filter(data -> !Topology.isSystem(data.keyspace()))
                .toList();
        if (!lacking.isEmpty()) {
            var replicas = lacking.stream().map(MissingData::replica).distinct();
            warnings.add(LoadCheck.names(replicas.toList()) + " will lack data, because "
                    + lacking.get(0).reason() + "; run repair afterwards");
        }
        after.missingReplicas().stream()
                .filter(missing -> !before.missingReplicas().contains(missing))
                .forEach(warnings::add);
        var receivers = operation.progress().transfers().stream()
                .map(Transfer::to)
                .distinct()
                .sorted();
        receivers.forEach(receiver -> ofCompaction(ring, ring.node(receiver)).ifPresent(warnings::add));
        return warnings;
    }

    private static List<String> ofFailure(RingOperation operation, RunningRing ring) {
        if (!operation.isDone() && operation.is(RemoveNode.class)) {
            return List.of("a removal waits for each receiver until nodetool removenode force is run");
        }
        var warnings = new LinkedHashSet<String>();
        for (var session : operation.outcome().map(Operation.Outcome::sessions).orElse(List.of())) {
            if (session.cause() == RangeStreamer.FailureCause.NO_SPACE) {
                long sent = operation.progress().totalTo(session.peer());
                var receiver = ring.node(sent > 0 ? session.peer() : operation.node());
                warnings.add(receiver.id() + " has no room for the "
                        + Amounts.bytes(sent > 0 ? sent : operation.progress().total())
                        + " that it must receive"
                        + receiver.capacity()
                                .map(bytes -> ", on a disk of " + Amounts.bytes(bytes))
                                .orElse("")
                        + ". Free some space, or add nodes first");
            }
        }
        return List.copyOf(warnings);
    }

    /** Returns a warning if a node has too little free space to compact its largest table. */
    private static Optional<String> ofCompaction(RunningRing ring, RingNode node) {
        long needed = 0;
        for (var table : ring.design().tables()) {
            long bytes = node.sizedDisk().store().table(table.id()).bytes();
            needed = Math.max(
                    needed,
                    table.compaction() == Compaction.SIZE_TIERED ? bytes : Math.round(bytes * INCREMENTAL_HEADROOM));
        }
        long free = node.capacity().orElse(Long.MAX_VALUE) - node.sizedDisk().usedWithoutCopies();
        return needed > free
                ? Optional.of(node.id() + " is left with " + Amounts.bytes(free) + " free, but compaction may need "
                        + Amounts.bytes(needed))
                : Optional.empty();
    }

    /** Returns the risks of the topology that a whole change leads to. Imbalance between its steps is no risk. */
    private static List<String> ofResult(Topology before, Topology after) {
        var warnings = new ArrayList<String>();
        if (before.equals(after)) {
            return warnings;
        }
        for (var keyspace : after.isDegraded() ? after.availability() : List.<Availability>of()) {
            keyspace.levels().stream()
                    .filter(level ->
                            level.level() == ConsistencyLevel.QUORUM || level.level() == ConsistencyLevel.LOCAL_QUORUM)
                    .filter(level -> level.tolerates() == 0)
                    .forEach(level -> warnings.add(keyspace.keyspace() + " afterwards: " + level.describe()));
        }
        if (after.rackSkew() > before.rackSkew() + 0.01) {
            after.userKeyspaces().forEach(keyspace -> warnings.addAll(Balance.imbalances(keyspace, after.ring())));
        }
        warnings.addAll(smallJoiners(before, after));
        var earlier = before.balance();
        for (Balance balance : after.balance()) {
            earlier.stream()
                    .filter(old -> old.keyspace().equals(balance.keyspace())
                            && old.datacenter().equals(balance.datacenter()))
                    .filter(old -> balance.max() > old.max() * LARGE_SKEW && balance.skew() > old.skew() * LARGE_SKEW)
                    .forEach(old -> warnings.add("the largest share of " + balance.keyspace() + " in "
                            + balance.datacenter() + " grows from "
                            + Amounts.percentage(old.max()) + " to " + Amounts.percentage(balance.max())
                            + "; the mean is "
                            + Amounts.percentage(balance.mean())));
        }
        for (String datacenter : after.ring().datacenters()) {
            var old = racks(before, datacenter).keySet();
            racks(after, datacenter).keySet().stream()
                    .filter(rack -> !old.isEmpty() && !old.contains(rack))
                    .forEach(rack ->
                            warnings.add(rack + " is a new rack; " + datacenter + " has " + String.join(", ", old)));
            int racks = racks(after, datacenter).size();
            int factor = rackAwareFactor(after, datacenter);
            if (racks > 1 && racks < factor) {
                warnings.add(datacenter + " has " + racks + " racks for " + factor
                        + " replicas: at least one rack holds several replicas of a range");
            }
        }
        return warnings;
    }

    /** Returns a warning for each new node that owns much less than the mean of its rack. A replacement has no choice. */
    private static List<String> smallJoiners(Topology before, Topology after) {
        var warnings = new ArrayList<String>();
        var ring = after.ring();
        var shares = after.ownership();
        var means = shares.entrySet().stream()
                .collect(Collectors.groupingBy(
                        share -> ring.location(share.getKey()),
                        LinkedHashMap::new,
                        Collectors.averagingDouble(Map.Entry::getValue)));
        shares.forEach((node, share) -> {
            double mean = means.getOrDefault(ring.location(node), 0.0);
            if (share * FAR_FROM_MEAN < mean
                    && !before.ring().isMember(node)
                    && before.ring().holder(ring.tokensOf(node).get(0)) == null) {
                warnings.add(node + " will own " + Amounts.percentage(share) + ", but the mean of its rack is "
                        + Amounts.percentage(mean) + ": choose other tokens");
            }
        });
        return warnings;
    }

    /** Returns a note for each datacenter whose racks differ in size. */
    public static List<String> unevenRacks(Topology topology) {
        return topology.ring().datacenters().stream()
                .filter(datacenter -> rackAwareFactor(topology, datacenter) > 1)
                .filter(datacenter ->
                        racks(topology, datacenter).values().stream().distinct().count() > 1)
                .map(datacenter -> "the racks of " + datacenter + " end with " + racks(topology, datacenter)
                        + " nodes: nodes in smaller racks hold more")
                .toList();
    }

    private static int rackAwareFactor(Topology topology, String datacenter) {
        return topology.userKeyspaces().stream()
                .map(Keyspace::replication)
                .filter(NetworkTopologyStrategy.class::isInstance)
                .mapToInt(strategy -> strategy.replicationFactor(datacenter))
                .max()
                .orElse(0);
    }

    private static SortedMap<String, Integer> racks(Topology topology, String datacenter) {
        var racks = new TreeMap<String, Integer>();
        topology.nodesIn(datacenter)
                .forEach(node -> racks.merge(topology.ring().location(node).rack(), 1, Integer::sum));
        return racks;
    }
}
