package io.ringsim.streaming;

import io.ringsim.client.RequestMeter;
import io.ringsim.data.Amounts;
import io.ringsim.input.Units;
import io.ringsim.plugin.PluginException;
import io.ringsim.spi.SessionRecord;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamPolicy.DamagedFile;
import io.ringsim.streaming.StreamPolicy.Measurements;
import io.ringsim.streaming.StreamPolicy.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/**
 * Calls the {@link StreamPolicy} of a node for its sessions, and enforces the rules of that interface. Each call throws a
 * {@link PluginException} if the policy throws or breaks a rule. Only the {@link PolicyThread} may call a plug-in; the other
 * methods are thread-safe, and never wait for it.
 */
final class NodePolicy implements RateGauge {
    private static final int RETRIES_MAX = 1_000;
    private static final Duration RATE_INTERVAL = Duration.ofSeconds(1);

    private final StreamLimits limits;
    private final StreamingSettings settings;
    private final RequestMeter requests;
    private final Set<SessionRecorder> senders = new CopyOnWriteArraySet<>();
    private @Nullable StreamPolicy plugin;
    private Duration nextRateAt = Duration.ZERO;

    /** The last time at which the node had no sending session, or a rate at which none would stall. */
    private Duration slowSince = Duration.ZERO;

    NodePolicy(StreamLimits limits, RequestMeter requests) {
        this.limits = limits;
        this.settings = limits.settings();
        this.requests = requests;
        if (settings.hasPolicyPlugin()) {
            requests.start();
        }
    }

    /** Creates a plug-in at its first call, so that all of its code runs on one thread. */
    private StreamPolicy policy() {
        if (plugin == null && settings.hasPolicyPlugin()) {
            plugin = settings.policy().orElseThrow().get();
        }
        return plugin == null ? StreamingSettings.DEFAULT_POLICY : plugin;
    }

    /** Returns the files of one table in the order in which to send them. */
    List<StreamableFile> order(List<StreamableFile> files, SessionRecord session) {
        var offered = new ArrayList<SessionRecord.File>();
        files.forEach(file -> offered.add(Sides.unstarted(file, offered.size())));
        var ordered = policy().order(List.copyOf(offered), session, measure());
        if (ordered.size() != offered.size() || !new HashSet<>(ordered).containsAll(offered)) {
            throw broken("did not return each of " + Amounts.count(files.size(), "file") + " of "
                    + files.get(0).table() + " exactly once from order");
        }
        return ordered.stream().map(file -> files.get(file.sequence())).toList();
    }

    Response onDamagedFile(StreamSession.FileCorrupt corrupt, SessionRecord session) {
        var file = new DamagedFile(
                corrupt.table().toString(),
                corrupt.sequence(),
                Sides.find(session.received(), corrupt.table(), corrupt.sequence())
                        .map(SessionRecord.File::attempts)
                        .orElse(1),
                corrupt.validBytes(),
                settings.maxStreamingRetries(),
                settings.resumeRetries());
        var response = policy().onDamagedFile(file, session, measure());
        if (response.failure().isPresent()) {
            return response;
        } else if (session.received().retries() >= RETRIES_MAX) {
            throw broken("asked for more than " + RETRIES_MAX + " retries in one session");
        } else if (response.delay().isNegative() || response.delay().compareTo(maxWait()) > 0) {
            throw broken("delayed a retry by " + Amounts.duration(response.delay()) + ", but the limit is 0s to "
                    + Amounts.duration(maxWait()) + ", half of the session's timeout");
        }
        return response;
    }

    /**
     * Updates the node's rate, unless another session has done so in this interval.
     *
     * @param caller a session that sends files
     * @return the time until the next update is due
     */
    Duration maybeUpdateRate(SessionRecorder caller) {
        senders.removeIf(sender -> !isSending(sender.record()));
        var node = measure();
        if (senders.isEmpty()) {
            slowSince = node.now();
        }
        senders.add(caller);
        if (node.now().compareTo(nextRateAt) >= 0) {
            var sessions = senders.stream().map(SessionRecorder::record).toList();
            long rate = policy().rate(sessions, node);
            checkRate(rate, Math.min(node.throttle(), minRate(sessions)), node.now());
            limits.throttles().setPolicyRate(rate);
            nextRateAt = node.now().plus(RATE_INTERVAL);
        }
        return nextRateAt.minus(node.now());
    }

    /** Accepts any rate for a while. A lasting low one would time the sessions out without naming the policy. */
    private void checkRate(long rate, long minRate, Duration now) {
        if (rate < 0) {
            throw broken("returned a rate of " + rate + " B/s; 0 pauses the streams");
        } else if (rate >= minRate) {
            slowSince = now;
        } else if (rate > 0 && now.minus(slowSince).compareTo(maxWait()) > 0) {
            throw broken("returned a rate of " + rate + " B/s, but its sessions would stall: it has stayed below "
                    + Units.formatRate(minRate) + " for " + Amounts.duration(maxWait()));
        }
    }

    /** Returns whether the policy has paused the node's streams. */
    boolean isPaused() {
        return limits.throttles().isPaused();
    }

    @Override
    public Duration timeBelowThrottle() {
        return Duration.ofNanos(limits.throttles().nanosBelowThrottle());
    }

    @Override
    public long rateLimit() {
        boolean isSending = senders.stream().anyMatch(sender -> isSending(sender.record()));
        return isSending ? limits.throttles().lowestRate(/* toOtherDatacenter= */ false) : throttle();
    }

    /** Returns the failure of a plug-in that has not answered within {@link #maxWait}. */
    PluginException hangOf(Thread thread) {
        var time = Amounts.duration(maxWait()) + ", half of the session's timeout";
        return settings.policy().orElseThrow().hangOf(thread, time);
    }

    private static boolean isSending(SessionRecord session) {
        return !session.hasEnded()
                && session.sent().durableFiles() < session.sent().totalFiles();
    }

    /** Returns the rate at which each session sends a chunk well before it would time out. */
    private long minRate(List<SessionRecord> sessions) {
        long bytes = sessions.stream()
                .mapToLong(session ->
                        Math.min(session.sent().totalBytes(), settings.chunks().bytesMax()))
                .sum();
        return 1 + bytes / Math.max(1, maxWait().toSeconds());
    }

    /** Returns the longest time for which a policy may delay a session. */
    Duration maxWait() {
        var timeouts = settings.timeouts();
        return Collections.min(List.of(timeouts.streamingSocketTimeout(), timeouts.streamTransferTaskTimeout()))
                .dividedBy(2);
    }

    private long throttle() {
        long throttle = limits.throttles().limits().outbound();
        return throttle == 0 ? Long.MAX_VALUE : throttle;
    }

    private Measurements measure() {
        var second = requests.lastSecond();
        return new Measurements(
                limits.clock().now(), throttle(), second.requests(), second.failures(), second.latencyP99());
    }

    private PluginException broken(String problem) {
        return StreamingSettings.POLICIES.invalidResult(policy().name(), problem);
    }
}
