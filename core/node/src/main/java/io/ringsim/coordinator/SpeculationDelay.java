package io.ringsim.coordinator;

import io.ringsim.data.SpeculativeRetry;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The time after which one coordinator's reads of one table query an additional replica. Not thread-safe.
 *
 * <p>The table's policy can derive the delay from a percentile of the read latencies. That percentile starts at half
 * the read timeout. It is recomputed at intervals of one read timeout, from a histogram in which the weight of a
 * latency halves every minute. All times are in nanoseconds. [db/ColumnFamilyStore#updateSpeculationThreshold,
 * metrics/DecayingEstimatedHistogramReservoir]
 */
final class SpeculationDelay {
    private static final double HALF_LIFE_NANOS = Duration.ofMinutes(1).toNanos();

    private static final long FIRST_BOUND_NANOS = 1_000;
    private static final int BUCKETS = 122;

    /** The upper bounds of the buckets, from a microsecond to about an hour. Each is a fifth above the previous one. */
    private static final long[] BOUNDS = LongStream.iterate(FIRST_BOUND_NANOS, bound -> bound + bound / 5)
            .limit(BUCKETS)
            .toArray();

    private final double[] weights = new double[BOUNDS.length];
    private final ReadRouting.Speculation mode;
    private Duration timeout;
    private SpeculativeRetry policy = SpeculativeRetry.NEVER;
    private Duration percentileLatency;
    private Optional<Duration> delay = Optional.empty();
    private long updatedAt;

    /** Creates the delay of a table without reads, at a coordinator that started at the given time. */
    SpeculationDelay(ReadRouting.Speculation mode, Duration timeout, long startNanos) {
        this.mode = mode;
        this.timeout = timeout;
        this.percentileLatency = timeout.dividedBy(2);
        this.updatedAt = startNanos;
    }

    /** Sets the table's policy. A new percentile is measured at the next update. */
    void setPolicy(SpeculativeRetry newPolicy) {
        policy = mode == ReadRouting.Speculation.NONE ? SpeculativeRetry.NEVER : newPolicy;
        delay = policy.delay(any -> percentileLatency);
    }

    /** Follows a change of the read timeout. Until the next update, a percentile is at most half the new timeout. */
    void setTimeout(Duration newTimeout) {
        if (!newTimeout.equals(timeout)) {
            timeout = newTimeout;
            percentileLatency = Collections.min(List.of(percentileLatency, newTimeout.dividedBy(2)));
            setPolicy(policy);
        }
    }

    /** Records the latency of a read, whether it succeeded or not. */
    void add(long latency, long now) {
        updateIfDue(now);
        int index = Arrays.binarySearch(BOUNDS, latency);
        int bucket = index < 0 ? -index - 1 : index;
        weights[Math.min(BUCKETS - 1, bucket)]++;
    }

    /** Returns the delay for a read that starts now, or empty if the table's reads never speculate. */
    Optional<Duration> delayAt(long now) {
        updateIfDue(now);
        return delay;
    }

    private void updateIfDue(long now) {
        long elapsed = now - updatedAt;
        if (elapsed >= timeout.toNanos()) {
            delay = policy.delay(this::updatePercentile);
            elapsed -= elapsed % timeout.toNanos();
            double factor = StrictMath.pow(0.5, elapsed / HALF_LIFE_NANOS);
            Arrays.setAll(weights, i -> weights[i] * factor);
            updatedAt += elapsed;
        }
    }

    /** Recomputes and returns the percentile of the given rank, from 0 to 100. Without latencies, the previous value stays. */
    private Duration updatePercentile(double rank) {
        long total = Arrays.stream(weights).mapToLong(Math::round).sum();
        long cumulativeWeight = 0;
        for (int i = 0; cumulativeWeight < total * rank / 100; i++) {
            cumulativeWeight += Math.round(weights[i]);
            percentileLatency = Duration.ofNanos(BOUNDS[i]);
        }
        if (mode == ReadRouting.Speculation.BOUNDED && percentileLatency.compareTo(timeout.dividedBy(2)) > 0) {
            percentileLatency = timeout.dividedBy(2);
        }
        return percentileLatency;
    }
}
