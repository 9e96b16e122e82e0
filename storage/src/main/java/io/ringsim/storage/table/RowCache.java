package io.ringsim.storage.table;

import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.network.MemoryBudget;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An LRU cache of whole partitions. A write invalidates its partition. A read that overlaps the write does not
 * repopulate the cache, because its result may lack the write.
 */
final class RowCache {
    /** A placeholder for a partition that is being read. It counts as a cache hit only after it is completed. */
    static final class Promise {
        private volatile @Nullable Partition partition;
    }

    private final LruCache<Key, Promise> cache;

    RowCache(int capacity, LongSupplier relativeCapacity, MemoryBudget budget) {
        this.cache = new LruCache<>(capacity, relativeCapacity, budget);
    }

    void resize(int capacity) {
        cache.resize(capacity);
    }

    boolean isEnabled() {
        return cache.isEnabled();
    }

    Optional<Partition> get(Key key) {
        return cache.get(key).flatMap(promise -> Optional.ofNullable(promise.partition));
    }

    /**
     * Inserts a placeholder before the partition is read. A concurrent write removes the placeholder, so that a stale
     * result is never cached.
     */
    Promise putPromise(Key key, long bytes) {
        var promise = new Promise();
        cache.put(key, promise, bytes);
        return promise;
    }

    /** Fulfills a promise with a partition that takes the given number of bytes. */
    void complete(Promise promise, Partition partition, long bytes) {
        promise.partition = partition;
        cache.reweigh(partition.key(), promise, bytes);
    }

    void invalidate(Key key) {
        if (isEnabled()) {
            cache.remove(key);
        }
    }

    void clear() {
        cache.removeIf(any -> true);
    }
}
