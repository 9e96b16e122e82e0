package io.ringsim.network.simulated;

import io.ringsim.resource.Arrivals;
import io.ringsim.resource.Capacity;
import io.ringsim.resource.QueueDelay;
import io.ringsim.resource.ResourceQueue;
import io.ringsim.runtime.BusyTime;
import io.ringsim.runtime.Randomness;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One direction of a network interface: its bandwidth, the large message in service, and its background traffic. */
final class InterfaceLoad {
    /** The most that one connection sends without interruption: Linux's default {@code gso_max_size}. */
    private static final int SEGMENT_BYTES = 64 << 10;

    static final long NEVER = -1;

    private final BusyTime busy = new BusyTime();
    private final ResourceQueue background;
    private final Randomness random;
    Bandwidth bandwidth;
    private @Nullable OpenChannel loaded;
    private double share = 1;
    private final Capacity capacity = new Capacity(now -> share);
    private long countedBusy;
    private double used;

    private @Nullable Flow large;
    private long largeEnd;
    private long interleavedUntil;

    InterfaceLoad(Bandwidth bandwidth, Randomness random) {
        this.bandwidth = bandwidth;
        this.random = random;
        this.background = new ResourceQueue(1, 0, random);
    }

    void setBackground(long now, OpenChannel channel, List<SimulatedNetwork.MessageRate> rates) {
        countBusyTime(now);
        loaded = rates.isEmpty() ? null : channel;
        background.setBackground(
                now,
                rates.stream()
                        .map(rate -> Arrivals.of(rate.perSecond(), bandwidth.nanosFor(rate.bytes())))
                        .toList(),
                0);
        share = background.spare(now);
    }

    /** Returns the time that a packet waits for background messages, which share its channel's connections. */
    long backgroundWait(long now, Packet packet) {
        return loaded != null && loaded.index() == packet.flow.channel.index() ? background.request(now, 0) - now : 0;
    }

    QueueDelay delay(long now) {
        return background.delay(now, capacity.load(), (double) bandwidth.nanosFor(SEGMENT_BYTES), 1);
    }

    Capacity.Use use() {
        return new Capacity.Use(capacity, bandwidth.nanosPerByte());
    }

    /** Returns the random wait of an outgoing packet for the rest of a segment of a paced transfer. */
    long pacedWaitToSend() {
        return segmentWait(capacity.load() / share);
    }

    /** Returns that wait for an incoming packet. It is rarer, because an idle {@link Ingress} receives a message during its transmission. */
    long pacedWaitToReceive() {
        double utilization = capacity.load() / share;
        return segmentWait(utilization * utilization);
    }

    private long segmentWait(double probability) {
        return probability > 0 && random.nextDouble() < probability
                ? (long) (random.nextDouble() * bandwidth.nanosFor(SEGMENT_BYTES))
                : 0;
    }

    /** Returns the time to transfer a packet. A packet of whole segments shares the bandwidth with background traffic and paced transfers. */
    long nanosFor(long now, Packet packet) {
        long nanos = bandwidth.nanosFor(packet.bytes);
        return packet.bytes < SEGMENT_BYTES ? nanos : (long) (nanos / share * capacity.slowdown(now));
    }

    /** Records the transfer of a packet. */
    void serve(long now, Packet packet, long begin, long end) {
        busy.add(begin, end);
        capacity.serve(now, bandwidth.nanosFor(packet.bytes));
        large = packet.bytes > SEGMENT_BYTES ? packet.flow : null;
        largeEnd = end;
        interleavedUntil = begin;
    }

    /**
     * Transfers a small packet between two segments of another flow's large message. The caller must extend its busy
     * period, which ends at {@code busyUntil}, by the packet's transfer time.
     *
     * @return the time at which the transfer ends, or {@link #NEVER} if the packet has to be queued
     */
    long interleave(long now, Packet packet, long busyUntil) {
        if (large == null || large == packet.flow || packet.bytes >= SEGMENT_BYTES || now >= largeEnd) {
            return NEVER;
        }
        long begin = now <= interleavedUntil
                ? interleavedUntil
                : now + Math.floorMod(interleavedUntil - now, Math.max(1, bandwidth.nanosFor(SEGMENT_BYTES)));
        long nanos = nanosFor(now, packet);
        if (begin + nanos >= largeEnd) {
            return NEVER;
        }
        busy.add(busyUntil, busyUntil + nanos);
        interleavedUntil = begin + nanos;
        return interleavedUntil;
    }

    /** Returns the cumulative transfer time of all messages, including background traffic. */
    long demandNanos(long now) {
        countBusyTime(now);
        return (long) (used + capacity.pacedNanos(now)) + background.demandNanos(now);
    }

    private void countBusyTime(long now) {
        long total = busy.totalAt(now);
        used += (total - countedBusy) * share / capacity.slowdown(now);
        countedBusy = total;
    }
}
