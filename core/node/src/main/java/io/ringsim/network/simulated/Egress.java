package io.ringsim.network.simulated;

/** The transmit side of a node's network interface. */
final class Egress implements Runnable {
    private final Wire wire;
    private final FairQueue queue = new FairQueue();
    final InterfaceLoad load;
    private long busyUntilNanos;
    private boolean isWakeUpScheduled;

    Egress(Wire wire, InterfaceLoad load) {
        this.wire = wire;
        this.load = load;
    }

    /** Returns the nanoseconds until the current transmission ends. */
    long remainingBusyNanos() {
        return Math.max(0, busyUntilNanos - wire.now());
    }

    /**
     * Transmits a packet as soon as the interface allows. A small packet can be sent between two segments of the large
     * message that is being transmitted. Any other packet goes through the fair queue.
     */
    void offer(FlowQueue flow, Packet packet) {
        boolean isNextOfFlow = flow.isEmpty() && !flow.isBlocked;
        long interleavedEnd =
                isNextOfFlow ? load.tryInterleave(wire.now(), packet, busyUntilNanos) : InterfaceLoad.NOT_INTERLEAVED;
        if (interleavedEnd != InterfaceLoad.NOT_INTERLEAVED) {
            packet.transmissionNanos = load.nanosFor(wire.now(), packet);
            packet.sentAt = interleavedEnd;
            busyUntilNanos += packet.transmissionNanos;
            wire.transmit(packet);
            return;
        }

        if (isIdle()) {
            queue.endBusyPeriod();
        }
        queue.add(flow, packet);
        transmitWhenIdle();
    }

    private boolean isIdle() {
        return queue.isEmpty() && !isWakeUpScheduled && busyUntilNanos <= wire.now();
    }

    void block(FlowQueue flow) {
        queue.block(flow);
    }

    void unblock(FlowQueue flow) {
        queue.unblock(flow);
        transmitWhenIdle();
    }

    int clear(FlowQueue flow) {
        return queue.clear(flow);
    }

    /** Runs as the scheduled wake-up at the end of a transmission. */
    @Override
    public void run() {
        isWakeUpScheduled = false;
        transmitWhenIdle();
    }

    private void transmitWhenIdle() {
        if (isWakeUpScheduled) {
            return;
        }
        if (busyUntilNanos > wire.now()) {
            scheduleWakeUp();
        } else {
            transmitNext();
        }
    }

    private void scheduleWakeUp() {
        isWakeUpScheduled = true;
        wire.schedule(busyUntilNanos, this);
    }

    private void transmitNext() {
        var packet = queue.poll();
        if (packet == null) {
            return;
        }
        packet.transmissionNanos = load.nanosFor(wire.now(), packet);
        busyUntilNanos = wire.now() + packet.transmissionNanos;
        load.recordTransfer(wire.now(), packet, wire.now(), busyUntilNanos);
        packet.sentAt = busyUntilNanos;
        if (!queue.isEmpty()) {
            scheduleWakeUp();
        }
        wire.transmit(packet);
    }
}
