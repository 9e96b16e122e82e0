package io.ringsim.runtime.inspect;

import akka.actor.Actor;
import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.internal.adapter.ActorAdapter;
import akka.actor.typed.scaladsl.StashBuffer;
import io.ringsim.runtime.library.AkkaNames;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * An object that an actor holds: one that is reachable from the actor's instance or current behavior.
 *
 * @param object the held object; for a view of a map, the map
 * @param field the field through which the actor holds the object, or an empty string for a captured variable
 * @param isDirect whether the actor's own code holds and modifies the object, as opposed to a collaborator
 */
public record ActorState(ActorCell actor, Object object, String field, boolean isDirect) {
    /** An object at a distance from the actor's code. Akka's wrappers around that code have the distance -1. */
    private record Reached(Object object, String field, int distance) {}

    private static final int MAX_OBJECTS = 2_000; // per actor
    private static final int MAX_ELEMENTS = 100; // per collection
    private static final List<String> PLATFORM =
            List.of("java.", "jdk.", "sun.", "scala.", "[", "io.ringsim.", AkkaNames.PACKAGE);
    private static final Pattern GENERATED = Pattern.compile("\\$(\\$.*|\\d.*)?$");
    private static final Pattern UNSAFE_COLLECTION = Pattern.compile(
            "java\\.util\\.(\\w+(List|Set|Map|Queue|Deque))|java\\.lang\\.StringBuilder|scala\\.collection\\.mutable\\.\\w+");
    private static final Pattern MAP_VIEW = Pattern.compile("java\\.util\\.\\w+Map\\$\\w*(KeySet|Values|EntrySet)");
    private static final Pattern TRANSPARENT = Pattern.compile("scala\\.(?!concurrent|collection\\.concurrent).*|"
            + Pattern.quote(AkkaNames.PACKAGE) + "(japi|actor\\.typed|persistence\\.typed)\\..*");

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            if (!isApplication(type.getName())
                    && !TRANSPARENT.matcher(type.getName()).matches()) {
                return List.of();
            }
            var fields = new ArrayList<Field>();
            try {
                Arrays.stream(type.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
                        .forEach(fields::add);
            } catch (NoClassDefFoundError optionalDependency) {
                return List.of();
            }
            fields.addAll(get(type.getSuperclass()));
            return fields;
        }
    };

    /** Finds the simulated actor that holds the target, and to whose code the callback belongs. */
    public static Optional<ActorState> find(
            List<ActorSystem<?>> systems, Predicate<ActorCell> isSimulated, Object target, Callback callback) {
        var actors = new ArrayDeque<ActorRef>();
        for (var system : systems) {
            actors.add(((ExtendedActorSystem) system.classicSystem()).provider().rootGuardian());
        }
        while (!actors.isEmpty()) {
            if (actors.remove() instanceof ActorRefWithCell local && local.underlying() instanceof ActorCell cell) {
                var state = cell.actor() != null && isSimulated.test(cell) ? search(cell, target, callback) : null;
                if (state != null) {
                    return Optional.of(state);
                }
                CollectionConverters.asJava(cell.childrenRefs().children()).forEach(actors::add);
            }
        }
        return Optional.empty();
    }

    private static @Nullable ActorState search(ActorCell cell, Object target, Callback callback) {
        var code = new LinkedHashSet<String>();
        boolean isView = isMapView(target);
        var writer = sourceClass(callback.writer());
        boolean isWrittenByActorClass = false;
        boolean isWrittenByGivenFunction = false;
        var seen = Collections.newSetFromMap(new IdentityHashMap<>());
        var open = new ArrayDeque<Reached>();
        open.add(new Reached(
                cell.actor() instanceof ActorAdapter<?> typed ? typed.currentBehavior() : cell.actor(), "", -1));
        while (!open.isEmpty() && seen.size() < MAX_OBJECTS) {
            var next = open.remove();
            var type = next.object.getClass();
            boolean isCode = isApplication(type.getName())
                    && (next.distance < 0 || (!type.isHidden() && code.contains(type.getName())));
            if (isCode) {
                addApplicationClasses(type, code);
            }
            if (isCode && isActor(next.object)) {
                isWrittenByActorClass |= type.getName().equals(writer);
                isWrittenByGivenFunction |= holdsFunctionOf(next.object, writer);
            }
            if (next.object == target || (isView && hasView(next.object, target))) {
                boolean isOwn = (isCode && isActor(target))
                        || (isWrittenByGivenFunction && next.distance == 1 && isUnsafeCollection(next.object));
                boolean isDirect = isWrittenByActorClass || (next.distance <= 1 && code.contains(writer));
                return isOwn || code.contains(sourceClass(callback.entry().getClassName()))
                        ? new ActorState(cell, next.object, next.field, isOwn || isDirect)
                        : null;
            }
            // A function that the actor was given, such as a fake service, keeps its own state.
            if (seen.add(next.object) && !(type.isHidden() && next.distance > 0)) {
                addReferences(isCode ? new Reached(next.object, "", 0) : next, open);
            }
        }
        return null;
    }

    /** Adds the source classes of a type and of its superclasses, as far as they are application code. */
    private static void addApplicationClasses(Class<?> type, Collection<String> code) {
        for (var ancestor = type; isApplication(ancestor.getName()); ancestor = ancestor.getSuperclass()) {
            code.add(sourceClass(ancestor.getName()));
        }
    }

    /** Returns whether a field of the actor holds a lambda that the named class declares. */
    private static boolean holdsFunctionOf(Object actor, String source) {
        return FIELDS.get(actor.getClass()).stream()
                .map(field -> value(field, actor))
                .anyMatch(value -> value != null
                        && value.getClass().isHidden()
                        && sourceClass(value.getClass().getName()).equals(source));
    }

    public static boolean isMapView(Object object) {
        return MAP_VIEW.matcher(object.getClass().getName()).matches();
    }

    /** Compares by identity, because the JDK's maps cache their views. */
    private static boolean hasView(Object object, Object view) {
        return object instanceof Map<?, ?> map
                && isUnsafeCollection(map)
                && (view == map.keySet() || view == map.values() || view == map.entrySet());
    }

    private static void addReferences(Reached from, Collection<Reached> open) {
        var object = from.object;
        int distance = from.distance < 0 ? -1 : from.distance + 1;
        if (object instanceof TypedActorContext<?>
                || object instanceof StashBuffer<?>
                || object instanceof akka.actor.typed.ActorRef<?>) {
            return;
        }
        elements(object).stream()
                .limit(MAX_ELEMENTS)
                .filter(element -> element != null)
                .forEach(element -> open.add(new Reached(element, from.field, distance)));
        for (var field : FIELDS.get(object.getClass())) {
            var value = field.getType().isPrimitive() ? null : value(field, object);
            if (value != null) {
                boolean isNamed = from.distance == 0 && !object.getClass().isHidden();
                open.add(new Reached(value, isNamed ? field.getName() : from.field, distance));
            }
        }
    }

    private static Collection<?> elements(Object object) {
        if (object instanceof Object[] array) {
            return Arrays.asList(array);
        }
        if (object instanceof Map<?, ?> map && isUnsafeCollection(map)) {
            return map.values();
        }
        return object instanceof Collection<?> collection && isUnsafeCollection(collection) ? collection : List.of();
    }

    static @Nullable Object value(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException denied) {
            throw new IllegalStateException("cannot read " + field, denied);
        }
    }

    /** Returns the non-null field values of an object, if its class belongs to the application, Scala or Akka Typed. */
    public static List<Object> fieldValues(Object object) {
        return FIELDS.get(object.getClass()).stream()
                .flatMap(field -> Stream.ofNullable(value(field, object)))
                .toList();
    }

    /** Returns the named class in which a lambda or an anonymous class is declared. */
    private static String sourceClass(String name) {
        return GENERATED.matcher(name).replaceFirst("");
    }

    static boolean isApplication(String className) {
        return PLATFORM.stream().noneMatch(className::startsWith);
    }

    public static boolean isActor(Object object) {
        return object instanceof Behavior<?> || object instanceof Actor;
    }

    public static boolean isUnsafeCollection(Object object) {
        return UNSAFE_COLLECTION.matcher(object.getClass().getName()).matches();
    }

    public static boolean isVolatile(Object object, Object field) {
        for (var declared : FIELDS.get(object.getClass())) {
            if (declared.getName().equals(field)) {
                return Modifier.isVolatile(declared.getModifiers());
            }
        }
        return false;
    }

    /** Returns whether the object has a field with which it may guard its other fields. */
    public static boolean hasSynchronizer(Object object) {
        return FIELDS.get(object.getClass()).stream()
                .filter(field -> isApplication(field.getDeclaringClass().getName())
                        && !field.getName().contains("$"))
                .anyMatch(field -> Modifier.isVolatile(field.getModifiers())
                        || ExecutorService.class.isAssignableFrom(field.getType())
                        || field.getType() == Semaphore.class
                        || field.getType() == StampedLock.class);
    }

    /** Describes a field, an element or the contents of the held object for an error message. */
    public String describe(Object target, Object part) {
        var type = target.getClass();
        if (part instanceof String name && !name.isEmpty()) {
            return isApplication(type.getName())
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
