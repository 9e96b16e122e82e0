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
    /** Quantiles of the exponential distribution with mean 1. A lookup is much faster than {@code StrictMath.log}. */
    private static final double[] GAPS = IntStream.range(0, 4096)
            .mapToDouble(i -> -StrictMath.log((i + 0.5) / 4096))
            .toArray();

    private static final int QUANTILE_BITS = 6;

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
        if (serviceNanos.applyAsLong(0) == serviceNanos.applyAsLong(-1)) {
            return perSecond / 1e9 * meanNanos * meanNanos / 2; // a constant service time
        }
        double squares = 0;
        for (long quantile = 0; quantile < 1 << QUANTILE_BITS; quantile++) {
            double nanos = (double) serviceNanos.applyAsLong((2 * quantile + 1) << (Long.SIZE - QUANTILE_BITS - 1));
            squares += nanos * nanos;
        }
        return perSecond / 1e9 * squares / (1 << QUANTILE_BITS) / 2;
    }
}
