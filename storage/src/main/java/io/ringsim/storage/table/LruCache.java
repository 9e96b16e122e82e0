package io.ringsim.storage.table;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A thread-safe map with a limited capacity, which evicts the least recently used entry. */
final class LruCache<K, V> {
    private volatile int capacity;
    private final LinkedHashMap<K, V> entries;

    LruCache(int capacity) {
        this.capacity = capacity;
        this.entries = new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > LruCache.this.capacity;
            }
        };
    }

    /** Changes the capacity. A change empties the cache. */
    synchronized void resize(int changed) {
        if (changed != capacity) {
            capacity = changed;
            entries.clear();
        }
    }

    boolean isEnabled() {
        return capacity > 0;
    }

    synchronized Optional<V> get(K key) {
        return Optional.ofNullable(entries.get(key));
    }

    synchronized void put(K key, V value) {
        if (capacity > 0) {
            entries.put(key, value);
        }
    }

    synchronized void remove(K key) {
        entries.remove(key);
    }

    synchronized void removeIf(Predicate<K> outdated) {
        entries.keySet().removeIf(outdated);
    }
}
