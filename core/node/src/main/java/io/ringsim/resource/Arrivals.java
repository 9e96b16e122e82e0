package io.ringsim.resource;

import java.util.function.LongUnaryOperator;

/**
 * A Poisson stream of background requests to one resource.
 *
 * @param perSecond the arrival rate
 * @param meanNanos the mean service time
 * @param serviceNanos maps 64 random bits to a service time
 */
public record Arrivals(double perSecond, double meanNanos, LongUnaryOperator serviceNanos) {
    /** Returns a stream of requests with a constant service time. */
    public static Arrivals of(double perSecond, long nanos) {
        return new Arrivals(perSecond, (double) nanos, bits -> nanos);
    }
}
