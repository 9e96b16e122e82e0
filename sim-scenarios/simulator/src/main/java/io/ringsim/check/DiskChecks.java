package io.ringsim.check;

import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.history.RunLog;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Cleanup;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.Model;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckTally;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the disks of a ring, node by node: after cleanups, for corrupt files, and for incomplete indexes. */
public record DiskChecks(Model model, RunningRing ring, RunLog log, InvariantChecks invariants) {
    /** The time after a fault within which hints arrive and all nodes agree on the ring. */
    private static final Duration AFTER_FAULT = Duration.ofMinutes(1);

    /** The time after a range movement within which gossip has reported it to all nodes, if there is no fault. */
    private static final Duration AFTER_MOVE = Duration.ofSeconds(10);

    /**
     * Checks the members that were cleaned up after the last range movement.
     *
     * @param faultFreeSince the time since which no fault has been active; zero if there was none
     */
    public void checkCleanups(Optional<Duration> faultFreeSince) {
        var lastMove = ring.operations().stream()
                .filter(operation -> operation.isBegun() && operation.movesRanges())
                .map(operation -> operation.ended().orElseGet(ring::now))
                .max(Duration::compareTo);
        var settled = new ArrayList<NodeId>();
        var early = new ArrayList<NodeId>();
        for (var node : ring.nodes()) {
            lastCleanup(node.id())
                    .filter(start -> node.mode() == Mode.NORMAL
                            && lastMove.filter(end -> end.compareTo(start) >= 0).isEmpty())
                    .ifPresent(
                            start -> (isSettledAt(start, lastMove, faultFreeSince) ? settled : early).add(node.id()));
        }
        if (!settled.isEmpty()) {
            invariants.report(Check.ONLY_REPLICAS_HOLD_DATA, RingInvariants.onlyReplicasHoldData(ring, settled::contains));
        }
        if (!early.isEmpty()) {
            var reason =
                    "a cleanup ran while hints or " + (isRingFromGossip() ? "outdated ring views" : "writes in flight")
                            + " could still bring data of former ranges";
            var tally = new CheckTally().skip(reason);
            RingInvariants.problems(RingInvariants.onlyReplicasHoldData(ring, early::contains)).forEach(found -> tally.tolerate(found, reason));
            invariants.report(Check.ONLY_REPLICAS_HOLD_DATA, tally.result());
        }
    }

    private Optional<Duration> lastCleanup(NodeId node) {
        return ring.operations().stream()
                .filter(operation ->
                        operation.is(Cleanup.class) && operation.node().equals(node) && operation.isCompleted())
                .map(RingOperation::started)
                .max(Duration::compareTo);
    }

    private boolean isRingFromGossip() {
        return !model.tuning().operations().isTopologyLogged();
    }

    /** If the ring comes from the metadata log, only the writes that were in flight can follow a range movement. */
    private boolean isSettledAt(Duration time, Optional<Duration> lastMove, Optional<Duration> faultFreeSince) {
        var afterMove =
                isRingFromGossip() ? AFTER_MOVE : model.tuning().requests().writeRequestTimeout();
        return lastMove.isEmpty()
                || (lastMove.get().plus(afterMove).compareTo(time) <= 0
                        && faultFreeSince
                                .filter(since -> since.isZero()
                                        || since.plus(AFTER_FAULT).compareTo(time) <= 0)
                                .isPresent());
    }

    /** Checks that only the nodes whose files a fault damaged, and nodes that streamed from them, have corrupt files. */
    public void checkFiles() {
        if (!ring.storesRows()) {
            return;
        }
        var corrupted = log.faults().all().stream()
                .filter(fault -> fault.impact() == Impact.FILES)
                .flatMap(fault -> fault.target().nodes().stream())
                .toList();
        var tally = new CheckTally();
        for (var node : ring.nodes()) {
            var damage = node.disk()
                    .damage()
                    .map(problem -> Violation.of(
                            ViolationKind.FILE_CORRUPT, node + " has a corrupt file: " + problem, node.id()));
            var cause = corruptSource(node.id(), corrupted).map(source -> "a fault corrupted files of " + source);
            cause.ifPresentOrElse(
                    reason -> damage.ifPresentOrElse(
                            found -> tally.tolerate(found.message(), reason), () -> tally.skip(reason)),
                    () -> damage.ifPresent(tally::violation));
            tally.examined(cause.isEmpty() ? 1 : 0);
        }
        invariants.report(Check.FILES_ARE_INTACT, tally.result());
    }

    /** Checks the indexes of each running node. A query at QUORUM would hide the gap in the index of one replica. */
    public void checkIndexes() {
        if (ring.storesRows()) {
            ring.nodes().forEach(node -> ring.peek(node).ifPresent(state -> checkIndexes(node, state)));
        }
    }

    private void checkIndexes(RingNode node, Node.State state) {
        var members = state.knowledge().view().ring();
        for (var keyspace : state.schema().keyspaces()) {
            for (var table : state.schema().tables(keyspace.keyspace().name())) {
                if (!table.indexes().isEmpty()) {
                    var id = table.metadata().id();
                    var tally = new CheckTally().examined(1);
                    DiskContents.unindexed(node.disk(), id, ring.design().partitioner()).ifPresent(gap -> {
                        var key = gap.key().orElseThrow();
                        var replicas = keyspace.keyspace().replication().replicas(members, key.token());
                        tally.violation(
                                Violation.of(ViolationKind.INDEX_INCOMPLETE, node.id() + " " + gap.text(), node.id())
                                        .at(DataLocation.of(id, key, members, replicas)));
                    });
                    invariants.reportAlways(Check.INDEXES_ARE_COMPLETE, tally.result());
                }
            }
        }
    }

    /** An SSTable that is streamed whole keeps its damage. */
    private Optional<NodeId> corruptSource(NodeId node, List<NodeId> corrupted) {
        return corrupted.contains(node)
                ? Optional.of(node)
                : ring.streams().entries().stream()
                        .filter(entry ->
                                entry.node().equals(node) && entry.result().bytesReceived() > 0)
                        .map(entry -> entry.result().peer())
                        .filter(corrupted::contains)
                        .findFirst();
    }
}
