package io.ringsim.network.simulated;

import io.ringsim.resource.Capacity;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.EventQueue;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A bandwidth limit that some links share. The connections that have data queued get equal shares, as with TCP, so a
 * bulk transfer does not hold up the small messages of another connection. Each connection keeps its order.
 */
final class Bottleneck {
    /**
     * A message or segment that has to pass the bottlenecks on its link.
     *
     * @param connection identifies one direction of a connection
     * @param isOpen whether the connection still exists; the data of a closed one takes no bandwidth
     */
    record Transfer(NodeId from, NodeId to, Object connection, BooleanSupplier isOpen, long bytes, Runnable arrival) {}

    /** The transfers of one connection, and the bytes of the first that have passed. */
    private static final class Backlog {
        private final ArrayDeque<Transfer> transfers = new ArrayDeque<>();
        private double passedBytes;

        private double bytesUntilNext() {
            var first = transfers.element();
            return first.isOpen().getAsBoolean() ? Math.max(0, first.bytes() - passedBytes) : 0;
        }
    }

    private static final long SMALL_BYTES = 256;
    private static final long NEGLIGIBLE_NANOS = 10_000_000;

    /** Whether the link from one node to another is limited. */
    final BiPredicate<NodeId, NodeId> covers;

    private final Wire wire;
    private final Bandwidth bandwidth;
    private final Map<Object, Backlog> backlogs = new LinkedHashMap<>();
    private final Capacity capacity = new Capacity(now -> 1);
    private long updatedAtNanos;
    private EventQueue.@Nullable Event nextCompletion;

    /** The current time per byte of the queued transfers. It rises when paced transfers take part of the bandwidth. */
    private double nanosPerByte;

    Bottleneck(Wire wire, BiPredicate<NodeId, NodeId> covers, Bandwidth bandwidth) {
        this.wire = wire;
        this.covers = covers;
        this.bandwidth = bandwidth;
        this.nanosPerByte = bandwidth.nanosPerByte();
    }

    /** Returns how long a small message would take to pass now, if its connection had no other data queued. */
    long nanosFor(long bytes) {
        return (long) (bandwidth.nanosFor(bytes) * (backlogs.size() + 1) * capacity.slowdown(wire.now()));
    }

    /** Returns what one byte costs here in a paced transfer, which models bulk data as a rate rather than as messages. */
    Capacity.Use pacedCost() {
        return new Capacity.Use(capacity, bandwidth.nanosPerByte());
    }

    /** Returns whether the limit delays a small message, such as a heartbeat, by more than a negligible time. */
    boolean isCongested() {
        return nanosFor(SMALL_BYTES) > NEGLIGIBLE_NANOS;
    }

    void offer(Transfer transfer) {
        capacity.serve(wire.now(), bandwidth.nanosFor(transfer.bytes()));
        shareElapsedTime();
        backlogs.computeIfAbsent(transfer.connection(), any -> new Backlog())
                .transfers
                .add(transfer);
        scheduleNext();
        if (isCongested()) {
            wire.notifyRoutesChanged();
        }
    }

    /** Lets all queued data pass now, and removes the limit. */
    void remove() {
        backlogs.values().forEach(backlog -> backlog.transfers.forEach(this::forward));
        backlogs.clear();
        scheduleNext();
        wire.bottlenecks.remove(this);
        capacity.requestReallocation(0);
    }

    /** Divides the bytes that have passed since the last update equally among the connections. */
    private void shareElapsedTime() {
        double bytes = (wire.now() - updatedAtNanos) / nanosPerByte;
        for (var backlog : backlogs.values()) {
            backlog.passedBytes += bytes / backlogs.size();
        }
        updatedAtNanos = wire.now();
    }

    /** Updates the rate, and reschedules the event for the transfer that will complete first at that rate. */
    private void scheduleNext() {
        nanosPerByte = bandwidth.nanosPerByte() * capacity.slowdown(wire.now());
        if (nextCompletion != null) {
            nextCompletion.cancel();
            nextCompletion = null;
        }
        OptionalDouble fewestBytes =
                backlogs.values().stream().mapToDouble(Backlog::bytesUntilNext).min();
        if (fewestBytes.isPresent()) {
            long nanos = (long) Math.ceil(fewestBytes.getAsDouble() * backlogs.size() * nanosPerByte);
            nextCompletion = wire.schedule(wire.now() + nanos, this::forwardCompleted);
        }
    }

    private void forwardCompleted() {
        shareElapsedTime();
        for (var backlog : backlogs.values()) {
            if (backlog.bytesUntilNext() == 0) {
                backlog.passedBytes = 0;
                forward(backlog.transfers.remove());
            }
        }
        backlogs.values().removeIf(backlog -> backlog.transfers.isEmpty());
        scheduleNext();
    }

    private void forward(Transfer transfer) {
        wire.passBottlenecks(transfer, wire.bottlenecks.indexOf(this) + 1);
    }
}
