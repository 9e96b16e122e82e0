package io.ringsim.resource;

import java.util.function.LongConsumer;
import java.util.function.LongToDoubleFunction;

/**
 * The time of one resource, as <em>paced transfers</em> share it. A paced transfer is a rate, which {@link FairShares}
 * computes: it queues no work and needs no events. Other bulk work still passes through the resource's own queue, and
 * the paced transfers make room for it. All times are virtual nanoseconds. Not thread-safe.
 */
public final class Capacity {
    /**
     * The cost of a transfer on one resource.
     *
     * @param nanosPerByte the time of the whole resource that one byte takes
     * @param until the time at which that changes, such as the end of a fault
     */
    public record Use(Capacity capacity, double nanosPerByte, long until) {
        /** Creates a cost that does not change by itself. */
        public Use(Capacity capacity, double nanosPerByte) {
            this(capacity, nanosPerByte, Long.MAX_VALUE);
        }

        /** Returns a cost that lets no bytes pass until the given time. It is finite, so that the transfer still has a rate. */
        public static Use stalled(Capacity capacity, long until) {
            return new Use(capacity, 1e15, until);
        }
    }

    /** The time in which paced transfers make room for a backlog of other work. */
    private static final long CATCH_UP = 100_000_000;

    /** A smaller backlog is carried forward, so that a single small message or fsync changes no rate. */
    private static final long BACKLOG_MIN = CATCH_UP / 20;

    private final LongToDoubleFunction bulkShare;
    private LongConsumer onChange = delay -> {};
    private int paced;
    private int unpaced;
    private double load;
    private double backlog;
    private double pacedNanos;
    private long updatedAt;

    /**
     * Creates the capacity of an idle resource.
     *
     * @param bulkShare returns the positive share of the time that all bulk work can get at a time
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
        return paced;
    }

    /** Returns the total time that paced transfers have used. */
    public double pacedNanos(long now) {
        return pacedNanos + load * (now - updatedAt);
    }

    /** Returns the factor by which paced transfers slow other bulk work down. That work gets at least its fair share. */
    public double slowdown(long now) {
        return paced == 0 ? 1 : 1 / Math.max(1 - load / bulkShare.applyAsDouble(now), unpacedShare());
    }

    /** Takes the time of other bulk work from the paced transfers, including those that begin while it lasts. */
    public void charge(long now, double nanos) {
        advance(now);
        backlog += nanos;
        if (backlog > BACKLOG_MIN) {
            changed(CATCH_UP);
        }
    }

    /** Charges work if there are paced transfers, and returns the time that it takes beside them. */
    public long serve(long now, long nanos) {
        if (paced == 0) {
            return nanos;
        }
        charge(now, (double) nanos);
        return (long) (nanos * slowdown(now));
    }

    /** Requests new rates for the paced transfers within the given delay. */
    public void changed(long delay) {
        onChange.accept(delay);
    }

    /** Discards the backlog of other work. */
    void clear() {
        backlog = 0;
    }

    /** Forgets all transfers. */
    void release(long now) {
        advance(now);
        onChange = delay -> {};
        paced = 0;
        unpaced = 0;
        load = 0;
    }

    void addPaced(LongConsumer observer) {
        onChange = observer;
        paced++;
    }

    void addUnpaced() {
        unpaced++;
    }

    void addLoad(double share) {
        load += share;
    }

    /** Returns the share of the time that the paced transfers may use. */
    double available(long now) {
        advance(now);
        double total = bulkShare.applyAsDouble(now);
        if (backlog <= BACKLOG_MIN) {
            return total;
        }
        changed(CATCH_UP);
        return total - Math.min(backlog / CATCH_UP, total * unpacedShare());
    }

    private double unpacedShare() {
        double others = Math.max(1, unpaced);
        return others / (others + paced);
    }

    private void advance(long now) {
        if (backlog > 0) {
            backlog = Math.max(0, backlog - (now - updatedAt) * Math.max(0, bulkShare.applyAsDouble(now) - load));
        }
        pacedNanos = pacedNanos(now);
        updatedAt = now;
    }
}
