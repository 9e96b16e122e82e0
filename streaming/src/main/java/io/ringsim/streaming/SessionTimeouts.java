package io.ringsim.streaming;

import io.ringsim.data.Amounts;
import io.ringsim.runtime.Clock;
import java.time.Duration;

/** Tracks when a session last received a message and last made progress, and detects timeouts. */
final class SessionTimeouts {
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
        if (hasElapsed(lastMessageNanos, timeouts.streamingSocketTimeout())) {
            return "no message received for " + Amounts.duration(timeouts.streamingSocketTimeout())
                    + " (streaming_socket_timeout_in_ms)";
        }
        if (usesDataChannel && hasElapsed(lastProgressNanos, timeouts.streamingSocketTimeout())) {
            return "no content transferred for " + Amounts.duration(timeouts.streamingSocketTimeout())
                    + " (streaming_socket_timeout_in_ms)";
        }
        return stallReason();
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
