package io.ringsim.network.simulated;

import io.ringsim.network.Inbox;
import io.ringsim.network.Traffic;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.EventQueue;
import io.ringsim.runtime.VirtualClock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Carries packets between network interfaces. Decides whether each packet is lost, and when it arrives. */
final class Wire {
    private final VirtualClock clock;
    private final EventQueue events;
    private final NetworkSettings.Tcp tcp;
    private final Traffic traffic;
    private final LinkRandom random = new LinkRandom();
    final LinkStates links;
    final List<NetworkObserver> observers = new ArrayList<>();
    final List<Bottleneck> bottlenecks = new ArrayList<>();
    final List<Runnable> routeListeners = new ArrayList<>();

    @Nullable
    MessageCodec codec;

    Wire(VirtualClock clock, EventQueue events, NetworkSettings settings, Traffic traffic) {
        this.clock = clock;
        this.events = events;
        this.tcp = settings.tcp();
        this.links = new LinkStates(settings);
        this.traffic = traffic;
    }

    long now() {
        return clock.nanos();
    }

    EventQueue.Event schedule(long at, Runnable task) {
        return events.schedule(at - clock.nanos(), task);
    }

    void routesChanged() {
        routeListeners.forEach(Runnable::run);
    }

    /** Called when the sender starts to transmit a packet. The transmission ends at {@code sentAt}. */
    void transmit(Packet packet) {
        var flow = packet.flow;
        traffic.count(packet.message.kind(), 1, packet.bytes + packet.message.pacedBytes());
        if (links.isCut(flow.from, flow.to)) {
            drop(packet, "partition");
            return;
        }
        var verdict = links.evaluateRules(flow.from, flow.to, flow.channel, packet.message);
        if (verdict instanceof Verdict.Drop) {
            drop(packet, "rule");
            return;
        }
        random.reseed(flow.from, flow.to, flow.channel.index(), clock.nanos(), flow.inFlight);
        var link = links.between(flow.from, flow.to);
        if (links.corrupts(flow.from, flow.to, random)) {
            packet.message = packet.message.garbled();
            packet.encoded = codec == null ? null : codec.encode(flow.from.node, packet.message);
        }
        if (links.loses(flow.from, flow.to, link, random)) {
            drop(packet, "loss");
        } else if (verdict instanceof Verdict.DeliverAfter after) {
            arriveAfter(packet, after.delay().toNanos(), flow.end == null);
        } else {
            propagate(packet, link);
        }
    }

    /** Returns the latency in nanoseconds of a small datagram sent now, or {@link Route#LOST}. */
    long probe(NetworkNode from, NetworkNode to, OpenChannel channel, WireMessage datagram) {
        if (links.isCut(from, to) || links.holdOn(from, to) != null) {
            return Route.LOST;
        }
        var verdict = links.evaluateRules(from, to, channel, datagram);
        if (verdict instanceof Verdict.Drop) {
            return Route.LOST;
        }
        random.reseed(from, to, channel.index(), clock.nanos(), 0);
        var link = links.between(from, to);
        if (links.loses(from, to, link, random)) {
            return Route.LOST;
        }
        long latency = verdict instanceof Verdict.DeliverAfter after
                ? after.delay().toNanos()
                : link.sampler().sample(random.bits());
        for (var bottleneck : bottlenecks) {
            latency += bottleneck.covers.test(from.node, to.node) ? bottleneck.nanosFor(datagram.wireBytes()) : 0;
        }
        var deliveries = links.evaluateFilters(from, to, datagram, now());
        return deliveries.isEmpty()
                ? Route.LOST
                : latency + deliveries.get(0).toNanos() + from.egress.busyFor() + to.ingress.busyFor();
    }

    /** Returns whether a TCP segment sent now is lost, given the number of its earlier lost transmissions. */
    boolean loses(NetworkNode from, NetworkNode to, OpenChannel channel, int before) {
        random.reseed(from, to, channel.index(), clock.nanos(), before);
        return links.loses(from, to, links.between(from, to), random);
    }

    /** Returns the latency of the segment that {@link #loses} has just let pass, in nanoseconds. */
    long latency(NetworkNode from, NetworkNode to, OpenChannel channel, WireMessage segment) {

        if (links.evaluateRules(from, to, channel, segment) instanceof Verdict.DeliverAfter after) {
            return after.delay().toNanos();
        }
        var link = links.between(from, to);
        long latency = link.sampler().sample(random.bits()) + from.egress.busyFor() + to.ingress.busyFor();
        return links.reorders(from, to, link, random) ? latency + lateness(link) : latency;
    }

    /** Returns the additional delay of a reordered message, in nanoseconds. */
    private long lateness(LinkStates.Link link) {
        return link.median() + (long) (3 * link.median() * ((random.bits() >>> 11) * 0x1p-53));
    }

    boolean corrupts(NetworkNode from, NetworkNode to, OpenChannel channel) {
        random.reseed(from, to, channel.index(), clock.nanos(), -2);
        return links.corrupts(from, to, random);
    }

    private void propagate(Packet packet, LinkStates.Link link) {
        var flow = packet.flow;
        long latency = link.sampler().sample(random.bits());
        boolean late = links.reorders(flow.from, flow.to, link, random);
        if (late) {
            latency += lateness(link);
        }
        boolean overtakable = late && flow.end == null;
        arriveAfter(packet, latency, overtakable);
        if (flow.end == null && links.duplicates(flow.from, flow.to, link, random)) {
            var copy = new Packet(flow, packet.message);
            copy.encoded = packet.encoded;
            copy.sentAt = packet.sentAt;
            copy.transmissionNanos = packet.transmissionNanos;
            flow.inFlight++;
            arriveAfter(copy, link.sampler().sample(random.bits()), true);
        }
    }

    /** Schedules the packet's arrival. Preserves the order of the flow unless {@code overtakable} is set. */
    private void arriveAfter(Packet packet, long latency, boolean overtakable) {
        long arrival = packet.sentAt
                + latency
                + packet.flow.from.egress.load.backgroundWait(now(), packet)
                + packet.flow.to.ingress.load.backgroundWait(now(), packet)
                + packet.flow.from.egress.load.pacedWaitToSend()
                + packet.flow.to.ingress.load.pacedWaitToReceive();
        if (!overtakable) {
            arrival = Math.max(arrival, packet.flow.lastArrival);
            packet.flow.lastArrival = arrival;
        }
        schedule(arrival, packet);
    }

    /** Called when a packet has travelled its link, apart from any bandwidth limits. */
    void limit(Packet packet) {
        if (bottlenecks.isEmpty()) {
            arrive(packet);
            return;
        }
        var flow = packet.flow;
        BooleanSupplier isOpen = () -> flow.end == null || flow.end.isIn(packet.connection);
        limit(
                new Bottleneck.Transfer(flow.from.node, flow.to.node, flow, isOpen, packet.bytes, () -> arrive(packet)),
                0);
    }

    /** Passes a transfer through the bottlenecks on its link, in their order, starting at the given index. */
    void limit(Bottleneck.Transfer transfer, int index) {
        for (var bottleneck : bottlenecks.subList(index, bottlenecks.size())) {
            if (bottleneck.covers.test(transfer.from(), transfer.to())) {
                bottleneck.offer(transfer);
                return;
            }
        }
        transfer.arrival().run();
    }

    /** Called when the last byte of a packet reaches the receiver's network interface. */
    void arrive(Packet packet) {
        var flow = packet.flow;
        var hold = links.holdOn(flow.from, flow.to);
        if (hold != null) {
            hold.take(packet);
        } else if (links.isCut(flow.from, flow.to)) {
            drop(packet, "partition");
        } else if (flow.from.diedSending(packet)) {
            drop(packet, "crash");
        } else {
            flow.to.ingress.offer(flow.ingress, packet);
        }
    }

    /** Called when the receiver's network interface has finished receiving a packet. */
    void receive(Packet packet) {
        var flow = packet.flow;
        boolean isListening = flow.to.inbox(flow.channel) != null;
        if (flow.end == null) {
            ended(flow);
            if (isListening) {
                deliver(packet);
            } else {
                notifyDropped(packet, "receiver not listening");
            }
        } else if (isListening) {
            flow.end.peer().receive(packet);
        } else {
            flow.end.peer().reject(packet);
        }
    }

    /** Passes a received packet through the filters. A delayed message is lost if the receiver's process ends. */
    @SuppressWarnings("ReferenceEquality")
    void deliver(Packet packet) {
        var flow = packet.flow;
        var deliveries = links.evaluateFilters(flow.from, flow.to, packet.message, now());
        if (deliveries.isEmpty()) {
            notifyDropped(packet, "loss at the receiver");
        }
        for (int i = 0; i < deliveries.size(); i++) {
            if (deliveries.get(i).isZero()) {
                handOver(packet);
            } else {
                var inbox = flow.to.inbox(flow.channel);
                schedule(now() + deliveries.get(i).toNanos(), () -> {
                    if (flow.to.inbox(flow.channel) == inbox) {
                        handOver(packet);
                    } else {
                        notifyDropped(packet, "crash");
                    }
                });
            }
        }
    }

    private void handOver(Packet packet) {
        var flow = packet.flow;
        for (int i = 0; i < observers.size(); i++) {
            observers.get(i).delivered(flow.from.node, flow.to.node, flow.channel.channel(), packet.message);
        }
        if (codec == null || packet.encoded == null) {
            deliver(flow.from.node, flow.to, flow.channel, packet.message);
        } else {
            var decoded = codec.decode(flow.channel.channel(), packet.encoded);
            deliver(decoded.from(), flow.to, flow.channel, decoded.message());
        }
    }

    @SuppressWarnings("unchecked")
    void deliver(NodeId from, NetworkNode to, OpenChannel channel, WireMessage message) {
        var inbox = (@Nullable Inbox<WireMessage>) to.inbox(channel);
        if (inbox != null) {
            inbox.received(from, message);
        }
    }

    private void drop(Packet packet, String reason) {
        var flow = packet.flow;
        notifyDropped(packet, reason);
        if (flow.end == null) {
            ended(flow);
        } else {
            flow.end.onLoss(packet);
        }
    }

    private static void ended(Flow flow) {
        if (--flow.inFlight == 0) {
            flow.from.forget(flow);
        }
    }

    private void notifyDropped(Packet packet, String reason) {
        var flow = packet.flow;
        for (var observer : observers) {
            observer.dropped(flow.from.node, flow.to.node, flow.channel.channel(), packet.message, reason);
        }
    }

    void notifyConnectionLost(Flow flow, String reason) {
        for (var observer : observers) {
            observer.connectionLost(flow.from.node, flow.to.node, flow.channel.channel(), reason);
        }
        var inbox = flow.from.inbox(flow.channel);
        if (inbox != null) {
            inbox.connectionLost(flow.to.node, reason);
        }
    }

    ConnectionEnd end(NetworkNode from, NetworkNode to, OpenChannel channel) {
        var end = from.flow(this, to, channel).end;
        if (end == null) {
            throw new IllegalStateException(channel.channel().name() + " has no connections");
        }
        return end;
    }

    boolean isCut(NetworkNode from, NetworkNode to) {
        return links.isCut(from, to);
    }

    /** Returns the arrival time of a reset sent now. A reset does not overtake earlier packets of the flow. */
    long arrivalOfReset(Flow flow) {
        random.reseed(flow.from, flow.to, flow.channel.index(), clock.nanos(), -1);
        long latency = links.between(flow.from, flow.to).sampler().sample(random.bits());
        return Math.max(clock.nanos() + latency, flow.lastArrival);
    }

    long retransmissionTimeout(Flow flow, int backoff) {
        return retransmissionTimeout(flow.from, flow.to, backoff);
    }

    long retransmissionTimeout(NetworkNode from, NetworkNode to, int backoff) {
        long roundTrip =
                links.between(from, to).median() + links.between(to, from).median();
        long first = roundTrip + tcp.retransmissionTimeout().toNanos();
        return Math.min(
                first << Math.min(backoff, 20), tcp.retransmissionTimeoutMax().toNanos());
    }

    long userTimeout(OpenChannel channel) {
        return tcp.userTimeout(channel.channel()).toNanos();
    }

    long keepAlive() {
        return tcp.keepAlive().toNanos();
    }
}
