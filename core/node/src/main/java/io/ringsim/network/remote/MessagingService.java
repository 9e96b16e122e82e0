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
 */
final class MessagingService extends AbstractBehavior<MessagingService.Command> {
    sealed interface Command extends DeadLetterSuppression
            permits Attach, Detach, Connect, Dispatch, RemoteTerminated, Tick, Close, Frame {}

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

    private record RemoteTerminated(long line) implements Command {}

    private enum Tick implements Command {
        INSTANCE
    }

    enum Close implements Command {
        INSTANCE
    }

    /** The bytes that may always be queued for a host, like Cassandra's {@code internode_application_send_queue_capacity}. */
    private static final long GUARANTEED_QUEUE_BYTES = 4 << 20;

    /** The size of the queues of all hosts together, above which they take no more than their guaranteed bytes. */
    private final long sharedQueueBytes;

    private final ThrottledLog rejections;

    private final String network;
    private final HostNetworkSettings settings;
    private final boolean canWatchRemote;
    private final int bodyBytesMax;
    private final Connections connections;
    private final Consumer<List<HostNetwork.Peer>> peers;
    private final Map<Address, HostConnection> byHost = new LinkedHashMap<>();
    private final Map<Long, HostConnection> byNumber = new LinkedHashMap<>();
    /**
     * The host connection on which each remote node last sent a message. Used to reply to a node that has not announced
     * itself yet, and whose host is therefore unknown or out of date.
     */
    private final SortedMap<NodeId, HostConnection> lastSeenOn = new TreeMap<>();

    private long lastConnectionId;

    /**
     * Creates the behavior.
     *
     * @param network the name of the network, which is the same on all hosts
     * @param canWatchRemote whether the Akka configuration allows remote death watch
     * @param bodyBytesMax the maximum number of message bytes in one frame
     * @param peers receives the connected hosts, once per heartbeat interval
     */
    static Behavior<Command> create(
            String network,
            HostNetworkSettings settings,
            boolean canWatchRemote,
            int bodyBytesMax,
            Consumer<List<HostNetwork.Peer>> peers) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Tick.INSTANCE, settings.keepAlive());
            return new MessagingService(context, network, settings, canWatchRemote, bodyBytesMax, peers);
        }));
    }

    private MessagingService(
            ActorContext<Command> context,
            String network,
            HostNetworkSettings settings,
            boolean canWatchRemote,
            int bodyBytesMax,
            Consumer<List<HostNetwork.Peer>> peers) {
        super(context);
        this.network = network;
        this.peers = peers;
        this.sharedQueueBytes = MemoryBudget.share(context.getSystem());
        this.bodyBytesMax = bodyBytesMax;
        this.settings = settings;
        this.canWatchRemote = canWatchRemote;
        this.rejections =
                new ThrottledLog(line -> context.getLog().warn("{}", line), Clock.of(context.getSystem())::nanos);
        this.connections = new Connections(rejections);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Dispatch.class, this::onDispatch)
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
                .onMessage(RemoteTerminated.class, this::onRemoteTerminated)
                .onMessageEquals(Tick.INSTANCE, this::onTick)
                .onMessageEquals(Close.INSTANCE, Behaviors::stopped)
                .onSignal(PostStop.class, stop -> onStop())
                .build();
    }

    private Behavior<Command> onAttach(Attach attach) {
        connections.attach(attach.node(), attach.port());
        return this;
    }

    private Behavior<Command> onDetach(Detach detach) {
        connections.detach(detach.node());
        return this;
    }

    private Behavior<Command> onConnect(Connect connect) {
        connectionTo(connect.host());
        return this;
    }

    private Behavior<Command> onDispatch(Dispatch message) {
        if (message.body().size() > settings.messageBytesMax()) {
            var reason = message.kind() + " is " + message.body().size()
                    + " bytes, but the limit for a message between hosts is " + settings.messageBytesMax()
                    + ": request fewer rows per page";
            rejections.warn("dropped a message from " + message.from() + " to " + message.to() + ": " + reason);
            connections.reject(message, reason);
            return this;
        }
        var line = routeOf(message);
        if (line == null) {
            connections.reject(message, "no host is known to run " + message.to());
            return this;
        }
        if (line.waitingBytes() > GUARANTEED_QUEUE_BYTES
                && byHost.values().stream()
                                .mapToLong(HostConnection::waitingBytes)
                                .sum()
                        > sharedQueueBytes) {
            var reason = line.waitingBytes() + " bytes are queued for " + line + ", which is not keeping up";
            if (line.markOverloaded()) {
                getContext().getLog().warn("dropping messages: {}", reason);
            }
            connections.reject(message, reason);
            return this;
        }
        if (message.isReliable()) {
            connections.send(line, message);
        } else {
            line.offer(new Frame.Envelope(
                    Frame.NO_CONNECTION_ID,
                    Frame.Envelope.DATAGRAM,
                    0,
                    message.from(),
                    message.to(),
                    message.channel(),
                    message.kind(),
                    message.body()));
        }
        if (line.isQueueOverLimit()) {
            end(line, line.waitingBytes() + " bytes are queued for " + line + ", which is not keeping up");
        }
        return this;
    }

    /** A node that is up keeps its messages, even if a second process uses its name. */
    private @Nullable HostConnection routeOf(Dispatch message) {
        var lastSeen = lastSeenOn.get(message.to());
        if (message.host() == null || (message.mayHaveMoved() && lastSeen != null)) {
            return lastSeen;
        }
        return connectionTo(message.host());
    }

    private Behavior<Command> onEnvelope(Frame.Envelope envelope) {
        var line = onFrame(envelope);
        if (line != null) {
            lastSeenOn.put(envelope.from(), line);
            connections.receive(line, envelope);
        }
        return this;
    }

    private Behavior<Command> onFragment(Frame.Fragment fragment) {
        var line = onFrame(fragment);
        if (line != null && fragment.total() > settings.messageBytesMax()) {
            end(line, localAddress() + " rejected a message of " + fragment.total() + " bytes");
        } else if (line != null) {
            line.fragmenter.reassemble(fragment).ifPresent(this::onEnvelope);
        }
        return this;
    }

    private Behavior<Command> onReset(Frame.Reset reset) {
        var line = onFrame(reset);
        if (line != null) {
            connections.reset(line, reset);
        }
        return this;
    }

    private Behavior<Command> onHeartbeat(Frame.Heartbeat heartbeat) {
        var line = onFrame(heartbeat);
        if (line != null && !line.accept(heartbeat)) {
            end(line, "messages from " + line + " were lost");
        }
        return this;
    }

    private Behavior<Command> onHello(Frame.Hello hello) {
        if (hello.version() != Frame.VERSION) {
            var reason = versionMismatch(hello.version());
            rejections.warn(
                    "rejected the connection from " + hello.service().path().address() + ": " + reason);
            hello.service().tell(new Frame.Goodbye(hello.number(), reason));
            return this;
        }
        var host = hello.service().path().address();
        var line = byHost.get(host);
        if (line != null && line.isOpen() && !line.isWith(hello.service(), hello.number())) {
            end(line, host + " reconnected or restarted");
            line = null;
        }
        if (line == null) {
            line = begin(host);
        }
        if (!line.isOpen()) {
            open(line, hello.service(), hello.number());
        }
        hello.service().tell(new Frame.Welcome(hello.number(), Frame.VERSION, line.number, self()));
        return this;
    }

    private Behavior<Command> onWelcome(Frame.Welcome welcome) {
        var line = onFrame(welcome);
        if (line == null) {
            welcome.service().tell(new Frame.Goodbye(welcome.number(), "the connection is already closed"));
        } else if (welcome.version() != Frame.VERSION) {
            end(line, versionMismatch(welcome.version()));
        } else if (!line.isOpen()) {
            open(line, welcome.service(), welcome.number());
        } else if (!line.isWith(welcome.service(), welcome.number())) {
            end(line, line + " reconnected or restarted");
        }
        return this;
    }

    private Behavior<Command> onGoodbye(Frame.Goodbye goodbye) {
        var line = byNumber.get(goodbye.connectionId());
        if (line != null) {
            forget(line, goodbye.reason());
        }
        return this;
    }

    private Behavior<Command> onUnreadable(Frame.Unreadable frame) {
        var line = byNumber.get(frame.connectionId());
        rejections.warn("rejected a frame from " + (line == null ? "an unknown host" : line) + ": " + frame.reason());
        if (line != null) {
            end(line, localAddress() + " rejected a frame: " + frame.reason());
        }
        return this;
    }

    private Behavior<Command> onRemoteTerminated(RemoteTerminated terminated) {
        var line = byNumber.get(terminated.line());
        if (line != null) {
            end(line, line + " has terminated");
        }
        return this;
    }

    private Behavior<Command> onTick() {
        for (var line : List.copyOf(byHost.values())) {
            if (line.checkTimeout()) {
                end(line, line + " sent no heartbeat for " + Amounts.duration(settings.timeout()));
            } else if (line.isOpen()) {
                line.heartbeat();
            } else {
                hello(line);
            }
        }
        peers.accept(byHost.values().stream()
                .filter(HostConnection::isOpen)
                .map(HostConnection::peer)
                .toList());
        return this;
    }

    private Behavior<Command> onStop() {
        for (var line : List.copyOf(byHost.values())) {
            end(line, "the messaging service of " + localAddress() + " stopped");
        }
        return this;
    }

    private @Nullable HostConnection onFrame(Frame frame) {
        var line = byNumber.get(frame.connectionId());
        if (line != null) {
            line.onFrameReceived();
        }
        return line;
    }

    private HostConnection connectionTo(Address host) {
        var existing = byHost.get(host);
        if (existing != null) {
            return existing;
        }
        var line = begin(host);
        hello(line);
        return line;
    }

    private HostConnection begin(Address host) {
        var line = new HostConnection(
                host,
                ++lastConnectionId,
                settings,
                new MessageFragmenter(bodyBytesMax),
                Clock.of(getContext().getSystem()));
        byHost.put(host, line);
        byNumber.put(line.number, line);
        return line;
    }

    /** Sends the handshake by actor selection, the only way to reach a restarted host after Artery has seen it stop. */
    private void hello(HostConnection line) {
        Adapter.toClassic(getContext())
                .actorSelection(line.host + ServiceNames.pattern(network))
                .tell(new Frame.Hello(Frame.VERSION, line.number, self()), akka.actor.ActorRef.noSender());
    }

    private void open(HostConnection line, ActorRef<Frame> remoteService, long number) {
        line.open(remoteService, number);
        if (canWatchRemote) {
            getContext().watchWith(remoteService, new RemoteTerminated(line.number));
        }
    }

    /** Closes a host connection and notifies the remote host. */
    private void end(HostConnection line, String reason) {
        line.goodbye(reason);
        forget(line, reason);
    }

    private void forget(HostConnection line, String reason) {
        getContext().getLog().info("closed the connection to {}: {}", line, reason);
        byHost.remove(line.host);
        byNumber.remove(line.number);
        lastSeenOn.values().removeIf(candidate -> candidate.number == line.number);
        var remoteService = line.remoteService();
        if (canWatchRemote && remoteService != null) {
            getContext().unwatch(remoteService);
        }
        connections.broken(line, reason);
    }

    private ActorRef<Frame> self() {
        return getContext().getSelf().narrow();
    }

    private Address localAddress() {
        return getContext().getSystem().address();
    }

    private String versionMismatch(int remoteVersion) {
        return localAddress() + " uses messaging protocol version " + Frame.VERSION
                + ", but the other host uses version " + remoteVersion;
    }
}
