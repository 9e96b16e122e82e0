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
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.Tcp;
import com.datastax.oss.protocol.internal.response.Event;
import com.datastax.oss.protocol.internal.response.event.SchemaChangeEvent;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.cql.system.CqlClusterInfo;
import io.ringsim.node.Node;
import io.ringsim.runtime.Stages;
import io.ringsim.spi.BlockingIo;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The CQL server (native transport) of a node. This actor binds a TCP address and serves Cassandra drivers until it is
 * stopped.
 *
 * <p>{@link CqlServerLimits} bounds the number of connections and the requests in flight.
 */
public final class CqlServer extends AbstractBehavior<CqlServer.Command> {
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
    private final CqlAccessSettings access;
    private final CoordinatorSettings settings;
    private final ActorRef<? super BindStatus> statusSubscriber;
    private final ClientConnections clients;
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
            CoordinatorSettings settings,
            ActorRef<? super BindStatus> statusSubscriber) {
        super(context);
        this.node = node;
        this.address = address;
        this.clusterInfo = clusterInfo;
        this.access = access;
        this.settings = settings;
        this.statusSubscriber = statusSubscriber;
        this.clients = new ClientConnections(context, interceptor, access);
        node.tell(new Node.Watch(context.messageAdapter(Node.State.class, NodeStateChanged::new)));
    }

    /**
     * Creates a server that binds as soon as it receives the node's first state.
     *
     * @param access the authentication, authorization, TLS and limit settings
     * @param settings the node's request timeouts, of which the longest limits each statement
     * @param statusSubscriber is notified when the server starts listening, and if it fails
     */
    public static Behavior<Command> create(
            ActorRef<Node.Command> node,
            InetSocketAddress address,
            CqlClusterInfo clusterInfo,
            Interceptor interceptor,
            CqlAccessSettings access,
            CoordinatorSettings settings,
            ActorRef<? super BindStatus> statusSubscriber) {
        return Behaviors.setup(context ->
                new CqlServer(context, node, address, clusterInfo, interceptor, access, settings, statusSubscriber));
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
            var serverInfo = access.serverInfo(clients::describe, settings.tombstoneFailureThreshold());
            processor = new QueryProcessor(getContext().getSystem(), node, clusterInfo, serverInfo, settings, state);
            bind(processor, state);
            return this;
        }

        processor.updateState(state);
        for (var event : new StateEvents(clusterInfo).between(previousState, state)) {
            if (isHoldingNodeEvents && !(event instanceof SchemaChangeEvent)) {
                heldEvents.add(event);
            } else {
                clients.publish(event);
            }
        }
        return this;
    }

    private Behavior<Command> onHold() {
        isHoldingNodeEvents = true;
        return this;
    }

    private Behavior<Command> onSynchronize(Synchronize command) {
        isHoldingNodeEvents = false;
        heldEvents.forEach(clients::publish);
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
        var services = new ClientConnections.Services(processor, timestamps, authenticator, authorizer);
        Procedure<Tcp.IncomingConnection> serveClient = client -> clients.accept(client, services);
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
        statusSubscriber.tell(new Listening(bound.binding().localAddress(), clients::count));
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
}
