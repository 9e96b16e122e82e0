package io.ringsim.storage.disk;

import io.ringsim.runtime.BusyTime;
import io.ringsim.runtime.Clock;

/** The work of a simulated disk in virtual time: one thing after another, in the order it was asked. */
public final class DiskQueue {
    private final SimulatedDisk disk;
    private final Clock clock;
    private final BusyTime busy = new BusyTime();
    private long kept;
    private long freeAt;
    private double slowdown = 1;
    private long slowUntil;

    public DiskQueue(SimulatedDisk disk, Clock clock) {
        this.disk = disk;
        this.clock = clock;
    }

    /** Nothing ends before this moment of the clock. */
    public void stuckUntil(long nanos) {
        freeAt = Math.max(freeAt, nanos);
    }

    /**
     * The disk takes so many times as long until this moment of the clock. Work that is not over by then goes on at the usual speed.
     *
     * @param factor 1 heals
     */
    public void slowDown(double factor, long untilNanos) {
        slowdown = factor;
        slowUntil = untilNanos;
    }

    /** Nanoseconds from now until what was done since the last call is over; {@link Long#MAX_VALUE} if it never is. */
    public long takeNanos() {
        long cost = disk.takeCost();
        if (cost == Long.MAX_VALUE) {
            return cost;
        }
        cost += kept;
        kept = 0;
        if (cost == 0) {
            return 0;
        }
        long now = clock.nanos();
        freeAt = endOf(Math.max(now, freeAt), cost);
        busy.add(now, freeAt);
        return freeAt - now;
    }

    private long endOf(long begin, long cost) {
        double doneSlowly = Math.min((double) cost, (double) Math.max(0, slowUntil - begin) / slowdown);
        return begin + cost + (long) (doneSlowly * (slowdown - 1));
    }

    /** Nanoseconds in which there was something to do, also while it was stuck. */
    public long busyNanos() {
        return busy.by(clock.nanos());
    }

    /** Puts what was done aside, to count what comes next apart. */
    public void keepCost() {
        long cost = disk.takeCost();
        kept += cost == Long.MAX_VALUE ? 0 : cost;
    }
}
