package io.ringsim.resource;

/**
 * The state of a {@link ResourceQueue} that decides whether its requests time out. Times are nanoseconds. Immutable.
 *
 * @param backlog the wait of every request, which an overload or a stall has built up
 * @param utilization the demand of requests, as a multiple of the capacity
 * @param slowdown the factor by which a fault multiplies service times
 */
public record QueueDelay(long backlog, double utilization, double slowdown) {

    /** The change of a backlog, in seconds, after which this state is out of date. */
    private static final double BACKLOG_TOLERANCE = 0.1;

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
