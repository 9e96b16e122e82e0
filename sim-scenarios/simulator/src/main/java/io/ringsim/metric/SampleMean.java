package io.ringsim.metric;

import java.util.Optional;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.StatisticalSummary;

/**
 * The mean of a metric over the seeds of a variant.
 *
 * @param count the number of runs that have the metric
 * @param ci95 half the width of the mean's 95 % confidence interval, from Student's t-distribution; empty for one run
 */
public record SampleMean(long count, double mean, Optional<Double> ci95, double min, double max) {
    public static SampleMean of(StatisticalSummary sample) {
        long count = sample.getN();
        Optional<Double> margin = count < 2
                ? Optional.empty()
                : Optional.of(new TDistribution(count - 1.0).inverseCumulativeProbability(0.975)
                        * sample.getStandardDeviation()
                        / Math.sqrt((double) count));
        return new SampleMean(count, sample.getMean(), margin, sample.getMin(), sample.getMax());
    }

    /** Formats the mean and its interval, followed by the count if only some of the runs have the metric. */
    public String format(Metric metric, long runs) {
        return metric.format(mean)
                + ci95.map(margin -> " +/- " + (margin == 0 ? "0" : metric.format(margin)))
                        .orElse("")
                + (count < runs ? " (n=" + count + ")" : "");
    }
}
