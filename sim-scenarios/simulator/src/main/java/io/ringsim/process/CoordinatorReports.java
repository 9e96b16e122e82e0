package io.ringsim.process;

import io.ringsim.client.RequestListener;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Collects the reports of all coordinators of a ring about their hints and their expired reads. */
public final class CoordinatorReports implements RequestListener {
    private final List<RingObserver> listeners;
    private final Map<NodeId, Integer> pendingHintCounts = new HashMap<>();
    private final List<LongSupplier> pauseTotals = new ArrayList<>();
    private long expiredHints;
    private long removedHints;
    private long hintChanges;

    /** Creates the listener of all coordinators. Listeners that are added to the list later are notified too. */
    CoordinatorReports(List<RingObserver> listeners) {
        this.listeners = listeners;
    }

    /** Returns the number of hints of real requests that a node has last reported. */
    public int pendingHints(NodeId node) {
        return pendingHintCounts.getOrDefault(node, 0);
    }

    /** Returns the number of hints that all nodes have discarded because of the hint window or {@code gc_grace_seconds}. */
    public long expiredHints() {
        return expiredHints;
    }

    /** Returns a number that grows whenever a node's pending hints become fewer. */
    public long removedHints() {
        return removedHints;
    }

    /** Returns a number that grows whenever a node stores or removes a hint. */
    public long hintChanges() {
        return hintChanges;
    }

    /**
     * Registers a workload that sends only samples of its requests, and pauses in between.
     *
     * @param nanos returns the total length of the workload's pauses so far
     */
    public void addPauseSource(LongSupplier nanos) {
        pauseTotals.add(nanos);
    }

    @Override
    public long skippedNanos() {
        return pauseTotals.isEmpty()
                ? 0
                : pauseTotals.stream().mapToLong(LongSupplier::getAsLong).min().orElseThrow();
    }

    @Override
    public void onDiscarded(Discard reason, int count) {
        if (reason == Discard.EXPIRED) {
            expiredHints += count;
        }
    }

    @Override
    public void onCompleted(Kind kind, Result result, long nanos) {}

    @Override
    public void onPendingHints(NodeId node, int count, long bytes) {
        removedHints += Math.max(0, pendingHints(node) - count);
        hintChanges += count == pendingHints(node) ? 0 : 1;
        pendingHintCounts.put(node, count);
    }

    @Override
    public void onReadExpired(NodeId coordinator, NodeId replica, long nanos) {
        listeners.forEach(listener -> listener.onReadExpired(coordinator, replica, Duration.ofNanos(nanos)));
    }
}
