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
    /** A two-sided 95 % interval leaves out 2.5 % on each side. */
    private static final double UPPER_QUANTILE = 0.975;

    public static SampleMean of(StatisticalSummary sample) {
        long count = sample.getN();
        Optional<Double> margin = count < 2 ? Optional.empty() : Optional.of(marginOfError(sample));
        return new SampleMean(count, sample.getMean(), margin, sample.getMin(), sample.getMax());
    }

    private static double marginOfError(StatisticalSummary sample) {
        double count = (double) sample.getN();
        double criticalValue = new TDistribution(count - 1).inverseCumulativeProbability(UPPER_QUANTILE);
        // The deviation of equal values can be a rounding error.
        return sample.getMin() == sample.getMax()
                ? 0
                : criticalValue * sample.getStandardDeviation() / Math.sqrt(count);
    }

    /** Formats the mean and its interval, followed by the count if only some of the runs have the metric. */
    public String format(Metric metric, long runs) {
        return metric.format(mean)
                + ci95.map(margin -> " +/- " + (margin == 0 ? "0" : metric.format(margin)))
                        .orElse("")
                + (count < runs ? " (n=" + count + ")" : "");
    }
}
