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
    private static final int MAX_REPORTS = 3; // applies separately to the kinds of failure and the kinds of finding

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
    /** The reruns of the last seed if it may be a finding, until its rerun without pauses has concluded. */
    private @Nullable FailureReruns possibleFinding;

    private boolean hasStartedPauseFreeRerun; // whether next() has already returned that rerun
    private SweepCoverage<String> coverage = new SweepCoverage<>();
    private final CallOverlap overlap = new CallOverlap();
    private long concludedSeeds;
    private long lastPassedSeed;
    private boolean isStopped;
    private boolean isPartial; // whether the test framework has skipped a run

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
        var selectedSeeds = properties.seeds();
        this.test = test;
        this.settings = settings;
        this.recordsMessages = recordsMessages;
        this.range = selectedSeeds.orElseGet(() -> new SeedRange(1, count));
        this.isReplay = selectedSeeds.isPresent() && range.count() == 1;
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
        if (possibleFinding != null && !hasStartedPauseFreeRerun) {
            hasStartedPauseFreeRerun = true;
            return Optional.of(possibleFinding.createRerunWithoutPauses(createRecorder(), this::onSeedWithoutPauses));
        }
        if (possibleFinding != null) { // the test framework has skipped that rerun
            addToGroup(possibleFinding, failures);
        }
        possibleFinding = null;
        hasStartedPauseFreeRerun = false;

        if (!isStopped && seeds.hasNext()) {
            long seed = seeds.nextLong();
            return Optional.of(new SeedRun("seed " + seed, settings.seed(seed), createRecorder(), this::onSeed));
        }

        // All seeds have run. A kind of failure that also occurred without pauses is no finding.
        findings.keySet().removeAll(failures.keySet());
        var kindsToReport = Stream.of(findings, failures)
                .flatMap(kinds -> kinds.values().stream().limit(MAX_REPORTS))
                .toList();
        for (var failure : kindsToReport) {
            var rerun = failure.next(title(failure), hint(failure));
            if (rerun.isPresent()) {
                return rerun;
            }
        }
        kindsToReport.forEach(this::throwIfUnreported);
        return finish();
    }

    private void throwIfUnreported(FailureReruns failure) {
        var thrown = failure.unreportedFailure().orElse(null);
        if (thrown != null) {
            throw new AssertionError(
                    title(failure) + ": " + thrown + "\nFor the report, run the whole test method with -D"
                            + SweepProperties.SEED + "=" + failure.seed(),
                    thrown);
        }
    }

    /** Checks the sweep as a whole. Returns a last run if the sweep fails for lack of coverage. */
    private Optional<SeedRun> finish() {
        if (isPartial && concludedSeeds == 0) {
            throw new AssertionError(
                    "no seed was run: select the whole test method, and choose a seed with -D" + SweepProperties.SEED);
        }
        if (failures.isEmpty()) {
            overlap.warnAndReset(test.name());
        }
        return reportCoverageOnce();
    }

    /** Skips the remaining seeds, after a failure that has already been reported. */
    public void stop() {
        isStopped = true;
    }

    /** Notes that the test framework did not execute a run. */
    public void onSkipped() {
        isPartial = true;
    }

    private @Nullable Recorder createRecorder() {
        return recordsMessages ? Recorder.ofMessages() : null;
    }

    private Verdict onSeed(SeedRun run) {
        concludedSeeds++;
        run.addCoverageTo(coverage);
        run.addOverlapTo(overlap);
        if (run.failure().isEmpty()) {
            lastPassedSeed = run.settings().seed();
            return new Verdict.Passed();
        }
        if (!failsOnFindings && run.mayBeFinding()) {
            possibleFinding = new FailureReruns(test, run, /* rerunsMax= */ run.isStuck() ? 0 : rerunsMax);
            return new Verdict.Passed();
        }
        return onFailure(run);
    }

    private Verdict onSeedWithoutPauses(SeedRun run) {
        var reruns = Objects.requireNonNull(possibleFinding);
        possibleFinding = null;
        if (run.failure().isPresent()) {
            return onFailure(run);
        }
        reruns.markAsFinding(this::onFailure);
        addToGroup(reruns, findings);
        return new Verdict.Passed();
    }

    /** Counts a failed seed for its kind of failure. Each kind keeps the reruns of one seed. */
    private static void addToGroup(FailureReruns reruns, Map<String, FailureReruns> kinds) {
        kinds.merge(reruns.cause(), reruns, FailureReruns::chooseSimpler).countSeed();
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
        addToGroup(new FailureReruns(test, run, rerunsMax), failures);
        return new Verdict.Deferred(
                "seed " + run.settings().seed() + " failed; see the last invocation for details: " + thrown);
    }

    /** Returns a paragraph about static state, if the pattern of failing seeds suggests it, or an empty string. */
    private String hint(FailureReruns failure) {
        boolean hasOnePassingSeed = concludedSeeds > 2 && failure.seedCount() == concludedSeeds - 1;
        if (hasOnePassingSeed && lastPassedSeed == range.stream().findFirst().orElseThrow()) {
            return "\n\nOnly the first seed passed. Check for state in static fields: threads and scheduled tasks end with"
                    + " the seed that started them, so create the objects that own them in the test."
                    + StaticWork.hint();
        }
        return failure.seedCount() == concludedSeeds ? StaticWork.hint() : "";
    }

    private String title(FailureReruns failure) {
        boolean isFinding = findings.containsValue(failure);
        var outcome = isFinding ? " failed under pauses" : " failed";
        if (range.count() == 1) {
            return "Seed " + failure.seed() + outcome;
        }
        int kinds = (isFinding ? findings : failures).size();
        return failure.seedCount() + " of " + concludedSeeds + " seeds" + outcome + (kinds == 1 ? "" : " this way")
                + (failure.isFirst() ? ", first" : ", simplest") + " with seed " + failure.seed()
                + (kinds > MAX_REPORTS ? "; there are " + (kinds - MAX_REPORTS) + " more kinds of failure" : "");
    }

    /**
     * Reports the situations that no seed has reached, and clears them so that the next call of {@link #next} ends the
     * sweep. If all seeds ran, returns an extra run that fails, because test frameworks report failures only by run.
     * Otherwise only prints a warning.
     */
    private Optional<SeedRun> reportCoverageOnce() {
        var uncovered = String.join("; ", coverage.uncovered());
        coverage = new SweepCoverage<>();
        if (uncovered.isEmpty()) {
            return Optional.empty();
        }
        boolean isIncomplete = isPartial || isStopped || !failures.isEmpty();
        if (isReplay || isIncomplete) {
            StepAssertions.printNotChecked(
                    uncovered, test.name() + (isReplay ? " replayed only one seed" : " did not complete all seeds"));
            return Optional.empty();
        }
        var title = "not reached by any of " + concludedSeeds + " seeds";
        var reason = new AssertionError(title + ": " + uncovered + ". Change the test, or run more seeds");
        return Optional.of(new SeedRun(
                title, settings.seed(lastPassedSeed), createRecorder(), any -> new Verdict.Rejected(reason)));
    }
}
