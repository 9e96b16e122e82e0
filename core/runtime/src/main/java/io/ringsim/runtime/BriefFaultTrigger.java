package io.ringsim.runtime;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The timing of the brief faults of a {@link FaultSchedule}. A fault is armed at a random time, and is triggered a random
 * number of activities later. The arming times do not depend on the clients' calls, so that a fault keeps its identity
 * when shrinking leaves out an earlier fault.
 */
final class BriefFaultTrigger {
    // Brief faults are armed up to 10 s apart, or up to a tenth of the elapsed time if that is longer.
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(10);
    private static final int INTERVAL_DIVISOR = 10;

    /** The most activities between arming a brief fault and injecting it; typically enough for several calls. */
    private static final int MAX_COUNTDOWN = 200;

    private final Randomness random;
    private long nextArmingNanos;
    private @Nullable Randomness armedChoices; // null unless a fault is armed
    private int activitiesLeft;

    BriefFaultTrigger(Randomness random) {
        this.random = random;
    }

    /** Arms the latest fault that has become due, if any. It replaces a fault that is still armed. */
    void armIfDue(long nowNanos) {
        while (nextArmingNanos <= nowNanos) {
            armedChoices = Randomness.of(random.nextLong());
            activitiesLeft = 1 + armedChoices.nextInt(MAX_COUNTDOWN);
            long interval = Math.max(MAX_INTERVAL.toNanos(), nextArmingNanos / INTERVAL_DIVISOR);
            nextArmingNanos += random.nextLong(interval);
        }
    }

    /** Counts an activity. Returns the random numbers for the fault that it triggers, or null for no fault. */
    @Nullable
    Randomness countActivity() {
        if (armedChoices == null) {
            return null;
        }
        activitiesLeft--;
        if (activitiesLeft > 0) {
            return null;
        }
        var choices = armedChoices;
        armedChoices = null;
        return choices;
    }
}
