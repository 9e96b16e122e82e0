package io.ringsim.history;

import static io.ringsim.verdict.WarningKind.COMPACTION_SPACE;
import static io.ringsim.verdict.WarningKind.IMBALANCE;
import static io.ringsim.verdict.WarningKind.LOW_AVAILABILITY;
import static io.ringsim.verdict.WarningKind.MISSING_DATA;
import static io.ringsim.verdict.WarningKind.NO_SPACE;
import static io.ringsim.verdict.WarningKind.OPERATION;
import static io.ringsim.verdict.WarningKind.RACKS;
import static io.ringsim.verdict.WarningKind.TOO_FEW_REPLICAS;
import static io.ringsim.verdict.WarningKind.UNSAFE_MOVEMENT;

import io.ringsim.balance.Balance;
import io.ringsim.balance.LoadCheck;
import io.ringsim.balance.Topology;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Replace;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.storage.sized.Compaction;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The warnings that an operator should read before starting a change. The summaries of a run and of a plan show them. */
public final class Risks {
    /** The factor by which the largest share of a keyspace, and its skew, must grow to cause a warning. */
    private static final double LARGE_SKEW = 1.3;

    /** A new node causes a warning if the mean share of its rack exceeds its own share by this factor. */
    private static final double FAR_FROM_MEAN = 1.5;

    /** A smaller increase of the skew between racks is ignored. */
    private static final double RACK_SKEW_TOLERANCE = 0.01;

    /** Size-tiered compaction may rewrite a whole table at once. Other strategies are given this share of a table. */
    private static final double INCREMENTAL_HEADROOM = 0.2;

    static final String MORE_SPACE = "free some space, or add nodes first";
    static final String LIST_SSTABLES =
            "to know, give the sizes of the *-Data.db files (sstables: [...] in a scenario, or --with a listing)";
    private static final String REPAIR = "run repair afterwards";

    private Risks() {}

    /** Returns the risks of some operations, and of the topology that they lead to if none has failed. */
    public static List<Warning> of(List<OperationFacts> operations, Topology before, Topology after) {
        var warnings = new ArrayList<Warning>();
        for (var facts : operations) {
            var prefix = operations.size() > 1 ? facts.operation().label() + ": " : "";
            facts.risks().forEach(risk -> warnings.add(risk.prefixed(prefix)));
        }
        if (!before.equals(after)
                && operations.stream().allMatch(facts -> facts.operation().isCompleted())) {
            // Imbalance between the steps of a change is no risk.
            warnings.addAll(ofAvailability(after));
            warnings.addAll(ofBalance(before, after));
            warnings.addAll(ofSmallJoiners(before, after));
            warnings.addAll(ofRacks(before, after));
        }
        return warnings;
    }

    /** Returns the risks of an operation that has completed, or the causes and remedies of one that has not. */
    static List<Warning> ofOperation(TrackedOperation operation, Topology before, Topology after, RingInspector ring) {
        var node = operation.node();
        var warnings = new ArrayList<>(separate(
                OPERATION,
                operation.label(),
                operation.warnings().stream().distinct().toList(),
                node));
        if (!(operation.outcome().orElse(null) instanceof Operation.Completed completed)) {
            warnings.addAll(ofFailure(operation, ring));
            return warnings;
        }

        warnings.addAll(ofRangeMovement(operation, after, ring));
        if (operation.is(Rebuild.class) && !isReplica(after, node)) {
            var remedy = "add its datacenter to the keyspace's replication first";
            warnings.add(Warning.of(OPERATION, node + " replicates nothing", remedy, node)
                    .withSubject(operation.name()));
        }
        ofMissingData(completed).ifPresent(warnings::add);

        var missingReplicas = new ArrayList<>(after.missingReplicas());
        missingReplicas.removeAll(before.missingReplicas());
        warnings.addAll(separate(TOO_FEW_REPLICAS, operation.label(), missingReplicas));

        var receivers = operation.progress().transfers().stream()
                .map(Transfer::to)
                .distinct()
                .sorted();
        receivers.forEach(receiver -> ofCompaction(ring, ring.node(receiver)).ifPresent(warnings::add));
        return warnings;
    }

    /** Returns the warnings that a bootstrap or a replacement may leave replicas without some writes. */
    private static List<Warning> ofRangeMovement(TrackedOperation operation, Topology after, RingInspector ring) {
        var warnings = new ArrayList<Warning>();
        var settings = ring.settings().operations();
        if (operation.is(Bootstrap.class) && !settings.consistentRangeMovement()) {
            var message =
                    "without consistent range movement, the new replica may miss writes that only the node losing the range has";
            warnings.add(Warning.of(UNSAFE_MOVEMENT, message, REPAIR, operation.node()));
        }

        var replace = operation.request(Replace.class).orElse(null);
        if (replace == null || settings.rules().has(Improvement.REPLACEMENT_KEEPS_REPLICAS)) {
            return warnings;
        }
        var datacenter = replace.location().datacenter();
        boolean isInOtherRack =
                !replace.location().equals(ring.node(replace.replaced()).location());
        if (isInOtherRack && rackAwareFactor(after, datacenter) > 1) {
            var message = "the replacement is in another rack, so other nodes can gain ranges without a stream";
            var remedy = "repair all of " + datacenter + " afterwards";
            warnings.add(Warning.of(UNSAFE_MOVEMENT, message, remedy, operation.node())
                    .withSubject(datacenter));
        }
        return warnings;
    }

    private static boolean isReplica(Topology topology, NodeId node) {
        return topology.userKeyspaces().stream()
                .anyMatch(keyspace -> topology.replicasOf(keyspace.name()).contains(node));
    }

    private static Optional<Warning> ofMissingData(Operation.Completed completed) {
        var missingData = completed.missing().stream()
                .filter(data -> !Topology.isSystem(data.keyspace()))
                .toList();
        if (missingData.isEmpty()) {
            return Optional.empty();
        }
        var replicas = missingData.stream().map(MissingData::replica).distinct().toList();
        var message = LoadCheck.names(replicas) + " will lack data, because "
                + missingData.get(0).reason();
        return Optional.of(new Warning(MISSING_DATA, "", replicas, replicas.size(), message, REPAIR));
    }

    /** Returns the warning that the top of the range of the peak disk use exceeds a bound. */
    public static Warning uncertainPeak(String top, String bound) {
        return Warning.of(
                        WarningKind.UNCERTAIN_PEAK,
                        "with other SSTable sizes, compaction could take a disk to " + top,
                        LIST_SSTABLES)
                .withSubject(bound);
    }

    /** Returns a warning for each text of another module. Their subjects are numbered, so that none hides another. */
    public static List<Warning> separate(WarningKind kind, String subject, List<String> messages, NodeId... nodes) {
        var warnings = new ArrayList<Warning>();
        for (var message : messages) {
            warnings.add(Warning.of(kind, message, "", nodes).withSubject(subject + " #" + (warnings.size() + 1)));
        }
        return warnings;
    }

    private static List<Warning> ofFailure(TrackedOperation operation, RingInspector ring) {
        if (!operation.isDone() && operation.is(RemoveNode.class)) {
            var message = "a removal waits for each receiver until nodetool removenode force is run";
            return List.of(Warning.of(OPERATION, message, "", operation.node()).withSubject(operation.name()));
        }
        var warnings = new ArrayList<Warning>();
        for (var session : operation.outcome().map(Operation.Outcome::sessions).orElse(List.of())) {
            if (session.cause() == RangeStreamer.FailureCause.NO_SPACE) {
                long sent = operation.progress().totalTo(session.peer());
                long needed = sent > 0 ? sent : operation.progress().total();
                var receiver = ring.node(sent > 0 ? session.peer() : operation.node());
                var message = receiver.id() + " has no room for the " + Amounts.bytes(needed) + " that it must receive"
                        + receiver.capacity()
                                .map(bytes -> ", on a disk of " + Amounts.bytes(bytes))
                                .orElse("");
                warnings.add(
                        Warning.of(NO_SPACE, message, MORE_SPACE, receiver.id()).withSeverity((double) needed));
            }
        }
        return warnings;
    }

    /** Returns a warning if a node has too little free space to compact its largest table. */
    private static Optional<Warning> ofCompaction(RingInspector ring, NodeInspector node) {
        long needed = 0;
        for (var table : ring.design().tables()) {
            long bytes = node.sizedDisk().store().table(table.id()).bytes();
            boolean isSizeTiered = table.shape().compaction() == Compaction.SIZE_TIERED;
            needed = Math.max(needed, isSizeTiered ? bytes : Math.round(bytes * INCREMENTAL_HEADROOM));
        }
        long free = node.capacity().orElse(Long.MAX_VALUE)
                - node.sizedDisk().usage().data();
        if (needed <= free) {
            return Optional.empty();
        }

        boolean isMajor =
                ring.design().tables().stream().anyMatch(table -> table.shape().compaction() == Compaction.SIZE_TIERED);
        var message = node.id() + " is left with " + Amounts.bytes(free) + " free, but "
                + (isMajor ? "a major compaction" : "compaction") + " may need " + Amounts.bytes(needed);
        return Optional.of(
                Warning.of(COMPACTION_SPACE, message, MORE_SPACE, node.id()).withSeverity((double) (needed - free)));
    }

    private static List<Warning> ofAvailability(Topology after) {
        if (!after.isDegraded()) {
            return List.of();
        }
        var warnings = new ArrayList<Warning>();
        for (var keyspace : after.availability()) {
            var messages = keyspace.levels().stream()
                    .filter(level ->
                            level.level() == ConsistencyLevel.QUORUM || level.level() == ConsistencyLevel.LOCAL_QUORUM)
                    .filter(level -> level.tolerates() == 0)
                    .map(level -> keyspace.keyspace() + " afterwards: " + level.describe());
            warnings.addAll(separate(LOW_AVAILABILITY, keyspace.keyspace(), messages.toList()));
        }
        return warnings;
    }

    private static List<Warning> ofBalance(Topology before, Topology after) {
        var warnings = new ArrayList<Warning>();
        if (after.rackSkew() > before.rackSkew() + RACK_SKEW_TOLERANCE) {
            for (var keyspace : after.userKeyspaces()) {
                separate(IMBALANCE, keyspace.name(), Balance.imbalances(keyspace, after.ring()))
                        .forEach(warning -> warnings.add(warning.withSeverity(after.rackSkew())));
            }
        }
        var oldBalances = before.balance();
        for (Balance balance : after.balance()) {
            var subject = balance.keyspace() + " in " + balance.datacenter();
            oldBalances.stream()
                    .filter(old -> old.keyspace().equals(balance.keyspace())
                            && old.datacenter().equals(balance.datacenter()))
                    .filter(old -> balance.max() > old.max() * LARGE_SKEW && balance.skew() > old.skew() * LARGE_SKEW)
                    .map(old -> "the largest share of " + subject + " grows from " + Amounts.percentage(old.max())
                            + " to " + Amounts.percentage(balance.max()) + "; the mean is "
                            + Amounts.percentage(balance.mean()))
                    .forEach(message ->
                            warnings.add(new Warning(IMBALANCE, subject, List.of(), balance.skew(), message, "")));
        }
        return warnings;
    }

    private static List<Warning> ofRacks(Topology before, Topology after) {
        var messages = new ArrayList<String>();
        for (String datacenter : after.ring().datacenters()) {
            var old = nodesPerRack(before, datacenter).keySet();
            nodesPerRack(after, datacenter).keySet().stream()
                    .filter(rack -> !old.isEmpty() && !old.contains(rack))
                    .forEach(rack ->
                            messages.add(rack + " is a new rack; " + datacenter + " has " + String.join(", ", old)));
            int rackCount = nodesPerRack(after, datacenter).size();
            int factor = rackAwareFactor(after, datacenter);
            if (rackCount > 1 && rackCount < factor) {
                messages.add(datacenter + " has " + rackCount + " racks for " + factor
                        + " replicas: at least one rack holds several replicas of a range");
            }
        }
        return separate(RACKS, "racks", messages);
    }

    /** Returns a warning for each new node that owns much less than the mean of its rack. A replacement has no choice. */
    private static List<Warning> ofSmallJoiners(Topology before, Topology after) {
        var warnings = new ArrayList<Warning>();
        var ring = after.ring();
        var shares = after.ownership();
        var means = shares.entrySet().stream()
                .collect(Collectors.groupingBy(
                        share -> ring.location(share.getKey()),
                        LinkedHashMap::new,
                        Collectors.averagingDouble(Map.Entry::getValue)));
        shares.forEach((node, share) -> {
            double mean = means.getOrDefault(ring.location(node), 0.0);
            if (share * FAR_FROM_MEAN < mean && hasJoinedWithNewTokens(node, before, after)) {
                var message = node + " will own " + Amounts.percentage(share) + ", but the mean of its rack is "
                        + Amounts.percentage(mean);
                warnings.add(Warning.of(IMBALANCE, message, "choose other tokens", node)
                        .withSeverity(1 - share / mean));
            }
        });
        return warnings;
    }

    private static boolean hasJoinedWithNewTokens(NodeId node, Topology before, Topology after) {
        return !before.ring().isMember(node)
                && before.ring().holder(after.ring().tokensOf(node).get(0)) == null;
    }

    /** Returns a note for each datacenter whose racks differ in size. */
    public static List<String> unevenRacks(Topology topology) {
        return topology.ring().datacenters().stream()
                .filter(datacenter -> rackAwareFactor(topology, datacenter) > 1)
                .filter(datacenter -> nodesPerRack(topology, datacenter).values().stream()
                                .distinct()
                                .count()
                        > 1)
                .map(datacenter -> "the racks of " + datacenter + " end with " + nodesPerRack(topology, datacenter)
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

    private static SortedMap<String, Integer> nodesPerRack(Topology topology, String datacenter) {
        var nodesPerRack = new TreeMap<String, Integer>();
        topology.nodesIn(datacenter)
                .forEach(node ->
                        nodesPerRack.merge(topology.ring().location(node).rack(), 1, Integer::sum));
        return nodesPerRack;
    }
}
