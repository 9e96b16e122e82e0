package io.ringsim.host.metrics;

import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.RangeStreamer.Finished;
import io.ringsim.spi.RangeStreamer.Prepared;
import io.ringsim.spi.RangeStreamer.Progress;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import io.ringsim.streaming.StreamState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tracks the running streams of a host's nodes, and the totals of all streams, from their events. */
public final class HostStreams {
    private record Key(NodeId node, String plan) {}

    /** Identifies a file in transit, whose progress events are cumulative. */
    private record FileKey(NodeId peer, Direction direction, String file) {}

    private record Running(StreamState state, int sessions, Map<FileKey, Long> moved) {}

    private final Map<Key, Running> running = new LinkedHashMap<>();
    private long completed;
    private long failed;
    private long receivedBytes;
    private long sentBytes;

    public void onEvent(NodeId node, RangeStreamer.Event event) {
        var key = new Key(node, event.plan());
        if (event instanceof Finished) {
            running.remove(key);
            return;
        }
        var before = running.getOrDefault(
                key, new Running(StreamState.of(event.plan(), "Streaming"), 0, new LinkedHashMap<>()));
        if (event instanceof Progress progress) {
            count(progress, before.moved());
        } else if (event instanceof SessionEnded ended) {
            completed += ended.result().completed() ? 1 : 0;
            failed += ended.result().completed() ? 0 : 1;
        }
        int sessions = before.sessions();
        if (event instanceof Prepared) {
            sessions++;
        } else if (event instanceof SessionEnded) {
            sessions--;
        }
        if (event instanceof SessionEnded && sessions <= 0) {
            running.remove(key);
        } else {
            running.put(key, new Running(before.state().with(event), sessions, before.moved()));
        }
    }

    /** Adds the bytes since the file's previous progress event. A retried file restarts at 0. */
    private void count(Progress progress, Map<FileKey, Long> moved) {
        var file = new FileKey(progress.peer(), progress.direction(), progress.file());
        long before = moved.getOrDefault(file, 0L);
        long addedBytes = progress.bytes() >= before ? progress.bytes() - before : progress.bytes();
        moved.put(file, progress.bytes());
        receivedBytes += progress.direction() == Direction.RECEIVED ? addedBytes : 0;
        sentBytes += progress.direction() == Direction.SENT ? addedBytes : 0;
    }

    public HostMetrics.Streams metrics() {
        int active = running.values().stream().mapToInt(Running::sessions).sum();
        var transfers = running.entrySet().stream()
                .flatMap(plan -> plan.getValue().state().transfers().stream()
                        .map(transfer ->
                                new HostMetrics.NodeTransfer(plan.getKey().node(), transfer)))
                .toList();
        return new HostMetrics.Streams(active, completed, failed, receivedBytes, sentBytes, transfers);
    }

    /** Discards the running streams of a node that has stopped. */
    public void stopped(NodeId node) {
        running.keySet().removeIf(key -> key.node().equals(node));
    }

    /** Returns the running streams in the format of {@code nodetool netstats}. */
    public List<String> netstats() {
        return running.values().stream()
                .flatMap(stream -> stream.state().netstats().stream())
                .toList();
    }
}
