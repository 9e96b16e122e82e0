package io.ringsim.metric;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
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

    public MetricSelection {
        patterns = List.copyOf(patterns);
    }

    /** Returns the selected metrics in the order of the patterns, or by default all metrics. */
    public List<Metric> select(List<Metric> metrics) {
        return patterns.isEmpty()
                ? metrics
                : patterns.stream()
                        .flatMap(pattern -> metricsMatching(pattern, metrics).stream())
                        .distinct()
                        .toList();
    }

    /** Returns whether a metric is the duration of one kind of operation, such as {@code bootstrap.duration}. */
    public static boolean isOperationDuration(Metric metric) {
        return MetricTable.BUILT_IN.operationOf(metric).isPresent();
    }

    /**
     * Checks that each pattern matches a metric.
     *
     * @throws io.ringsim.input.BadInputException otherwise
     */
    public void requireMatches(List<Metric> metrics, String option) {
        var problems = new Problems();
        var names = metrics.stream().map(Metric::name).toList();
        for (String pattern : unmatchedPatterns(metrics)) {
            String remedy = MetricTable.suggestName(pattern, names);
            problems.error(Source.of(option, ""), "'" + pattern + "' matches no metric", remedy);
        }
        problems.throwIfAny();
    }

    /** Returns the patterns that match none of the metrics. */
    public List<String> unmatchedPatterns(List<Metric> metrics) {
        return patterns.stream()
                .filter(pattern -> metricsMatching(pattern, metrics).isEmpty())
                .toList();
    }

    private static List<Metric> metricsMatching(String pattern, List<Metric> metrics) {
        var regex = Stream.of(pattern.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        var matches = Pattern.compile(regex).asMatchPredicate();
        return metrics.stream()
                .filter(metric -> matches.test(metric.name()) || matches.test(metric.column()))
                .toList();
    }
}
