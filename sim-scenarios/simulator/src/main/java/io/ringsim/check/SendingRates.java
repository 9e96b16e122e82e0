package io.ringsim.check;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.host.setting.Tuning;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Rate;
import io.ringsim.streaming.SessionId;
import io.ringsim.streaming.StreamMessage;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Finds nodes that streamed faster than their stream throughput. All sessions of a node are compared with its highest
 * limit. If the limit has changed, the chunks of each period are also compared with the limit of that period.
 */
public final class SendingRates implements NetworkObserver {
    private static final long SLACK_BYTES_MIN = 2 << 20;

    private static final double RATE_TOLERANCE = 1.02;

    /** The bytes that a node sent between the start of its first session and the end of its last. */
    record Sent(long bytes, Duration from, Duration until) {
        private static Sent of(SessionRun session, long bytes) {
            return new Sent(bytes, session.started(), session.ended());
        }

        private Sent plus(Sent other) {
            return new Sent(
                    bytes + other.bytes,
                    from.compareTo(other.from) < 0 ? from : other.from,
                    until.compareTo(other.until) > 0 ? until : other.until);
        }

        private double seconds() {
            return until.minus(from).toNanos() / 1e9;
        }
    }

    /** The time from one change of a node's settings to the next. */
    private record Period(NodeId node, Duration since) {}

    private record Flow(Period period, SessionId session, NodeId to) {}

    private final RingInspector ring;

    /** The tolerance in bytes: the throttle delays the next chunk, so the last chunk before a pause takes no time. */
    private final long slackBytes;

    private final Map<Period, Sent> sentByPeriod = new LinkedHashMap<>();
    private final Set<Flow> seenFlows = new HashSet<>();

    public SendingRates(RingInspector ring) {
        this.ring = ring;
        this.slackBytes = Math.max(
                SLACK_BYTES_MIN, 2L * ring.settings().streaming().chunks().bytesMax());
    }

    /** The first chunk of a session in a period does not count, because it may have passed the previous throttle. */
    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof StreamMessage.Chunk chunk) {
            var now = ring.now();
            var period = new Period(from, ring.node(from).tunings(now, now).firstKey());
            boolean isFirst = seenFlows.add(new Flow(period, chunk.session(), to));
            sentByPeriod.merge(period, new Sent(isFirst ? 0 : chunk.length(), now, now), Sent::plus);
        }
    }

    List<Violation> findViolations(List<SessionRun> sessions) {
        var violations = new ArrayList<>(findExcessiveRates(sessions, this::highestLimit, slackBytes));
        sentByPeriod.forEach((period, sent) -> {
            if (ring.node(period.node()).tunings(Duration.ZERO, ring.now()).size() > 1) {
                checkRate(period.node(), sent, highestLimit(period.node(), sent), slackBytes)
                        .ifPresent(violations::add);
            }
        });
        return violations;
    }

    private Rate highestLimit(NodeId node, Sent sent) {
        return ring.node(node).tunings(sent.from(), sent.until()).values().stream()
                .map(SendingRates::limit)
                .max(Comparator.comparing(Rate::isUnlimited).thenComparingLong(Rate::bytesPerSecond))
                .orElseThrow();
    }

    /** Returns the most that a node may send. If entire SSTables have a separate limit, the two limits add up. */
    static Rate limit(Tuning tuning) {
        var limits = tuning.streaming().throughput();
        var entireLimits = limits.entire();
        if (entireLimits.isEmpty() || !tuning.engine().streamEntireSSTables()) {
            return new Rate(limits.outbound());
        }
        // A limit of 0 means unlimited.
        boolean isUnlimited = entireLimits.get().outbound() == 0 || limits.outbound() == 0;
        return new Rate(isUnlimited ? 0 : entireLimits.get().outbound() + limits.outbound());
    }

    /** Returns one violation per node that exceeded its limit. */
    static List<Violation> findExcessiveRates(
            List<SessionRun> sessions, BiFunction<NodeId, Sent, Rate> limits, long slackBytes) {
        SortedMap<NodeId, Sent> sent = new TreeMap<>();
        for (var session : sessions) {
            sent.merge(session.node(), Sent.of(session, session.bytesSent()), Sent::plus);
            sent.merge(session.peer(), Sent.of(session, session.bytesReceived()), Sent::plus);
        }
        var violations = new ArrayList<Violation>();
        sent.forEach((node, total) ->
                checkRate(node, total, limits.apply(node, total), slackBytes).ifPresent(violations::add));
        return violations;
    }

    private static Optional<Violation> checkRate(NodeId node, Sent sent, Rate limit, long slackBytes) {
        if (limit.isUnlimited()
                || sent.bytes() <= limit.bytesPerSecond() * sent.seconds() * RATE_TOLERANCE + slackBytes) {
            return Optional.empty();
        }
        var message = String.format(
                Locale.ROOT,
                "%s sent %d bytes in %s, but the limit is %d bytes per second",
                node,
                sent.bytes(),
                Amounts.duration(Duration.ofMillis(Math.round(sent.seconds() * 1e3))),
                limit.bytesPerSecond());
        return Optional.of(Violation.of(ViolationKind.STREAM_TOO_FAST, message, node));
    }
}
