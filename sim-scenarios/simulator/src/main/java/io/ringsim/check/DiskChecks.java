package io.ringsim.check;

import io.ringsim.check.exemption.DiskRules;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.data.Key;
import io.ringsim.data.TableId;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.hardware.TableRows;
import io.ringsim.history.RunHistory;
import io.ringsim.history.RunLog;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Cleanup;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.Coverage;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Checks the disks of a ring, node by node: after cleanups, for corrupt files, and for incomplete indexes. */
public record DiskChecks(RingInspector ring, RunLog log, InvariantChecks invariants) {

    /**
     * Checks the members that were cleaned up after the last range movement.
     *
     * @param faultFreeSince the time since which no fault has been active; zero if there was none
     */
    public void checkCleanups(RunHistory history, Optional<Duration> faultFreeSince) {
        var lastMoveEnd = ring.operations().stream()
                .filter(operation -> operation.hasBegun() && operation.movesRanges())
                .map(operation -> operation.endedAt().orElseGet(ring::now))
                .max(Duration::compareTo);
        // Each cleaned node is mapped to the reason, if any, why it may have foreign data nevertheless.
        var cleanedNodes = new LinkedHashMap<NodeInspector, Optional<Exemption>>();
        var lastRequest = history.lastRequestEnd();
        for (var node : ring.nodes()) {
            var cleanupStart = lastCleanupStart(node.id());
            boolean isMember = node.mode() == Mode.NORMAL && node.isPresent();
            if (cleanupStart.isEmpty() || !isMember) {
                continue;
            }
            boolean hasMovedSince = lastMoveEnd
                    .filter(end -> end.compareTo(cleanupStart.get()) >= 0)
                    .isPresent();
            if (!hasMovedSince) {
                cleanedNodes.put(
                        node,
                        lastMoveEnd.flatMap(end ->
                                rules().excuseEarlyCleanup(cleanupStart.get(), lastRequest, end, faultFreeSince)));
            }
        }
        invariants.report(Check.ONLY_REPLICAS_HOLD_DATA, checkCleanedNodes(cleanedNodes));
    }

    private CheckResult checkCleanedNodes(Map<NodeInspector, Optional<Exemption>> cleanedNodes) {
        var tally = new CheckTally();
        if (cleanedNodes.isEmpty()) {
            return tally.result();
        }
        var reference = RingInvariants.members(ring).stream()
                .filter(state -> state.mode() == Mode.NORMAL)
                .findFirst();
        if (reference.isEmpty()) {
            return RingInvariants.noRunningMember();
        }
        var declaredTables = ring.design().tablesByKeyspace();
        for (var keyspace : reference.get().keyspaces()) {
            checkKeyspace(
                    cleanedNodes,
                    keyspace,
                    declaredTables.getOrDefault(keyspace.name(), List.of()),
                    reference.get(),
                    tally);
        }
        return tally.result();
    }

    private void checkKeyspace(
            Map<NodeInspector, Optional<Exemption>> cleanedNodes,
            Keyspace keyspace,
            List<TableId> declaredTables,
            Node.State reference,
            CheckTally tally) {
        var tables = new TreeSet<>(declaredTables);
        reference
                .schema()
                .tables(keyspace.name())
                .forEach(table -> tables.add(table.metadata().id()));
        var ranges = PlacementCheck.rangesByNode(keyspace, reference.ring());
        for (var table : tables) {
            var locator = new DataLocator(ring, reference.ring(), keyspace.replication(), table);
            cleanedNodes.forEach((node, exemption) -> {
                var owned = Coverage.of(ranges.getOrDefault(node.id(), List.of()));
                tally.add(checkTable(locator, node, owned, exemption));
            });
        }
    }

    /**
     * Checks that a cleaned node has no data of a table outside its ranges. The node's exemption covers only client writes
     * that arrived after the cleanup. It does not cover the initial rows or size-only tables, which no client writes.
     */
    private CheckResult checkTable(
            DataLocator locator, NodeInspector node, Coverage owned, Optional<Exemption> exemption) {
        if (ring.damageOf(node).isPresent()) {
            return CheckResult.skipped(node + " has a corrupt table");
        }
        var initialKeys = node.disk() instanceof RowsNodeDisk rows
                ? rows.initialRows(locator.table()).map(TableRows::keys).orElse(List.of())
                : List.<Key>of();

        var tally = new CheckTally().addExamined(1);
        var foreignData = locator.findForeignData(node.id(), owned, key -> true);
        if (foreignData.isPresent()) {
            var foreignInitialData =
                    locator.findForeignData(node.id(), owned, key -> Collections.binarySearch(initialKeys, key) >= 0);
            foreignInitialData.ifPresentOrElse(tally::addViolation, () -> tally.add(foreignData.get(), exemption));
        }
        return tally.result();
    }

    private DiskRules rules() {
        return new DiskRules(ring, log.faults());
    }

    private Optional<Duration> lastCleanupStart(NodeId node) {
        return ring.operations().stream()
                .filter(operation -> operation.hasRequestType(Cleanup.class)
                        && operation.node().equals(node))
                .filter(TrackedOperation::isCompleted)
                .map(TrackedOperation::startedAt)
                .max(Duration::compareTo);
    }

    /** Checks that only the nodes whose files a fault damaged, and nodes that streamed from them, have corrupt files. */
    public void checkFiles() {
        if (!ring.storesRows()) {
            return;
        }
        var tally = new CheckTally();
        for (var node : ring.nodes()) {
            var damage = ring.damageOf(node)
                    .map(problem -> Violation.of(
                            ViolationKind.FILE_CORRUPT, node + " has a corrupt file: " + problem, node.id()));
            var exemption = rules().excuseCorruptFile(node.id());
            damage.ifPresent(violation -> tally.add(violation, exemption));
            if (damage.isEmpty() && exemption.isPresent()) {
                tally.skip(exemption.get().evidence());
            }
            tally.addExamined(exemption.isEmpty() ? 1 : 0);
        }
        invariants.report(Check.FILES_ARE_INTACT, tally.result());
    }

    /** Checks the indexes of each running node. The disks are read directly, because a QUORUM query would hide a gap on one replica. */
    public void checkIndexes() {
        if (ring.storesRows()) {
            ring.nodes().forEach(node -> ring.peekState(node).ifPresent(state -> checkIndexes(node, state)));
        }
    }

    private void checkIndexes(NodeInspector node, Node.State state) {
        var members = state.knowledge().view().ring();
        for (var keyspace : state.schema().keyspaces()) {
            for (var table : state.schema().tables(keyspace.keyspace().name())) {
                if (!table.indexes().isEmpty()) {
                    var locator = new DataLocator(
                            ring,
                            members,
                            keyspace.keyspace().replication(),
                            table.metadata().id());
                    invariants.reportAlways(Check.INDEXES_ARE_COMPLETE, checkTableIndexes(node, locator));
                }
            }
        }
    }

    private CheckResult checkTableIndexes(NodeInspector node, DataLocator locator) {
        var violation = DiskContents.findUnindexed(
                        node.disk(), locator.table(), ring.design().partitioner())
                .map(gap -> Violation.of(ViolationKind.INDEX_INCOMPLETE, node.id() + " " + gap.text(), node.id())
                        .withLocation(locator.locate(gap.key().orElseThrow())));
        return CheckResult.of(/* examined= */ 1, violation.stream().toList());
    }
}
