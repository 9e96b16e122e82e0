package io.ringsim.sweep.cluster;

import io.ringsim.history.RunResult;

/** A message between the host of a sweep and a worker. */
sealed interface SweepMessage {
    /**
     * A trial for a worker to run.
     *
     * @param queue the sequence number of the sweep on its host
     * @param number the number of the trial in its queue
     * @param scenario the scenario as YAML text
     * @param build the host's RingSim build; a different build may produce a different result
     */
    record Assignment(int queue, long number, String scenario, long seed, String build) implements SweepMessage {}

    /** The result of an {@link Assignment}. */
    record Finished(int queue, long number, RunResult result) implements SweepMessage, TrialProducer.Command {}
}
