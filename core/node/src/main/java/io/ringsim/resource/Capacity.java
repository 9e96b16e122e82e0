package io.ringsim.resource;

import java.util.function.LongConsumer;
import java.util.function.LongToDoubleFunction;

/**
 * Tracks how <em>paced transfers</em> share the time of one resource. A paced transfer is modeled as a rate, which
 * {@link FairShares} computes, so it queues no work and needs no events. All other bulk work is <em>unpaced</em>: it passes
 * through the resource's own queue, and is {@linkplain #charge charged} here as a backlog. The paced transfers then get lower
 * rates until they have made up for the backlog. All times are virtual nanoseconds. Not thread-safe.
 */
public final class Capacity {
    /**
     * The cost of a transfer on one resource.
     *
     * @param nanosPerByte the time of the whole resource that one byte takes
     * @param until the time at which the cost changes, such as the end of a fault
     */
    public record Use(Capacity capacity, double nanosPerByte, long until) {
        /** Creates a cost that does not change by itself. */
        public Use(Capacity capacity, double nanosPerByte) {
            this(capacity, nanosPerByte, Long.MAX_VALUE);
        }

        /** Returns a cost that lets no bytes pass until the given time. It is finite, so that the transfer still has a rate. */
        public static Use stalled(Capacity capacity, long until) {
            return new Use(capacity, STALLED_NANOS_PER_BYTE, until);
        }
    }

    /** The time in which paced transfers make room for a backlog of other work. */
    private static final long CATCH_UP_NANOS = 100_000_000;

    /** A smaller backlog is carried forward, so that a single small message or fsync changes no rate. */
    private static final long BACKLOG_MIN_NANOS = CATCH_UP_NANOS / 20;

    private static final double STALLED_NANOS_PER_BYTE = 1e15;

    private final LongToDoubleFunction bulkShare;
    private LongConsumer onChange = delay -> {};
    private int pacedCount;
    private int unpacedCount;
    private double load;
    private double largestLoad;

    /** The number of paced transfers in the last allocation, each weighted by its load relative to the largest one. */
    private double competitors = Double.POSITIVE_INFINITY;
    /** The time of other bulk work for which the paced transfers have not yet made room. */
    private double backlogNanos;

    /** The total time that paced transfers have used up to {@link #updatedAt}. */
    private double pacedNanos;

    private long updatedAt;

    /**
     * Creates the capacity of an idle resource.
     *
     * @param bulkShare maps a point in time to the share of the resource, greater than 0, that is then available to all bulk work
     */
    public Capacity(LongToDoubleFunction bulkShare) {
        this.bulkShare = bulkShare;
    }

    /** Returns the share of the time that paced transfers use, from 0 to 1. */
    public double load() {
        return load;
    }

    /** Returns the number of paced transfers. */
    public int transfers() {
        return pacedCount;
    }

    /** Returns the total time that paced transfers have used. */
    public double pacedNanos(long now) {
        return pacedNanos + load * (now - updatedAt);
    }

    /** Returns the factor by which paced transfers slow other bulk work down. That work gets at least its fair share. */
    public double slowdown(long now) {
        return pacedCount == 0 ? 1 : 1 / Math.max(1 - load / bulkShare.applyAsDouble(now), unpacedShare());
    }

    /** Adds the service time of unpaced work to the backlog, which slows down both current and future paced transfers. */
    public void charge(long now, double nanos) {
        advance(now);
        backlogNanos += nanos;
        if (backlogNanos > BACKLOG_MIN_NANOS) {
            requestReallocation(CATCH_UP_NANOS);
        }
    }

    /**
     * Returns the time that unpaced work takes while it shares the resource with the paced transfers. If there are paced
     * transfers, also {@linkplain #charge charges} the work.
     */
    public long serve(long now, long nanos) {
        if (pacedCount == 0) {
            return nanos;
        }
        charge(now, (double) nanos);
        return (long) (nanos * slowdown(now));
    }

    /** Multiplies the backlog of other work, because the resource has changed its speed. */
    public void scaleBacklog(long now, double factor) {
        advance(now);
        backlogNanos *= factor;
    }

    /** Requests new rates for the paced transfers within the given delay. */
    public void requestReallocation(long delay) {
        onChange.accept(delay);
    }

    /** Discards the backlog of other work. */
    void clear() {
        backlogNanos = 0;
    }

    /** Forgets all transfers. */
    void release(long now) {
        advance(now);
        onChange = delay -> {};
        pacedCount = 0;
        unpacedCount = 0;
        load = 0;
        largestLoad = 0;
    }

    void addPaced(LongConsumer observer) {
        onChange = observer;
        pacedCount++;
    }

    void addUnpaced() {
        unpacedCount++;
    }

    void addLoad(double share) {
        load += share;
        largestLoad = Math.max(largestLoad, share);
        competitors = load > 0 ? load / largestLoad : competitors;
    }

    /** Returns the share of the time that the paced transfers may use. During a backlog, also requests new rates for later. */
    double availableShare(long now) {
        advance(now);
        double total = bulkShare.applyAsDouble(now);
        if (backlogNanos <= BACKLOG_MIN_NANOS) {
            return total;
        }
        requestReallocation(CATCH_UP_NANOS);
        return total - Math.min(backlogNanos / CATCH_UP_NANOS, total * unpacedShare());
    }

    /** Returns the fair share of the unpaced work, which counts as at least one transfer. */
    private double unpacedShare() {
        double others = Math.max(1, unpacedCount);
        return others / (others + Math.min(pacedCount, competitors));
    }

    /** Accounts for the time since the last update, in which the share that paced transfers left unused has reduced the backlog. */
    private void advance(long now) {
        if (backlogNanos > 0) {
            double spareShare = Math.max(0, bulkShare.applyAsDouble(now) - load);
            backlogNanos = Math.max(0, backlogNanos - (now - updatedAt) * spareShare);
        }
        pacedNanos = pacedNanos(now);
        updatedAt = now;
    }
}
