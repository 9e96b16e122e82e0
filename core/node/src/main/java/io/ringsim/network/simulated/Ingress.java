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
    private long busyUntil;
    private @Nullable Packet inService;

    Ingress(Wire wire, InterfaceLoad load) {
        this.wire = wire;
        this.load = load;
    }

    long busyFor() {
        return Math.max(0, busyUntil - wire.now());
    }

    void offer(FlowQueue flow, Packet packet) {
        if (inService != null) {
            long end = flow.isEmpty() ? load.interleave(wire.now(), packet, busyUntil) : InterfaceLoad.NEVER;
            if (end == InterfaceLoad.NEVER) {
                queue.add(flow, packet);
            } else {
                busyUntil += load.nanosFor(wire.now(), packet);
                wire.schedule(end, () -> wire.receive(packet));
            }
            return;
        }
        queue.pass(flow, packet.bytes);
        long began = Math.max(busyUntil, wire.now() - packet.transmissionNanos);
        busyUntil = Math.max(wire.now(), began + load.nanosFor(wire.now(), packet));
        load.serve(wire.now(), packet, began, busyUntil);
        if (busyUntil > wire.now()) {
            inService = packet;
            wire.schedule(busyUntil, this);
        } else {
            wire.receive(packet);
        }
    }

    @Override
    public void run() {
        if (busyUntil > wire.now()) {
            wire.schedule(busyUntil, this); // small packets were interleaved
            return;
        }
        var received = inService;
        inService = queue.poll();
        if (inService == null) {
            queue.idle();
        } else {
            busyUntil = wire.now() + load.nanosFor(wire.now(), inService);
            load.serve(wire.now(), inService, wire.now(), busyUntil);
            wire.schedule(busyUntil, this);
        }
        if (received != null) {
            wire.receive(received);
        }
    }
}
