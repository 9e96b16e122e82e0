package io.ringsim.storage.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;

/**
 * The parameters of size-tiered compaction, which merges SSTables of similar size once there are enough of them.
 * Follows Cassandra's {@code SizeTieredCompactionStrategy}. Immutable.
 *
 * @param minThreshold the number of SSTables in a bucket that triggers a compaction; at least 2
 * @param maxThreshold the maximum number of SSTables per compaction; at least {@code minThreshold}
 * @param bucketLow the lower bound on an SSTable's size, as a multiple of its bucket's average size; positive
 * @param bucketHigh the upper bound on an SSTable's size, as a multiple of its bucket's average size; greater than
 *     {@code bucketLow}
 * @param minSSTableSize the size in bytes below which all SSTables share one bucket
 */
public record SizeTiered(int minThreshold, int maxThreshold, double bucketLow, double bucketHigh, long minSSTableSize) {
    /**
     * Validates the parameters.
     *
     * @throws IllegalArgumentException if a threshold or a bucket bound is out of range
     */
    public SizeTiered {
        boolean hasValidThresholds = minThreshold >= 2 && maxThreshold >= minThreshold;
        boolean hasValidBounds = bucketLow > 0 && bucketLow < bucketHigh;
        if (!hasValidThresholds || !hasValidBounds) {
            throw new IllegalArgumentException(
                    "compaction requires 2 <= min_threshold <= max_threshold and 0 < bucket_low < bucket_high, but got min_threshold "
                            + minThreshold + ", max_threshold " + maxThreshold + ", buckets " + bucketLow + " to "
                            + bucketHigh);
        }
    }

    /**
     * {@return the defaults: 4 to 32 SSTables per compaction, bucket bounds of 0.5 and 1.5, and a minimum size of 50
     * MiB}
     */
    public static SizeTiered defaults() {
        return new SizeTiered(4, 32, 0.5, 1.5, 50L << 20);
    }

    private static final class Bucket<T> {
        private final List<T> members = new ArrayList<>();
        private long averageBytes;

        private void add(T member, long bytes) {
            averageBytes = (averageBytes * members.size() + bytes) / (members.size() + 1);
            members.add(member);
        }
    }

    /**
     * {@return the SSTables in buckets of similar size} The buckets and their members are ordered smallest first.
     *
     * @param <T> the type of an SSTable
     * @param sstables the SSTables
     * @param sizeOf returns the size of an SSTable in bytes
     */
    public <T> List<List<T>> buckets(List<T> sstables, ToLongFunction<T> sizeOf) {
        var buckets = new ArrayList<Bucket<T>>();
        for (var sstable :
                sstables.stream().sorted(Comparator.comparingLong(sizeOf)).toList()) {
            long bytes = sizeOf.applyAsLong(sstable);
            findOrAddBucket(buckets, bytes).add(sstable, bytes);
        }
        return buckets.stream().map(bucket -> bucket.members).toList();
    }

    /** Returns the first bucket that suits an SSTable of the given size, or appends a new one. */
    private <T> Bucket<T> findOrAddBucket(List<Bucket<T>> buckets, long bytes) {
        for (var bucket : buckets) {
            if (suits(bucket.averageBytes, bytes)) {
                return bucket;
            }
        }
        var bucket = new Bucket<T>();
        buckets.add(bucket);
        return bucket;
    }

    private boolean suits(long averageBytes, long bytes) {
        boolean isSimilar = bytes > averageBytes * bucketLow && bytes < averageBytes * bucketHigh;
        boolean areBothSmall = bytes < minSSTableSize && averageBytes < minSSTableSize;
        return isSimilar || areBothSmall;
    }

    /**
     * {@return the same buckets as {@link #buckets}, found by binary search} The SSTables are scanned only if the
     * rounding of a bucket's average decides where the bucket ends, or if {@code bucketLow} is at least 1.
     *
     * @param <T> the type of an SSTable
     * @param sorted the SSTables, smallest first; the buckets may be views of this list
     * @param sizeOf returns the size of an SSTable in bytes
     * @param bytesOfFirst returns the total size of that many SSTables at the start of the list
     */
    public <T> List<List<T>> searchBuckets(List<T> sorted, ToLongFunction<T> sizeOf, IntToLongFunction bytesOfFirst) {
        var buckets = new ArrayList<List<T>>();
        int start = 0;
        int end = 1;
        while (start < sorted.size() && bucketLow < 1) {
            int count = end - start;
            long mean = (bytesOfFirst.applyAsLong(end) - bytesOfFirst.applyAsLong(start)) / count;
            // Each member rounds the average down by less than a byte. Later members can only raise the average.
            long lowestAverage = Math.max(0, mean - (count - 1));
            var rest = sorted.subList(end, sorted.size());
            int joining = countSuiting(lowestAverage, rest, sizeOf);
            if (joining > 0) {
                end += joining;
            } else if (countSuiting(mean, rest, sizeOf) > 0) {
                break;
            } else {
                buckets.add(sorted.subList(start, end));
                start = end;
                end++;
            }
        }
        buckets.addAll(buckets(sorted.subList(start, sorted.size()), sizeOf));
        return buckets;
    }

    /** Returns the number of SSTables that suit an average. They are sorted by size, and none is below the average. */
    private <T> int countSuiting(long averageBytes, List<T> sorted, ToLongFunction<T> sizeOf) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (suits(averageBytes, sizeOf.applyAsLong(sorted.get(middle)))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Returns the SSTables to compact next, from the smallest-sized bucket that reaches the minimum threshold, or an
     * empty list.
     */
    <T> List<T> selectNext(List<T> sstables, ToLongFunction<T> sizeOf) {
        return buckets(sstables, sizeOf).stream()
                .filter(bucket -> bucket.size() >= minThreshold)
                .findFirst()
                .map(bucket -> bucket.subList(0, Math.min(bucket.size(), maxThreshold)))
                .orElse(List.of());
    }
}
