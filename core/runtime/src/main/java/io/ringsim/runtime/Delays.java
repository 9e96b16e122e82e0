package io.ringsim.runtime;

import java.time.Duration;

/**
 * The amount of random scheduling delay (jitter) in a simulation. Delays produce interleavings that occur only when one
 * operation is slower than another. The seed determines how frequent and how long the delays of a run are, and some
 * runs have none.
 *
 * <p>Every resulting order is possible in a real actor system: messages are never reordered on their way into a
 * mailbox. With the Java agent, a new task may also start, and a message be processed, before the next statement.
 *
 * <p>A short delay takes virtual time only as far as it lets another event go first. A pause makes an actor late,
 * and with it the timers that the actor then starts. An assertion that fails only with a pause is a finding, and does
 * not fail a {@link SimulationSweep} by default.
 *
 * <p>Together, delays take at most 40% of a {@link Simulation#runFor}, and less of a wait with a timeout: 45 ms of 3 s,
 * 0.5 s of 10 s, and 20% of 40 s or more. The actors of Akka's test kits are never delayed.
 */
public enum Delays {
    /** Messages and futures take no time, and timers are exact. Only the order of events at the same instant varies. */
    NONE(0, 0, Duration.ZERO),

    /**
     * Messages, futures and timers are delayed by up to 10 ms. Occasionally one actor is paused for up to 10 s, often
     * until another actor's timer is due.
     */
    MILD(23, 1, Duration.ofSeconds(10)),

    /** Like {@link #MILD}, but with delays of up to 100 ms, and more frequent actor pauses of up to 2 minutes. */
    HARSH(27, 2, Duration.ofMinutes(2));

    private final int magnitude;
    private final int pauseFrequency;
    private final Duration maxPause;

    Delays(int magnitude, int pauseFrequency, Duration maxPause) {
        this.magnitude = magnitude;
        this.pauseFrequency = pauseFrequency;
        this.maxPause = maxPause;
    }

    /** Returns the base-2 logarithm of the longest short delay in nanoseconds. */
    int magnitude() {
        return magnitude;
    }

    /** Returns the frequency of actor pauses relative to {@link #MILD}. */
    int pauseFrequency() {
        return pauseFrequency;
    }

    /** Returns the maximum duration of an actor pause. */
    long maxPauseNanos() {
        return maxPause.toNanos();
    }
}
