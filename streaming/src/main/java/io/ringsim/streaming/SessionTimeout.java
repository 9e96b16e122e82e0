package io.ringsim.streaming;

import io.ringsim.spi.RangeStreamer.FailureCause;
import java.time.Duration;

/**
 * A timeout that is running at one end of a session. Immutable.
 *
 * @param remaining the time until it expires, or zero if it has
 * @param reason the failure that the session would report, which names the duration and its setting
 */
public record SessionTimeout(Duration remaining, FailureCause cause, String reason) {
    /** Returns false for a timeout that is turned off, of which decades remain. */
    boolean canExpire() {
        return remaining.compareTo(StreamingSettings.Timeouts.NO_TIMEOUT.dividedBy(2)) < 0;
    }
}
