package io.ringsim.check.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateRegressionsTest {
    private static Endpoint state(int generation, int version, Status status) {
        return new Endpoint(
                new NodeId("n1"), new Location("dc1", "r1"), generation, version, status, List.of(), List.of(), "", 0);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        BOOT,    5, 6, NORMAL, false, true
        LEAVING, 5, 6, NORMAL, false, true
        LEFT,    6, 1, BOOT,   true,  true
        BOOT,    5, 5, BOOT,   false, true
        BOOT,    5, 5, BOOT,   true,  false
        BOOT,    5, 5, NORMAL, false, false
        NORMAL,  5, 4, NORMAL, false, false
        NORMAL,  4, 9, NORMAL, false, false
        NORMAL,  5, 6, BOOT,   false, false
        LEFT,    5, 6, NORMAL, false, false
        """)
    void aStateMayFollowVersion5OfGeneration5OnlyIfItGoesForward(
            Status last, int generation, int version, Status next, boolean wasEvicted, boolean isAllowed) {
        assertThat(StateRegressions.findRegression(state(5, 5, last), state(generation, version, next), wasEvicted)
                        .isEmpty())
                .isEqualTo(isAllowed);
    }
}
