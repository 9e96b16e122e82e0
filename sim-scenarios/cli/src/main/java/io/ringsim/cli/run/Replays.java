package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.report.RunFolder;
import io.ringsim.report.StoredRun;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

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
     * Blocks until the replay has ended, and warns if it differs from the stored run.
     *
     * @param run the run folder, as the user wrote it
     * @return false if the user interrupted the replay
     */
    static boolean observe(Shell shell, String run, StoredRun stored, Scenario scenario, RunListener view) {
        var replay = run(shell, ProgressStyle.auto(shell.terminal()), stored, scenario, view);
        if (replay.isEmpty()) {
            return false;
        }
        if (!stored.isPartial()
                && !replay.get().traceHash().equals(stored.result().traceHash())) {
            shell.printErr("This output is from a replay that differs from the stored run. To see where, run:"
                    + " ringsim replay " + ShellWord.quote(run) + StoredRun.pluginOptions());
        }
        return true;
    }
}
