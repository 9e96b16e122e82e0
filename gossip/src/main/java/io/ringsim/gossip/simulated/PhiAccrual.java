package io.ringsim.gossip.simulated;

import io.ringsim.gossip.FailureDetector;

/**
 * Akka's phi accrual failure detector for one peer. A phi of 8 means that a heartbeat gap of this length has a
 * probability of 10^-8 for a live peer.
 */
final class PhiAccrual implements FailureDetector {
    private final ClusterSettings.FailureDetection settings;
    private final Intervals intervals;
    private final double minDeviation;
    private final long pause;
    private long last = -1;

    PhiAccrual(ClusterSettings.FailureDetection settings) {
        this.settings = settings;
        this.intervals = new Intervals(settings.samples());
        this.minDeviation = micros(settings.minDeviation().toNanos());
        this.pause = settings.acceptablePause().toNanos();
    }

    /** Returns whether a heartbeat has arrived. Until then the peer is considered available. */
    boolean isMonitoring() {
        return last >= 0;
    }

    @Override
    public String name() {
        return "phi-accrual";
    }

    @Override
    public void heartbeat(long now) {
        if (now <= last) {
            return;
        }
        if (!isMonitoring()) {
            addInitialEstimate();
        } else if (isAvailable(now)) {
            intervals.add(micros(now - last), 1);
        }
        last = now;
    }

    /** Returns whether no heartbeat arrives after the one at the given time. A delayed reply may still be in flight. */
    boolean isLatest(long arrival) {
        return last == arrival;
    }

    /** Records heartbeats that follow the latest one at exactly the heartbeat interval. */
    void regularHeartbeats(long count) {
        long interval = settings.interval().toNanos();
        intervals.add(micros(interval), (int) Math.min(count, settings.samples()));
        last += count * interval;
    }

    @Override
    public boolean isAvailable(long now) {
        return !isMonitoring() || now - last <= pause || phi(now) < settings.threshold();
    }

    double phi(long now) {
        if (!isMonitoring()) {
            return 0;
        }
        double mean = intervals.mean() + micros(pause);
        double silence = micros(now - last);
        double y = (silence - mean) / Math.max(intervals.deviation(), minDeviation);
        double e = StrictMath.exp(-y * (1.5976 + 0.070566 * y * y));
        return silence > mean ? -StrictMath.log10(e / (1 + e)) : -StrictMath.log10(1 - 1 / (1 + e));
    }

    /** Initialises the history with two samples: the heartbeat interval plus and minus a quarter. */
    private void addInitialEstimate() {
        long estimate = micros(settings.interval().toNanos());
        intervals.add(estimate - estimate / 4, 1);
        intervals.add(estimate + estimate / 4, 1);
    }

    private static long micros(long nanos) {
        return nanos / 1_000;
    }

    /** A sliding window of heartbeat intervals in microseconds, run-length encoded. */
    private static final class Intervals {
        private final int capacity;
        private long[] values = new long[4]; // a ring buffer whose length is a power of two

        private int[] repeats = new int[4];
        private int head;
        private int runs;
        private int count;
        private long sum;
        private long squares;

        Intervals(int capacity) {
            this.capacity = capacity;
        }

        /** Adds a value repeatedly, at most as often as the window holds. */
        void add(long value, int times) {
            while (count + times > capacity) {
                removeOldest(Math.min(repeats[head], count + times - capacity));
            }
            int newest = (head + runs - 1) & (values.length - 1);
            if (runs > 0 && values[newest] == value) {
                repeats[newest] += times;
            } else {
                begin(value, times);
            }
            account(value, times);
        }

        double mean() {
            return (double) sum / count;
        }

        double deviation() {
            double mean = mean();
            return StrictMath.sqrt(Math.max(0, (double) squares / count - mean * mean));
        }

        private void begin(long value, int times) {
            if (runs == values.length) {
                grow();
            }
            int slot = (head + runs++) & (values.length - 1);
            values[slot] = value;
            repeats[slot] = times;
        }

        private void removeOldest(int times) {
            account(values[head], -times);
            repeats[head] -= times;
            if (repeats[head] == 0) {
                head = (head + 1) & (values.length - 1);
                runs--;
            }
        }

        private void account(long value, int times) {
            count += times;
            sum += times * value;
            squares += times * value * value;
        }

        private void grow() {
            var largerValues = new long[2 * values.length];
            var largerRepeats = new int[2 * values.length];
            for (int i = 0; i < runs; i++) {
                largerValues[i] = values[(head + i) & (values.length - 1)];
                largerRepeats[i] = repeats[(head + i) & (values.length - 1)];
            }
            values = largerValues;
            repeats = largerRepeats;
            head = 0;
        }
    }
}
