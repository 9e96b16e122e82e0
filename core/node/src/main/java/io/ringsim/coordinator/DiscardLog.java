package io.ringsim.coordinator;

import io.ringsim.client.RequestListener;
import io.ringsim.client.RequestListener.Discard;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts and logs the hints and batchlog entries that a node discards. Logs each reason at most once a minute.
 * Thread-safe.
 */
final class DiscardLog {
    private static final Logger LOG = LoggerFactory.getLogger(DiscardLog.class);
    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

    private final NodeId self;
    private final RequestListener listener;
    private final Clock clock;
    private final Map<Discard, Long> totals = new EnumMap<>(Discard.class);
    private final Map<Discard, Long> loggedAt = new EnumMap<>(Discard.class);

    DiscardLog(NodeId self, RequestListener listener, Clock clock) {
        this.self = self;
        this.listener = listener;
        this.clock = clock;
    }

    /**
     * Records discarded writes.
     *
     * @param subject a description of the writes, such as "hints for n3"
     */
    synchronized void add(Discard reason, int count, String subject) {
        if (count == 0) {
            return;
        }
        listener.onDiscarded(reason, count);
        long total = totals.merge(reason, (long) count, Long::sum);
        var last = loggedAt.get(reason);
        if (last != null && clock.nanos() - last < LOG_INTERVAL.toNanos()) {
            return;
        }
        loggedAt.put(reason, clock.nanos());
        if (reason == Discard.OBSOLETE || reason == Discard.REPLICA_LEFT) {
            LOG.info("{} discarded {} ({}, {} since startup)", self, subject, reason, total);
        } else {
            LOG.warn(
                    "{} discarded {} ({}, {} since startup); run repair to restore the writes",
                    self,
                    subject,
                    reason,
                    total);
        }
    }
}
