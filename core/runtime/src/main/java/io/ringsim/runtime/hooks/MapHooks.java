package io.ringsim.runtime.hooks;

import io.ringsim.runtime.World;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls in place of the updates of a {@code ConcurrentHashMap}. The JDK holds a monitor while
 * a mapping function, such as a cache's loader, runs. If that function blocks, another update must yield to the event
 * loop, or it would deadlock the simulation. Only instrumented code may call these methods.
 */
@API(status = API.Status.INTERNAL)
public final class MapHooks {
    private MapHooks() {}

    public static <K, V> @Nullable V computeIfAbsent(Map<K, V> map, K key, Function<K, V> function) {
        var world = worldOf(map);
        return world == null
                ? map.computeIfAbsent(key, function)
                : updateExclusively(world, map, () -> map.computeIfAbsent(key, function));
    }

    public static <K, V> @Nullable V compute(Map<K, V> map, K key, BiFunction<K, V, V> function) {
        var world = worldOf(map);
        return world == null
                ? map.compute(key, function)
                : updateExclusively(world, map, () -> map.compute(key, function));
    }

    public static <K, V> @Nullable V computeIfPresent(Map<K, V> map, K key, BiFunction<K, V, V> function) {
        var world = worldOf(map);
        return world == null
                ? map.computeIfPresent(key, function)
                : updateExclusively(world, map, () -> map.computeIfPresent(key, function));
    }

    public static <K, V> @Nullable V merge(Map<K, V> map, K key, V value, BiFunction<V, V, V> function) {
        var world = worldOf(map);
        return world == null
                ? map.merge(key, value, function)
                : updateExclusively(world, map, () -> map.merge(key, value, function));
    }

    public static <K, V> @Nullable V put(Map<K, V> map, K key, V value) {
        var world = worldOf(map);
        return world == null ? map.put(key, value) : updateExclusively(world, map, () -> map.put(key, value));
    }

    public static <K, V> @Nullable V putIfAbsent(Map<K, V> map, K key, V value) {
        var world = worldOf(map);
        return world == null
                ? map.putIfAbsent(key, value)
                : updateExclusively(world, map, () -> map.putIfAbsent(key, value));
    }

    public static <K, V> @Nullable V replace(Map<K, V> map, K key, V value) {
        var world = worldOf(map);
        return world == null ? map.replace(key, value) : updateExclusively(world, map, () -> map.replace(key, value));
    }

    public static <K, V> boolean replace(Map<K, V> map, K key, V oldValue, V value) {
        var world = worldOf(map);
        return world == null
                ? map.replace(key, oldValue, value)
                : updateExclusively(world, map, () -> map.replace(key, oldValue, value));
    }

    public static <K, V> @Nullable V remove(Map<K, V> map, K key) {
        var world = worldOf(map);
        return world == null ? map.remove(key) : updateExclusively(world, map, () -> map.remove(key));
    }

    public static <K, V> boolean remove(Map<K, V> map, K key, V value) {
        var world = worldOf(map);
        return world == null ? map.remove(key, value) : updateExclusively(world, map, () -> map.remove(key, value));
    }

    /** Returns the current simulation, or null if there is none or the map is not a {@code ConcurrentHashMap}. */
    private static @Nullable World worldOf(Map<?, ?> map) {
        return map instanceof ConcurrentHashMap ? World.current() : null;
    }

    /**
     * Waits until no other thread is updating the map, and then runs the update. Updates may be nested on one thread.
     * The whole map is locked rather than one key, because any update may resize the map, which takes the monitors of
     * all keys.
     */
    private static <T extends @Nullable Object> T updateExclusively(World world, Map<?, ?> map, Supplier<T> update) {
        var updaterByMap = world.stateOf(MapHooks.class, IdentityHashMap<Object, Thread>::new);
        var currentThread = Thread.currentThread();
        if (currentThread.equals(updaterByMap.get(map))) {
            return update.get();
        }
        world.await(() -> !updaterByMap.containsKey(map), "an update of a ConcurrentHashMap");
        updaterByMap.put(map, currentThread);
        try {
            return update.get();
        } finally {
            updaterByMap.remove(map);
        }
    }
}
