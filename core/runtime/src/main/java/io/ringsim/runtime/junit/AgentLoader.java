package io.ringsim.runtime.junit;

import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apiguardian.api.API;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Attaches RingSim's Java agent before any test class is loaded, if the agent's jar is on the class path and the JVM
 * was started without it. JUnit discovers this listener automatically. {@code -Dringsim.agent.attach=false} disables
 * it.
 */
@RealWorld("starts a process to attach the agent to the test JVM")
@API(status = API.Status.INTERNAL)
public final class AgentLoader implements LauncherSessionListener {
    private static final String PRESENT_PROPERTY = "ringsim.agent.present";
    private static final String ATTACH_PROPERTY = "ringsim.agent.attach";
    private static final String AGENT_CLASS = "io.ringsim.agent.Agent";

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        if (System.getProperty(PRESENT_PROPERTY) == null && !"false".equals(System.getProperty(ATTACH_PROPERTY))) {
            findAgent().ifPresent(AgentLoader::load);
        }
    }

    /** Returns the agent's jar, or empty if the agent is not on the class path or is a class directory. */
    private static Optional<Path> findAgent() {
        try {
            var agentClass = Class.forName(AGENT_CLASS, /* initialize= */ false, AgentLoader.class.getClassLoader());
            return Optional.of(pathOf(agentClass)).filter(Files::isRegularFile);
        } catch (ClassNotFoundException notFound) {
            return Optional.empty();
        }
    }

    private static Path pathOf(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Attaches the agent from a child process, because a JVM may not attach to itself by default. */
    private static void load(Path agent) {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var pid = Long.toString(ProcessHandle.current().pid());
        try {
            var helperProcess = new ProcessBuilder(
                            java,
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            pathOf(AgentLoader.class).toString(),
                            AgentAttachment.class.getName(),
                            pid,
                            agent.toString())
                    .redirectErrorStream(true)
                    .start();
            var output = new String(helperProcess.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (helperProcess.waitFor() != 0) {
                warn(output);
            }
        } catch (IOException failure) {
            warn(String.valueOf(failure.getMessage()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void warn(String reason) {
        System.err.println("RingSim's Java agent could not be loaded (" + reason
                + "): start the tests with -javaagent:ringsim-agent.jar, or with -D" + ATTACH_PROPERTY + "=false");
    }
}
