package io.ringsim.resource;

import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

/**
 * A Poisson stream of background requests to one resource.
 *
 * @param perSecond the arrival rate
 * @param meanNanos the mean service time
 * @param serviceNanos maps 64 random bits to a service time, whose quantile the highest bits select
 */
public record Arrivals(double perSecond, double meanNanos, LongUnaryOperator serviceNanos) {
    private static final int GAP_QUANTILES = 1 << 12;
    private static final double NANOS_PER_SECOND = 1e9;

    /** Quantiles of the exponential distribution with mean 1. A lookup is much faster than {@code StrictMath.log}. */
    private static final double[] GAPS = IntStream.range(0, GAP_QUANTILES)
            .mapToDouble(i -> -StrictMath.log((i + 0.5) / GAP_QUANTILES))
            .toArray();

    private static final int QUANTILE_BITS = 6;

    /** The number of service times from which {@link #residualNanos} estimates their mean square. */
    private static final int SERVICE_QUANTILES = 1 << QUANTILE_BITS;

    /** Returns a stream of requests with a constant service time. */
    public static Arrivals of(double perSecond, long nanos) {
        return new Arrivals(perSecond, (double) nanos, bits -> nanos);
    }

    /** Maps the lowest 12 random bits to the time between two arrivals, in units of its mean. */
    public static double gap(long bits) {
        return GAPS[(int) bits & (GAPS.length - 1)];
    }

    /** Returns the mean remaining service time of these requests at a random instant, summed over all servers. */
    double residualNanos() {
        boolean isServiceTimeConstant = serviceNanos.applyAsLong(0) == serviceNanos.applyAsLong(-1);
        if (isServiceTimeConstant) {
            return perSecond / NANOS_PER_SECOND * meanNanos * meanNanos / 2;
        }

        double sumOfSquares = 0;
        for (long quantile = 0; quantile < SERVICE_QUANTILES; quantile++) {
            long midpointBits = (2 * quantile + 1) << (Long.SIZE - QUANTILE_BITS - 1);
            double nanos = (double) serviceNanos.applyAsLong(midpointBits);
            sumOfSquares += nanos * nanos;
        }
        return perSecond / NANOS_PER_SECOND * sumOfSquares / SERVICE_QUANTILES / 2;
    }
}
