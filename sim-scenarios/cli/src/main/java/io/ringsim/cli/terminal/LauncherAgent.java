package io.ringsim.cli.terminal;

import io.ringsim.agent.Agent;
import io.ringsim.scenario.Scenario;
import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.Nullable;

/**
 * The {@code Launcher-Agent-Class} of the command's jar. It installs the Java agent on demand, because rewriting classes
 * nearly doubles the CPU time of a short run, and only a simulated Akka Cluster needs it.
 *
 * <p>The agent rewrites a class when the class is loaded, so it must be installed before the first actor system starts.
 */
public final class LauncherAgent {
    private static volatile @Nullable Instrumentation instrumentation;

    private LauncherAgent() {}

    /** Called by {@code java -jar} before {@code main}. */
    public static void agentmain(String arguments, Instrumentation jvmInstrumentation) {
        instrumentation = jvmInstrumentation;
    }

    /** Installs the agent if the scenario needs it, and returns the scenario. */
    public static Scenario installFor(Scenario scenario) {
        if (scenario.membership().needsAgent()) {
            install();
        }
        return scenario;
    }

    /** Installs the agent. Does nothing if it is installed already, or if the JVM was not started with {@code -jar}. */
    public static void install() {
        var available = instrumentation;
        if (available != null) {
            // The classes that are loaded already, such as the scenario reader, do not need to be rewritten.
            Agent.premain("", available);
        }
    }
}
