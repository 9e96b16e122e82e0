package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.report.Checkpoints;
import io.ringsim.report.RunFolder;
import io.ringsim.report.StoredRun;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads a stored run, and replays it for a view that needs more than the run folder holds. */
final class Replays {
    private Replays() {}

    /** Reads the run folder that the parameter RUN names. */
    static StoredRun read(String run) {
        return RunFolder.read(Arguments.read("RUN", run, Path::of));
    }

    /** Runs the seed of a stored run again, and blocks until it ends. Returns empty if the user interrupted it. */
    static Optional<RunResult> run(
            Shell shell, ProgressStyle style, StoredRun stored, Scenario scenario, RunListener view) {
        try (var interrupt = Interrupt.watch();
                var line = new ProgressLine(shell, style, scenario, interrupt)) {
            var listener = new CompositeRunListener(List.of(view, line));
            var replayed = shell.runner().get().run(scenario, stored.result().seed(), listener);
            return interrupt.isRequested() ? Optional.empty() : Optional.of(replayed);
        }
    }

    /**
     * Blocks until the replay has ended, and prints an error if it differs from the stored run.
     *
     * @return the exit code; unless it is 0, the view has not seen the stored run, and must not be printed
     */
    static int observe(Shell shell, StoredRun stored, Scenario scenario, RunListener view) {
        return run(shell, ProgressStyle.auto(shell.terminal()), stored, scenario, view)
                .map(replay -> stored.isPartial() ? ExitCode.OK : verify(shell, stored, replay))
                .orElse(ExitCode.INTERRUPTED);
    }

    /**
     * Like {@link #observe}, but stops the replay soon after the view is complete. A run that was interrupted, or has no
     * checkpoints, is replayed to its end.
     *
     * @param isComplete whether the rest of the run, from the given virtual time, cannot change the view
     */
    static int observeUntil(
            Shell shell, StoredRun stored, Scenario scenario, RunListener view, Predicate<Duration> isComplete) {
        var checkpoints = Checkpoints.of(stored);
        if (checkpoints.isEmpty() || stored.isPartial()) {
            return observe(shell, stored, scenario, view);
        }
        var stop = new EarlyStop(checkpoints.get(), isComplete);
        var listener = new CompositeRunListener(List.of(view, stop));
        var replay = run(shell, ProgressStyle.auto(shell.terminal()), stored, scenario, listener);
        if (replay.isEmpty()) {
            return ExitCode.INTERRUPTED;
        }
        if (stop.difference().isPresent()) {
            shell.printErr(stop.difference().get());
            return reportDifference(shell, stored);
        }
        return stop.hasStopped() ? ExitCode.OK : verify(shell, stored, replay.get());
    }

    /** Returns the exit code of a replay, and prints an error if it differs from the stored run. */
    static int verify(Shell shell, StoredRun stored, RunResult replay) {
        if (replay.traceHash().equals(stored.result().traceHash())) {
            return ExitCode.OK;
        }
        shell.printErr(KeyExplanations.describeDifference(stored.result(), replay));
        return reportDifference(shell, stored);
    }

    /** Prints why the same scenario and seed can give another run, and returns the exit code. */
    static int reportDifference(Shell shell, StoredRun stored) {
        shell.printErr(
                "A seed repeats a run only with an unchanged scenario.lock.yaml and the same build of RingSim, and builds can share a version number."
                        + " Use the build that stored the run, or run it again: " + stored.replayCommand());
        return ExitCode.NOT_DETERMINISTIC;
    }
}
