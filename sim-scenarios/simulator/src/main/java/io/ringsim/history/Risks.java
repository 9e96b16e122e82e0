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
import io.ringsim.operation.Alter;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Replace;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.MovementWarning.DownReceiver;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.storage.sized.Compaction;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.Collections;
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
    private static final double SHARE_GROWTH_FACTOR = 1.3;

    /** A new node causes a warning if the mean share of its rack exceeds its own share by this factor. */
    private static final double SMALL_JOINER_FACTOR = 1.5;

    /** A smaller increase of the skew between racks is ignored. */
    private static final double RACK_SKEW_TOLERANCE = 0.01;

    /**
     * The share of a table's size that compaction needs as free space, unless the compaction is size-tiered.
     * Size-tiered compaction may rewrite the whole table at once.
     */
    private static final double INCREMENTAL_HEADROOM = 0.2;

    static final String MORE_SPACE = "free some space, or use larger disks";
    static final String LIST_SSTABLES =
            "to know, give the *-Data.db sizes (sstables or max_sstable_size, or --with a listing)";
    private static final String REPAIR = "run repair afterwards";
    private static final String RESTORE = "load a snapshot if rows are missing";

    private Risks() {}

    /** Returns the risks of some operations and, if all of them have completed, the risks of the resulting topology. */
    public static List<Warning> of(List<OperationFacts> operations, Topology before, Topology after) {
        var warnings = new ArrayList<Warning>();
        for (var facts : operations) {
            var prefix = operations.size() > 1 ? facts.operation().label() + ": " : "";
            facts.risks().forEach(risk -> warnings.add(risk.withPrefix(prefix)));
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
        boolean needsRepair = operation.hasRequestType(Alter.class) && operation.hasEffect(Effect.SKIPS_STREAMING);
        var texts = operation.warnings().stream()
                .map(text -> needsRepair ? DownReceiver.forRepair(text) : text)
                .distinct()
                .toList();
        var warnings = new ArrayList<>(numberedWarnings(OPERATION, operation.label(), texts, node));
        if (!(operation.outcome().orElse(null) instanceof Operation.Completed completed)) {
            warnings.addAll(ofFailure(operation, ring));
            return warnings;
        }

        warnings.addAll(ofRangeMovement(operation, after, ring));
        if (operation.hasRequestType(Rebuild.class) && !isReplica(after, node)) {
            var remedy = "add its datacenter to the keyspace's replication first";
            warnings.add(Warning.of(OPERATION, node + " replicates nothing", remedy, node)
                    .withSubject(operation.name()));
        }
        ofMissingData(completed, operation.hasRequestType(Repair.class) ? RESTORE : REPAIR)
                .ifPresent(warnings::add);

        var missingReplicas = new ArrayList<>(after.missingReplicas());
        missingReplicas.removeAll(before.missingReplicas());
        warnings.addAll(numberedWarnings(TOO_FEW_REPLICAS, operation.label(), missingReplicas));

        var receivers = operation.progress().transfers().stream()
                .map(Transfer::to)
                .distinct()
                .sorted()
                .toList();
        for (var receiver : receivers) {
            ofCompaction(ring, ring.node(receiver)).ifPresent(warnings::add);
        }
        return warnings;
    }

    /** Returns the warnings that a bootstrap or a replacement may leave replicas without some writes. */
    private static List<Warning> ofRangeMovement(TrackedOperation operation, Topology after, RingInspector ring) {
        var warnings = new ArrayList<Warning>();
        var settings = ring.settings().operations();
        if (operation.hasRequestType(Bootstrap.class) && !settings.consistentRangeMovement()) {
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
        if (isInOtherRack && rackAwareReplicationFactor(after, datacenter) > 1) {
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

    private static Optional<Warning> ofMissingData(Operation.Completed completed, String remedy) {
        var missingData = completed.missing().stream()
                .filter(data -> !Topology.isSystem(data.keyspace()))
                .toList();
        if (missingData.isEmpty()) {
            return Optional.empty();
        }
        var replicas = missingData.stream().map(MissingData::replica).distinct().toList();
        var message = LoadCheck.names(replicas) + " will lack data, because "
                + missingData.stream().map(MissingData::reason).distinct().collect(Collectors.joining(", or because "));
        return Optional.of(new Warning(
                MISSING_DATA, /* subject= */ "", replicas, /* severity= */ replicas.size(), message, remedy));
    }

    /**
     * Returns the warning that other SSTable sizes could raise the peak disk use above a bound.
     *
     * @param top the highest peak with any SSTable sizes, formatted for display
     * @param bound the formatted bound that this peak exceeds
     */
    public static Warning uncertainPeak(String top, String bound) {
        return Warning.of(
                        WarningKind.UNCERTAIN_PEAK,
                        "with other SSTable sizes, the space needed could reach " + top,
                        LIST_SSTABLES)
                .withSubject(bound);
    }

    /**
     * Returns one warning for each message. Warnings with the same kind and subject would be merged, so each subject
     * gets a number.
     */
    public static List<Warning> numberedWarnings(
            WarningKind kind, String subject, List<String> messages, NodeId... nodes) {
        var warnings = new ArrayList<Warning>();
        for (var message : messages) {
            warnings.add(Warning.of(kind, message, /* remedy= */ "", nodes)
                    .withSubject(subject + " #" + (warnings.size() + 1)));
        }
        return warnings;
    }

    private static List<Warning> ofFailure(TrackedOperation operation, RingInspector ring) {
        if (!operation.isDone() && operation.hasRequestType(RemoveNode.class)) {
            var message = "a removal waits for each receiver until nodetool removenode force is run";
            return List.of(Warning.of(OPERATION, message, /* remedy= */ "", operation.node())
                    .withSubject(operation.name()));
        }
        var warnings = new ArrayList<Warning>();
        for (var session : operation.outcome().map(Operation.Outcome::sessions).orElse(List.of())) {
            if (session.cause() == RangeStreamer.FailureCause.NO_SPACE) {
                warnings.add(ofNoSpace(operation, session.atFault().get(0), ring));
            }
        }
        return Collections.unmodifiableList(warnings);
    }

    /** Returns the warning for a node that ran out of space during a stream session. */
    private static Warning ofNoSpace(TrackedOperation operation, NodeId full, RingInspector ring) {
        long bytesToPeer = operation.progress().totalBytesTo(full);
        long neededBytes = bytesToPeer > 0 ? bytesToPeer : operation.progress().totalBytes();
        var receiver = ring.node(full);
        var message = receiver.id() + " has no room for the " + Amounts.bytes(neededBytes) + " that it must receive"
                + receiver.capacity()
                        .map(bytes -> ", on a disk of " + Amounts.bytes(bytes))
                        .orElse("");
        return Warning.of(NO_SPACE, message, MORE_SPACE, receiver.id()).withSeverity((double) neededBytes);
    }

    /** Returns a warning if a node has too little free space to compact its largest table. */
    private static Optional<Warning> ofCompaction(RingInspector ring, NodeInspector node) {
        long neededBytes = 0;
        for (var table : ring.design().tables()) {
            long bytes = node.sizedDisk().store().table(table.id()).bytes();
            boolean isSizeTiered = table.shape().compaction() == Compaction.SIZE_TIERED;
            neededBytes = Math.max(neededBytes, isSizeTiered ? bytes : Math.round(bytes * INCREMENTAL_HEADROOM));
        }
        long freeBytes = node.capacity().orElse(Long.MAX_VALUE)
                - node.sizedDisk().usage().data();
        if (neededBytes <= freeBytes) {
            return Optional.empty();
        }

        boolean isMajor =
                ring.design().tables().stream().anyMatch(table -> table.shape().compaction() == Compaction.SIZE_TIERED);
        var message = node.id() + " is left with " + Amounts.bytes(freeBytes) + " free, but "
                + (isMajor ? "a major compaction" : "compaction") + " may need " + Amounts.bytes(neededBytes);
        return Optional.of(Warning.of(COMPACTION_SPACE, message, MORE_SPACE, node.id())
                .withSeverity((double) (neededBytes - freeBytes)));
    }

    /**
     * Returns a warning for each keyspace and quorum level that tolerates no further failure in a degraded topology.
     */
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
            warnings.addAll(numberedWarnings(LOW_AVAILABILITY, keyspace.keyspace(), messages.toList()));
        }
        return Collections.unmodifiableList(warnings);
    }

    /** Returns warnings if the skew between racks has grown, or if the largest share of a keyspace has grown much. */
    private static List<Warning> ofBalance(Topology before, Topology after) {
        var warnings = new ArrayList<Warning>();
        if (after.rackSkew() > before.rackSkew() + RACK_SKEW_TOLERANCE) {
            for (var keyspace : after.userKeyspaces()) {
                numberedWarnings(IMBALANCE, keyspace.name(), Balance.imbalances(keyspace, after.ring()))
                        .forEach(warning -> warnings.add(warning.withSeverity(after.rackSkew())));
            }
        }
        var oldBalances = before.balance().stream().collect(Collectors.groupingBy(Balance::keyspace));
        for (var balance : after.balance()) {
            for (var oldBalance : oldBalances.getOrDefault(balance.keyspace(), List.of())) {
                ofGrownShare(oldBalance, balance).ifPresent(warnings::add);
            }
        }
        return warnings;
    }

    /** Returns a warning if two balances of a keyspace are of the same datacenter, and the largest share has grown much. */
    private static Optional<Warning> ofGrownShare(Balance before, Balance after) {
        if (!before.datacenter().equals(after.datacenter()) || !hasLargestShareGrown(before, after)) {
            return Optional.empty();
        }
        var subject = after.keyspace() + " in " + after.datacenter();
        var message = "the largest share of " + subject + " grows from " + Amounts.percentage(before.max()) + " to "
                + Amounts.percentage(after.max()) + "; the mean is " + Amounts.percentage(after.mean());
        return Optional.of(new Warning(IMBALANCE, subject, List.of(), after.skew(), message, /* remedy= */ ""));
    }

    private static boolean hasLargestShareGrown(Balance before, Balance after) {
        return after.max() > before.max() * SHARE_GROWTH_FACTOR && after.skew() > before.skew() * SHARE_GROWTH_FACTOR;
    }

    /** Returns a warning for each new rack, and for each datacenter that has several racks but fewer than replicas. */
    private static List<Warning> ofRacks(Topology before, Topology after) {
        var messages = new ArrayList<String>();
        for (String datacenter : after.ring().datacenters()) {
            var oldRacks = nodesPerRack(before, datacenter).keySet();
            var racks = nodesPerRack(after, datacenter).keySet();
            for (var rack : racks) {
                if (!oldRacks.isEmpty() && !oldRacks.contains(rack)) {
                    messages.add(rack + " is a new rack; " + datacenter + " has " + String.join(", ", oldRacks));
                }
            }

            int rackCount = racks.size();
            int replicationFactor = rackAwareReplicationFactor(after, datacenter);
            if (rackCount > 1 && rackCount < replicationFactor) {
                messages.add(datacenter + " has " + rackCount + " racks for " + replicationFactor
                        + " replicas: at least one rack holds several replicas of a range");
            }
        }
        return numberedWarnings(RACKS, "racks", messages);
    }

    /**
     * Returns a warning for each new node that owns much less than the mean of its rack. A replacement gets no warning,
     * because it cannot choose its tokens.
     */
    private static List<Warning> ofSmallJoiners(Topology before, Topology after) {
        var warnings = new ArrayList<Warning>();
        var ring = after.ring();
        var shares = after.ownership();
        var meanSharesByRack = shares.entrySet().stream()
                .collect(Collectors.groupingBy(
                        share -> ring.location(share.getKey()),
                        LinkedHashMap::new,
                        Collectors.averagingDouble(Map.Entry::getValue)));
        for (var entry : shares.entrySet()) {
            var node = entry.getKey();
            double share = entry.getValue();
            double mean = meanSharesByRack.getOrDefault(ring.location(node), 0.0);
            if (share * SMALL_JOINER_FACTOR < mean && hasJoinedWithNewTokens(node, before, after)) {
                var message = node + " will own " + Amounts.percentage(share) + ", but the mean of its rack is "
                        + Amounts.percentage(mean);
                warnings.add(Warning.of(IMBALANCE, message, "choose other tokens", node)
                        .withSeverity(1 - share / mean));
            }
        }
        return warnings;
    }

    private static boolean hasJoinedWithNewTokens(NodeId node, Topology before, Topology after) {
        return !before.ring().isMember(node)
                && before.ring().holder(after.ring().tokensOf(node).get(0)) == null;
    }

    /** Returns a note for each datacenter whose racks differ in size. */
    public static List<String> unevenRacks(Topology topology) {
        return topology.ring().datacenters().stream()
                .filter(datacenter -> rackAwareReplicationFactor(topology, datacenter) > 1)
                .filter(datacenter -> nodesPerRack(topology, datacenter).values().stream()
                                .distinct()
                                .count()
                        > 1)
                .map(datacenter -> "the racks of " + datacenter + " end with " + nodesPerRack(topology, datacenter)
                        + " nodes: nodes in smaller racks hold more")
                .toList();
    }

    /** Returns the highest replication factor in a datacenter among the keyspaces that spread their replicas over racks. */
    private static int rackAwareReplicationFactor(Topology topology, String datacenter) {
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
