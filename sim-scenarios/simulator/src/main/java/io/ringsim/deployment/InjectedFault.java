package io.ringsim.deployment;

import io.ringsim.data.Amounts;
import java.time.Duration;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/** A fault that has been injected into a {@link RunningRing}. It lasts until it is ended. Not thread-safe. */
public final class InjectedFault {
    private final RunningRing ring;
    private final Consumer<Duration> endAfter;

    /**
     * Creates the handle of a fault.
     *
     * @param ring the ring that has the fault
     * @param endAfter ends the fault after a delay, or immediately if the delay is zero
     */
    @API(status = API.Status.INTERNAL)
    public InjectedFault(RunningRing ring, Consumer<Duration> endAfter) {
        this.ring = ring;
        this.endAfter = endAfter;
    }

    /**
     * Schedules the end of the fault, as {@code for:} does in a scenario file. A crashed node then restarts. Returns
     * immediately, so the next statements run while the fault is active.
     *
     * @param duration the virtual time from now
     * @throws IllegalArgumentException if the duration is not positive, or this kind of fault has no duration
     */
    public void during(Duration duration) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException(
                    "the duration of a fault must be positive, but is " + Amounts.duration(duration));
        }
        ring.directly(() -> endAfter.accept(duration));
    }

    /**
     * Ends the fault now. A crashed node restarts. Does nothing if the fault has already ended.
     *
     * @throws IllegalArgumentException if this kind of fault has no duration
     */
    public void heal() {
        ring.directly(() -> endAfter.accept(Duration.ZERO));
    }
}
