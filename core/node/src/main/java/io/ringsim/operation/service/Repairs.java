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
import io.ringsim.data.TableId;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Failures;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Request;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TopologyRules;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Handles repair messages on a node. As a replica, builds Merkle trees and syncs ranges for any repair coordinator. For
 * a repair that this node coordinates, sends the requests and collects the responses. A change of replication uses the
 * same path for its {@link RepairMessage.Fetch}.
 *
 * <p>A request is repeated until it is answered, as in CASSANDRA-18816. A replica ignores a request that it is running.
 * With {@link Improvement#BOUNDED_WAITS_FOR_REPLICAS} it responds instead, and a request without any response fails.
 */
public final class Repairs extends AbstractBehavior<Repairs.Command> {
    private static final Duration RESEND_DELAY_MIN = Duration.ofSeconds(10);
    private static final Duration RESEND_DELAY_MAX = Duration.ofMinutes(2);

    /** The delay after which a request fails instead of being sent again. It ends 150 s of silence. */
    private static final Duration LAST_RESEND_DELAY = Duration.ofSeconds(80);

    /**
     * How often a replica reports that its store is still working on a request: for three hours, which allows for the
     * validation of a large range. A sync needs no such limit, because its streams have timeouts.
     */
    private static final long STORE_REPORTS_MAX = Duration.ofHours(3).dividedBy(RESEND_DELAY_MIN);

    /**
     * The dependencies of the repair actor.
     *
     * @param generation the local node's generation
     * @param subscriber receives the events of repair streams
     */
    public record Setup(
            NodeId node,
            int generation,
            TopologyRules rules,
            Partitioner partitioner,
            Network network,
            ActorRef<RangeStreamer.Command> streamer,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super Streamed> subscriber) {}

    public sealed interface Command extends DeadLetterSuppression {}

    /** A stream event from streaming ranges for a repair or an alter. */
    public record Streamed(Request request, RangeStreamer.Event event) {}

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

    /** Forgets the outstanding requests of a repair. A node coordinates one repair at a time. */
    public enum Abandon implements Command {
        INSTANCE
    }

    /** Cancels the streams of a repair's outstanding requests on their replicas, and forgets the requests. */
    public enum Abort implements Command {
        INSTANCE
    }

    /** Like {@link Abort}, for the outstanding {@link RepairMessage.Fetch} requests. */
    public enum AbortFetches implements Command {
        INSTANCE
    }

    private record FromPeer(NodeId peer, RepairMessage message) implements Command {}

    private record ConnectionLost(NodeId peer) implements Command {}

    private record Resend(long id, Duration waited) implements Command {}

    /** Signals that the local store has built the requested Merkle trees, or has failed to build them. */
    private record Hashed(NodeId requester, long id, Maintenance.Validation outcome) implements Command {}

    /** Signals that the local store has answered a request other than a validation. */
    private record StoreReplied(NodeId requester, RepairMessage.Response response) implements Command {}

    private record StreamEventReceived(RangeStreamer.Event event) implements Command {}

    /** An outstanding request, with the Merkle tree parts received so far. */
    private record PendingRequest(SendRequest command, MerkleTreeAssembler assembler) {}

    /** A sync that this node is running for a repair coordinator. */
    private record Exchange(NodeId requester, long id, Request request) {}

    /** Identifies a request that this node is running as a replica. */
    private record Running(NodeId requester, long id) {}

    private final Setup setup;
    private final TimerScheduler<Command> timers;
    /** The requests that this node is running, and how often each has been repeated. */
    private final Map<Running, Integer> runningRequests = new HashMap<>();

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
                .onMessageEquals(Abandon.INSTANCE, () -> abandon(pendingIds(/* areFetches= */ false)))
                .onMessageEquals(Abort.INSTANCE, () -> abort(pendingIds(/* areFetches= */ false)))
                .onMessageEquals(AbortFetches.INSTANCE, () -> abort(pendingIds(/* areFetches= */ true)))
                .onMessage(Hashed.class, this::onHashed)
                .onMessage(StoreReplied.class, this::onStoreReplied)
                .onMessage(StreamEventReceived.class, received -> onStreamEvent(received.event()))
                .onMessage(ConnectionLost.class, this::onConnectionLost)
                .build();
    }

    /** Stops repeating the requests of a repair session that has failed, or of a repair that has ended. */
    private Behavior<Command> abandon(List<Long> ids) {
        for (var id : ids) {
            timers.cancel(id);
            pendingRequests.remove(id);
        }
        return this;
    }

    private Behavior<Command> abort(List<Long> ids) {
        ids.forEach(
                id -> send(requireNonNull(pendingRequests.get(id)).command().replica(), new RepairMessage.Abort(id)));
        return abandon(ids);
    }

    private List<Long> pendingIds(boolean areFetches) {
        return pendingRequests.entrySet().stream()
                .filter(pending -> areFetches
                        == pending.getValue().command().request().apply(pending.getKey())
                                instanceof RepairMessage.Fetch)
                .map(Map.Entry::getKey)
                .toList();
    }

    private Behavior<Command> onSendRequest(SendRequest command) {
        long id = nextId++;
        pendingRequests.put(id, new PendingRequest(command, new MerkleTreeAssembler(setup.partitioner())));
        return sendWithRetry(id, command, RESEND_DELAY_MIN);
    }

    private Behavior<Command> onResend(Resend resend) {
        var pending = requireNonNull(pendingRequests.get(resend.id()));
        var command = pending.command();
        if (setup.rules().has(Improvement.BOUNDED_WAITS_FOR_REPLICAS)
                && resend.waited().equals(LAST_RESEND_DELAY)) {
            var why =
                    Failure.of(Cause.UNREACHABLE, "no response to a repeated request", command.replica(), setup.node());
            completeRequest(resend.id(), pending, new Operation.RepairFailure(why));
            return this;
        }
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
        if (runningRequests.containsKey(key)) {
            if (setup.rules().has(Improvement.BOUNDED_WAITS_FOR_REPLICAS)) {
                reportProgress(requester, request, runningRequests.merge(key, 1, Integer::sum));
            }
            return;
        }
        runningRequests.put(key, 0);
        long id = request.id();
        if (request instanceof RepairMessage.Validate validate) {
            validatedFor.add(requester);
            var replyTo = spawnReplyForwarder((Maintenance.Validation outcome) -> new Hashed(requester, id, outcome));
            setup.store()
                    .tell(new Maintenance.Validate(validate.ranges(), validate.tables(), validate.gcBefore(), replyTo));
        } else if (request instanceof RepairMessage.Recover recover) {
            setup.store().tell(new Maintenance.Recover(recover.step(), spawnResponder(key)));
        } else if (request instanceof RepairMessage.GetState get) {
            setup.store().tell(new Maintenance.GetRepairState(get.ranges(), spawnResponder(key)));
        } else if (request instanceof RepairMessage.Fetch fetch) {
            var alter = Alter.streamsOf(requester, fetch.transfers().get(0).keyspace());
            startPlan(new Exchange(requester, id, alter), "Replication change", fetch.transfers(), List.of());
        } else if (!validatedFor.contains(requester)) {
            // This node has restarted since it built its trees, so the compared data may be gone. In Cassandra, a
            // restarted replica no longer knows the parent repair session.
            var restart = Failure.of(Cause.NODE_DOWN, "the node has restarted since its validation", setup.node());
            onStoreReplied(new StoreReplied(requester, RepairMessage.Failure.of(id, restart)));
        } else if (request instanceof RepairMessage.RecordRepair repair) {
            if (setup.rules().has(Improvement.RESUMES_STREAMS)) {
                setup.streamer().tell(new RangeStreamer.Repaired(repair.ranges()));
            }
            setup.store()
                    .tell(new Maintenance.RecordRepair(
                            repair.ranges(), repair.tables(), repair.startSeconds(), spawnResponder(key)));
        } else {
            var sync = (RepairMessage.Sync) request;
            var exchange = new Exchange(requester, id, new Repair(requester, sync.options()));
            startPlan(exchange, RangeStreamer.REPAIR, sync.transfers(), sync.tables());
        }
    }

    private void reportProgress(NodeId requester, RepairMessage.Request request, int reportCount) {
        if (request instanceof RepairMessage.Sync
                || request instanceof RepairMessage.Fetch
                || reportCount <= STORE_REPORTS_MAX) {
            send(requester, new RepairMessage.InProgress(request.id(), request instanceof RepairMessage.Validate));
        } else {
            var why = Failure.of(Cause.DISK_FAILED, "its disk has not completed the request in 3 hours", setup.node());
            send(requester, RepairMessage.Failure.of(request.id(), why));
        }
    }

    private void cancelSync(NodeId requester, long id) {
        for (var entry : exchangesByPlanId.entrySet()) {
            var exchange = entry.getValue();
            if (exchange.requester().equals(requester) && exchange.id() == id) {
                setup.streamer()
                        .tell(new RangeStreamer.Cancel(
                                entry.getKey(),
                                requester + " has cancelled its "
                                        + exchange.request().nodetoolName()));
            }
        }
    }

    private <T> ActorRef<T> spawnReplyForwarder(Function<T, Command> toCommand) {
        var self = getContext().getSelf();
        return getContext().spawnAnonymous(Behaviors.receiveMessage(reply -> {
            self.tell(toCommand.apply(reply));
            return Behaviors.stopped();
        }));
    }

    /** Returns the address for the store's reply to a request. */
    private ActorRef<Object> spawnResponder(Running request) {
        return spawnReplyForwarder(reply -> new StoreReplied(request.requester(), toResponse(request.id(), reply)));
    }

    private RepairMessage.Response toResponse(long id, Object storeReply) {
        if (storeReply instanceof Maintenance.Failed failed) {
            return RepairMessage.Failure.of(id, Failures.ofStore(failed, setup.node()));
        }
        return storeReply instanceof Maintenance.RepairState state
                ? new RepairMessage.State(id, state)
                : new RepairMessage.Synced(id);
    }

    private Behavior<Command> onStoreReplied(StoreReplied replied) {
        runningRequests.remove(
                new Running(replied.requester(), replied.response().id()));
        send(replied.requester(), replied.response());
        return this;
    }

    private Behavior<Command> onHashed(Hashed hashed) {
        runningRequests.remove(new Running(hashed.requester(), hashed.id()));
        if (hashed.outcome() instanceof Maintenance.Validated validated) {
            MerkleTreeAssembler.splitIntoMessages(hashed.id(), validated.trees())
                    .forEach(message -> send(hashed.requester(), message));
        } else {
            send(hashed.requester(), toResponse(hashed.id(), hashed.outcome()));
        }
        return this;
    }

    private void startPlan(Exchange exchange, String name, List<Transfer> transfers, List<TableId> tables) {
        var planId = setup.node() + "-" + setup.generation() + "-"
                + exchange.request().name() + "-" + planCount;
        planCount++;
        exchangesByPlanId.put(planId, exchange);
        setup.streamer()
                .tell(new RangeStreamer.Stream(planId, name, transfers, Optional.empty(), tables, streamEventAdapter));
    }

    private Behavior<Command> onStreamEvent(RangeStreamer.Event event) {
        var exchange = exchangesByPlanId.get(event.plan());
        if (exchange == null) {
            throw new IllegalStateException(setup.node() + " received an event for stream plan " + event.plan()
                    + ", which has already finished");
        }
        setup.subscriber().tell(new Streamed(exchange.request(), event));
        if (event instanceof RangeStreamer.Finished finished) {
            exchangesByPlanId.remove(event.plan());
            runningRequests.remove(new Running(exchange.requester(), exchange.id()));
            send(
                    exchange.requester(),
                    finished.succeeded()
                            ? new RepairMessage.Synced(exchange.id())
                            : RepairMessage.Failure.of(exchange.id(), Failures.ofSessions(finished.sessions())));
        }
        return this;
    }

    private void onResponse(RepairMessage.Response response) {
        var pending = pendingRequests.get(response.id());
        if (pending == null) {
            return; // the request has already been abandoned
        }
        switch (response) {
            case RepairMessage.Trees trees -> {
                if (pending.assembler().addAndCheckComplete(trees)) {
                    completeRequest(
                            response.id(),
                            pending,
                            new Operation.Trees(pending.assembler().trees()));
                }
            }
            case RepairMessage.Failure failure -> {
                var why = new Failure(failure.cause(), failure.nodes(), failure.reason());
                completeRequest(response.id(), pending, new Operation.RepairFailure(why));
            }
            case RepairMessage.State replica ->
                completeRequest(response.id(), pending, new Operation.ReplicaState(replica.state()));
            case RepairMessage.Synced _ -> completeRequest(response.id(), pending, Operation.Synced.INSTANCE);
            case RepairMessage.InProgress _ ->
                timers.startSingleTimer(response.id(), new Resend(response.id(), RESEND_DELAY_MIN), RESEND_DELAY_MIN);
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
                var reason = "the connection to " + lost.peer() + " was lost";
                var why = Failure.of(Cause.UNREACHABLE, reason, lost.peer(), setup.node());
                completeRequest(entry.getKey(), pending, new Operation.RepairFailure(why));
            }
        }
        return this;
    }
}
