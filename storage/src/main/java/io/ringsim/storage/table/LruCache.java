package io.ringsim.storage.table;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** A thread-safe map that evicts the least recently used entries when an insertion exceeds its current capacity. */
final class LruCache<K, V> {
    private volatile int capacity;
    private final LongSupplier relativeCapacity;
    private final LinkedHashMap<K, V> entries = new LinkedHashMap<>(16, 0.75f, true);

    /** Creates a cache in which the larger of a fixed capacity and one that follows the size of the table applies. */
    LruCache(int capacity, LongSupplier relativeCapacity) {
        this.capacity = capacity;
        this.relativeCapacity = relativeCapacity;
    }

    /** Changes the capacity. A change empties the cache. */
    synchronized void resize(int changed) {
        if (changed != capacity) {
            capacity = changed;
            entries.clear();
        }
    }

    boolean isEnabled() {
        return capacity > 0 || relativeCapacity.getAsLong() > 0;
    }

    synchronized Optional<V> get(K key) {
        return Optional.ofNullable(entries.get(key));
    }

    synchronized void put(K key, V value) {
        long limit = Math.max(capacity, relativeCapacity.getAsLong());
        if (limit > 0) {
            entries.put(key, value);
            while (entries.size() > limit) {
                entries.remove(entries.keySet().iterator().next());
            }
        }
    }

    synchronized void remove(K key) {
        entries.remove(key);
    }

    synchronized void removeIf(Predicate<K> outdated) {
        entries.keySet().removeIf(outdated);
    }
}
