package io.ringsim.network.simulated;

import io.ringsim.resource.Arrivals;
import io.ringsim.resource.Capacity;
import io.ringsim.resource.QueueDelay;
import io.ringsim.resource.ResourceQueue;
import io.ringsim.runtime.BusyTime;
import io.ringsim.runtime.Randomness;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The load on one direction of a network interface, from which the transfer times of packets follow. All times are in
 * nanoseconds. Three kinds of traffic share the bandwidth:
 *
 * <ul>
 *   <li><em>Packets</em> are the messages that are simulated individually. A packet that is larger than a segment is a
 *       <em>large message</em>, and small packets of other flows can pass between its segments.
 *   <li><em>Background traffic</em> consists of messages of which only the rates are known.
 *   <li><em>Paced transfers</em> are bulk data, such as streams, that is modelled as a rate of bytes.
 * </ul>
 */
final class InterfaceLoad {
    /** The most bytes that one connection sends without interruption: Linux's default {@code gso_max_size}. */
    private static final int SEGMENT_BYTES = 64 << 10;

    /** The result of {@link #tryInterleave} for a packet that has to be queued. */
    static final long NOT_INTERLEAVED = -1;

    private final BusyTime busyTime = new BusyTime();
    private final ResourceQueue background;
    private final Randomness random;
    Bandwidth bandwidth;
    /** The channel that carries the background traffic, or null if there is none. */
    private @Nullable OpenChannel backgroundChannel;

    /** The share of the bandwidth that background traffic leaves. */
    private double spareShare = 1;

    private final Capacity capacity = new Capacity(now -> spareShare);

    /** The part of the busy time that {@link #usedNanos} already reflects. */
    private long countedBusyNanos;

    /** The total transfer time of packets, as if each had had the whole bandwidth. */
    private double usedNanos;

    /** The flow of the latest packet, if that packet is larger than a segment. */
    private @Nullable Flow largeMessageFlow;

    private long largeMessageEnd;

    /** The time at which the large message began or last resumed. Its segment boundaries are counted from here. */
    private long interleavedUntil;

    InterfaceLoad(Bandwidth bandwidth, Randomness random) {
        this.bandwidth = bandwidth;
        this.random = random;
        this.background = new ResourceQueue(/* serverCount= */ 1, /* sliceCost= */ 0, random);
    }

    void setBackground(long now, OpenChannel channel, List<SimulatedNetwork.MessageRate> rates) {
        countBusyTime(now);
        backgroundChannel = rates.isEmpty() ? null : channel;
        List<Arrivals> arrivals = rates.stream()
                .map(rate -> Arrivals.of(rate.perSecond(), bandwidth.nanosFor(rate.bytes())))
                .toList();
        background.setBackground(now, arrivals, /* bulk= */ 0);
        spareShare = background.updateSpareShare(now);
    }

    /** Returns the time that a packet waits for background messages, which share its channel's connections. */
    long drawBackgroundWait(long now, Packet packet) {
        boolean sharesChannel = backgroundChannel != null && backgroundChannel.index() == packet.flow.channel.index();
        return sharesChannel ? background.request(now, /* cost= */ 0) - now : 0;
    }

    /** Returns the queueing delay of a background message. */
    QueueDelay delay(long now) {
        return background.delay(now);
    }

    /** Returns what one byte of a paced transfer costs on this interface. */
    Capacity.Use pacedCost() {
        return new Capacity.Use(capacity, bandwidth.nanosPerByte());
    }

    /** Draws how long an outgoing packet waits for a paced transfer to finish its current segment. */
    long drawPacedWaitToSend() {
        return drawSegmentWait(capacity.load() / spareShare);
    }

    /**
     * Draws how long an incoming packet waits for a paced transfer to finish its current segment. Such a wait is rarer
     * than on the sending side, because an idle {@link Ingress} receives a message while it is still being transmitted.
     */
    long drawPacedWaitToReceive() {
        double utilization = capacity.load() / spareShare;
        return drawSegmentWait(utilization * utilization);
    }

    private long drawSegmentWait(double probability) {
        return probability > 0 && random.nextDouble() < probability
                ? (long) (random.nextDouble() * bandwidth.nanosFor(SEGMENT_BYTES))
                : 0;
    }

    /** Returns the time to transfer a packet. Only a packet of at least one segment is slowed down by other traffic. */
    long nanosFor(long now, Packet packet) {
        long nanos = bandwidth.nanosFor(packet.bytes);
        return packet.bytes < SEGMENT_BYTES ? nanos : (long) (nanos / spareShare * capacity.slowdown(now));
    }

    /** Accounts for the transfer of a packet, and remembers whether it is a large message that others can interleave. */
    void recordTransfer(long now, Packet packet, long begin, long end) {
        busyTime.add(begin, end);
        capacity.serve(now, bandwidth.nanosFor(packet.bytes));
        largeMessageFlow = packet.bytes > SEGMENT_BYTES ? packet.flow : null;
        largeMessageEnd = end;
        interleavedUntil = begin;
    }

    /**
     * Transfers a small packet between two segments of another flow's large message. The caller must extend its busy
     * period, which ends at {@code busyUntil}, by the packet's transfer time.
     *
     * @return the time at which the transfer ends, or {@link #NOT_INTERLEAVED} if the packet has to be queued
     */
    long tryInterleave(long now, Packet packet, long busyUntil) {
        boolean isLargeInService = largeMessageFlow != null && now < largeMessageEnd;
        boolean canOvertake = largeMessageFlow != packet.flow && packet.bytes < SEGMENT_BYTES;
        if (!isLargeInService || !canOvertake) {
            return NOT_INTERLEAVED;
        }
        // The packet starts at the next segment boundary.
        long begin = now <= interleavedUntil
                ? interleavedUntil
                : now + Math.floorMod(interleavedUntil - now, Math.max(1, bandwidth.nanosFor(SEGMENT_BYTES)));
        long nanos = nanosFor(now, packet);
        if (begin + nanos >= largeMessageEnd) {
            return NOT_INTERLEAVED;
        }
        busyTime.add(busyUntil, busyUntil + nanos);
        interleavedUntil = begin + nanos;
        return interleavedUntil;
    }

    /** Returns the cumulative transfer time of all messages, including background traffic. */
    long demandNanos(long now) {
        countBusyTime(now);
        return (long) (usedNanos + capacity.pacedNanos(now)) + background.demandNanos(now);
    }

    private void countBusyTime(long now) {
        long total = busyTime.totalAt(now);
        usedNanos += (total - countedBusyNanos) * spareShare / capacity.slowdown(now);
        countedBusyNanos = total;
    }
}
