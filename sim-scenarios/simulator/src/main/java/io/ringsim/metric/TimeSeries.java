package io.ringsim.metric;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The values of metrics in consecutive windows from the start of a run. The last window may be shorter.
 *
 * @param values the value in each window, by {@link Metric#column}; NaN where a window has none
 * @param disks the use of each node's disk, at its own times
 */
public record TimeSeries(Duration window, Map<String, List<Double>> values, List<DiskRow> disks) {
    public static final TimeSeries EMPTY = new TimeSeries(Duration.ofSeconds(1), Collections.emptyMap(), List.of());

    private static final int MAX_WINDOWS = 300;
    private static final long[] ROUND_SECONDS = {1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21_600, 86_400};

    /** Returns the series of all metrics that vary in time and have a value, in at most 300 windows of a round length. */
    public static TimeSeries of(Measurements run) {
        var series = of(run.table().timeSeriesQueries(), windowFor(run.now()), run);
        series.values.values().removeIf(TimeSeries::hasNoValue);
        return new TimeSeries(series.window, series.values, run.disks().rows());
    }

    /** Returns the series of some metrics, which must select the same groups. */
    public static TimeSeries of(List<MetricQuery> queries, Duration window, Measurements run) {
        var values = new LinkedHashMap<String, List<Double>>();
        var wholeRun = Scope.ofClients(run).narrow(queries.get(0).groups());
        for (var start = Duration.ZERO; start.compareTo(run.now()) < 0; start = start.plus(window)) {
            var period = new Period(start, start.plus(window))
                    .intersect(run.wholeRun().get(0));
            var scope = wholeRun.inWindow(period, start.plus(window));
            for (var query : queries) {
                values.computeIfAbsent(query.metric().column(), any -> new ArrayList<>())
                        .add(query.read(scope).value());
            }
        }
        return new TimeSeries(window, values, List.of());
    }

    private static boolean hasNoValue(List<Double> windowValues) {
        return windowValues.stream().allMatch(value -> value.isNaN());
    }

    private static Duration windowFor(Duration runTime) {
        for (long seconds : ROUND_SECONDS) {
            if (runTime.toSeconds() < seconds * MAX_WINDOWS) {
                return Duration.ofSeconds(seconds);
            }
        }
        return Duration.ofSeconds(ROUND_SECONDS[ROUND_SECONDS.length - 1]);
    }
}
