package io.ringsim.runtime;

import io.ringsim.runtime.SeedRun.Verdict;
import io.ringsim.runtime.commandline.SeedRange;
import io.ringsim.runtime.commandline.SweepProperties;
import io.ringsim.runtime.linearizability.CallOverlap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The sequence of runs of one test: a run per seed, then the {@link FailureReruns} of each kind of failure. Each run
 * depends on the results so far, so the test framework must finish a run before it requests the next.
 *
 * <p>A seed that {@linkplain SeedRun#mayBeFinding may be a finding} is rerun at once without its pauses. It is a
 * failure only if that run fails too.
 */
@API(status = API.Status.INTERNAL)
public final class Sweep {
    private static final int MAX_REPORTS = 3; // kinds of failure that get a report, and likewise of finding

    private final TestIdentity test;
    private final SimulationSettings settings;
    private final boolean recordsMessages;
    private final SeedRange range;
    private final boolean isReplay;
    private final long rerunsMax;
    private final boolean failsOnFindings;
    private final PrimitiveIterator.OfLong seeds;
    private final Map<String, FailureReruns> failures = new LinkedHashMap<>();
    private final Map<String, FailureReruns> findings = new LinkedHashMap<>();
    private @Nullable FailureReruns undecided; // the last seed, until its rerun without pauses has concluded
    private boolean isDeciding;
    private SweepCoverage<String> coverage = new SweepCoverage<>();
    private final CallOverlap overlap = new CallOverlap();
    private long concluded;
    private long lastPassed;
    private boolean isStopped;
    private boolean isPartial;

    /**
     * Creates a sweep over the seeds 1 to {@code count}, unless the properties select others.
     *
     * @param recordsMessages whether the test reads the {@link Recorder}
     */
    public Sweep(
            TestIdentity test,
            SimulationSettings settings,
            int count,
            boolean failOnFindings,
            SweepProperties properties,
            boolean recordsMessages) {
        if (settings.strict()) {
            Simulation.requireAgent(test.name());
        }
        var selected = properties.seeds();
        this.test = test;
        this.settings = settings;
        this.recordsMessages = recordsMessages;
        this.range = selected.orElseGet(() -> new SeedRange(1, count));
        this.isReplay = selected.isPresent() && range.count() == 1;
        this.rerunsMax = properties.reruns();
        this.failsOnFindings = failOnFindings || properties.failOnFindings();
        this.seeds = range.stream().iterator();
    }

    /**
     * Returns the next run, or empty at the end.
     *
     * @throws AssertionError at the end, if the test framework has skipped the run that reports a failure
     */
    public Optional<SeedRun> next() {
        if (undecided != null && !isDeciding) {
            isDeciding = true;
            return Optional.of(undecided.withoutPauses(recorder(), this::onSeedWithoutPauses));
        }
        if (undecided != null) { // the test framework has skipped that rerun
            count(undecided, failures);
        }
        undecided = null;
        isDeciding = false;
        if (!isStopped && seeds.hasNext()) {
            long seed = seeds.nextLong();
            return Optional.of(new SeedRun("seed " + seed, settings.seed(seed), recorder(), this::onSeed));
        }
        findings.keySet().removeAll(failures.keySet());
        var explained = Stream.of(findings, failures)
                .flatMap(kinds -> kinds.values().stream().limit(MAX_REPORTS))
                .toList();
        for (var failure : explained) {
            var rerun = failure.next(title(failure), hint(failure));
            if (rerun.isPresent()) {
                return rerun;
            }
        }
        for (var failure : explained) {
            failure.unreported().ifPresent(thrown -> {
                throw new AssertionError(
                        title(failure) + ": " + thrown + "\nFor the report, run the whole test method with -D"
                                + SweepProperties.SEED + "=" + failure.seed(),
                        thrown);
            });
        }
        if (isPartial && concluded == 0) {
            throw new AssertionError(
                    "no seed was run: select the whole test method, and choose a seed with -D" + SweepProperties.SEED);
        }
        if (failures.isEmpty()) {
            overlap.warn(test.name());
        }
        return checkCoverage();
    }

    /** Skips the remaining seeds, after a failure that has already been reported. */
    public void stop() {
        isStopped = true;
    }

    /** Notes that the test framework did not execute a run. */
    public void skipped() {
        isPartial = true;
    }

    private @Nullable Recorder recorder() {
        return recordsMessages ? Recorder.ofMessages() : null;
    }

    private Verdict onSeed(SeedRun run) {
        concluded++;
        run.addCoverageTo(coverage);
        run.addOverlapTo(overlap);
        if (run.failure().isEmpty()) {
            lastPassed = run.settings().seed();
            return new Verdict.Passed();
        }
        if (!failsOnFindings && run.mayBeFinding()) {
            undecided = new FailureReruns(test, run, run.isStuck() ? 0 : rerunsMax);
            return new Verdict.Passed();
        }
        return onFailure(run);
    }

    private Verdict onSeedWithoutPauses(SeedRun run) {
        var seed = Objects.requireNonNull(undecided);
        undecided = null;
        if (run.failure().isPresent()) {
            return onFailure(run);
        }
        seed.markAsFinding(this::onFailure);
        count(seed, findings);
        return new Verdict.Passed();
    }

    private static void count(FailureReruns seed, Map<String, FailureReruns> kinds) {
        kinds.merge(seed.cause(), seed, FailureReruns::orSimpler).countSeed();
    }

    private Verdict onFailure(SeedRun run) {
        var thrown = run.failure().orElseThrow();
        if (run.rejection().isPresent()) {
            stop();
            return new Verdict.Rejected(run.rejection().get());
        }
        if (run.isStuck()) {
            stop();
            return new Verdict.Failed(
                    thrown,
                    "Seed " + run.settings().seed() + " did not finish."
                            + (seeds.hasNext() ? " The remaining seeds were not run." : ""));
        }
        count(new FailureReruns(test, run, rerunsMax), failures);
        return new Verdict.Deferred(
                "seed " + run.settings().seed() + " failed; see the last invocation for details: " + thrown);
    }

    /** Returns a paragraph about static state, if the pattern of failing seeds suggests it, or an empty string. */
    private String hint(FailureReruns failure) {
        if (concluded > 2
                && failure.seeds() == concluded - 1
                && lastPassed == range.stream().findFirst().orElseThrow()) {
            return "\n\nOnly the first seed passed. Check for state in static fields: threads and scheduled tasks end with"
                    + " the seed that started them, so create the objects that own them in the test."
                    + StaticWork.hint();
        }
        return failure.seeds() == concluded ? StaticWork.hint() : "";
    }

    private String title(FailureReruns failure) {
        boolean isFinding = findings.containsValue(failure);
        var failed = isFinding ? " failed under pauses" : " failed";
        if (range.count() == 1) {
            return "Seed " + failure.seed() + failed;
        }
        int kinds = (isFinding ? findings : failures).size();
        return failure.seeds() + " of " + concluded + " seeds" + failed + (kinds == 1 ? "" : " this way")
                + (failure.isFirst() ? ", first" : ", simplest") + " with seed " + failure.seed()
                + (kinds > MAX_REPORTS ? "; there are " + (kinds - MAX_REPORTS) + " more kinds of failure" : "");
    }

    /** Returns a run that fails if a situation was never reached, because test frameworks report failures by run. */
    private Optional<SeedRun> checkCoverage() {
        var uncovered = String.join("; ", coverage.uncovered());
        coverage = new SweepCoverage<>();
        if (uncovered.isEmpty()) {
            return Optional.empty();
        }
        if (isReplay || isPartial || isStopped || !failures.isEmpty()) {
            StepAssertions.printNotChecked(
                    uncovered, test.name() + (isReplay ? " replayed only one seed" : " did not complete all seeds"));
            return Optional.empty();
        }
        var title = "not reached by any of " + concluded + " seeds";
        var reason = new AssertionError(title + ": " + uncovered + ". Change the test, or run more seeds");
        return Optional.of(
                new SeedRun(title, settings.seed(lastPassed), recorder(), any -> new Verdict.Rejected(reason)));
    }
}
