package io.ringsim.experiment;

import io.ringsim.experiment.MetricChange.Verdict;
import io.ringsim.metric.Metric;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/** The statistical test that decides whether a metric has regressed: its change must exceed the tolerance and the noise. */
final class RegressionRule {
    /** The one-sided confidence level. A suite makes hundreds of comparisons, so 95 % would cause random failures. */
    private static final double CONFIDENCE = 0.999;

    /** The relative difference that is assumed between two single runs of different seeds, whose tokens may differ. */
    private static final double BETWEEN_SEEDS = 0.5;

    private final Metric metric;
    private final Side before;
    private final Side after;
    private final boolean isPaired;

    /** The value of the metric in each seed of a result that takes part in the comparison. */
    private record Side(ScenarioResult result, Map<Long, Double> values) {
        SummaryStatistics statistics() {
            return MetricSample.statistics(values.values());
        }

        Optional<Double> mean() {
            return values.isEmpty()
                    ? Optional.empty()
                    : Optional.of(statistics().getMean());
        }

        Side restrictedTo(Set<Long> seeds) {
            var selected = new TreeMap<>(values);
            selected.keySet().retainAll(seeds);
            return new Side(result, selected);
        }

        double value(long seed) {
            return Objects.requireNonNull(values.get(seed));
        }
    }

    /**
     * Creates the test for one metric. If the two results have seeds in common, only those seeds are compared, in pairs.
     * Otherwise all seeds are compared as independent samples.
     *
     * @param from the value of the metric for each seed of the old result
     * @param to the value of the metric for each seed of the new result
     */
    RegressionRule(
            Metric metric, ScenarioResult old, Map<Long, Double> from, ScenarioResult result, Map<Long, Double> to) {
        this.metric = metric;
        isPaired = !Collections.disjoint(from.keySet(), to.keySet());
        before = new Side(old, from).restrictedTo(isPaired ? to.keySet() : from.keySet());
        after = new Side(result, to).restrictedTo(isPaired ? from.keySet() : to.keySet());
    }

    /**
     * Returns the change and its verdict.
     *
     * @param tolerancePercent in percent; infinite if the metric is not judged
     */
    MetricChange judge(double tolerancePercent) {
        return judge(
                tolerancePercent, Noise.systematicNoise(metric, before.mean().orElse(0.0)));
    }

    /** Judges with a given lower bound of the noise. */
    MetricChange judge(double tolerancePercent, double minNoise) {
        return new MetricChange(metric, before.mean(), after.mean(), verdict(tolerancePercent, minNoise));
    }

    private Verdict verdict(double tolerancePercent, double minNoise) {
        if (before.values.isEmpty() || after.values.isEmpty()) {
            return Verdict.ACCEPTED;
        }
        if (hasTooFewRequests(before) || hasTooFewRequests(after)) {
            return Verdict.TOO_FEW_REQUESTS;
        }
        if (Double.isInfinite(tolerancePercent) || !exceeds(before, after, tolerancePercent, /* noise= */ 0)) {
            return Verdict.ACCEPTED;
        }
        double noise = Math.max(minNoise, noiseWithinRuns(before, after));
        // With two or three seeds, the margin of the t-test is so wide that it would hide almost any regression. The
        // margin is therefore ignored if every pair of runs shows the regression by itself.
        if (!isPaired || !regressesInEverySeed(tolerancePercent)) {
            noise = Math.max(noise, isPaired ? pairedMargin() : unpairedMargin());
        }
        return exceeds(before, after, tolerancePercent, noise) ? Verdict.REGRESSED : Verdict.WITHIN_NOISE;
    }

    private boolean hasTooFewRequests(Side side) {
        return side.values.keySet().stream().anyMatch(seed -> Noise.hasTooFewRequests(metric, side.result, seed));
    }

    private boolean exceeds(Side from, Side to, double tolerancePercent, double noise) {
        double old = from.statistics().getMean();
        double increase = to.statistics().getMean() - old;
        double worsening = metric.direction() == Metric.Direction.LOWER_IS_BETTER ? increase : -increase;
        return worsening > noise && 100 * worsening > tolerancePercent * old;
    }

    private boolean regressesInEverySeed(double tolerancePercent) {
        for (long seed : before.values.keySet()) {
            var from = new Side(before.result, Collections.singletonMap(seed, before.value(seed)));
            var to = new Side(after.result, Collections.singletonMap(seed, after.value(seed)));
            if (!exceeds(from, to, tolerancePercent, noiseWithinRuns(from, to))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the {@link Noise} of the individual runs, propagated to the difference between the two means. */
    private double noiseWithinRuns(Side from, Side to) {
        double squares = 0;
        for (var side : List.of(from, to)) {
            for (long seed : side.values.keySet()) {
                squares += Math.pow(Noise.of(metric, side.result, seed, side.value(seed)) / side.values.size(), 2);
            }
        }
        return Math.sqrt(squares);
    }

    /** Returns the margin of the paired t-test. Effects of the seed itself, such as its tokens, cancel out. */
    private double pairedMargin() {
        var differences = new SummaryStatistics();
        before.values.forEach((seed, value) -> differences.addValue(after.value(seed) - value));
        return margin(differences.getN() - 1, differences.getVariance() / (double) differences.getN());
    }

    /** Returns the margin of the two-sample t-test with pooled variance. */
    private double unpairedMargin() {
        var from = before.statistics();
        var to = after.statistics();
        long degreesOfFreedom = from.getN() + to.getN() - 2;
        if (degreesOfFreedom == 0) {
            return BETWEEN_SEEDS * from.getMean();
        }
        double pooledVariance = (from.getSecondMoment() + to.getSecondMoment()) / (double) degreesOfFreedom;
        return margin(degreesOfFreedom, pooledVariance / (double) from.getN() + pooledVariance / (double) to.getN());
    }

    private static double margin(long degreesOfFreedom, double variance) {
        return degreesOfFreedom == 0
                ? 0
                : new TDistribution((double) degreesOfFreedom).inverseCumulativeProbability(CONFIDENCE)
                        * Math.sqrt(variance);
    }
}
