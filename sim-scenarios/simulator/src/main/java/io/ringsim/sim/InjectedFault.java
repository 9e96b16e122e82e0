package io.ringsim.sim;

import java.time.Duration;

/** A fault that has been injected into a {@link SimulatedRing}. It lasts until it is ended. Not thread-safe. */
public interface InjectedFault {
    /**
     * Schedules the end of the fault, as {@code for:} does in a scenario file. A crashed node then restarts. Returns
     * immediately, so the next statements run while the fault is active.
     *
     * @param duration the virtual time from now
     * @throws IllegalArgumentException if the duration is not positive, or this kind of fault has no adjustable duration
     */
    void lasting(Duration duration);

    /**
     * Ends the fault now. A crashed node restarts. Does nothing if the fault has already ended.
     *
     * @throws IllegalArgumentException if this kind of fault has no adjustable duration
     */
    void heal();
}
