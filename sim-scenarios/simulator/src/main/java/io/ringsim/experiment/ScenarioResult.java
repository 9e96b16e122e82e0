package io.ringsim.experiment;

import io.ringsim.data.Amounts;
import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Metric;
import io.ringsim.sweep.FailureGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The summary of the runs of one variant of a scenario.
 *
 * @param name the scenario's name, followed by the varied values
 * @param seeds the requested seeds, as {@code A..B}
 * @param runs the number of runs that were requested
 * @param notRun how many of those were not started, or were interrupted
 * @param wallTime the sum over all runs
 * @param command the shell command that runs the variant, without a seed
 * @param metrics the mean of each metric, by its {@link Metric#column}
 * @param reports the report of each seed that has one, as a URI relative to the output directory
 */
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
        Map<Long, String> reports) {
    /** The outcomes, worst first. Only the comparison with a baseline gives {@link #REGRESSED}. */
    public enum Status {
        ERROR,
        FAILED,
        REGRESSED,
        UNDECIDED,
        INCOMPLETE,
        PASSED
    }

    /** The seeds that ended in the same way without passing, with the {@link RunResult#summary}, the reason and the replay command of the first. */
    public record Failure(Status outcome, String summary, String reason, List<Long> seeds, String replay) {}

    public static ScenarioResult of(VariantResult result, Path out) {
        var folder = result.folder();
        var failures = result.totals().failures().stream()
                .filter(group -> !isInterrupted(group.first()))
                .map(group -> failure(folder, group))
                .toList();
        long notRun = folder.seeds().count()
                - result.totals().count(RunResult.Verdict.PASSED)
                - failures.stream().mapToLong(failure -> failure.seeds().size()).sum();
        var metrics = new LinkedHashMap<String, Double>();
        result.means().forEach((metric, mean) -> metrics.put(metric.column(), mean.mean()));
        var reports = new TreeMap<Long, String>();
        result.runs()
                .filter(folder::holds)
                .forEach(run -> reports.put(
                        run.seed(),
                        out.toUri()
                                .relativize(folder.run(run.seed())
                                        .resolve("report.html")
                                        .toUri())
                                .toString()));
        return new ScenarioResult(
                folder.label(),
                folder.file(),
                folder.variant().values(),
                failures.stream()
                        .map(Failure::outcome)
                        .min(Comparator.naturalOrder())
                        .orElse(notRun > 0 ? Status.INCOMPLETE : Status.PASSED),
                folder.seeds().first() + ".." + folder.seeds().last(),
                folder.seeds().count(),
                notRun,
                result.runs().map(RunResult::wallTime).reduce(Duration.ZERO, Duration::plus),
                folder.command(),
                failures,
                metrics,
                reports);
    }

    static boolean isInterrupted(RunResult run) {
        return run.isPartial() && !run.endedBy(EarlyEnd.Kind.ERROR);
    }

    private static Failure failure(VariantFolder folder, FailureGroup group) {
        var run = group.first();
        var status = run.endedBy(EarlyEnd.Kind.ERROR)
                ? Status.ERROR
                : Status.valueOf(run.outcome().name());
        return new Failure(status, run.summary(), run.reason(), group.seeds(), folder.replay(run));
    }

    List<Long> failedSeeds() {
        return failures.stream()
                .flatMap(failure -> failure.seeds().stream())
                .sorted()
                .toList();
    }

    /** Returns how many of the runs passed, and how many did not run. */
    public String counts() {
        return (runs - notRun - failedSeeds().size()) + " of " + Amounts.count(runs, "run") + " passed"
                + (notRun > 0 ? ", " + notRun + " did not run" : "");
    }
}
