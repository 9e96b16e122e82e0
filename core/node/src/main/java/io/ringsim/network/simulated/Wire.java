package io.ringsim.network.simulated;

import io.ringsim.network.Inbox;
import io.ringsim.network.MessageFilters;
import io.ringsim.network.Traffic;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.EventQueue;
import io.ringsim.runtime.VirtualClock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries packets between network interfaces. Decides whether each packet is lost, and when it arrives. All times are in
 * nanoseconds.
 *
 * <p>A packet passes through these methods in order: {@link #transmit} when the sender's interface starts to send it,
 * {@link #passBottlenecks(Packet)} after the link's latency, {@link #arrive} at the receiver's interface, {@link #receive}
 * when that interface has finished with it, and {@link #deliver(Packet)} once it is next in its flow. A flow without a
 * {@link Flow#end} carries datagrams.
 *
 * <p>All links share one {@link LinkRandom}. It is reseeded for each message, and the draws for that message follow.
 */
final class Wire {
    // The arguments of LinkRandom.reseed for draws that belong to no packet. Packets use non-negative numbers.
    private static final int RESET_DRAW = -1;
    private static final int CORRUPTION_DRAW = -2;

    /** Keeps the doubled retransmission timeout from overflowing. */
    private static final int MAX_BACKOFF = 20;

    private final VirtualClock clock;
    private final EventQueue events;
    private final NetworkSettings.Tcp tcp;
    private final Traffic traffic;
    private final LinkRandom random = new LinkRandom();
    final LinkStates links;
    final List<NetworkObserver> observers = new ArrayList<>();
    final List<NetworkObserver> datagramObservers = new ArrayList<>();
    final List<Bottleneck> bottlenecks = new ArrayList<>();
    final List<Runnable> routeListeners = new ArrayList<>();

    @Nullable
    MessageCodec codec;

    Wire(VirtualClock clock, EventQueue events, NetworkSettings settings, Traffic traffic) {
        this.clock = clock;
        this.events = events;
        this.tcp = settings.tcp();
        this.links =
                new LinkStates(settings, new MessageFilters((delay, task) -> events.schedule(delay.toNanos(), task)));
        this.traffic = traffic;
    }

    long now() {
        return clock.nanos();
    }

    EventQueue.Event schedule(long time, Runnable task) {
        return events.schedule(time - clock.nanos(), task);
    }

    void notifyRoutesChanged() {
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
        var verdict = links.evaluateRules(flow.from, flow.to, flow.channel, packet.message.payload());
        if (verdict instanceof Verdict.Drop) {
            drop(packet, "rule");
            return;
        }
        random.reseed(flow.from, flow.to, flow.channel.index(), clock.nanos(), flow.inFlight);
        var link = links.linkBetween(flow.from, flow.to);
        if (links.drawCorruption(flow.from, flow.to, random)) {
            replaceMessage(packet, packet.message.garbled());
        }
        if (links.drawLoss(flow.from, flow.to, link, random)) {
            drop(packet, "loss");
        } else if (verdict instanceof Verdict.DeliverAfter delayed) {
            scheduleArrival(packet, delayed.delay().toNanos(), /* mayBeOvertaken= */ flow.end == null);
        } else {
            propagate(packet, link);
        }
    }

    private void replaceMessage(Packet packet, WireMessage message) {
        packet.message = message;
        packet.encoded = codec == null ? null : codec.encode(packet.flow.from.node, message);
    }

    /** Returns the latency in nanoseconds of a small datagram sent now, or {@link Route#LOST}. */
    long probe(NetworkNode from, NetworkNode to, OpenChannel channel, WireMessage datagram) {
        if (links.isCut(from, to) || links.findHold(from, to) != null) {
            return Route.LOST;
        }
        var verdict = links.evaluateRules(from, to, channel, datagram);
        if (verdict instanceof Verdict.Drop) {
            return Route.LOST;
        }
        random.reseed(from, to, channel.index(), clock.nanos(), /* number= */ 0);
        var link = links.linkBetween(from, to);
        if (links.drawLoss(from, to, link, random)) {
            return Route.LOST;
        }
        long latency = verdict instanceof Verdict.DeliverAfter delayed
                ? delayed.delay().toNanos()
                : link.sampler().sample(random.nextLong());
        for (var bottleneck : bottlenecks) {
            latency += bottleneck.covers.test(from.node, to.node) ? bottleneck.nanosFor(datagram.wireBytes()) : 0;
        }
        var effect = links.filters.effectOn(from.node, to.node, datagram);
        return effect.copies() == 0 || effect.release().isPresent()
                ? Route.LOST
                : latency
                        + effect.delay().toNanos()
                        + from.egress.remainingBusyNanos()
                        + to.ingress.remainingBusyNanos();
    }

    /** Returns whether a TCP segment sent now is lost, given the number of its earlier lost transmissions. */
    boolean drawLoss(NetworkNode from, NetworkNode to, OpenChannel channel, int earlierLosses) {
        random.reseed(from, to, channel.index(), clock.nanos(), earlierLosses);
        return links.drawLoss(from, to, links.linkBetween(from, to), random);
    }

    /**
     * Draws the latency of a TCP segment, in nanoseconds. Must directly follow the {@link #drawLoss} for that segment,
     * because it continues the random sequence that {@code drawLoss} has seeded.
     */
    long sampleLatency(NetworkNode from, NetworkNode to, OpenChannel channel, WireMessage segment) {
        if (links.evaluateRules(from, to, channel, segment) instanceof Verdict.DeliverAfter delayed) {
            return delayed.delay().toNanos();
        }
        var link = links.linkBetween(from, to);
        long latency = link.sampler().sample(random.nextLong())
                + from.egress.remainingBusyNanos()
                + to.ingress.remainingBusyNanos();
        return links.drawReordering(from, to, link, random) ? latency + sampleReorderingDelay(link) : latency;
    }

    /** Returns the additional delay of a reordered message in nanoseconds: one to four times the median latency. */
    private long sampleReorderingDelay(LinkStates.Link link) {
        return link.median() + (long) (3 * link.median() * random.nextDouble());
    }

    boolean drawCorruption(NetworkNode from, NetworkNode to, OpenChannel channel) {
        random.reseed(from, to, channel.index(), clock.nanos(), CORRUPTION_DRAW);
        return links.drawCorruption(from, to, random);
    }

    /** Schedules the arrival of a packet after the link's latency, and possibly that of a duplicate of a datagram. */
    private void propagate(Packet packet, LinkStates.Link link) {
        var flow = packet.flow;
        long latency = link.sampler().sample(random.nextLong());
        boolean isReordered = links.drawReordering(flow.from, flow.to, link, random);
        if (isReordered) {
            latency += sampleReorderingDelay(link);
        }
        boolean mayBeOvertaken = isReordered && flow.end == null;
        scheduleArrival(packet, latency, mayBeOvertaken);

        if (flow.end == null && links.drawDuplication(flow.from, flow.to, link, random)) {
            var copy = new Packet(flow, packet.message);
            copy.encoded = packet.encoded;
            copy.sentAt = packet.sentAt;
            copy.transmissionNanos = packet.transmissionNanos;
            flow.inFlight++;
            scheduleArrival(copy, link.sampler().sample(random.nextLong()), /* mayBeOvertaken= */ true);
        }
    }

    /** Schedules the packet's arrival. Preserves the order of the flow unless {@code mayBeOvertaken} is set. */
    private void scheduleArrival(Packet packet, long latency, boolean mayBeOvertaken) {
        long arrival = packet.sentAt
                + latency
                + packet.flow.from.egress.load.drawBackgroundWait(now(), packet)
                + packet.flow.to.ingress.load.drawBackgroundWait(now(), packet)
                + packet.flow.from.egress.load.drawPacedWaitToSend()
                + packet.flow.to.ingress.load.drawPacedWaitToReceive();
        if (!mayBeOvertaken) {
            arrival = Math.max(arrival, packet.flow.lastArrival);
            packet.flow.lastArrival = arrival;
        }
        schedule(arrival, packet);
    }

    /** Called when a packet has travelled its link, apart from any bandwidth limits. */
    void passBottlenecks(Packet packet) {
        if (bottlenecks.isEmpty()) {
            arrive(packet);
            return;
        }
        var flow = packet.flow;
        BooleanSupplier isOpen = () -> flow.end == null || flow.end.isCurrent(packet.connection);
        var transfer =
                new Bottleneck.Transfer(flow.from.node, flow.to.node, flow, isOpen, packet.bytes, () -> arrive(packet));
        passBottlenecks(transfer, /* index= */ 0);
    }

    /** Passes a transfer through the bottlenecks on its link, in their order, starting at the given index. */
    void passBottlenecks(Bottleneck.Transfer transfer, int index) {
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
        var hold = links.findHold(flow.from, flow.to);
        if (hold != null) {
            hold.hold(packet);
        } else if (links.isCut(flow.from, flow.to)) {
            drop(packet, "partition");
        } else if (flow.from.stoppedWhileSending(packet)) {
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
            releaseDatagram(flow);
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
    void deliver(Packet packet) {
        if (!links.filters.isUsed()) {
            handOver(packet);
            return;
        }
        var flow = packet.flow;
        var inbox = flow.to.inbox(flow.channel);
        Consumer<WireMessage> onDue = message -> handOverFiltered(packet, message, inbox);
        if (!links.filters.deliver(flow.from.node, flow.to.node, flow.channel.channel(), packet.message, onDue)) {
            notifyDropped(packet, "loss at the receiver");
        }
    }

    /** Delivers a filtered message, unless the receiver has stopped or restarted, and so no longer has the same inbox. */
    @SuppressWarnings("ReferenceEquality")
    private void handOverFiltered(Packet packet, WireMessage message, @Nullable Inbox<?> originalInbox) {
        if (packet.flow.to.inbox(packet.flow.channel) != originalInbox) {
            notifyDropped(packet, "crash");
            return;
        }
        if (message != packet.message) {
            replaceMessage(packet, message);
        }
        handOver(packet);
    }

    /** Notifies the observers, and passes the packet's message to the inbox, decoding it first if it was serialized. */
    private void handOver(Packet packet) {
        var flow = packet.flow;
        for (int i = 0; i < observers.size(); i++) {
            observers
                    .get(i)
                    .onDelivered(flow.from.node, flow.to.node, flow.channel.channel(), packet.message.payload());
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
            inbox.onMessage(from, message);
        }
    }

    private void drop(Packet packet, String reason) {
        var flow = packet.flow;
        notifyDropped(packet, reason);
        if (flow.end == null) {
            releaseDatagram(flow);
        } else {
            flow.end.onLoss(packet);
        }
    }

    /** Counts a datagram as no longer in flight, and removes its flow if it was the last one. */
    private static void releaseDatagram(Flow flow) {
        flow.inFlight--;
        if (flow.inFlight == 0) {
            flow.from.removeFlow(flow);
        }
    }

    private void notifyDropped(Packet packet, String reason) {
        var flow = packet.flow;
        for (var observer : observers) {
            observer.onDropped(flow.from.node, flow.to.node, flow.channel.channel(), packet.message.payload(), reason);
        }
    }

    void notifyConnectionLost(Flow flow, String reason) {
        for (var observer : observers) {
            observer.onConnectionLost(flow.from.node, flow.to.node, flow.channel.channel(), reason);
        }
        var inbox = flow.from.inbox(flow.channel);
        if (inbox != null) {
            inbox.onConnectionLost(flow.to.node, reason);
        }
    }

    ConnectionEnd connectionEnd(NetworkNode from, NetworkNode to, OpenChannel channel) {
        var end = from.getOrCreateFlow(this, to, channel).end;
        if (end == null) {
            throw new IllegalStateException(channel.channel().name() + " has no connections");
        }
        return end;
    }

    boolean isCut(NetworkNode from, NetworkNode to) {
        return links.isCut(from, to);
    }

    /** Returns the arrival time of a reset sent now. A reset does not overtake earlier packets of the flow. */
    long drawArrivalOfReset(Flow flow) {
        random.reseed(flow.from, flow.to, flow.channel.index(), clock.nanos(), RESET_DRAW);
        long latency = links.linkBetween(flow.from, flow.to).sampler().sample(random.nextLong());
        return Math.max(clock.nanos() + latency, flow.lastArrival);
    }

    long retransmissionTimeout(Flow flow, int backoff) {
        return retransmissionTimeout(flow.from, flow.to, backoff);
    }

    long retransmissionTimeout(NetworkNode from, NetworkNode to, int backoff) {
        long roundTrip = links.linkBetween(from, to).median()
                + links.linkBetween(to, from).median();
        long initialTimeout = roundTrip + tcp.retransmissionTimeout().toNanos();
        return Math.min(
                initialTimeout << Math.min(backoff, MAX_BACKOFF),
                tcp.retransmissionTimeoutMax().toNanos());
    }

    long userTimeoutNanos(OpenChannel channel) {
        return tcp.userTimeout(channel.channel()).toNanos();
    }

    long keepAliveNanos() {
        return tcp.keepAlive().toNanos();
    }
}
