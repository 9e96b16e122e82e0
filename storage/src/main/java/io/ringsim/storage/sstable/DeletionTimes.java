package io.ringsim.storage.sstable;

import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * An approximate histogram of the local deletion times of tombstones and expiring cells. Times are rounded up to whole
 * minutes. Above 100 buckets, the two closest buckets are merged.
 */
public final class DeletionTimes {
    private static final int MAX_BUCKETS = 100;
    private static final long ROUNDING_SECONDS = 60;

    private static final int MAX_VARINT_BYTES = 10;

    private final long[] times = new long[MAX_BUCKETS + 1];
    private final long[] counts = new long[MAX_BUCKETS + 1];
    private int size;
    /** The bucket of the previous entry. It is tried first, because consecutive entries often have similar times. */
    private int lastBucket;

    DeletionTimes() {}

    /** Counts a local deletion time, in seconds since the epoch. */
    void add(long localDeletionTime) {
        long time = localDeletionTime > Long.MAX_VALUE - ROUNDING_SECONDS
                ? localDeletionTime
                : Math.floorDiv(localDeletionTime + ROUNDING_SECONDS - 1, ROUNDING_SECONDS) * ROUNDING_SECONDS;
        if (lastBucket < size && times[lastBucket] == time) {
            counts[lastBucket]++;
            return;
        }
        int bucket = Arrays.binarySearch(times, 0, size, time);
        if (bucket >= 0) {
            counts[bucket]++;
            lastBucket = bucket;
            return;
        }
        insert(-bucket - 1, time);
        if (size > MAX_BUCKETS) {
            mergeNearest();
        }
    }

    private void insert(int bucket, long time) {
        System.arraycopy(times, bucket, times, bucket + 1, size - bucket);
        System.arraycopy(counts, bucket, counts, bucket + 1, size - bucket);
        times[bucket] = time;
        counts[bucket] = 1;
        lastBucket = bucket;
        size++;
    }

    private void mergeNearest() {
        int nearest = 0;
        for (int i = 1; i + 1 < size; i++) {
            if (times[i + 1] - times[i] < times[nearest + 1] - times[nearest]) {
                nearest = i;
            }
        }
        // Keep the later time, so that no tombstone appears older than it is.
        counts[nearest + 1] += counts[nearest];
        System.arraycopy(times, nearest + 1, times, nearest, size - nearest - 1);
        System.arraycopy(counts, nearest + 1, counts, nearest, size - nearest - 1);
        size--;
        lastBucket = 0;
    }

    /**
     * Returns a lower bound on the number of entries with a local deletion time before the given time, in seconds since
     * the epoch.
     */
    public long countBefore(long localDeletionTime) {
        long sum = 0;
        for (int i = 0; i < size && times[i] < localDeletionTime; i++) {
            sum += counts[i];
        }
        return sum;
    }

    /** Returns the maximum number of bytes that {@link #write} produces. */
    int maxSize() {
        return MAX_VARINT_BYTES + size * (Long.BYTES + MAX_VARINT_BYTES);
    }

    /** Serializes the histogram as {@code varint entries}, then {@code long time, varint count} for each entry. */
    void write(ByteBuffer to) {
        Varint.put(to, size);
        for (int i = 0; i < size; i++) {
            to.putLong(times[i]);
            Varint.put(to, counts[i]);
        }
    }

    static DeletionTimes read(ByteBuffer from) throws MalformedException {
        var histogram = new DeletionTimes();
        histogram.size = Varint.getInt(from, MAX_BUCKETS);
        for (int i = 0; i < histogram.size; i++) {
            histogram.times[i] = Varint.getLong(from);
            histogram.counts[i] = Varint.get(from);
            if (i > 0 && histogram.times[i] <= histogram.times[i - 1]) {
                throw new MalformedException("deletion times are not in order");
            }
        }
        return histogram;
    }
}
