package io.ringsim.coordinator;

import java.time.Duration;

/**
 * The settings of hinted handoff. Immutable.
 *
 * @param window how long hints are stored for new writes after a replica goes down; zero disables hints
 *     ({@code max_hint_window}, default 3 h)
 * @param bytesPerSecond the delivery rate, which is divided by the number of other nodes in the ring; zero for no limit
 *     ({@code hinted_handoff_throttle}, default 1024 KiB/s)
 * @param period the interval between checks for replicas that are up again (default 10 s)
 * @param maxBytes the maximum size of the stored hints for one replica, in bytes; further hints are discarded
 *     ({@code max_hints_size_per_host}, default 8 GiB)
 * @param coversRejections whether a replica that rejects a successful write, as with a full disk, gets a hint too (default true)
 */
public record HintSettings(
        Duration window, long bytesPerSecond, Duration period, long maxBytes, boolean coversRejections) {
    /** An effectively unlimited hint window (ten years), because Cassandra 0.6 has no such limit. */
    public static final Duration NO_WINDOW = Duration.ofDays(3_650);

    private static final Duration DEFAULT_WINDOW = Duration.ofHours(3);
    private static final long DEFAULT_BYTES_PER_SECOND = 1024L << 10;
    private static final Duration DEFAULT_PERIOD = Duration.ofSeconds(10);
    private static final long DEFAULT_MAX_BYTES = 8L << 30;

    /** {@return the default settings} */
    public static HintSettings defaults() {
        return new HintSettings(
                DEFAULT_WINDOW,
                DEFAULT_BYTES_PER_SECOND,
                DEFAULT_PERIOD,
                DEFAULT_MAX_BYTES,
                /* coversRejections= */ true);
    }

    /**
     * {@return a copy with the given hint window}
     *
     * @param newWindow the new hint window; zero disables hints
     */
    public HintSettings withWindow(Duration newWindow) {
        return new HintSettings(newWindow, bytesPerSecond, period, maxBytes, coversRejections);
    }

    /**
     * {@return a copy with the given throttle}
     *
     * @param newBytesPerSecond the new delivery rate in bytes per second; zero for no limit
     */
    public HintSettings withThrottle(long newBytesPerSecond) {
        return new HintSettings(window, newBytesPerSecond, period, maxBytes, coversRejections);
    }

    /** {@return a copy that stores no hint for a rejected write, as in the Cassandra profiles} */
    public HintSettings withoutRejections() {
        return new HintSettings(window, bytesPerSecond, period, maxBytes, /* coversRejections= */ false);
    }

    boolean isEnabled() {
        return window.compareTo(Duration.ZERO) > 0;
    }
}
