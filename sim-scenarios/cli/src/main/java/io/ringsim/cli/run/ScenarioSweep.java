package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.host.Profile;
import io.ringsim.report.RunFolder;
import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.SeedRange;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.file.ScenarioLock;
import io.ringsim.scenario.log.RunListener;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.scenario.log.RunResult.Verdict;
import io.ringsim.sweep.FailureGroup;
import io.ringsim.sweep.FailurePattern;
import io.ringsim.sweep.SweepResult;
import io.ringsim.sweep.Trial;
import io.ringsim.sweep.TrialExecutor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Runs a scenario for a range of seeds, prints progress, and saves one run for each distinct failure. */
@RealWorld("reports progress in wall-clock time")
final class ScenarioSweep {
    /** The maximum number of distinct failures whose first seed is run again to write its run folder. */
    private static final int MAX_SAVED_FAILURES = 10;

    private final Shell shell;
    private final ProgressStyle style;
    private final Path out;
    private final TrialExecutor worlds;
    private final Scenario scenario;
    private final SeedRange seeds;
    private final long startNanos = System.nanoTime();
    private final Set<FailurePattern> reportedFailures = new HashSet<>();
    private int done;

    ScenarioSweep(
            Shell shell, ProgressStyle style, Path out, TrialExecutor worlds, Scenario scenario, SeedRange seeds) {
        this.shell = shell;
        this.style = style;
        this.out = out;
        this.worlds = worlds;
        this.scenario = scenario;
        this.seeds = seeds;
    }

    /**
     * Runs the sweep and blocks until it ends.
     *
     * @param stopsAtFirst whether to skip the seeds after the first failing seed
     */
    SweepResult run(boolean stopsAtFirst) {
        shell.printErr(scenario.name() + ": seeds " + seeds.first() + ".." + seeds.last() + ", " + worlds.jobs()
                + " in parallel, " + profiles());
        var results = worlds.run(
                number -> new Trial(scenario, seeds.first() + number),
                seeds.count(),
                result -> stopsAtFirst && result.outcome() == Verdict.FAILED,
                this::onResult);
        var sweep = new SweepResult(scenario.name(), List.copyOf(results.values()));
        sweep.failures().stream()
                .limit(MAX_SAVED_FAILURES)
                .map(FailureGroup::first)
                .forEach(this::saveRun);
        return sweep;
    }

    private String profiles() {
        var names = scenario.profiles().stream().map(Profile::toString).toList();
        return (names.size() == 1 ? "profile " : "profile by seed: ") + String.join(", ", names);
    }

    /** Updates the progress display. Only the first run of each distinct failure is printed. */
    private void onResult(RunResult result) {
        done++;
        boolean isNew = result.outcome() != Verdict.PASSED && reportedFailures.add(FailurePattern.of(result));
        boolean isStep = done * 20L / seeds.count() != (done - 1) * 20L / seeds.count();
        if (style == ProgressStyle.NONE || (!isNew && !isStep && style == ProgressStyle.PLAIN)) {
            return;
        }
        String line = (style == ProgressStyle.BAR ? "\r" : "") + progress();
        if (isNew) {
            shell.printErr(line + "; seed " + result.seed() + ": " + result.reason());
        } else if (style == ProgressStyle.BAR) {
            shell.err().print(line + (done == seeds.count() ? "\n" : ""));
            shell.err().flush();
        } else {
            shell.printErr(line);
        }
    }

    private String progress() {
        double seconds = Math.max(1e-3, (System.nanoTime() - startNanos) / 1e9);
        long left = Math.round(seconds * 1e3 * (seeds.count() - done) / done);
        return scenario.name() + ": " + done * 100L / seeds.count() + "%, " + done + " of " + seeds.count() + " seeds, "
                + String.format(Locale.ROOT, "%.1f/s", done / seconds)
                + (left == 0 ? "" : ", " + Amounts.duration(Duration.ofMillis(left)) + " remaining");
    }

    /**
     * Runs the seed again to record its events. After an interrupt, saves only the result so that the user does not
     * have to wait.
     */
    private void saveRun(RunResult result) {
        long seed = result.seed();
        try (var folder = RunFolder.open(out, scenario.name(), seed, ScenarioLock.text(scenario, seed));
                var logs = new HostLogCollector(folder)) {
            boolean skipsRerun = worlds.isInterrupted();
            var listener = new CompositeRunListener(List.of(folder, logs, RunListener.until(worlds::isInterrupted)));
            var recorded = skipsRerun ? result : shell.runner().get().run(scenario, seed, listener);
            KeyExplanations.save(shell, scenario, recorded, folder, worlds::isInterrupted);
            folder.finish(recorded);
        }
    }
}
