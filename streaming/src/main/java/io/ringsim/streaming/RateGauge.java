package io.ringsim.streaming;

import java.time.Duration;

/** The limit on the rate of all outgoing files of a node. Thread-safe. */
public interface RateGauge {
    /** Returns the limit in bytes per second: 0 in a pause, and {@link Long#MAX_VALUE} if there is none. */
    long rateLimit();

    /** Returns the time since the node's start during which its {@link StreamPolicy} has set a rate below its throttle. */
    Duration timeBelowThrottle();
}
