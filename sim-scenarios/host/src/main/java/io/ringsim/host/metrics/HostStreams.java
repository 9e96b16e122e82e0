package io.ringsim.host.metrics;

import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.RangeStreamer.Finished;
import io.ringsim.spi.RangeStreamer.Prepared;
import io.ringsim.spi.RangeStreamer.Progress;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import io.ringsim.streaming.StreamState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tracks the running streams of a host's nodes, and the totals of all streams, from their events. */
public final class HostStreams {
    private record PlanKey(NodeId node, String plan) {}

    /** Identifies a file in transit, whose progress events are cumulative. */
    private record FileKey(NodeId peer, Direction direction, String file) {}

    private record RunningPlan(StreamState state, int activeSessions, Map<FileKey, Long> bytesByFile) {}

    private final Map<PlanKey, RunningPlan> runningPlans = new LinkedHashMap<>();
    private long completedSessions;
    private long failedSessions;
    private long receivedBytes;
    private long sentBytes;

    /** Updates the totals and the event's plan. A plan is forgotten when it finishes, or when its last session ends. */
    public void onEvent(NodeId node, RangeStreamer.Event event) {
        var key = new PlanKey(node, event.plan());
        if (event instanceof Finished) {
            runningPlans.remove(key);
            return;
        }
        var before = runningPlans.getOrDefault(
                key, new RunningPlan(StreamState.of(event.plan(), "Streaming"), 0, new LinkedHashMap<>()));
        int activeSessions = before.activeSessions();
        if (event instanceof Prepared) {
            activeSessions++;
        } else if (event instanceof Progress progress) {
            countBytes(progress, before.bytesByFile());
        } else if (event instanceof SessionEnded ended) {
            activeSessions--;
            if (ended.result().completed()) {
                completedSessions++;
            } else {
                failedSessions++;
            }
        }
        if (event instanceof SessionEnded && activeSessions <= 0) {
            runningPlans.remove(key);
        } else {
            runningPlans.put(
                    key, new RunningPlan(before.state().withEvent(event), activeSessions, before.bytesByFile()));
        }
    }

    /** Adds the bytes since the file's previous progress event. A retried file restarts at 0. */
    private void countBytes(Progress progress, Map<FileKey, Long> bytesByFile) {
        var file = new FileKey(progress.peer(), progress.direction(), progress.file());
        long before = bytesByFile.getOrDefault(file, 0L);
        long addedBytes = progress.bytes() >= before ? progress.bytes() - before : progress.bytes();
        bytesByFile.put(file, progress.bytes());
        receivedBytes += progress.direction() == Direction.RECEIVED ? addedBytes : 0;
        sentBytes += progress.direction() == Direction.SENT ? addedBytes : 0;
    }

    public HostMetrics.Streams metrics() {
        int active = runningPlans.values().stream()
                .mapToInt(RunningPlan::activeSessions)
                .sum();
        var transfers = new ArrayList<HostMetrics.NodeTransfer>();
        for (var plan : runningPlans.entrySet()) {
            for (var transfer : plan.getValue().state().transfers()) {
                transfers.add(new HostMetrics.NodeTransfer(plan.getKey().node(), transfer));
            }
        }
        return new HostMetrics.Streams(active, completedSessions, failedSessions, receivedBytes, sentBytes, transfers);
    }

    /** Discards the running streams of a node that has stopped. */
    public void onNodeStopped(NodeId node) {
        runningPlans.keySet().removeIf(key -> key.node().equals(node));
    }

    /** Returns the running streams in the format of {@code nodetool netstats}. */
    public List<String> netstats() {
        return runningPlans.values().stream()
                .flatMap(stream -> stream.state().netstats().stream())
                .toList();
    }
}
