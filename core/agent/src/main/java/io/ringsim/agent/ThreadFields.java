package io.ringsim.agent;

import static java.util.Collections.emptyMap;
import static java.util.Collections.emptySet;
import static java.util.Collections.singleton;
import static java.util.Collections.singletonMap;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gives the simulation runtime access to private fields of {@code Thread}. The package {@code java.lang} is opened only
 * to a copy of this class in a separate class loader, so the application's own reflection gains no access.
 */
public final class ThreadFields {
    private static volatile @Nullable Instrumentation instrumentation;

    private ThreadFields() {}

    static void init(Instrumentation jvmInstrumentation) {
        instrumentation = jvmInstrumentation;
    }

    /** Returns the accessible field with the given name. The runtime calls this method reflectively. */
    public static Object open(String name) throws IOException, ReflectiveOperationException {
        var jar = ThreadFields.class.getProtectionDomain().getCodeSource().getLocation();
        try (var loader = new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader())) {
            var opens = singletonMap("java.lang", singleton(loader.getUnnamedModule()));
            Objects.requireNonNull(instrumentation)
                    .redefineModule(Thread.class.getModule(), emptySet(), emptyMap(), opens, emptySet(), emptyMap());
            var copy = loader.loadClass(ThreadFields.class.getName());
            return copy.getMethod("accessibleField", String.class).invoke(null, name);
        }
    }

    /** Succeeds only in the copy of this class to which {@link #open} has opened the package. */
    public static Field accessibleField(String name) throws NoSuchFieldException {
        var field = Thread.class.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
