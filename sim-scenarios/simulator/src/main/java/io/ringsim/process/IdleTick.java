package io.ringsim.process;

import io.ringsim.runtime.EventQueue;
import java.time.Duration;

/**
 * A periodic empty event. Conditions, samples and pace are evaluated after events, and an idle ring has none. The interval
 * grows with the {@link SteadyState}, so that virtual days cost few steps of the event loop. Not thread-safe.
 */
final class IdleTick {
    private static final long INTERVAL_NANOS_MIN = Duration.ofMillis(100).toNanos();

    /**
     * The interval is at most the length of the steady state divided by this number. The load is sampled about 128 times
     * in each doubling of a run's length, so the ticks come often enough not to delay the samples.
     */
    private static final int TICKS_PER_STEADY_STATE = 200;

    private final EventQueue events;
    private final SteadyState steadyState;
    private long intervalNanosMax = Duration.ofSeconds(30).toNanos();
    private long intervalNanos = INTERVAL_NANOS_MIN;
    private EventQueue.Event tick;

    IdleTick(EventQueue events, SteadyState steadyState) {
        this.events = events;
        this.steadyState = steadyState;
        this.tick = events.scheduleEvery(intervalNanos, intervalNanos, this::backOff);
        steadyState.onEnd(() -> setInterval(INTERVAL_NANOS_MIN));
    }

    /** Keeps the interval from growing beyond a limit. */
    void limitInterval(Duration limit) {
        intervalNanosMax = Math.min(intervalNanosMax, limit.toNanos());
    }

    private void backOff() {
        if (2 * intervalNanos <= Math.min(intervalNanosMax, steadyState.length().toNanos() / TICKS_PER_STEADY_STATE)) {
            setInterval(2 * intervalNanos);
        }
    }

    private void setInterval(long next) {
        if (next != intervalNanos) {
            intervalNanos = next;
            tick.cancel();
            tick = events.scheduleEvery(intervalNanos, intervalNanos, this::backOff);
        }
    }
}
