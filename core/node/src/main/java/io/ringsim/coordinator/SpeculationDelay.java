package io.ringsim.coordinator;

import io.ringsim.data.SpeculativeRetry;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The time after which the reads of one table speculate at one coordinator. A percentile is half the read timeout at
 * first. It is updated once in each read timeout, from a histogram of latencies whose weight halves every minute. Not
 * thread-safe. [db/ColumnFamilyStore#updateSpeculationThreshold, metrics/DecayingEstimatedHistogramReservoir]
 *
 * <p>Times are in nanoseconds.
 */
final class SpeculationDelay {
    private static final double HALF_LIFE = Duration.ofMinutes(1).toNanos();

    /** The upper bounds of the buckets, from a microsecond to about an hour. Each is a fifth above the previous one. */
    private static final long[] BOUNDS =
            LongStream.iterate(1_000, bound -> bound + bound / 5).limit(122).toArray();

    private final double[] weights = new double[BOUNDS.length];
    private final ReadRouting.Speculation rules;
    private Duration timeout;
    private SpeculativeRetry policy = SpeculativeRetry.NEVER;
    private Duration percentile;
    private Optional<Duration> delay = Optional.empty();
    private long updatedAt;

    /** Creates the delay of a table without reads, at a coordinator that started at the given time. */
    SpeculationDelay(ReadRouting.Speculation rules, Duration timeout, long started) {
        this.rules = rules;
        this.timeout = timeout;
        this.percentile = timeout.dividedBy(2);
        this.updatedAt = started;
    }

    /** Sets the table's policy. A new percentile is measured at the next update. */
    void use(SpeculativeRetry other) {
        policy = rules == ReadRouting.Speculation.NONE ? SpeculativeRetry.NEVER : other;
        delay = policy.delay(any -> percentile);
    }

    /** Follows a change of the read timeout. Until the next update, a percentile is at most half the new timeout. */
    void setTimeout(Duration other) {
        if (!other.equals(timeout)) {
            timeout = other;
            percentile = Collections.min(List.of(percentile, other.dividedBy(2)));
            use(policy);
        }
    }

    /** Records the latency of a read, whether it succeeded or not. */
    void add(long latency, long now) {
        updateIfDue(now);
        int index = Arrays.binarySearch(BOUNDS, latency);
        weights[Math.min(BOUNDS.length - 1, index < 0 ? -index - 1 : index)]++;
    }

    /** Returns the delay for a read that starts now, or empty if the table's reads never speculate. */
    Optional<Duration> at(long now) {
        updateIfDue(now);
        return delay;
    }

    private void updateIfDue(long now) {
        long elapsed = now - updatedAt;
        if (elapsed >= timeout.toNanos()) {
            delay = policy.delay(this::measure);
            elapsed -= elapsed % timeout.toNanos();
            double factor = StrictMath.pow(0.5, elapsed / HALF_LIFE);
            Arrays.setAll(weights, i -> weights[i] * factor);
            updatedAt += elapsed;
        }
    }

    /** Returns a percentile of the latencies. Without any, the previous value stays. */
    private Duration measure(double rank) {
        long total = Arrays.stream(weights).mapToLong(Math::round).sum();
        long below = 0;
        for (int i = 0; below < total * rank / 100; i++) {
            below += Math.round(weights[i]);
            percentile = Duration.ofNanos(BOUNDS[i]);
        }
        if (rules == ReadRouting.Speculation.BOUNDED && percentile.compareTo(timeout.dividedBy(2)) > 0) {
            percentile = timeout.dividedBy(2);
        }
        return percentile;
    }
}
