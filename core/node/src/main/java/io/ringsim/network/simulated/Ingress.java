package io.ringsim.network.simulated;

import org.jspecify.annotations.Nullable;

/**
 * The receive side of a node's network interface. An idle interface receives a message while it is still being
 * transmitted, so only the receiver's bandwidth limit and competing messages add delay.
 */
final class Ingress implements Runnable {
    private final Wire wire;
    private final FairQueue queue = new FairQueue();
    final InterfaceLoad load;
    private long busyUntilNanos;
    private @Nullable Packet inService;

    Ingress(Wire wire, InterfaceLoad load) {
        this.wire = wire;
        this.load = load;
    }

    /** Returns the nanoseconds until the current packet is received. */
    long remainingBusyNanos() {
        return Math.max(0, busyUntilNanos - wire.now());
    }

    void offer(FlowQueue flow, Packet packet) {
        if (inService == null) {
            startReceiving(flow, packet);
        } else {
            interleaveOrQueue(flow, packet);
        }
    }

    private void interleaveOrQueue(FlowQueue flow, Packet packet) {
        long interleavedEnd =
                flow.isEmpty() ? load.tryInterleave(wire.now(), packet, busyUntilNanos) : InterfaceLoad.NOT_INTERLEAVED;
        if (interleavedEnd == InterfaceLoad.NOT_INTERLEAVED) {
            queue.add(flow, packet);
        } else {
            busyUntilNanos += load.nanosFor(wire.now(), packet);
            wire.schedule(interleavedEnd, () -> wire.receive(packet));
        }
    }

    /** Receives a packet on the idle interface. The reception is backdated to the arrival of the packet's first byte. */
    private void startReceiving(FlowQueue flow, Packet packet) {
        queue.recordBypass(flow, packet.bytes);
        long begin = Math.max(busyUntilNanos, wire.now() - packet.transmissionNanos);
        busyUntilNanos = Math.max(wire.now(), begin + load.nanosFor(wire.now(), packet));
        load.recordTransfer(wire.now(), packet, begin, busyUntilNanos);
        if (busyUntilNanos > wire.now()) {
            inService = packet;
            wire.schedule(busyUntilNanos, this);
        } else {
            wire.receive(packet);
        }
    }

    /** Runs as the scheduled end of a reception. Starts the next packet, then passes on the completed one. */
    @Override
    public void run() {
        if (busyUntilNanos > wire.now()) {
            wire.schedule(busyUntilNanos, this); // small packets were interleaved
            return;
        }
        var completedPacket = inService;
        inService = queue.poll();
        if (inService == null) {
            queue.endBusyPeriod();
        } else {
            busyUntilNanos = wire.now() + load.nanosFor(wire.now(), inService);
            load.recordTransfer(wire.now(), inService, wire.now(), busyUntilNanos);
            wire.schedule(busyUntilNanos, this);
        }
        if (completedPacket != null) {
            wire.receive(completedPacket);
        }
    }
}
