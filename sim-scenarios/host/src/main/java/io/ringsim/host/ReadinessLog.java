package io.ringsim.host;

import org.slf4j.Logger;

/**
 * The periodic log lines of a {@link RingGateway} while a caller or a host waits for the ring. A ring that is starting, or
 * whose members were stopped, is logged at INFO. Not thread-safe.
 */
final class ReadinessLog {
    /** How many ticks the ring must be unready before a new reason is logged. */
    private static final int NEW_REASON_TICKS = 9;
    /** How many ticks pass before the same reason is logged again. */
    private static final int SAME_REASON_TICKS = 60;

    private int ticksWaited;
    private String lastReason = "";
    /** Remains set until the wait ends, because Akka Cluster soon removes a crashed member. */
    private boolean hasSeenFault;

    /**
     * Counts one tick of a wait, and logs the reason if a line is due.
     *
     * @param hasFault whether a member is unreachable, which makes the lines of this wait warnings
     * @param blocksCaller whether the application waits for something that should be quick. An unchanged reason is then a
     *     warning, because it suggests a wrong configuration
     */
    void onWaiting(String reason, boolean hasFault, boolean blocksCaller, Logger log) {
        ticksWaited++;
        hasSeenFault |= hasFault;
        boolean isUnchanged = reason.equals(lastReason);
        if (ticksWaited < (isUnchanged ? SAME_REASON_TICKS : NEW_REASON_TICKS)) {
            return;
        }
        ticksWaited = 0;
        lastReason = reason;
        if (hasSeenFault || (isUnchanged && blocksCaller)) {
            log.warn("the ring is not ready: {}", reason);
        } else {
            log.info("the ring is not ready: {}", reason);
        }
    }

    /** Logs the end of a wait that has been logged. */
    void onReady(Logger log) {
        if (!lastReason.isEmpty()) {
            log.info("the ring is ready");
        }
        reset();
    }

    void reset() {
        ticksWaited = 0;
        lastReason = "";
        hasSeenFault = false;
    }
}
