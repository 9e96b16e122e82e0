package io.ringsim.agent;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Instruments the classes of the project and of Akka that were loaded before the agent was attached. Maven Surefire
 * before 3.5.4 loads a test class before it opens the JUnit session. The JVM cannot add methods to a loaded class, so
 * a warning is printed if the instrumentation of a class would add any.
 */
final class EarlyClasses implements ClassFileTransformer {
    private final ObservingTransformer observing;
    private final CallSiteTransformer callSites;

    /**
     * The classes that {@link #transform} instruments, and whether each also gets the observing hooks. The JVM calls the
     * transformer with only the class, so the choice has to be stored here. An entry stays after a successful
     * retransformation, because another agent may retransform the class again.
     */
    private final Map<Class<?>, Boolean> observesByClass = new ConcurrentHashMap<>();

    EarlyClasses(ObservingTransformer observing, CallSiteTransformer callSites) {
        this.observing = observing;
        this.callSites = callSites;
    }

    /** Registers this transformer, and retransforms the loaded classes of Akka and of the project that are in scope. */
    void instrument(Class<?>[] loadedClasses, RewrittenClasses scope, Instrumentation instrumentation) {
        instrumentation.addTransformer(this, /* canRetransform= */ true);
        for (var type : loadedClasses) {
            if (instrumentation.isModifiableClass(type) && needsInstrumentation(type, scope)) {
                instrumentOrWarn(type, instrumentation);
            }
        }
    }

    private static boolean needsInstrumentation(Class<?> type, RewrittenClasses scope) {
        var name = type.getName().replace('.', '/');
        if (!scope.includes(type.getClassLoader(), name)) {
            return false;
        }
        return name.startsWith("akka/") || ObservingTransformer.isInDirectory(type.getProtectionDomain());
    }

    /** If the JVM rejects the fully instrumented class, tries again without the hooks that only observe. */
    private void instrumentOrWarn(Class<?> type, Instrumentation instrumentation) {
        if (tryRetransform(type, /* observes= */ true, instrumentation)) {
            return;
        }
        var consequence = tryRetransform(type, /* observes= */ false, instrumentation)
                ? "its callbacks are not checked"
                : "its clocks, threads and random numbers are NOT SIMULATED";
        System.err.println("ringsim agent: " + type.getName() + " was loaded before the agent, so " + consequence
                + ". Use Maven Surefire 3.5.4 or later, or start Java with -javaagent:ringsim-agent.jar");
    }

    private boolean tryRetransform(Class<?> type, boolean observes, Instrumentation instrumentation) {
        observesByClass.put(type, observes);
        try {
            instrumentation.retransformClasses(type);
            return true;
        } catch (UnmodifiableClassException | UnsupportedOperationException | LinkageError rejected) {
            observesByClass.remove(type);
            return false;
        }
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String className,
            @Nullable Class<?> redefined,
            ProtectionDomain domain,
            byte[] bytes) {
        var observes = redefined == null ? null : observesByClass.get(redefined);
        if (observes == null) {
            return null;
        }
        // Both transformers ignore redefinitions, so the class is passed to them as if it were new.
        var observedBytes =
                observes ? observing.transform(loader, className, /* redefined= */ null, domain, bytes) : null;
        var rewrittenBytes = callSites.transform(
                loader, className, /* redefined= */ null, domain, observedBytes == null ? bytes : observedBytes);
        return rewrittenBytes == null ? observedBytes : rewrittenBytes;
    }
}
