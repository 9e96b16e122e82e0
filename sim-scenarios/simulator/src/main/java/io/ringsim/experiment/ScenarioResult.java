package io.ringsim.experiment;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.ringsim.explain.Offender;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunResult;
import io.ringsim.input.Source;
import io.ringsim.metric.Bound;
import io.ringsim.metric.Metric;
import io.ringsim.metric.SampleMean;
import io.ringsim.report.OperationLimits;
import io.ringsim.report.RunJson;
import io.ringsim.report.StoredRun;
import io.ringsim.runtime.copy.CopyStyle;
import io.ringsim.scenario.Expectation;
import io.ringsim.sweep.FailureGroup;
import io.ringsim.sweep.FailurePattern;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.verdict.Warning;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * The summary of the runs of one variant of a scenario.
 *
 * @param name the scenario's name, followed by the varied values
 * @param outcome the worst outcome of the runs; {@link Status#REGRESSED} only in a {@link SuiteResult} with a baseline
 * @param seeds the requested seeds, as {@code A..B}
 * @param runs the number of runs that were requested
 * @param notRun how many of those were not started, or were interrupted
 * @param wallTime the sum over all runs
 * @param command the shell command that runs the variant, without a seed
 * @param metrics the mean of each metric, by its {@link Metric#column}
 * @param reports the report of each seed that has one, as a URI relative to the output directory
 * @param scenario the scenario's name without the varied values
 * @param settings the value of each dotted key of the scenario, including defaults
 * @param storedSeeds the seeds whose values are in the samples: all that have ended, or the first of a large sweep
 * @param operations the duration of each single operation; the description names it
 * @param limitedBy the bottleneck of the slowest operation in the first run
 * @param bounds the limits that the scenario's expectations set on metrics
 * @param failedAttempts why each attempt of an operation has failed in the first run
 * @param cost present for a passed trial of {@code every_message} in a {@link SuiteResult}
 */
@Value.Builder
@CopyStyle
public record ScenarioResult(
        String name,
        String file,
        Map<String, String> variant,
        Status outcome,
        String seeds,
        long runs,
        long notRun,
        Duration wallTime,
        String command,
        List<Failure> failures,
        Map<String, Double> metrics,
        Map<Long, String> reports,
        String scenario,
        String description,
        List<Warning> warnings,
        Map<String, String> settings,
        List<Long> storedSeeds,
        List<MetricSample> samples,
        List<MetricSample> operations,
        Optional<String> limitedBy,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Bound> bounds,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<String> failedAttempts,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<TrialCost> cost)
        implements WithScenarioResult {
    /** The number of runs of one command whose values are stored. It bounds the heap and the size of the files. */
    private static final int STORED_RUNS = 2_000;

    private static final int MIN_STORED_SEEDS = 10;
    private static final int OTHER_SEEDS_SHOWN = 12;

    /** The outcomes, worst first. Only the comparison with a baseline gives {@link #REGRESSED}. */
    public enum Status {
        ERROR,
        FAILED,
        REGRESSED,
        UNDECIDED,
        INCOMPLETE,
        PASSED
    }

    /**
     * The seeds that ended in the same way without passing. All texts and commands are those of the first seed.
     *
     * @param summary the {@link RunResult#summary}
     * @param missedBound the missed bound on a metric, and the metric's value; empty for other failures
     * @param pattern equal for the failures of variants that fail alike
     * @param remedy the {@link RunResult#remedy}
     */
    public record Failure(
            Status outcome,
            String summary,
            String reason,
            List<Long> seeds,
            String replay,
            Optional<String> explain,
            Optional<String> missedBound,
            FailurePattern pattern,
            Optional<String> remedy) {
        /** Returns the commands that repeat and explain the first seed. */
        public List<String> commands() {
            return Stream.concat(Stream.of(replay), explain.stream()).toList();
        }

        /** Lists the seeds after the first, so that a fix can be tested on them without another sweep. */
        public Optional<String> otherSeeds() {
            var shown = seeds.stream().skip(1).limit(OTHER_SEEDS_SHOWN).map(String::valueOf);
            String more = seeds.size() - 1 > OTHER_SEEDS_SHOWN ? ", ..." : "";
            return Optional.of(shown.collect(Collectors.joining(", ", "also: ", more)))
                    .filter(any -> seeds.size() > 1);
        }
    }

    /**
     * Summarizes the runs of a variant.
     *
     * @param variantCount the number of variants of the whole command
     */
    public static ScenarioResult of(VariantResult result, Path out, int variantCount) {
        var folder = result.folder();
        List<Failure> failures = failuresOf(result);
        long notRun = folder.seeds().count()
                - result.totals().count(RunResult.Verdict.PASSED)
                - failures.stream().mapToLong(failure -> failure.seeds().size()).sum();

        var values = new TreeMap<Long, Map<Metric, Double>>();
        var operations = new TreeMap<Long, Map<Metric, Double>>();
        int maxStoredSeeds = Math.max(MIN_STORED_SEEDS, STORED_RUNS / variantCount);
        var storedRuns = result.runs().filter(run -> !isInterrupted(run)).limit(maxStoredSeeds);
        storedRuns.forEach(run -> {
            values.put(run.seed(), result.metricsOf(run));
            operations.put(run.seed(), durationsByOperation(run));
        });
        var samples = MetricSample.of(result.means(), values);

        var seeds = folder.seeds();
        var firstRun = result.runs().findFirst();
        return new ScenarioResult(
                folder.label(),
                folder.file(),
                folder.variant().values(),
                worstOutcome(failures, notRun),
                seeds.first() + ".." + seeds.last(),
                seeds.count(),
                notRun,
                result.runs().map(RunResult::wallTime).reduce(Duration.ZERO, Duration::plus),
                folder.command(),
                failures,
                byColumn(samples),
                reportLinks(result, out),
                folder.name(),
                folder.scenario().description(),
                result.warnings(),
                settingsOf(folder),
                List.copyOf(values.keySet()),
                samples,
                MetricSample.ofCommon(operations),
                firstRun.flatMap(ScenarioResult::limitOf),
                firstRun.map(RunResult::bounds).orElse(List.of()),
                firstRun.map(ScenarioResult::failedAttemptsOf).orElse(List.of()),
                /* cost= */ Optional.empty());
    }

    /**
     * Summarizes a single stored run. The link to its report is relative to the run's folder.
     *
     * @param name the name of the result; a baseline is compared with the result that has the same name
     */
    public static ScenarioResult of(StoredRun stored, String name) {
        var run = stored.result();
        long notRun = isInterrupted(run) ? 1 : 0;
        List<Failure> failures = notRun > 0 || run.outcome() == RunResult.Verdict.PASSED
                ? List.of()
                : List.of(failure(
                        new FailureGroup(run, List.of(run.seed())),
                        stored.replayCommand(),
                        Optional.of(stored.folder())));
        var samples = MetricSample.ofCommon(Collections.singletonMap(run.seed(), run.metricValues()));
        return new ScenarioResult(
                name,
                /* file= */ name,
                /* variant= */ Collections.emptyMap(),
                worstOutcome(failures, notRun),
                run.seed() + ".." + run.seed(),
                /* runs= */ 1,
                notRun,
                run.wallTime(),
                stored.replayCommand(),
                failures,
                byColumn(samples),
                Collections.singletonMap(run.seed(), "report.html"),
                /* scenario= */ name,
                /* description= */ "",
                run.warnings(),
                ChangedSetting.valuesOf(Source.read(stored.lockFile())),
                List.of(run.seed()),
                samples,
                MetricSample.ofCommon(Collections.singletonMap(run.seed(), durationsByOperation(run))),
                limitOf(run),
                run.bounds(),
                failedAttemptsOf(run),
                /* cost= */ Optional.empty());
    }

    private static List<String> failedAttemptsOf(RunResult run) {
        return run.operations().stream()
                .filter(attempt -> attempt.outcome() != Expectation.Outcome.COMPLETED)
                .map(attempt -> attempt.operation() + " " + attempt.node() + ": " + attempt.reason())
                .toList();
    }

    private static List<Failure> failuresOf(VariantResult result) {
        var folder = result.folder();
        var failures = new ArrayList<Failure>();
        for (var group : result.totals().failures()) {
            var firstRun = group.first();
            if (!isInterrupted(firstRun)) {
                var runFolder = folder.hasReportOf(firstRun)
                        ? Optional.of(folder.runFolder(firstRun.seed()))
                        : Optional.<Path>empty();
                failures.add(failure(group, folder.replayCommand(firstRun), runFolder));
            }
        }
        return failures;
    }

    private static Map<String, String> settingsOf(VariantFolder folder) {
        var settings =
                ChangedSetting.valuesOf(ScenarioWriter.toTree(folder.scenario()).withLocations(folder.file()));
        var seeds = folder.seeds();
        settings.put("seed", seeds.first() + (seeds.count() > 1 ? ".." + seeds.last() : ""));
        return settings;
    }

    private static Map<Long, String> reportLinks(VariantResult result, Path out) {
        var folder = result.folder();
        var links = new TreeMap<Long, String>();
        result.runs().filter(folder::hasReportOf).forEach(run -> {
            var report = folder.runFolder(run.seed()).resolve("report.html");
            links.put(run.seed(), out.toUri().relativize(report.toUri()).toString());
        });
        return links;
    }

    private static Optional<String> limitOf(RunResult run) {
        return OperationLimits.slowestOperation(run)
                .map(operation -> operation.limits().get(0).briefCause());
    }

    private static Status worstOutcome(List<Failure> failures, long notRun) {
        return failures.stream()
                .map(Failure::outcome)
                .min(Comparator.naturalOrder())
                .orElse(notRun > 0 ? Status.INCOMPLETE : Status.PASSED);
    }

    private static Map<String, Double> byColumn(List<MetricSample> samples) {
        var means = new LinkedHashMap<String, Double>();
        samples.forEach(
                sample -> means.put(sample.metric().column(), sample.summary().mean()));
        return means;
    }

    /**
     * Returns the duration of each completed operation in seconds. The ordinary metric is the mean over all operations of a
     * kind, which would hide that one of them has become slower.
     */
    private static Map<Metric, Double> durationsByOperation(RunResult run) {
        var durations = new LinkedHashMap<Metric, Double>();
        for (var operation : run.operations()) {
            if (operation.outcome() == Expectation.Outcome.COMPLETED) {
                var metric = new Metric(
                        operation.operation() + ".duration",
                        Metric.Unit.SECONDS,
                        Metric.Direction.LOWER_IS_BETTER,
                        "the duration of " + operation.operation() + " " + operation.node());
                durations.merge(
                        metric, operation.ended().minus(operation.started()).toNanos() / 1e9, Math::max);
            }
        }
        return durations;
    }

    static boolean isInterrupted(RunResult run) {
        return run.isPartial() && run.wasEndedBy(EarlyEnd.Kind.INTERRUPTED);
    }

    private static Failure failure(FailureGroup group, String replay, Optional<Path> folder) {
        var run = group.first();
        var status = run.wasEndedBy(EarlyEnd.Kind.ERROR)
                ? Status.ERROR
                : Status.valueOf(run.outcome().name());
        var explain = Offender.hasExplanation(run) ? folder.map(StoredRun::explainCommand) : Optional.<String>empty();
        return new Failure(
                status,
                run.summary(),
                run.reason(),
                group.seeds(),
                replay,
                explain,
                missedBound(run),
                FailurePattern.of(run),
                run.remedy());
    }

    private static Optional<String> missedBound(RunResult run) {
        var failure = run.failure().filter(violation -> violation.kind() == ViolationKind.EXPECTATION_NOT_MET);
        if (failure.isEmpty() || !run.dataLoss().isEmpty()) {
            return Optional.empty();
        }
        return run.expectations().stream()
                .filter(RunResult.ExpectationRun::failsRun)
                .findFirst()
                .flatMap(run::boundOf)
                .map(bound -> bound.title() + ": " + failure.get().message());
    }

    /** Returns whether all runs have ended and passed their checks, regardless of a baseline. */
    boolean hasPassedChecks() {
        return failures.isEmpty() && notRun == 0;
    }

    /** Returns this result with the outcome that a comparison gives it, which replaces that of an earlier comparison. */
    ScenarioResult withRegression(boolean hasRegressed) {
        return withOutcome(hasRegressed && hasPassedChecks() ? Status.REGRESSED : worstOutcome(failures, notRun));
    }

    /** Returns whether all runs have passed their checks, but a metric is worse than in the baseline. */
    public boolean hasRegressed() {
        return outcome == Status.REGRESSED;
    }

    List<Long> failedSeeds() {
        return failures.stream()
                .flatMap(failure -> failure.seeds().stream())
                .sorted()
                .toList();
    }

    /** Returns the number of runs that have ended. */
    long finishedRuns() {
        return runs - notRun;
    }

    /** Formats the number of runs with each outcome: {@code 5 passed, 1 failed}. */
    public String formatOutcomes() {
        return formatOutcomes(List.of(this));
    }

    static String formatOutcomes(List<ScenarioResult> results) {
        var counts = new LinkedHashMap<String, Long>();
        for (var result : results) {
            counts.merge(
                    result.hasRegressed() ? "regressed" : "passed",
                    result.finishedRuns() - result.failedSeeds().size(),
                    Long::sum);
            result.failures.forEach(failure -> counts.merge(
                    RunJson.lowerCaseName(failure.outcome()),
                    (long) failure.seeds().size(),
                    Long::sum));
        }
        counts.put("not run", results.stream().mapToLong(ScenarioResult::notRun).sum());
        return formatCounts(counts);
    }

    /** Formats the counts that are not zero, each followed by its word. */
    static String formatCounts(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .filter(count -> count.getValue() > 0)
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    /** Returns the outcome of a seed that has a stored value or a report. */
    Status outcomeOf(long seed) {
        for (var failure : failures) {
            if (failure.seeds().contains(seed)) {
                return failure.outcome();
            }
        }
        if (hasRegressed()) {
            return outcome;
        }
        return notRun == 0 || storedSeeds.contains(seed) ? Status.PASSED : Status.INCOMPLETE;
    }

    /** Returns the metrics that at least one run has. */
    Stream<Metric> measuredMetrics() {
        return samples.stream().map(MetricSample::metric);
    }

    /** Finds a metric by its name and unit, because another version of RingSim may describe it in other words. */
    private Optional<MetricSample> sample(Metric metric) {
        return samples.stream()
                .filter(sample -> sample.metric().column().equals(metric.column()))
                .findFirst();
    }

    Optional<SampleMean> summary(Metric metric) {
        return sample(metric).map(MetricSample::summary);
    }

    /** Returns the value of a metric in each stored seed that has the metric. */
    Map<Long, Double> values(Metric metric) {
        return sample(metric).map(MetricSample::values).orElse(Collections.emptyMap());
    }

    /** Formats the mean of a metric, or returns a dash if no run has the metric. */
    String format(Metric metric) {
        return summary(metric).map(mean -> mean.format(metric, finishedRuns())).orElse("-");
    }
}
