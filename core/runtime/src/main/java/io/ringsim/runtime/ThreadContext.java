package io.ringsim.runtime;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/**
 * The state that the JDK keeps in a {@code Thread} object: its thread-local values, name and context class loader. A
 * real thread of a simulation takes on the context of the simulated thread that it runs. Code that is not instrumented,
 * such as a logger's MDC or the constructor of {@code Thread}, thus sees the right values too. Requires the agent.
 */
record ThreadContext(
        @Nullable Object locals,
        @Nullable Object inheritableLocals,
        String name,
        @Nullable ClassLoader loader) {
    private static final Field LOCALS = open("threadLocals");
    private static final Field INHERITABLE_LOCALS = open("inheritableThreadLocals");
    private static final Field NAME = open("name"); // setName would make a system call for each task

    private static Field open(String name) {
        try {
            return (Field) Class.forName("io.ringsim.agent.ThreadFields", true, ClassLoader.getSystemClassLoader())
                    .getMethod("open", String.class)
                    .invoke(null, name);
        } catch (ReflectiveOperationException inaccessible) {
            throw new IllegalStateException("the agent cannot access Thread." + name + " in this JDK", inaccessible);
        }
    }

    static ThreadContext of(Thread thread) {
        try {
            return new ThreadContext(
                    LOCALS.get(thread),
                    INHERITABLE_LOCALS.get(thread),
                    thread.getName(),
                    thread.getContextClassLoader());
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns this context with the thread-local values of the given thread, or with none if that is null. */
    ThreadContext withLocalsOf(@Nullable Thread thread) {
        var other = thread == null ? new ThreadContext(null, null, name, loader) : of(thread);
        return new ThreadContext(other.locals, other.inheritableLocals, name, loader);
    }

    void applyTo(Thread thread) {
        try {
            LOCALS.set(thread, locals);
            INHERITABLE_LOCALS.set(thread, inheritableLocals);
            NAME.set(thread, name);
            thread.setContextClassLoader(loader);
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
