package io.ringsim.resource;

import io.ringsim.runtime.Randomness;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;

/**
 * The queue of a simulated resource with one or more servers. It computes completion times and schedules no events.
 * All times are virtual nanoseconds, and {@code now} must never decrease. Not thread-safe.
 *
 * <p><em>Requests</em> are served in FIFO order. <em>Bulk</em> work, such as a stream, gets the capacity that requests
 * leave. It enters the queue in slices, so a request waits for a few slices but never for a whole transfer. The same holds
 * for {@linkplain Capacity paced transfers}.
 *
 * <p>Background load is a rate. When a request arrives, the queue draws the background arrivals of the recent past and
 * applies Lindley's recursion to them. Earlier arrivals count only by their mean, so the cost of a call does not grow
 * with the rate or with the time since the previous call.
 */
public final class ResourceQueue {
    /** The size of a slice of bulk work: Linux's default {@code read_ahead_kb}. */
    public static final int SLICE_BYTES = 128 << 10;

    /** The number of slices per server that bulk work keeps queued at most. */
    private static final int SLICES_QUEUED = 4;

    /** The wait after which a request is shed, as Cassandra drops expired messages: its longest request timeout. */
    static final long WAIT_MAX = TimeUnit.SECONDS.toNanos(10);

    /** The share that bulk work keeps when requests saturate the resource. */
    private static final double BULK_SHARE_MIN = 0.05;

    private static final long SMOOTHING_MIN = TimeUnit.MILLISECONDS.toNanos(250);
    /** The delay with which paced transfers follow the load of requests. */
    private static final long FOLLOW_DELAY = TimeUnit.SECONDS.toNanos(1);

    /** A shorter queue is random, and not a backlog. */
    private static final long BACKLOG_MIN = TimeUnit.MILLISECONDS.toNanos(50);

    private static final int ARRIVALS_MAX = 4_000;
    private static final double NEGLIGIBLE = 1e-4;
    private static final double SECOND = 1e9;

    private final Randomness random;
    private final long slice;
    private final double smoothing;
    private final long[] freeAt;
    private final long[] sliceEnds;
    private final PriorityQueue<Long> bulkEnds = new PriorityQueue<>();
    private final Capacity capacity = new Capacity(this::bulkShare);
    private int oldestSlice;
    private long drawnUntil;
    private long bulkFreeAt;
    private long bulkUntil;

    /** The time of paced transfers that {@link #bulkFreeAt} includes. */
    private double queuedPaced;

    private List<Arrivals> background = List.of();
    private SharedArrivals shared = SharedArrivals.NONE;
    /** The arrivals per nanosecond, without the shared ones. */
    private double backgroundRate;

    private double backgroundRequests;
    private double backgroundResidual;
    private double backgroundBulk;

    /** The recent utilization by explicit requests and by explicit bulk work, as moving averages. */
    private double recentRequests;

    private double recentBulk;
    private double recentSlice;
    private double currentBulk;
    private long averagedAt;
    private double demand;
    private long countedAt;

    private double slowdown = 1;
    private long slowUntil;
    private long stalledUntil;

    /**
     * Creates an idle queue.
     *
     * @param slice the service time of {@link #SLICE_BYTES} of bulk work
     */
    public ResourceQueue(int servers, long slice, Randomness random) {
        this.random = random;
        this.slice = Math.max(1, slice);
        this.recentSlice = (double) this.slice;
        this.smoothing = (double) Math.max(SMOOTHING_MIN, 2 * SLICES_QUEUED * slice);
        this.freeAt = new long[servers];
        this.sliceEnds = new long[SLICES_QUEUED * servers];
    }

    /** Queues a request, and returns the time at which it completes. */
    public long request(long now, long cost) {
        return request(now, cost, Long.MAX_VALUE);
    }

    /** Queues a request like {@link #request}, but adds no work to the queue if the request has to wait over 10 s. */
    public long requestOrShed(long now, long cost) {
        return request(now, cost, WAIT_MAX);
    }

    private long request(long now, long cost, long waitMax) {
        average(now);
        capacity.changed(FOLLOW_DELAY);
        drawBackground(now);
        recentRequests += cost / smoothing / freeAt.length;
        // During bulk work the resource already counts as fully used, unless the requests alone overload it.
        if (now >= bulkUntil || currentBulk <= BULK_SHARE_MIN) {
            demand += (double) (endOf(now, cost) - now) / freeAt.length;
        }
        return serve(now, cost, waitMax);
    }

    /** Queues bulk work, which uses one server at a time, and returns the time at which it completes. */
    public long bulk(long now, long cost) {
        return bulk(now, cost, slice);
    }

    /** Queues bulk work that consists of operations of the given mean service time. No slice is longer than an operation. */
    public long bulk(long now, long cost, long operation) {
        average(now);
        recentSlice += (Math.min(slice, operation) - recentSlice) * Math.min(1, (double) cost / slice);
        while (!bulkEnds.isEmpty() && bulkEnds.peek() <= now) {
            bulkEnds.remove();
        }
        double share = bulkShare(now);
        double time = cost / (share * freeAt.length);
        long begin = Math.max(now, stalledUntil);
        bulkFreeAt += (long) ((capacity.pacedNanos(now) - queuedPaced) / share);
        queuedPaced = capacity.pacedNanos(now);
        boolean isIdle = bulkEnds.isEmpty() && capacity.transfers() == 0;
        bulkFreeAt = endOf(isIdle ? begin : Math.max(begin, bulkFreeAt), (long) time);
        // Short work shares the resource with long work, instead of waiting for its end.
        double sharers = (bulkEnds.size() + 1) * capacity.slowdown(now);
        long end = Math.max(Math.min(bulkFreeAt, endOf(begin, (long) (time * sharers))), endOf(begin, cost));
        bulkEnds.add(end);
        bulkUntil = Math.min(bulkFreeAt, Math.max(bulkUntil, end));
        currentBulk = share / capacity.slowdown(now);
        capacity.charge(now, (double) (endOf(begin, cost) - begin) / freeAt.length);
        return end;
    }

    /** Returns the cost of a paced transfer whose bytes take the given service time on a healthy server. */
    public Capacity.Use use(long now, double nanosPerByte) {
        if (now - bulkUntil > SMOOTHING_MIN) {
            capacity.clear(); // like queued chunks, paced transfers make room only while other work lasts
        }
        if (now < stalledUntil) {
            return Capacity.Use.stalled(capacity, stalledUntil);
        }
        return new Capacity.Use(
                capacity, nanosPerByte * slowdownAt(now) / freeAt.length, now < slowUntil ? slowUntil : Long.MAX_VALUE);
    }

    private double bulkShare(long now) {
        return Math.max(BULK_SHARE_MIN, spare(now) - backgroundBulk * slowdownAt(now));
    }

    /** Returns the recent utilization by explicit bulk work and paced transfers. */
    private double foregroundBulk() {
        return recentBulk + capacity.load();
    }

    /**
     * Replaces the background load.
     *
     * @param bulk the service time that background bulk work needs, in seconds per second
     */
    public void setBackground(long now, List<Arrivals> requests, double bulk) {
        setBackground(now, requests, SharedArrivals.NONE, bulk);
    }

    /** Replaces the background load, which includes requests that other queues get at the same times. */
    public void setBackground(long now, List<Arrivals> requests, SharedArrivals together, double bulk) {
        average(now);
        skipBackground(now - memory(now));
        background = requests;
        shared = together;
        backgroundRate = 0;
        backgroundRequests = shared.own().perSecond() * shared.own().meanNanos() / SECOND / freeAt.length;
        backgroundResidual = shared.own().residualNanos() / freeAt.length;
        for (var arrivals : requests) {
            backgroundResidual += arrivals.residualNanos() / freeAt.length;
            backgroundRate += arrivals.perSecond() / SECOND;
            backgroundRequests += arrivals.perSecond() * arrivals.meanNanos() / SECOND / freeAt.length;
        }
        backgroundBulk = bulk / freeAt.length;
        capacity.changed(0);
    }

    /** Returns the share of the capacity that requests leave to bulk work, from 0.05 to 1. */
    public double spare(long now) {
        average(now);
        return Math.max(BULK_SHARE_MIN, 1 - (backgroundRequests + recentRequests) * slowdownAt(now));
    }

    /**
     * Returns the service time, in seconds per second, that background bulk work can get: all that is unused, or else
     * as much as explicit bulk work gets.
     */
    public double availableToBackground(long now) {
        double spare = spare(now);
        return Math.max(spare - foregroundBulk(), spare / 2) * freeAt.length / slowdownAt(now);
    }

    /**
     * Returns the cumulative service time per server that was asked for. It grows faster than the clock while the
     * resource is overloaded. A call changes no completion time.
     */
    public long demandNanos(long now) {
        countDemand(now);
        return (long) (demand + capacity.pacedNanos(now));
    }

    /** Returns the distribution of the wait of a request that arrives now. A call changes no completion time. */
    public QueueDelay delay(long now) {
        return delay(
                now,
                recentBulkAt(now) + capacity.load() + backgroundBulk * slowdownAt(now),
                (double) slice,
                SLICES_QUEUED);
    }

    /**
     * Returns the distribution of the wait for a resource whose bulk work is queued elsewhere.
     *
     * @param bulk the utilization by bulk work
     * @param slices the number of its slices that a request can have to wait for
     */
    public QueueDelay delay(long now, double bulk, double sliceNanos, int slices) {
        double factor = slowdownAt(now);
        double requests = (backgroundRequests + decay(recentRequests, now - averagedAt)) * factor;
        double residual = backgroundResidual * factor * factor;
        long backlog = Math.min(
                Long.MAX_VALUE / Long.SIZE,
                afterBackground(Arrays.stream(freeAt).min().orElseThrow(), now) - now);
        return new QueueDelay(
                backlog < BACKLOG_MIN ? 0 : backlog,
                requests,
                factor,
                QueueDelay.Tail.of(freeAt.length, requests, residual),
                QueueDelay.Tail.of(freeAt.length, requests + bulk, residual + bulk * sliceNanos * factor / 2),
                slices * sliceNanos * factor / Math.max(BULK_SHARE_MIN, 1 - requests));
    }

    /** Makes work take {@code factor} times as long until the given time. */
    public void slowDown(double factor, long until) {
        slowdown = factor;
        slowUntil = until;
        capacity.changed(0);
    }

    /** Makes new work wait until the given time. */
    public void stall(long until) {
        stalledUntil = until;
        capacity.changed(0);
    }

    /** Discards all queued work and the background load, as the end of a process does. Faults remain. */
    public void clear(long now) {
        setBackground(now, List.of(), 0);
        Arrays.fill(freeAt, 0);
        Arrays.fill(sliceEnds, 0);
        bulkEnds.clear();
        capacity.clear();
        bulkUntil = 0;
        recentRequests = 0;
        recentBulk = 0;
    }

    /** Returns the end of work that begins at the given time. Work that outlasts a slowdown ends at normal speed. */
    public long endOf(long begin, long cost) {
        if (slowUntil <= begin) {
            return begin + cost;
        }
        double doneSlowly = Math.min((double) cost, (double) (slowUntil - begin) / slowdown);
        return begin + cost + (long) (doneSlowly * (slowdown - 1));
    }

    private double slowdownAt(long time) {
        return time < slowUntil ? slowdown : 1;
    }

    private long serve(long arrival, long cost, long waitMax) {
        int first = 0;
        for (int i = 1; i < freeAt.length && freeAt[first] > arrival; i++) {
            first = freeAt[i] < freeAt[first] ? i : first;
        }
        long begin = Math.max(Math.max(arrival, stalledUntil), freeAt[first]);
        if (begin - arrival > waitMax) {
            return begin;
        }
        freeAt[first] = endOf(begin, cost);
        return freeAt[first];
    }

    private void countDemand(long now) {
        if (now <= countedAt) {
            return;
        }
        long inBulk = Math.max(0, Math.min(now, bulkUntil) - countedAt);
        double steady = (backgroundRequests + backgroundBulk) * slowdownAt(countedAt);
        double rest = Math.max(0, 1 - steady - capacity.load());
        demand += (now - countedAt) * steady + inBulk * (currentBulk <= BULK_SHARE_MIN ? currentBulk : rest);
        countedAt = now;
    }

    /** The decay is linear, so the averages depend on the times of the calls. A measurement must not call this. */
    private void average(long now) {
        long elapsed = now - averagedAt;
        if (elapsed <= 0) {
            return;
        }
        countDemand(now);
        recentBulk = recentBulkAt(now);
        recentRequests = decay(recentRequests, elapsed);
        averagedAt = now;
    }

    private double recentBulkAt(long now) {
        long inBulk = Math.max(0, Math.min(now, bulkUntil) - averagedAt);
        return decay(currentBulk + decay(recentBulk - currentBulk, inBulk), now - averagedAt - inBulk);
    }

    private double decay(double level, long elapsed) {
        return level * Math.max(0, 1 - elapsed / smoothing);
    }

    private double sliceRate() {
        double share = foregroundBulk() + backgroundBulk;
        return share < NEGLIGIBLE ? 0 : share * freeAt.length / meanSlice();
    }

    private double meanSlice() {
        double whole = backgroundBulk + capacity.load();
        return Math.max(1, (recentBulk * recentSlice + whole * slice) / (recentBulk + whole));
    }

    /** Returns the time after which the queue's state no longer depends on single arrivals: several relaxation times. */
    private long memory(long now) {
        double rate = backgroundRate + shared.own().perSecond() / SECOND + sliceRate();
        if (rate == 0) {
            return 0;
        }
        double idle = Math.max(0.01, 1 - backgroundRequests * slowdownAt(now));
        double longest = shared.own().meanNanos();
        for (var arrivals : background) {
            longest = Math.max(longest, arrivals.meanNanos());
        }
        double ofRequests = longest * (6 + 12 / (freeAt.length * idle * idle));
        double ofSlices = sliceRate() == 0 ? 0 : SLICES_QUEUED * SLICES_QUEUED * meanSlice() / idle;
        return (long) Math.min((ofRequests + ofSlices) * slowdownAt(now), ARRIVALS_MAX / rate);
    }

    /** Applies the mean of the background requests up to the given time. A backlog drains, or grows under overload. */
    private void skipBackground(long until) {
        if (until <= drawnUntil) {
            return;
        }
        for (int i = 0; backgroundRequests > 0 && i < freeAt.length; i++) {
            freeAt[i] = afterBackground(freeAt[i], until);
        }
        drawnUntil = until;
    }

    /** Returns when a server is free, given the mean of the background requests up to a time. */
    private long afterBackground(long serverFreeAt, long until) {
        long work = (long) ((until - drawnUntil) * backgroundRequests * slowdownAt(until));
        long begin = Math.max(serverFreeAt, Math.max(drawnUntil, stalledUntil));
        return Math.max(begin, Math.min(begin + work, until + WAIT_MAX));
    }

    private void drawBackground(long now) {
        skipBackground(now - memory(now));
        double rate = backgroundRate + sliceRate();
        long nextShared = shared.first(drawnUntil, now);
        double offset = 0;
        while (rate > 0) {
            long bits = random.nextLong();
            offset += Arrivals.gap(bits) / rate;
            if (offset >= (double) (now - drawnUntil)) {
                break;
            }
            long time = drawnUntil + (long) offset;
            nextShared = serveShared(nextShared, time, now);
            arrive(time, (double) (bits >>> 12) * 0x1p-52 * rate * SECOND);
        }
        serveShared(nextShared, now, now);
        drawnUntil = now;
    }

    /** Serves the shared arrivals from {@code first} to {@code until}, and returns the time of the next one. */
    private long serveShared(long first, long until, long now) {
        long time = first;
        for (; time <= until; time = shared.first(time, now)) {
            serve(time, shared.own().serviceNanos().applyAsLong(random.nextLong()), WAIT_MAX);
        }
        return time;
    }

    /** Serves one background arrival. The position, a random part of the total rate, selects its kind. */
    private void arrive(long time, double position) {
        double covered = 0;
        for (int i = 0; i < background.size(); i++) {
            var arrivals = background.get(i);
            covered += arrivals.perSecond();
            if (position < covered) {
                serve(time, arrivals.serviceNanos().applyAsLong(random.nextLong()), WAIT_MAX);
                return;
            }
        }
        if (sliceEnds[oldestSlice] <= time) {
            sliceEnds[oldestSlice] = serve(time, (long) meanSlice(), WAIT_MAX);
            oldestSlice = (oldestSlice + 1) % sliceEnds.length;
        }
    }
}
