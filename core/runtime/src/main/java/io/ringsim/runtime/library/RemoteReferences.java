package io.ringsim.runtime.library;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.remote.serialization.ActorRefResolveThreadLocalCache;

/**
 * Clears Akka remoting's thread-local cache of actor references, which would otherwise keep the whole actor system
 * reachable.
 */
public final class RemoteReferences {
    private RemoteReferences() {}

    /** Clears the calling thread's cache. */
    public static void clear(ActorSystem<?> system) {
        var cache = ActorRefResolveThreadLocalCache.get(Adapter.toClassic(system));
        try {
            var threadLocalField = ActorRefResolveThreadLocalCache.class.getDeclaredField("current");
            threadLocalField.setAccessible(true);
            ((ThreadLocal<?>) threadLocalField.get(cache)).remove();
        } catch (ReflectiveOperationException incompatibility) {
            throw new IllegalStateException(
                    "this Akka version is not supported: cannot clear ActorRefResolveThreadLocalCache",
                    incompatibility);
        }
    }
}
