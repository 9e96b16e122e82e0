package io.ringsim.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.RingTemplate;
import io.ringsim.file.ScenarioLock;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import io.ringsim.run.ScriptedRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Compares the run of a Java scenario with the run of its lock file. */
final class LockFiles {
    private static final long SEED = 7;

    private LockFiles() {}

    /** Runs the test and then its lock file, asserts that they have the same trace and verdict, and returns the test's result. */
    static RunResult assertReplays(RingTemplate template, Consumer<SimulatedRing> test) {
        RunResult result;
        String lock;
        try (var run =
                new ScriptedRun(template.read("test", new Problems()).firstScenario(), SEED, RunListener.SILENT)) {
            test.accept(run.ring());
            result = run.finish(Optional.empty());
            lock = ScenarioLock.text(run.scenario(), SEED);
        }

        var locked = ScenarioReader.read(Source.of("lock.yaml", lock), Path.of(""), List.of(), new Problems());
        var replayed = new RingRunner().run(locked, SEED, RunListener.SILENT);

        assertThat(replayed.traceHash()).as(lock).isEqualTo(result.traceHash());
        assertThat(replayed.outcome()).as(replayed.reason()).isEqualTo(result.outcome());
        return result;
    }
}
