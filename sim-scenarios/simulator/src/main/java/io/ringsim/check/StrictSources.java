package io.ringsim.check;

import io.ringsim.check.exemption.StreamRules;
import io.ringsim.node.Node;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Operation;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.TopologyRules;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks consistent range movement: a joining node must stream each range from the replica that loses the range. That
 * replica may be one of the two that acknowledged a QUORUM write, so streaming from the third would leave the write on
 * a single replica.
 *
 * <p>Every attempt of every bootstrap is judged by the joining node's ring view at its last step before streaming.
 */
public final class StrictSources implements RingObserver {
    /** The ring from which a joining node chose its sources. */
    private record SourcePlan(TokenRing ring, List<Keyspace> keyspaces) {}

    private final RingInspector ring;
    private final InvariantChecks invariants;
    private final boolean isStrict;
    private final SortedSet<NodeId> joinersAtNewStep = new TreeSet<>();
    private final SortedMap<NodeId, SourcePlan> plans = new TreeMap<>();
    private final SortedMap<NodeId, List<Transfer>> completedTransfers = new TreeMap<>();

    /**
     * Creates the check for a run.
     *
     * @param isStrict whether the ring uses consistent range movement
     */
    public StrictSources(RingInspector ring, InvariantChecks invariants, boolean isStrict) {
        this.ring = ring;
        this.invariants = invariants;
        this.isStrict = isStrict;
        if (!isStrict) {
            invariants.report(Check.SOURCES_ARE_STRICT, CheckResult.notApplicable("consistent range movement is off"));
        }
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (isStrict && event instanceof Node.OperationProgressed progress && progress.request() instanceof Bootstrap) {
            if (progress.event() instanceof Operation.Step) {
                joinersAtNewStep.add(progress.node());
            } else if (progress.event() instanceof Operation.Streaming streaming
                    && streaming.event() instanceof RangeStreamer.SessionEnded ended) {
                completedTransfers
                        .computeIfAbsent(progress.node(), any -> new ArrayList<>())
                        .addAll(ended.result().done());
            }
        }
    }

    /**
     * Handles the joining nodes that have reached a new step. For each, first checks the transfers since its previous step
     * against the previous plan, and then records its current ring view as the plan for the following transfers.
     *
     * @param deliverPending lets the nodes process their pending messages. A node may thereby reach a further step, so this
     *     method repeats until no node has.
     */
    public void poll(Runnable deliverPending) {
        while (!joinersAtNewStep.isEmpty()) {
            var joiners = List.copyOf(joinersAtNewStep);
            joinersAtNewStep.clear();
            joiners.forEach(this::checkJoiner);
            deliverPending.run();
            recordPlans(joiners);
        }
    }

    private void recordPlans(List<NodeId> joiners) {
        for (var state : ring.nodeStates()) {
            if (joiners.contains(state.node())) {
                plans.put(
                        state.node(),
                        new SourcePlan(
                                state.knowledge().view().ring(),
                                state.knowledge().keyspaces()));
            }
        }
    }

    /** Judges the transfers of the bootstraps that were still streaming when the run ended. */
    public void finish() {
        List.copyOf(completedTransfers.keySet()).forEach(this::checkJoiner);
    }

    private void checkJoiner(NodeId joiner) {
        var transfers = completedTransfers.remove(joiner);
        var planned = plans.remove(joiner);
        if (transfers == null || transfers.isEmpty()) {
            return;
        }
        if (planned == null) {
            invariants.skip(Check.SOURCES_ARE_STRICT, joiner + " was paused when it chose its sources");
            return;
        }
        var node = ring.node(joiner);
        var before = planned.ring();
        invariants.report(
                Check.SOURCES_ARE_STRICT,
                check(
                        before,
                        before.with(joiner, node.location(), node.tokens()),
                        planned.keyspaces(),
                        transfers,
                        ring.settings().operations().rules()));
    }

    /** Judges the transfers of one bootstrap. Any source is valid for a range that no replica loses. */
    static CheckResult check(
            TokenRing before,
            TokenRing after,
            List<Keyspace> keyspaces,
            List<Transfer> transfers,
            TopologyRules rules) {
        var oldPlacement = NaiveReplicas.forRing(before);
        var newPlacement = NaiveReplicas.forRing(after);
        var tally = new CheckTally();
        var byKeyspace = transfers.stream().collect(Collectors.groupingBy(Transfer::keyspace));
        for (var keyspace : keyspaces) {
            for (var transfer : byKeyspace.getOrDefault(keyspace.name(), List.of())) {
                var losingReplicas = new ArrayList<>(oldPlacement.replicas(
                        keyspace.replication(), transfer.range().right()));
                var exemption = StreamRules.excuseAnySource(
                        rules, losingReplicas.size(), keyspace.replication().replicationFactor(before));
                losingReplicas.removeAll(newPlacement.replicas(
                        keyspace.replication(), transfer.range().right()));
                tally.addExamined(losingReplicas.isEmpty() ? 0 : 1);
                if (!losingReplicas.isEmpty() && !losingReplicas.contains(transfer.from())) {
                    tally.add(wrongSource(transfer, losingReplicas.get(0)), exemption);
                }
            }
        }
        return tally.result();
    }

    private static Violation wrongSource(Transfer transfer, NodeId loser) {
        var message = transfer.to() + " streamed " + transfer.range() + " of " + transfer.keyspace() + " from "
                + transfer.from() + ", but the replica that loses this range is " + loser;
        return Violation.of(ViolationKind.WRONG_SOURCE, message, transfer.to(), transfer.from(), loser);
    }
}
