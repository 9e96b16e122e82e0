package io.ringsim.metric;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Suggestion;
import java.util.ArrayList;
import java.util.List;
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

    /** Returns the selected metrics, or by default the few that fit a table. */
    public List<Metric> orMain(List<Metric> metrics) {
        if (!patterns.isEmpty()) {
            return orAll(metrics);
        }
        var durations = named("([^.]+|step\\.rolling-.*)\\.duration", metrics);
        var main = new ArrayList<>(durations.size() > MAX_OF_A_KIND ? named("run_time", metrics) : durations);
        main.addAll(clients(metrics));
        if (durations.stream().anyMatch(duration -> !duration.name().contains("restart"))) {
            main.addAll(named("streamed", metrics));
        }
        main.addAll(named("compaction_backlog\\.peak", metrics));
        return main.isEmpty() ? named("run_time", metrics) : main;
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
                .orMain(metrics).stream().map(Metric::name).collect(Collectors.joining(", "));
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
