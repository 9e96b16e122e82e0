package io.ringsim.resource;

/**
 * The distribution of the time for which a request waits in a {@link ResourceQueue}, in closed form. Times are nanoseconds.
 * Immutable.
 *
 * @param backlog the wait of every request, which an overload or a stall has built up
 * @param utilization the demand of requests, as a multiple of the capacity
 * @param slowdown the factor by which a fault multiplies service times
 * @param ofRequests the random wait behind other requests
 * @param withBulk the random wait behind requests and bulk work, assuming that slices of bulk work arrive independently
 * @param bulkWaitMax the wait behind all slices that bulk work can keep queued
 */
public record QueueDelay(
        long backlog, double utilization, double slowdown, Tail ofRequests, Tail withBulk, double bulkWaitMax) {

    /** The lowest idle share that the formulas assume, which keeps the random wait finite. An overload appears as a backlog. */
    static final double IDLE_MIN = 0.002;

    /** The change of a backlog, in seconds, after which the distribution is out of date. */
    private static final double BACKLOG_TOLERANCE = 0.1;

    /** A wait that occurs with some probability, and is then exponentially distributed. */
    public record Tail(double logProbability, double mean) {

        /**
         * Returns the wait in an M/G/k queue, by the approximation of Sakasegawa (1977). For one server, its mean is that
         * of the Pollaczek-Khinchine formula.
         *
         * @param residual the mean remaining service time of a server, including the time in which it is idle
         */
        static Tail of(int servers, double utilization, double residual) {
            if (utilization <= 0) {
                return new Tail(0, 0);
            }
            double busy = Math.min(utilization, 1 - IDLE_MIN);
            double exponent = Math.sqrt(2.0 * (servers + 1)) - 1;
            return new Tail(exponent * StrictMath.log(busy), residual / utilization / (servers * (1 - busy)));
        }

        private double waitNanos(double draw) {
            return draw + logProbability > 0 ? mean * (draw + logProbability) : 0;
        }
    }

    /**
     * Returns the time in which a request completes.
     *
     * @param draw an exponentially distributed number with mean 1; a share e^-draw of the requests waits longer
     * @param cost the service time on a healthy server
     */
    public long nanos(double draw, double cost) {
        // Bulk work keeps only a few slices queued, so the wait that it adds approaches bulkWaitMax and never exceeds
        // it.
        double boundedWait = ofRequests.waitNanos(draw) + bulkWaitMax * draw / (1 + draw);
        return backlog + (long) (Math.min(withBulk.waitNanos(draw), boundedWait) + cost * slowdown);
    }

    /** Returns whether requests arrive faster than they are served. */
    public boolean isOverloaded() {
        return utilization > 1;
    }

    /** Returns whether new work waits so long that it is shed. */
    public boolean isFull() {
        return backlog >= ResourceQueue.WAIT_MAX_NANOS;
    }

    /** Returns the share of the requests that a full queue sheds, from 0 to 1. */
    public double shedShare() {
        return isFull() && isOverloaded() ? 1 - 1 / utilization : 0;
    }

    /** Returns the seconds for which the backlog stays about the same; infinite unless it is growing or draining. */
    public double stableSeconds() {
        boolean isChanging = isOverloaded() ? !isFull() : backlog > 0;
        return isChanging ? BACKLOG_TOLERANCE / Math.abs(utilization - 1) : Double.POSITIVE_INFINITY;
    }
}
