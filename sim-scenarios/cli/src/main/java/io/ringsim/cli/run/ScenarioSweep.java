package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.ResultStore;
import io.ringsim.experiment.VariantFolder;
import io.ringsim.experiment.VariantResult;
import io.ringsim.host.Profile;
import io.ringsim.runtime.SeedRange;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.file.Experiment;
import io.ringsim.scenario.log.RunListener;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.sweep.Trial;
import io.ringsim.sweep.TrialExecutor;
import io.ringsim.sweep.TrialQueue;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;
import java.util.stream.IntStream;

/**
 * Runs every variant of one file with every seed, except for the runs whose result an earlier sweep saved.
 *
 * <p>Runs are numbered seed by seed, so an interrupted sweep has about the same seeds for all variants.
 */
final class ScenarioSweep {
    /** The maximum number of distinct failures whose first seed is run again to write its run folder. */
    private static final int MAX_SAVED_FAILURES = 10;

    private final Shell shell;
    private final RecordingRunner recorder;
    private final SweepOptions options;
    private final Experiment experiment;
    private final List<VariantFolder> variants;
    private final List<ResultStore> stores;
    private final IdentityHashMap<Scenario, VariantFolder> variantOf = new IdentityHashMap<>();
    private final SeedRange seeds;
    private final BitSet finished = new BitSet();

    /** The results that arrived after an interrupt. They may be partial, so they are reported but never saved for reuse. */
    private final Map<Integer, RunResult> interrupted = new TreeMap<>();

    ScenarioSweep(RecordingRunner recorder, SweepOptions options, ScenarioOptions.Loaded file, String build) {
        this.shell = recorder.shell();
        this.recorder = recorder;
        this.options = options;
        experiment = file.experiment();
        variants = file.variants();
        seeds = experiment.seedRange();
        stores = variants.stream()
                .map(variant -> new ResultStore(variant, build))
                .toList();
        variants.forEach(variant -> variantOf.put(variant.scenario(), variant));
    }

    /**
     * Runs the sweep and blocks until it ends.
     *
     * @param workers offers the trials to remote workers
     */
    List<VariantResult> run(ProgressStyle style, Consumer<TrialQueue> workers) {
        var executor =
                new TrialExecutor(() -> this::runLocally, options.jobs(), recorder.isInterrupted()).sharedWith(workers);
        log((variants.size() > 1 ? variants.size() + " variants, " : "")
                + (seeds.count() == 1 ? "seed " + seeds.first() : "seeds " + seeds.first() + ".." + seeds.last()) + ", "
                + executor.jobs() + " in parallel, " + profiles());
        int count = options.isFresh ? (int) experiment.runs() : resume();
        int[] pending =
                IntStream.range(0, count).filter(run -> !finished.get(run)).toArray();
        try (var progress = new SweepProgress(shell, style, variants.get(0).name(), pending.length, executor.jobs())) {
            int last = (int) executor.stream(
                    trial -> trial(pending[(int) trial]),
                    pending.length,
                    (trial, result) -> endsSweep(result),
                    (trial, result) -> onResult(pending[trial.intValue()], result, progress));
            if (last >= 0 && finished.get(pending[last]) && endsSweep(result(pending[last]))) {
                finished.clear(pending[last] + 1, count);
            }
        }
        var results = IntStream.range(0, variants.size())
                .mapToObj(this::resultOfVariant)
                .toList();
        saveFolders(results);
        if (executor.isInterrupted()) {
            log("interrupted; to resume, run the same command again" + (options.isFresh ? " without --fresh" : ""));
        }
        return results;
    }

    /** Marks the runs with a saved result as finished. Returns the number of runs up to the end of the sweep. */
    private int resume() {
        int outdated = 0;
        int run = 0;
        for (boolean hasEnded = false; run < experiment.runs() && !hasEnded; run++) {
            if (!store(run).hasFile(seed(run))) {
                continue;
            }
            var saved = store(run).find(seed(run));
            if (saved.isEmpty()) {
                outdated++;
            } else if (!lacksFolder(run, saved.get()) || experiment.first().hasHosts()) {
                finished.set(run);
                hasEnded = endsSweep(saved.get());
            }
        }
        if (!finished.isEmpty()) {
            log("reusing " + finished.cardinality() + " of " + run
                    + " results from an earlier sweep; --fresh runs them again");
        }
        if (outdated > 0) {
            log("not reusing " + Amounts.count(outdated, "result")
                    + ": the scenario, a plug-in or the build has changed, or the file is damaged");
        }
        return run;
    }

    /** Records kept seeds as they run. Hosts share one logger, so their runs are recorded afterwards, one at a time. */
    private RunResult runLocally(Scenario scenario, long seed, RunListener listener) {
        return isKept(seed) && !scenario.hasHosts()
                ? recorder.run(Objects.requireNonNull(variantOf.get(scenario)), seed, listener)
                : shell.runner().get().run(scenario, seed, listener);
    }

    private void onResult(int run, RunResult result, SweepProgress progress) {
        if (recorder.isInterrupted().getAsBoolean()) {
            interrupted.put(run, result);
        } else {
            store(run).save(result);
        }
        finished.set(run);
        progress.onResult(variant(run).variant(), result);
    }

    private void saveFolders(List<VariantResult> results) {
        finished.stream()
                .takeWhile(run -> isKept(seed(run)) && !recorder.isInterrupted().getAsBoolean())
                .filter(run -> lacksFolder(run, result(run)))
                .forEach(run -> recorder.save(variant(run), result(run)));
        results.stream()
                .flatMap(variant ->
                        variant.totals().failures().stream().map(group -> Map.entry(variant.folder(), group.first())))
                .limit(MAX_SAVED_FAILURES)
                .forEach(failure -> recorder.save(failure.getKey(), failure.getValue()));
    }

    private VariantResult resultOfVariant(int index) {
        LongToIntFunction run = seed -> (int) (seed - seeds.first()) * variants.size() + index;
        var done = seeds.stream()
                .filter(seed -> finished.get(run.applyAsInt(seed)))
                .boxed()
                .toList();
        return new VariantResult(variants.get(index), done, seed -> result(run.applyAsInt(seed)));
    }

    private RunResult result(int run) {
        var partial = interrupted.get(run);
        return partial != null ? partial : store(run).get(seed(run));
    }

    private boolean endsSweep(RunResult result) {
        return options.stopsAtFirst && result.outcome() == RunResult.Verdict.FAILED;
    }

    private boolean isKept(long seed) {
        return seed - seeds.first() < options.keptSeeds(experiment);
    }

    private boolean lacksFolder(int run, RunResult result) {
        return options.repeatsKeptSeeds() && isKept(seed(run)) && !variant(run).holds(result);
    }

    private Trial trial(int run) {
        return new Trial(variant(run).scenario(), seed(run));
    }

    private VariantFolder variant(int run) {
        return variants.get(run % variants.size());
    }

    private ResultStore store(int run) {
        return stores.get(run % variants.size());
    }

    private long seed(int run) {
        return seeds.first() + run / variants.size();
    }

    private String profiles() {
        var names = variants.stream()
                .flatMap(variant -> variant.scenario().profiles().stream())
                .map(Profile::toString)
                .distinct()
                .toList();
        return (experiment.first().profiles().size() == 1 ? "profile " : "profile by seed: ")
                + String.join(", ", names);
    }

    private void log(String message) {
        shell.printErr(variants.get(0).name() + ": " + message);
    }
}
