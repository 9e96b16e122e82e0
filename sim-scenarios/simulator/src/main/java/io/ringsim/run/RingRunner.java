package io.ringsim.run;

import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.node.Subsystems;
import io.ringsim.runtime.RealWorld;
import io.ringsim.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;

/** Runs scenarios on simulated rings. */
public final class RingRunner implements ScenarioRunner {
    private final UnaryOperator<Subsystems> subsystems;

    public RingRunner() {
        this(UnaryOperator.identity());
    }

    /**
     * Creates a runner whose nodes use modified subsystems, for example to test that a deliberate bug is detected.
     *
     * @param subsystems maps the default subsystems to the ones to use
     */
    public RingRunner(UnaryOperator<Subsystems> subsystems) {
        this.subsystems = subsystems;
    }

    @Override
    @RealWorld("wall-clock time is only reported; the simulation never reads it")
    public RunResult run(Scenario scenario, long seed, RunListener listener) {
        long startNanos = System.nanoTime();
        return runUntimed(scenario, seed, listener).withWallTime(Duration.ofNanos(System.nanoTime() - startNanos));
    }

    private RunResult runUntimed(Scenario scenario, long seed, RunListener listener) {
        RingRun run;
        try {
            run = new RingRun(scenario, seed, listener, subsystems);
        } catch (CancellationException cancelled) {
            return RunResult.undecided(
                    scenario.name(), seed, "interrupted during the set-up", Duration.ZERO, List.of());
        }
        RunResult result;
        try (run) {
            result = run.run();
        }
        return run.resultAfterClose(result);
    }
}
