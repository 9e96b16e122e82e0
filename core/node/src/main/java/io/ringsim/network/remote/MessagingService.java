package io.ringsim.network.remote;

import akka.actor.Address;
import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.network.MemoryBudget;
import io.ringsim.network.guard.ThrottledLog;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The actor that exchanges messages with other hosts on behalf of all nodes on this host. Its counterpart on another
 * host is found by actor path: see {@link ServiceNames}.
 *
 * <p>Each pair of hosts shares one {@link HostConnection}. {@link Connect} or the first message to a host opens it: {@link Frame.Hello} is sent to
 * the path and {@link Frame.Welcome} comes back. From then on each side addresses the other's exact actor incarnation,
 * so a restarted host never receives frames meant for its predecessor.
 *
 * <p>The host connection closes, with all its node connections, when the remote service stops or restarts, when it is
 * silent for longer than the timeout, or when the counts in a {@link Frame.Heartbeat} reveal a lost message.
 * {@link Connections} manages the node connections within a host connection.
 *
 * <p>Death watch cannot tell that the remote service has stopped. Akka's {@code ClusterRemoteWatcher} reports every actor at the
 * address of a removed member as terminated until it sees the next member there as Up, when that host already serves clients.
 */
final class MessagingService extends AbstractBehavior<MessagingService.Command> {
    sealed interface Command extends DeadLetterSuppression
            permits Attach, Detach, Connect, Dispatch, Flush, Tick, Close, Frame {}

    record Attach(NodeId node, Port<?> port) implements Command {}

    record Detach(NodeId node) implements Command {}

    record Connect(Address host) implements Command {}

    /**
     * A message from a local node to a remote node.
     *
     * @param host the receiver's host, or null if unknown
     * @param mayHaveMoved whether the receiver is marked down on that host
     */
    record Dispatch(
            NodeId from,
            NodeId to,
            String channel,
            boolean isReliable,
            String kind,
            Bytes body,
            @Nullable Address host,
            boolean mayHaveMoved)
            implements Command {}

    /**
     * Sends the batch of the host connection with the number {@code line}. The service sends this to itself, so a batch waits
     * only for the commands that are already in the mailbox.
     */
    private record Flush(long line) implements Command {}

    private enum Tick implements Command {
        INSTANCE
    }

    enum Close implements Command {
        INSTANCE
    }

    /** The bytes that may always be queued for a host, like Cassandra's {@code internode_application_send_queue_capacity}. */
    private static final long GUARANTEED_QUEUE_BYTES = 4 << 20;

    /** The limit for the queues of all hosts together. Above it, a queue accepts messages only up to its guaranteed size. */
    private final long sharedQueueBytes;

    private final ThrottledLog rejectionLog;

    private final String networkName;
    private final HostNetworkSettings settings;
    private final int bodyBytesMax;
    private final Connections nodeConnections;
    private final Consumer<List<HostNetwork.Peer>> peersListener;
    private final Map<Address, HostConnection> byHost = new LinkedHashMap<>();
    private final Map<Long, HostConnection> byNumber = new LinkedHashMap<>();
    /**
     * The host connection on which each remote node last sent a message. Used to reply to a node that has not announced
     * itself yet, and whose host is therefore unknown or out of date.
     */
    private final SortedMap<NodeId, HostConnection> lastSeenOn = new TreeMap<>();

    /** The host connection on which a message was last sent to each remote node. */
    private final SortedMap<NodeId, HostConnection> lastSentOn = new TreeMap<>();

    private long lastConnectionId;

    /**
     * Creates the behavior.
     *
     * @param networkName the name of the network, which is the same on all hosts
     * @param bodyBytesMax the maximum number of message bytes in one frame
     * @param peersListener receives the connected hosts, once per heartbeat interval
     */
    static Behavior<Command> create(
            String networkName,
            HostNetworkSettings settings,
            int bodyBytesMax,
            Consumer<List<HostNetwork.Peer>> peersListener) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Tick.INSTANCE, settings.keepAlive());
            return new MessagingService(context, networkName, settings, bodyBytesMax, peersListener);
        }));
    }

    private MessagingService(
            ActorContext<Command> context,
            String networkName,
            HostNetworkSettings settings,
            int bodyBytesMax,
            Consumer<List<HostNetwork.Peer>> peersListener) {
        super(context);
        context.setLoggerName(MessagingService.class); // with timers, Akka would detect ActorCell
        this.networkName = networkName;
        this.peersListener = peersListener;
        this.sharedQueueBytes = MemoryBudget.share(context.getSystem());
        this.bodyBytesMax = bodyBytesMax;
        this.settings = settings;
        this.rejectionLog =
                new ThrottledLog(warning -> context.getLog().warn("{}", warning), Clock.of(context.getSystem())::nanos);
        this.nodeConnections = new Connections(rejectionLog);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Dispatch.class, this::onDispatch)
                .onMessage(Flush.class, this::onFlush)
                .onMessage(Frame.Batch.class, this::onBatch)
                .onMessage(Frame.Envelope.class, this::onEnvelope)
                .onMessage(Frame.Fragment.class, this::onFragment)
                .onMessage(Frame.Heartbeat.class, this::onHeartbeat)
                .onMessage(Frame.Reset.class, this::onReset)
                .onMessage(Frame.Hello.class, this::onHello)
                .onMessage(Frame.Welcome.class, this::onWelcome)
                .onMessage(Frame.Goodbye.class, this::onGoodbye)
                .onMessage(Frame.Unreadable.class, this::onUnreadable)
                .onMessage(Attach.class, this::onAttach)
                .onMessage(Detach.class, this::onDetach)
                .onMessage(Connect.class, this::onConnect)
                .onMessageEquals(Tick.INSTANCE, this::onTick)
                .onMessageEquals(Close.INSTANCE, Behaviors::stopped)
                .onSignal(PostStop.class, stop -> onStop())
                .build();
    }

    private Behavior<Command> onAttach(Attach attach) {
        nodeConnections.attach(attach.node(), attach.port());
        return this;
    }

    private Behavior<Command> onDetach(Detach detach) {
        nodeConnections.detach(detach.node());
        return this;
    }

    private Behavior<Command> onConnect(Connect connect) {
        getOrConnect(connect.host());
        return this;
    }

    private Behavior<Command> onDispatch(Dispatch message) {
        if (message.body().size() > settings.messageBytesMax()) {
            var reason = message.kind() + " is " + message.body().size()
                    + " bytes, but the limit for a message between hosts is " + settings.messageBytesMax()
                    + ": request fewer rows per page";
            rejectionLog.warn("dropped a message from " + message.from() + " to " + message.to() + ": " + reason);
            nodeConnections.dropUnsendable(message, reason);
            return this;
        }
        var connection = getOrConnectToReceiver(message);
        if (connection == null) {
            nodeConnections.dropUnsendable(message, "no host is known to run " + message.to());
            return this;
        }
        var previous = lastSentOn.put(message.to(), connection);
        if (previous != null && previous.number != connection.number) {
            nodeConnections.onMoved(message.to(), connection);
        }
        if (exceedsSharedQueueLimit(connection)) {
            var reason = describeBacklog(connection);
            if (connection.markOverloaded()) {
                getContext().getLog().warn("dropping messages: {}", reason);
            }
            nodeConnections.dropUnsendable(message, reason);
            return this;
        }

        if (message.isReliable()) {
            nodeConnections.send(connection, message);
        } else {
            connection.offer(toDatagram(message));
        }
        if (connection.isQueueOverLimit()) {
            disconnect(connection, describeBacklog(connection));
        }
        return this;
    }

    /** Returns whether a host has used up its guaranteed queue, and the queues of all hosts together are full. */
    private boolean exceedsSharedQueueLimit(HostConnection connection) {
        return connection.waitingBytes() > GUARANTEED_QUEUE_BYTES && totalWaitingBytes() > sharedQueueBytes;
    }

    private long totalWaitingBytes() {
        return byHost.values().stream().mapToLong(HostConnection::waitingBytes).sum();
    }

    private static String describeBacklog(HostConnection connection) {
        return connection.waitingBytes() + " bytes are queued for " + connection + ", which is not keeping up";
    }

    private static Frame.Envelope toDatagram(Dispatch message) {
        return new Frame.Envelope(
                Frame.NO_CONNECTION_ID,
                Frame.Envelope.DATAGRAM,
                /* sequence= */ 0,
                message.from(),
                message.to(),
                message.channel(),
                message.kind(),
                message.body());
    }

    /**
     * Returns the connection to the receiver's host, opening it if necessary, or null if no host is known. The messages for a
     * node that is up go to its announced host, even if a second process uses its name.
     */
    private @Nullable HostConnection getOrConnectToReceiver(Dispatch message) {
        var lastSeen = lastSeenOn.get(message.to());
        boolean prefersLastSeen = message.mayHaveMoved() && lastSeen != null;
        if (message.host() == null || prefersLastSeen) {
            return lastSeen;
        }
        return getOrConnect(message.host());
    }

    private Behavior<Command> onFlush(Flush flush) {
        var connection = byNumber.get(flush.line());
        if (connection != null) {
            connection.flush();
        }
        return this;
    }

    private Behavior<Command> onBatch(Frame.Batch batch) {
        batch.envelopes().forEach(this::onEnvelope);
        return this;
    }

    private Behavior<Command> onEnvelope(Frame.Envelope envelope) {
        var connection = recordArrival(envelope);
        if (connection != null) {
            lastSeenOn.put(envelope.from(), connection);
            nodeConnections.receive(connection, envelope);
        }
        return this;
    }

    private Behavior<Command> onFragment(Frame.Fragment fragment) {
        var connection = recordArrival(fragment);
        if (connection != null && fragment.total() > settings.messageBytesMax()) {
            disconnect(connection, localAddress() + " rejected a message of " + fragment.total() + " bytes");
        } else if (connection != null) {
            connection.fragmenter.reassemble(fragment).ifPresent(this::onEnvelope);
        }
        return this;
    }

    private Behavior<Command> onReset(Frame.Reset reset) {
        var connection = recordArrival(reset);
        if (connection != null) {
            nodeConnections.onReset(connection, reset);
        }
        return this;
    }

    private Behavior<Command> onHeartbeat(Frame.Heartbeat heartbeat) {
        var connection = recordArrival(heartbeat);
        if (connection != null && !connection.processHeartbeat(heartbeat)) {
            disconnect(connection, "messages from " + connection + " were lost");
        }
        return this;
    }

    private Behavior<Command> onHello(Frame.Hello hello) {
        if (hello.version() != Frame.VERSION) {
            var reason = versionMismatch(hello.version());
            rejectionLog.warn(
                    "rejected the connection from " + hello.service().path().address() + ": " + reason);
            hello.service().tell(new Frame.Goodbye(hello.number(), reason));
            return this;
        }
        var host = hello.service().path().address();
        var connection = byHost.get(host);
        if (connection != null && isSupersededBy(connection, hello)) {
            disconnect(connection, host + " reconnected or restarted");
            connection = null;
        }
        if (connection == null) {
            connection = addConnection(host);
        }
        if (!connection.isOpen()) {
            connection.open(hello.service(), hello.number());
        }
        hello.service().tell(new Frame.Welcome(hello.number(), Frame.VERSION, connection.number, self()));
        return this;
    }

    private static boolean isSupersededBy(HostConnection connection, Frame.Hello hello) {
        return connection.isOpen() && !connection.isConnectedTo(hello.service(), hello.number());
    }

    private Behavior<Command> onWelcome(Frame.Welcome welcome) {
        var connection = recordArrival(welcome);
        if (connection == null) {
            welcome.service().tell(new Frame.Goodbye(welcome.number(), "the connection is already closed"));
        } else if (welcome.version() != Frame.VERSION) {
            disconnect(connection, versionMismatch(welcome.version()));
        } else if (!connection.isOpen()) {
            connection.open(welcome.service(), welcome.number());
        } else if (!connection.isConnectedTo(welcome.service(), welcome.number())) {
            disconnect(connection, connection + " reconnected or restarted");
        }
        return this;
    }

    private Behavior<Command> onGoodbye(Frame.Goodbye goodbye) {
        var connection = byNumber.get(goodbye.connectionId());
        if (connection != null) {
            removeConnection(connection, goodbye.reason());
        }
        return this;
    }

    private Behavior<Command> onUnreadable(Frame.Unreadable frame) {
        var connection = byNumber.get(frame.connectionId());
        rejectionLog.warn("rejected a frame from " + (connection == null ? "an unknown host" : connection) + ": "
                + frame.reason());
        if (connection != null) {
            disconnect(connection, localAddress() + " rejected a frame: " + frame.reason());
        }
        return this;
    }

    private Behavior<Command> onTick() {
        for (var connection : List.copyOf(byHost.values())) {
            if (connection.tickAndCheckTimeout()) {
                disconnect(connection, connection + " sent no heartbeat for " + Amounts.duration(settings.timeout()));
            } else if (connection.isOpen()) {
                connection.sendHeartbeat();
            } else {
                sendHello(connection);
            }
        }
        peersListener.accept(byHost.values().stream()
                .filter(HostConnection::isOpen)
                .map(HostConnection::peer)
                .toList());
        return this;
    }

    private Behavior<Command> onStop() {
        for (var connection : List.copyOf(byHost.values())) {
            disconnect(connection, "the messaging service of " + localAddress() + " stopped");
        }
        return this;
    }

    /** Resets the timeout of a frame's host connection. Returns the connection, or null if it is closed. */
    private @Nullable HostConnection recordArrival(Frame frame) {
        var connection = byNumber.get(frame.connectionId());
        if (connection != null) {
            connection.onFrameReceived();
        }
        return connection;
    }

    /** Returns the connection to a host, and starts the handshake if there is none. */
    private HostConnection getOrConnect(Address host) {
        var existing = byHost.get(host);
        if (existing != null) {
            return existing;
        }
        var connection = addConnection(host);
        sendHello(connection);
        return connection;
    }

    private HostConnection addConnection(Address host) {
        lastConnectionId++;
        var flush = new Flush(lastConnectionId);
        var connection = new HostConnection(
                host,
                lastConnectionId,
                settings,
                new MessageFragmenter(bodyBytesMax),
                Clock.of(getContext().getSystem()),
                () -> getContext().getSelf().tell(flush));
        byHost.put(host, connection);
        byNumber.put(connection.number, connection);
        return connection;
    }

    /** Sends the handshake by actor selection, the only way to reach a restarted host after Artery has seen it stop. */
    private void sendHello(HostConnection connection) {
        Adapter.toClassic(getContext())
                .actorSelection(connection.host + ServiceNames.pattern(networkName))
                .tell(new Frame.Hello(Frame.VERSION, connection.number, self()), akka.actor.ActorRef.noSender());
    }

    /** Closes a host connection and notifies the remote host. */
    private void disconnect(HostConnection connection, String reason) {
        connection.sendGoodbye(reason);
        removeConnection(connection, reason);
    }

    /** Closes a host connection and its node connections, without notifying the remote host. */
    private void removeConnection(HostConnection connection, String reason) {
        if (connection.isOpen()) {
            getContext().getLog().info("closed the connection to {}: {}", connection, reason);
        } else { // repeated for as long as the remote host is down
            getContext().getLog().debug("could not connect to {}: {}", connection, reason);
        }
        byHost.remove(connection.host);
        byNumber.remove(connection.number);
        lastSeenOn.values().removeIf(candidate -> candidate.number == connection.number);
        lastSentOn.values().removeIf(candidate -> candidate.number == connection.number);
        nodeConnections.closeAll(connection, reason);
    }

    private ActorRef<Frame> self() {
        return getContext().getSelf().narrow();
    }

    private Address localAddress() {
        return getContext().getSystem().address();
    }

    private String versionMismatch(int remoteVersion) {
        return localAddress() + " uses messaging protocol version " + Frame.VERSION
                + ", but the other host uses version " + remoteVersion + "; run one release of RingSim on both";
    }
}
