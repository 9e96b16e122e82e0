package io.ringsim.runtime;

import akka.actor.ActorPath;
import java.time.Duration;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * The wall-clock offsets (clock skew) of actors. An offset also applies to the actor's descendants. Monotonic time is
 * not affected.
 */
final class ActorClockOffsets {
    private final EventLoop loop;

    /**
     * The offsets in nanoseconds by actor path, for each actor system. A system is keyed by the identity of its root
     * path, because two systems with the same name have equal local paths.
     */
    private final IdentityHashMap<ActorPath, Map<ActorPath, Long>> bySystem = new IdentityHashMap<>();

    ActorClockOffsets(EventLoop loop) {
        this.loop = loop;
    }

    /** Sets the offset of an actor, or of a whole system if the path is its root. An offset of zero removes it. */
    void set(ActorPath path, Duration ahead) {
        var offsets = bySystem.computeIfAbsent(path.root(), any -> new HashMap<>());
        offsets.compute(path, (any, before) -> ahead.isZero() ? null : ahead.toNanos());
        if (offsets.isEmpty()) {
            bySystem.remove(path.root());
        }
    }

    /** Returns the offset of the running actor in nanoseconds. */
    long nanosAhead() {
        if (bySystem.isEmpty() || !(loop.turn() instanceof VirtualMailbox mailbox)) {
            return 0;
        }
        var path = mailbox.path();
        var offsets = path == null ? null : bySystem.get(path.root());
        if (path == null || offsets == null) {
            return 0;
        }

        // The offset of the nearest ancestor applies. The root path is its own parent.
        while (!offsets.containsKey(path) && !path.equals(path.parent())) {
            path = path.parent();
        }
        return offsets.getOrDefault(path, 0L);
    }
}
