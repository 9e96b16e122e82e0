package io.ringsim.network.simulated;

import io.ringsim.network.Traffic;
import io.ringsim.network.WireMessage;
import java.nio.channels.SocketChannel;

/**
 * A directed link on one channel, for models that simulate very many small datagrams such as heartbeats. The datagrams
 * count as traffic and are subject to faults, but no event is scheduled and no inbox is called.
 */
public final class Route<M extends WireMessage> {
    /** The result of {@link #probe} for a datagram that would be lost. */
    public static final long LOST = -1;

    /** The result of {@link #steadyLatency} if each datagram has to be probed. */
    public static final long VARIABLE = -2;

    /** The number of consecutive losses after which a segment gets through, so that its latency is finite. */
    private static final int MAX_LOSSES = 10;

    private final Wire wire;
    private final Traffic traffic;
    private final NetworkNode from;
    private final NetworkNode to;
    private final OpenChannel channel;

    Route(Wire wire, Traffic traffic, NetworkNode from, NetworkNode to, OpenChannel channel) {
        this.wire = wire;
        this.traffic = traffic;
        this.from = from;
        this.to = to;
        this.channel = channel;
    }

    /**
     * Returns the latency in nanoseconds of a small datagram sent now, or {@link #LOST}. The datagram counts as traffic
     * but is not queued.
     */
    public long probe(M datagram) {
        if (!from.isUp) {
            return LOST;
        }
        count(1, datagram);
        return isReceiverListening() ? wire.probe(from, to, channel, datagram) : LOST;
    }

    /**
     * Returns what happens to every small datagram until {@linkplain SimulatedNetwork#onRouteChange the routes change}:
     * the median latency in nanoseconds if all arrive within the given limits, {@link #LOST} if none arrives, and
     * otherwise {@link #VARIABLE}. Counts no traffic.
     *
     * @param maxNanos the limit of the latency
     * @param jitterNanos the limit of the difference between the 99th percentile and the median
     */
    public long steadyLatency(long maxNanos, long jitterNanos) {
        if (!wire.datagramObservers.isEmpty()) {
            return VARIABLE;
        }
        boolean areBothEndsUp = from.isUp && isReceiverListening();
        if (!areBothEndsUp || isCut() || isHeld()) {
            return LOST;
        }
        var link = wire.links.linkBetween(from, to);
        boolean isSteady = link.isSteady(maxNanos, jitterNanos) && !isCongested() && !wire.links.mayDisturb(from, to);
        return isSteady ? link.median() : VARIABLE;
    }

    /**
     * Returns whether no fault and no congestion can affect a datagram until {@linkplain SimulatedNetwork#onRouteChange
     * the routes change}, and the link itself is within the given limits.
     *
     * @param maxNanos the limit of the 99th percentile of the latency
     * @param maxLoss the limit of the probability that a datagram is lost
     */
    public boolean isClear(long maxNanos, double maxLoss) {
        var link = wire.links.linkBetween(from, to);
        boolean isWithinLimits =
                link.sampler().p99() <= maxNanos && link.quality().loss() <= maxLoss;
        return isWithinLimits && !isCongested() && wire.links.isClear(from, to);
    }

    private boolean isCongested() {
        for (var bottleneck : wire.bottlenecks) {
            if (bottleneck.isCongested() && bottleneck.covers.test(from.node, to.node)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the latency in nanoseconds of a TCP segment sent now, including retransmissions after loss. Ignores
     * partitions. Each transmission counts as traffic.
     */
    public long sampleTransit(M segment) {
        long waitedNanos = 0;
        for (int losses = 0; ; losses++) {
            count(1, segment);
            // The latency is drawn from the random sequence that drawLoss has seeded.
            if (losses == MAX_LOSSES || !wire.drawLoss(from, to, channel, losses)) {
                return waitedNanos + wire.sampleLatency(from, to, channel, segment);
            }
            waitedNanos += wire.retransmissionTimeout(from, to, losses);
        }
    }

    /** Runs {@code arrival} when a segment for the given socket has passed the link's bandwidth limits, if any. */
    public void limit(SocketChannel receiver, M segment, Runnable arrival) {
        var transfer =
                new Bottleneck.Transfer(from.node, to.node, receiver, receiver::isOpen, segment.wireBytes(), arrival);
        wire.passBottlenecks(transfer, /* index= */ 0);
    }

    /** Returns whether the link is partitioned. */
    public boolean isCut() {
        return wire.isCut(from, to);
    }

    /** Returns whether the link holds back all messages. */
    public boolean isHeld() {
        return wire.links.findHold(from, to) != null;
    }

    /** Decides whether a segment that is sent now is corrupted. */
    public boolean drawCorruption() {
        return wire.drawCorruption(from, to, channel);
    }

    private boolean isReceiverListening() {
        return to.inbox(channel) != null;
    }

    /** Adds the given number of copies of the datagram to the traffic statistics. */
    public void count(long messages, M datagram) {
        traffic.count(datagram.kind(), messages, messages * datagram.wireBytes());
        for (var observer : wire.datagramObservers) {
            for (long i = 0; i < messages; i++) {
                observer.onSent(from.node, to.node, channel.channel(), datagram);
            }
        }
    }
}
