package io.ringsim.resource;

/**
 * The moving averages of the utilization of a {@link ResourceQueue} by explicit requests and bulk work. The decay is
 * linear, so the averages depend on the times of the calls of {@link #advanceTo}. The queries change nothing. All times
 * are virtual nanoseconds. Not thread-safe.
 */
final class RecentUtilization {
    private final double windowNanos;
    private final BulkQueue bulkQueue;
    private double byRequests;
    private double byBulk;
    private long advancedAt;

    RecentUtilization(double windowNanos, BulkQueue bulkQueue) {
        this.windowNanos = windowNanos;
        this.bulkQueue = bulkQueue;
    }

    void advanceTo(long now) {
        if (now > advancedAt) {
            byBulk = byBulkAt(now);
            byRequests = byRequestsAt(now);
            advancedAt = now;
        }
    }

    void addRequest(long cost, int serverCount) {
        byRequests += cost / windowNanos / serverCount;
    }

    double byRequests() {
        return byRequests;
    }

    double byBulk() {
        return byBulk;
    }

    double byRequestsAt(long now) {
        return decay(byRequests, now - advancedAt);
    }

    /** Returns the average at a later time. It approaches the current utilization until the work ends, and then zero. */
    private double byBulkAt(long now) {
        long busyNanos = Math.max(0, Math.min(now, bulkQueue.busyUntil()) - advancedAt);
        double averageAtEndOfWork = bulkQueue.utilization() + decay(byBulk - bulkQueue.utilization(), busyNanos);
        return decay(averageAtEndOfWork, now - advancedAt - busyNanos);
    }

    void clear() {
        byRequests = 0;
        byBulk = 0;
    }

    private double decay(double level, long elapsed) {
        return level * Math.max(0, 1 - elapsed / windowNanos);
    }
}
