package io.ringsim.experiment;

import static io.ringsim.metric.RequestStatistic.FAILED;
import static io.ringsim.metric.RequestStatistic.P50;
import static io.ringsim.metric.RequestStatistic.P999;
import static io.ringsim.metric.RequestStatistic.REQUESTS;
import static io.ringsim.metric.RequestStatistic.STALE_RATE;
import static io.ringsim.metric.RequestStatistic.STALE_READS;

import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricSelection;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.RequestStatistic;
import io.ringsim.operation.OperationKind;
import io.ringsim.setup.MembershipKind;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.math3.distribution.NormalDistribution;

/**
 * The amount by which a metric of one run can differ from that of an equivalent run with the same seed. Any edit of a
 * scenario shifts the random latencies of its messages and disk operations, so even equal seeds give different values.
 *
 * <p>The constants were measured with harmless edits of the recipes; {@code BaselineTest} repeats that measurement.
 */
final class Noise {
    /** The number of requests that must be slower than a percentile. With fewer, single outliers decide its value. */
    private static final int TAIL_REQUESTS = 10;

    /**
     * The noise in the duration of one individual operation, in seconds. Which of several operations has to flush a
     * memtable or to stream a recent write differs between runs.
     */
    static final double SINGLE_OPERATION = 0.5;

    /** The noise that round trips and fsyncs cause in the duration of an operation, in seconds. */
    private static final double OPERATION = 0.05;

    /** The random delays of a longer operation add up to this factor times the square root of its seconds. */
    private static final double RANDOM_WALK = 0.09;

    /** The fraction by which a very short operation is slower in all seeds if the clients leave it more to flush. */
    private static final double FLUSH_BIAS = 0.18;

    /**
     * The systematic noise in the duration of a repair, in seconds. How often a repair overlaps with a write depends on the
     * workload rather than on the seed, so more seeds do not average it out.
     */
    private static final double REPAIR_BIAS = 0.1;

    /**
     * The random noise in the duration of a repair, in seconds. A repair opens additional stream sessions if a write
     * happens to be in flight during its validation.
     */
    private static final double REPAIR = 0.15;

    /** Replaces {@link #REPAIR} if the run has streamed between datacenters, where each round trip is far longer. */
    private static final double REMOTE_REPAIR = 0.7;

    /** The noise in any other time, in seconds. Such a time can depend on a round of gossip or on a polling interval. */
    private static final double GOSSIP_ROUND = 1;

    /** The noise in the duration of a join, in seconds. The node waits for gossip rounds, whose phase is random. */
    private static final double GOSSIP_JOIN = 1.5;

    /** The noise in a number of bytes. Whether a few rows are flushed or repaired depends on the timing of writes. */
    private static final double BYTE_NOISE = 1 << 20;

    /**
     * The noise in disk space, in bytes. A compaction of this size takes about as long as the noise of an operation. It
     * may therefore end before or after the next stream session, which decides the inputs of the next compaction.
     */
    private static final double SHORT_COMPACTION = 16 << 20;

    /** The noise in a utilization, in percentage points, which a single flush or compaction can cause. */
    private static final double PERCENTAGE_POINTS = 1;

    /** The standard errors that a count may differ by. */
    private static final double COUNT_ERRORS = 3;

    /** The standard errors that a percentile may differ by. That error is only an estimate, hence the larger number. */
    private static final double PERCENTILE_ERRORS = 4;

    /** The name of the metric that counts the declared requests of one {@code KEYSPACE.TABLE}. */
    private static final Pattern DECLARED_REQUESTS = Pattern.compile("clients\\.workload\\.[^.]+\\.[^.]+\\.requests");

    private static final MetricTable TABLE = MetricTable.BUILT_IN;
    private static final NormalDistribution NORMAL = new NormalDistribution(null, 0, 1);

    private Noise() {}

    /**
     * Returns the noise that one run contributes to a comparison. The contributions of two runs combine as the root of the
     * sum of their squares, so a constant that was measured between two runs is divided by the square root of 2.
     */
    static double of(Metric metric, ScenarioResult result, long seed, double value) {
        double requestCount = siblingValue(metric, REQUESTS, result, seed);
        if (requestCount > 0 && quantile(metric) > 0) {
            return PERCENTILE_ERRORS * value * relativeError(metric, result, seed, latencyCount(metric, result, seed));
        }
        if (requestCount > 0 && TABLE.statisticOf(metric).orElseThrow() == STALE_RATE) {
            // The denominator of this rate is the reads, not all requests.
            return COUNT_ERRORS * value / Math.sqrt(Math.max(1, siblingValue(metric, STALE_READS, result, seed)));
        }
        if (requestCount > 0 && metric.unit() == Metric.Unit.PERCENT) {
            return COUNT_ERRORS * 100 * Math.sqrt(siblingValue(metric, FAILED, result, seed)) / requestCount;
        }
        return switch (metric.unit()) {
            case COUNT -> COUNT_ERRORS * Math.sqrt(value);
            case SECONDS -> granularity(metric, result, seed, value) / Math.sqrt(2);
            case BYTES -> byteNoise(metric, value) / Math.sqrt(2);
            case PERCENT -> PERCENTAGE_POINTS / Math.sqrt(2);
            default -> 0;
        };
    }

    private static double byteNoise(Metric metric, double bytes) {
        // The output of a compaction is no larger than its inputs, which are on the same disk.
        double compaction = TABLE.isDiskSpace(metric) ? Math.min(SHORT_COMPACTION, bytes / 2) : 0;
        return Math.max(BYTE_NOISE, compaction);
    }

    /** Returns the noise that does not shrink with the number of seeds, given the mean in the baseline. */
    static double systematicNoise(Metric metric, double mean) {
        if (isRepair(metric)) {
            return REPAIR_BIAS;
        }
        return MetricSelection.isOperationDuration(metric) ? Math.min(OPERATION, FLUSH_BIAS * mean) : 0;
    }

    private static boolean isRepair(Metric metric) {
        return TABLE.operationOf(metric).equals(Optional.of(OperationKind.REPAIR));
    }

    /** Returns whether the metric is a percentile, and the run has too few requests for it. */
    static boolean hasTooFewRequests(Metric metric, ScenarioResult result, long seed) {
        return quantile(metric) > 0
                && latencyCount(metric, result, seed) < Math.round(TAIL_REQUESTS / (1 - quantile(metric)));
    }

    /**
     * Returns the number of requests from which a percentile is computed. Declared requests have no latency. A group that
     * must include some is assumed to have the same share of them as the whole run.
     */
    private static double latencyCount(Metric metric, ScenarioResult result, long seed) {
        double declared = 0;
        for (var sample : result.samples()) {
            if (DECLARED_REQUESTS.matcher(sample.metric().name()).matches()) {
                declared += sample.values().getOrDefault(seed, 0.0);
            }
        }
        double all = value("clients.requests", result, seed);
        double sent = all - declared;
        double inGroup = siblingValue(metric, REQUESTS, result, seed);
        return declared == 0 || inGroup <= sent ? inGroup : Math.max(1, inGroup * sent / all);
    }

    private static double granularity(Metric metric, ScenarioResult result, long seed, double seconds) {
        if (!MetricSelection.isOperationDuration(metric)) {
            return GOSSIP_ROUND;
        }
        boolean usesGossip =
                MembershipKind.GOSSIP.toString().equals(result.settings().get("membership"));
        if (usesGossip && TABLE.operationOf(metric).orElseThrow().has(OperationKind.Effect.JOINS)) {
            return GOSSIP_JOIN;
        }
        double repair = value("streamed_between_dcs", result, seed) > 0 ? REMOTE_REPAIR : REPAIR;
        return Math.max(isRepair(metric) ? repair : OPERATION, RANDOM_WALK * Math.sqrt(seconds));
    }

    /**
     * Returns the standard error of a sample quantile as a fraction of its value. The density is that of a log-normal
     * distribution through the median and the next higher percentile.
     */
    private static double relativeError(Metric metric, ScenarioResult result, long seed, double requestCount) {
        var higherPercentile = Stream.of(RequestStatistic.values())
                .filter(statistic -> statistic.quantile() > quantile(metric))
                .findFirst()
                .orElse(P999);
        double median = siblingValue(metric, P50, result, seed);
        double spread = median > 0 ? Math.log(siblingValue(metric, higherPercentile, result, seed) / median) : 0;
        double sigma = spread / NORMAL.inverseCumulativeProbability(higherPercentile.quantile());
        double quantile = quantile(metric);
        double density = NORMAL.density(NORMAL.inverseCumulativeProbability(quantile));
        return sigma * Math.sqrt(quantile * (1 - quantile) / requestCount) / density;
    }

    /** Returns the quantile of a percentile metric, such as 0.99 for p99, or 0 if the metric is not a percentile. */
    private static double quantile(Metric metric) {
        return TABLE.statisticOf(metric).map(RequestStatistic::quantile).orElse(0.0);
    }

    /** Returns another statistic of the same group of requests, or 0 if the run lacks it. */
    private static double siblingValue(Metric metric, RequestStatistic statistic, ScenarioResult result, long seed) {
        return TABLE.statisticOf(metric).isPresent()
                ? value(TABLE.siblingOf(metric, statistic).name(), result, seed)
                : 0;
    }

    private static double value(String name, ScenarioResult result, long seed) {
        for (var sample : result.samples()) {
            if (sample.metric().name().equals(name)) {
                return sample.values().getOrDefault(seed, 0.0);
            }
        }
        return 0;
    }
}
