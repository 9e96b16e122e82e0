package io.ringsim.history;

import io.ringsim.process.RingInspector;
import java.time.Duration;

/** The times of periodic samples of all nodes. The period starts at 1 s, and grows with the run. Not thread-safe. */
public final class SamplingPeriod {

    static final long NANOS_PER_SECOND = 1_000_000_000;

    /** The period doubles after this many samples of single nodes, which a larger ring reaches sooner. */
    private static final int NODE_SAMPLES_PER_DOUBLING = 1_600;

    // The bounds of the number of samples after which the period doubles.
    private static final int MIN_SAMPLES = 6;
    private static final int MAX_SAMPLES = 128;

    private final RingInspector ring;
    private long periodNanos = NANOS_PER_SECOND;
    private long maxPeriodNanos = Long.MAX_VALUE;
    private long sampledAtNanos;
    private int sampleCount;

    public SamplingPeriod(RingInspector ring) {
        this.ring = ring;
        this.sampledAtNanos = ring.clock().nanos();
    }

    /** Keeps the period at or below a limit, but not below 1 s. */
    public void limitTo(Duration limit) {
        maxPeriodNanos = Math.max(NANOS_PER_SECOND, Math.min(maxPeriodNanos, limit.toNanos()));
    }

    /** Returns whether a sample is due at a time of the clock. If so, the next period begins. */
    public boolean tryBeginPeriod(long nowNanos) {
        if (nowNanos < sampledAtNanos + periodNanos) {
            return false;
        }
        sampledAtNanos = nowNanos;
        sampleCount++;
        if (sampleCount >= samplesPerDoubling()) {
            sampleCount = 0;
            periodNanos = Math.min(2 * periodNanos, maxPeriodNanos);
        }
        return true;
    }

    private int samplesPerDoubling() {
        return Math.max(
                MIN_SAMPLES,
                Math.min(MAX_SAMPLES, NODE_SAMPLES_PER_DOUBLING / ring.nodes().size()));
    }
}
