package io.ringsim.experiment;

import io.ringsim.metric.Metric;
import io.ringsim.metric.SampleMean;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/**
 * The values of a metric in the runs of one variant.
 *
 * @param summary the statistics of all runs
 * @param values the value of each {@linkplain ScenarioResult#storedSeeds stored seed} that has the metric
 */
public record MetricSample(Metric metric, SampleMean summary, Map<Long, Double> values) {
    /** Returns the samples of metrics, given their statistics and the metrics of each stored seed. */
    static List<MetricSample> of(Map<Metric, SampleMean> means, Map<Long, Map<Metric, Double>> bySeed) {
        var samples = new ArrayList<MetricSample>();
        means.forEach((metric, mean) -> samples.add(new MetricSample(metric, mean, valuesOf(metric, bySeed))));
        return samples;
    }

    /** Returns the samples of the metrics that every one of the seeds has. */
    static List<MetricSample> ofCommon(Map<Long, Map<Metric, Double>> bySeed) {
        var samples = new ArrayList<MetricSample>();
        Map<Metric, Double> firstRun = bySeed.values().stream().findFirst().orElse(Collections.emptyMap());
        for (var metric : firstRun.keySet()) {
            var values = valuesOf(metric, bySeed);
            if (values.size() == bySeed.size()) {
                samples.add(new MetricSample(metric, SampleMean.of(statistics(values.values())), values));
            }
        }
        return samples;
    }

    static SummaryStatistics statistics(Collection<Double> values) {
        var statistics = new SummaryStatistics();
        values.forEach(statistics::addValue);
        return statistics;
    }

    private static Map<Long, Double> valuesOf(Metric metric, Map<Long, Map<Metric, Double>> bySeed) {
        var values = new TreeMap<Long, Double>();
        bySeed.forEach((seed, metrics) -> {
            if (metrics.containsKey(metric)) {
                values.put(seed, metrics.get(metric));
            }
        });
        return values;
    }
}
