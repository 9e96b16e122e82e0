package io.ringsim.runtime;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Properties;
import org.junit.jupiter.api.Test;

class AgentMismatchTest {
    @Test
    void anAgentForAnotherToolkitIsRejected() {
        var before = (Properties) System.getProperties().clone();
        System.setProperty("ringsim.agent.present", "Other");
        try {
            assertThatIllegalStateException()
                    .isThrownBy(() -> Simulation.seeded(1))
                    .withMessageEndingWith("agent is for Other: use ringsim-runtime together with ringsim-agent");
        } finally {
            System.setProperties(before);
        }
    }
}
