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
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The reruns that explain one kind of failure. They shrink the injections of one of its seeds, look for a passing run to
 * compare with, and record the shrunk run. They depend only on that seed, so a replay gives the same report.
 */
final class FailureReruns {
    private static final int COMPARISON_SEEDS = 8;
    private static final int EASILY_SHRUNK = 20; // injections

    private record Passing(long seed, Recorder recorder) {}

    private final TestIdentity test;
    private final SimulationSettings settings;
    private final Throwable thrown;
    private final String cause;
    private final boolean isUndecided;
    private final int injections;
    private final InjectionShrinker shrinker;
    private final List<Map<Long, Long>> pauses;
    private final Deque<Long> otherSeeds = new ArrayDeque<>();
    private @Nullable Passing passing;
    private Throwable smallestFailure;
    private long seeds;
    private boolean isFirst = true;
    private @Nullable Function<SeedRun, Verdict> onRealFailure; // null unless this is a finding
    private boolean hasEnded;
    private boolean isReported;

    FailureReruns(TestIdentity test, SeedRun first, long rerunsMax) {
        this.test = test;
        this.settings = first.settings();
        this.thrown = first.failure().orElseThrow();
        this.smallestFailure = thrown;
        this.cause =
                test.kindOf(thrown) + first.simulation().world().pendingErrors.firstHandled();
        this.injections = first.injections().size();
        this.pauses = first.pauses();
        this.isUndecided = thrown instanceof StepAssertions.Violated violated && violated.isUndecided;
        this.shrinker = new InjectionShrinker(first.injections(), isUndecided ? 0 : rerunsMax);
        if (first.hasSimulated() && !isUndecided) {
            LongStream.rangeClosed(1, Math.min(rerunsMax, COMPARISON_SEEDS))
                    .filter(other -> other != settings.seed())
                    .forEach(otherSeeds::add);
        }
    }

    /** Returns the key by which seeds are grouped. An assertion that follows a handled exception is a group of its own. */
    String cause() {
        return cause;
    }

    /** Returns a run of the seed with all its delays and faults, except for pauses. */
    SeedRun withoutPauses(@Nullable Recorder recorder, Function<SeedRun, Verdict> evaluator) {
        var others = settings.injections(injection -> injection.kind() != Injection.Kind.PAUSE);
        return new SeedRun("seed " + seed() + " (rerun without pauses)", others, recorder, evaluator);
    }

    /**
     * Notes that the seed has passed {@link #withoutPauses}. If a later rerun fails in a way that no pause excuses, the
     * given evaluator takes that run over, and the finding is not reported.
     */
    void markAsFinding(Function<SeedRun, Verdict> onRealFailure) {
        this.onRealFailure = onRealFailure;
    }

    void countSeed() {
        seeds++;
    }

    /**
     * Returns the reruns of this seed, or those of a later seed that is easier to shrink. A race between calls can depend
     * on every earlier delay, and proving that each is needed takes one rerun.
     */
    FailureReruns orSimpler(FailureReruns later) {
        boolean isHardToShrink = conflictOf(thrown) != null && injections > EASILY_SHRUNK;
        if (!isHardToShrink || later.injections >= injections) {
            return this;
        }
        later.seeds = seeds;
        later.isFirst = false;
        return later;
    }

    /** Returns whether no earlier seed failed this way. */
    boolean isFirst() {
        return isFirst;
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

    private Optional<SeedRun> rerun(
            String name, long seed, Collection<String> ids, Function<SeedRun, Verdict> evaluator) {
        var restricted = settings.seed(seed).injections(injection -> ids.contains(injection.id()));
        var recorder = new Recorder(hasEnded);
        recorder.retain(conflictOf(smallestFailure));
        var run = new SeedRun(name, restricted, recorder, evaluator);
        run.repeat(pauses);
        return Optional.of(run);
    }

    private static @Nullable ConflictSpan conflictOf(Throwable failure) {
        return failure instanceof StepAssertions.Violated violated ? violated.conflict : null;
    }

    private Verdict onRerun(SeedRun run) {
        if (run.failure().isEmpty()) {
            if (passing == null && run.injections().isEmpty()) {
                passing = new Passing(run.settings().seed(), run.recorder());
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
            otherSeeds.clear();
        } else if (run.settings().seed() == seed() && failsTheSameWay(run)) {
            shrinker.failedWith(run.injections());
            smallestFailure = run.failure().orElseThrow();
        }
        return onRealFailure != null
                ? new Verdict.Passed()
                : new Verdict.Deferred("the rerun failed; see the last invocation for details");
    }

    /** Once the JIT has compiled the code that throws a NullPointerException, its kind lacks the place. */
    private boolean failsTheSameWay(SeedRun run) {
        return run.failure()
                .map(test::kindOf)
                .filter(test.kindOf(thrown)::startsWith)
                .isPresent();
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
        var limit = isMinimal || isUndecided
                ? ""
                : " Shrinking stopped after " + shrinker.reruns()
                        + " reruns, so fewer delays and faults may be enough; -D" + SweepProperties.RERUNS
                        + " sets the limit.";
        var other = passing == null ? new Passing(0, Recorder.ofMessages()) : passing;
        var failure = run.failure().orElseThrow();
        boolean isStillFinding = onRealFailure != null && run.mayBeFinding(); // before describeEnd runs further steps
        var pauseLengths = isStillFinding ? InjectionText.pauses(run.injections()) : "";
        var waiting = run.describeEnd();
        var head = run.consequence()
                        .map(later -> "Then the test failed: " + later + "\n\n")
                        .orElse("") + title + "." + limit;
        var text = new SeedFailureReport(test.name(), seed(), head, other.seed, other.recorder, waiting)
                        .text(
                                run.recorder(),
                                conflictOf(failure),
                                isMinimal,
                                BuildTool.current().reports())
                + hint;
        return isStillFinding ? new Verdict.Finding(failure, text, pauseLengths) : new Verdict.Failed(failure, text);
    }
}
