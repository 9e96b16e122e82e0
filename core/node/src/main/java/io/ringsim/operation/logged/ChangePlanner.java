package io.ringsim.operation.logged;

import io.ringsim.operation.Decommission;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.RingHandover;
import io.ringsim.ring.movement.Transfer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what a {@link LoggedChange} streams, and which nodes must confirm its barriers. Immutable. */
record ChangePlanner(OperationSettings settings, Request request) {
    /** Plans the change as if no other were in progress. */
    MovementPlan plan(RingKnowledge knowledge, Predicate<NodeId> isUp) {
        return plan(knowledge, isUp, isUp.and(peer -> !knowledge.hasLostData(peer)));
    }

    /** Returns why the change would be impossible even if all nodes were up and had their data. */
    Optional<Refusal> refusal(RingKnowledge knowledge) {
        return plan(knowledge, any -> true, any -> true) instanceof Refusal refusal
                ? Optional.of(refusal)
                : Optional.empty();
    }

    /** Validates the request with Cassandra's plan, and then derives the transfers from the {@link RingHandover}. */
    private MovementPlan plan(RingKnowledge knowledge, Predicate<NodeId> isUp, Predicate<NodeId> hasData) {
        var ring = knowledge.view().ring();
        var dead = request.deadNode();
        var isSource = hasData.and(peer -> !dead.equals(Optional.of(peer)));
        var choice = settings.sourceChoice(isStrict(), dead.isPresent() ? isSource : isUp);
        var plan = request.movement(RingView.of(ring), knowledge.keyspaces(), choice);
        // The ranges of a dead node that have no source are reported as missing.
        boolean isRefused =
                plan instanceof Refusal refusal && !(dead.isPresent() && refusal.kind() == Refusal.Kind.NO_SOURCE);
        if (isRefused || !settings.quorumSources() || acceptsAnySource()) {
            return plan;
        }
        var handover = new RingHandover(ring, request.ringAfter(ring), knowledge.keyspaces(), dead, isSource);
        var derived = request.isRunByAnotherNode() ? handover.planRemoval() : handover.planOf(request.node());
        return derived instanceof RangeMovement movement && plan instanceof RangeMovement validated
                ? new RangeMovement(movement.node(), movement.transfers(), movement.missing(), validated.warnings())
                : derived;
    }

    /** Returns the replicas for which the change waits, unless it is forced or restores no dead node. */
    Optional<AwaitedReplicas> awaitedReplicas(RingKnowledge knowledge, NodeId self) {
        return request.awaitsReplicas() && settings.quorumSources()
                ? Optional.of(new AwaitedReplicas(request, knowledge, knowledge.alive(self)))
                : Optional.empty();
    }

    boolean skipsStreaming() {
        return request.kind().has(OperationKind.Effect.SKIPS_STREAMING);
    }

    /** Returns whether each range is streamed from the replica that loses it. */
    private boolean isStrict() {
        return request.deadNode().isEmpty() && (settings.consistentRangeMovement() || request instanceof Decommission);
    }

    /** Returns whether a range counts as streamed regardless of the replica from which it was received. */
    private boolean acceptsAnySource() {
        return !isStrict() && request.deadNode().isEmpty();
    }

    /** Returns the barrier of the live replicas of the changing node's ranges, before and after the change. */
    ProgressBarrier liveReplicasBarrier(TokenRing before, RingKnowledge knowledge) {
        return ProgressBarrier.ofLiveReplicas(
                List.of(request.node(), request.deadNode().orElse(request.node())),
                List.of(before, request.ringAfter(before)),
                knowledge.keyspaces());
    }

    /** Returns the parts of the transfers that the completed transfers do not cover. See also {@link #acceptsAnySource}. */
    List<Transfer> remainingTransfers(List<Transfer> transfers, List<Transfer> completed) {
        boolean acceptsAnySource = acceptsAnySource();
        Function<Transfer, List<Object>> route = transfer -> acceptsAnySource
                ? List.of(transfer.keyspace(), transfer.to())
                : List.of(transfer.keyspace(), transfer.to(), transfer.from());
        var streamed = completed.stream()
                .collect(Collectors.groupingBy(route, Collectors.mapping(Transfer::range, Collectors.toList())));
        return transfers.stream()
                .flatMap(transfer -> transfer.without(streamed.getOrDefault(route.apply(transfer), List.of())).stream())
                .toList();
    }

    /** Returns the barrier of the change on the ring for which it was planned. */
    ProgressBarrier barrier(TokenRing before, RingKnowledge knowledge) {
        if (skipsStreaming()) {
            return ProgressBarrier.ofDisplaced(
                    before,
                    request.ringAfter(before),
                    knowledge.keyspaces(),
                    node -> request.deadNode().equals(Optional.of(node)));
        }
        return isStrict()
                ? ProgressBarrier.of(before, request.ringAfter(before), knowledge.keyspaces())
                : liveReplicasBarrier(before, knowledge);
    }

    /**
     * Returns the parts of the completed transfers that need not be repeated. A write has met its consistency level only among
     * the replicas that it had at the time, so a range is streamed again if another change has altered its old or its new
     * replicas. All ranges are streamed again if a comparison of the two rings cannot reveal every change since planning. That
     * is the case if the replication was altered, or if one change has reverted another.
     *
     * @param planned the ring state for which the completed transfers were planned
     */
    List<Transfer> reusableTransfers(List<Transfer> completed, RingKnowledge planned, RingKnowledge knowledge) {
        var plannedRing = planned.view().ring();
        var ring = knowledge.view().ring();
        int ringChangeCount = knowledge.ringVersion() - planned.ringVersion();
        boolean hasHiddenChanges = !knowledge.keyspaces().containsAll(planned.keyspaces())
                || ReplicaChange.differingNodes(plannedRing, ring).size() < ringChangeCount;
        if (hasHiddenChanges) {
            return List.of();
        }
        if (ringChangeCount == 0 || acceptsAnySource()) {
            return completed;
        }
        var valid = new ArrayList<Transfer>();
        for (var keyspace : planned.keyspaces()) {
            var altered = Stream.concat(
                            ReplicaChange.between(plannedRing, ring, keyspace.replication()).stream(),
                            ReplicaChange.between(
                                    request.ringAfter(plannedRing), request.ringAfter(ring), keyspace.replication())
                                    .stream())
                    .map(ReplicaChange::range)
                    .toList();
            for (var transfer : completed) {
                if (transfer.keyspace().equals(keyspace.name())) {
                    valid.addAll(transfer.without(altered));
                }
            }
        }
        return Collections.unmodifiableList(valid);
    }
}
