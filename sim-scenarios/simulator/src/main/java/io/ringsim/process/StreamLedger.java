package io.ringsim.process;

import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import io.ringsim.spi.RangeStreamer.SessionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * The results of all stream sessions, as reported by each of their two ends. The ledger also tracks the open sessions,
 * and the progress of each node's latest incoming and outgoing stream plan.
 */
public final class StreamLedger {
    /** The result of one session, as one end reports it. */
    public record Entry(String plan, NodeId node, SessionResult result) {}

    private final List<Entry> entries = new ArrayList<>();

    /** The sessions that are prepared and have not ended, for each node. A plan can have several with one peer. */
    private final SortedMap<NodeId, List<String>> openSessions = new TreeMap<>();

    /** The sessions that one end never reported, because its process stopped first. */
    private final SortedSet<String> interruptedSessions = new TreeSet<>();

    /** The last plan that moves data to a node, or from it, no matter which node began it. */
    private record LastPlan(String plan, long bytes, StreamTotals progress) {}

    private final SortedMap<NodeId, LastPlan> incomingPlans = new TreeMap<>();
    private final SortedMap<NodeId, LastPlan> outgoingPlans = new TreeMap<>();

    private Duration lastCompletedAt = Duration.ZERO;

    void onProcessEnded(NodeId node) {
        incomingPlans.remove(node);
        outgoingPlans.remove(node);
        interruptedSessions.addAll(openAt(node));
        openSessions.remove(node);
    }

    /** Notes a session of a host that is draining, whose events the run no longer receives. */
    void onPreparedWhileStopping(NodeId node, RangeStreamer.Prepared prepared) {
        interruptedSessions.add(sessionName(prepared.plan(), node, prepared.peer()));
    }

    private List<String> openAt(NodeId node) {
        return openSessions.computeIfAbsent(node, any -> new ArrayList<>());
    }

    private static String sessionName(String plan, NodeId node, NodeId peer) {
        return plan + " between " + (node.compareTo(peer) < 0 ? node + " and " + peer : peer + " and " + node);
    }

    void add(Duration now, Node.Streamed streamed) {
        var node = streamed.node();
        updateLastPlan(incomingPlans, RangeStreamer.Prepared::bytesToReceive, now, streamed);
        updateLastPlan(outgoingPlans, RangeStreamer.Prepared::bytesToSend, now, streamed);
        if (streamed.event() instanceof RangeStreamer.Prepared prepared) {
            openAt(node).add(sessionName(prepared.plan(), node, prepared.peer()));
        } else if (streamed.event() instanceof SessionEnded ended) {
            openAt(node).remove(sessionName(ended.plan(), node, ended.result().peer()));
            entries.add(new Entry(ended.plan(), streamed.node(), ended.result()));
            if (ended.result().completed()) {
                lastCompletedAt = now;
            }
        }
    }

    /**
     * Applies an event to a node's last plan in one direction. A prepared session with bytes in that direction extends the
     * last plan, or replaces it if the session belongs to another plan. Other events of other plans are ignored.
     */
    private static void updateLastPlan(
            SortedMap<NodeId, LastPlan> plans,
            ToLongFunction<RangeStreamer.Prepared> bytes,
            Duration now,
            Node.Streamed streamed) {
        var event = streamed.event();
        var plan = plans.get(streamed.node());
        if (plan != null && !plan.plan().equals(event.plan())) {
            plan = null;
        }

        long addedBytes = event instanceof RangeStreamer.Prepared prepared ? bytes.applyAsLong(prepared) : 0;
        if (addedBytes > 0) {
            plan = plan == null
                    ? new LastPlan(event.plan(), addedBytes, new StreamTotals())
                    : new LastPlan(plan.plan(), plan.bytes() + addedBytes, plan.progress());
            plans.put(streamed.node(), plan);
        }
        if (plan != null) {
            plan.progress().add(now, event);
        }
    }

    /** Returns the bytes that a node has yet to receive for a fraction of its last incoming plan; infinite without a plan. */
    public double bytesUntilReceived(NodeId node, double fraction) {
        var plan = incomingPlans.get(node);
        return plan == null
                ? Double.POSITIVE_INFINITY
                : fraction * plan.bytes() - plan.progress().bytesReceived();
    }

    /** Returns the bytes that a node has yet to send for a fraction of its last outgoing plan; infinite without a plan. */
    public double bytesUntilSent(NodeId node, double fraction) {
        var plan = outgoingPlans.get(node);
        return plan == null
                ? Double.POSITIVE_INFINITY
                : fraction * plan.bytes()
                        - (plan.progress().bytes() - plan.progress().bytesReceived());
    }

    /**
     * Returns the given time if a session is open, or else the time at which one last completed; zero if none has. A failed
     * session does not count, because it may be retried and fail for ever.
     */
    public Duration lastActiveAt(Duration now) {
        return openSessions.values().stream().allMatch(Collection::isEmpty) ? lastCompletedAt : now;
    }

    public List<Entry> entries() {
        return Collections.unmodifiableList(entries);
    }

    /** Returns the nodes that have streamed the range of a token to a node, in the order of their sessions. */
    public List<NodeId> sourcesOf(String keyspace, Token token, NodeId node) {
        return entries.stream()
                .flatMap(entry -> entry.result().done().stream())
                .filter(transfer -> transfer.to().equals(node)
                        && transfer.keyspace().equals(keyspace)
                        && transfer.range().contains(token))
                .map(Transfer::from)
                .distinct()
                .toList();
    }

    /** Returns the reports of each session that did not fail, and whose processes did not stop during it. */
    public SortedMap<String, List<Entry>> completedSessions() {
        var ends = new TreeMap<String, List<Entry>>();
        for (var entry : entries) {
            ends.computeIfAbsent(
                            sessionName(
                                    entry.plan(), entry.node(), entry.result().peer()),
                            any -> new ArrayList<>())
                    .add(entry);
        }
        ends.keySet().removeAll(interruptedSessions);
        ends.values()
                .removeIf(reports ->
                        !reports.stream().allMatch(entry -> entry.result().completed()));
        return ends;
    }
}
