package io.ringsim.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import akka.Version;
import io.ringsim.runtime.library.AkkaVersion;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class AgentMismatchTest {
    @Test
    void anAgentForAnotherToolkitIsRejected() {
        assertRejected(
                "ringsim.agent.present",
                "Other",
                "agent is for Other: use ringsim-runtime together with ringsim-agent");
    }

    @Test
    void aHookThatDoesNotMatchIsAnError() {
        Simulation.seeded(1).close(); // the agent, if there is one, sets the property at the first simulation
        assertRejected(
                "ringsim.agent.mismatches",
                "the method fail/2",
                "does not find the method fail/2. RingSim is tested with Akka");
    }

    @Test
    void theBuildsVersionIsListedAndAnotherGetsOneWarning() {
        var standard = System.err;
        var printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            List.of(Version.current(), "9.9.9", "9.9.9").forEach(AkkaVersion::check);
        } finally {
            System.setErr(standard);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8)).containsOnlyOnce("9.9.9 is not tested");
    }

    private static void assertRejected(String property, String value, String message) {
        var before = (Properties) System.getProperties().clone();
        System.setProperty(property, value);
        try {
            assertThatIllegalStateException()
                    .isThrownBy(() -> Simulation.seeded(1))
                    .withMessageContaining(message);
        } finally {
            System.setProperties(before);
        }
    }
}
