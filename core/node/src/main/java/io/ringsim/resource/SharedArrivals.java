package io.ringsim.resource;

import io.ringsim.runtime.Randomness;

/**
 * Background requests that reach several queues at the same times, as a write reaches its replicas. The times are a
 * Poisson process that depends only on the seed and the rate, so each queue computes them when it needs them.
 *
 * @param seed the same for all queues
 * @param perSecond the rate of the process, which is the same for all queues
 * @param queueArrivals the requests that this queue serves; if their rate is lower, it gets a random part of the process
 */
public record SharedArrivals(long seed, double perSecond, Arrivals queueArrivals) {
    /** No requests. */
    public static final SharedArrivals NONE = new SharedArrivals(0, 0, Arrivals.of(0, 0));

    private static final double NANOS_PER_SECOND = 1e9;

    /**
     * Returns the time of this queue's first request in {@code (fromNanos, toNanos]}, or {@link Long#MAX_VALUE} if
     * there is none.
     */
    long nextArrival(long fromNanos, long toNanos) {
        if (queueArrivals.perSecond() == 0) {
            return Long.MAX_VALUE;
        }
        // Each slot of one mean gap has its own random sequence, so no earlier arrival has to be computed.
        double meanGapNanos = NANOS_PER_SECOND / perSecond;
        for (long slot = (long) (fromNanos / meanGapNanos); slot * meanGapNanos <= toNanos; slot++) {
            var random = Randomness.of(seed + slot);
            for (double offsetInSlot = Arrivals.gap(random.nextLong());
                    offsetInSlot < 1;
                    offsetInSlot += Arrivals.gap(random.nextLong())) {
                long arrivalNanos = (long) ((slot + offsetInSlot) * meanGapNanos);
                boolean reachesThisQueue = random.nextDouble() * perSecond < queueArrivals.perSecond();
                if (reachesThisQueue && arrivalNanos > fromNanos) {
                    return arrivalNanos <= toNanos ? arrivalNanos : Long.MAX_VALUE;
                }
            }
        }
        return Long.MAX_VALUE;
    }
}
