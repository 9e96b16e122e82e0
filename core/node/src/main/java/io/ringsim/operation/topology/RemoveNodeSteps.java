package io.ringsim.operation.topology;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cancel;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.Confirmed;
import io.ringsim.operation.Operation.DelayElapsed;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.Operation.Force;
import io.ringsim.operation.Operation.RingChanged;
import io.ringsim.operation.Operation.Superseded;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.operation.service.Removals;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.PlannedChange;
import io.ringsim.operation.step.Steps;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Membership.AnnounceRemoval;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps of Cassandra's {@code StorageService.removeNode}.
 * <ol>
 *   <li>Reject the request if the node is alive or not a member.
 *   <li>Sleep for the ring delay and verify that the node has not come back.
 *   <li>Gossip the node as REMOVING with a higher generation. The nodes that gain its ranges become pending replicas,
 *       fetch the ranges from live replicas, and confirm ({@code RestoreReplicas}).
 *   <li>Wait for confirmations from all gaining nodes that were alive at the start.
 *   <li>Gossip the node as REMOVED.
 * </ol>
 *
 * <p>The {@link Protocol} can insert steps before each of the two announcements, such as entries of the metadata log.
 *
 * <p>If a gaining node dies, a gossiped removal waits until it is forced, and a logged one waits two minutes. If the coordinator stops, the dead node stays
 * REMOVING and any member can remove it again. As in Cassandra, missing data does not fail a gossiped removal, and is listed
 * in the outcome.
 *
 * <p>If two nodes announce the same removal at the same time, one announcement prevails on all nodes. The other
 * coordinator then waits for that removal and ends with it. It learns of a failure by asking.
 */
public final class RemoveNodeSteps {
    /** Ensures that at least one gossip round completes before the outcome is reported. */
    private static final Duration TWO_GOSSIP_ROUNDS = Duration.ofSeconds(2);

    private static final Duration INQUIRY_INTERVAL = Duration.ofSeconds(10);

    private static final String AWAITS = ". Waiting for replication confirmation from ";

    /** The steps that depend on the {@link TopologyProtocol}. Each step takes the generation of the dead node, which the announcement of REMOVING increments. */
    public interface Protocol {
        /** Begins the removal after the ring delay. */
        Behavior<Command> start(RingKnowledge knowledge, int generation, RemovalProgress progress);

        /** Continues after a change of the ring, while confirmations are outstanding. */
        Behavior<Command> onRingChanged(RingKnowledge knowledge, int generation, RemovalProgress progress);

        /** Continues after a timeout that {@link #onRingChanged} has started. */
        default Behavior<Command> onReplicaTimeout(RingKnowledge knowledge, int generation, RemovalProgress progress) {
            return Behaviors.same();
        }

        /** Completes the removal after all confirmations. */
        Behavior<Command> finish(RingKnowledge knowledge, int generation, RemovalProgress progress);

        /** Handles {@link Force}, which can arrive during any step. */
        Behavior<Command> force(RingKnowledge knowledge, int generation, RemovalProgress progress);
    }

    private final OperationContext operation;
    private final Steps steps;
    private final TopologyOperations topology;
    private final ActorRef<Removals.Command> removals;
    private final RemoveNode request;
    private final NodeId dead;
    private final Protocol protocol;

    /**
     * Creates the steps of a removal.
     *
     * @param removals the removal actor of the coordinating node
     */
    public RemoveNodeSteps(
            OperationContext operation,
            Steps steps,
            TopologyOperations topology,
            ActorRef<Removals.Command> removals,
            RemoveNode request) {
        this.operation = operation;
        this.steps = steps;
        this.topology = topology;
        this.removals = removals;
        this.request = request;
        this.dead = request.node();
        this.protocol = topology.removal(this, request);
    }

    /** Validates the request, and starts to sleep for the ring delay. */
    public Behavior<Command> begin(RingKnowledge knowledge) {
        if (dead.equals(operation.node())) {
            return steps.refuseAsInvalid("Cannot remove self");
        }
        var sources = steps.anyLiveSource(knowledge.alive(operation.node()));
        var plan = request.movement(knowledge.view(), knowledge.keyspaces(), sources);
        if (plan instanceof Refusal refusal) {
            return steps.refuse(refusal);
        }
        var movement = (RangeMovement) plan;
        if (knowledge.view().leaving().contains(dead)) {
            steps.report("Node " + dead + " is already being removed, continuing removal anyway");
        }
        movement.warnings().forEach(steps::report);
        var delay = operation.settings().ringDelay();
        steps.report("Sleeping for " + Amounts.duration(delay) + " to ensure " + dead + " does not change");
        steps.wakeAfter(delay);
        var progress = RemovalProgress.of(new PlannedChange(request, movement, knowledge));
        int generation = knowledge.view().generation(dead);
        steps.onForce(latest -> protocol.force(latest, generation, progress));
        if (request.force()) {
            steps.self().tell(Force.INSTANCE);
        }
        return verifyingDead(knowledge, generation, progress);
    }

    /** Waits for the ring delay to see whether the dead node comes back. */
    private Behavior<Command> verifyingDead(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        return Behaviors.receive(Command.class)
                .onMessage(RingChanged.class, change -> verifyingDead(change.knowledge(), generation, progress))
                .onMessageEquals(
                        DelayElapsed.INSTANCE,
                        () -> topology.refresh(knowledge, later -> protocol.start(later, generation, progress)))
                .onMessageEquals(Force.INSTANCE, () -> protocol.force(knowledge, generation, progress))
                .onMessage(Cancel.class, cancel -> steps.fail(cancel.why()))
                .onAnyMessage(unexpected -> Behaviors.unhandled())
                .build();
    }

    /** Continues unless the dead node has come back. */
    public Behavior<Command> ifStillDead(RingKnowledge knowledge, int generation, Steps.Next next) {
        return knowledge.view().generation(dead) != generation || knowledge.up().contains(dead)
                ? steps.fail(Failure.of(
                        Cause.NODE_ALIVE, "Endpoint " + dead + " generation changed while trying to remove it", dead))
                : next.apply(knowledge);
    }

    /** Gossips the dead node as REMOVING in its next generation, and waits for the new replicas to confirm. */
    public Behavior<Command> advertise(RingKnowledge knowledge, RemovalProgress progress) {
        int nextGeneration = knowledge.view().generation(dead) + 1;
        removals.tell(new Removals.Await(dead, nextGeneration, steps.self()));
        operation.actors().membership().tell(new AnnounceRemoval(dead, nextGeneration, Status.REMOVING));
        steps.report("Advertising removal for " + dead);
        return finishOrAwaitConfirmations(knowledge, nextGeneration, progress);
    }

    public Behavior<Command> finishOrAwaitConfirmations(
            RingKnowledge knowledge, int generation, RemovalProgress progress) {
        if (progress.unconfirmed().isEmpty()) {
            return protocol.finish(knowledge, generation, progress);
        }
        steps.report("Removing node " + dead + AWAITS + progress.unconfirmed().keySet() + ".");
        return awaitingConfirmations(knowledge, generation, progress);
    }

    /** Reads the replicas that a removal waits for from the text of its step, as an operator does. Other steps name none. */
    public static List<NodeId> awaitedReplicas(String step) {
        if (!step.contains(AWAITS)) {
            return List.of();
        }
        var names = step.substring(step.lastIndexOf('[') + 1, step.lastIndexOf(']'));
        return Stream.of(names.split(", ", -1)).map(NodeId::new).toList();
    }

    /** Waits for the replicas' confirmations. */
    public Behavior<Command> awaitingConfirmations(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        return Behaviors.receive(Command.class)
                .onMessage(Confirmed.class, confirmed -> onConfirmed(confirmed, knowledge, generation, progress))
                .onMessageEquals(
                        DelayElapsed.INSTANCE, () -> protocol.onReplicaTimeout(knowledge, generation, progress))
                .onMessage(
                        RingChanged.class,
                        change -> maybeEndRemoval(change.knowledge(), generation)
                                .orElseGet(() -> protocol.onRingChanged(change.knowledge(), generation, progress)))
                .onMessage(
                        Superseded.class,
                        superseded -> deferToCoordinator(knowledge, generation, progress, superseded.coordinator()))
                .onMessageEquals(Force.INSTANCE, () -> protocol.force(knowledge, generation, progress))
                .onMessage(Cancel.class, cancel -> steps.fail(cancel.why()))
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    private Behavior<Command> onConfirmed(
            Confirmed confirmed, RingKnowledge knowledge, int generation, RemovalProgress progress) {
        if (!progress.unconfirmed().containsKey(confirmed.peer())) {
            return Behaviors.same();
        }
        return finishOrAwaitConfirmations(knowledge, generation, progress.withConfirmation(confirmed));
    }

    private Behavior<Command> deferToCoordinator(
            RingKnowledge knowledge, int generation, RemovalProgress progress, NodeId coordinator) {
        steps.report("Node " + coordinator + " is removing " + dead + " too. Waiting for that removal.");
        steps.wakeAfter(INQUIRY_INTERVAL);
        return awaitingOtherCoordinator(
                knowledge, generation, progress, coordinator, knowledge.view().generation(coordinator));
    }

    /** Waits for the other coordinator to finish. Fails if that node goes down or restarts, which ends its removal. */
    private Behavior<Command> awaitingOtherCoordinator(
            RingKnowledge knowledge,
            int generation,
            RemovalProgress progress,
            NodeId coordinator,
            int coordinatorGeneration) {
        if (!knowledge.up().contains(coordinator)
                || knowledge.view().generation(coordinator) != coordinatorGeneration) {
            return steps.fail(Failure.of(
                    Cause.NODE_DOWN,
                    coordinator + " took over the removal of " + dead + " and is down; run the removal again",
                    coordinator));
        }
        return Behaviors.receive(Command.class)
                .onMessage(
                        RingChanged.class,
                        change -> maybeEndRemoval(change.knowledge(), generation)
                                .orElseGet(() -> awaitingOtherCoordinator(
                                        change.knowledge(), generation, progress, coordinator, coordinatorGeneration)))
                .onMessageEquals(DelayElapsed.INSTANCE, () -> inquire(generation, coordinator))
                .onMessage(
                        Superseded.class,
                        superseded -> deferToCoordinator(knowledge, generation, progress, superseded.coordinator()))
                .onMessageEquals(Force.INSTANCE, () -> protocol.force(knowledge, generation, progress))
                .onMessage(Cancel.class, cancel -> steps.fail(cancel.why()))
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    private Behavior<Command> inquire(int generation, NodeId coordinator) {
        removals.tell(new Removals.Inquire(dead, generation, coordinator));
        steps.wakeAfter(INQUIRY_INTERVAL);
        return Behaviors.same();
    }

    /** Ends the operation if the dead node is gone or has a newer generation. Returns empty if the removal continues. */
    private Optional<Behavior<Command>> maybeEndRemoval(RingKnowledge knowledge, int generation) {
        if (!knowledge.view().ring().isMember(dead)) {
            return Optional.of(completeAsRemovedByPeer());
        }
        if (knowledge.view().generation(dead) > generation) {
            return Optional.of(steps.fail(dead + " came back up, or another node is removing it"));
        }
        return Optional.empty();
    }

    public Behavior<Command> completeAsRemovedByPeer() {
        return steps.completeAfter(
                TWO_GOSSIP_ROUNDS,
                new Completed(List.of(), List.of()),
                "Node " + dead + " was removed by another node, which reports any data that was not restored");
    }

    /** Gossips the node as REMOVED, with a generation higher than any gossiped for it so far. */
    public Behavior<Command> announceRemoved(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        if (!progress.unconfirmed().isEmpty()) {
            steps.report("Removal not confirmed for " + progress.unconfirmed().keySet());
        }
        var missing = progress.missingIfCompletedNow(knowledge);
        missing.forEach(data ->
                operation.owner().tell(new Operation.Step(data.toString(), List.of(data), /* isWarning= */ false)));
        operation.actors().membership().tell(new AnnounceRemoval(dead, generation + 1, Status.REMOVED));
        steps.report("Completing removal of " + dead);
        return steps.completeAfter(
                TWO_GOSSIP_ROUNDS, new Completed(List.of(), missing), "Node " + dead + " is removed");
    }
}
