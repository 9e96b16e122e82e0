package io.ringsim.runtime.inspect;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import scala.jdk.javaapi.CollectionConverters;

/**
 * An object that is part of an actor's state, that is, reachable from the actor's instance or current behavior. The
 * check for callbacks that race with an actor uses {@link #find} to learn which actor a written object belongs to.
 *
 * @param object the held object; for a view of a map, the map
 * @param field the field through which the actor holds the object, or an empty string for a captured variable
 * @param isDirect whether the actor's own code holds and modifies the object, as opposed to a helper object that the
 *     actor refers to
 */
public record ActorState(ActorCell actor, Object object, String field, boolean isDirect) {
    /**
     * Searches the simulated actors for one that holds the target and to which the callback is related. Returns empty
     * if there is none.
     *
     * @param target the object that the callback is writing to
     */
    public static Optional<ActorState> find(
            List<ActorSystem<?>> systems, Predicate<ActorCell> isSimulated, Object target, Callback callback) {
        var actors = new ArrayDeque<ActorRef>();
        for (var system : systems) {
            actors.add(((ExtendedActorSystem) system.classicSystem()).provider().rootGuardian());
        }
        while (!actors.isEmpty()) {
            if (actors.remove() instanceof ActorRefWithCell local && local.underlying() instanceof ActorCell cell) {
                var state = cell.actor() != null && isSimulated.test(cell)
                        ? new ActorStateSearch(cell, target, callback).run()
                        : null;
                if (state != null) {
                    return Optional.of(state);
                }
                CollectionConverters.asJava(cell.childrenRefs().children()).forEach(actors::add);
            }
        }
        return Optional.empty();
    }

    /**
     * Describes a written location for an error message.
     *
     * @param target the object that was written to
     * @param part the name of a field, the index of an array element, or an empty string for the contents of a
     *     collection
     */
    public String describe(Object target, Object part) {
        var type = target.getClass();
        if (part instanceof String name && !name.isEmpty()) {
            return ObjectInspection.isApplication(type.getName())
                    ? "the field " + type.getSimpleName() + "." + sourceName(name)
                    : "a captured var";
        }
        return field.isEmpty()
                ? "a captured " + type.getSimpleName()
                : "the " + type.getSimpleName() + " in the field " + sourceName(field);
    }

    /** Removes the prefix that Scala adds to a private field that an inner class uses. */
    private static String sourceName(String field) {
        return field.replaceFirst(".*\\$\\$", "");
    }
}
