package io.ringsim.operation.service;

import static java.util.Objects.requireNonNull;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;

/**
 * Handles repair messages on a node. As a replica, builds Merkle trees and syncs ranges for any repair coordinator. For
 * a repair that this node coordinates, sends the requests and collects the responses.
 *
 * <p>A request is repeated until it is answered, as in CASSANDRA-18816. A replica ignores a request that it is running.
 */
public final class Repairs extends AbstractBehavior<Repairs.Command> {
    private static final Duration RESEND_DELAY_MIN = Duration.ofSeconds(10);
    private static final Duration RESEND_DELAY_MAX = Duration.ofMinutes(2);

    /**
     * The dependencies of the repair actor.
     *
     * @param generation the local node's generation
     * @param subscriber receives the events of repair streams
     */
    public record Setup(
            NodeId node,
            int generation,
            Partitioner partitioner,
            Network network,
            ActorRef<RangeStreamer.Command> streamer,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super Streamed> subscriber) {}

    public sealed interface Command extends DeadLetterSuppression {}

    /** A stream event from syncing ranges for a repair. */
    public record Streamed(Repair repair, RangeStreamer.Event event) {}

    /**
     * Sends a repair request to a replica, which may be the local node. Replies at most once.
     *
     * @param sequence the sequence number to repeat in the reply
     * @param request builds the request from its id
     */
    public record SendRequest(
            NodeId replica,
            int sequence,
            LongFunction<RepairMessage.Request> request,
            ActorRef<? super Operation.RepairResponded> replyTo)
            implements Command {}

    /** Forgets all outstanding requests. A node coordinates one repair at a time. */
    public enum Abandon implements Command {
        INSTANCE
    }

    /** Cancels the streams of all outstanding requests on their replicas, and forgets the requests. */
    public enum Abort implements Command {
        INSTANCE
    }

    private record FromPeer(NodeId peer, RepairMessage message) implements Command {}

    private record ConnectionLost(NodeId peer) implements Command {}

    private record Resend(long id, Duration waited) implements Command {}

    /** Signals that the local store has built the requested Merkle trees, or has failed to build them. */
    private record Hashed(NodeId requester, long id, Maintenance.Validation outcome) implements Command {}

    private record StreamEventReceived(RangeStreamer.Event event) implements Command {}

    /** An outstanding request, with the Merkle tree parts received so far. */
    private record PendingRequest(SendRequest command, MerkleTreeAssembler assembler) {}

    /** A sync that this node is running for a repair coordinator. */
    private record Exchange(NodeId requester, long id, Repair repair) {}

    /** Identifies a request that this node is running as a replica. */
    private record Running(NodeId requester, long id) {}

    private final Setup setup;
    private final TimerScheduler<Command> timers;
    private final Set<Running> runningRequests = new HashSet<>();

    /** The coordinators for which this process has built a Merkle tree. */
    private final Set<NodeId> validatedFor = new TreeSet<>();

    private final SortedMap<Long, PendingRequest> pendingRequests = new TreeMap<>();
    private final SortedMap<String, Exchange> exchangesByPlanId = new TreeMap<>();
    private final ActorRef<RangeStreamer.Event> streamEventAdapter;
    private long nextId;
    private int planCount;

    private Repairs(ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        // The generation in the high bits keeps the request ids unique across restarts.
        this.nextId = (long) setup.generation() << Integer.SIZE;
        this.streamEventAdapter = context.messageAdapter(RangeStreamer.Event.class, StreamEventReceived::new);
        setup.network()
                .attach(
                        setup.node(),
                        RepairMessage.CHANNEL,
                        Inbox.of(context.getSelf(), FromPeer::new, (peer, reason) -> new ConnectionLost(peer)));
    }

    /** Creates the actor, which attaches itself to the node's repair channel. */
    public static Behavior<Command> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new Repairs(context, timers, setup)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(SendRequest.class, this::onSendRequest)
                .onMessage(Resend.class, this::onResend)
                .onMessage(FromPeer.class, from -> onMessage(from.peer(), from.message()))
                .onMessageEquals(Abandon.INSTANCE, this::onAbandon)
                .onMessageEquals(Abort.INSTANCE, this::onAbort)
                .onMessage(Hashed.class, this::onHashed)
                .onMessage(StreamEventReceived.class, received -> onStreamEvent(received.event()))
                .onMessage(ConnectionLost.class, this::onConnectionLost)
                .build();
    }

    /** Stops repeating the requests of a repair session that has failed, or of a repair that has ended. */
    private Behavior<Command> onAbandon() {
        pendingRequests.keySet().forEach(timers::cancel);
        pendingRequests.clear();
        return this;
    }

    private Behavior<Command> onAbort() {
        pendingRequests.forEach((id, pending) -> send(pending.command().replica(), new RepairMessage.Abort(id)));
        return onAbandon();
    }

    private Behavior<Command> onSendRequest(SendRequest command) {
        long id = nextId++;
        pendingRequests.put(id, new PendingRequest(command, new MerkleTreeAssembler(setup.partitioner())));
        return sendWithRetry(id, command, RESEND_DELAY_MIN);
    }

    private Behavior<Command> onResend(Resend resend) {
        var command = requireNonNull(pendingRequests.get(resend.id())).command();
        var delay = resend.waited().multipliedBy(2);
        return sendWithRetry(resend.id(), command, delay.compareTo(RESEND_DELAY_MAX) < 0 ? delay : RESEND_DELAY_MAX);
    }

    private Behavior<Command> sendWithRetry(long id, SendRequest command, Duration resendDelay) {
        send(command.replica(), command.request().apply(id));
        timers.startSingleTimer(id, new Resend(id, resendDelay), resendDelay);
        return this;
    }

    private void send(NodeId to, RepairMessage message) {
        if (to.equals(setup.node())) {
            getContext().getSelf().tell(new FromPeer(to, message));
        } else {
            setup.network().send(setup.node(), to, RepairMessage.CHANNEL, message);
        }
    }

    private Behavior<Command> onMessage(NodeId peer, RepairMessage message) {
        if (message instanceof RepairMessage.Request request) {
            onRequest(peer, request);
        } else if (message instanceof RepairMessage.Abort) {
            cancelSync(peer, message.id());
        } else {
            onResponse((RepairMessage.Response) message);
        }
        return this;
    }

    private void onRequest(NodeId requester, RepairMessage.Request request) {
        var key = new Running(requester, request.id());
        if (runningRequests.contains(key)) {
            return;
        }
        if (request instanceof RepairMessage.Validate validate) {
            runningRequests.add(key);
            validatedFor.add(requester);
            validate(requester, validate);
        } else if (validatedFor.contains(requester)) {
            runningRequests.add(key);
            startSync(requester, (RepairMessage.Sync) request);
        } else {
            // This node has restarted since it built its trees, so the compared data may be gone. In Cassandra, a
            // restarted replica no longer knows the parent repair session.
            send(requester, new RepairMessage.Failure(request.id(), "the node has restarted since its validation"));
        }
    }

    private void cancelSync(NodeId requester, long id) {
        for (var entry : exchangesByPlanId.entrySet()) {
            var exchange = entry.getValue();
            if (exchange.requester().equals(requester) && exchange.id() == id) {
                setup.streamer()
                        .tell(new RangeStreamer.Cancel(entry.getKey(), requester + " has cancelled its repair"));
            }
        }
    }

    private void validate(NodeId requester, RepairMessage.Validate validate) {
        var self = getContext().getSelf();
        ActorRef<Maintenance.Validation> replyTo = getContext().spawnAnonymous(Behaviors.receiveMessage(outcome -> {
            self.tell(new Hashed(requester, validate.id(), outcome));
            return Behaviors.stopped();
        }));
        setup.store().tell(new Maintenance.Validate(validate.ranges(), replyTo));
    }

    private Behavior<Command> onHashed(Hashed hashed) {
        runningRequests.remove(new Running(hashed.requester(), hashed.id()));
        if (hashed.outcome() instanceof Maintenance.Validated validated) {
            MerkleTreeAssembler.splitIntoMessages(hashed.id(), validated.trees())
                    .forEach(message -> send(hashed.requester(), message));
        } else {
            var reason = ((Maintenance.Failed) hashed.outcome()).reason();
            send(hashed.requester(), new RepairMessage.Failure(hashed.id(), reason));
        }
        return this;
    }

    private void startSync(NodeId requester, RepairMessage.Sync sync) {
        var planId = setup.node() + "-" + setup.generation() + "-repair-" + planCount;
        planCount++;
        exchangesByPlanId.put(planId, new Exchange(requester, sync.id(), new Repair(requester, sync.options())));
        setup.streamer()
                .tell(new RangeStreamer.Stream(planId, RangeStreamer.REPAIR, sync.transfers(), streamEventAdapter));
    }

    private Behavior<Command> onStreamEvent(RangeStreamer.Event event) {
        var exchange = exchangesByPlanId.get(event.plan());
        if (exchange == null) {
            throw new IllegalStateException(setup.node() + " received an event for stream plan " + event.plan()
                    + ", which has already finished");
        }
        setup.subscriber().tell(new Streamed(exchange.repair(), event));
        if (event instanceof RangeStreamer.Finished finished) {
            exchangesByPlanId.remove(event.plan());
            runningRequests.remove(new Running(exchange.requester(), exchange.id()));
            send(
                    exchange.requester(),
                    finished.succeeded()
                            ? new RepairMessage.Synced(exchange.id())
                            : new RepairMessage.Failure(exchange.id(), Operation.Failed.describe(finished.sessions())));
        }
        return this;
    }

    private void onResponse(RepairMessage.Response response) {
        var pending = pendingRequests.get(response.id());
        if (pending == null) {
            return; // the request has already been abandoned
        }
        if (response instanceof RepairMessage.Trees trees) {
            if (pending.assembler().addAndCheckComplete(trees)) {
                completeRequest(
                        response.id(),
                        pending,
                        new Operation.Trees(pending.assembler().trees()));
            }
        } else if (response instanceof RepairMessage.Failure failure) {
            completeRequest(response.id(), pending, new Operation.RepairFailure(failure.reason()));
        } else if (response instanceof RepairMessage.Synced) {
            completeRequest(response.id(), pending, Operation.Synced.INSTANCE);
        } else {
            throw new IllegalStateException("unexpected repair response: " + response.kind());
        }
    }

    private void completeRequest(long id, PendingRequest pending, Operation.RepairResponse response) {
        pendingRequests.remove(id);
        timers.cancel(id);
        var command = pending.command();
        command.replyTo().tell(new Operation.RepairResponded(command.replica(), command.sequence(), response));
    }

    /** Fails the outstanding requests to the peer, because a request or its response may have been lost. */
    private Behavior<Command> onConnectionLost(ConnectionLost lost) {
        for (var entry : new TreeMap<>(pendingRequests).entrySet()) {
            var pending = entry.getValue();
            if (pending.command().replica().equals(lost.peer())) {
                completeRequest(
                        entry.getKey(),
                        pending,
                        new Operation.RepairFailure("the connection to " + lost.peer() + " was lost"));
            }
        }
        return this;
    }
}
