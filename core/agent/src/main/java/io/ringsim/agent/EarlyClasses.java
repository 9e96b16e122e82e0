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
 * before 3.5.4 loads a test class before it opens the JUnit session. The JVM adds no methods to a loaded class, so a
 * class that needs some gets a warning.
 */
final class EarlyClasses implements ClassFileTransformer {
    private final ObservingTransformer observing;
    private final CallSiteTransformer callSites;

    /** Whether each instrumented class is also observed. Another agent may retransform the class again. */
    private final Map<Class<?>, Boolean> isObserved = new ConcurrentHashMap<>();

    EarlyClasses(ObservingTransformer observing, CallSiteTransformer callSites) {
        this.observing = observing;
        this.callSites = callSites;
    }

    /** Instruments those of the loaded classes that the agent would have instrumented. */
    void instrument(Class<?>[] loaded, RewrittenClasses scope, Instrumentation instrumentation) {
        instrumentation.addTransformer(this, true);
        for (var type : loaded) {
            var name = type.getName().replace('.', '/');
            boolean isMissed = instrumentation.isModifiableClass(type)
                    && scope.includes(type.getClassLoader(), name)
                    && (name.startsWith("akka/") || ObservingTransformer.isInDirectory(type.getProtectionDomain()));
            if (isMissed && !retransform(type, true, instrumentation)) {
                var loss = retransform(type, false, instrumentation)
                        ? "its callbacks are not checked"
                        : "its clocks, threads and random numbers are NOT SIMULATED";
                System.err.println("ringsim agent: " + type.getName() + " was loaded before the agent, so " + loss
                        + ". Use Maven Surefire 3.5.4 or later, or start Java with -javaagent:ringsim-agent.jar");
            }
        }
    }

    private boolean retransform(Class<?> type, boolean observes, Instrumentation instrumentation) {
        isObserved.put(type, observes);
        try {
            instrumentation.retransformClasses(type);
            return true;
        } catch (UnmodifiableClassException | UnsupportedOperationException | LinkageError rejected) {
            isObserved.remove(type);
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
        var observes = redefined == null ? null : isObserved.get(redefined);
        if (observes == null) {
            return null;
        }
        var observed = observes ? observing.transform(loader, className, null, domain, bytes) : null;
        var rewritten = callSites.transform(loader, className, null, domain, observed == null ? bytes : observed);
        return rewritten == null ? observed : rewritten;
    }
}
