package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Shell;
import io.ringsim.experiment.VariantFolder;
import io.ringsim.file.ScenarioLock;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.plugin.PluginException;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.RunFolder;
import io.ringsim.report.RunFolderException;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ConfigurationGenerator;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs one seed of a variant and writes its run folder below {@code out}. */
record RecordingRunner(Shell shell, Path out, BooleanSupplier isInterrupted) {
    /**
     * Runs a seed, writes its run folder, and returns the result. Blocks until the run has ended. No other run may be
     * in progress if the scenario simulates hosts; see {@link HostLogCollector}.
     */
    RunResult run(VariantFolder variant, long seed, RunListener listener) {
        var scenario = ConfigurationGenerator.generate(variant.scenario(), seed);
        try (var folder = open(variant.scenario(), variant.runFolder(seed), seed)) {
            folder.saveVariant(variant.variant().values());
            return runInto(folder, scenario, seed, listener, result -> {
                KeyExplanations.maybeSave(shell, scenario, result, folder, isInterrupted);
                folder.finish(variant.withInputWarnings(result));
            });
        }
    }

    /** Runs a seed, records it in an open folder, and calls {@code onEnd}. Finishes the folder only after an exception. */
    RunResult runInto(RunFolder folder, Scenario scenario, long seed, RunListener listener, Consumer<RunResult> onEnd) {
        try (var logs = new HostLogCollector(folder)) {
            try {
                var result = shell.runner()
                        .get()
                        .run(scenario, seed, new CompositeRunListener(List.of(folder, logs, listener)));
                onEnd.accept(result);
                return result;
            } catch (RuntimeException | AssertionError | StackOverflowError | LinkageError thrown) {
                folder.finish(errorResult(scenario, seed, thrown));
                throw thrown;
            }
        }
    }

    /**
     * Provides the run folder for a result. If the folder exists, the link {@code latest} is pointed at it. The folder
     * of an interrupted run is written without events. Any other seed runs again to record its events, except after an
     * interrupt, so that the user does not have to wait.
     */
    void ensureRunFolder(VariantFolder variant, RunResult result) {
        if (variant.hasReportOf(result)) {
            FolderFiles.pointLatest(out, variant.runFolder(result.seed()));
        } else if (result.isPartial()) {
            try (var folder = open(variant.scenario(), variant.runFolder(result.seed()), result.seed())) {
                folder.saveVariant(variant.variant().values());
                folder.finish(result);
            }
        } else if (!isInterrupted.getAsBoolean()) {
            run(variant, result.seed(), RunListener.stoppingWhen(isInterrupted));
        }
    }

    /**
     * Returns the result of a run that has thrown an exception. Rethrows the exception if it is caused by a lack of
     * memory or by an unusable run folder, because such a problem affects all runs.
     */
    static RunResult errorResult(Scenario scenario, long seed, Throwable thrown) {
        if (thrown instanceof RuntimeException failure && affectsAllRuns(failure)) {
            throw failure;
        }
        return RunResult.error(scenario.name(), seed, inputError(thrown).orElse("internal error: " + thrown), thrown);
    }

    private static boolean affectsAllRuns(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof OutOfMemoryError || cause instanceof RunFolderException);
    }

    /** Returns the message of an exception that the scenario or a plug-in has caused, or empty for a bug in RingSim. */
    static Optional<String> inputError(Throwable thrown) {
        return thrown instanceof BadInputException bad
                ? Optional.of(bad.problems().get(0).headline())
                : PluginException.findInCauses(thrown).map(Throwable::getMessage);
    }

    RunFolder open(Scenario scenario, Path path, long seed) {
        return RunFolder.open(out, path, scenario.name(), seed, ScenarioLock.textBeforeAllocation(scenario, seed));
    }
}
