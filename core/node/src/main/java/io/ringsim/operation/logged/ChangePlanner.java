package io.ringsim.operation.logged;

import io.ringsim.metadata.RingTopology;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.ring.movement.QuorumSources;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Transfer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what a {@link LoggedChange} streams, and whom its barriers wait for. Immutable. */
record ChangePlanner(OperationSettings settings, Request request) {
    /** Plans the change as if no other were in progress. */
    MovementPlan plan(RingKnowledge knowledge, Predicate<NodeId> isUp) {
        var ring = knowledge.view().ring();
        var alive = isUp.and(peer -> request.dead().filter(peer::equals).isEmpty());
        var plan = request.movement(RingView.of(ring), knowledge.keyspaces(), settings.sourceChoice(isStrict(), alive));
        if (request instanceof Bootstrap
                && plan instanceof RangeMovement movement
                && settings.quorumSources()
                && hasLostMember(knowledge)) {
            return fillingVacancies(movement, knowledge, alive);
        }
        return request.dead()
                .filter(any -> settings.quorumSources())
                .map(dead -> new QuorumSources(ring, knowledge.keyspaces(), dead, alive).addTo(plan))
                .orElse(plan);
    }

    private static boolean hasLostMember(RingKnowledge knowledge) {
        return knowledge.topology().stream()
                .flatMap(topology -> topology.departures().stream())
                .anyMatch(departure -> departure.reason() == RingTopology.Departure.Reason.REMOVED);
    }

    /**
     * Streams each range that no replica loses from all live replicas. The node may take the place of a removed replica,
     * whose writes need be on only one of the others.
     */
    private RangeMovement fillingVacancies(RangeMovement movement, RingKnowledge knowledge, Predicate<NodeId> alive) {
        var ring = knowledge.view().ring();
        var transfers = new LinkedHashSet<>(movement.transfers());
        for (var keyspace : knowledge.keyspaces()) {
            for (var change : ReplicaChange.between(ring, request.after(ring), keyspace.replication())) {
                if (change.losing().isEmpty()
                        && change.before().size() < keyspace.replication().replicationFactor(ring)) {
                    change.before().stream()
                            .filter(alive)
                            .forEach(source -> transfers.add(
                                    new Transfer(keyspace.name(), change.range(), source, request.node())));
                }
            }
        }
        return new RangeMovement(movement.node(), List.copyOf(transfers), movement.missing(), movement.warnings());
    }

    /** Returns whether each range is streamed from the replica that loses it. */
    private boolean isStrict() {
        return request.dead().isEmpty() && (settings.consistentRangeMovement() || request instanceof Decommission);
    }

    ProgressBarrier liveReplicas(TokenRing before, RingKnowledge knowledge) {
        return ProgressBarrier.ofLiveReplicas(
                List.of(request.node(), request.dead().orElse(request.node())),
                List.of(before, request.after(before)),
                knowledge.keyspaces());
    }

    /** Returns the parts of the transfers that have not been streamed. Any source will do if the movement is not consistent. */
    List<Transfer> remaining(List<Transfer> transfers, List<Transfer> done) {
        boolean isAnySource = !isStrict() && request.dead().isEmpty();
        Function<Transfer, List<Object>> route =
                transfer -> List.of(transfer.keyspace(), transfer.to(), isAnySource ? transfer.to() : transfer.from());
        var streamed = done.stream()
                .collect(Collectors.groupingBy(route, Collectors.mapping(Transfer::range, Collectors.toList())));
        return transfers.stream()
                .flatMap(transfer -> transfer.without(streamed.getOrDefault(route.apply(transfer), List.of())).stream())
                .toList();
    }

    /** Returns the barrier of the change on the ring for which it was planned. */
    ProgressBarrier barrier(TokenRing before, RingKnowledge knowledge) {
        return isStrict()
                ? ProgressBarrier.of(before, request.after(before), knowledge.keyspaces())
                : liveReplicas(before, knowledge);
    }

    /**
     * Returns the parts of the completed transfers that need not be repeated. A write had its level only in the rings of its
     * time, so a range is streamed again if another change has altered its old or its new replicas. All are if the rings do
     * not show each change, because one was undone or changed the replication.
     */
    List<Transfer> unaltered(List<Transfer> done, RingKnowledge planned, RingKnowledge knowledge) {
        var then = planned.view().ring();
        var ring = knowledge.view().ring();
        int changes = knowledge.ringVersion() - planned.ringVersion();
        if (!knowledge.keyspaces().containsAll(planned.keyspaces())
                || ReplicaChange.differingNodes(then, ring).size() < changes) {
            return List.of();
        }
        if (changes == 0 || (!isStrict() && request.dead().isEmpty())) {
            return done;
        }
        var valid = new ArrayList<Transfer>();
        for (var keyspace : planned.keyspaces()) {
            var altered = Stream.concat(
                            ReplicaChange.between(then, ring, keyspace.replication()).stream(),
                            ReplicaChange.between(request.after(then), request.after(ring), keyspace.replication())
                                    .stream())
                    .map(ReplicaChange::range)
                    .toList();
            done.stream()
                    .filter(transfer -> transfer.keyspace().equals(keyspace.name()))
                    .forEach(transfer -> valid.addAll(transfer.without(altered)));
        }
        return valid;
    }
}
