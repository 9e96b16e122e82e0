package io.ringsim.agent;

import java.lang.instrument.Instrumentation;

/**
 * The entry point of the Java agent. The JVM loads it with {@code -javaagent:ringsim-agent.jar}, or through
 * {@code Launcher-Agent-Class} in the manifest of an executable jar. The optional argument excludes packages from
 * instrumentation: {@code exclude=org.acme.real,org.acme.io}.
 */
public final class Agent {
    /** The system property that is set once the agent is installed, to the name of the toolkit that it instruments. */
    public static final String PRESENT = "ringsim.agent.present";

    private Agent() {}

    /** Installs the agent for the classes that are loaded from now on. */
    public static void premain(String arguments, Instrumentation instrumentation) {
        install(arguments, instrumentation, /* instrumentsLoadedClasses= */ false);
    }

    /** Installs the agent in a running JVM, and also instruments the project's classes that are already loaded. */
    public static void agentmain(String arguments, Instrumentation instrumentation) {
        // An executable jar need not allow retransformation: its agent starts before its main class is loaded.
        install(arguments, instrumentation, instrumentation.isRetransformClassesSupported());
    }

    private static void install(String arguments, Instrumentation instrumentation, boolean instrumentsLoadedClasses) {
        if (System.getProperty(PRESENT) == null) {
            ThreadFields.init(instrumentation);
            var scope = RewrittenClasses.parse(arguments);
            var observing = new ObservingTransformer(scope);
            var callSites = new CallSiteTransformer(scope);
            // List the loaded classes before the transformers are added, so that no class is instrumented twice.
            var loadedClasses = instrumentsLoadedClasses ? instrumentation.getAllLoadedClasses() : new Class<?>[0];
            // The observing transformer must run first, because it classifies calls by their original targets.
            instrumentation.addTransformer(observing);
            instrumentation.addTransformer(callSites);
            instrumentation.addTransformer(new HookCheck());
            if (instrumentsLoadedClasses) {
                new EarlyClasses(observing, callSites).instrument(loadedClasses, scope, instrumentation);
            }
            System.setProperty(PRESENT, "Akka");
        }
    }
}
