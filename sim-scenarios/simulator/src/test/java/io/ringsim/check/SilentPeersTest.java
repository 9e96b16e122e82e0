package io.ringsim.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.history.RunResult.FaultRun;
import io.ringsim.history.SessionLog.Silence;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.verdict.Violation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SilentPeersTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static Silence silence(int from, int until) {
        return new Silence(new NodeId("n1"), new NodeId("n2"), Duration.ofSeconds(from), Duration.ofSeconds(until));
    }

    private static FaultRun pause(String node) {
        return new FaultRun(
                "pause",
                node,
                Duration.ofSeconds(15),
                Duration.ofSeconds(45),
                FaultTarget.parse(node),
                Impact.PAUSED,
                Fault.Injection.LASTING);
    }

    private static List<String> tooLong(Silence silence, FaultRun... faults) {
        return SilentPeers.tooLong(List.of(silence), List.of(faults), TIMEOUT).stream()
                .map(Violation::message)
                .toList();
    }

    @Test
    void aNodeMayWaitUntilItsNextTimeoutCheck() {
        assertThat(tooLong(silence(10, 40))).isEmpty();
        assertThat(tooLong(silence(10, 50)))
                .containsExactly("n1 received nothing from n2 for 40s starting at 10s and kept waiting;"
                        + " the socket timeout is 20s");
    }

    @Test
    void onlyAPauseOfTheWaitingNodeExplainsALongWait() {
        assertThat(tooLong(silence(10, 50), pause("n1"))).isEmpty();
        assertThat(tooLong(silence(10, 50), pause("n2"))).hasSize(1);
    }
}
