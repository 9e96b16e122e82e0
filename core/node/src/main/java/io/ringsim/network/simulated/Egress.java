package io.ringsim.network.simulated;

/** The transmit side of a node's network interface. */
final class Egress implements Runnable {
    private final Wire wire;
    private final FairQueue queue = new FairQueue();
    final InterfaceLoad load;
    private long busyUntil;
    private boolean waking;

    Egress(Wire wire, InterfaceLoad load) {
        this.wire = wire;
        this.load = load;
    }

    long busyFor() {
        return Math.max(0, busyUntil - wire.now());
    }

    void offer(FlowQueue flow, Packet packet) {
        long end =
                flow.isEmpty() && !flow.blocked ? load.interleave(wire.now(), packet, busyUntil) : InterfaceLoad.NEVER;
        if (end != InterfaceLoad.NEVER) {
            packet.transmissionNanos = load.nanosFor(wire.now(), packet);
            packet.sentAt = end;
            busyUntil += packet.transmissionNanos;
            wire.transmit(packet);
            return;
        }
        if (queue.isEmpty() && !waking && busyUntil <= wire.now()) {
            queue.idle();
        }
        queue.add(flow, packet);
        wake();
    }

    void block(FlowQueue flow) {
        queue.block(flow);
    }

    void unblock(FlowQueue flow) {
        queue.unblock(flow);
        wake();
    }

    int clear(FlowQueue flow) {
        return queue.clear(flow);
    }

    @Override
    public void run() {
        waking = false;
        wake();
    }

    private void wake() {
        if (waking) {
            return;
        }
        if (busyUntil > wire.now()) {
            wakeLater();
        } else {
            serve();
        }
    }

    private void wakeLater() {
        waking = true;
        wire.schedule(busyUntil, this);
    }

    private void serve() {
        var packet = queue.poll();
        if (packet == null) {
            return;
        }
        packet.transmissionNanos = load.nanosFor(wire.now(), packet);
        busyUntil = wire.now() + packet.transmissionNanos;
        load.serve(wire.now(), packet, wire.now(), busyUntil);
        packet.sentAt = busyUntil;
        if (!queue.isEmpty()) {
            wakeLater();
        }
        wire.transmit(packet);
    }
}
