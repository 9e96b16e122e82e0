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
import akka.japi.function.Procedure;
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
import java.util.function.Consumer;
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

    /**
     * Makes the server hold back topology and status events until it receives {@link Synchronize}, so that clients do
     * not connect to a new peer before the peer listens.
     */
    public enum HoldNodeEvents implements Command {
        INSTANCE
    }

    /**
     * Makes the server send the events that it has held back, and reply. When the reply arrives, the server has applied
     * every state that its node published before this message.
     */
    public record Synchronize(ActorRef<Done> replyTo) implements Command {}

    private record NodeStateChanged(Node.State state) implements Command {}

    /** The address is bound. {@code listenerTermination} completes when the server stops accepting connections. */
    private record Bound(Tcp.ServerBinding binding, CompletionStage<Done> listenerTermination) implements Command {}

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
    private final CopyOnWriteArrayList<EventSubscription> subscriptions = new CopyOnWriteArrayList<>();
    private final List<Supplier<Map<String, Object>>> clientDescriptions = new CopyOnWriteArrayList<>();
    private final InFlightBytes inFlightBytes;
    private final AtomicInteger processConnectionCount;
    private final ConnectionSlots slotsBeforeLogin;
    private final ProcessLimits processLimits;
    private final RejectionLog rejectionLog = new RejectionLog();
    private final List<Event> heldEvents = new ArrayList<>();
    private boolean isHoldingNodeEvents;

    /**
     * The last node state for which client events were generated; null until the first state arrives. The state of
     * {@link #processor} can be newer, because requests refresh it.
     */
    private Node.@Nullable State announcedState;

    private @Nullable QueryProcessor processor;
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
        this.processLimits = ProcessLimits.of(context.getSystem());
        this.slotsBeforeLogin = new ConnectionSlots(CqlServerLimits.LOGIN_CONNECTIONS, processLimits);
        this.processConnectionCount = CONNECTIONS_BY_SYSTEM.computeIfAbsent(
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
                .onMessage(BindFailed.class, this::onBindFailed)
                .onMessage(ListenerTerminated.class, this::onListenerTerminated)
                .onSignal(PostStop.class, any -> onPostStop())
                .build();
    }

    private Behavior<Command> onNodeState(Node.State state) {
        var previousState = announcedState;
        announcedState = state;
        if (processor == null || previousState == null) {
            // This is the node's first state, which the server needs before it can accept clients.
            var serverInfo = access.serverInfo(
                    () -> clientDescriptions.stream().map(Supplier::get).toList());
            processor = new QueryProcessor(getContext().getSystem(), node, clusterInfo, serverInfo, state);
            bind(processor, state);
            return this;
        }

        processor.updateState(state);
        for (var event : new StateEvents(clusterInfo).between(previousState, state)) {
            if (isHoldingNodeEvents && !(event instanceof SchemaChangeEvent)) {
                heldEvents.add(event);
            } else {
                publish(event);
            }
        }
        return this;
    }

    private void publish(Event event) {
        subscriptions.forEach(subscription -> subscription.publish(event));
    }

    private Behavior<Command> onHold() {
        isHoldingNodeEvents = true;
        return this;
    }

    private Behavior<Command> onSynchronize(Synchronize command) {
        isHoldingNodeEvents = false;
        heldEvents.forEach(this::publish);
        heldEvents.clear();
        command.replyTo().tell(Done.getInstance());
        return this;
    }

    private void bind(QueryProcessor processor, Node.State state) {
        var timestamps =
                new TimestampGenerator(getContext().getSystem(), state.node().value());
        var authenticator = new CqlAuthenticator(
                access.passwords(),
                () -> processor.refresh().thenApply(Node.State::schema),
                getContext().getSystem().dispatchers().lookup(BlockingIo.DISPATCHER),
                failedLoginLog(getContext().getSystem(), state));
        var authorizer = new Authorizer(() -> processor.state().schema(), access);
        Procedure<Tcp.IncomingConnection> serveClient = client -> {
            var flow = makeEvictable(
                    client,
                    onReady -> connectionFlow(client, processor, timestamps, authenticator, authorizer, onReady));
            client.handleWith(flow, materializer);
        };
        var bound = incomingConnections()
                .toMat(Sink.foreach(serveClient), Keep.both())
                // Run on the system materializer so that the stream outlives this actor and can unbind cleanly. An
                // aborted listener keeps its port until there is activity on another socket.
                .run(getContext().getSystem());
        binding = Optional.of(Stages.direct(bound.first()));
        getContext()
                .pipeToSelf(
                        binding.get(),
                        (serverBinding, failure) -> failure == null
                                ? new Bound(serverBinding, Stages.direct(bound.second()))
                                : new BindFailed(failure));
    }

    private static FailedLoginLog failedLoginLog(ActorSystem<?> system, Node.State state) {
        var log = LoggerFactory.getLogger(CqlServer.class);
        var node = state.node();
        return new FailedLoginLog(
                line -> log.warn("{}: {}", node, line),
                (delay, task) -> system.scheduler().scheduleOnce(delay, task, system.executionContext()));
    }

    private Source<Tcp.IncomingConnection, CompletionStage<Tcp.ServerBinding>> incomingConnections() {
        var tcp = Tcp.get(getContext().getSystem());
        return access.tls()
                .map(tls -> tcp.bindWithTls(address.getHostString(), address.getPort(), tls::createEngine))
                .orElseGet(() -> tcp.bind(address.getHostString(), address.getPort()));
    }

    private Behavior<Command> onBound(Bound bound) {
        statusSubscriber.tell(new Listening(bound.binding().localAddress(), clientDescriptions::size));
        getContext()
                .pipeToSelf(
                        bound.listenerTermination(),
                        (result, failure) -> new ListenerTerminated(Optional.ofNullable(failure)));
        return this;
    }

    private static void unbind(CompletionStage<Tcp.ServerBinding> binding) {
        binding.thenCompose(Tcp.ServerBinding::unbind);
    }

    private Behavior<Command> onBindFailed(BindFailed failure) {
        statusSubscriber.tell(new Closed(
                /* isBindFailure= */ true, String.valueOf(failure.reason().getMessage())));
        return Behaviors.stopped();
    }

    private Behavior<Command> onListenerTerminated(ListenerTerminated termination) {
        var detail =
                termination.reason().map(cause -> ": " + cause.getMessage()).orElse("");
        statusSubscriber.tell(new Closed(/* isBindFailure= */ false, "the server stopped listening" + detail));
        return Behaviors.stopped();
    }

    private Behavior<Command> onPostStop() {
        binding.ifPresent(CqlServer::unbind);
        return this;
    }

    /**
     * Makes a connection evictable by newer connections until its client has logged in.
     *
     * @param flowFactory creates the connection's flow from the callback that reports the login
     */
    private Flow<ByteString, ByteString, ?> makeEvictable(
            Tcp.IncomingConnection client, Function<Runnable, Flow<ByteString, ByteString, ?>> flowFactory) {
        var clientAddress = client.remoteAddress().getAddress().getHostAddress();
        var eviction = KillSwitches.shared("eviction");
        var slot = slotsBeforeLogin.add(clientAddress, () -> {
            var reason = "too many connections are waiting to log in";
            rejectionLog.logDisconnect(clientAddress, reason);
            eviction.abort(new CqlConnectionStage.ConnectionAborted(reason));
        });
        return flowFactory
                .apply(slot::release)
                .via(eviction.<ByteString>flow())
                .watchTermination((any, termination) ->
                        Stages.direct(termination).whenComplete((result, failure) -> slot.release()));
    }

    /**
     * Registers a client connection and creates its flow, which emits the responses merged with the events that the
     * client registered for. If a connection limit is reached, returns a flow that rejects the client instead.
     */
    private Flow<ByteString, ByteString, ?> connectionFlow(
            Tcp.IncomingConnection client,
            QueryProcessor processor,
            TimestampGenerator timestamps,
            CqlAuthenticator authenticator,
            Authorizer authorizer,
            Runnable onReady) {
        var clientAddress = client.remoteAddress().getAddress();
        var limits = access.limits();
        boolean isProcessFull = processConnectionCount.get() >= processLimits.clientConnections();
        if (isProcessFull || subscriptions.size() >= limits.connections()) {
            rejectionLog.logDisconnect(
                    clientAddress.getHostAddress(),
                    "the connection limit is reached (" + subscriptions.size() + " open connections)"
                            + (isProcessFull ? "; raise ulimit -n, the heap or the direct memory" : ""));
            return rejectionFlow();
        }

        // The stage and the event subscription share the codec, because both write frames to the connection.
        var events = Source.<ByteString>queue(MAX_QUEUED_EVENTS).preMaterialize(materializer);
        var codec = new ConnectionCodec(limits.frame());
        var subscription = new EventSubscription(events.first(), codec);
        subscriptions.add(subscription);
        processConnectionCount.incrementAndGet();
        var requests = new RequestExecutor(processor, cache, timestamps, interceptor, authorizer);
        var tracer = new Tracer(processor, timestamps, clientAddress);
        var connection =
                new CqlConnection(requests, tracer, subscription, codec, authenticator, clientAddress.getHostAddress());
        Supplier<Map<String, Object>> description = () -> connection.describe(
                client.remoteAddress().getPort(), access.tls().isPresent());
        clientDescriptions.add(description);

        Consumer<String> onDisconnect = cause -> rejectionLog.logDisconnect(clientAddress.getHostAddress(), cause);
        return Flow.of(ByteString.class)
                .via(new CqlConnectionStage(connection, codec, limits, inFlightBytes, onReady, onDisconnect))
                .merge(events.second(), /* eagerComplete= */ true)
                .watchTermination((any, termination) -> Stages.direct(termination)
                        .whenComplete((result, failure) -> unregister(subscription, description)));
    }

    /** Creates a flow that answers the client's first bytes with an OVERLOADED error, and closes the connection. */
    private Flow<ByteString, ByteString, ?> rejectionFlow() {
        return Flow.of(ByteString.class)
                .completionTimeout(access.limits().stallTimeout())
                .take(1)
                .map(CqlConnection::connectionLimitError);
    }

    private void unregister(EventSubscription subscription, Supplier<Map<String, Object>> description) {
        subscriptions.remove(subscription);
        processConnectionCount.decrementAndGet();
        clientDescriptions.remove(description);
    }
}
