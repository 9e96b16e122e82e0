package io.ringsim.run;

import java.time.Duration;
import java.util.Optional;

/** The state of a step that has started. */
interface StepProgress {

    /** Returns the time at which the operation ended or the fault was cleared, or empty if that has not happened yet. */
    Optional<Duration> endTime();

    /** Returns whether the steps after this one may start. They do not wait for a fault that has no duration. */
    default boolean isFinished() {
        return endTime().isPresent();
    }
}
