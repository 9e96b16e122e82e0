package io.ringsim.runtime.hooks;

import io.ringsim.runtime.CallbackCheck;
import io.ringsim.runtime.World;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls before application code accesses mutable state. An empty field name stands for the
 * contents of a collection, and a site identifies the instruction. Only instrumented code may call these methods.
 */
@API(status = API.Status.INTERNAL)
public final class StateHooks {
    private StateHooks() {}

    public static void read(@Nullable Object target, String field) {
        var check = check();
        if (check != null && check.isTracking() && target != null) {
            check.read(target, field);
        }
    }

    public static void read(@Nullable Object array, int index) {
        var check = check();
        if (check != null && check.isTracking() && array != null) {
            check.read(array, index);
        }
    }

    public static void write(@Nullable Object target, String field, String site) {
        var check = check();
        if (check != null && target != null && check.isSampled(target, site)) {
            check.write(target, field, site);
        }
    }

    public static void write(@Nullable Object array, int index, String site) {
        var check = check();
        if (check != null && array != null && check.isSampled(array, site)) {
            check.write(array, index, site);
        }
    }

    /** Called before a method of an actor's timers, stash or context that is not thread-safe. */
    public static void actorOnly(String method) {
        var check = check();
        if (check != null) {
            check.actorOnly(method);
        }
    }

    /** Called around an operation that may order the caller after another thread. */
    public static void synchronize() {
        var check = check();
        if (check != null && check.isTracking()) {
            check.synchronize();
        }
    }

    private static @Nullable CallbackCheck check() {
        var world = World.current();
        return world == null ? null : world.callbackCheck();
    }
}
