package io.ringsim.metric;

import java.util.List;

/**
 * The bounds of an expectation on a metric, for summaries and charts.
 *
 * @param expectation the name of the expectation
 * @param title the same in an operator's words: {@code peak disk use at most 90%}
 * @param column the {@link Metric#column} of the metric
 * @param values the lower and the upper bound, as far as they are given, in the metric's unit
 * @param node the only node that counts, or an empty string
 */
public record Bound(
        String expectation, String title, String column, List<Double> values, String node, boolean ofDiskSpace) {}
