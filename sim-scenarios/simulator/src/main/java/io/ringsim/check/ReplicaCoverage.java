package io.ringsim.check;

import io.ringsim.balance.Topology;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.RefillRules;
import io.ringsim.history.RunHistory;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.storage.Coverage;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Compares the data on each member's disk with the token ranges that the member replicates. */
final class ReplicaCoverage {
    private ReplicaCoverage() {}

    /** Implements {@link RingInvariants#onlyReplicasHoldData}. */
    static CheckResult onlyReplicasHoldData(RingInspector ring) {
        return checkEveryReplica(
                ring, node -> true, (locator, node, owned) -> locator.findForeignData(node, owned, key -> true));
    }

    /** Implements {@link RingInvariants#replicasHoldTheirRanges(RingInspector, Optional)}. */
    static CheckResult replicasHoldTheirRanges(RingInspector ring, Optional<RunHistory> history) {
        // A ring without a running member serves no range. The other checks are skipped in that case, so this one must
        // fail.
        if (RingInvariants.referenceView(ring).isEmpty()) {
            return CheckResult.of(
                    /* examined= */ 0, List.of(Violation.of(ViolationKind.NO_MEMBER_RUNNING, "no member is running")));
        }
        var tally = new CheckTally();
        // This check adds its findings to the tally instead of returning them, because each may have an exemption.
        DataLocator.DiskCheck tallyMissingData = (locator, node, owned) -> {
            locator.findMissingData(node, owned)
                    .ifPresent(violation -> tally.add(violation, exemptionOfMissingData(locator, node, history)));
            return Optional.empty();
        };
        tally.add(checkEveryReplica(ring, node -> !ring.node(node).hasLostDisk(), tallyMissingData));
        ring.nodes().stream()
                .filter(node -> node.hasLostDisk() && node.isMember())
                .forEach(node -> tally.skip(node + " lost its disk, and was neither replaced nor removed"));
        return tally.result();
    }

    private static Optional<Exemption> exemptionOfMissingData(
            DataLocator locator, NodeId node, Optional<RunHistory> history) {
        var formerRanges = Coverage.of(locator.initialReplication().rangesOf(locator.members(), node));
        boolean lacksOnlyNewRanges = locator.findMissingData(node, formerRanges).isEmpty();
        var keyspace = new Keyspace(locator.table().keyspace(), locator.replication());
        return RefillRules.excuseMissingRanges(locator.ring(), node, lacksOnlyNewRanges)
                .or(() -> history.flatMap(run ->
                        RefillRules.excuseLostRanges(run, keyspace, locator.members(), node, locator::lacksData)));
    }

    /** Implements {@link RingInvariants#lacksData}. */
    static boolean lacksData(RingInspector ring, Topology topology) {
        Predicate<NodeId> hasDisk = node -> !ring.node(node).hasLostDisk();
        return !RingInvariants.holds(
                checkEveryReplica(ring, topology.ring(), topology.keyspaces(), hasDisk, DataLocator::findMissingData));
    }

    /** Applies a check to the replicas of the {@linkplain RingInvariants#referenceView reference view}. */
    private static CheckResult checkEveryReplica(
            RingInspector ring, Predicate<NodeId> isChecked, DataLocator.DiskCheck check) {
        return RingInvariants.referenceView(ring)
                .map(view -> checkEveryReplica(ring, view.ring(), ring.keyspaces(), isChecked, check))
                .orElseGet(RingInvariants::noRunningMember);
    }

    /**
     * Applies a check to each non-empty table on each member for which {@code isChecked} holds. The tables of a node with
     * a damaged disk are checked too, but are reported as skipped instead of examined.
     */
    private static CheckResult checkEveryReplica(
            RingInspector ring,
            TokenRing members,
            List<Keyspace> keyspaces,
            Predicate<NodeId> isChecked,
            DataLocator.DiskCheck check) {
        var tally = new CheckTally();
        var tablesWithData = ring.design().tablesWithData();
        var damage = new HashMap<NodeId, Optional<String>>();
        for (var keyspace : keyspaces) {
            var tables = tablesWithData.getOrDefault(keyspace.name(), List.of());
            var ranges = PlacementCheck.rangesByNode(keyspace, members);
            for (var node : members.nodes().stream().filter(isChecked).toList()) {
                var owned = Coverage.of(ranges.getOrDefault(node, List.of()));

                tables.forEach(table -> check.findViolation(
                                new DataLocator(ring, members, keyspace.replication(), table), node, owned)
                        .ifPresent(tally::addViolation));
                if (damage.computeIfAbsent(node, any -> ring.damageOf(ring.node(node)))
                        .isPresent()) {
                    tally.skip(node + " has a corrupt table");
                } else {
                    tally.addExamined(tables.size());
                }
            }
        }
        return tally.result();
    }
}
