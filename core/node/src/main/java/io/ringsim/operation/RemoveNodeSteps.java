package io.ringsim.operation;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Operation.Cancel;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.Confirmed;
import io.ringsim.operation.Operation.DelayElapsed;
import io.ringsim.operation.Operation.Force;
import io.ringsim.operation.Operation.RingChanged;
import io.ringsim.operation.Operation.Superseded;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.Membership.Announce;
import io.ringsim.spi.Membership.AnnounceRemoval;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The steps of Cassandra's {@code StorageService.removeNode}.
 * <ol>
 *   <li>Reject the request if the node is alive or not a member.
 *   <li>Sleep for the ring delay and verify that the node has not come back.
 *   <li>Gossip the node as REMOVING with a higher generation. The nodes that gain its ranges become pending replicas,
 *       fetch the ranges from live replicas, and confirm ({@link RestoreReplicas}).
 *   <li>Wait for confirmations from all gaining nodes that were alive at the start.
 *   <li>Gossip the node as REMOVED.
 * </ol>
 *
 * <p>If the metadata log holds the topology, a {@link LoggedChange} starts before the third step and finishes before the last.
 *
 * <p>If a gaining node dies, the removal waits until it is forced. If the coordinator stops, the dead node stays
 * REMOVING and any member can remove it again. Data for which the plan has no source does not block the removal, and is listed
 * in the outcome. Any other missing data fails a logged removal; as in Cassandra, it does not fail a gossiped one.
 *
 * <p>If two nodes announce the same removal at the same time, one announcement prevails on all nodes. The other
 * coordinator then waits for that removal and completes with it.
 */
final class RemoveNodeSteps {
    /** Ensures that at least one gossip round completes before the outcome is reported. */
    private static final Duration TWO_ROUNDS = Duration.ofSeconds(2);

    private final OperationContext operation;
    private final Steps steps;
    private final ActorRef<Removals.Command> removals;
    private final RemoveNode request;
    private final NodeId dead;
    private final LoggedChange logged;

    private RemoveNodeSteps(
            OperationContext operation, Steps steps, ActorRef<Removals.Command> removals, RemoveNode request) {
        this.operation = operation;
        this.steps = steps;
        this.removals = removals;
        this.request = request;
        this.dead = request.node();
        this.logged = new LoggedChange(operation, steps, request);
    }

    /**
     * Creates the behavior for a removal.
     *
     * @param removals the removal actor of the coordinating node
     */
    static Behavior<Command> create(
            OperationContext operation, ActorRef<Removals.Command> removals, RemoveNode request, RingKnowledge now) {
        return Steps.begin(
                operation,
                steps -> steps.requireMajority(now, new RemoveNodeSteps(operation, steps, removals, request)::begin));
    }

    private Behavior<Command> begin(RingKnowledge now) {
        if (dead.equals(operation.node())) {
            return steps.refused("Cannot remove self");
        }
        var sources = steps.sources(false, now.alive(operation.node()));
        var plan = request.movement(now.view(), now.keyspaces(), sources);
        if (plan instanceof Refusal refusal) {
            return steps.refused(refusal.reason());
        }
        var movement = (RangeMovement) plan;
        if (now.view().leaving().contains(dead)) {
            steps.report("Node " + dead + " is already being removed, continuing removal anyway");
        }
        movement.warnings().forEach(steps::report);
        var delay = operation.settings().ringDelay();
        steps.report("Sleeping for " + Amounts.duration(delay) + " to ensure " + dead + " does not change");
        steps.wakeAfter(delay);
        var restoring = RemovalProgress.of(new PlannedChange(request, movement, now));
        forceWith(now.view().generation(dead), restoring);
        return verifyingDead(now, now.view().generation(dead), restoring);
    }

    private void forceWith(int generation, RemovalProgress restoring) {
        steps.onForce(now -> removed(now, generation, restoring));
    }

    /** Waits for the ring delay to see whether the dead node comes back. */
    private Behavior<Command> verifyingDead(RingKnowledge now, int generation, RemovalProgress restoring) {
        return Behaviors.receive(Command.class)
                .onMessage(RingChanged.class, change -> verifyingDead(change.now(), generation, restoring))
                .onMessageEquals(
                        DelayElapsed.INSTANCE,
                        () -> steps.requireMajority(now, later -> remove(later, generation, restoring)))
                .onMessageEquals(Force.INSTANCE, () -> removed(now, generation, restoring))
                .onMessage(Cancel.class, cancel -> steps.failed(cancel.reason()))
                .onAnyMessage(unexpected -> Behaviors.unhandled())
                .build();
    }

    private Behavior<Command> remove(RingKnowledge now, int generation, RemovalProgress restoring) {
        if (now.topology().isPresent() && !now.view().knows(dead)) {
            return removedByAnother();
        }
        if (now.view().generation(dead) != generation || now.up().contains(dead)) {
            return steps.failed("Endpoint " + dead + " generation changed while trying to remove it");
        }
        if (now.topology().isEmpty()) {
            return advertise(now, restoring);
        }
        if (logged.isStarted(now)) {
            return restore(now, restoring, List.of());
        }
        var state = logged.state(
                now.view().location(dead),
                new Announce(Status.NORMAL, now.view().ring().tokensOf(dead), List.of()));
        return logged.start(
                now,
                state.removedBy(generation, Status.REMOVING, operation.node()),
                later -> remove(later, generation, restoring),
                started -> restore(started, restoring, List.of()));
    }

    /**
     * Plans the removal for the newest ring, and has the replicas restored unless that plan needs no further transfer.
     *
     * @param done the transfers that the replicas have confirmed for an earlier plan
     */
    private Behavior<Command> restore(RingKnowledge now, RemovalProgress earlier, List<Transfer> done) {
        if (!now.view().knows(dead)) {
            return removedByAnother();
        }
        if (!logged.isStarted(now)) {
            return steps.failed(dead + " is being replaced by a node of the same name");
        }
        var plan = logged.plan(now, now.alive(operation.node()));
        if (plan instanceof Refusal refusal) {
            return steps.failed(refusal.reason());
        }
        var change = new PlannedChange(request, (RangeMovement) plan, now);
        steps.reportMissing(change.movement().missing());
        if (!done.isEmpty()
                && logged.remaining(change.movement().transfers(), done).isEmpty()) {
            var missing = Stream.concat(earlier.missing().stream(), change.movement().missing().stream())
                    .distinct()
                    .toList();
            return restored(now, now.view().generation(dead), new RemovalProgress(change, new TreeMap<>(), missing));
        }
        return logged.awaitBarrier(
                now,
                now,
                List.of(),
                later -> restore(later, earlier, List.of()),
                later -> advertise(later, RemovalProgress.of(change)));
    }

    private Behavior<Command> advertise(RingKnowledge now, RemovalProgress restoring) {
        int next = now.view().generation(dead) + 1;

        removals.tell(new Removals.Await(dead, next, steps.self()));
        operation.membership().tell(new AnnounceRemoval(dead, next, Status.REMOVING));
        steps.report("Advertising removal for " + dead);
        return waiting(now, next, restoring);
    }

    private Behavior<Command> waiting(RingKnowledge now, int generation, RemovalProgress restoring) {
        if (restoring.unconfirmed().isEmpty()) {
            return restored(now, generation, restoring);
        }
        steps.report("Removing node " + dead + ". Waiting for replication confirmation from "
                + restoring.unconfirmed().keySet() + ".");
        return awaitingConfirmations(now, generation, restoring);
    }

    /** Waits for the replicas' confirmations. */
    private Behavior<Command> awaitingConfirmations(RingKnowledge now, int generation, RemovalProgress restoring) {
        return Behaviors.receive(Command.class)
                .onMessage(
                        Confirmed.class,
                        confirmed -> restoring.unconfirmed().containsKey(confirmed.peer())
                                ? waiting(now, generation, restoring.confirmed(confirmed.peer(), confirmed.missing()))
                                : Behaviors.same())
                .onMessage(
                        RingChanged.class,
                        change -> outcomeAfter(change.now(), generation)
                                .orElseGet(() -> change.now().topology().isPresent()
                                                && !restoring.unconfirmed().keySet().stream()
                                                        .allMatch(change.now().view()::knows)
                                        ? restore(change.now(), restoring, List.of())
                                        : awaitingConfirmations(change.now(), generation, restoring)))
                .onMessage(Superseded.class, lost -> follow(now, generation, restoring, lost.coordinator()))
                .onMessageEquals(Force.INSTANCE, () -> removed(now, generation, restoring))
                .onMessage(Cancel.class, cancel -> steps.failed(cancel.reason()))
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    private Behavior<Command> follow(RingKnowledge now, int generation, RemovalProgress restoring, NodeId other) {
        steps.report("Node " + other + " is removing " + dead + " too. Waiting for that removal.");
        return following(now, generation, restoring, other, now.view().generation(other));
    }

    /** Waits for the other coordinator to finish. Fails if that node goes down or restarts, which ends its removal. */
    private Behavior<Command> following(
            RingKnowledge now, int generation, RemovalProgress restoring, NodeId other, int otherGeneration) {
        if (!now.up().contains(other) || now.view().generation(other) != otherGeneration) {
            return steps.failed(other + " took over the removal of " + dead + " and is down; run the removal again");
        }
        return Behaviors.receive(Command.class)
                .onMessage(
                        RingChanged.class,
                        change -> outcomeAfter(change.now(), generation)
                                .orElseGet(
                                        () -> following(change.now(), generation, restoring, other, otherGeneration)))
                .onMessage(Superseded.class, lost -> follow(now, generation, restoring, lost.coordinator()))
                .onMessageEquals(Force.INSTANCE, () -> removed(now, generation, restoring))
                .onMessage(Cancel.class, cancel -> steps.failed(cancel.reason()))
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    /** Ends the operation if the dead node is gone or has a newer generation. Returns empty if the removal continues. */
    private Optional<Behavior<Command>> outcomeAfter(RingKnowledge now, int generation) {
        if (!now.view().ring().isMember(dead)) {
            return Optional.of(removedByAnother());
        }
        if (now.view().generation(dead) > generation) {
            return Optional.of(steps.failed(dead + " came back up, or another node is removing it"));
        }
        return Optional.empty();
    }

    private Behavior<Command> removedByAnother() {
        return steps.completedAfter(
                TWO_ROUNDS,
                new Completed(List.of(), List.of()),
                "Node " + dead + " was removed by another node, which reports any data that was not restored");
    }

    /** Completes the removal after all confirmations. */
    private Behavior<Command> restored(RingKnowledge now, int generation, RemovalProgress restoring) {
        if (now.topology().isEmpty()) {
            return announceRemoved(now, generation, restoring);
        }
        var unplanned = new ArrayList<>(restoring.missing());
        unplanned.removeAll(restoring.change().movement().missing());
        if (!unplanned.isEmpty()) {
            return steps.failed(unplanned.get(0) + ". " + dead
                    + " stays REMOVING; run the removal again. If it keeps failing, force it while it runs");
        }
        forceWith(generation, restoring);
        var planned = restoring.change().plannedFrom();
        var transfers = restoring.change().movement().transfers();
        return logged.finish(
                now,
                planned,
                later -> restore(later, restoring, logged.stillValid(transfers, planned, later)),
                later -> announceRemoved(later, generation, restoring));
    }

    /** Completes a forced removal. */
    private Behavior<Command> removed(RingKnowledge now, int generation, RemovalProgress restoring) {
        if (now.topology().isEmpty()) {
            return announceRemoved(now, generation, restoring);
        }
        steps.reportMissing(restoring.missing(now));
        return logged.remove(
                now,
                later -> removed(later, generation, restoring),
                later -> announceRemoved(later, generation, restoring));
    }

    /** Gossips the node as REMOVED, with a generation higher than any gossiped for it so far. */
    private Behavior<Command> announceRemoved(RingKnowledge now, int generation, RemovalProgress restoring) {
        if (!restoring.unconfirmed().isEmpty()) {
            steps.report("Removal not confirmed for " + restoring.unconfirmed().keySet());
        }
        var missing = restoring.missing(now);
        missing.forEach(data -> steps.report(data.toString()));
        operation.membership().tell(new AnnounceRemoval(dead, generation + 1, Status.REMOVED));
        steps.report("Completing removal of " + dead);
        return steps.completedAfter(TWO_ROUNDS, new Completed(List.of(), missing), "Node " + dead + " is removed");
    }
}
