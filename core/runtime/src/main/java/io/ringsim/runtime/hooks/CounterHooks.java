package io.ringsim.runtime.hooks;

import io.ringsim.runtime.World;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apiguardian.api.API;

/**
 * Hooks that the Java agent calls where Akka generates actor names from a JVM-wide counter. Each simulation has its own
 * counters, starting at 0, so actor names do not depend on earlier or concurrent runs. Only instrumented code may call
 * these methods.
 */
@API(status = API.Status.INTERNAL)
public final class CounterHooks {
    private CounterHooks() {}

    public static long getAndIncrement(AtomicLong counter) {
        var world = World.current();
        return world == null ? counter.getAndIncrement() : world.incrementCounter(counter) - 1;
    }

    public static long incrementAndGet(AtomicLong counter) {
        var world = World.current();
        return world == null ? counter.incrementAndGet() : world.incrementCounter(counter);
    }

    public static int getAndIncrement(AtomicInteger counter) {
        var world = World.current();
        return world == null ? counter.getAndIncrement() : (int) world.incrementCounter(counter) - 1;
    }

    public static int incrementAndGet(AtomicInteger counter) {
        var world = World.current();
        return world == null ? counter.incrementAndGet() : (int) world.incrementCounter(counter);
    }
}
