package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Shell;
import io.ringsim.experiment.VariantFolder;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.RunFolder;
import io.ringsim.scenario.file.ScenarioLock;
import io.ringsim.scenario.log.RunListener;
import io.ringsim.scenario.log.RunResult;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Runs one seed of a variant and writes its run folder below {@code out}. */
record RecordingRunner(Shell shell, Path out, BooleanSupplier isInterrupted) {
    /** Blocks until the run has ended. No other run may be in progress if the scenario has hosts; see {@link HostLogCollector}. */
    RunResult run(VariantFolder variant, long seed, RunListener listener) {
        var scenario = variant.scenario().withProfileFor(seed);
        try (var folder = open(variant, seed);
                var logs = new HostLogCollector(folder)) {
            var result =
                    shell.runner().get().run(scenario, seed, new CompositeRunListener(List.of(folder, logs, listener)));
            KeyExplanations.save(shell, scenario, result, folder, isInterrupted);
            folder.finish(result);
            return result;
        }
    }

    /**
     * Runs a seed again to record its events, unless it has a run folder. After an interrupt nothing runs again, so
     * that the user does not have to wait; an interrupted run is saved without events.
     */
    void save(VariantFolder variant, RunResult result) {
        if (variant.holds(result)) {
            FolderFiles.pointLatest(out, variant.run(result.seed()));
        } else if (result.isPartial()) {
            try (var folder = open(variant, result.seed())) {
                folder.finish(result);
            }
        } else if (!isInterrupted.getAsBoolean()) {
            run(variant, result.seed(), RunListener.until(isInterrupted));
        }
    }

    private RunFolder open(VariantFolder variant, long seed) {
        return RunFolder.open(
                out, variant.run(seed), variant.scenario().name(), seed, ScenarioLock.text(variant.scenario(), seed));
    }
}
