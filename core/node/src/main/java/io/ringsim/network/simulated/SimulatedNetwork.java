package io.ringsim.network.simulated;

import io.ringsim.network.Channel;
import io.ringsim.network.Inbox;
import io.ringsim.network.MessageFilter;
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
    private final Bandwidth defaultEgress;
    private final Bandwidth defaultIngress;
    private final Traffic traffic = new Traffic();
    private final Map<NodeId, NetworkNode> byNode = new HashMap<>();
    private final List<NetworkNode> nodes = new ArrayList<>();
    private final List<OpenChannel> channels = new ArrayList<>();

    public SimulatedNetwork(VirtualClock clock, EventQueue events, Randomness randomness, NetworkSettings settings) {
        this.wire = new Wire(clock, events, settings, traffic);
        this.randomness = randomness.fork("network");
        this.defaultEgress = Bandwidth.of(settings.egress());
        this.defaultIngress = Bandwidth.of(settings.ingress());
    }

    /** Sets the location of a node. The default is {@code datacenter1:rack1}. */
    public void place(NodeId node, Location location) {
        networkNode(node).location = location;
        wire.notifyRoutesChanged();
    }

    /** Sets the bandwidth of a node's interface in each direction, in bytes per second. */
    public void setBandwidth(NodeId node, long outbound, long inbound) {
        networkNode(node).egress.load.bandwidth = Bandwidth.of(outbound);
        networkNode(node).ingress.load.bandwidth = Bandwidth.of(inbound);
    }

    /** Sets a node's end of its links to a datacenter. A link has the higher latency and loss of its two ends. */
    public void setQuality(NodeId node, String datacenter, LinkQuality quality) {
        wire.links.override(networkNode(node), datacenter, quality);
        wire.notifyRoutesChanged();
    }

    /** Limits the total bandwidth of all messages from one datacenter to another, in bytes per second. */
    public void shareBandwidth(String from, String to, long bytesPerSecond) {
        LinkSet links = (sender, receiver) -> isInDatacenter(sender, from) && isInDatacenter(receiver, to);
        wire.bottlenecks.add(new Bottleneck(wire, links::contains, Bandwidth.of(bytesPerSecond)));
        wire.notifyRoutesChanged();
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
        networkNode(node).attach(openChannel(channel), inbox);
        wire.notifyRoutesChanged();
    }

    @Override
    public void detach(NodeId node) {
        networkNode(node).detach(wire.now());
        wire.notifyRoutesChanged();
    }

    @Override
    public <M extends WireMessage> void send(NodeId from, NodeId to, Channel<M> channel, M message) {
        var sender = networkNode(from);
        if (!sender.isUp) {
            return;
        }
        var receiver = networkNode(to);
        var openChannel = openChannel(channel);
        if (sender.equals(receiver)) {
            wire.schedule(wire.now(), () -> wire.deliver(from, receiver, openChannel, message));
            return;
        }
        for (int i = 0; i < wire.observers.size(); i++) {
            wire.observers.get(i).onSent(from, to, channel, message.payload());
        }
        // A message that a paced transfer has already carried skips the queues, unless a fault could affect it.
        if (message.hasArrived() && wire.links.isClear(sender, receiver)) {
            traffic.count(message.kind(), 1, message.wireBytes());
            wire.observers.forEach(observer -> observer.onDelivered(from, to, channel, message.payload()));
            wire.schedule(wire.now(), () -> wire.deliver(from, receiver, openChannel, message));
            return;
        }
        enqueue(sender.getOrCreateFlow(wire, receiver, openChannel), message);
    }

    /** Passes a message to the sender's network interface, through the connection if the flow is reliable. */
    private void enqueue(Flow flow, WireMessage message) {
        var packet = new Packet(flow, message);
        if (wire.codec != null) {
            var bytes = wire.codec.encode(flow.from.node, message);
            packet.encoded = bytes;
            wire.observers.forEach(observer -> observer.onEncoded(message.payload(), bytes));
        }
        if (flow.end == null) {
            flow.inFlight++;
            flow.from.egress.offer(flow.egress, packet);
        } else {
            flow.end.send(packet);
        }
    }

    /** Returns a route for a model that simulates many small datagrams without sending them. */
    public <M extends WireMessage> Route<M> route(NodeId from, NodeId to, Channel<M> channel) {
        return new Route<>(wire, traffic, networkNode(from), networkNode(to), openChannel(channel));
    }

    /** Like {@link Route#probe}, for datagrams between so many pairs of nodes that the caller keeps no routes. */
    public <M extends WireMessage> long probe(NodeId from, NodeId to, Channel<M> channel, M datagram) {
        return route(from, to, channel).probe(datagram);
    }

    /** Registers a task that runs whenever a {@linkplain Route#steadyLatency steady route} may have changed. */
    public void onRouteChange(Runnable listener) {
        wire.routeListeners.add(listener);
    }

    /** Drops all messages on the given links, including those already in flight. */
    public CutLinks partition(LinkSet links) {
        var partition = new CutLinks(links, this::removePartition);
        wire.links.partitions.add(partition);
        wire.notifyRoutesChanged();
        wire.observers.forEach(observer -> observer.onPartitioned(partition));
        scheduleKeepAliveChecks(partition);
        return partition;
    }

    /** Holds back all messages on the given links until they are released. Senders do not time out. */
    public HeldLinks hold(LinkSet links) {
        var hold = new HeldLinks(links, this::removeHold);
        wire.links.holds.add(hold);
        wire.notifyRoutesChanged();
        return hold;
    }

    /**
     * Adds loss, duplication and reordering to the given links. Each value is a probability per message, from 0 to 1.
     */
    public Installed impair(LinkSet links, double loss, double duplication, double reordering) {
        var impairment = new LinkStates.Impairment(links, loss, duplication, reordering);
        wire.links.impairments.add(impairment);
        wire.notifyRoutesChanged();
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
        wire.notifyRoutesChanged();
        return bottleneck::remove;
    }

    /** Resets the connections on the given links. Both ends are notified now, and the messages in flight are lost. */
    public void reset(LinkSet links) {
        List<ConnectionEnd> ends = nodes.stream()
                .flatMap(node -> node.ends.stream())
                .filter(end -> crosses(links, end.flow()))
                .toList();
        ends.forEach(ConnectionEnd::abort);
        wire.observers.forEach(observer -> observer.onReset(links));
    }

    /** Appends a rule to the existing rules. */
    public Installed install(LinkRule rule) {
        wire.links.rules.add(rule);
        wire.notifyRoutesChanged();
        return () -> wire.links.rules.remove(rule);
    }

    /** Appends a filter to the existing filters. */
    public Installed filter(MessageFilter filter) {
        wire.links.filters.add(filter);
        wire.notifyRoutesChanged();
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
    public Optional<Delays> delaysIfClear(NodeId first, NodeId second) {
        var from = networkNode(first);
        var to = networkNode(second);
        if (!wire.links.isClear(from, to) || !wire.links.isClear(to, from)) {
            return Optional.empty();
        }
        var link = wire.links.linkBetween(from, to);
        long roundTrip = link.sampler().p99() + link.median();
        double retransmission = link.quality().loss() * wire.retransmissionTimeout(from, to, /* backoff= */ 0);
        return Optional.of(new Delays(roundTrip, retransmission));
    }

    /**
     * Returns what one byte of a paced transfer costs on both network interfaces, and on the bandwidth limits of the
     * link. A paced transfer models bulk data as a rate of bytes rather than as individual messages.
     */
    public List<Capacity.Use> transferCosts(NodeId from, NodeId to) {
        var uses = new ArrayList<>(List.of(
                networkNode(from).egress.load.pacedCost(),
                networkNode(to).ingress.load.pacedCost()));
        uses.addAll(limitsOn(from, to));
        return uses;
    }

    /** Returns the costs of a byte on the bandwidth limits of a link. Most links have none. */
    public List<Capacity.Use> limitsOn(NodeId from, NodeId to) {
        var uses = new ArrayList<Capacity.Use>();
        for (var bottleneck : wire.bottlenecks) {
            if (bottleneck.covers.test(from, to)) {
                uses.add(bottleneck.pacedCost());
            }
        }
        return uses;
    }

    /** Returns whether any link has a bandwidth limit. */
    public boolean hasLimits() {
        return !wire.bottlenecks.isEmpty();
    }

    /** Returns the highest latency of a link without faults, in nanoseconds. It is infinite if the link loses packets. */
    public double maxLatencyNanos(NodeId sender, NodeId receiver) {
        return wire.links
                .linkBetween(networkNode(sender), networkNode(receiver))
                .maxLatencyNanos();
    }

    /** Returns the highest latency of any link without faults, in nanoseconds. It is infinite if a link loses packets. */
    public double maxLatencyNanos() {
        return wire.links.maxLatencyNanos();
    }

    /**
     * Returns the queueing delay of a {@linkplain #setBackground background message} at a node's network interface.
     *
     * @param sending true for the transmit side, false for the receive side
     */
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

    /**
     * Replaces the background traffic of a node: messages that are given only by their rates, and are not simulated
     * individually. They take bandwidth from all channels, and the messages of the given channel also queue behind them.
     */
    public void setBackground(NodeId node, Channel<?> channel, List<MessageRate> sent, List<MessageRate> received) {
        networkNode(node).egress.load.setBackground(wire.now(), openChannel(channel), sent);
        networkNode(node).ingress.load.setBackground(wire.now(), openChannel(channel), received);
    }

    public void observe(NetworkObserver observer) {
        wire.observers.add(observer);
    }

    /**
     * Reports the datagrams of {@linkplain Route routes} to {@link NetworkObserver#onSent}, which {@link #observe} does
     * not. No route is steady from then on, so that each datagram is sent at its own time.
     */
    public void observeDatagrams(NetworkObserver observer) {
        wire.notifyRoutesChanged();
        wire.datagramObservers.add(observer);
    }

    public Traffic traffic() {
        return traffic;
    }

    private void removeHold(HeldLinks hold) {
        wire.links.holds.remove(hold);
        wire.notifyRoutesChanged();
        wire.observers.forEach(NetworkObserver::onReleased);
    }

    private void removePartition(CutLinks partition) {
        wire.links.partitions.remove(partition);
        wire.notifyRoutesChanged();
        wire.observers.forEach(observer -> observer.onHealed(partition));
    }

    /** Schedules the keep-alive checks that close idle connections across a partition. */
    private void scheduleKeepAliveChecks(CutLinks partition) {
        wire.schedule(wire.now() + wire.keepAliveNanos(), () -> {
            if (!partition.isHealed() && closeTimedOutConnections(partition.links())) {
                scheduleKeepAliveChecks(partition);
            }
        });
    }

    /** Runs the keep-alive check, and returns whether any connection on these links is still open. */
    private boolean closeTimedOutConnections(LinkSet links) {
        boolean isAnyOpen = false;
        for (var networkNode : nodes) {
            for (var end : List.copyOf(networkNode.ends)) {
                if (end.isOpen() && crosses(links, end.flow())) {
                    end.closeIfKeepAliveExpired();
                    isAnyOpen |= end.isOpen();
                }
            }
        }
        return isAnyOpen;
    }

    private boolean isInDatacenter(NodeId node, String datacenter) {
        return networkNode(node).location.datacenter().equals(datacenter);
    }

    /** Returns whether the links include either direction of a flow. */
    private static boolean crosses(LinkSet links, Flow flow) {
        return links.contains(flow.from.node, flow.to.node) || links.contains(flow.to.node, flow.from.node);
    }

    /** Returns the network's state for a node. Nodes need no registration: the state is created on first use. */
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
                new Egress(wire, new InterfaceLoad(defaultEgress, random)),
                new Ingress(wire, new InterfaceLoad(defaultIngress, random)));
        byNode.put(node, networkNode);
        nodes.add(networkNode);
        return networkNode;
    }

    /** Returns a channel with its index, which is assigned at the first use. */
    private OpenChannel openChannel(Channel<?> channel) {
        for (int i = 0; i < channels.size(); i++) {
            if (channels.get(i).channel().name().equals(channel.name())) {
                return requireSameChannel(channels.get(i), channel);
            }
        }
        var opened = new OpenChannel(channel, channels.size());
        channels.add(opened);
        return opened;
    }

    private static OpenChannel requireSameChannel(OpenChannel openChannel, Channel<?> channel) {
        if (!openChannel.channel().equals(channel)) {
            throw new IllegalArgumentException(
                    "two different channels have the same name: " + openChannel.channel() + ", " + channel);
        }
        return openChannel;
    }
}
