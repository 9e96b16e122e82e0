package io.ringsim.operation.service;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.network.Network;
import io.ringsim.operation.Failures;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.RingHandover;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One node's share of a dead node's removal, like Cassandra's {@code StorageService.restoreReplicaCount}. Fetches the
 * ranges that this node gains or must complete from live replicas, then sends the removal coordinator a confirmation
 * that lists any data it could not fetch. The confirmation is resent until acknowledged, except while the coordinator is down.
 */
final class RestoreReplicas {
    /** The time to wait for an acknowledgement before resending (the request timeout in Cassandra). */
    private static final Duration ACK_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The parameters of this node's share of a removal.
     *
     * @param plan the id of the stream plan, unique per node and generation
     * @param generation the generation in which the dead node is REMOVING
     * @param coordinator the node that coordinates the removal
     * @param subscriber receives the stream events
     */
    record Setup(
            NodeId node,
            String plan,
            NodeId dead,
            int generation,
            NodeId coordinator,
            OperationSettings settings,
            Network network,
            ActorRef<RangeStreamer.Command> streamer,
            ActorRef<? super Removals.Streamed> subscriber) {}

    sealed interface Command {}

    record RingChanged(RingKnowledge knowledge) implements Command {}

    enum Acknowledged implements Command {
        INSTANCE
    }

    private record Streamed(RangeStreamer.Event event) implements Command {}

    private enum AckTimedOut implements Command {
        INSTANCE
    }

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Setup setup;

    /** Why the stream plan has failed, if it has. */
    private Optional<Failure> failure = Optional.empty();

    /** The ranges that this node has recorded as incomplete, because their sources lack data. */
    private List<MissingData> incomplete = List.of();

    private RestoreReplicas(ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
        this.context = context;
        this.timers = timers;
        this.setup = setup;
    }

    static Behavior<Command> create(Setup setup, RingKnowledge knowledge) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new RestoreReplicas(context, timers, setup).begin(knowledge)));
    }

    private Behavior<Command> begin(RingKnowledge knowledge) {
        if (!isCoordinatorUp(knowledge)) {
            return awaitingCoordinator(this::begin);
        }
        var movement = movement(knowledge);
        var gained = movement.transfers().stream()
                .filter(transfer -> transfer.to().equals(setup.node()))
                .toList();
        var missing = movement.missing().stream()
                .filter(data -> data.replica().equals(setup.node()))
                .toList();
        if (gained.isEmpty()) {
            return confirm(knowledge, missing);
        }
        var events = context.messageAdapter(RangeStreamer.Event.class, Streamed::new);
        setup.streamer()
                .tell(new RangeStreamer.Stream(setup.plan(), "Restore replica count", gained, events)
                        .withAcceptsIncomplete(true)
                        .withRingVersion(knowledge.loggedRingVersion()));
        return streaming(knowledge, gained, missing);
    }

    /**
     * Waits for the coordinator to be marked up, for example after a restart or a partition. Stops if the removal
     * finishes first.
     */
    private Behavior<Command> awaitingCoordinator(Function<RingKnowledge, Behavior<Command>> next) {
        return Behaviors.receive(Command.class)
                .onMessage(
                        RingChanged.class,
                        change -> isRemovalFinished(change.knowledge())
                                ? Behaviors.stopped()
                                : next.apply(change.knowledge()))
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    private boolean isRemovalFinished(RingKnowledge knowledge) {
        return !knowledge.view().ring().isMember(setup.dead());
    }

    private boolean isCoordinatorUp(RingKnowledge knowledge) {
        return setup.coordinator().equals(setup.node()) || knowledge.up().contains(setup.coordinator());
    }

    /** Plans the transfers of the whole removal. The result is empty if the removal cannot be planned on this node's view. */
    private RangeMovement movement(RingKnowledge knowledge) {
        // the REMOVING state may arrive before this node has marked the dead node down
        var alive =
                knowledge.alive(setup.node()).and(node -> !node.equals(setup.dead()) && !knowledge.hasLostData(node));
        var sources = setup.settings().sourceChoice(/* strict= */ false, alive);
        var view = knowledge.viewToPlanOn();
        if (!(RangeMovement.remove(view, knowledge.keyspaces(), setup.dead(), sources) instanceof RangeMovement plan)) {
            return new RangeMovement(setup.dead(), List.of(), List.of(), List.of());
        }
        if (!setup.settings().quorumSources()) {
            return plan;
        }
        var after = view.ringAfterAllLeft().without(setup.dead());
        return new RingHandover(view.ring(), after, knowledge.keyspaces(), Optional.of(setup.dead()), alive)
                .planRemoval();
    }

    /** Waits for the stream plan to finish, then sends the confirmation, even if the plan has failed. */
    private Behavior<Command> streaming(RingKnowledge knowledge, List<Transfer> gained, List<MissingData> missing) {
        return Behaviors.receive(Command.class)
                .onMessage(RingChanged.class, change -> streaming(change.knowledge(), gained, missing))
                .onMessage(Streamed.class, streamed -> {
                    setup.subscriber().tell(new Removals.Streamed(new RemoveNode(setup.dead()), streamed.event()));
                    if (!(streamed.event() instanceof RangeStreamer.Finished finished)) {
                        return Behaviors.same();
                    }
                    failure = finished.succeeded()
                            ? Optional.empty()
                            : Optional.of(Failures.ofSessions(finished.sessions()));
                    incomplete = finished.missing();
                    return confirm(knowledge, withFailedTransfers(missing, gained, finished));
                })
                .onAnyMessage(early -> Behaviors.same())
                .build();
    }

    private static List<MissingData> withFailedTransfers(
            List<MissingData> missing, List<Transfer> gained, RangeStreamer.Finished finished) {
        var allMissing = new ArrayList<>(missing);
        var unfinished = new ArrayList<>(gained);
        finished.sessions()
                .forEach(session -> unfinished.removeAll(session.done())); // a peer can have several sessions
        for (var session : finished.sessions()) {
            if (!session.failure().isEmpty()) {
                var lost = unfinished.stream()
                        .filter(transfer -> transfer.from().equals(session.peer()))
                        .toList();
                unfinished.removeAll(lost);
                allMissing.addAll(MissingData.of(lost, session.failure()));
            }
        }
        return allMissing;
    }

    private Behavior<Command> confirm(RingKnowledge knowledge, List<MissingData> missing) {
        if (!isCoordinatorUp(knowledge)) {
            return isRemovalFinished(knowledge)
                    ? Behaviors.stopped()
                    : awaitingCoordinator(later -> confirm(later, missing));
        }
        setup.network()
                .send(
                        setup.node(),
                        setup.coordinator(),
                        RemovalMessage.CHANNEL,
                        new RemovalMessage.ReplicationDone(
                                setup.dead(), setup.generation(), missing, failure, incomplete));
        timers.startSingleTimer(AckTimedOut.INSTANCE, ACK_TIMEOUT);
        return confirming(knowledge, missing);
    }

    /** Waits for the coordinator's acknowledgement, and resends the confirmation after a timeout. */
    private Behavior<Command> confirming(RingKnowledge knowledge, List<MissingData> missing) {
        return Behaviors.receive(Command.class)
                .onMessageEquals(Acknowledged.INSTANCE, Behaviors::stopped)
                .onMessage(RingChanged.class, change -> confirming(change.knowledge(), missing))
                .onMessageEquals(AckTimedOut.INSTANCE, () -> confirm(knowledge, missing))
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }
}
