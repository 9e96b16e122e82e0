package io.ringsim.host;

import org.slf4j.Logger;

/**
 * The periodic log lines of a {@link RingGateway} while a caller or a host waits for the ring. A ring that is starting, or
 * whose members were stopped, is logged at INFO until the wait becomes unusually long. Not thread-safe.
 */
final class ReadinessLog {
    /** How many ticks the ring must be unready before a new reason is logged. */
    private static final int NEW_REASON_TICKS = 9;
    /** How many ticks pass before the same reason is logged again. */
    private static final int SAME_REASON_TICKS = 60;

    /** The kinds of wait, each with the number of times that its reason is repeated at INFO. */
    enum Wait {
        /** The application waits. An unchanged reason suggests a wrong configuration. */
        CALLER(0),
        /** Only the host waits, as while its peers restart. */
        HOST(4),
        /** A node of this member is joining, which can take hours. */
        JOIN(Integer.MAX_VALUE);

        private final int repeatsAtInfo;

        Wait(int repeatsAtInfo) {
            this.repeatsAtInfo = repeatsAtInfo;
        }
    }

    private int ticksWaited;
    private int repeats;
    private String lastReason = "";
    /** Remains set until the wait ends, because Akka Cluster soon removes a crashed member. */
    private boolean hasSeenFault;

    /**
     * Counts one tick of a wait, and logs the reason if a line is due.
     *
     * @param hasFault whether a member is unreachable, which makes the lines of this wait warnings
     */
    void onWaiting(String reason, boolean hasFault, Wait wait, Logger log) {
        ticksWaited++;
        hasSeenFault |= hasFault;
        boolean isUnchanged = reason.equals(lastReason);
        if (ticksWaited < (isUnchanged ? SAME_REASON_TICKS : NEW_REASON_TICKS)) {
            return;
        }
        ticksWaited = 0;
        lastReason = reason;
        repeats = isUnchanged ? repeats + 1 : 0;
        if (hasSeenFault || repeats > wait.repeatsAtInfo) {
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
