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

    /** Quantiles of the exponential distribution with mean 1. A lookup is much faster than {@code StrictMath.log}. */
    private static final double[] GAPS = IntStream.range(0, GAP_QUANTILES)
            .mapToDouble(i -> -StrictMath.log((i + 0.5) / GAP_QUANTILES))
            .toArray();

    /** Returns a stream of requests with a constant service time. */
    public static Arrivals of(double perSecond, long nanos) {
        return new Arrivals(perSecond, (double) nanos, bits -> nanos);
    }

    /** Maps the lowest 12 random bits to the time between two arrivals, in units of its mean. */
    static double gap(long bits) {
        return GAPS[(int) bits & (GAPS.length - 1)];
    }
}
