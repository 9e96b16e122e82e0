package io.ringsim.host.metrics;

import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.SessionRecord;
import io.ringsim.streaming.Netstats;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Keeps the latest records of the running streams of a host's nodes, and the totals of all earlier records. */
public final class HostStreams {
    /** The sessions of the plans that still have an open session on the same node. */
    private final Map<SessionRecord.Id, SessionRecord> sessions = new LinkedHashMap<>();

    private HostMetrics.Streams earlier = HostMetrics.Streams.NONE;

    /** Updates the record of the event's session. A plan is added to the totals when its last session ends. */
    public void onEvent(RangeStreamer.Event event) {
        if (!(event instanceof RangeStreamer.SessionEvent ofSession)) {
            return;
        }
        var session = ofSession.session();
        var node = session.id().node();
        sessions.put(session.id(), session);
        Predicate<SessionRecord> isOfPlan =
                other -> other.id().node().equals(node) && other.id().plan().equals(event.plan());
        if (session.hasEnded() && sessions.values().stream().filter(isOfPlan).allMatch(SessionRecord::hasEnded)) {
            forget(isOfPlan);
        }
    }

    /** Adds the streams of a node that has stopped to the totals. */
    public void onNodeStopped(NodeId node) {
        forget(session -> session.id().node().equals(node));
    }

    private void forget(Predicate<SessionRecord> filter) {
        earlier = totalsWith(sessions.values().stream().filter(filter).toList(), /* active= */ 0, List.of());
        sessions.values().removeIf(filter);
    }

    public HostMetrics.Streams metrics() {
        var running = List.copyOf(sessions.values());
        int active =
                (int) running.stream().filter(session -> !session.hasEnded()).count();
        return totalsWith(running, active, Netstats.of(running));
    }

    /** Adds sessions to the earlier totals. Those that are neither complete nor active have failed. */
    private HostMetrics.Streams totalsWith(List<SessionRecord> more, int active, List<Netstats> transfers) {
        long completed = more.stream()
                .filter(session -> session.state() == SessionRecord.State.COMPLETE)
                .count();
        return new HostMetrics.Streams(
                active,
                earlier.completed() + completed,
                earlier.failed() + more.size() - completed - active,
                earlier.receivedBytes()
                        + sum(more, session -> session.received().bytes()),
                earlier.sentBytes() + sum(more, session -> session.sent().bytes()),
                earlier.retries() + sum(more, session -> session.received().retries()),
                earlier.reusedBytes() + sum(more, session -> session.received().reusedBytes()),
                transfers,
                earlier.rateLimits());
    }

    private static long sum(List<SessionRecord> sessions, ToLongFunction<SessionRecord> value) {
        return sessions.stream().mapToLong(value).sum();
    }

    /** Returns the running streams in the format of {@code nodetool netstats}. */
    public List<String> netstats() {
        return Netstats.lines(Netstats.of(sessions.values()));
    }
}
