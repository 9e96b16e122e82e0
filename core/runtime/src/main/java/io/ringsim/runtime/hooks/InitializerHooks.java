package io.ringsim.runtime.hooks;

import io.ringsim.runtime.World;
import org.apiguardian.api.API;

/** Hooks that the Java agent calls around static initializers. Only instrumented code may call these methods. */
@API(status = API.Status.INTERNAL)
public final class InitializerHooks {
    private InitializerHooks() {}

    public static void enter(String type) {
        var world = World.current();
        if (world != null) {
            world.initializers().enter(type);
        }
    }

    public static void exit(String type) {
        var world = World.current();
        if (world != null) {
            world.initializers().exit(type);
        }
    }
}
