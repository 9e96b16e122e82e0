package io.ringsim.sweep;

import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.RunResult;
import io.ringsim.plugin.PluginException;
import io.ringsim.scenario.Limits;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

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
    private final Set<String> tried = new HashSet<>();
    private final Set<String> excluded = new TreeSet<>();
    private final SameFailure sameFailure;
    private final Limits limits;
    private Progress now;

    private Shrinker(TrialExecutor executor, Watcher watcher, Scenario scenario, RunResult failure) {
        this.executor = executor;
        this.watcher = watcher;
        this.sameFailure = new SameFailure(failure);
        this.limits = Limits.DEFAULTS.with(
                failure.virtualTime().multipliedBy(LIMIT_FACTOR).plus(Duration.ofHours(1)),
                Math.max(EVENTS_MIN, failure.events() * LIMIT_FACTOR));
        this.now = new Progress(scenario, failure, 1, 0, List.of());
    }

    /** Shrinks a scenario that fails with its own seed. Returns empty if the scenario does not fail. */
    public static Optional<Progress> shrink(Scenario scenario, TrialExecutor executor, Watcher watcher) {
        var first = executor.run(number -> new Trial(scenario, scenario.seed()), 1, any -> true, any -> {});
        return first.values().stream()
                .filter(result -> result.outcome() == RunResult.Verdict.FAILED)
                .findFirst()
                .map(failure -> new Shrinker(executor, watcher, scenario, failure).shrink());
    }

    private Progress shrink() {
        boolean isSmaller = true;
        while (isSmaller && !executor.isInterrupted()) {
            isSmaller = false;
            excluded.clear();
            for (var reduction : Reduction.values()) {
                while (!executor.isInterrupted() && reduce(reduction)) {
                    isSmaller = true;
                }
            }
        }
        return new Progress(now.scenario(), now.failure(), now.runs(), 0, List.copyOf(excluded));
    }

    /**
     * Runs the reduction's candidates, and adopts the first that fails in the same way. Returns whether there was one.
     */
    private boolean reduce(Reduction reduction) {
        var attempts = attempts(reduction);
        long before = now.runs();
        BiPredicate<Long, RunResult> isSame =
                (number, result) -> sameFailure.isShownBy(attempts.get(number.intValue()), result);
        var results = executor.runUntil(
                number -> {
                    var attempt = attempts.get((int) number);
                    return new Trial(attempt.withLimits(limits(attempt)), attempt.seed());
                },
                attempts.size(),
                isSame,
                any -> reportProgress(before + attempts.size()));
        var last = results.lastEntry();
        if (last == null || !isSame.test(last.getKey(), last.getValue())) {
            return false;
        }
        now = new Progress(attempts.get(last.getKey().intValue()), last.getValue(), now.runs(), now.ahead(), List.of());
        return true;
    }

    /** Returns all candidates with the failing seed, then all candidates with each following seed. */
    private List<Scenario> attempts(Reduction reduction) {
        var scenario = now.scenario();
        var candidates = reduction.of(scenario).stream()
                .filter(candidate -> !candidate.equals(scenario))
                .flatMap(candidate -> completed(candidate).stream())
                .filter(candidate -> !candidate.equals(scenario))
                .filter(candidate -> isAllowed(sameFailure.rejectionReason(candidate, scenario)))
                .toList();
        var redundancy = new Redundancy(scenario);
        var attempts = new ArrayList<Scenario>();
        for (int other = 0; other <= OTHER_SEEDS; other++) {
            for (var candidate : candidates) {
                var attempt = candidate.withSeed(scenario.seed() + other);
                if (suitsPlugins(attempt)
                        && isAllowed(new Redundancy(attempt).worseThan(redundancy))
                        && tried.add(ScenarioWriter.write(attempt))) {
                    attempts.add(attempt);
                }
            }
        }
        return attempts;
    }

    /** Also drops what depends on the parts that the reduction has dropped. Returns empty if that is not enough. */
    private Optional<Scenario> completed(Scenario candidate) {
        return ValidScenario.of(candidate).flatMap(valid -> {
            var recovered = Recoveries.withoutUnrecovered(valid, now.scenario());
            return recovered.equals(valid) ? Optional.of(valid) : completed(recovered);
        });
    }

    private boolean isAllowed(Optional<String> rejectionReason) {
        rejectionReason.ifPresent(excluded::add);
        return rejectionReason.isEmpty();
    }

    private void reportProgress(long end) {
        now = new Progress(now.scenario(), now.failure(), now.runs() + 1, end - now.runs() - 1, List.of());
        watcher.now(now);
    }

    private Limits limits(Scenario candidate) {
        return candidate
                .limits()
                .with(
                        Stream.of(limits.virtual(), candidate.limits().virtual())
                                .min(Comparator.naturalOrder())
                                .orElseThrow(),
                        Math.min(limits.events(), candidate.limits().events()));
    }

    /** Returns false if a token allocator or a replication strategy cannot handle the smaller ring. */
    private boolean suitsPlugins(Scenario attempt) {
        try {
            ScenarioRing.of(attempt, attempt.seed()).requireDataFits(attempt);
            return true;
        } catch (PluginException failure) {
            return isAllowed(Optional.of("a plug-in fails on the smaller ring"));
        }
    }
}
