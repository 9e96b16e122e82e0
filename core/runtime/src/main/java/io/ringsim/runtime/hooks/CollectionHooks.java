package io.ringsim.runtime.hooks;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls in place of {@code Set.of}, {@code Map.of} and similar factories, whose iteration
 * order changes with every JVM start. The replacements are also immutable and reject null, but iterate in insertion
 * order. Only instrumented code may call these methods.
 */
@API(status = API.Status.INTERNAL)
public final class CollectionHooks {
    private CollectionHooks() {}

    public static Set<?> set() {
        return setOf();
    }

    public static Set<?> set(Object e1) {
        return setOf(e1);
    }

    public static Set<?> set(Object e1, Object e2) {
        return setOf(e1, e2);
    }

    public static Set<?> set(Object e1, Object e2, Object e3) {
        return setOf(e1, e2, e3);
    }

    public static Set<?> set(Object e1, Object e2, Object e3, Object e4) {
        return setOf(e1, e2, e3, e4);
    }

    public static Set<?> set(Object e1, Object e2, Object e3, Object e4, Object e5) {
        return setOf(e1, e2, e3, e4, e5);
    }

    public static Set<?> set(Object e1, Object e2, Object e3, Object e4, Object e5, Object e6) {
        return setOf(e1, e2, e3, e4, e5, e6);
    }

    public static Set<?> set(Object e1, Object e2, Object e3, Object e4, Object e5, Object e6, Object e7) {
        return setOf(e1, e2, e3, e4, e5, e6, e7);
    }

    public static Set<?> set(Object e1, Object e2, Object e3, Object e4, Object e5, Object e6, Object e7, Object e8) {
        return setOf(e1, e2, e3, e4, e5, e6, e7, e8);
    }

    public static Set<?> set(
            Object e1, Object e2, Object e3, Object e4, Object e5, Object e6, Object e7, Object e8, Object e9) {
        return setOf(e1, e2, e3, e4, e5, e6, e7, e8, e9);
    }

    public static Set<?> set(
            Object e1,
            Object e2,
            Object e3,
            Object e4,
            Object e5,
            Object e6,
            Object e7,
            Object e8,
            Object e9,
            Object e10) {
        return setOf(e1, e2, e3, e4, e5, e6, e7, e8, e9, e10);
    }

    public static Set<?> set(Object[] elements) {
        return setOf(elements);
    }

    public static Map<?, ?> map() {
        return mapOf();
    }

    public static Map<?, ?> map(Object k1, Object v1) {
        return mapOf(k1, v1);
    }

    public static Map<?, ?> map(Object k1, Object v1, Object k2, Object v2) {
        return mapOf(k1, v1, k2, v2);
    }

    public static Map<?, ?> map(Object k1, Object v1, Object k2, Object v2, Object k3, Object v3) {
        return mapOf(k1, v1, k2, v2, k3, v3);
    }

    public static Map<?, ?> map(
            Object k1, Object v1, Object k2, Object v2, Object k3, Object v3, Object k4, Object v4) {
        return mapOf(k1, v1, k2, v2, k3, v3, k4, v4);
    }

    public static Map<?, ?> map(
            Object k1,
            Object v1,
            Object k2,
            Object v2,
            Object k3,
            Object v3,
            Object k4,
            Object v4,
            Object k5,
            Object v5) {
        return mapOf(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5);
    }

    public static Map<?, ?> map(
            Object k1,
            Object v1,
            Object k2,
            Object v2,
            Object k3,
            Object v3,
            Object k4,
            Object v4,
            Object k5,
            Object v5,
            Object k6,
            Object v6) {
        return mapOf(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6);
    }

    public static Map<?, ?> map(
            Object k1,
            Object v1,
            Object k2,
            Object v2,
            Object k3,
            Object v3,
            Object k4,
            Object v4,
            Object k5,
            Object v5,
            Object k6,
            Object v6,
            Object k7,
            Object v7) {
        return mapOf(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6, k7, v7);
    }

    public static Map<?, ?> map(
            Object k1,
            Object v1,
            Object k2,
            Object v2,
            Object k3,
            Object v3,
            Object k4,
            Object v4,
            Object k5,
            Object v5,
            Object k6,
            Object v6,
            Object k7,
            Object v7,
            Object k8,
            Object v8) {
        return mapOf(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6, k7, v7, k8, v8);
    }

    public static Map<?, ?> map(
            Object k1,
            Object v1,
            Object k2,
            Object v2,
            Object k3,
            Object v3,
            Object k4,
            Object v4,
            Object k5,
            Object v5,
            Object k6,
            Object v6,
            Object k7,
            Object v7,
            Object k8,
            Object v8,
            Object k9,
            Object v9) {
        return mapOf(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6, k7, v7, k8, v8, k9, v9);
    }

    public static Map<?, ?> map(
            Object k1,
            Object v1,
            Object k2,
            Object v2,
            Object k3,
            Object v3,
            Object k4,
            Object v4,
            Object k5,
            Object v5,
            Object k6,
            Object v6,
            Object k7,
            Object v7,
            Object k8,
            Object v8,
            Object k9,
            Object v9,
            Object k10,
            Object v10) {
        return mapOf(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6, k7, v7, k8, v8, k9, v9, k10, v10);
    }

    public static Map<?, ?> mapOfEntries(Map.Entry<?, ?>[] entries) {
        var keysAndValues = new Object[2 * entries.length];
        for (int i = 0; i < entries.length; i++) {
            keysAndValues[2 * i] = entries[i].getKey();
            keysAndValues[2 * i + 1] = entries[i].getValue();
        }
        return mapOf(keysAndValues);
    }

    public static <T> Set<T> copyOfSet(Collection<T> elements) {
        var set = new NullRejectingSet<T>();
        elements.forEach(element -> set.add(Objects.requireNonNull(element)));
        return Collections.unmodifiableSet(set);
    }

    public static <K, V> Map<K, V> copyOfMap(Map<K, V> entries) {
        var map = new NullRejectingMap<K, V>();
        entries.forEach((key, value) -> map.put(Objects.requireNonNull(key), Objects.requireNonNull(value)));
        return Collections.unmodifiableMap(map);
    }

    public static <T> Collector<T, ?, Set<T>> toUnmodifiableSet() {
        return Collectors.collectingAndThen(Collectors.toCollection(LinkedHashSet<T>::new), CollectionHooks::copyOfSet);
    }

    public static <T, K, V> Collector<T, ?, Map<K, V>> toUnmodifiableMap(
            Function<? super T, ? extends K> key, Function<? super T, ? extends V> value) {
        return inInsertionOrder(Collectors.toMap(Objects.requireNonNull(key), Objects.requireNonNull(value)));
    }

    public static <T, K, V> Collector<T, ?, Map<K, V>> toUnmodifiableMap(
            Function<? super T, ? extends K> key, Function<? super T, ? extends V> value, BinaryOperator<V> merge) {
        return inInsertionOrder(Collectors.toMap(
                Objects.requireNonNull(key), Objects.requireNonNull(value), Objects.requireNonNull(merge)));
    }

    /** Replaces the container of a {@code toMap} collector, and keeps its handling of duplicates and null values. */
    @SuppressWarnings("unchecked") // toMap has no finisher, so its container is its result
    private static <T, K, V> Collector<T, ?, Map<K, V>> inInsertionOrder(Collector<T, ?, Map<K, V>> toMap) {
        var collector = (Collector<T, Map<K, V>, ?>) toMap;
        return Collector.of(
                LinkedHashMap::new, collector.accumulator(), collector.combiner(), CollectionHooks::copyOfMap);
    }

    private static Set<?> setOf(Object... elements) {
        var set = new NullRejectingSet<Object>();
        for (Object element : elements) {
            if (!set.add(Objects.requireNonNull(element))) {
                throw new IllegalArgumentException("duplicate element: " + element);
            }
        }
        return Collections.unmodifiableSet(set);
    }

    private static Map<?, ?> mapOf(Object... keysAndValues) {
        var map = new NullRejectingMap<Object, Object>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            var key = Objects.requireNonNull(keysAndValues[i]);
            if (map.put(key, Objects.requireNonNull(keysAndValues[i + 1])) != null) {
                throw new IllegalArgumentException("duplicate key: " + key);
            }
        }
        return Collections.unmodifiableMap(map);
    }

    /** A set that throws on a lookup of null, so that code which fails without the agent also fails with it. */
    private static final class NullRejectingSet<T> extends LinkedHashSet<T> {
        @Override
        public boolean contains(Object element) {
            return super.contains(Objects.requireNonNull(element));
        }
    }

    /** A map that throws on a lookup of null, like {@link NullRejectingSet}. */
    private static final class NullRejectingMap<K, V> extends LinkedHashMap<K, V> {
        @Override
        public @Nullable V get(Object key) {
            return super.get(Objects.requireNonNull(key));
        }

        @Override
        public V getOrDefault(Object key, V defaultValue) {
            return super.getOrDefault(Objects.requireNonNull(key), defaultValue);
        }

        @Override
        public boolean containsKey(Object key) {
            return super.containsKey(Objects.requireNonNull(key));
        }

        @Override
        public boolean containsValue(Object value) {
            return super.containsValue(Objects.requireNonNull(value));
        }
    }
}
