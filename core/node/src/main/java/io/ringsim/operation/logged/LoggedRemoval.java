package io.ringsim.operation.logged;

import akka.actor.typed.Behavior;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.PlannedChange;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.step.Steps.Next;
import io.ringsim.operation.topology.RemovalProgress;
import io.ringsim.operation.topology.RemoveNodeSteps;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.Membership.Announce;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The log's part of a removal: a {@link LoggedChange} whose data the new replicas stream, while this node waits for their
 * confirmations. Missing data fails the removal, unless its plan had no source for that data.
 */
record LoggedRemoval(RemoveNodeSteps removal, LoggedChange change, Steps steps, NodeId self, RemoveNode request)
        implements RemoveNodeSteps.Protocol {
    @Override
    public Behavior<Command> start(RingKnowledge knowledge, int generation, RemovalProgress restoring) {
        return knowledge.view().knows(request.node())
                ? removal.ifStillDead(knowledge, generation, verified -> recordStart(verified, generation, restoring))
                : removal.removedByAnother();
    }

    private Behavior<Command> recordStart(RingKnowledge knowledge, int generation, RemovalProgress restoring) {
        if (change.isStarted(knowledge)) {
            return planning(knowledge, restoring, List.of());
        }
        var dead = request.node();
        var normal = new Announce(Status.NORMAL, knowledge.view().ring().tokensOf(dead), List.of());
        return change.preparing(
                knowledge,
                change.state(knowledge.view().location(dead), normal).removedBy(generation, Status.REMOVING, self),
                later -> start(later, generation, restoring),
                started -> planning(started, restoring, List.of()));
    }

    /**
     * Plans the removal for the newest ring, and has the replicas restored unless that plan needs no further transfer.
     *
     * @param done the transfers that the replicas have confirmed for an earlier plan
     */
    private Behavior<Command> planning(RingKnowledge knowledge, RemovalProgress earlier, List<Transfer> done) {
        var dead = request.node();
        if (!knowledge.view().knows(dead)) {
            return removal.removedByAnother();
        }
        if (!change.isStarted(knowledge)) {
            return steps.failed(dead + " is being replaced by a node of the same name");
        }
        var plan = change.planner().plan(knowledge, knowledge.alive(self));
        if (plan instanceof Refusal refusal) {
            return steps.failed(refusal.reason());
        }
        var movement = (RangeMovement) plan;
        var planned = new PlannedChange(request, movement, knowledge);
        steps.reportMissing(movement.missing());
        if (!done.isEmpty()
                && change.planner().remaining(movement.transfers(), done).isEmpty()) {
            var missing = Stream.concat(earlier.missing().stream(), movement.missing().stream())
                    .distinct()
                    .toList();
            return finish(
                    knowledge,
                    knowledge.view().generation(dead),
                    new RemovalProgress(planned, new TreeMap<>(), missing));
        }
        return change.fencingWrites(
                knowledge,
                List.of(),
                later -> planning(later, earlier, List.of()),
                later -> removal.advertise(later, RemovalProgress.of(planned)));
    }

    /** Plans again if a replica has left the ring before it confirmed. */
    @Override
    public Behavior<Command> onRingChanged(RingKnowledge knowledge, int generation, RemovalProgress restoring) {
        return restoring.unconfirmed().keySet().stream().allMatch(knowledge.view()::knows)
                ? removal.awaitingConfirmations(knowledge, generation, restoring)
                : planning(knowledge, restoring, List.of());
    }

    @Override
    public Behavior<Command> finish(RingKnowledge knowledge, int generation, RemovalProgress restoring) {
        var movement = restoring.change().movement();
        var unplanned = new ArrayList<>(restoring.missing());
        unplanned.removeAll(movement.missing());
        if (!unplanned.isEmpty()) {
            return steps.failed(unplanned.get(0) + ". " + request.node()
                    + " stays REMOVING; run the removal again. If it keeps failing, force it while it runs");
        }
        removal.forceWith(generation, restoring);
        var planned = restoring.change().plannedFrom();
        Next replan = later -> planning(later, restoring, change.stillValid(movement.transfers(), planned, later));
        Next announce = later -> removal.announceRemoved(later, generation, restoring);
        return change.switching(knowledge, new LoggedChange.Round(planned, replan, announce));
    }

    @Override
    public Behavior<Command> force(RingKnowledge knowledge, int generation, RemovalProgress restoring) {
        steps.reportMissing(restoring.missing(knowledge));
        return change.removeAtOnce(
                knowledge,
                later -> force(later, generation, restoring),
                later -> removal.announceRemoved(later, generation, restoring));
    }
}
