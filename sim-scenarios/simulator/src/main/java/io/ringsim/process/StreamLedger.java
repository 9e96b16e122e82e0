package io.ringsim.process;

import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.SessionRecord;
import io.ringsim.streaming.SessionId;
import io.ringsim.streaming.SessionRecorder;
import io.ringsim.streaming.SessionStep;
import io.ringsim.streaming.SessionTimeout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The current records of both ends of all stream sessions, open or ended. The ledger also tracks the progress of each
 * node's latest incoming and outgoing stream plan. Not thread-safe.
 */
public final class StreamLedger {
    /** A live view of one end of a session, with the ring's times. */
    public static final class End {
        private final SessionRecorder recorder;
        private final Duration openedAt;
        private @Nullable Duration preparedAt;
        private @Nullable Duration endedAt;

        private End(SessionRecorder recorder, Duration openedAt) {
            this.recorder = recorder;
            this.openedAt = openedAt;
        }

        public SessionRecord record() {
            return recorder.record();
        }

        /** Returns the timeout that would end the session first if nothing more happened; empty if it has ended. */
        public Optional<SessionTimeout> nextTimeout() {
            return recorder.nextTimeout();
        }

        /** Returns the failure, if the node's stream policy plug-in has caused it. Its reason names the plug-in. */
        public Optional<SessionRecord.Failure> policyFailure() {
            return record().failure().filter(any -> recorder.isFailedByPolicy());
        }

        public Duration openedAt() {
            return openedAt;
        }

        /** Returns the time at which the handshake finished, if it did. */
        public Optional<Duration> preparedAt() {
            return Optional.ofNullable(preparedAt);
        }

        public Optional<Duration> endedAt() {
            return Optional.ofNullable(endedAt);
        }
    }

    private record Flow(NodeId node, Direction direction) {}

    private record Destination(NodeId node, String keyspace) {}

    /** The last plan that moves data to a node, or from it, no matter which node began it. */
    private record LastPlan(String plan, StreamTotals progress) {}

    private final Supplier<Duration> clock;
    private final Map<SessionRecorder, End> ends = new LinkedHashMap<>();
    private final Map<SessionRecord.Id, End> endsById = new HashMap<>();
    private final Set<End> openEnds = new LinkedHashSet<>();
    private final Map<Flow, LastPlan> lastPlans = new HashMap<>();
    private final Map<Destination, List<Transfer>> completedTransfers = new HashMap<>();
    private Duration lastCompletedAt = Duration.ZERO;

    StreamLedger(Supplier<Duration> clock) {
        this.clock = clock;
    }

    void onStep(SessionStep step, SessionRecorder recorder) {
        var end = ends.computeIfAbsent(recorder, any -> new End(recorder, clock.get()));
        switch (step.type()) {
            case INITIALIZED -> {
                endsById.put(end.record().id(), end);
                openEnds.add(end);
            }
            case STREAMING -> end.preparedAt = clock.get();
            case COMPLETE, FAILED -> close(end);
            default -> {}
        }
    }

    /** Returns whether an end that is failing has timed out, while all content so far has arrived, and the rest waits for a throttle. */
    public boolean hasTimedOutAtThrottle(SessionId session, NodeId node, NodeId peer) {
        var failing = endsById.get(session.endAt(node, peer));
        var other = endsById.get(session.endAt(peer, node));
        return failing != null
                && other != null
                && failing.recorder.hasTimedOut()
                && (waitsOnlyForThrottle(failing, other) || waitsOnlyForThrottle(other, failing));
    }

    private static boolean waitsOnlyForThrottle(End sender, End receiver) {
        return sender.recorder.isThrottled()
                && sender.record().sent().bytes()
                        == receiver.record().received().bytes();
    }

    private void close(End end) {
        if (openEnds.remove(end)) {
            end.endedAt = clock.get();
            if (end.record().failure().isEmpty()) {
                lastCompletedAt = clock.get();
            }
        }
    }

    /** Fails the open sessions of a node whose process is gone. */
    void onProcessEnded(NodeId node) {
        lastPlans.keySet().removeIf(flow -> flow.node().equals(node));
        for (var end : openEnds()) {
            if (end.record().id().node().equals(node)) {
                end.recorder.onProcessEnded();
                close(end);
            }
        }
    }

    /**
     * Runs the last cut of the large steps. Their bytes have arrived in the model, but no time is left to deliver the chunks
     * that stand for them, so their receivers record them here.
     */
    public void recordLastSteps(Runnable cutSteps) {
        var senders = openEnds();
        var before = senders.stream().map(end -> end.record().sent().bytes()).toList();
        cutSteps.run();
        for (int i = 0; i < senders.size(); i++) {
            var sender = senders.get(i).record();
            long bytes = sender.sent().bytes() - before.get(i);
            end(sender.id().ofPeer()).ifPresent(receiver -> receiver.recorder.onSimulatedArrival(bytes));
        }
    }

    void add(Node.Streamed streamed) {
        for (var direction : Direction.values()) {
            updateLastPlan(new Flow(streamed.node(), direction), streamed.event());
        }
        if (streamed.event() instanceof RangeStreamer.SessionEnded ended) {
            for (var transfer : ended.result().done()) {
                completedTransfers
                        .computeIfAbsent(new Destination(transfer.to(), transfer.keyspace()), any -> new ArrayList<>())
                        .add(transfer);
            }
        }
    }

    /**
     * Applies an event to a node's last plan in one direction. A prepared session with bytes in that direction replaces
     * that plan if it belongs to another plan. Other events of other plans are ignored.
     */
    private void updateLastPlan(Flow flow, RangeStreamer.Event event) {
        var plan = lastPlans.get(flow);
        if (plan == null || !plan.plan().equals(event.plan())) {
            boolean beginsPlan = event instanceof RangeStreamer.Prepared prepared
                    && prepared.session().side(flow.direction()).totalBytes() > 0;
            if (!beginsPlan) {
                return;
            }
            plan = new LastPlan(event.plan(), new StreamTotals());
            lastPlans.put(flow, plan);
        }
        plan.progress().add(clock.get(), event);
    }

    /** Returns the bytes that a node has yet to send or receive for a fraction of its last plan; infinite without a plan. */
    public double bytesUntil(NodeId node, Direction direction, double fraction) {
        var plan = lastPlans.get(new Flow(node, direction));
        return plan == null ? Double.POSITIVE_INFINITY : plan.progress().bytesUntil(direction, fraction);
    }

    /**
     * Returns the given time if a prepared session is open, or else the time at which one last completed; zero if none has.
     * A failed session does not count, because it may be retried and fail for ever.
     */
    public Duration lastActiveAt(Duration now) {
        return openEnds.stream().anyMatch(end -> end.preparedAt != null) ? now : lastCompletedAt;
    }

    /** Returns all ends, in the order in which they were opened. */
    public List<End> ends() {
        return List.copyOf(ends.values());
    }

    /** Returns the ends that have neither completed nor failed, in the order in which they were opened. */
    public List<End> openEnds() {
        return List.copyOf(openEnds);
    }

    /** Returns an end, or empty if it was never opened. */
    public Optional<End> end(SessionRecord.Id id) {
        return Optional.ofNullable(endsById.get(id));
    }

    /** Returns the current records of {@link #ends}. */
    public List<SessionRecord> records() {
        return ends.values().stream().map(End::record).toList();
    }

    /** Returns the current record of the end that has published an earlier one. */
    public SessionRecord current(SessionRecord published) {
        return end(published.id()).map(End::record).orElse(published);
    }

    /** Returns the nodes that have streamed the range of a token to a node, in the order of their sessions. */
    public List<NodeId> sourcesOf(String keyspace, Token token, NodeId node) {
        return completedTransfers.getOrDefault(new Destination(node, keyspace), List.of()).stream()
                .filter(transfer -> transfer.range().contains(token))
                .map(Transfer::from)
                .distinct()
                .toList();
    }
}
