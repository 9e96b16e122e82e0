package io.ringsim.metric;

import java.time.Duration;
import java.util.Arrays;
import java.util.function.ObjLongConsumer;

/**
 * A histogram of weights by latency, in buckets that are at most 1.6 % wide. As in HdrHistogram, each doubling of the latency
 * is divided into the same number of equal buckets. The smallest buckets are one microsecond wide. Not thread-safe.
 */
public final class LatencyHistogram {

    /** Each doubling of the latency has 2 to the power of this number of buckets. */
    private static final int PRECISION_BITS = 6;

    private static final long NANOS_PER_MICRO = 1000;

    private double[] weights = new double[0];

    /** Returns the upper bound of a latency's bucket, in microseconds. */
    public static long upperBound(Duration latency) {
        return microsOf(indexOf(latency.toNanos()));
    }

    private static int indexOf(long nanos) {
        long micros = (nanos + NANOS_PER_MICRO - 1) / NANOS_PER_MICRO;
        int shift = Math.max(0, Long.SIZE - 1 - Long.numberOfLeadingZeros(micros) - PRECISION_BITS);
        return (shift << PRECISION_BITS) + (int) ((micros + (1L << shift) - 1) >> shift);
    }

    private static long microsOf(int index) {
        int shift = Math.max(0, (index >> PRECISION_BITS) - 1);
        return (long) (index - (shift << PRECISION_BITS)) << shift;
    }

    public void add(long nanos, double weight) {
        int index = indexOf(nanos);
        ensureBucketCount(index + 1);
        weights[index] += weight;
    }

    public void add(LatencyHistogram other, double factor) {
        ensureBucketCount(other.weights.length);
        for (int i = 0; i < other.weights.length; i++) {
            weights[i] += factor * other.weights[i];
        }
    }

    private void ensureBucketCount(int length) {
        if (length > weights.length) {
            weights = Arrays.copyOf(weights, length);
        }
    }

    public double total() {
        double total = 0;
        for (double weight : weights) {
            total += weight;
        }
        return total;
    }

    /** Returns the latency at a percentile from 0 to 100, or zero if the histogram is empty. */
    public Duration percentile(double percent) {
        double remainingWeight = total() * percent / 100;
        int index = 0;
        while (index < weights.length - 1 && weights[index] < remainingWeight) {
            remainingWeight -= weights[index];
            index++;
        }
        return Duration.ofNanos(NANOS_PER_MICRO * microsOf(index));
    }

    /**
     * Passes the latency and the count of each bucket to a consumer, in ascending order. The weights are rounded to
     * whole counts whose sum is the rounded total.
     *
     * @param minShare a bucket is merged into the next one if it has less than this share of the remaining weight
     */
    void forEach(double minShare, ObjLongConsumer<Duration> consumer) {
        double total = total();
        double cumulativeWeight = 0;
        long emittedCount = 0;
        for (int i = 0; i < weights.length; i++) {
            cumulativeWeight += weights[i];
            long count = Math.round(cumulativeWeight) - emittedCount;
            if (count > 0 && count >= minShare * (total - emittedCount)) {
                consumer.accept(Duration.ofNanos(NANOS_PER_MICRO * microsOf(i)), count);
                emittedCount += count;
            }
        }
    }
}
