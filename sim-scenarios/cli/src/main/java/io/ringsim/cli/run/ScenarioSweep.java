package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.ResultStore;
import io.ringsim.experiment.VariantFolder;
import io.ringsim.experiment.VariantResult;
import io.ringsim.file.ScenarioWriter;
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
    private final List<Member> members = new ArrayList<>();
    private final IdentityHashMap<Scenario, Member> memberOf = new IdentityHashMap<>();
    private final List<Run> runs = new ArrayList<>();

    /** Hosts share one logger, so a run that records their logs excludes all other runs. */
    private final ReadWriteLock logger = new ReentrantReadWriteLock();

    private final AtomicInteger errorCode = new AtomicInteger(ExitCode.OK);

    /** A variant, and the results that it has so far. */
    private static final class Member {
        final VariantFolder folder;
        final ResultStore store;
        final SortedSet<Long> finished = new TreeSet<>();

        /** The results that arrived after an interrupt. They may be partial, so they are reported but never saved for reuse. */
        final Map<Long, RunResult> interrupted = new TreeMap<>();

        Member(VariantFolder folder, String build) {
            this.folder = folder;
            store = new ResultStore(folder, build);
        }

        RunResult result(long seed) {
            var partial = interrupted.get(seed);
            return partial != null ? partial : store.get(seed);
        }

        VariantResult results() {
            return new VariantResult(folder, List.copyOf(finished), this::result);
        }

        boolean isComplete() {
            return finished.size() == folder.seeds().count() && interrupted.isEmpty();
        }
    }

    private record Run(Member member, long seed) {
        boolean isFinished() {
            return member.finished.contains(seed);
        }
    }

    ScenarioSweep(RecordingRunner recorder, SweepOptions options, List<ScenarioOptions.Loaded> files, boolean isSuite) {
        this.shell = recorder.shell();
        this.recorder = recorder;
        this.options = options;
        this.isSuite = isSuite;
        String build = ResultStore.build();
        for (var file : files) {
            var variants = file.variants().stream()
                    .map(variant -> new Member(variant, build))
                    .toList();
            members.addAll(variants);
            file.experiment().seedRange().stream()
                    .forEach(seed -> variants.forEach(member -> runs.add(new Run(member, seed))));
        }
        members.forEach(member -> memberOf.put(member.folder.scenario(), member));
    }

    /**
     * Runs the sweep and blocks until it ends.
     *
     * @param workers offers the trials to remote workers
     * @param ended receives each variant as soon as all its seeds have a result; calls are never concurrent
     */
    List<VariantResult> run(ProgressStyle style, Consumer<TrialQueue> workers, Consumer<VariantResult> ended) {
        boolean isIdentified = members.stream().allMatch(this::readsBack);
        var executor = new TrialExecutor(() -> this::runLocally, options.jobs(), recorder.isInterrupted())
                .sharedWith(isIdentified ? workers : queue -> {});
        log(describe(executor.jobs()));
        int count = options.isFresh || !isIdentified ? runs.size() : resume();
        members.forEach(this::removeEarlierRuns);
        members.stream()
                .filter(member -> isSuite && member.isComplete())
                .forEach(member -> ended.accept(member.results()));
        var pending =
                runs.stream().limit(count).filter(run -> !run.isFinished()).toList();
        try (var progress = new SweepProgress(shell, style, name(), pending.size())) {
            int last = (int) executor.stream(
                    number -> trial(pending.get((int) number)),
                    pending.size(),
                    (number, result) -> endsSweep(result),
                    (number, result) -> onResult(pending.get(number.intValue()), result, progress, ended));
            if (last >= 0) {
                discardAfterFailure(pending.get(last));
            }
        }
        var results = members.stream().map(Member::results).toList();
        saveFolders(results);
        if (executor.isInterrupted()) {
            log("interrupted; to resume, run the same command again" + (options.isFresh ? " without --fresh" : ""));
        }
        return results;
    }

    private boolean readsBack(Member member) {
        boolean isEqual = ScenarioWriter.readsBack(member.folder.scenario());
        if (!isEqual) {
            log("RingSim writes " + member.folder.label() + " as another scenario, which is a bug; please report it."
                    + " This sweep uses neither workers nor saved results");
        }
        return isEqual;
    }

    int variants() {
        return members.size();
    }

    /** Returns the exit code for the exceptions that runs have thrown, or 0 if none has. */
    int errorCode() {
        return errorCode.get();
    }

    /** Marks the runs with a saved result as finished. Returns the number of runs up to the end of the sweep. */
    private int resume() {
        int reused = 0;
        int outdated = 0;
        int damaged = 0;
        int count = 0;
        for (boolean hasEnded = false; count < runs.size() && !hasEnded; count++) {
            var run = runs.get(count);
            if (!run.member().store.hasFile(run.seed())) {
                continue;
            }
            var saved = run.member().store.find(run.seed());
            if (saved.isEmpty() && run.member().store.isOutdated(run.seed())) {
                outdated++;
            } else if (saved.isEmpty()) {
                damaged++;
            } else if (!saved.get().isPartial() && !lacksFolder(run.member(), saved.get())) {
                run.member().finished.add(run.seed());
                reused++;
                hasEnded = endsSweep(saved.get());
            }
        }
        if (reused > 0) {
            log("reusing " + reused + " of " + count + " results from an earlier sweep; --fresh runs them again");
        }
        if (outdated > 0) {
            log("not reusing " + Amounts.count(outdated, "result")
                    + " from an earlier sweep: the scenario, a plug-in or the build has changed");
        }
        if (damaged > 0) {
            log("not reusing " + Amounts.count(damaged, "result") + ": the saved file is damaged");
        }
        return count;
    }

    /** Keeps only the folders of reused results. A sweep of a lock file removes nothing, because its input is in such a folder. */
    private void removeEarlierRuns(Member member) {
        if (!member.folder.file().endsWith("scenario.lock.yaml")) {
            var reused = member.finished.stream().map(member.folder::run).collect(Collectors.toSet());
            FolderFiles.removeRuns(member.folder.path(), reused::contains);
        }
    }

    /** Runs a seed, and records it if it is kept. */
    private RunResult runLocally(Scenario scenario, long seed, RunListener listener) {
        var member = Objects.requireNonNull(memberOf.get(scenario));
        boolean isKept = isKept(member, seed);
        var lock = isKept && scenario.membership().writesLogs() ? logger.writeLock() : logger.readLock();
        lock.lock();
        try {
            return isKept
                    ? recorder.run(member.folder, seed, listener)
                    : shell.runner().get().run(scenario, seed, listener);
        } catch (RuntimeException | AssertionError | StackOverflowError | LinkageError thrown) {
            return onError(scenario, seed, thrown);
        } finally {
            lock.unlock();
        }
    }

    private RunResult onError(Scenario scenario, long seed, Throwable thrown) {
        int code = RecordingRunner.inputError(thrown).isPresent() ? ExitCode.BAD_INPUT : ExitCode.BUG;
        errorCode.accumulateAndGet(code, Math::max);
        return RecordingRunner.errorResult(scenario, seed, thrown);
    }

    private void onResult(Run run, RunResult result, SweepProgress progress, Consumer<VariantResult> ended) {
        var member = run.member();
        if (recorder.isInterrupted().getAsBoolean()) {
            member.interrupted.put(run.seed(), result);
        } else {
            member.store.save(result);
        }
        member.finished.add(run.seed());
        if (isSuite && member.isComplete()) {
            progress.erase();
            ended.accept(member.results());
            progress.onResult(Optional.empty(), result);
        } else {
            String label = (isSuite ? member.folder.name() + ", seed " : "seed ") + run.seed();
            progress.onResult(Optional.of(member.folder.variant().label(label)), result);
        }
    }

    /** Discards the results of a file that follow the failure at which the sweep stopped, because they depend on {@code --jobs}. */
    private void discardAfterFailure(Run last) {
        if (last.isFinished() && endsSweep(last.member().result(last.seed()))) {
            runs.stream()
                    .skip(runs.indexOf(last) + 1L)
                    .filter(run -> run.member()
                            .folder
                            .file()
                            .equals(last.member().folder.file()))
                    .forEach(run -> run.member().finished.remove(run.seed()));
        }
    }

    private void saveFolders(List<VariantResult> results) {
        runs.stream()
                .filter(run -> run.isFinished()
                        && isKept(run.member(), run.seed())
                        && !recorder.isInterrupted().getAsBoolean())
                .filter(run -> lacksFolder(run.member(), run.member().result(run.seed())))
                .forEach(run -> save(run.member().folder, run.member().result(run.seed())));
        var saved = new HashMap<String, Integer>();
        for (var variant : results) {
            for (var group : variant.totals().failures()) {
                if (saved.merge(variant.folder().file(), 1, Integer::sum) <= MAX_SAVED_FAILURES) {
                    save(variant.folder(), group.first());
                }
            }
        }
    }

    private void save(VariantFolder variant, RunResult result) {
        try {
            recorder.save(variant, result);
        } catch (RuntimeException thrown) {
            log("cannot write " + variant.run(result.seed()) + ": "
                    + onError(variant.scenario(), result.seed(), thrown).reason());
        }
    }

    private boolean endsSweep(RunResult result) {
        return options.stopsAtFirst && result.outcome() == RunResult.Verdict.FAILED;
    }

    private boolean isKept(Member member, long seed) {
        return seed - member.folder.seeds().first() < options.keptSeeds(member.folder.scenario(), members.size());
    }

    private boolean lacksFolder(Member member, RunResult result) {
        return options.repeatsKeptSeeds() && isKept(member, result.seed()) && !member.folder.holds(result);
    }

    private static Trial trial(Run run) {
        return new Trial(run.member().folder.scenario(), run.seed());
    }

    private String describe(int jobs) {
        if (isSuite) {
            return Amounts.count(members.size(), "scenario") + ", " + Amounts.count(runs.size(), "run") + ", " + jobs
                    + " in parallel";
        }
        var first = members.get(0).folder;
        var seeds = first.seeds();
        return (members.size() > 1 ? members.size() + " variants, " : "")
                + (seeds.count() == 1 ? "seed " + seeds.first() : "seeds " + seeds.first() + ".." + seeds.last()) + ", "
                + jobs + " in parallel, " + (first.scenario().profiles().size() == 1 ? "profile " : "profile by seed: ")
                + members.stream()
                        .flatMap(member -> member.folder.scenario().profiles().stream())
                        .map(Profile::toString)
                        .distinct()
                        .collect(Collectors.joining(", "));
    }

    private String name() {
        return isSuite ? "suite" : members.get(0).folder.name();
    }

    private void log(String message) {
        shell.printErr(name() + ": " + message);
    }
}
