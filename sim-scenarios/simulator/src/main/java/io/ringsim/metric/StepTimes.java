package io.ringsim.metric;

import java.time.Duration;

/** The virtual start and end times of a step. */
public interface StepTimes {
    String label();

    Duration started();

    Duration ended();
}
