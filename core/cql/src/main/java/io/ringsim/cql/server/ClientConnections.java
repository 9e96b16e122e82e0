package io.ringsim.cql.server;

import akka.actor.typed.javadsl.ActorContext;
import akka.stream.KillSwitches;
import akka.stream.Materializer;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import com.datastax.oss.protocol.internal.response.Event;
import io.ringsim.network.guard.ConnectionSlots;
import io.ringsim.network.guard.ProcessLimits;
import io.ringsim.runtime.Stages;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The client connections of a {@link CqlServer}, and the limits that they share. Thread-safe, because connections open and
 * close in streams, outside the server's actor.
 */
final class ClientConnections {
    private static final int MAX_QUEUED_EVENTS = 256;

    /** The connections of all servers of an actor system, which share the resources of its process. */
    private static final Map<Object, AtomicInteger> CONNECTIONS_BY_SYSTEM =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** The parts of the server that depend on the node's state, and that all connections use. */
    record Services(
            QueryProcessor processor,
            TimestampGenerator timestamps,
            CqlAuthenticator authenticator,
            Authorizer authorizer) {}

    private final Interceptor interceptor;
    private final CqlAccessSettings access;
    private final Materializer materializer;
    private final PreparedCache cache = new PreparedCache();
    private final CopyOnWriteArrayList<EventSubscription> subscriptions = new CopyOnWriteArrayList<>();
    private final List<Supplier<Map<String, Object>>> clientDescriptions = new CopyOnWriteArrayList<>();
    private final InFlightBytes inFlightBytes;
    private final AtomicInteger processConnectionCount;
    private final ConnectionSlots slotsBeforeLogin;
    private final ProcessLimits processLimits;
    private final RejectionLog rejectionLog = new RejectionLog();

    /** Creates an empty set of connections, which are closed when the context's actor stops. */
    ClientConnections(ActorContext<?> context, Interceptor interceptor, CqlAccessSettings access) {
        this.interceptor = interceptor;
        this.access = access;
        this.processLimits = ProcessLimits.of(context.getSystem());
        this.slotsBeforeLogin = new ConnectionSlots(CqlServerLimits.LOGIN_CONNECTIONS, processLimits);
        this.processConnectionCount = CONNECTIONS_BY_SYSTEM.computeIfAbsent(
                context.getSystem().classicSystem(), system -> new AtomicInteger());
        this.inFlightBytes = new InFlightBytes(access.limits().bytes());
        this.materializer = Materializer.createMaterializer(context);
    }

    int count() {
        return clientDescriptions.size();
    }

    /** Returns the current description of each connection, oldest connection first. */
    List<Map<String, Object>> describe() {
        return clientDescriptions.stream().map(Supplier::get).toList();
    }

    /** Sends the event to the clients that have registered for its type. */
    void publish(Event event) {
        subscriptions.forEach(subscription -> subscription.publish(event));
    }

    /** Serves a new connection. Until its client has logged in, newer connections can evict it. */
    void accept(Tcp.IncomingConnection client, Services services) {
        var clientAddress = client.remoteAddress().getAddress().getHostAddress();
        var eviction = KillSwitches.shared("eviction");
        var slot = slotsBeforeLogin.add(clientAddress, () -> {
            var reason = "too many connections are waiting to log in";
            rejectionLog.logDisconnect(clientAddress, reason);
            eviction.abort(new CqlConnectionStage.ConnectionAborted(reason));
        });
        var flow = connectionFlow(client, services, slot::release)
                .via(eviction.<ByteString>flow())
                .watchTermination((any, termination) ->
                        Stages.direct(termination).whenComplete((result, failure) -> slot.release()));
        client.handleWith(flow, materializer);
    }

    /**
     * Registers a client connection and creates its flow, which emits the responses merged with the events that the
     * client registered for. If a connection limit is reached, returns a flow that rejects the client instead.
     */
    private Flow<ByteString, ByteString, ?> connectionFlow(
            Tcp.IncomingConnection client, Services services, Runnable onReady) {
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
        var requests = new RequestExecutor(
                services.processor,
                services.processor.newQueue(),
                cache,
                services.timestamps,
                interceptor,
                services.authorizer);
        var tracer = new Tracer(services.processor, services.timestamps, clientAddress);
        var connection = new CqlConnection(
                requests, tracer, subscription, codec, services.authenticator, clientAddress.getHostAddress());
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
