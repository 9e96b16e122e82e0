package io.ringsim.sweep;

import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.RunResult;
import io.ringsim.plugin.PluginException;
import io.ringsim.scenario.Limits;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Shrinks a failing scenario until no reduction preserves the failure. Each {@link Reduction} is applied repeatedly,
 * and a candidate that still fails in the same way replaces the scenario. A candidate that could fail without the bug
 * is excluded; see {@link SameFailure}, {@link Redundancy} and {@link Recoveries}.
 *
 * <p>A smaller scenario consumes random numbers differently, so each candidate is run with several seeds.
 */
public final class Shrinker {
    /**
     * The number of seeds tried in addition to the failing one. More seeds find smaller reproductions of rare failures,
     * but take longer.
     */
    private static final int OTHER_SEEDS = 3;

    /** A candidate may use this multiple of the virtual time and events of the original failure. */
    private static final int LIMIT_FACTOR = 3;

    private static final long EVENTS_MIN = 100_000;

    /**
     * The smallest failing scenario so far.
     *
     * @param scenario the scenario, which fails with its own seed
     * @param failure the result of the failing run
     * @param runs the number of runs so far
     * @param ahead the maximum number of runs left in the current round
     * @param excluded why smaller scenarios than this one were not tried: what would be expected to fail in them
     */
    public record Progress(Scenario scenario, RunResult failure, long runs, long ahead, List<String> excluded) {
        public Progress {
            excluded = List.copyOf(excluded);
        }
    }

    /** Receives progress reports. */
    @FunctionalInterface
    public interface Watcher {
        void now(Progress progress);
    }

    private final TrialExecutor executor;
    private final Watcher watcher;
    private final SameFailure sameFailure;

    /** The upper bound of every candidate's limits, so that a candidate that hangs is given up early. */
    private final Limits limitsMax;

    /** The YAML text, including the seed, of every scenario that has been selected for a run. */
    private final Set<String> triedScenarios = new HashSet<>();

    /** Why candidates were excluded in the current pass over the reductions. */
    private final Set<String> exclusionReasons = new TreeSet<>();

    private Scenario smallest;
    private RunResult smallestFailure;

    /** The number of finished runs, including the run of the original scenario. */
    private long runCount = 1;

    private Shrinker(TrialExecutor executor, Watcher watcher, Scenario scenario, RunResult failure) {
        this.executor = executor;
        this.watcher = watcher;
        this.sameFailure = new SameFailure(failure);
        this.limitsMax = Limits.DEFAULTS.with(
                failure.virtualTime().multipliedBy(LIMIT_FACTOR).plus(Duration.ofHours(1)),
                Math.max(EVENTS_MIN, failure.events() * LIMIT_FACTOR));
        this.smallest = scenario;
        this.smallestFailure = failure;
    }

    /** Shrinks a scenario that fails with its own seed. Returns empty if the scenario does not fail. */
    public static Optional<Progress> shrink(Scenario scenario, TrialExecutor executor, Watcher watcher) {
        var results = executor.run(number -> new Trial(scenario, scenario.seed()), 1, any -> true, any -> {});
        return results.values().stream()
                .filter(result -> result.outcome() == RunResult.Verdict.FAILED)
                .findFirst()
                .map(failure -> new Shrinker(executor, watcher, scenario, failure).shrink());
    }

    private Progress shrink() {
        boolean hasShrunk = true;
        while (hasShrunk && !executor.isInterrupted()) {
            hasShrunk = false;
            exclusionReasons.clear();
            for (var reduction : Reduction.values()) {
                while (!executor.isInterrupted() && tryReduce(reduction)) {
                    hasShrunk = true;
                }
            }
        }
        return new Progress(smallest, smallestFailure, runCount, 0, List.copyOf(exclusionReasons));
    }

    /**
     * Runs the reduction's candidates, and adopts the first that fails in the same way. Returns whether there was one.
     */
    private boolean tryReduce(Reduction reduction) {
        List<Scenario> attempts = selectAttempts(selectCandidates(reduction));
        long runCountMax = runCount + attempts.size();
        BiPredicate<Long, RunResult> isSameFailure =
                (number, result) -> sameFailure.isShownBy(attempts.get(number.intValue()), result);
        var results = executor.runUntil(
                number -> trialOf(attempts.get((int) number)),
                attempts.size(),
                isSameFailure,
                any -> onRunFinished(runCountMax));

        // The executor stops at the first match, so only the last result can be one.
        var lastResult = results.lastEntry();
        if (lastResult == null || !isSameFailure.test(lastResult.getKey(), lastResult.getValue())) {
            return false;
        }
        smallest = attempts.get(lastResult.getKey().intValue());
        smallestFailure = lastResult.getValue();
        return true;
    }

    /** Returns the valid candidates that differ from the smallest scenario, and records why others are excluded. */
    private List<Scenario> selectCandidates(Reduction reduction) {
        var candidates = new ArrayList<Scenario>();
        for (var reduced : reduction.of(smallest)) {
            if (reduced.equals(smallest)) {
                continue;
            }
            var candidate = withoutDependents(reduced).filter(valid -> !valid.equals(smallest));
            if (candidate.isPresent()) {
                sameFailure
                        .rejectionReason(candidate.get(), smallest)
                        .ifPresentOrElse(exclusionReasons::add, () -> candidates.add(candidate.get()));
            }
        }
        return candidates;
    }

    /**
     * Returns the candidates with the failing seed, then the candidates with each following seed. Skips those that
     * were tried before, and records why others are excluded.
     */
    private List<Scenario> selectAttempts(List<Scenario> candidates) {
        var redundancy = new Redundancy(smallest);
        var attempts = new ArrayList<Scenario>();
        for (int seedOffset = 0; seedOffset <= OTHER_SEEDS; seedOffset++) {
            for (var candidate : candidates) {
                var attempt = candidate.withSeed(smallest.seed() + seedOffset);
                var problem = pluginProblem(attempt).or(() -> new Redundancy(attempt).worseThan(redundancy));
                if (problem.isPresent()) {
                    exclusionReasons.add(problem.get());
                } else if (triedScenarios.add(ScenarioWriter.write(attempt))) {
                    attempts.add(attempt);
                }
            }
        }
        return attempts;
    }

    /**
     * Drops the steps and expectations that depend on the parts that the reduction has dropped. Returns empty if the
     * candidate remains invalid.
     */
    private Optional<Scenario> withoutDependents(Scenario candidate) {
        return ValidScenario.of(candidate).flatMap(valid -> {
            var recovered = Recoveries.withoutUnrecovered(valid, smallest);
            return recovered.equals(valid) ? Optional.of(valid) : withoutDependents(recovered);
        });
    }

    private void onRunFinished(long runCountMax) {
        runCount++;
        watcher.now(new Progress(smallest, smallestFailure, runCount, runCountMax - runCount, List.of()));
    }

    private Trial trialOf(Scenario attempt) {
        Limits limits = attempt.limits();
        Duration virtualTime = Collections.min(List.of(limitsMax.virtual(), limits.virtual()));
        long events = Math.min(limitsMax.events(), limits.events());
        return new Trial(attempt.withLimits(limits.with(virtualTime, events)), attempt.seed());
    }

    /** Returns a reason for exclusion if a token allocator or a replication strategy cannot handle the smaller ring. */
    private static Optional<String> pluginProblem(Scenario attempt) {
        try {
            ScenarioRing.of(attempt, attempt.seed()).requireDataFits(attempt);
            return Optional.empty();
        } catch (PluginException failure) {
            return Optional.of("a plug-in fails on the smaller ring");
        }
    }
}
