package io.ringsim.host;

import org.slf4j.Logger;

/** The periodic warnings of a {@link RingGateway} while a caller or a host waits for the ring. Not thread-safe. */
final class ReadinessLog {
    /** How many ticks the ring must be unready before a new reason is logged. */
    private static final int FIRST_WARNING_TICKS = 9;
    /** How many ticks pass before the same reason is logged again. */
    private static final int SAME_WARNING_TICKS = 60;

    private int ticksWaited;
    private String lastReason = "";

    /** Counts one tick of a wait, and logs the reason if a warning is due. */
    void onWaiting(String reason, Logger log) {
        ticksWaited++;
        int warningTicks = reason.equals(lastReason) ? SAME_WARNING_TICKS : FIRST_WARNING_TICKS;
        if (ticksWaited >= warningTicks) {
            ticksWaited = 0;
            lastReason = reason;
            log.warn("the ring is not ready: {}", reason);
        }
    }

    /** Logs the end of a wait that has caused a warning. */
    void onReady(Logger log) {
        if (!lastReason.isEmpty()) {
            log.info("the ring is ready");
        }
        reset();
    }

    void reset() {
        ticksWaited = 0;
        lastReason = "";
    }
}
