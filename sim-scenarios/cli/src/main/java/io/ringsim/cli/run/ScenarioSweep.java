package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.ResultStore;
import io.ringsim.experiment.VariantFolder;
import io.ringsim.experiment.VariantResult;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.file.Variant;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.host.setting.Profile;
import io.ringsim.report.FolderFiles;
import io.ringsim.scenario.Scenario;
import io.ringsim.sweep.Trial;
import io.ringsim.sweep.TrialExecutor;
import io.ringsim.sweep.TrialQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs every variant of every file with every seed on one pool, except for the runs whose result an earlier sweep saved.
 *
 * <p>Runs are numbered file by file, and within a file seed by seed, so an interrupted sweep has about the same seeds for
 * all variants of a file.
 */
final class ScenarioSweep {
    /** The maximum number of distinct failures of a file whose first seed is run again to write its run folder. */
    private static final int MAX_SAVED_FAILURES = 10;

    private final Shell shell;
    private final RecordingRunner recorder;
    private final SweepOptions options;
    private final boolean isSuite;
    private final List<VariantState> states = new ArrayList<>();
    private final IdentityHashMap<Scenario, VariantState> stateByScenario = new IdentityHashMap<>();
    private final List<Run> runs = new ArrayList<>();

    /** Hosts share one logger, so a run that records their logs excludes all other runs. */
    private final ReadWriteLock loggerLock = new ReentrantReadWriteLock();

    private final AtomicInteger errorCode = new AtomicInteger(ExitCode.OK);

    /** A variant, and the results that it has so far. */
    private static final class VariantState {
        final VariantFolder folder;
        final ResultStore store;
        final SortedSet<Long> finishedSeeds = new TreeSet<>();

        /** The results that arrived after an interrupt. They may be partial, so they are reported but never saved for reuse. */
        final Map<Long, RunResult> resultsAfterInterrupt = new TreeMap<>();

        VariantState(VariantFolder folder, String buildFingerprint) {
            this.folder = folder;
            store = new ResultStore(folder, buildFingerprint);
        }

        RunResult result(long seed) {
            var partial = resultsAfterInterrupt.get(seed);
            return partial != null ? partial : store.get(seed);
        }

        VariantResult results() {
            return new VariantResult(folder, List.copyOf(finishedSeeds), this::result);
        }

        boolean isComplete() {
            return finishedSeeds.size() == folder.seeds().count() && resultsAfterInterrupt.isEmpty();
        }
    }

    /** One seed of one variant. */
    private record Run(VariantState state, long seed) {
        boolean isFinished() {
            return state.finishedSeeds.contains(seed);
        }
    }

    ScenarioSweep(RecordingRunner recorder, SweepOptions options, List<ScenarioOptions.Loaded> files, boolean isSuite) {
        this.shell = recorder.shell();
        this.recorder = recorder;
        this.options = options;
        this.isSuite = isSuite;
        String buildFingerprint = ResultStore.buildFingerprint();
        for (var file : files) {
            var variants = file.variants().stream()
                    .map(variant -> new VariantState(variant, buildFingerprint))
                    .toList();
            states.addAll(variants);
            file.experiment().seedRange().stream().forEach(seed -> addRuns(variants, seed));
        }
        states.forEach(state -> stateByScenario.put(state.folder.scenario(), state));
    }

    private void addRuns(List<VariantState> variants, long seed) {
        variants.forEach(state -> runs.add(new Run(state, seed)));
    }

    /**
     * Runs the sweep and blocks until it ends.
     *
     * @param offerToWorkers offers the trials to remote workers
     * @param onVariantEnded receives each variant as soon as all its seeds have a result; calls are never concurrent
     */
    List<VariantResult> run(
            ProgressStyle style, Consumer<TrialQueue> offerToWorkers, Consumer<VariantResult> onVariantEnded) {
        boolean isSerializable = states.stream().allMatch(this::checkRoundTripOrWarn);
        var executor = new TrialExecutor(() -> this::runLocally, options.jobs(), recorder.isInterrupted())
                .withRemoteWorkers(isSerializable ? offerToWorkers : queue -> {});
        log(describeSweep(executor.jobs()));
        // The saved results are loaded first, because the folders of the reused runs must not be removed.
        int runCount = options.isFresh || !isSerializable ? runs.size() : reuseSavedResults();
        states.forEach(this::removeEarlierRuns);
        for (VariantState state : states) {
            if (isSuite && state.isComplete()) {
                onVariantEnded.accept(state.results());
            }
        }

        var pending =
                runs.stream().limit(runCount).filter(run -> !run.isFinished()).toList();
        try (var progress = new SweepProgress(shell, style, name(), pending.size())) {
            int lastIndex = (int) executor.stream(
                    number -> trial(pending.get((int) number)),
                    pending.size(),
                    (number, result) -> endsSweep(result),
                    (number, result) -> onResult(pending.get(number.intValue()), result, progress, onVariantEnded));
            if (lastIndex >= 0) {
                maybeDiscardAfterFailure(pending.get(lastIndex));
            }
            if (lastIndex < pending.size() - 1 && !options.stopsAtFirst && !executor.isInterrupted()) {
                progress.erase();
                log("a plug-in did not return, so the sweep stops before its last "
                        + Amounts.count(pending.size() - 1L - lastIndex, "run"));
            }
        }
        var results = states.stream().map(VariantState::results).toList();
        saveFolders(results);
        if (executor.isInterrupted()) {
            log("interrupted; to resume, run the same command again" + (options.isFresh ? " without --fresh" : ""));
        }
        return results;
    }

    /**
     * Returns whether the scenario is unchanged after it is written as YAML and read back, and prints a warning
     * otherwise. Remote workers and saved results both rely on the written form.
     */
    private boolean checkRoundTripOrWarn(VariantState state) {
        boolean isEqual = ScenarioWriter.readsBack(state.folder.scenario());
        if (!isEqual) {
            log("RingSim writes " + state.folder.label() + " as another scenario, which is a bug; please report it."
                    + " This sweep uses neither workers nor saved results");
        }
        return isEqual;
    }

    int variantCount() {
        return states.size();
    }

    /** Returns the exit code for the exceptions that runs have thrown, or 0 if none has. */
    int errorCode() {
        return errorCode.get();
    }

    /**
     * Marks the runs that have a usable saved result as finished, and reports how many results were reused.
     *
     * @return the number of runs that belong to the sweep. This is less than the total if a saved failure ends the
     *     sweep because of {@code --stop-at-first}.
     */
    private int reuseSavedResults() {
        int reusedCount = 0;
        int outdatedCount = 0;
        int damagedCount = 0;
        int runCount = 0;
        for (Run run : runs) {
            runCount++;
            if (!run.state().store.hasFile(run.seed())) {
                continue;
            }
            var savedResult = run.state().store.find(run.seed());
            if (savedResult.isEmpty() && run.state().store.isOutdated(run.seed())) {
                outdatedCount++;
            } else if (savedResult.isEmpty()) {
                damagedCount++;
            } else if (!savedResult.get().isPartial() && !lacksFolder(run.state(), savedResult.get())) {
                run.state().finishedSeeds.add(run.seed());
                reusedCount++;
                if (endsSweep(savedResult.get())) {
                    break;
                }
            }
        }
        if (reusedCount > 0) {
            log("reusing " + reusedCount + " of " + runCount
                    + " results from an earlier sweep; --fresh runs them again");
        }
        if (outdatedCount > 0) {
            log("not reusing " + Amounts.count(outdatedCount, "result")
                    + " from an earlier sweep: the scenario, a plug-in or the build has changed");
        }
        if (damagedCount > 0) {
            log("not reusing " + Amounts.count(damagedCount, "result") + ": the saved file is damaged");
        }
        return runCount;
    }

    /**
     * Deletes the run folders that earlier sweeps wrote for a variant, except the folders of reused results. Deletes
     * nothing if the input is a lock file, because that file is itself in a run folder.
     */
    private void removeEarlierRuns(VariantState state) {
        if (!state.folder.file().endsWith("scenario.lock.yaml")) {
            var reusedFolders =
                    state.finishedSeeds.stream().map(state.folder::runFolder).collect(Collectors.toSet());
            FolderFiles.removeRuns(state.folder.path(), reusedFolders::contains);
        }
    }

    /** Runs a seed in this process, and writes its run folder if {@link #isKept} selects the seed. */
    private RunResult runLocally(Scenario scenario, long seed, RunListener listener) {
        var state = Objects.requireNonNull(stateByScenario.get(scenario));
        boolean isKept = isKept(state, seed);
        var lock = isKept && scenario.membership().writesLogs() ? loggerLock.writeLock() : loggerLock.readLock();
        lock.lock();
        try {
            return isKept
                    ? recorder.run(state.folder, seed, listener)
                    : shell.runner().get().run(scenario, seed, listener);
        } catch (RuntimeException | AssertionError | StackOverflowError | LinkageError thrown) {
            return recordError(scenario, seed, thrown);
        } finally {
            lock.unlock();
        }
    }

    /** Raises the exit code of the sweep for an exception that a run has thrown, and returns the run's result. */
    private RunResult recordError(Scenario scenario, long seed, Throwable thrown) {
        int code = RecordingRunner.inputError(thrown).isPresent() ? ExitCode.BAD_INPUT : ExitCode.BUG;
        errorCode.accumulateAndGet(code, Math::max);
        return RecordingRunner.errorResult(scenario, seed, thrown);
    }

    private void onResult(Run run, RunResult result, SweepProgress progress, Consumer<VariantResult> onVariantEnded) {
        var state = run.state();
        if (recorder.isInterrupted().getAsBoolean()) {
            state.resultsAfterInterrupt.put(run.seed(), result);
        } else {
            state.store.save(result);
        }
        state.finishedSeeds.add(run.seed());
        if (isSuite && state.isComplete()) {
            progress.erase();
            onVariantEnded.accept(state.results());
            progress.onResult(Optional.empty(), result);
        } else {
            String label = (isSuite ? state.folder.name() + ", seed " : "seed ") + run.seed();
            progress.onResult(Optional.of(state.folder.variant().label(label)), result);
        }
    }

    /**
     * If the last run stopped the sweep with a failure, discards the results of the later runs of the same file. Which
     * of those runs have finished depends on {@code --jobs}, and the output must not.
     */
    private void maybeDiscardAfterFailure(Run last) {
        if (last.isFinished() && endsSweep(last.state().result(last.seed()))) {
            String file = last.state().folder.file();
            for (Run run : runs.subList(runs.indexOf(last) + 1, runs.size())) {
                if (run.state().folder.file().equals(file)) {
                    run.state().finishedSeeds.remove(run.seed());
                }
            }
        }
    }

    /** Writes the missing run folders of the kept seeds, and then those of the first seed of each distinct failure. */
    private void saveFolders(List<VariantResult> results) {
        for (Run run : runs) {
            boolean needsFolder = run.isFinished() && isKept(run.state(), run.seed());
            if (needsFolder && !recorder.isInterrupted().getAsBoolean()) {
                RunResult result = run.state().result(run.seed());
                if (lacksFolder(run.state(), result)) {
                    save(run.state().folder, result);
                }
            }
        }

        var failuresByFile = new HashMap<String, Integer>();
        for (var variant : results) {
            for (var group : variant.totals().failures()) {
                int failureCount = failuresByFile.merge(variant.folder().file(), 1, Integer::sum);
                if (failureCount <= MAX_SAVED_FAILURES) {
                    save(variant.folder(), group.first());
                }
            }
        }
    }

    private void save(VariantFolder variant, RunResult result) {
        try {
            recorder.ensureRunFolder(variant, result);
        } catch (RuntimeException thrown) {
            log("cannot write " + variant.runFolder(result.seed()) + ": "
                    + recordError(variant.scenario(), result.seed(), thrown).reason());
        }
    }

    /** A plug-in that hangs ends any sweep: each further run could wait for it again, and lose another thread to it. */
    private boolean endsSweep(RunResult result) {
        return result.hasHungPlugin() || (options.stopsAtFirst && result.outcome() == RunResult.Verdict.FAILED);
    }

    /** Returns whether the seed gets a run folder even if it passes; see {@code --keep}. */
    private boolean isKept(VariantState state, long seed) {
        if (Variant.isMessageTrial(state.folder.variant().values()) && !options.keepsExplicitly()) {
            return false;
        }
        return seed - state.folder.seeds().first() < options.keptSeeds(state.folder.scenario(), states.size());
    }

    /** Returns whether a seed must run again, because it should have a run folder and has none. */
    private boolean lacksFolder(VariantState state, RunResult result) {
        return options.repeatsKeptSeeds() && isKept(state, result.seed()) && !state.folder.hasReportOf(result);
    }

    private static Trial trial(Run run) {
        return new Trial(run.state().folder.scenario(), run.seed());
    }

    private String describeSweep(int jobs) {
        if (isSuite) {
            long scenarioCount = states.stream()
                    .filter(state ->
                            !Variant.isMessageTrial(state.folder.variant().values()))
                    .count();
            return Amounts.count(scenarioCount, "scenario") + ", " + Amounts.count(runs.size(), "run") + ", " + jobs
                    + " in parallel";
        }
        var first = states.get(0).folder;
        var seeds = first.seeds();
        String profiles = states.stream()
                .flatMap(state -> state.folder.scenario().profiles().stream())
                .map(Profile::toString)
                .distinct()
                .collect(Collectors.joining(", "));
        String seedRange =
                seeds.count() == 1 ? "seed " + seeds.first() : "seeds " + seeds.first() + ".." + seeds.last();
        String profileLabel = first.scenario().profiles().size() == 1 ? "profile " : "profile by seed: ";
        return (states.size() > 1 ? states.size() + " variants, " : "") + seedRange + ", " + jobs + " in parallel, "
                + profileLabel + profiles;
    }

    private String name() {
        return isSuite ? "suite" : states.get(0).folder.name();
    }

    private void log(String message) {
        shell.printErr(name() + ": " + message);
    }
}
