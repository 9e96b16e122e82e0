package io.ringsim.cql.server;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.stream.KillSwitches;
import akka.stream.Materializer;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import com.datastax.oss.protocol.internal.response.Event;
import com.datastax.oss.protocol.internal.response.event.SchemaChangeEvent;
import io.ringsim.cql.system.CqlClusterInfo;
import io.ringsim.network.guard.ConnectionSlots;
import io.ringsim.network.guard.ProcessLimits;
import io.ringsim.node.Node;
import io.ringsim.runtime.Stages;
import io.ringsim.spi.BlockingIo;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The CQL server (native transport) of a node. This actor binds a TCP address and serves Cassandra drivers until it is
 * stopped.
 *
 * <p>{@link CqlServerLimits} bounds the number of connections and the requests in flight.
 */
public final class CqlServer extends AbstractBehavior<CqlServer.Command> {
    private static final int MAX_QUEUED_EVENTS = 256;

    /** The connections of all servers of an actor system, which share the resources of its process. */
    private static final Map<Object, AtomicInteger> CONNECTIONS_BY_SYSTEM =
            Collections.synchronizedMap(new WeakHashMap<>());

    public sealed interface Command {}

    /** Queues the topology and status events until {@link Synchronize}, so that clients do not connect to a peer before it listens. */
    public enum HoldNodeEvents implements Command {
        INSTANCE
    }

    /** Sends the queued events, and replies. By then, the server uses every state that its node published before this message. */
    public record Synchronize(ActorRef<Done> replyTo) implements Command {}

    private record NodeStateChanged(Node.State state) implements Command {}

    private record Bound(Tcp.ServerBinding binding, CompletionStage<Done> listening) implements Command {}

    private record ListenerTerminated(Optional<Throwable> reason) implements Command {}

    private record BindFailed(Throwable reason) implements Command {}

    /** A notification about the server's listening socket: either the bind succeeded, or the server failed. */
    public sealed interface BindStatus {}

    /**
     * The server has bound its address.
     *
     * @param connections returns the current number of client connections; thread-safe
     */
    public record Listening(InetSocketAddress address, IntSupplier connections) implements BindStatus {}

    /**
     * The server has stopped because it could not bind (for example, the port is in use or the address is not local),
     * or because its listening socket closed.
     */
    public record Closed(boolean isBindFailure, String reason) implements BindStatus {}

    private final ActorRef<Node.Command> node;
    private final InetSocketAddress address;
    private final CqlClusterInfo clusterInfo;
    private final Interceptor interceptor;
    private final CqlAccessSettings access;
    private final ActorRef<? super BindStatus> statusSubscriber;
    private final Materializer materializer;
    private final PreparedCache cache = new PreparedCache();
    private final CopyOnWriteArrayList<EventSubscription> feeds = new CopyOnWriteArrayList<>();
    private final List<Supplier<Map<String, Object>>> clients = new CopyOnWriteArrayList<>();
    private final InFlightBytes inFlightBytes;
    private final AtomicInteger hostConnections;
    private final ConnectionSlots beforeLogin;
    private final ProcessLimits process;
    private final RejectionLog rejectionLog = new RejectionLog();
    private final List<Event> heldEvents = new ArrayList<>();
    private boolean isHolding;

    /** The state up to which events have been derived. The state of {@link #service} can be newer, because requests refresh it. */
    private Node.@Nullable State announced;

    private @Nullable QueryProcessor service;
    private Optional<CompletionStage<Tcp.ServerBinding>> binding = Optional.empty();

    private CqlServer(
            ActorContext<Command> context,
            ActorRef<Node.Command> node,
            InetSocketAddress address,
            CqlClusterInfo clusterInfo,
            Interceptor interceptor,
            CqlAccessSettings access,
            ActorRef<? super BindStatus> statusSubscriber) {
        super(context);
        this.node = node;
        this.address = address;
        this.clusterInfo = clusterInfo;
        this.interceptor = interceptor;
        this.access = access;
        this.process = ProcessLimits.of(context.getSystem());
        this.beforeLogin = new ConnectionSlots(CqlServerLimits.LOGIN_CONNECTIONS, process);
        this.hostConnections = CONNECTIONS_BY_SYSTEM.computeIfAbsent(
                context.getSystem().classicSystem(), system -> new AtomicInteger());
        this.statusSubscriber = statusSubscriber;
        this.inFlightBytes = new InFlightBytes(access.limits().bytes());
        this.materializer = Materializer.createMaterializer(context);
        node.tell(new Node.Watch(context.messageAdapter(Node.State.class, NodeStateChanged::new)));
    }

    /**
     * Creates a server that binds as soon as it receives the node's first state.
     *
     * @param access the authentication, authorization, TLS and limit settings
     * @param statusSubscriber is notified when the server starts listening, and if it fails
     */
    public static Behavior<Command> create(
            ActorRef<Node.Command> node,
            InetSocketAddress address,
            CqlClusterInfo clusterInfo,
            Interceptor interceptor,
            CqlAccessSettings access,
            ActorRef<? super BindStatus> statusSubscriber) {
        return Behaviors.setup(
                context -> new CqlServer(context, node, address, clusterInfo, interceptor, access, statusSubscriber));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(NodeStateChanged.class, changed -> onNodeState(changed.state()))
                .onMessageEquals(HoldNodeEvents.INSTANCE, this::onHold)
                .onMessage(Synchronize.class, this::onSynchronize)
                .onMessage(Bound.class, this::onBound)
                .onMessage(
                        BindFailed.class,
                        failed -> close(true, String.valueOf(failed.reason().getMessage())))
                .onMessage(
                        ListenerTerminated.class,
                        terminated -> close(
                                false,
                                "the server stopped listening"
                                        + terminated
                                                .reason()
                                                .map(cause -> ": " + cause.getMessage())
                                                .orElse("")))
                .onSignal(PostStop.class, stop -> {
                    binding.ifPresent(CqlServer::unbind);
                    return this;
                })
                .build();
    }

    private Behavior<Command> onNodeState(Node.State state) {
        var current = service;
        var before = announced;
        announced = state;
        if (current == null || before == null) {
            var first = new QueryProcessor(
                    getContext().getSystem(),
                    node,
                    clusterInfo,
                    access.serverInfo(() -> clients.stream().map(Supplier::get).toList()),
                    state);
            service = first;
            bind(first, state);
            return this;
        }
        current.updateState(state);
        for (var event : new StateEvents(clusterInfo).between(before, state)) {
            if (isHolding && !(event instanceof SchemaChangeEvent)) {
                heldEvents.add(event);
            } else {
                publish(event);
            }
        }
        return this;
    }

    private void publish(Event event) {
        feeds.forEach(feed -> feed.publish(event));
    }

    private Behavior<Command> onHold() {
        isHolding = true;
        return this;
    }

    private Behavior<Command> onSynchronize(Synchronize command) {
        isHolding = false;
        heldEvents.forEach(this::publish);
        heldEvents.clear();
        command.replyTo().tell(Done.getInstance());
        return this;
    }

    private void bind(QueryProcessor first, Node.State state) {

        var timestamps =
                new TimestampGenerator(getContext().getSystem(), state.node().value());
        var authenticator = new CqlAuthenticator(
                access.passwords(),
                () -> first.refresh().thenApply(Node.State::schema),
                getContext().getSystem().dispatchers().lookup(BlockingIo.DISPATCHER),
                failedLoginLog(getContext().getSystem(), state));
        var authorizer = new Authorizer(() -> first.state().schema(), access);
        var bound = connections()
                .toMat(
                        Sink.foreach(client -> client.handleWith(
                                evictable(
                                        client,
                                        onReady -> connectionFlow(
                                                client, first, timestamps, authenticator, authorizer, onReady)),
                                materializer)),
                        Keep.both())
                // Run on the system materializer so that the stream outlives this actor and can unbind cleanly. An
                // aborted listener keeps its port until there is activity on another socket.
                .run(getContext().getSystem());
        binding = Optional.of(Stages.direct(bound.first()));
        getContext()
                .pipeToSelf(
                        binding.get(),
                        (listening, failure) -> failure == null
                                ? new Bound(listening, Stages.direct(bound.second()))
                                : new BindFailed(failure));
    }

    private static FailedLoginLog failedLoginLog(ActorSystem<?> system, Node.State state) {
        var log = LoggerFactory.getLogger(CqlServer.class);
        var node = state.node();
        return new FailedLoginLog(
                line -> log.warn("{}: {}", node, line),
                (delay, task) -> system.scheduler().scheduleOnce(delay, task, system.executionContext()));
    }

    private Source<Tcp.IncomingConnection, CompletionStage<Tcp.ServerBinding>> connections() {
        var tcp = Tcp.get(getContext().getSystem());
        return access.tls()
                .map(tls -> tcp.bindWithTls(address.getHostString(), address.getPort(), tls::engine))
                .orElseGet(() -> tcp.bind(address.getHostString(), address.getPort()));
    }

    private Behavior<Command> onBound(Bound bound) {
        statusSubscriber.tell(new Listening(bound.binding().localAddress(), clients::size));
        getContext()
                .pipeToSelf(bound.listening(), (done, failure) -> new ListenerTerminated(Optional.ofNullable(failure)));
        return this;
    }

    private static void unbind(CompletionStage<Tcp.ServerBinding> binding) {
        binding.thenCompose(Tcp.ServerBinding::unbind);
    }

    private Behavior<Command> close(boolean isBindFailure, String cause) {
        statusSubscriber.tell(new Closed(isBindFailure, cause));
        return Behaviors.stopped();
    }

    /**
     * Makes a connection evictable by newer connections until its client has logged in.
     *
     * @param flow creates the connection's flow from the callback that reports the login
     */
    private Flow<ByteString, ByteString, ?> evictable(
            Tcp.IncomingConnection client, Function<Runnable, Flow<ByteString, ByteString, ?>> flow) {
        var from = client.remoteAddress().getAddress().getHostAddress();
        var eviction = KillSwitches.shared("eviction");
        var slot = beforeLogin.add(from, () -> {
            var reason = "too many connections are waiting to log in";
            rejectionLog.logDisconnect(from, reason);
            eviction.abort(new CqlConnectionStage.ConnectionAborted(reason));
        });
        return flow.apply(slot::release)
                .via(eviction.<ByteString>flow())
                .watchTermination(
                        (nothing, ended) -> Stages.direct(ended).whenComplete((done, failure) -> slot.release()));
    }

    /**
     * Creates the flow for one client connection, which emits the responses merged with the events that the client
     * registered for.
     */
    private Flow<ByteString, ByteString, ?> connectionFlow(
            Tcp.IncomingConnection client,
            QueryProcessor service,
            TimestampGenerator timestamps,
            CqlAuthenticator authenticator,
            Authorizer authorizer,
            Runnable onReady) {
        var from = client.remoteAddress().getAddress();
        var limits = access.limits();
        boolean isProcessFull = hostConnections.get() >= process.clientConnections();
        if (isProcessFull || feeds.size() >= limits.connections()) {
            rejectionLog.logDisconnect(
                    from.getHostAddress(),
                    "the connection limit is reached (" + feeds.size() + " open connections)"
                            + (isProcessFull ? "; raise ulimit -n, the heap or the direct memory" : ""));
            return Flow.of(ByteString.class)
                    .completionTimeout(limits.stallTimeout())
                    .take(1)
                    .map(CqlConnection::connectionLimitError);
        }
        var events = Source.<ByteString>queue(MAX_QUEUED_EVENTS).preMaterialize(materializer);
        var framing = new ConnectionCodec(limits.frame());
        var feed = new EventSubscription(events.first(), framing);
        feeds.add(feed);
        hostConnections.incrementAndGet();
        var requests = new RequestExecutor(service, cache, timestamps, interceptor, authorizer);
        var tracer = new Tracer(service, timestamps, from);
        var connection = new CqlConnection(requests, tracer, feed, framing, authenticator, from.getHostAddress());
        Supplier<Map<String, Object>> description = () -> connection.describe(
                client.remoteAddress().getPort(), access.tls().isPresent());
        clients.add(description);
        return Flow.of(ByteString.class)
                .via(new CqlConnectionStage(
                        connection,
                        framing,
                        limits,
                        inFlightBytes,
                        onReady,
                        cause -> rejectionLog.logDisconnect(from.getHostAddress(), cause)))
                .merge(events.second(), true)
                .watchTermination((nothing, ended) -> Stages.direct(ended).whenComplete((done, failure) -> {
                    feeds.remove(feed);
                    hostConnections.decrementAndGet();
                    clients.remove(description);
                }));
    }
}
