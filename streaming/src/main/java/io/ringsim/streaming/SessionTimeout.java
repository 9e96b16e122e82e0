package io.ringsim.streaming;

import io.ringsim.spi.RangeStreamer.FailureCause;
import java.time.Duration;

/**
 * A timeout that is running at one end of a session. Immutable.
 *
 * @param remaining the time until it expires, or zero if it has
 * @param reason the failure that the session would report, which names the duration and its setting
 */
public record SessionTimeout(Duration remaining, FailureCause cause, String reason) {}
