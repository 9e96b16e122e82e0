package io.ringsim.storage.table;

import io.ringsim.network.MemoryBudget;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * A thread-safe map that evicts the least recently used entries when an insertion exceeds its current capacity, or the
 * memory budget that it shares with other caches.
 */
final class LruCache<K, V> {
    private record Entry<V>(V value, long bytes) {}

    private final MemoryBudget budget;
    private volatile int capacity;
    private final LongSupplier relativeCapacity;
    private final LinkedHashMap<K, Entry<V>> entries = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

    /**
     * Creates a cache whose maximum number of entries is the larger of the two capacities.
     *
     * @param relativeCapacity supplies a capacity that follows the size of the table
     */
    LruCache(int capacity, LongSupplier relativeCapacity, MemoryBudget budget) {
        this.budget = budget;
        this.capacity = capacity;
        this.relativeCapacity = relativeCapacity;
    }

    /** Changes the capacity. A change empties the cache. */
    synchronized void resize(int newCapacity) {
        if (newCapacity != capacity) {
            capacity = newCapacity;
            removeIf(any -> true);
        }
    }

    boolean isEnabled() {
        return capacity > 0 || relativeCapacity.getAsLong() > 0;
    }

    synchronized Optional<V> get(K key) {
        return Optional.ofNullable(entries.get(key)).map(Entry::value);
    }

    /**
     * Adds an entry of the given size in bytes. Then evicts entries of this cache until it is within its capacity and the
     * shared budget is no longer full. The new entry is evicted too if evicting all others is not enough.
     */
    synchronized void put(K key, V value, long bytes) {
        long limit = Math.max(capacity, relativeCapacity.getAsLong());
        remove(key);
        entries.put(key, new Entry<>(value, bytes));
        budget.add(bytes);
        while (!entries.isEmpty() && (entries.size() > limit || budget.isFull())) {
            remove(entries.keySet().iterator().next());
        }
    }

    /** Changes the size of an entry, unless the entry has been removed or replaced. */
    synchronized void reweigh(K key, V value, long bytes) {
        if (get(key).filter(value::equals).isPresent()) {
            put(key, value, bytes);
        }
    }

    synchronized void remove(K key) {
        var removed = entries.remove(key);
        if (removed != null) {
            budget.release(removed.bytes());
        }
    }

    synchronized void removeIf(Predicate<K> isOutdated) {
        entries.keySet().stream().filter(isOutdated).toList().forEach(this::remove);
    }
}
