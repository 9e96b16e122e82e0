package io.ringsim.runtime;

import io.ringsim.runtime.SeedRun.Verdict;
import io.ringsim.runtime.commandline.BuildTool;
import io.ringsim.runtime.commandline.SweepProperties;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The reruns that explain one kind of failure. They shrink the injections of one of its seeds, look for a passing run to
 * compare with, and record the shrunk run. They depend only on that seed, so a replay gives the same report.
 */
final class FailureReruns {
    private static final int COMPARISON_SEEDS = 8;
    private static final int MAX_INJECTIONS_TO_SHRINK_EASILY = 20;

    /** A run without injections that has passed, with which the report compares the failed run. */
    private record PassingRun(long seed, Recorder recorder) {}

    private final TestIdentity test;
    private final SimulationSettings settings;
    private final Throwable thrown;
    private final String cause;
    private final boolean isUndecided;
    private final int injectionCount;
    private final InjectionShrinker shrinker;
    private final List<Map<Long, Long>> originalPauses;
    private final Deque<Long> comparisonSeeds = new ArrayDeque<>();
    private @Nullable PassingRun passingRun;
    private Throwable smallestFailure;
    private long seedCount;
    private boolean isFirst = true;
    /** Evaluates a rerun whose failure no pause excuses. Null unless {@link #markAsFinding} was called. */
    private @Nullable Function<SeedRun, Verdict> onRealFailure;

    private boolean hasEnded; // whether no further rerun follows
    private boolean isReported;

    FailureReruns(TestIdentity test, SeedRun first, long rerunsMax) {
        this.test = test;
        this.settings = first.settings();
        this.thrown = first.failure().orElseThrow();
        this.smallestFailure = thrown;
        this.cause =
                test.kindOf(thrown) + first.simulation().world().pendingErrors.firstHandledType();
        this.injectionCount = first.injections().size();
        this.originalPauses = first.pauses();
        this.isUndecided = thrown instanceof StepAssertions.Violated violated && violated.isUndecided;
        this.shrinker = new InjectionShrinker(first.injections(), isUndecided ? 0 : rerunsMax);
        if (first.hasSimulated() && !isUndecided) {
            for (long seed = 1; seed <= Math.min(rerunsMax, COMPARISON_SEEDS); seed++) {
                if (seed != settings.seed()) {
                    comparisonSeeds.add(seed);
                }
            }
        }
    }

    /**
     * Returns the key by which failed seeds are grouped: the kind of the failure, and the type of the first exception
     * that a supervisor handled. The same assertion thus forms separate groups with and without such an exception.
     */
    String cause() {
        return cause;
    }

    /** Returns a run of the seed with all its delays and faults, except for pauses. */
    SeedRun createRerunWithoutPauses(@Nullable Recorder recorder, Function<SeedRun, Verdict> evaluator) {
        var settingsWithoutPauses = settings.injections(injection -> injection.kind() != Injection.Kind.PAUSE);
        return new SeedRun("seed " + seed() + " (rerun without pauses)", settingsWithoutPauses, recorder, evaluator);
    }

    /**
     * Notes that the seed has passed {@link #createRerunWithoutPauses}. If a later rerun fails in a way that no pause excuses, the
     * given evaluator takes that run over, and the finding is not reported.
     */
    void markAsFinding(Function<SeedRun, Verdict> onRealFailure) {
        this.onRealFailure = onRealFailure;
    }

    void countSeed() {
        seedCount++;
    }

    /**
     * Chooses which of two seeds represents this kind of failure. The later seed replaces this one, and takes over its
     * seed count, if it has fewer injections and this seed is hard to shrink. A linearizability violation with many
     * injections is hard to shrink, because it can depend on every delay, and each delay costs a rerun to check.
     */
    FailureReruns chooseSimpler(FailureReruns later) {
        boolean isHardToShrink = conflictOf(thrown) != null && injectionCount > MAX_INJECTIONS_TO_SHRINK_EASILY;
        if (!isHardToShrink || later.injectionCount >= injectionCount) {
            return this;
        }
        later.seedCount = seedCount;
        later.isFirst = false;
        return later;
    }

    /** Returns whether no earlier seed failed this way. */
    boolean isFirst() {
        return isFirst;
    }

    /** Returns the number of seeds that failed this way. */
    long seedCount() {
        return seedCount;
    }

    long seed() {
        return settings.seed();
    }

    /** Returns the original failure, unless a rerun has reported it. */
    Optional<Throwable> unreportedFailure() {
        return isReported ? Optional.empty() : Optional.of(thrown);
    }

    /**
     * Returns the next rerun, or empty after the last. The reruns first shrink the injections, then try other seeds
     * until one passes, and finally record the shrunk run for the report.
     *
     * @param title the name of the last rerun, and the heading of its report
     * @param hint the text to append to the report
     */
    Optional<SeedRun> next(String title, String hint) {
        if (hasEnded) {
            return Optional.empty();
        }
        var candidate = shrinker.next();
        if (candidate.isPresent()) {
            var name = "seed " + seed() + " (shrinking, rerun " + shrinker.reruns() + ")";
            return createRerun(name, seed(), candidate.get(), this::onRerun);
        }
        if (passingRun == null && !comparisonSeeds.isEmpty()) {
            long other = comparisonSeeds.remove();
            return createRerun("seed " + other + " (rerun for comparison)", other, List.of(), this::onRerun);
        }
        hasEnded = true;
        return createRerun(title, seed(), shrinker.smallestFailingIds(), run -> report(title, hint, run));
    }

    /** Creates a run that admits only the given injections. The last rerun also records Akka's own messages. */
    private Optional<SeedRun> createRerun(
            String name, long seed, Collection<String> injectionIds, Function<SeedRun, Verdict> evaluator) {
        var restricted = settings.seed(seed).injections(injection -> injectionIds.contains(injection.id()));
        var recorder = new Recorder(/* isForReport= */ hasEnded);
        recorder.retain(conflictOf(smallestFailure));
        var run = new SeedRun(name, restricted, recorder, evaluator);
        run.repeatPauses(originalPauses);
        return Optional.of(run);
    }

    private static @Nullable ConflictSpan conflictOf(Throwable failure) {
        return failure instanceof StepAssertions.Violated violated ? violated.conflict : null;
    }

    /** Evaluates a rerun other than the last: keeps a passing run for comparison, or passes a failure to the shrinker. */
    private Verdict onRerun(SeedRun run) {
        if (run.failure().isEmpty()) {
            if (passingRun == null && run.injections().isEmpty()) {
                passingRun = new PassingRun(run.settings().seed(), run.recorder());
            }
            return new Verdict.Passed();
        }
        if (onRealFailure != null && !run.mayBeFinding()) {
            hasEnded = true;
            isReported = true;
            return onRealFailure.apply(run);
        }
        if (run.isStuck() || run.rejection().isPresent()) {
            shrinker.stop();
            comparisonSeeds.clear();
        } else if (run.settings().seed() == seed() && failsTheSameWay(run)) {
            shrinker.onFailure(run.injections());
            smallestFailure = run.failure().orElseThrow();
        }
        return onRealFailure != null
                ? new Verdict.Passed()
                : new Verdict.Deferred("the rerun failed; see the last invocation for details");
    }

    /**
     * Returns whether the rerun has the same kind of failure. A prefix of the kind is enough, because an exception such as
     * a {@code NullPointerException} loses its stack trace once the JIT has compiled the code that throws it.
     */
    private boolean failsTheSameWay(SeedRun run) {
        return run.failure()
                .map(test::kindOf)
                .filter(test.kindOf(thrown)::startsWith)
                .isPresent();
    }

    private Verdict report(String title, String hint, SeedRun run) {
        isReported = true;
        if (!failsTheSameWay(run)) {
            return new Verdict.Failed(thrown, describeNondeterminism(title, run));
        }

        // Inspect the run before further steps change its state.
        boolean isMinimal = shrinker.isMinimal();
        var failure = run.failure().orElseThrow();
        boolean isStillFinding = onRealFailure != null && run.mayBeFinding();
        var pauseLengths = isStillFinding ? InjectionText.describePauses(run.injections()) : "";
        var pendingWork = run.describePendingWork();
        run.recordStepsAfterFailure();

        var consequence = run.consequence()
                .map(testException -> "Then the test failed: " + testException + "\n\n")
                .orElse("");
        var heading = consequence + title + "." + (isMinimal || isUndecided ? "" : describeShrinkingLimit());
        var baseline = passingRun == null ? new PassingRun(/* seed= */ 0, Recorder.ofMessages()) : passingRun;
        var report = new SeedFailureReport(test.name(), seed(), heading, baseline.seed, baseline.recorder, pendingWork);
        var directory = BuildTool.current().reportDirectory();
        var text = report.write(run.recorder(), conflictOf(failure), isMinimal, directory) + hint;
        return isStillFinding ? new Verdict.Finding(failure, text, pauseLengths) : new Verdict.Failed(failure, text);
    }

    private static String describeNondeterminism(String title, SeedRun run) {
        return title + ". The seed " + (run.failure().isEmpty() ? "passed" : "failed differently")
                + " when it was rerun, so the test is nondeterministic. Check that RingSim's Java agent is"
                + " loaded, and that no state in static fields carries over from one run to the next."
                + run.failure().map(failure -> "\nThe rerun threw " + failure).orElse("");
    }

    private String describeShrinkingLimit() {
        return " Shrinking stopped after " + shrinker.reruns()
                + " reruns, so fewer delays and faults may be enough; -D" + SweepProperties.RERUNS
                + " sets the limit.";
    }
}
