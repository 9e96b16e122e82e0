package io.ringsim.history;

import io.ringsim.hardware.DiskFaultHistory;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.process.NodeInspector;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The periods in which the process of each node was stopped or paused. Not thread-safe. */
public final class ProcessHistory {
    /** The end time of an outage that has not ended. */
    private static final Duration ONGOING = Duration.ofNanos(Long.MAX_VALUE);

    private enum State {
        RUNNING,
        PAUSED,
        STOPPED
    }

    private record Outage(State state, Duration from, Duration until) {
        boolean isOngoing() {
            return until.equals(ONGOING);
        }
    }

    private final SortedMap<NodeId, List<Outage>> outages = new TreeMap<>();

    /** Records the state that a node's process has now. */
    void record(Duration now, NodeInspector node) {
        var state = stateOf(node);
        var nodeOutages = outages.computeIfAbsent(node.id(), any -> new ArrayList<>());
        int lastIndex = nodeOutages.size() - 1;
        if (lastIndex >= 0 && nodeOutages.get(lastIndex).isOngoing()) {
            var lastOutage = nodeOutages.get(lastIndex);
            if (lastOutage.state() == state) {
                return;
            }
            nodeOutages.set(lastIndex, new Outage(lastOutage.state(), lastOutage.from(), now));
            // A pause delays the node's disk work, so it counts among the disk's faults.
            if (lastOutage.state() == State.PAUSED && node.disk() instanceof RowsNodeDisk disk) {
                disk.faultHistory().add(DiskFaultHistory.Cause.PAUSED, now.minus(lastOutage.from()), Duration.ZERO);
            }
        }
        if (state != State.RUNNING) {
            nodeOutages.add(new Outage(state, now, ONGOING));
        }
    }

    private static State stateOf(NodeInspector node) {
        if (!node.isRunning()) {
            return State.STOPPED;
        }
        return node.isPaused() ? State.PAUSED : State.RUNNING;
    }

    /** Returns whether the node was neither stopped nor paused between two times, both inclusive. */
    public boolean wasResponsive(NodeId node, Duration from, Duration until) {
        for (var outage : outages.getOrDefault(node, List.of())) {
            if (outage.until().compareTo(from) >= 0 && outage.from().compareTo(until) <= 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a process of the node ended between two times, both inclusive. */
    boolean hasStopped(NodeId node, Duration from, Duration until) {
        return outages.getOrDefault(node, List.of()).stream()
                .filter(outage -> outage.state() == State.STOPPED)
                .anyMatch(
                        stop -> stop.from().compareTo(from) >= 0 && stop.from().compareTo(until) <= 0);
    }

    /** Returns whether any node was stopped or paused at or before a time. */
    boolean hadOutage(Duration until) {
        return outages.keySet().stream().anyMatch(node -> !wasResponsive(node, Duration.ZERO, until));
    }

    /** Returns whether a node has returned from an outage that began at or before a time. */
    boolean hadTemporaryOutage(Duration until) {
        return outages.values().stream()
                .flatMap(List::stream)
                .anyMatch(outage -> !outage.isOngoing() && outage.from().compareTo(until) <= 0);
    }
}
