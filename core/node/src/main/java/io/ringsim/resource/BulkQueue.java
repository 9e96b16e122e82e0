package io.ringsim.resource;

import java.util.PriorityQueue;

/**
 * The explicit bulk work of a {@link ResourceQueue}, which shares the resource with the paced transfers. All times are
 * virtual nanoseconds. Not thread-safe.
 */
final class BulkQueue {
    private final Servers servers;
    private final Capacity capacity;

    /** The completion times of the submitted work. */
    private final PriorityQueue<Long> ends = new PriorityQueue<>();

    /** The time at which all work would complete if it were served in FIFO order. */
    private long fifoEnd;

    /** The value of {@link Capacity#pacedNanos} when the time of paced transfers was last added to {@link #fifoEnd}. */
    private double queuedPacedNanos;

    private long busyUntil;
    private double utilization;

    private double availableShare;

    BulkQueue(Servers servers, Capacity capacity) {
        this.servers = servers;
        this.capacity = capacity;
    }

    /**
     * Queues work, which uses one server at a time, and returns the time at which it completes.
     *
     * @param share the share of the resource that is available to this queue and the paced transfers together
     */
    long submit(long now, long cost, double share) {
        while (!ends.isEmpty() && ends.peek() <= now) {
            ends.remove();
        }
        // In FIFO order, the work follows the earlier bulk work and the time that paced transfers have used since.
        double duration = cost / (share * servers.count());
        long begin = Math.max(now, servers.stalledUntil());
        fifoEnd += (long) ((capacity.pacedNanos(now) - queuedPacedNanos) / share);
        queuedPacedNanos = capacity.pacedNanos(now);
        // Short work has overtaken work whose end was already fixed. The time that it took is still owed.
        boolean isOwing = ends.isEmpty() && capacity.transfers() == 0 && fifoEnd > begin;
        fifoEnd = servers.endOf(Math.max(begin, fifoEnd), (long) duration);

        // Short work shares the resource with long work, instead of waiting for its end.
        double sharers = (ends.size() + (isOwing ? 2 : 1)) * capacity.slowdown(now);
        long endIfShared = servers.endOf(begin, (long) (duration * sharers));
        long endOnOneServer = servers.endOf(begin, cost);
        long end = Math.max(Math.min(fifoEnd, endIfShared), endOnOneServer);

        ends.add(end);
        busyUntil = Math.min(fifoEnd, Math.max(busyUntil, end));
        utilization = share / capacity.slowdown(now);
        availableShare = share;
        capacity.charge(now, (double) (endOnOneServer - begin) / servers.count());
        return end;
    }

    /** Returns the time until which the work uses the resource. */
    long busyUntil() {
        return busyUntil;
    }

    /** Returns the share of the resource that the work uses until {@link #busyUntil()}. */
    double utilization() {
        return utilization;
    }

    /** Returns the share that requests and background work left to the latest work and the paced transfers together. */
    double availableShare() {
        return availableShare;
    }

    void clear() {
        ends.clear();
        fifoEnd = 0;
        busyUntil = 0;
    }
}
