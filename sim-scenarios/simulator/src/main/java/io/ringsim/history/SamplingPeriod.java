package io.ringsim.history;

import io.ringsim.process.RingInspector;
import java.time.Duration;

/** The times of periodic samples of all nodes. The period starts at 1 s, and grows with the run. Not thread-safe. */
public final class SamplingPeriod {

    static final long SECOND = 1_000_000_000;

    /** The period doubles after this many samples of a node, so sooner in a larger ring. */
    private static final int NODE_SAMPLES = 1_600;

    private static final int SAMPLES_MIN = 6;
    private static final int SAMPLES_MAX = 128;

    private final RingInspector ring;
    private long period = SECOND;
    private long periodMax = Long.MAX_VALUE;
    private long sampledAt;
    private int samples;

    public SamplingPeriod(RingInspector ring) {
        this.ring = ring;
        this.sampledAt = ring.clock().nanos();
    }

    /** Keeps the period at or below a limit, but not below 1 s. */
    public void limit(Duration limit) {
        periodMax = Math.max(SECOND, Math.min(periodMax, limit.toNanos()));
    }

    /** Returns whether a sample is due at a time of the clock. If so, the next period begins. */
    public boolean poll(long now) {
        if (now < sampledAt + period) {
            return false;
        }
        sampledAt = now;
        if (++samples
                >= Math.max(
                        SAMPLES_MIN,
                        Math.min(SAMPLES_MAX, NODE_SAMPLES / ring.nodes().size()))) {
            samples = 0;
            period = Math.min(2 * period, periodMax);
        }
        return true;
    }
}
