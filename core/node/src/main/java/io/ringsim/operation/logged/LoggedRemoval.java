package io.ringsim.operation.logged;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.PlannedChange;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.step.Steps.Next;
import io.ringsim.operation.topology.RemovalProgress;
import io.ringsim.operation.topology.RemoveNodeSteps;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.Transfer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The steps of a removal that are specific to the metadata log. The removal is a {@link LoggedChange} whose data the new
 * replicas fetch, while this node waits for their confirmations.
 *
 * <p>The removal fails if {@linkplain AwaitedReplicas replicas that it needs} stay down, or if a replica could not fetch data
 * for which the plan had a source. Once it is forced, it streams what it can, and reports the rest.
 *
 * <p>A new replica that is down does not delay the removal. The last entry names it, so that it serves the gained ranges
 * only after a repair.
 */
final class LoggedRemoval implements RemoveNodeSteps.Protocol {
    /** How long a replica that is needed may be down. A replica that restarts in time fetches its ranges again. */
    private static final Duration REPLICA_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    private final RemoveNodeSteps removal;
    private final LoggedChange change;
    private final Steps steps;
    private final NodeId self;
    private final RemoveNode request;

    /** The new replicas without which the removal has continued, because they were down. */
    private final SortedSet<NodeId> skipped = new TreeSet<>();

    private boolean isForced;

    /** Whether a replica that must confirm is down, so that its timeout runs. */
    private boolean isReplicaDown;

    LoggedRemoval(
            RemoveNodeSteps removal, LoggedChange change, Steps steps, OperationContext operation, RemoveNode request) {
        this.removal = removal;
        this.change = change;
        this.steps = steps;
        this.self = operation.node();
        this.request = request;
    }

    /** The start of a removal cannot be undone, so it is logged only once the sources are up. */
    @Override
    public Behavior<Command> start(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        return awaitingReplicas(
                knowledge,
                Duration.ZERO,
                ready -> removal.ifStillDead(ready, generation, dead -> recordStart(dead, generation, progress)));
    }

    /** Waits until no replica is missing, or until the removal is forced. Fails after the timeout. */
    private Behavior<Command> awaitingReplicas(RingKnowledge knowledge, Duration waited, Next next) {
        if (!knowledge.view().knows(request.node())) {
            return removal.completeAsRemovedByPeer();
        }
        var missing = change.planner().awaitedReplicas(knowledge, self).flatMap(AwaitedReplicas::sources);
        if (isForced || missing.isEmpty()) {
            return next.apply(knowledge);
        }
        if (waited.isZero()) {
            steps.report("Waiting, because " + missing.get().reason());
        }
        return waited.compareTo(REPLICA_TIMEOUT) >= 0
                ? steps.fail(missing.get())
                : steps.sleep(
                        CHECK_INTERVAL, knowledge, later -> awaitingReplicas(later, waited.plus(CHECK_INTERVAL), next));
    }

    private Behavior<Command> recordStart(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        if (change.isStarted(knowledge)) {
            return planning(knowledge, progress, List.of());
        }
        return change.preparing(
                knowledge,
                change.removing(knowledge, generation),
                later -> start(later, generation, progress),
                started -> planning(started, progress, List.of()));
    }

    /**
     * Plans the removal for the newest ring. Finishes the removal if the confirmed transfers cover the new plan. Otherwise
     * announces the removal, upon which the new replicas fetch their data.
     *
     * @param confirmedTransfers the transfers that the replicas have confirmed for an earlier plan
     */
    private Behavior<Command> planning(
            RingKnowledge knowledge, RemovalProgress earlierProgress, List<Transfer> confirmedTransfers) {
        isReplicaDown = false;
        return awaitingReplicas(knowledge, Duration.ZERO, ready -> plan(ready, earlierProgress, confirmedTransfers));
    }

    private Behavior<Command> plan(
            RingKnowledge knowledge, RemovalProgress earlierProgress, List<Transfer> confirmedTransfers) {
        var dead = request.node();
        if (!change.isStarted(knowledge)) {
            return steps.fail(dead + " is being replaced by a node of the same name");
        }
        var plan = change.planner().plan(knowledge, knowledge.alive(self));
        if (plan instanceof Refusal refusal) {
            return steps.fail(refusal);
        }
        var movement = (RangeMovement) plan;
        var planned = new PlannedChange(request, movement, knowledge);
        steps.reportMissing(movement.missing());
        boolean isAlreadyStreamed = !confirmedTransfers.isEmpty()
                && change.planner()
                        .remainingTransfers(movement.transfers(), confirmedTransfers)
                        .isEmpty();
        if (!isAlreadyStreamed) {
            skipped.clear();
        }
        skipped.addAll(new AwaitedReplicas(request, knowledge, knowledge.alive(self)).downReceivers());
        if (isAlreadyStreamed) {
            var missing = Stream.concat(earlierProgress.missing().stream(), movement.missing().stream())
                    .distinct()
                    .toList();
            return finish(
                    knowledge,
                    knowledge.view().generation(dead),
                    new RemovalProgress(
                            planned, new TreeMap<>(), missing, Optional.empty(), earlierProgress.incomplete()));
        }
        return change.fencingWrites(
                knowledge,
                List.of(),
                later -> planning(later, earlierProgress, List.of()),
                later -> removal.advertise(later, RemovalProgress.of(planned)));
    }

    /** Plans again if a replica has left the ring before it confirmed, and runs the timeout while one is down. */
    @Override
    public Behavior<Command> onRingChanged(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        var down = progress.unconfirmedAndDown(knowledge.alive(self));
        isReplicaDown = !down.isEmpty() && !isForced;
        if (isReplicaDown) {
            steps.ensureWakeUp(REPLICA_TIMEOUT);
        } else {
            steps.cancelWakeUp();
        }
        if (isForced && !down.isEmpty()) {
            return removal.finishOrAwaitConfirmations(knowledge, generation, progress.without(down));
        }
        return progress.unconfirmed().keySet().stream().allMatch(knowledge.view()::knows)
                ? removal.awaitingConfirmations(knowledge, generation, progress)
                : planning(knowledge, progress, List.of());
    }

    @Override
    public Behavior<Command> onReplicaTimeout(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        var down = progress.unconfirmedAndDown(knowledge.alive(self));
        if (down.isEmpty()) {
            return Behaviors.same();
        }
        if (down.stream().anyMatch(replica -> fetchesOwnRange(replica, progress.change()))) {
            return planning(knowledge, progress, List.of());
        }
        skipped.addAll(down);
        return removal.finishOrAwaitConfirmations(knowledge, generation, progress.without(down));
    }

    /** Returns whether a replica fetches a range that it already serves. It would not record that range as incomplete. */
    private static boolean fetchesOwnRange(NodeId replica, PlannedChange change) {
        var ring = change.plannedFrom().view().ring();
        return change.movement().transfers().stream()
                .filter(transfer -> transfer.to().equals(replica))
                .anyMatch(transfer -> change.plannedFrom()
                        .keyspace(transfer.keyspace())
                        .orElseThrow()
                        .replication()
                        .replicas(ring, transfer.range().right())
                        .contains(replica));
    }

    @Override
    public Behavior<Command> finish(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        isReplicaDown = false;
        return change.damagedSources()
                .scrubOrElse(
                        knowledge,
                        progress.failure(),
                        progress.change().movement().transfers(),
                        scrubbed -> planning(scrubbed, progress, List.of()),
                        latest -> switchOrFail(latest, generation, progress));
    }

    private Behavior<Command> switchOrFail(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        var movement = progress.change().movement();
        var unexpectedlyMissing = new ArrayList<>(progress.missing());
        unexpectedlyMissing.removeAll(movement.missing());
        var failedFetch = unexpectedlyMissing.stream()
                .filter(data -> !skipped.contains(data.replica()))
                .findFirst();
        if (failedFetch.isPresent() && !isForced) {
            var missing = failedFetch.get();
            var failure = progress.failure().orElse(Failure.of(Cause.NO_SOURCE, "", missing.replica()));
            return steps.fail(failure.withReason(missing + ". " + request.node()
                    + " stays REMOVING; run the removal again. If it keeps failing, force it"));
        }
        steps.reportMissing(unexpectedlyMissing);
        steps.reportMissing(progress.incomplete());
        var planned = progress.change().plannedFrom();
        Next replan =
                later -> planning(later, progress, change.reusableTransfers(movement.transfers(), planned, later));
        Next announce = later -> removal.announceRemoved(later, generation, progress);
        var incomplete = new TreeSet<>(skipped);
        unexpectedlyMissing.forEach(data -> incomplete.add(data.replica()));
        return change.switching(knowledge, new LoggedChange.Round(planned, replan, announce, List.copyOf(incomplete)));
    }

    @Override
    public Behavior<Command> force(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        isForced = true;
        return isReplicaDown ? onRingChanged(knowledge, generation, progress) : Behaviors.same();
    }
}
