package io.ringsim.resource;

import java.util.Arrays;

/**
 * The identical servers of a {@link ResourceQueue}, such as the cores of a CPU, and the faults that are injected into
 * them. Each piece of work goes to the server that is free first. All times are virtual nanoseconds, and a <em>cost</em>
 * is the service time on a healthy server. Not thread-safe.
 */
final class Servers {
    /** The time at which each server has completed its queued work. */
    private final long[] freeAt;

    /** The factor by which service times are multiplied until {@link #slowUntil}. */
    private double slowdown = 1;

    private long slowUntil;

    /** The time before which no new work begins. */
    private long stalledUntil;

    Servers(int count) {
        this.freeAt = new long[count];
    }

    int count() {
        return freeAt.length;
    }

    void slowDown(double factor, long until) {
        slowdown = factor;
        slowUntil = until;
    }

    void stall(long until) {
        stalledUntil = until;
    }

    long slowUntil() {
        return slowUntil;
    }

    long stalledUntil() {
        return stalledUntil;
    }

    double slowdownAt(long time) {
        return time < slowUntil ? slowdown : 1;
    }

    /** Returns the end of work that begins at the given time. Work that outlasts a slowdown ends at normal speed. */
    long endOf(long begin, long cost) {
        if (slowUntil <= begin) {
            return begin + cost;
        }
        double slowedCost = Math.min((double) cost, (double) (slowUntil - begin) / slowdown);
        return begin + cost + (long) (slowedCost * (slowdown - 1));
    }

    /**
     * Queues work at the first free server, and returns the time at which the work completes. Work that would wait longer
     * than {@code waitMax} is shed: it occupies no server, and the result is the time at which it would have begun.
     */
    long serve(long arrival, long cost, long waitMax) {
        int server = 0;
        for (int i = 1; i < freeAt.length && freeAt[server] > arrival; i++) {
            if (freeAt[i] < freeAt[server]) {
                server = i;
            }
        }
        long begin = Math.max(Math.max(arrival, stalledUntil), freeAt[server]);
        if (begin - arrival > waitMax) {
            return begin;
        }
        freeAt[server] = endOf(begin, cost);
        return freeAt[server];
    }

    /** Adds the mean work of a steady load between two times to each server. */
    void addSteadyLoad(double utilization, long from, long until) {
        for (int i = 0; i < freeAt.length; i++) {
            freeAt[i] = freeTimeAfterLoad(freeAt[i], utilization, from, until);
        }
    }

    /** Returns the time at which the first server would be free after {@link #addSteadyLoad}. */
    long firstFreeTimeAfterLoad(double utilization, long from, long until) {
        return freeTimeAfterLoad(Arrays.stream(freeAt).min().orElseThrow(), utilization, from, until);
    }

    private long freeTimeAfterLoad(long serverFreeAt, double utilization, long from, long until) {
        long work = (long) ((until - from) * utilization * slowdownAt(until));
        long begin = Math.max(serverFreeAt, Math.max(from, stalledUntil));
        // Shedding limits the backlog that the load can build up.
        return Math.max(begin, Math.min(begin + work, until + ResourceQueue.WAIT_MAX_NANOS));
    }

    /** Discards all queued work. Faults remain. */
    void clear() {
        Arrays.fill(freeAt, 0);
    }
}
