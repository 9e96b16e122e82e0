package io.ringsim.metric;

import io.ringsim.metric.RequestGroup.Dimension;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * A row of the {@link MetricTable}, applied to a part of a run. Immutable.
 *
 * @param metric the metric, whose name and description include the subject and the group
 * @param subject the operation, step, keyspace or node that the row is about; empty if it needs none
 * @param groups the groups in which a request must be. The phases among them also select the time.
 */
public record MetricQuery(MetricTable.Row row, Metric metric, String subject, SortedMap<Dimension, String> groups) {
    /** Windows overlap, so that a burst on the border of two of them is not split in half. */
    private static final int WINDOWS_PER_LENGTH = 4;

    /** Returns this query for the requests and the time that are also in the given groups. */
    public MetricQuery in(Map<Dimension, String> more) {
        var all = new TreeMap<>(groups);
        all.putAll(more);
        return new MetricQuery(row, metric, subject, all);
    }

    /** Returns this query for one node. Only the rows of {@link MetricTable.Source#SESSIONS} distinguish nodes. */
    public MetricQuery on(String node) {
        return new MetricQuery(row, metric, node, groups);
    }

    /** Returns a bound in the metric's unit, for error messages. */
    public String example() {
        return metric.unit().example;
    }

    /** Parses a bound in the metric's unit. */
    public double parse(String text) {
        return metric.parse(text);
    }

    /** Returns the value over the whole run so far. */
    public Reading read(Measurements run) {
        return read(scope(run));
    }

    /** Returns the value over the most recent time. A request counts if it has ended in that time. */
    public Reading readLast(Duration length, Measurements run) {
        if (row.source() == MetricTable.Source.REQUESTS && run.now().compareTo(length) < 0) {
            return Reading.none("the clients have not run for a whole window yet");
        }
        var start = run.now().compareTo(length) > 0 ? run.now().minus(length) : Duration.ZERO;
        return read(Scope.since(start, run).narrow(groups));
    }

    /** Passes the value in each window of a length to a consumer. The windows overlap. */
    public void slide(Duration length, Measurements run, BiConsumer<Period, Reading> consumer) {
        var step = length.dividedBy(WINDOWS_PER_LENGTH);
        scope(run)
                .withoutEstimatedFailures()
                .forEachWindow(length, step, (window, scope) -> consumer.accept(window, read(scope)));
    }

    Reading read(Scope scope) {
        return scope.isEmpty() && row.source() != MetricTable.Source.REQUESTS
                ? Reading.none("the selected time is empty; check that its steps run")
                : row.formula().apply(scope, subject);
    }

    private Scope scope(Measurements run) {
        var all = row.source() == MetricTable.Source.REQUESTS ? Scope.ofClients(run) : Scope.ofRing(run);
        return all.narrow(groups);
    }
}
