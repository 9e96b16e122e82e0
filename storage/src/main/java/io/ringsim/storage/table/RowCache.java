package io.ringsim.storage.table;

import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An LRU cache of whole partitions. A write invalidates its partition. A read that overlaps the write does not
 * repopulate the cache, because its result may lack the write.
 */
final class RowCache {
    /** A placeholder for a partition that is being read. It counts as a cache hit only after it is completed. */
    static final class Promise {
        private volatile @Nullable Partition partition;

        /** Completes the placeholder with the partition that was read. */
        void complete(Partition read) {
            partition = read;
        }
    }

    private final LruCache<Key, Promise> cache;

    RowCache(int capacity) {
        this.cache = new LruCache<>(capacity);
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
    Promise promise(Key key) {
        var promise = new Promise();
        cache.put(key, promise);
        return promise;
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
