package io.ringsim.experiment;

import io.ringsim.experiment.RunMetric.Unit;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.log.RunResult;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Derives the named metrics of a run from its result. Tables, CSV, JSON, plots and comparisons all use these metrics. */
public final class RunMetrics {
    private final Map<RunMetric, Double> values = new LinkedHashMap<>();

    private RunMetrics() {}

    /** Returns the metrics that have a value in this run, in the order of reports. */
    public static Map<RunMetric, Double> of(RunResult run) {
        var metrics = new RunMetrics();
        metrics.addOperations(run);
        metrics.addTotals(run);
        return metrics.values;
    }

    private void addOperations(RunResult run) {
        run.operations().stream()
                .filter(operation -> operation.outcome() == Expectation.Outcome.COMPLETED)
                .collect(Collectors.groupingBy(
                        RunResult.OperationRun::operation,
                        LinkedHashMap::new,
                        Collectors.averagingDouble(
                                operation -> seconds(operation.ended().minus(operation.started())))))
                .forEach((operation, mean) -> add(operation + ".duration", Unit.SECONDS, mean));
    }

    private void addTotals(RunResult run) {
        add(
                "streamed",
                Unit.BYTES,
                run.nodes().stream()
                        .mapToDouble(node -> (double) node.bytesIn())
                        .sum());
        add(
                "file_retries",
                Unit.COUNT,
                run.operations().stream()
                        .flatMap(operation -> operation.sessions().stream())
                        .mapToInt(RunResult.SessionRun::retries)
                        .sum());
        add("run_time", Unit.SECONDS, seconds(run.virtualTime()));
    }

    private void add(String name, Unit unit, double value) {
        values.put(new RunMetric(name, unit), value);
    }

    private static double seconds(Duration time) {
        return time.toNanos() / 1e9;
    }
}
