package io.ringsim.operation.service;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.spi.FailureHook;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Handles a node's share of dead node removals, regardless of which node coordinates them. Spawns a
 * {@link RestoreReplicas} actor per removal to fetch the ranges that this node gains, and acknowledges the
 * confirmations that other replicas send to this node.
 */
public final class Removals extends AbstractBehavior<Removals.Command> {
    /** The number of times that a failed restore is reported. The report is repeated because the coordinator may be unreachable. */
    private static final int FAILURE_REPORTS_MAX = 60;

    private static final Duration FAILURE_REPORT_INTERVAL = Duration.ofSeconds(10);

    /**
     * The dependencies of the removal actor.
     *
     * @param generation the local node's generation
     * @param subscriber receives the events of the streams that restore replicas
     */
    public record Setup(
            NodeId node,
            int generation,
            OperationSettings settings,
            Network network,
            ActorRef<RangeStreamer.Command> streamer,
            ActorRef<? super Streamed> subscriber) {}

    /** A stream event from restoring replicas for a removal. */
    public record Streamed(RemoveNode removal, RangeStreamer.Event event) {}

    public sealed interface Command extends DeadLetterSuppression {}

    /** Signals that the ring or the liveness of a peer has changed, with the gossip states that caused the change. */
    public record RingChanged(RingKnowledge knowledge, List<Endpoint> updates) implements Command {
        public RingChanged {

            updates = List.copyOf(updates);
        }
    }

    /** Subscribes to the confirmations for a removal, replacing the previous subscription. */
    public record Await(NodeId dead, int generation, ActorRef<Operation.Command> replyTo) implements Command {}

    /** Asks another coordinator about its removal. If that has failed, the subscribed operation is cancelled. */
    public record Inquire(NodeId dead, int generation, NodeId coordinator) implements Command {}

    private record OperationEnded(ActorRef<Operation.Command> operation) implements Command {}

    private record FromPeer(NodeId peer, RemovalMessage message) implements Command {}

    private record ConnectionLost(NodeId peer) implements Command {}

    /** Signals that the actor that restores replicas has stopped, whether or not it succeeded. */
    private record Restored(Removal removal) implements Command {}

    /** Signals that an exception has stopped the actor that restores replicas, or that its report is due again. */
    private record RestoreFailed(Removal removal, String reason, int attempt) implements Command {}

    /**
     * Identifies a removal. Nodes that remove the same node at the same time announce it as REMOVING in the same
     * generation, so the coordinator is part of the identity.
     */
    private record Removal(NodeId dead, int generation, NodeId coordinator) {
        static final Comparator<Removal> ORDER = Comparator.comparing(Removal::dead)
                .thenComparingInt(Removal::generation)
                .thenComparing(Removal::coordinator);
    }

    private final Setup setup;
    private final SortedMap<Removal, ActorRef<RestoreReplicas.Command>> restoreActors = new TreeMap<>(Removal.ORDER);
    /**
     * The gossip states of the REMOVING nodes for which no restore has started yet. Gossip can announce a removal before this node
     * has learned its entry of the metadata log, and the restore must wait for that entry.
     */
    private final SortedMap<NodeId, Endpoint> announcedRemovals = new TreeMap<>();

    private Optional<Await> subscription = Optional.empty();
    private Predicate<NodeId> isMember = node -> true;
    private int planCount;

    private Removals(ActorContext<Command> context, Setup setup) {
        super(context);
        this.setup = setup;
        setup.network()
                .attach(
                        setup.node(),
                        RemovalMessage.CHANNEL,
                        Inbox.of(context.getSelf(), FromPeer::new, (peer, reason) -> new ConnectionLost(peer)));
    }

    /** Creates the actor, which attaches itself to the node's removal channel. */
    public static Behavior<Command> create(Setup setup) {
        return Behaviors.setup(context -> new Removals(context, setup));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(RingChanged.class, this::onRingChanged)
                .onMessage(Await.class, this::onAwait)
                .onMessage(Inquire.class, this::onInquire)
                .onMessage(OperationEnded.class, this::onOperationEnded)
                .onMessage(FromPeer.class, this::onFromPeer)
                .onMessage(Restored.class, this::onRestoreStopped)
                .onMessage(RestoreFailed.class, this::onRestoreFailed)
                .onMessage(ConnectionLost.class, lost -> this) // unacknowledged confirmations are resent
                .build();
    }

    private Behavior<Command> onRingChanged(RingChanged change) {
        restoreActors.values().forEach(restore -> restore.tell(new RestoreReplicas.RingChanged(change.knowledge())));
        for (var endpoint : change.updates()) {
            boolean isPeerRemoval = endpoint.status() == Status.REMOVING
                    && !endpoint.node().equals(setup.node())
                    && change.knowledge().view().ring().isMember(endpoint.node());
            if (isPeerRemoval) {
                announcedRemovals.put(endpoint.node(), endpoint);
            }
        }
        var view = change.knowledge().view();
        isMember = view.ring()::isMember;
        announcedRemovals.keySet().removeIf(isMember.negate());
        for (var dead : List.copyOf(announcedRemovals.values())) {
            if (!change.knowledge().lagsBehindRemovalOf(dead.node())) {
                announcedRemovals.remove(dead.node());
                onRemovalAnnounced(dead, change.knowledge());
            }
        }
        return this;
    }

    /**
     * Starts to restore replicas, unless this node is already doing so. If this node is removing the same dead node but the
     * announcement names another coordinator, also notifies the local operation.
     */
    private void onRemovalAnnounced(Endpoint dead, RingKnowledge knowledge) {
        var removal = new Removal(dead.node(), dead.generation(), dead.remover().get(0));
        if (!removal.coordinator().equals(setup.node())) {
            operationFor(removal.dead(), removal.generation())
                    .ifPresent(operation -> operation.tell(new Operation.Superseded(removal.coordinator())));
        }
        if (!restoreActors.containsKey(removal)) {
            spawnRestore(removal, knowledge);
        }
    }

    private void spawnRestore(Removal removal, RingKnowledge knowledge) {
        planCount++;
        var plan = setup.node() + "-" + setup.generation() + "-restore-" + planCount;
        var restoreSetup = new RestoreReplicas.Setup(
                setup.node(),
                plan,
                removal.dead(),
                removal.generation(),
                removal.coordinator(),
                setup.settings(),
                setup.network(),
                setup.streamer(),
                setup.subscriber());
        var self = getContext().getSelf();
        var behavior = FailureHook.around(
                RestoreReplicas.Command.class, RestoreReplicas.create(restoreSetup, knowledge), reason -> {
                    setup.streamer().tell(new RangeStreamer.Cancel(plan, reason));
                    self.tell(new RestoreFailed(removal, reason, /* attempt= */ 1));
                });
        var restore = getContext().spawnAnonymous(behavior);
        restoreActors.put(removal, restore);
        getContext().watchWith(restore, new Restored(removal));
    }

    private Behavior<Command> onRestoreStopped(Restored stopped) {
        restoreActors.remove(stopped.removal());
        return this;
    }

    private Behavior<Command> onRestoreFailed(RestoreFailed failure) {
        var removal = failure.removal();
        var report = new RemovalMessage.ReplicationFailed(removal.dead(), removal.generation(), failure.reason());
        setup.network().send(setup.node(), removal.coordinator(), RemovalMessage.CHANNEL, report);
        if (failure.attempt() < FAILURE_REPORTS_MAX) {
            var nextAttempt = new RestoreFailed(removal, failure.reason(), failure.attempt() + 1);
            getContext().scheduleOnce(FAILURE_REPORT_INTERVAL, getContext().getSelf(), nextAttempt);
        }
        return this;
    }

    private Behavior<Command> onAwait(Await await) {
        subscription = Optional.of(await);
        return this;
    }

    private Behavior<Command> onInquire(Inquire inquire) {
        var inquiry = new RemovalMessage.RemovalInquiry(inquire.dead(), inquire.generation());
        setup.network().send(setup.node(), inquire.coordinator(), RemovalMessage.CHANNEL, inquiry);
        return this;
    }

    /** Responds only if the removal has failed. The first inquiry starts to watch the operation, and a later one learns of its end. */
    private void onInquiry(NodeId peer, RemovalMessage.RemovalInquiry inquiry) {
        var operation = operationFor(inquiry.dead(), inquiry.generation());
        if (operation.isPresent()) {
            getContext().watchWith(operation.get(), new OperationEnded(operation.get()));
        } else if (isMember.test(inquiry.dead())) {
            var abandoned = new RemovalMessage.RemovalAbandoned(inquiry.dead(), inquiry.generation());
            setup.network().send(setup.node(), peer, RemovalMessage.CHANNEL, abandoned);
        }
    }

    private Behavior<Command> onOperationEnded(OperationEnded ended) {
        subscription = subscription.filter(await -> !await.replyTo().equals(ended.operation()));
        return this;
    }

    private void cancelOperation(FromPeer from, String reason) {
        var cancel = new Operation.Cancel(Operation.Failure.of(Operation.Cause.OTHER, reason, from.peer()));
        operationFor(from.message().dead(), from.message().generation()).ifPresent(operation -> operation.tell(cancel));
    }

    /** Returns this node's own operation for the removal, if it has one. */
    private Optional<ActorRef<Operation.Command>> operationFor(NodeId dead, int generation) {
        return subscription
                .filter(await -> await.dead().equals(dead) && await.generation() == generation)
                .map(Await::replyTo);
    }

    private Behavior<Command> onFromPeer(FromPeer from) {
        var message = from.message();
        switch (message) {
            case RemovalMessage.ReplicationDone confirmation -> {
                // Acknowledge even an unexpected confirmation, or the sender would resend it forever.
                setup.network()
                        .send(
                                setup.node(),
                                from.peer(),
                                RemovalMessage.CHANNEL,
                                new RemovalMessage.ReplicationAck(confirmation.dead(), confirmation.generation()));
                operationFor(confirmation.dead(), confirmation.generation())
                        .ifPresent(operation -> operation.tell(new Operation.Confirmed(
                                from.peer(),
                                confirmation.missing(),
                                confirmation.failure(),
                                confirmation.incomplete())));
            }
            case RemovalMessage.ReplicationFailed failure ->
                cancelOperation(from, from.peer() + " could not restore replicas: " + failure.reason());
            case RemovalMessage.RemovalInquiry inquiry -> onInquiry(from.peer(), inquiry);
            case RemovalMessage.RemovalAbandoned _ ->
                cancelOperation(
                        from,
                        from.peer() + " took over the removal of " + message.dead()
                                + " and failed; run the removal again");
            case RemovalMessage.ReplicationAck _ -> {
                var restore = restoreActors.get(new Removal(message.dead(), message.generation(), from.peer()));
                if (restore != null) {
                    restore.tell(RestoreReplicas.Acknowledged.INSTANCE);
                }
            }
        }
        return this;
    }
}
