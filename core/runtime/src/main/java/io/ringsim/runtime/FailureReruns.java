package io.ringsim.runtime;

import io.ringsim.runtime.SeedRun.Verdict;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The reruns that explain one kind of failure. They shrink the injections of its first seed, look for a passing run to
 * compare with, and record the shrunk run. They depend only on that seed, so a replay gives the same report.
 */
final class FailureReruns {
    private static final int COMPARISON_SEEDS = 8;

    private record Passing(long seed, Recorder recorder) {}

    private final TestIdentity test;
    private final SimulationSettings settings;
    private final Throwable thrown;
    private final InjectionShrinker shrinker;
    private final List<Map<Long, Long>> pauses;
    private final Deque<Long> otherSeeds = new ArrayDeque<>();
    private @Nullable Passing passing;
    private long seeds;
    private boolean hasEnded;
    private boolean isReported;

    FailureReruns(TestIdentity test, SeedRun first, long rerunsMax) {
        this.test = test;
        this.settings = first.settings();
        this.thrown = first.failure().orElseThrow();
        this.pauses = first.pauses();
        this.shrinker = new InjectionShrinker(first.injections(), rerunsMax);
        if (first.hasSimulated()) {
            LongStream.rangeClosed(1, Math.min(rerunsMax, COMPARISON_SEEDS))
                    .filter(other -> other != settings.seed())
                    .forEach(otherSeeds::add);
        }
    }

    void countSeed() {
        seeds++;
    }

    /** Returns the number of seeds that failed this way. */
    long seeds() {
        return seeds;
    }

    long seed() {
        return settings.seed();
    }

    /** Returns the original failure, unless a rerun has reported it. */
    Optional<Throwable> unreported() {
        return isReported ? Optional.empty() : Optional.of(thrown);
    }

    /** Returns the next rerun. The last one has the title as its name, and reports the failure and the hint. */
    Optional<SeedRun> next(String title, String hint) {
        if (hasEnded) {
            return Optional.empty();
        }
        var candidate = shrinker.next();
        if (candidate.isPresent()) {
            var name = "seed " + seed() + " (shrinking, rerun " + shrinker.reruns() + ")";
            return rerun(name, seed(), candidate.get(), this::onRerun);
        }
        if (passing == null && !otherSeeds.isEmpty()) {
            long other = otherSeeds.remove();
            return rerun("seed " + other + " (rerun for comparison)", other, List.of(), this::onRerun);
        }
        hasEnded = true;
        return rerun(title, seed(), shrinker.kept(), run -> report(title, hint, run));
    }

    private Optional<SeedRun> rerun(String name, long seed, Collection<String> ids, Function<SeedRun, Verdict> judge) {
        var restricted = settings.seed(seed).injections(injection -> ids.contains(injection.id()));
        var run = new SeedRun(name, restricted, Recorder.ofMessages(), judge);
        run.repeat(pauses);
        return Optional.of(run);
    }

    private Verdict onRerun(SeedRun run) {
        if (run.failure().isEmpty()) {
            if (passing == null && run.injections().isEmpty()) {
                passing = new Passing(run.settings().seed(), run.recorder());
            }
            return new Verdict.Passed();
        }
        if (run.isStuck() || run.rejection().isPresent()) {
            shrinker.stop();
            otherSeeds.clear();
        } else if (run.settings().seed() == seed() && failsTheSameWay(run)) {
            shrinker.failedWith(run.injections());
        }
        return new Verdict.Deferred("the rerun failed; see the last invocation for details");
    }

    private boolean failsTheSameWay(SeedRun run) {
        return run.failure().map(test::kindOf).equals(Optional.of(test.kindOf(thrown)));
    }

    private Verdict report(String title, String hint, SeedRun run) {
        isReported = true;
        if (!failsTheSameWay(run)) {
            return new Verdict.Failed(
                    thrown,
                    title + ". The seed " + (run.failure().isEmpty() ? "passed" : "failed differently")
                            + " when it was rerun, so the test is nondeterministic. Check that RingSim's Java agent is"
                            + " loaded, and that no state in static fields carries over from one run to the next."
                            + run.failure()
                                    .map(other -> "\nThe rerun threw " + other)
                                    .orElse(""));
        }
        boolean isMinimal = shrinker.isMinimal();
        var limit = isMinimal
                ? ""
                : " Shrinking stopped after " + shrinker.reruns()
                        + " reruns, so fewer delays and faults may be enough; -D" + SweepProperties.RERUNS
                        + " sets the limit.";
        var other = passing == null ? new Passing(0, Recorder.ofMessages()) : passing;
        var report = new SeedFailureReport(
                test.name(),
                seed(),
                title + "." + limit,
                other.seed,
                other.recorder.messages(run.recorder().names()));
        return new Verdict.Failed(
                run.failure().orElseThrow(),
                report.text(run.recorder(), isMinimal, BuildTool.current().reports()) + hint);
    }
}
