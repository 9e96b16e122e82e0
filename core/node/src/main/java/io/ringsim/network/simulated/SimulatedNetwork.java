package io.ringsim.network.simulated;

import io.ringsim.network.Channel;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.network.Traffic;
import io.ringsim.network.WireMessage;
import io.ringsim.resource.Capacity;
import io.ringsim.resource.QueueDelay;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.EventQueue;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The network of a deterministic simulation. It is not an actor: it schedules events on the simulation's event queue,
 * and those events call the inboxes.
 *
 * <p>A message passes through three stages, each of which takes time: the sender's network interface, the link, and the
 * receiver's interface. Each interface is shared fairly among its flows, where a flow is a combination of sender,
 * receiver and channel. The link has a latency that depends on the locations of the nodes. It preserves the order of a
 * flow, but can lose, duplicate or delay messages. Messages are not split into packets, but an idle interface receives
 * a message while it is still being transmitted.
 *
 * <p>{@link Channel.Guarantee} defines the two delivery guarantees. Datagrams are directly exposed to link faults. On a
 * reliable channel, a loss causes a retransmission timeout and delays later messages. A partition blocks the channel
 * until it heals or the sender times out. A peer whose process has ended responds with a reset. The loss probability
 * applies per message, regardless of size.
 *
 * <p>Inject faults with {@link #partition}, {@link #hold} and {@link #impair}, or {@link #install install} a rule for
 * individual messages. Links with default settings take no memory, so memory grows with the number of nodes rather than
 * links.
 */
public final class SimulatedNetwork implements Network {
    private static final Location DEFAULT_LOCATION = new Location("datacenter1", "rack1");

    final Wire wire;
    private final Randomness randomness;
    private final Bandwidth egress;
    private final Bandwidth ingress;
    private final Traffic traffic = new Traffic();
    private final Map<NodeId, NetworkNode> byNode = new HashMap<>();
    private final List<NetworkNode> nodes = new ArrayList<>();
    private final List<OpenChannel> channels = new ArrayList<>();

    public SimulatedNetwork(VirtualClock clock, EventQueue events, Randomness randomness, NetworkSettings settings) {
        this.wire = new Wire(clock, events, settings, traffic);
        this.randomness = randomness.fork("network");
        this.egress = Bandwidth.of(settings.egress());
        this.ingress = Bandwidth.of(settings.ingress());
    }

    /** Sets the location of a node. The default is {@code datacenter1:rack1}. */
    public void place(NodeId node, Location location) {
        networkNode(node).location = location;
        wire.routesChanged();
    }

    /** Sets the bandwidth of a node's interface in each direction, in bytes per second. */
    public void setBandwidth(NodeId node, long outbound, long inbound) {
        networkNode(node).egress.load.bandwidth = Bandwidth.of(outbound);
        networkNode(node).ingress.load.bandwidth = Bandwidth.of(inbound);
    }

    /** Sets a node's end of its links to a datacenter. A link has the higher latency and loss of its two ends. */
    public void setQuality(NodeId node, String datacenter, LinkQuality quality) {
        wire.links.override(networkNode(node), datacenter, quality);
        wire.routesChanged();
    }

    /** Limits all messages from one datacenter to another together, in bytes per second. */
    public void shareBandwidth(String from, String to, long bytesPerSecond) {
        wire.bottlenecks.add(new Bottleneck(
                wire,
                (sender, receiver) -> networkNode(sender).location.datacenter().equals(from)
                        && networkNode(receiver).location.datacenter().equals(to),
                Bandwidth.of(bytesPerSecond)));
        wire.routesChanged();
    }

    /**
     * Serializes all later messages between nodes: a receiver gets only what the codec reads from the bytes. Faults,
     * observers and transmission times still use the original message and its {@link WireMessage#wireBytes}.
     */
    public void serializeWith(MessageCodec codec) {
        wire.codec = codec;
    }

    /** Returns whether messages are {@linkplain #serializeWith serialized}. */
    public boolean serializes() {
        return wire.codec != null;
    }

    @Override
    public <M extends WireMessage> void attach(NodeId node, Channel<M> channel, Inbox<M> inbox) {
        networkNode(node).attach(open(channel), inbox);
        wire.routesChanged();
    }

    @Override
    public void detach(NodeId node) {
        networkNode(node).detach(wire.now());
        wire.routesChanged();
    }

    @Override
    public <M extends WireMessage> void send(NodeId from, NodeId to, Channel<M> channel, M message) {
        var sender = networkNode(from);
        if (!sender.up) {
            return;
        }
        var receiver = networkNode(to);
        var open = open(channel);
        if (sender.equals(receiver)) {
            wire.schedule(wire.now(), () -> wire.deliver(from, receiver, open, message));
            return;
        }
        for (int i = 0; i < wire.observers.size(); i++) {
            wire.observers.get(i).sent(from, to, channel, message);
        }
        if (message.hasArrived() && wire.links.isClear(sender, receiver)) {
            traffic.count(message.kind(), 1, message.wireBytes());
            wire.observers.forEach(observer -> observer.delivered(from, to, channel, message));
            wire.schedule(wire.now(), () -> wire.deliver(from, receiver, open, message));
            return;
        }
        var flow = sender.flow(wire, receiver, open);
        var packet = new Packet(flow, message);
        if (wire.codec != null) {
            var bytes = wire.codec.encode(from, message);
            packet.encoded = bytes;
            wire.observers.forEach(observer -> observer.encoded(message, bytes));
        }
        if (flow.end == null) {
            flow.inFlight++;
            sender.egress.offer(flow.egress, packet);
        } else {
            flow.end.send(packet);
        }
    }

    /** Returns a route for a model that simulates many small datagrams without sending them. */
    public <M extends WireMessage> Route<M> route(NodeId from, NodeId to, Channel<M> channel) {
        return new Route<>(wire, traffic, networkNode(from), networkNode(to), open(channel));
    }

    /** Like {@link Route#probe}, for datagrams between so many pairs of nodes that the caller keeps no routes. */
    public <M extends WireMessage> long probe(NodeId from, NodeId to, Channel<M> channel, M datagram) {
        var sender = networkNode(from);
        if (!sender.up) {
            return Route.LOST;
        }
        var receiver = networkNode(to);
        var open = open(channel);
        traffic.count(datagram.kind(), 1, datagram.wireBytes());
        return receiver.inbox(open) == null ? Route.LOST : wire.probe(sender, receiver, open, datagram);
    }

    /** Registers a task that runs whenever a {@linkplain Route#steadyLatency steady route} may have changed. */
    public void onRouteChange(Runnable listener) {
        wire.routeListeners.add(listener);
    }

    /** Drops all messages on the given links, including those already in flight. */
    public CutLinks partition(LinkSet links) {
        var partition = new CutLinks(links, this::heal, this::after);
        wire.links.partitions.add(partition);
        wire.routesChanged();
        wire.observers.forEach(observer -> observer.partitioned(partition));
        breakIdleConnections(partition);
        return partition;
    }

    /** Holds back all messages on the given links until they are released. Senders do not time out. */
    public HeldLinks hold(LinkSet links) {
        var hold = new HeldLinks(links, released -> {
            wire.links.holds.remove(released);
            wire.routesChanged();
            wire.observers.forEach(NetworkObserver::released);
        });
        wire.links.holds.add(hold);
        wire.routesChanged();
        return hold;
    }

    /**
     * Adds loss, duplication and reordering to the given links. Each value is a probability per message, from 0 to 1.
     */
    public Installed impair(LinkSet links, double loss, double duplication, double reordering) {
        var impairment = new LinkStates.Impairment(links, loss, duplication, reordering);
        wire.links.impairments.add(impairment);
        wire.routesChanged();
        return () -> wire.links.impairments.remove(impairment);
    }

    /** Corrupts messages on the given links with the given probability. The network does not detect the corruption. */
    public Installed corrupt(LinkSet links, double rate) {
        var corruption = new LinkStates.Corruption(links, rate);
        wire.links.corruptions.add(corruption);
        return () -> wire.links.corruptions.remove(corruption);
    }

    /** Limits the total bandwidth of the given links, also for the messages that are in flight. */
    public Installed limit(LinkSet links, long bytesPerSecond) {
        var bottleneck = new Bottleneck(wire, links::contains, Bandwidth.of(bytesPerSecond));
        wire.bottlenecks.add(bottleneck);
        wire.routesChanged();
        return bottleneck::remove;
    }

    /** Resets the connections on the given links. Both ends are notified now, and the messages in flight are lost. */
    public void reset(LinkSet links) {
        nodes.stream()
                .flatMap(node -> node.ends.stream())
                .filter(end -> crosses(links, end.flow()))
                .toList()
                .forEach(ConnectionEnd::abort);
        wire.observers.forEach(observer -> observer.reset(links));
    }

    /** Appends a rule to the existing rules. */
    public Installed install(LinkRule rule) {
        wire.links.rules.add(rule);
        wire.routesChanged();
        return () -> wire.links.rules.remove(rule);
    }

    /** Appends a filter to the existing filters. */
    public Installed filter(MessageFilter filter) {
        wire.links.filters.add(filter);
        wire.routesChanged();
        return () -> wire.links.filters.remove(filter);
    }

    /** Clears all partitions, holds, impairments and corruption. Installed rules, filters and limits remain. */
    public void heal() {
        List.copyOf(wire.links.partitions).forEach(CutLinks::heal);
        List.copyOf(wire.links.holds).forEach(HeldLinks::release);
        wire.links.impairments.clear();
        wire.links.corruptions.clear();
    }

    /** Returns whether the link from {@code from} to {@code to} is partitioned. */
    public boolean isCut(NodeId from, NodeId to) {
        return wire.isCut(networkNode(from), networkNode(to));
    }

    /**
     * The delays of a connection, in nanoseconds.
     *
     * @param roundTrip the time that about 1 % of the round trips exceed
     * @param retransmission the mean time per message for which the link's own loss blocks the connection
     */
    public record Delays(long roundTrip, double retransmission) {}

    /** Returns the delays between two nodes, or empty if a fault or a rule can affect their messages. */
    public Optional<Delays> delaysIfClear(NodeId one, NodeId other) {
        var from = networkNode(one);
        var to = networkNode(other);
        if (!wire.links.isClear(from, to) || !wire.links.isClear(to, from)) {
            return Optional.empty();
        }
        var link = wire.links.between(from, to);
        return Optional.of(new Delays(
                link.sampler().p99() + link.median(), link.quality().loss() * wire.retransmissionTimeout(from, to, 0)));
    }

    /** Returns the costs of a paced transfer: on both network interfaces, and the bandwidth limits of the link. */
    public List<Capacity.Use> uses(NodeId from, NodeId to) {
        var uses = new ArrayList<>(List.of(
                networkNode(from).egress.load.use(),
                networkNode(to).ingress.load.use()));
        uses.addAll(limitsOn(from, to));
        return uses;
    }

    /** Returns the costs of a byte on the bandwidth limits of a link. Most links have none. */
    public List<Capacity.Use> limitsOn(NodeId from, NodeId to) {
        var uses = new ArrayList<Capacity.Use>();
        for (var bottleneck : wire.bottlenecks) {
            if (bottleneck.covers.test(from, to)) {
                uses.add(bottleneck.use());
            }
        }
        return uses;
    }

    /** Returns a random time in nanoseconds that a message needs on an open link, with retransmissions but without queues. Sends nothing. */
    public long sampleTransit(NodeId sender, NodeId receiver, long bytes, Randomness random) {
        var from = networkNode(sender);
        var to = networkNode(receiver);
        long nanos = wire.links.between(from, to).sampler().sample(random.nextLong())
                + Math.max(from.egress.load.bandwidth.nanosFor(bytes), to.ingress.load.bandwidth.nanosFor(bytes));
        double loss = wire.links.lossProbability(from, to);
        for (int losses = 0; losses < Route.MAX_LOSSES && random.withProbability(loss); losses++) {
            nanos += wire.retransmissionTimeout(from, to, losses);
        }
        return nanos;
    }

    /** Returns the wait of a background message at the transmit side or the receive side of a node's network interface. */
    public QueueDelay delay(NodeId node, boolean sending) {
        var networkNode = networkNode(node);
        return (sending ? networkNode.egress.load : networkNode.ingress.load).delay(wire.now());
    }

    /**
     * Returns the total time for which a node's network interface was busy, in nanoseconds.
     *
     * @param sending true for the transmit side, false for the receive side
     */
    public long demandNanos(NodeId node, boolean sending) {
        var networkNode = networkNode(node);
        return (sending ? networkNode.egress.load : networkNode.ingress.load).demandNanos(wire.now());
    }

    /** Background messages of one size, in bytes. */
    public record MessageRate(double perSecond, long bytes) {}

    /** Replaces the background traffic of a node. It takes bandwidth from all channels, and delays the given channel's messages. */
    public void setBackground(NodeId node, Channel<?> channel, List<MessageRate> sent, List<MessageRate> received) {
        networkNode(node).egress.load.setBackground(wire.now(), open(channel), sent);
        networkNode(node).ingress.load.setBackground(wire.now(), open(channel), received);
    }

    public void observe(NetworkObserver observer) {
        wire.observers.add(observer);
    }

    public Traffic traffic() {
        return traffic;
    }

    private void heal(CutLinks partition) {
        wire.links.partitions.remove(partition);
        wire.routesChanged();
        wire.observers.forEach(observer -> observer.healed(partition));
    }

    /** Schedules the keep-alive checks that close idle connections across a partition. */
    private void breakIdleConnections(CutLinks partition) {
        after(Duration.ofNanos(wire.keepAlive()), () -> {
            if (!partition.isHealed() && checkKeepAlive(partition.links())) {
                breakIdleConnections(partition);
            }
        });
    }

    /** Runs the keep-alive check, and returns whether any connection on these links is still open. */
    private boolean checkKeepAlive(LinkSet links) {
        boolean isAnyOpen = false;
        for (var networkNode : nodes) {
            for (var end : List.copyOf(networkNode.ends)) {
                if (end.isOpen() && crosses(links, end.flow())) {
                    end.checkKeepAlive();
                    isAnyOpen |= end.isOpen();
                }
            }
        }
        return isAnyOpen;
    }

    private static boolean crosses(LinkSet links, Flow flow) {
        return links.contains(flow.from.node, flow.to.node) || links.contains(flow.to.node, flow.from.node);
    }

    private void after(Duration delay, Runnable task) {
        wire.schedule(wire.now() + delay.toNanos(), task);
    }

    NetworkNode networkNode(NodeId node) {
        var existing = byNode.get(node);
        return existing != null ? existing : register(node);
    }

    private NetworkNode register(NodeId node) {
        var random = randomness.fork("node " + node);
        long salt = random.nextLong();
        var networkNode = new NetworkNode(
                nodes.size(),
                node,
                salt,
                DEFAULT_LOCATION,
                new Egress(wire, new InterfaceLoad(egress, random)),
                new Ingress(wire, new InterfaceLoad(ingress, random)));
        byNode.put(node, networkNode);
        nodes.add(networkNode);
        return networkNode;
    }

    private OpenChannel open(Channel<?> channel) {
        for (int i = 0; i < channels.size(); i++) {
            if (channels.get(i).channel().name().equals(channel.name())) {
                return sameAs(channels.get(i), channel);
            }
        }
        var opened = new OpenChannel(channel, channels.size());
        channels.add(opened);
        return opened;
    }

    private static OpenChannel sameAs(OpenChannel open, Channel<?> channel) {
        if (!open.channel().equals(channel)) {
            throw new IllegalArgumentException(
                    "two different channels have the same name: " + open.channel() + ", " + channel);
        }
        return open;
    }
}
