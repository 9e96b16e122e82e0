package io.ringsim.runtime.hooks;

import io.ringsim.runtime.CallbackCheck;
import io.ringsim.runtime.World;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls before application code accesses mutable state. They feed the {@link CallbackCheck},
 * which detects callbacks that race with an actor. An empty {@code field} stands for the contents of a collection, and
 * {@code site} identifies the writing instruction. Only instrumented code may call these methods.
 */
@API(status = API.Status.INTERNAL)
public final class StateHooks {
    private StateHooks() {}

    public static void read(@Nullable Object target, String field) {
        var check = trackingCheck();
        if (check != null && target != null) {
            check.read(target, field);
        }
    }

    public static void read(@Nullable Object array, int index) {
        var check = trackingCheck();
        if (check != null && array != null) {
            check.read(array, index);
        }
    }

    public static void write(@Nullable Object target, String field, String site) {
        var check = check();
        if (check == null || target == null) {
            return;
        }
        if (check.sampleWrite(target, site)) {
            check.write(target, field, site);
        }
    }

    public static void write(@Nullable Object array, int index, String site) {
        var check = check();
        if (check == null || array == null) {
            return;
        }
        if (check.sampleWrite(array, site)) {
            check.write(array, index, site);
        }
    }

    /** Called before a method of an actor's timers, stash or context that is not thread-safe. */
    public static void actorOnly(String method) {
        var check = check();
        if (check != null) {
            check.checkActorOnlyCall(method);
        }
    }

    /** Called around an operation that may create a happens-before edge between the caller and another thread. */
    public static void synchronize() {
        var check = trackingCheck();
        if (check != null) {
            check.synchronize();
        }
    }

    /** Returns the callback check of the current simulation if it is tracking accesses, or else null. */
    private static @Nullable CallbackCheck trackingCheck() {
        var check = check();
        return check != null && check.isTracking() ? check : null;
    }

    /** Returns the callback check of the current simulation, or null outside a simulation. */
    private static @Nullable CallbackCheck check() {
        var world = World.current();
        return world == null ? null : world.callbackCheck();
    }
}
