package io.ringsim.streaming;

import io.ringsim.data.Amounts;
import io.ringsim.runtime.Clock;
import java.time.Duration;

/** Tracks when a session last received a message and last made progress, and detects timeouts. */
final class SessionTimeouts {
    /** Keeps a short socket timeout from failing a session whose next chunk waits for the throttle. */
    private static final Duration IDLE_TIME_MIN = Duration.ofMinutes(10);

    private final Clock clock;
    private final StreamingSettings settings;
    private long lastMessageNanos;
    private long lastProgressNanos;

    SessionTimeouts(Clock clock, StreamingSettings settings) {
        this.clock = clock;
        this.settings = settings;
        recordProgress();
    }

    void recordMessage() {
        lastMessageNanos = clock.nanos();
    }

    /**
     * Restarts the transfer task timeout while the sender waits for a permit to send. In Cassandra such a wait cannot
     * time out, because the timeout starts only after a file has been sent.
     */
    void recordWaitForPermit() {
        lastProgressNanos = clock.nanos();
    }

    void recordProgress() {
        lastMessageNanos = clock.nanos();
        lastProgressNanos = lastMessageNanos;
    }

    /**
     * Returns the reason if the session has timed out, or an empty string.
     *
     * @param usesDataChannel whether content uses a data channel, in which case the socket timeout also applies to content
     *     progress
     */
    String timeoutReason(boolean usesDataChannel) {
        var timeouts = settings.timeouts();
        if (isPeerSilent()) {
            return "no message received for " + Amounts.duration(timeouts.streamingSocketTimeout())
                    + " (streaming_socket_timeout_in_ms)";
        }
        boolean isIdle = settings.failsIdleSessions() && hasElapsed(lastProgressNanos, IDLE_TIME_MIN);
        if ((usesDataChannel || isIdle) && hasElapsed(lastProgressNanos, timeouts.streamingSocketTimeout())) {
            return "no content transferred for " + Amounts.duration(timeouts.streamingSocketTimeout())
                    + " (streaming_socket_timeout_in_ms)";
        }
        return stallReason();
    }

    /** Returns whether not even a keep-alive has arrived within the socket timeout. */
    boolean isPeerSilent() {
        return hasElapsed(lastMessageNanos, settings.timeouts().streamingSocketTimeout());
    }

    /** Returns the reason if the session has made no progress within the transfer task timeout, or an empty string. */
    String stallReason() {
        var timeouts = settings.timeouts();
        return hasElapsed(lastProgressNanos, timeouts.streamTransferTaskTimeout())
                ? "no progress for " + Amounts.duration(timeouts.streamTransferTaskTimeout())
                        + " (stream_transfer_task_timeout)"
                : "";
    }

    private boolean hasElapsed(long sinceNanos, Duration limit) {
        return clock.nanos() - sinceNanos >= limit.toNanos();
    }
}
