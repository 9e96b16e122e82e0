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

    private record Hashed(NodeId requester, long id, Maintenance.Validation outcome) implements Command {}

    private record StreamEventReceived(RangeStreamer.Event event) implements Command {}

    /** An outstanding request, with the Merkle tree parts received so far. */
    private record PendingRequest(SendRequest ask, MerkleTreeAssembler parts) {}

    /** A sync that this node is running for a repair coordinator. */
    private record Exchange(NodeId requester, long id, Repair repair) {}

    /** A request that this node is running as a replica. */
    private record Running(NodeId requester, long id) {}

    private final Setup setup;
    private final TimerScheduler<Command> timers;
    private final Set<Running> running = new HashSet<>();

    /** The coordinators for which this process has built a Merkle tree. */
    private final Set<NodeId> validatedFor = new TreeSet<>();

    private final SortedMap<Long, PendingRequest> pendingRequests = new TreeMap<>();
    private final SortedMap<String, Exchange> exchanges = new TreeMap<>();
    private final ActorRef<RangeStreamer.Event> streamed;
    private long nextId;
    private int plans;

    private Repairs(ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        this.nextId = (long) setup.generation() << Integer.SIZE;
        this.streamed = context.messageAdapter(RangeStreamer.Event.class, StreamEventReceived::new);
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
                .onMessage(StreamEventReceived.class, moved -> onStreamEvent(moved.event()))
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
        pendingRequests.forEach((id, pending) -> send(pending.ask().replica(), new RepairMessage.Abort(id)));
        return onAbandon();
    }

    private Behavior<Command> onSendRequest(SendRequest ask) {
        long id = nextId++;
        pendingRequests.put(id, new PendingRequest(ask, new MerkleTreeAssembler(setup.partitioner())));
        return request(id, ask, RESEND_DELAY_MIN);
    }

    private Behavior<Command> onResend(Resend resend) {
        var ask = requireNonNull(pendingRequests.get(resend.id())).ask();
        var delay = resend.waited().multipliedBy(2);
        return request(resend.id(), ask, delay.compareTo(RESEND_DELAY_MAX) < 0 ? delay : RESEND_DELAY_MAX);
    }

    private Behavior<Command> request(long id, SendRequest ask, Duration resendDelay) {
        send(ask.replica(), ask.request().apply(id));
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
        if (message instanceof RepairMessage.Request && !running.add(new Running(peer, message.id()))) {
            return this;
        }
        if (message instanceof RepairMessage.Validate validate) {
            validatedFor.add(peer);
            validate(peer, validate);
        } else if (message instanceof RepairMessage.Sync && !validatedFor.contains(peer)) {
            // The compared data may be gone. Cassandra no longer knows the parent repair session.
            running.remove(new Running(peer, message.id()));
            send(peer, new RepairMessage.Failure(message.id(), "the node has restarted since its validation"));
        } else if (message instanceof RepairMessage.Sync sync) {
            exchange(peer, sync);
        } else if (message instanceof RepairMessage.Abort) {
            exchanges.forEach((plan, exchange) -> {
                if (exchange.requester().equals(peer) && exchange.id() == message.id()) {
                    setup.streamer().tell(new RangeStreamer.Cancel(plan, peer + " has cancelled its repair"));
                }
            });
        } else {
            onResponse((RepairMessage.Response) message);
        }
        return this;
    }

    private void validate(NodeId requester, RepairMessage.Validate validate) {
        var self = getContext().getSelf();
        ActorRef<Maintenance.Validation> hashing = getContext().spawnAnonymous(Behaviors.receiveMessage(outcome -> {
            self.tell(new Hashed(requester, validate.id(), outcome));
            return Behaviors.stopped();
        }));
        setup.store().tell(new Maintenance.Validate(validate.ranges(), hashing));
    }

    private Behavior<Command> onHashed(Hashed hashed) {
        running.remove(new Running(hashed.requester(), hashed.id()));
        if (hashed.outcome() instanceof Maintenance.Validated validated) {
            MerkleTreeAssembler.messages(hashed.id(), validated.trees())
                    .forEach(message -> send(hashed.requester(), message));
        } else {
            var reason = ((Maintenance.Failed) hashed.outcome()).reason();
            send(hashed.requester(), new RepairMessage.Failure(hashed.id(), reason));
        }
        return this;
    }

    private void exchange(NodeId requester, RepairMessage.Sync sync) {
        var plan = setup.node() + "-" + setup.generation() + "-repair-" + plans++;
        exchanges.put(plan, new Exchange(requester, sync.id(), new Repair(requester, sync.options())));
        setup.streamer().tell(new RangeStreamer.Stream(plan, RangeStreamer.REPAIR, sync.transfers(), streamed));
    }

    private Behavior<Command> onStreamEvent(RangeStreamer.Event event) {
        var exchange = exchanges.get(event.plan());
        if (exchange == null) {
            throw new IllegalStateException(setup.node() + " received an event for stream plan " + event.plan()
                    + ", which has already finished");
        }
        setup.subscriber().tell(new Streamed(exchange.repair(), event));
        if (event instanceof RangeStreamer.Finished finished) {
            exchanges.remove(event.plan());
            running.remove(new Running(exchange.requester(), exchange.id()));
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
            if (pending.parts().add(trees)) {
                end(response.id(), pending, new Operation.Trees(pending.parts().trees()));
            }
        } else if (response instanceof RepairMessage.Failure failure) {
            end(response.id(), pending, new Operation.RepairFailure(failure.reason()));
        } else if (response instanceof RepairMessage.Synced) {
            end(response.id(), pending, Operation.Synced.INSTANCE);
        } else {
            throw new IllegalStateException("unexpected repair response: " + response.kind());
        }
    }

    private void end(long id, PendingRequest pending, Operation.RepairResponse response) {
        pendingRequests.remove(id);
        timers.cancel(id);
        var ask = pending.ask();
        ask.replyTo().tell(new Operation.RepairResponded(ask.replica(), ask.sequence(), response));
    }

    /** Fails the outstanding requests to the peer, because a request or its response may have been lost. */
    private Behavior<Command> onConnectionLost(ConnectionLost lost) {
        new TreeMap<>(pendingRequests).forEach((id, pending) -> {
            if (pending.ask().replica().equals(lost.peer())) {
                end(id, pending, new Operation.RepairFailure("the connection to " + lost.peer() + " was lost"));
            }
        });
        return this;
    }
}
