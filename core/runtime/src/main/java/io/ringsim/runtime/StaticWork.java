package io.ringsim.runtime;

import io.ringsim.runtime.library.AkkaNames;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apiguardian.api.API;

/**
 * Detects threads and periodic tasks that static initializers start. They are started once per JVM, so at most one seed
 * could see them. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class StaticWork {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final Set<String> STARTED = new ConcurrentSkipListSet<>();
    private static final String ADVICE = ". Such work is started once per JVM, so it cannot run in every seed."
            + " Start it from the test, from @BeforeEach or from an actor; the pool itself may stay in a static field";

    private StaticWork() {}

    /**
     * Notes that the caller starts lasting work, and returns whether the caller is a static initializer. The
     * simulation fails if the class is the application's. Libraries, which users cannot change, mostly start
     * housekeeping that no test depends on.
     */
    public static boolean reportIfInInitializer(String work) {
        var world = World.current();
        if (world != null && world.initializers.current() == null) {
            return false;
        }
        // The threads of a real actor system have their own error message.
        var initializer = STACK.walk(
                frames -> frames.takeWhile(frame -> !frame.getClassName().startsWith(AkkaNames.PACKAGE))
                        .filter(frame -> frame.getMethodName().equals("<clinit>"))
                        .findFirst());
        if (initializer.isEmpty()) {
            return false;
        }

        var initializerFrame = initializer.get();
        var text = "the static initializer of " + initializerFrame.getClassName() + " started " + work;
        if (world != null && !isInJar(initializerFrame.getDeclaringClass())) {
            world.pendingErrors.recordViolation(text + ADVICE); // not thrown here, which would make the class unusable
        } else {
            STARTED.add(text);
        }
        return true;
    }

    private static boolean isInJar(Class<?> type) {
        var source = type.getProtectionDomain().getCodeSource();
        return source == null || !String.valueOf(source.getLocation()).endsWith("/");
    }

    /** Returns a paragraph for a failure report that lists the work started so far, or an empty string. */
    static String hint() {
        return STARTED.isEmpty() ? "" : "\n\nPossibly related: " + String.join("; ", STARTED) + ADVICE + ".";
    }
}
