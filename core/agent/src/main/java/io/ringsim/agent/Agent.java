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

    public static void premain(String arguments, Instrumentation instrumentation) {
        install(arguments, instrumentation);
    }

    public static void agentmain(String arguments, Instrumentation instrumentation) {
        install(arguments, instrumentation);
    }

    private static void install(String arguments, Instrumentation instrumentation) {
        if (System.getProperty(PRESENT) == null) {
            // This transformer runs first, because it classifies calls by their original targets.
            instrumentation.addTransformer(new ObservingTransformer(RewrittenClasses.parse(arguments)));
            instrumentation.addTransformer(new CallSiteTransformer(RewrittenClasses.parse(arguments)));
            instrumentation.addTransformer(new HookCheck());
            System.setProperty(PRESENT, "Akka");
        }
    }
}
