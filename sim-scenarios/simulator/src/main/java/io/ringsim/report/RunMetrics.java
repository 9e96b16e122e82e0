package io.ringsim.report;

import io.ringsim.history.RunResult;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricTable;

/** Looks up the built-in metrics of a run by name, such as {@code streamed} or {@code pending_hints.peak}. */
record RunMetrics(RunResult run) {
    /** Returns the value of a metric, or 0 if the run has no value for it. */
    double value(String name) {
        return run.metrics().getOrDefault(find(name).column(), 0.0);
    }

    /** Returns the value of a metric as text, with its unit. */
    String format(String name) {
        return find(name).format(value(name));
    }

    private static Metric find(String name) {
        return MetricTable.BUILT_IN.find(name).get(0).metric();
    }
}
