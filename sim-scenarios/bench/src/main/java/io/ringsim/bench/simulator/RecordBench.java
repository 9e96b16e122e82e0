package io.ringsim.bench.simulator;

import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchFolder;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.bench.harness.TimeBudget;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.report.RunFolder;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Scenario;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Measures the overhead of recording a run for its report, by running the same scenarios with a run folder and without
 * a listener.
 */
public record RecordBench(TimeBudget budget) implements Bench {
    private static final List<String> SUITES = List.of("bootstrap", "bootstrap-with-rows", "chaos");
    private static final int SEED = 1;
    private static final int WARMUP_ROUNDS = BenchScale.of(20, 0);

    /** Many short rounds, so that an occasional JIT compilation that outlasts a run does not determine the result. */
    private static final int ROUNDS = BenchScale.of(81, 1);

    @Override
    public String name() {
        return "record";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        budget.divideAmong(SUITES.size());
        var results = new ArrayList<BenchResult>();
        for (String suite : SUITES.subList(0, BenchScale.of(SUITES.size(), 1))) {
            progress.accept("running " + suite + " alternately with and without recording");
            results.add(measure(suite));
        }
        return results;
    }

    /** Measures wall-clock time, because garbage collection and disk I/O are part of the overhead. */
    private BenchResult measure(String suite) {
        var scenario = read(suite);
        var measured = Alternation.of(
                budget,
                WARMUP_ROUNDS,
                ROUNDS,
                Alternation.Timer.WALL,
                () -> prepareRecordedRun(scenario),
                () -> prepareSilentRun(scenario));
        return BenchResult.ofRate(suite + "/silent", "runs/s", measured, "the same run without recording");
    }

    private static Alternation.Work prepareSilentRun(Scenario scenario) {
        return () -> {
            new RingRunner().run(scenario, SEED, RunListener.SILENT);
            return 1;
        };
    }

    private static Alternation.Work prepareRecordedRun(Scenario scenario) {
        var output = BenchFolder.create("record");
        return new Alternation.Work() {
            @Override
            public long run() {
                try (var folder = RunFolder.open(output.path(), scenario.name(), SEED, "")) {
                    folder.finish(new RingRunner().run(scenario, SEED, folder));
                }
                return 1;
            }

            @Override
            public void finish() {
                output.close();
            }
        };
    }

    private static Scenario read(String suite) {
        String file = "/suites/" + suite + ".yaml";
        try (InputStream text = RecordBench.class.getResourceAsStream(file)) {
            if (text == null) {
                throw new IllegalStateException(file + " is missing from the jar");
            }
            var source = Source.of(suite + ".yaml", new String(text.readAllBytes(), StandardCharsets.UTF_8));
            return ScenarioReader.read(source, Path.of("."), List.of(), new Problems());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
