package io.ringsim.runtime;

import akka.actor.ActorPath;
import akka.actor.typed.ActorRef;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Reports rare situations and assertions in product code to the simulation that runs the code. Unlike with {@link Simulation#sometimes},
 * the caller needs no reference to the simulation. In a JVM that has never observed a simulation, each static method only
 * reads one field. The static methods are thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Probes {
    /** Not volatile: the thread that sets the flag runs the simulation, and starts its other threads. */
    private static boolean hasObservers;

    private final EventLoop loop;
    private final BiConsumer<Object, Optional<ActorPath>> observer;

    /** The actor for which the running task works. */
    private @Nullable ActorPath taskOwner;

    private boolean isMuted;

    private Probes(EventLoop loop, BiConsumer<Object, Optional<ActorPath>> observer) {
        this.loop = loop;
        this.observer = observer;
    }

    /**
     * Sets the observer of a simulation's probes. It is called in the middle of a turn, and must not run the simulation.
     *
     * @param observer receives the probe, and the actor that reached it unless a task or a timer did
     */
    public static void observe(Simulation simulation, BiConsumer<Object, Optional<ActorPath>> observer) {
        hasObservers = true;
        simulation.world().probes = new Probes(simulation.world().loop, observer);
    }

    /** Reports the situation to the observer of the calling thread's simulation, if there is one. */
    public static void reach(Object probe) {
        var probes = current();
        if (probes != null && !probes.isMuted) {
            var actor = probes.loop.actor();
            var path = actor == null ? probes.taskOwner : actor.self().path();
            probes.observer.accept(probe, Optional.ofNullable(path));
        }
    }

    /** Returns a task whose probes are attributed to the actor. Without an observer, returns the given task. */
    public static Runnable ownedBy(ActorRef<?> actor, Runnable task) {
        var probes = current();
        return probes == null ? task : () -> probes.runFor(actor.path(), task);
    }

    /** Calls product code for an inspection, whose probes are not part of the run. */
    public static <T> T unobserved(Supplier<T> inspection) {
        var probes = current();
        if (probes == null) {
            return inspection.get();
        }
        probes.isMuted = true;
        try {
            return inspection.get();
        } finally {
            probes.isMuted = false;
        }
    }

    private void runFor(ActorPath owner, Runnable task) {
        taskOwner = owner;
        try {
            task.run();
        } finally {
            taskOwner = null;
        }
    }

    private static @Nullable Probes current() {
        var world = hasObservers ? World.current() : null;
        return world == null ? null : world.probes;
    }
}
