package io.ringsim.experiment;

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
    public List<RunMetric> orAll(List<RunMetric> metrics) {
        return patterns.isEmpty()
                ? metrics
                : patterns.stream()
                        .flatMap(pattern -> matching(pattern, metrics).stream())
                        .distinct()
                        .toList();
    }

    /** Returns the selected metrics, or by default the few that fit a table. */
    public List<RunMetric> orMain(List<RunMetric> metrics) {
        return (patterns.isEmpty() ? new MetricSelection(List.of("*.duration", "streamed", "run_time")) : this)
                .orAll(metrics);
    }

    /** Returns the patterns that match none of the metrics. */
    public List<String> unmatched(List<RunMetric> metrics) {
        return patterns.stream()
                .filter(pattern -> matching(pattern, metrics).isEmpty())
                .toList();
    }

    private static List<RunMetric> matching(String pattern, List<RunMetric> metrics) {
        var matches = Pattern.compile(
                        Stream.of(pattern.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*")))
                .asMatchPredicate();
        return metrics.stream()
                .filter(metric -> matches.test(metric.name()) || matches.test(metric.column()))
                .toList();
    }
}
