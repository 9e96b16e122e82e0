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
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * An object that is part of an actor's state, that is, reachable from the actor's instance or current behavior. The
 * check for callbacks that race with an actor uses {@link #find} to learn which actor a written object belongs to. The
 * other static methods expose the reflection on which that search is based.
 *
 * @param object the held object; for a view of a map, the map
 * @param field the field through which the actor holds the object, or an empty string for a captured variable
 * @param isDirect whether the actor's own code holds and modifies the object, as opposed to a helper object that the
 *     actor refers to
 */
public record ActorState(ActorCell actor, Object object, String field, boolean isDirect) {
    /**
     * An object that the search has reached.
     *
     * @param field the actor's field at which the path to the object starts, or {@link #NO_FIELD}
     * @param distance the number of references from the actor's code to the object, or {@link #WRAPPER_DISTANCE}
     */
    private record Reached(Object object, String field, int distance) {}

    /** The distance of Akka's wrappers around the actor's code, such as a supervisor. */
    private static final int WRAPPER_DISTANCE = -1;

    /** The distance of an instance of the actor's own classes. */
    private static final int ACTOR_CODE_DISTANCE = 0;

    /** The distance of the value of a field of the actor, or of a variable that its behavior has captured. */
    private static final int FIELD_DISTANCE = 1;

    /** The field name of an object that was not reached through a named field of the actor. */
    private static final String NO_FIELD = "";

    private static final int MAX_OBJECTS = 2_000; // per actor
    private static final int MAX_ELEMENTS = 100; // per collection
    private static final List<String> PLATFORM_PREFIXES =
            List.of("java.", "jdk.", "sun.", "scala.", "[", "io.ringsim.", AkkaNames.PACKAGE);
    private static final Pattern GENERATED_CLASS_SUFFIX = Pattern.compile("\\$(\\$.*|\\d.*)?$");
    /** Matches the names of the mutable collection classes that are not thread-safe. */
    private static final Pattern UNSAFE_COLLECTION = Pattern.compile(
            "java\\.util\\.(\\w+(List|Set|Map|Queue|Deque))|java\\.lang\\.StringBuilder|scala\\.collection\\.mutable\\.\\w+");

    private static final Pattern MAP_VIEW = Pattern.compile("java\\.util\\.\\w+Map\\$\\w*(KeySet|Values|EntrySet)");
    /**
     * Matches the classes of Scala and Akka whose fields the search follows, in addition to the application's classes.
     */
    private static final Pattern SEARCHED_LIBRARY_CLASS =
            Pattern.compile("scala\\.(?!concurrent|collection\\.concurrent).*|" + Pattern.quote(AkkaNames.PACKAGE)
                    + "(japi|actor\\.typed|persistence\\.typed)\\..*");

    /**
     * The readable instance fields of a class and its superclasses. Empty for a class that the search does not enter.
     */
    private static final ClassValue<List<Field>> SEARCHED_FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            if (!isApplication(type.getName())
                    && !SEARCHED_LIBRARY_CLASS.matcher(type.getName()).matches()) {
                return List.of();
            }
            var fields = new ArrayList<Field>();
            try {
                for (var field : type.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                        fields.add(field);
                    }
                }
            } catch (NoClassDefFoundError optionalDependency) {
                return List.of();
            }
            fields.addAll(get(type.getSuperclass()));
            return fields;
        }
    };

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
                        ? new Search(cell, target, callback).run()
                        : null;
                if (state != null) {
                    return Optional.of(state);
                }
                CollectionConverters.asJava(cell.childrenRefs().children()).forEach(actors::add);
            }
        }
        return Optional.empty();
    }

    /** A breadth-first search for the target among the objects that one actor holds. */
    private static final class Search {
        private final ActorCell cell;
        private final Object target;
        private final Callback callback;
        private final boolean isTargetMapView;
        /** The source class that contains the instruction that writes to the target. */
        private final String writerClass;

        /** The source classes that make up the actor's code, as far as the search has found them. */
        private final Set<String> actorClasses = new LinkedHashSet<>();

        /** Whether the writing instruction is in the class of the actor's instance or behavior. */
        private boolean isWrittenByActorClass;
        /** Whether the writing instruction is in a class that declares a lambda that the actor holds in a field. */
        private boolean isWrittenByHeldFunction;

        Search(ActorCell cell, Object target, Callback callback) {
            this.cell = cell;
            this.target = target;
            this.callback = callback;
            this.isTargetMapView = isMapView(target);
            this.writerClass = sourceClass(callback.writer());
        }

        /**
         * Returns the target as state of the actor, or null if it is not found or the callback is unrelated to the
         * actor.
         */
        @Nullable
        ActorState run() {
            Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
            var queue = new ArrayDeque<Reached>();
            Object root = cell.actor() instanceof ActorAdapter<?> typed ? typed.currentBehavior() : cell.actor();
            queue.add(new Reached(root, NO_FIELD, WRAPPER_DISTANCE));

            while (!queue.isEmpty() && visited.size() < MAX_OBJECTS) {
                var node = queue.remove();
                boolean isCode = isActorCode(node);
                if (isCode) {
                    recordActorCode(node.object);
                }
                if (isTarget(node.object)) {
                    return toActorState(node, isCode && isActor(target));
                }
                // The search does not enter a lambda that the actor holds, such as a fake service that the actor was
                // given. The variables that such a lambda has captured are not the actor's state.
                boolean isHeldFunction = isLambda(node.object.getClass()) && node.distance >= FIELD_DISTANCE;
                boolean isFirstVisit = visited.add(node.object);
                if (isFirstVisit && !isHeldFunction) {
                    addReferences(isCode ? new Reached(node.object, NO_FIELD, ACTOR_CODE_DISTANCE) : node, queue);
                }
            }
            return null;
        }

        /**
         * Returns whether an object is part of the actor's own code. That is true of the first application object
         * inside Akka's wrappers, and of other instances of the classes that have been found in this way.
         */
        private boolean isActorCode(Reached node) {
            var type = node.object.getClass();
            if (!isApplication(type.getName())) {
                return false;
            }
            boolean isKnownClass = !isLambda(type) && actorClasses.contains(type.getName());
            return node.distance == WRAPPER_DISTANCE || isKnownClass;
        }

        /** Notes the classes of an object that is part of the actor's code, and how they relate to the writer. */
        private void recordActorCode(Object code) {
            addApplicationClasses(code.getClass(), actorClasses);
            if (isActor(code)) {
                isWrittenByActorClass |= code.getClass().getName().equals(writerClass);
                isWrittenByHeldFunction |= holdsFunctionOf(code, writerClass);
            }
        }

        private boolean isTarget(Object object) {
            return object == target || (isTargetMapView && hasView(object, target));
        }

        /**
         * Describes the target once the search has reached it. Returns null if the callback is unrelated to this actor.
         * The callback is related if it writes to the actor itself, if it writes to a collection that the actor shares
         * with a lambda that it holds, or if the actor's code declares the callback.
         */
        private @Nullable ActorState toActorState(Reached node, boolean isActorItself) {
            boolean isCollectionInField = node.distance == FIELD_DISTANCE && isUnsafeCollection(node.object);
            boolean isSharedWithFunction = isWrittenByHeldFunction && isCollectionInField;
            if (isActorItself || isSharedWithFunction) {
                return new ActorState(cell, node.object, node.field, /* isDirect= */ true);
            }
            boolean isCallbackOfActor =
                    actorClasses.contains(sourceClass(callback.entry().getClassName()));
            if (!isCallbackOfActor) {
                return null;
            }
            boolean isFieldWrittenByActorCode = node.distance <= FIELD_DISTANCE && actorClasses.contains(writerClass);
            return new ActorState(cell, node.object, node.field, isWrittenByActorClass || isFieldWrittenByActorCode);
        }
    }

    /** Adds the source classes of a type and of its superclasses, as far as they are application code. */
    private static void addApplicationClasses(Class<?> type, Collection<String> code) {
        for (var ancestor = type; isApplication(ancestor.getName()); ancestor = ancestor.getSuperclass()) {
            code.add(sourceClass(ancestor.getName()));
        }
    }

    /** Returns whether a field of the actor holds a lambda that the named class declares. */
    private static boolean holdsFunctionOf(Object actor, String source) {
        return fieldValues(actor).stream()
                .map(Object::getClass)
                .anyMatch(type -> isLambda(type) && sourceClass(type.getName()).equals(source));
    }

    /** Returns whether the class is that of a lambda, which the JVM defines as a hidden class. */
    private static boolean isLambda(Class<?> type) {
        return type.isHidden();
    }

    public static boolean isMapView(Object object) {
        return MAP_VIEW.matcher(object.getClass().getName()).matches();
    }

    /**
     * Returns whether the object is the map behind a key, value or entry view. The views are compared by identity,
     * because the JDK's maps cache them.
     */
    private static boolean hasView(Object object, Object view) {
        if (object instanceof Map<?, ?> map && isUnsafeCollection(map)) {
            return view == map.keySet() || view == map.values() || view == map.entrySet();
        }
        return false;
    }

    /** Adds the elements and the field values of an object to the queue of the search. */
    private static void addReferences(Reached from, Collection<Reached> queue) {
        var object = from.object;
        if (isAkkaHandle(object)) {
            return;
        }
        int distance = from.distance == WRAPPER_DISTANCE ? WRAPPER_DISTANCE : from.distance + 1;
        var elements = elements(object).iterator();
        for (int i = 0; i < MAX_ELEMENTS && elements.hasNext(); i++) {
            var element = elements.next();
            if (element != null) {
                queue.add(new Reached(element, from.field, distance));
            }
        }
        for (var field : SEARCHED_FIELDS.get(object.getClass())) {
            var value = field.getType().isPrimitive() ? null : readField(field, object);
            if (value != null) {
                boolean isFieldOfActor = from.distance == ACTOR_CODE_DISTANCE && !isLambda(object.getClass());
                queue.add(new Reached(value, isFieldOfActor ? field.getName() : from.field, distance));
            }
        }
    }

    /** Returns whether the object leads to Akka's internals or to other actors, where the search stops. */
    private static boolean isAkkaHandle(Object object) {
        return object instanceof TypedActorContext<?>
                || object instanceof StashBuffer<?>
                || object instanceof akka.actor.typed.ActorRef<?>;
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

    static @Nullable Object readField(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException denied) {
            throw new IllegalStateException("cannot read " + field, denied);
        }
    }

    /** Returns the non-null field values of an object, if its class belongs to the application, Scala or Akka Typed. */
    public static List<Object> fieldValues(Object object) {
        return SEARCHED_FIELDS.get(object.getClass()).stream()
                .flatMap(field -> Stream.ofNullable(readField(field, object)))
                .toList();
    }

    /** Returns the named class in which a lambda or an anonymous class is declared. */
    private static String sourceClass(String name) {
        return GENERATED_CLASS_SUFFIX.matcher(name).replaceFirst("");
    }

    static boolean isApplication(String className) {
        return PLATFORM_PREFIXES.stream().noneMatch(className::startsWith);
    }

    public static boolean isActor(Object object) {
        return object instanceof Behavior<?> || object instanceof Actor;
    }

    public static boolean isUnsafeCollection(Object object) {
        return UNSAFE_COLLECTION.matcher(object.getClass().getName()).matches();
    }

    /**
     * Returns whether the object has a volatile field of the given name. Returns false if {@code field} is an array
     * index.
     */
    public static boolean isVolatile(Object object, Object field) {
        for (var declaredField : SEARCHED_FIELDS.get(object.getClass())) {
            if (declaredField.getName().equals(field)) {
                return Modifier.isVolatile(declaredField.getModifiers());
            }
        }
        return false;
    }

    /**
     * Returns whether the object has a field that it may use to synchronize access to its other fields: a volatile
     * field, an executor, a semaphore or a {@code StampedLock}.
     */
    public static boolean hasSynchronizer(Object object) {
        return SEARCHED_FIELDS.get(object.getClass()).stream()
                .anyMatch(field -> isDeclaredInApplicationSource(field) && isSynchronizer(field));
    }

    private static boolean isDeclaredInApplicationSource(Field field) {
        return isApplication(field.getDeclaringClass().getName())
                && !field.getName().contains("$");
    }

    private static boolean isSynchronizer(Field field) {
        return Modifier.isVolatile(field.getModifiers())
                || ExecutorService.class.isAssignableFrom(field.getType())
                || field.getType() == Semaphore.class
                || field.getType() == StampedLock.class;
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
