package io.ringsim.metric;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Suggestion;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The metrics that {@code --metric} selects.
 *
 * @param patterns names with or without the unit, in which {@code *} matches any text; empty for the default
 */
public record MetricSelection(List<String> patterns) {
    /** The default table has at most this many columns for operations, for steps and for levels. */
    private static final int MAX_OF_A_KIND = 2;

    /** The factor by which two values must differ to be worth a column. */
    private static final double NOTABLE = 1.02;

    private static final String TOTAL = "operations\\.duration";
    private static final String SHOWN_IF_DIFFERENT = "balance|clients\\.throughput";
    private static final String SHOWN_UNLESS_ZERO =
            "streamed|under_replicated|clients\\.stale_reads|pending_hints\\.drain_time|compaction_backlog\\.peak";

    public MetricSelection {
        patterns = List.copyOf(patterns);
    }

    /** Returns the selected metrics in the order of the patterns, or by default all metrics. */
    public List<Metric> orAll(List<Metric> metrics) {
        return patterns.isEmpty()
                ? metrics
                : patterns.stream()
                        .flatMap(pattern -> matching(pattern, metrics).stream())
                        .distinct()
                        .toList();
    }

    /**
     * Returns the selected metrics, or by default the few that fit a table and are informative.
     *
     * @param rows the value of each metric in each variant of a scenario
     */
    public List<Metric> orMain(List<Map<Metric, Double>> rows) {
        var metrics =
                rows.stream().flatMap(row -> row.keySet().stream()).distinct().toList();
        if (!patterns.isEmpty()) {
            return orAll(metrics);
        }
        var main = new ArrayList<>(durations(metrics, rows));
        main.addAll(
                clients(metrics.stream().filter(metric -> isInAll(metric, rows)).toList()));
        for (var metric : named(SHOWN_UNLESS_ZERO, metrics)) {
            if (range(metric, rows).getMax() > 0) {
                main.add(metric);
            }
        }
        var fullness = named("disk_used\\.peak", metrics).stream()
                .filter(metric -> metric.unit() == Metric.Unit.PERCENT
                        && range(metric, rows).getMax() >= 1)
                .toList();
        main.addAll(fullness);
        for (var metric : named(SHOWN_IF_DIFFERENT + (fullness.isEmpty() ? "|disk_used\\.peak" : ""), metrics)) {
            var range = range(metric, rows);
            if (rows.size() == 1 || range.getMax() > NOTABLE * range.getMin()) {
                main.add(metric);
            }
        }
        return main.isEmpty() ? named("run_time", metrics) : main;
    }

    /** Returns the durations of a few kinds of operation, and their total unless it repeats the first of them. */
    private static List<Metric> durations(List<Metric> metrics, List<Map<Metric, Double>> rows) {
        var kinds = metrics.stream()
                .filter(metric -> isOperation(metric) || metric.name().matches("step\\.rolling-.*\\.duration"))
                .toList();
        if (kinds.isEmpty() || kinds.size() > MAX_OF_A_KIND) {
            return kinds.isEmpty() ? kinds : total(metrics);
        }
        var durations = new ArrayList<>(kinds);
        for (var total : named(TOTAL, metrics)) {
            if (rows.stream()
                    .anyMatch(row -> row.getOrDefault(total, 0.0) > NOTABLE * row.getOrDefault(kinds.get(0), 0.0))) {
                durations.add(total);
            }
        }
        return durations;
    }

    private static List<Metric> total(List<Metric> metrics) {
        return named(named(TOTAL, metrics).isEmpty() ? "run_time" : TOTAL, metrics);
    }

    /** Returns whether a metric can be compared across the rows. That of a step can only if they all have the step. */
    private static boolean isInAll(Metric metric, List<Map<Metric, Double>> rows) {
        return !metric.name().startsWith("clients.during.")
                || rows.stream().allMatch(row -> row.isEmpty() || row.containsKey(metric));
    }

    private static DoubleSummaryStatistics range(Metric metric, List<Map<Metric, Double>> rows) {
        return rows.stream()
                .filter(row -> row.containsKey(metric))
                .mapToDouble(row -> row.getOrDefault(metric, 0.0))
                .summaryStatistics();
    }

    /** Returns whether a metric is the duration of one kind of operation, such as {@code bootstrap.duration}. */
    public static boolean isOperation(Metric metric) {
        return metric.name().matches("[^.]+\\.duration") && !metric.name().matches(TOTAL);
    }

    /** Returns the selected metrics, or by default those that different scenarios have in common. */
    public List<Metric> orSummary(List<Metric> metrics) {
        var summary = new ArrayList<>(total(metrics));
        List.of("streamed", "clients\\.p99", "clients\\.error_rate")
                .forEach(name -> summary.addAll(named(name, metrics)));
        return patterns.isEmpty() ? summary : orAll(metrics);
    }

    /** Returns latencies and error rates of the same period: of each step if there are few, and otherwise of the whole run. */
    private static List<Metric> clients(List<Metric> metrics) {
        var latencies = named("clients\\.during\\..*\\.p99", metrics);
        var errors = named("clients\\.during\\..*\\.error_rate", metrics);
        if (latencies.isEmpty() || latencies.size() > MAX_OF_A_KIND) {
            var levels = named("clients\\.level\\..*\\.error_rate", metrics);
            latencies = named("clients\\.p99", metrics);
            errors = levels.size() == MAX_OF_A_KIND ? levels : named("clients\\.error_rate", metrics);
        }
        return Stream.concat(latencies.stream(), errors.stream()).toList();
    }

    private static List<Metric> named(String regex, List<Metric> metrics) {
        return metrics.stream().filter(metric -> metric.name().matches(regex)).toList();
    }

    /** Returns the selected metrics, or by default about a screenful. */
    public List<Metric> orOverview(List<Metric> metrics) {
        return patterns.isEmpty()
                ? named(
                        "[^.]+(\\.duration|\\.peak)?|clients\\.[^.]+|clients\\.(workload|level|during)\\..*\\.(p99|error_rate)",
                        metrics)
                : orAll(metrics);
    }

    /**
     * Checks that each pattern matches a metric.
     *
     * @throws io.ringsim.input.BadInput otherwise
     */
    public void requireAmong(List<Metric> metrics, String option) {
        var problems = new Problems();
        String examples = new MetricSelection(List.of())
                .orSummary(metrics).stream().map(Metric::name).collect(Collectors.joining(", "));
        var names = metrics.stream().map(Metric::name).toList();
        unmatched(metrics)
                .forEach(pattern -> problems.error(
                        Source.of(option, ""),
                        "'" + pattern + "' matches no metric",
                        Suggestion.closest(pattern, names)
                                .map(name -> "did you mean " + name + "?")
                                .orElse("use for example " + examples + "; '*' selects all")));
        problems.throwIfAny();
    }

    /** Returns the patterns that match none of the metrics. */
    public List<String> unmatched(List<Metric> metrics) {
        return patterns.stream()
                .filter(pattern -> matching(pattern, metrics).isEmpty())
                .toList();
    }

    private static List<Metric> matching(String pattern, List<Metric> metrics) {
        var matches = Pattern.compile(
                        Stream.of(pattern.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*")))
                .asMatchPredicate();
        return metrics.stream()
                .filter(metric -> matches.test(metric.name()) || matches.test(metric.column()))
                .toList();
    }
}
