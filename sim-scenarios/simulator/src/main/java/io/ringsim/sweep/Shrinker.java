package io.ringsim.sweep;

import io.ringsim.history.RunResult;
import io.ringsim.scenario.Limits;
import io.ringsim.scenario.Scenario;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Reduces a failing scenario to a smaller one that fails in the same way.
 *
 * <p>The search is greedy. A pass applies each {@link Reduction} in turn: it runs the {@linkplain ShrinkCandidates candidates},
 * continues with the first one that has the {@linkplain SameFailure same failure}, and repeats the reduction until none has.
 * One reduction can enable another, so the passes repeat until one changes nothing. The result is a local minimum, and does
 * not depend on the number of parallel runs.
 */
public final class Shrinker {
    /** A candidate may use this multiple of the virtual time and events of the original failure. */
    private static final int LIMIT_FACTOR = 3;

    /** The virtual time that a candidate may use in addition, so that it can finish even if the original failed early. */
    private static final Duration EXTRA_VIRTUAL_TIME = Duration.ofHours(1);

    /** The number of events that a candidate may use, however few the original failure needed. */
    private static final long EVENT_LIMIT_MIN = 100_000;

    /**
     * The state of the search.
     *
     * @param scenario the smallest failing scenario so far, which fails with its own seed
     * @param failure the result of that scenario's run
     * @param runs the number of finished runs
     * @param remainingRuns the maximum number of runs that are left for the current candidates
     * @param exclusionReasons why still smaller scenarios were not tried; empty until the search has ended
     */
    public record Progress(
            Scenario scenario, RunResult failure, long runs, long remainingRuns, List<String> exclusionReasons) {
        public Progress {
            exclusionReasons = List.copyOf(exclusionReasons);
        }
    }

    /** A receiver of progress reports. */
    @FunctionalInterface
    public interface Watcher {
        /** Called after each run of a candidate. Calls may come from any thread, but are never concurrent. */
        void onProgress(Progress progress);
    }

    private final TrialExecutor executor;
    private final Watcher watcher;
    private final SameFailure sameFailure;
    private final ShrinkCandidates candidateSelector;

    /** The upper bound of every candidate's limits, so that a candidate that hangs is stopped early. */
    private final Limits limitsMax;

    private Scenario smallestScenario;
    private RunResult smallestFailure;

    /** The number of finished runs, including the run of the original scenario. */
    private long runCount = 1;

    private Shrinker(TrialExecutor executor, Watcher watcher, Scenario scenario, RunResult failure) {
        this.executor = executor;
        this.watcher = watcher;
        this.sameFailure = new SameFailure(failure);
        this.candidateSelector = new ShrinkCandidates(sameFailure);
        this.limitsMax = Limits.DEFAULTS.withTimeAndEvents(
                failure.virtualTime().multipliedBy(LIMIT_FACTOR).plus(EXTRA_VIRTUAL_TIME),
                Math.max(EVENT_LIMIT_MIN, failure.events() * LIMIT_FACTOR));
        this.smallestScenario = scenario;
        this.smallestFailure = failure;
    }

    /**
     * Shrinks a scenario that fails with its own seed. Blocks until the search has ended or the executor is interrupted.
     *
     * @return the final state of the search, or empty if the scenario does not fail
     */
    public static Optional<Progress> shrink(Scenario scenario, TrialExecutor executor, Watcher watcher) {
        return reproduceFailure(scenario, executor)
                .map(failure -> new Shrinker(executor, watcher, scenario, failure).search());
    }

    /** Runs the scenario once, and returns the result if it fails. */
    private static Optional<RunResult> reproduceFailure(Scenario scenario, TrialExecutor executor) {
        var trial = new Trial(scenario, scenario.seed());
        return executor.run(any -> trial, /* count= */ 1, any -> true, any -> {}).values().stream()
                .filter(result -> result.outcome() == RunResult.Verdict.FAILED)
                .findFirst();
    }

    private Progress search() {
        boolean hasShrunk = true;
        while (hasShrunk && !executor.isInterrupted()) {
            candidateSelector.clearExclusionReasons(); // only those of the last pass apply to the result
            hasShrunk = runPass();
        }
        return new Progress(
                smallestScenario,
                smallestFailure,
                runCount,
                /* remainingRuns= */ 0,
                candidateSelector.exclusionReasons());
    }

    /** Applies each reduction as often as possible. Returns whether the scenario has become smaller. */
    private boolean runPass() {
        boolean hasShrunk = false;
        for (Reduction reduction : Reduction.values()) {
            while (!executor.isInterrupted() && tryReduction(reduction)) {
                hasShrunk = true;
            }
        }
        return hasShrunk;
    }

    /** Runs the candidates of a reduction, and adopts the first that fails in the same way. Returns false if none does. */
    private boolean tryReduction(Reduction reduction) {
        List<Scenario> candidates = candidateSelector.select(reduction, smallestScenario);
        long runCountMax = runCount + candidates.size();
        BiPredicate<Long, RunResult> hasSameFailure =
                (index, result) -> sameFailure.isReproducedBy(candidates.get(index.intValue()), result);
        NavigableMap<Long, RunResult> resultsByIndex = executor.runUntil(
                index -> toLimitedTrial(candidates.get((int) index)),
                candidates.size(),
                hasSameFailure,
                any -> onRunFinished(runCountMax));

        // The executor stops at the first match, so only the last result can be one.
        var lastRun = resultsByIndex.lastEntry();
        if (lastRun == null || !hasSameFailure.test(lastRun.getKey(), lastRun.getValue())) {
            return false;
        }
        smallestScenario = candidates.get(lastRun.getKey().intValue());
        smallestFailure = lastRun.getValue();
        return true;
    }

    /** Returns a trial of the candidate whose limits do not exceed {@link #limitsMax}. */
    private Trial toLimitedTrial(Scenario candidate) {
        Limits limits = candidate.limits();
        Duration virtualTime = Collections.min(List.of(limitsMax.virtual(), limits.virtual()));
        long events = Math.min(limitsMax.events(), limits.events());
        return new Trial(candidate.withLimits(limits.withTimeAndEvents(virtualTime, events)), candidate.seed());
    }

    private void onRunFinished(long runCountMax) {
        runCount++;
        watcher.onProgress(
                new Progress(smallestScenario, smallestFailure, runCount, runCountMax - runCount, List.of()));
    }
}
