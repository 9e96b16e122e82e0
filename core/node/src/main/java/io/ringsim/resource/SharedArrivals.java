package io.ringsim.resource;

import io.ringsim.runtime.Randomness;

/**
 * Background requests that reach several queues at the same times, as a write reaches its replicas. The times are a
 * Poisson process that depends only on the seed and the rate, so each queue computes them when it needs them.
 *
 * @param seed the same for all queues
 * @param perSecond the rate of the process, which is the same for all queues
 * @param own the requests that this queue serves; if their rate is lower, it gets a random part of the process
 */
public record SharedArrivals(long seed, double perSecond, Arrivals own) {
    /** No requests. */
    public static final SharedArrivals NONE = new SharedArrivals(0, 0, Arrivals.of(0, 0));

    /** Returns the time of this queue's first request in {@code (from, to]}, or {@link Long#MAX_VALUE} if there is none. */
    long nextArrival(long from, long to) {
        if (own.perSecond() == 0) {
            return Long.MAX_VALUE;
        }
        // Each slot of one mean gap has its own random sequence, so no earlier arrival has to be computed.
        double meanGap = 1e9 / perSecond;
        for (long slot = (long) (from / meanGap); slot * meanGap <= to; slot++) {
            var random = Randomness.of(seed + slot);
            for (double offsetInSlot = Arrivals.gap(random.nextLong());
                    offsetInSlot < 1;
                    offsetInSlot += Arrivals.gap(random.nextLong())) {
                long time = (long) ((slot + offsetInSlot) * meanGap);
                boolean reachesThisQueue = random.nextDouble() * perSecond < own.perSecond();
                if (reachesThisQueue && time > from) {
                    return time <= to ? time : Long.MAX_VALUE;
                }
            }
        }
        return Long.MAX_VALUE;
    }
}
