package io.ringsim.runtime;

import io.ringsim.runtime.inspect.StableNames;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the static initializers that run in a simulation. A class is initialized once per JVM, in whichever seed uses
 * it first. To keep that seed's run independent of this accident, an initializer has its own random numbers, which depend only on the
 * name of its class, and a clock that starts at zero.
 */
@API(status = API.Status.INTERNAL)
public final class StaticInitializers {
    /** An initializer in progress. {@code isInTurn} tells it apart from the turns that its thread runs while it waits. */
    record Running(String type, Thread thread, boolean isInTurn, long startNanos, Randomness random) {}

    private final World world;
    private final List<Running> running = new ArrayList<>(); // innermost last

    StaticInitializers(World world) {
        this.world = world;
    }

    public void enter(String type) {
        running.add(new Running(
                type,
                Thread.currentThread(),
                world.loop.isInTurn(),
                world.clock.nanos(),
                Randomness.of(StableNames.hash(type))));
    }

    public void exit(String type) {
        running.removeIf(initializer -> initializer.type.equals(type));
    }

    /** Returns the innermost initializer that the calling code is part of, or null if there is none. */
    @Nullable
    Running current() {
        for (int i = running.size() - 1; i >= 0; i--) {
            var initializer = running.get(i);
            if (initializer.thread == Thread.currentThread() && initializer.isInTurn == world.loop.isInTurn()) {
                return initializer;
            }
        }
        return null;
    }

    /** Returns whether the calling code is part of an initializer. */
    public boolean isRunning() {
        return current() != null;
    }

    /** Returns the virtual time that the calling code sees as zero. */
    public long startNanos() {
        var initializer = current();
        return initializer == null ? 0 : initializer.startNanos;
    }
}
