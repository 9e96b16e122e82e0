package io.ringsim.run;

import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.scenario.Scenario;

/** Runs a scenario in a new simulation, on the calling thread. */
public interface ScenarioRunner {
    /**
     * Runs the scenario until all steps are done and the ring has settled, an invariant is violated, or a limit is
     * reached.
     *
     * @param scenario the scenario; missing tokens and random steps are generated from the seed
     */
    RunResult run(Scenario scenario, long seed, RunListener listener);
}
