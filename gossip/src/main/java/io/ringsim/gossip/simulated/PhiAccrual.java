package io.ringsim.gossip.simulated;

import io.ringsim.gossip.FailureDetector;

/**
 * Akka's phi accrual failure detector for one peer. A phi of 8 means that a heartbeat gap of this length has a
 * probability of 10^-8 for a live peer.
 */
final class PhiAccrual implements FailureDetector {
    private final ClusterSettings.FailureDetection settings;
    private final Intervals intervals;
    private final double minDeviationMicros;
    private final long pauseNanos;
    /** The arrival time of the latest heartbeat, or -1 before the first one. */
    private long lastArrivalNanos = -1;

    PhiAccrual(ClusterSettings.FailureDetection settings) {
        this.settings = settings;
        this.intervals = new Intervals(settings.samples());
        this.minDeviationMicros = micros(settings.minDeviation().toNanos());
        this.pauseNanos = settings.acceptablePause().toNanos();
    }

    /** Returns whether a heartbeat has arrived. Until then the peer is considered available. */
    boolean isMonitoring() {
        return lastArrivalNanos >= 0;
    }

    @Override
    public String name() {
        return "phi-accrual";
    }

    @Override
    public void heartbeat(long nowNanos) {
        if (nowNanos <= lastArrivalNanos) {
            return;
        }
        if (!isMonitoring()) {
            addInitialEstimate();
        } else if (isAvailable(nowNanos)) {
            intervals.add(micros(nowNanos - lastArrivalNanos), /* times= */ 1);
        }
        lastArrivalNanos = nowNanos;
    }

    /**
     * Returns whether the latest recorded heartbeat has this arrival time. It may not, because a delayed reply to an
     * earlier request can arrive later.
     */
    boolean isLatest(long arrivalNanos) {
        return lastArrivalNanos == arrivalNanos;
    }

    /** Records heartbeats that follow the latest one at exactly the heartbeat interval. */
    void addRegularHeartbeats(long count) {
        long interval = settings.interval().toNanos();
        intervals.add(micros(interval), (int) Math.min(count, settings.samples()));
        lastArrivalNanos += count * interval;
    }

    @Override
    public boolean isAvailable(long nowNanos) {
        return !isMonitoring() || nowNanos - lastArrivalNanos <= pauseNanos || phi(nowNanos) < settings.threshold();
    }

    double phi(long nowNanos) {
        if (!isMonitoring()) {
            return 0;
        }
        double mean = intervals.mean() + micros(pauseNanos);
        double silence = micros(nowNanos - lastArrivalNanos);
        // Akka's logistic approximation of the cumulative normal distribution (PhiAccrualFailureDetector.phi).
        double y = (silence - mean) / Math.max(intervals.deviation(), minDeviationMicros);
        double e = StrictMath.exp(-y * (1.5976 + 0.070566 * y * y));
        return silence > mean ? -StrictMath.log10(e / (1 + e)) : -StrictMath.log10(1 - 1 / (1 + e));
    }

    /** Initialises the history with two samples: the heartbeat interval plus and minus a quarter. */
    private void addInitialEstimate() {
        long estimate = micros(settings.interval().toNanos());
        intervals.add(estimate - estimate / 4, /* times= */ 1);
        intervals.add(estimate + estimate / 4, /* times= */ 1);
    }

    private static long micros(long nanos) {
        return nanos / 1_000;
    }

    /** A sliding window of heartbeat intervals in microseconds, run-length encoded. */
    private static final class Intervals {
        private final int capacity;
        /** The value of each run, in a ring buffer whose length is a power of two. */
        private long[] values = new long[4];

        /** The length of each run, at the same index as its value. */
        private int[] repeats = new int[4];

        private int head;
        private int runCount;
        private int count;
        private long sum;
        private long sumOfSquares;

        Intervals(int capacity) {
            this.capacity = capacity;
        }

        /** Adds a value {@code times} times, evicting the oldest values. {@code times} must not exceed the capacity. */
        void add(long value, int times) {
            while (count + times > capacity) {
                removeOldest(Math.min(repeats[head], count + times - capacity));
            }
            int newest = (head + runCount - 1) & (values.length - 1);
            if (runCount > 0 && values[newest] == value) {
                repeats[newest] += times;
            } else {
                addRun(value, times);
            }
            addToTotals(value, times);
        }

        double mean() {
            return (double) sum / count;
        }

        double deviation() {
            double mean = mean();
            return StrictMath.sqrt(Math.max(0, (double) sumOfSquares / count - mean * mean));
        }

        private void addRun(long value, int times) {
            if (runCount == values.length) {
                grow();
            }
            int slot = (head + runCount) & (values.length - 1);
            runCount++;
            values[slot] = value;
            repeats[slot] = times;
        }

        private void removeOldest(int times) {
            addToTotals(values[head], -times);
            repeats[head] -= times;
            if (repeats[head] == 0) {
                head = (head + 1) & (values.length - 1);
                runCount--;
            }
        }

        private void addToTotals(long value, int times) {
            count += times;
            sum += times * value;
            sumOfSquares += times * value * value;
        }

        private void grow() {
            var largerValues = new long[2 * values.length];
            var largerRepeats = new int[2 * values.length];
            for (int i = 0; i < runCount; i++) {
                largerValues[i] = values[(head + i) & (values.length - 1)];
                largerRepeats[i] = repeats[(head + i) & (values.length - 1)];
            }
            values = largerValues;
            repeats = largerRepeats;
            head = 0;
        }
    }
}
