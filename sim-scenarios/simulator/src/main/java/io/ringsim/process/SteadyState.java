package io.ringsim.process;

import io.ringsim.setup.RingDesign;
import io.ringsim.setup.Shortcut;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The time since the ring last changed, on which the {@linkplain Shortcut shortcuts} depend. A change is a step, the
 * start or end of a fault, a new phase of an operation, a new mode of a node, an UP or DOWN mark, or a new stage of the
 * background traffic. Not thread-safe.
 */
public final class SteadyState {
    /**
     * The first part of a run, which never counts as steady. A short run is cheap without shortcuts, and its trace then
     * shows every message. The exception is quiet gossip, which a {@linkplain #isLongRun long run} skips from the start.
     */
    public static final Duration SHORT_RUN = Duration.ofMinutes(10);

    /** The data that one node streams in about a {@link #SHORT_RUN} at the default throttle of 24 MiB/s. */
    private static final long SHORT_RUN_BYTES = 16L << 30;

    private final Supplier<Duration> clock;
    private final List<Runnable> endListeners = new ArrayList<>();
    private final List<Runnable> changeListeners = new ArrayList<>();
    private Duration changedAt = Duration.ZERO;

    SteadyState(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /** Returns whether the average member has more data than it can stream in a {@link #SHORT_RUN}. */
    static boolean isLongRun(RingDesign design) {
        double bytes = design.tables().stream()
                .flatMap(table -> table.bytes().values().stream())
                .mapToDouble(Long::doubleValue)
                .sum();
        return bytes / design.members().size() > SHORT_RUN_BYTES;
    }

    /** Returns the time since the last change, or zero during the {@link #SHORT_RUN}. */
    public Duration length() {
        var now = clock.get();
        return now.compareTo(SHORT_RUN) < 0 ? Duration.ZERO : now.minus(changedAt);
    }

    /** Returns whether the {@link #length} is at least the given time, which must be positive. */
    public boolean hasLasted(Duration time) {
        return length().compareTo(time) >= 0;
    }

    /** Records a change. If the change is a fault, call this before it takes effect. */
    public void end() {
        boolean wasSteady = !length().isZero();
        changedAt = clock.get();
        changeListeners.forEach(Runnable::run);
        if (wasSteady) {
            endListeners.forEach(Runnable::run);
        }
    }

    /** Adds a listener for the end of each steady state. It must not run the simulation. */
    public void onEnd(Runnable listener) {
        endListeners.add(listener);
    }

    /** Adds a listener for every change, also outside a steady state. It must not run the simulation. */
    public void onChange(Runnable listener) {
        changeListeners.add(listener);
    }
}
