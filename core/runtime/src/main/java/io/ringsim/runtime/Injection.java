package io.ringsim.runtime;

import java.time.Duration;

/**
 * A delay or fault that the seed injected into a run. {@link Simulation#injections} lists them, and
 * {@link SimulationSettings#injections(java.util.function.Predicate)} reruns a seed with some of them. Immutable.
 *
 * @param kind the type of delay or fault
 * @param target the name of the affected actor, task, host, journal or disk
 * @param number distinguishes the injections of one kind
 * @param at the virtual time at which the injection began
 * @param duration the length in virtual time, or zero if the injection has none
 */
public record Injection(Kind kind, String target, long number, Duration at, Duration duration) {
    /** The type of an injection. */
    public enum Kind {
        /** An actor or task was ready, but did not run for some time. */
        PAUSE,

        /** All short delays of one target's turns and timers. The time is that of the first delay. */
        SHORT_DELAYS,

        /** A task started before the next statement of the target, which submitted it. */
        IMMEDIATE_START,
        /** An actor processed a message before the next statement of the target, which sent it. */
        IMMEDIATE_DELIVERY,

        /** A host crashed. */
        CRASH,

        /** A whole process was paused. */
        PROCESS_PAUSE,

        /** The network was partitioned. */
        PARTITION,

        /** An operation of the journal or the snapshot store failed. */
        JOURNAL_FAILURE,

        /** A simulated disk was full. */
        DISK_FULL,

        /** A simulated disk was slow. */
        DISK_SLOW,

        /** The operations of a simulated disk failed. */
        DISK_FAILURE;

        boolean isFault() {
            return switch (this) {
                case PAUSE, SHORT_DELAYS, IMMEDIATE_START, IMMEDIATE_DELIVERY -> false;
                case CRASH, PROCESS_PAUSE, PARTITION, JOURNAL_FAILURE, DISK_FULL, DISK_SLOW, DISK_FAILURE -> true;
            };
        }
    }

    /**
     * {@return the identity of this injection among the runs of one seed} It excludes the time and the duration, which
     * may change when other injections are left out, and the target's name, which may contain a counter.
     */
    public String id() {
        return kind + " " + number;
    }
}
