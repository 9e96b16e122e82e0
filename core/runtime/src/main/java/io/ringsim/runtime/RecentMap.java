package io.ringsim.runtime;

import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An identity map that retains only recently added entries. It has two generations, and discards the old one whenever the
 * young one is full.
 */
final class RecentMap<K, V> {
    private static final int GENERATION_SIZE = 50_000;

    private IdentityHashMap<K, V> young = new IdentityHashMap<>();
    private IdentityHashMap<K, V> old = new IdentityHashMap<>();

    void put(K key, V value) {
        if (young.size() == GENERATION_SIZE) {
            old = young;
            young = new IdentityHashMap<>();
        }
        young.put(key, value);
    }

    @Nullable
    V get(@Nullable K key) {
        var value = young.get(key);
        return value == null ? old.get(key) : value;
    }
}
