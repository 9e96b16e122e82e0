package io.ringsim.network.remote;

import static java.util.Objects.requireNonNull;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.data.Bytes;
import io.ringsim.network.Channel;
import io.ringsim.network.DirectNetwork;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.network.WireMessage;
import io.ringsim.network.wire.Kinds;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The real-time network of one host in a multi-host cluster. Messages between local nodes are delivered immediately, as
 * in {@link DirectNetwork}; messages to other hosts go over Artery. Thread-safe.
 *
 * <p>Each host runs one instance per network name in the user's ActorSystem. Hosts find each other by address, so
 * routing only needs the host of each node: see {@link Hosts}. A node with a local inbox is always treated as local.
 *
 * <p>Reliable channels deliver in order, and both ends are notified of any loss. A connection between two nodes breaks
 * when either node is detached, when its host stops, restarts or is silent for longer than
 * {@link HostNetworkSettings#timeout()}, when the receiver cannot deserialize a message, or when the host is unknown.
 * Messages are serialized with {@link WireCodec}.
 */
public final class HostNetwork implements Network, AutoCloseable {
    /** Space reserved for Artery's header, the sender and recipient actor paths, and the envelope fields. */
    private static final int FRAME_HEADER_BYTES = 2048;

    private static final String MAX_FRAME_SIZE_KEY = "akka.remote.artery.advanced.maximum-frame-size";
    private static final String DISPATCHER_KEY = "akka.remote.artery.advanced.use-dispatcher";

    /**
     * A host to which this host has an open connection.
     *
     * @param clockSkew how far the peer's clock is ahead of the local one, less the network delay; empty until the first heartbeat
     */
    public record Peer(Address host, Optional<Duration> clockSkew) {}

    private final DirectNetwork localNetwork = new DirectNetwork();
    private final Address localAddress;
    private final Hosts hosts;

    private final WireCodec codec;
    private final ActorRef<MessagingService.Command> service;
    private final ServiceNames serviceNames;
    /** The connected hosts. The messaging service replaces the list at each heartbeat. */
    private final AtomicReference<List<Peer>> peers = new AtomicReference<>(List.of());

    private HostNetwork(ActorSystem<?> system, String name, Hosts hosts, HostNetworkSettings settings) {
        this.localAddress = system.address();
        this.hosts = hosts;
        this.codec = new WireCodec(settings.messageBytesMax());

        Config config = system.settings().config();
        var behavior = MessagingService.create(name, settings, bodyBytesMax(config), peers::set);
        this.serviceNames = ServiceNames.ID.apply(system);
        // On Artery's threads, a frame changes pools less often, and busy actors cannot delay the service's heartbeats.
        var dispatcher = DispatcherSelector.fromConfig(config.getString(DISPATCHER_KEY));
        this.service = system.systemActorOf(behavior, serviceNames.acquire(name), dispatcher);
    }

    /** Creates this host's end of the network named {@code ring}. */
    public static HostNetwork create(ActorSystem<?> system, Hosts hosts, HostNetworkSettings settings) {
        return create(system, "ring", hosts, settings);
    }

    /**
     * Creates this host's end of a named network. Networks with different names are independent.
     *
     * @param name the name of the network, in letters, digits and hyphens
     * @throws IllegalArgumentException if Artery is not enabled
     * @throws IllegalStateException if a network of this name is open in the ActorSystem
     */
    public static HostNetwork create(ActorSystem<?> system, String name, Hosts hosts, HostNetworkSettings settings) {
        if (!isArteryEnabled(system)) {
            throw new IllegalArgumentException(
                    system.name() + " does not have Artery enabled: set akka.actor.provider to cluster (or remote)");
        }
        return new HostNetwork(system, name, hosts, settings);
    }

    private static boolean isArteryEnabled(ActorSystem<?> system) {
        return !system.address().hasLocalScope() && system.settings().config().getBoolean("akka.remote.artery.enabled");
    }

    /** Returns the number of message bytes that fit in one Artery frame. */
    private static int bodyBytesMax(Config config) {
        return (int) Math.min(Integer.MAX_VALUE, config.getBytes(MAX_FRAME_SIZE_KEY)) - FRAME_HEADER_BYTES;
    }

    /**
     * Returns the recommended Akka settings for this network. Give them priority over your own fallback configuration.
     */
    public static Config recommendedConfig() {
        return ConfigFactory.parseResources(HostNetwork.class, "host.conf");
    }

    /**
     * Registers a node's inbox for a channel, replacing any previous inbox.
     *
     * @throws IllegalArgumentException if the channel's type is neither sealed nor a record, so that its message types
     *     cannot be enumerated
     */
    @Override
    public <M extends WireMessage> void attach(NodeId node, Channel<M> channel, Inbox<M> inbox) {
        var port = new Port<>(channel, Kinds.of(channel.type()), inbox, codec);
        localNetwork.attach(node, channel, inbox);
        service.tell(new MessagingService.Attach(node, port));
    }

    @Override
    public void detach(NodeId node) {
        localNetwork.detach(node);
        service.tell(new MessagingService.Detach(node));
    }

    /** Opens the connection to a node's host before the first message does. Has no effect for a local or unknown node. */
    public void connect(NodeId node) {
        hosts.hostOf(node)
                .filter(host -> !host.equals(localAddress))
                .ifPresent(host -> service.tell(new MessagingService.Connect(host)));
    }

    /** Returns the hosts that were connected at the last heartbeat. Does not block. */
    public List<Peer> peers() {
        return requireNonNull(peers.get());
    }

    /**
     * Sends a message without blocking. A message larger than an Artery frame is fragmented.
     *
     * @throws IllegalArgumentException if the receiver is on another host and the message cannot be serialized
     */
    @Override
    public <M extends WireMessage> void send(NodeId from, NodeId to, Channel<M> channel, M message) {
        if (from.equals(to) || localNetwork.isAttached(to)) {
            localNetwork.send(from, to, channel, message);
            return;
        }
        Address host = hosts.hostOf(to).orElse(null);
        boolean isDown = hosts.isDown(to);
        boolean isLocal = localAddress.equals(host);
        if (isLocal && !isDown) {
            localNetwork.send(from, to, channel, message);
            return;
        }

        // A local node that is down may have restarted on another host, so its host counts as unknown.
        Address remoteHost = isLocal ? null : host;
        boolean isReliable = channel.guarantee() == Channel.Guarantee.RELIABLE;
        String kind = message.getClass().getSimpleName();
        var body = Bytes.wrap(codec.write(message));
        service.tell(
                new MessagingService.Dispatch(from, to, channel.name(), isReliable, kind, body, remoteHost, isDown));
    }

    /**
     * Closes all connections to other hosts. Local nodes can still reach each other, but no further remote messages or
     * notifications are delivered. Idempotent, and does not block. The network can be created again immediately.
     */
    @Override
    public void close() {
        service.tell(MessagingService.Close.INSTANCE);
        serviceNames.release(service.path().name());
    }
}
