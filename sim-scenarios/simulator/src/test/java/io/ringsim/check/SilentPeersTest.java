package io.ringsim.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.history.FaultHistory;
import io.ringsim.history.RunEvent;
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

    private final FaultHistory faults = new FaultHistory(() -> Duration.ofSeconds(45));

    private void pause(String node) {
        var target = FaultTarget.parse(node);
        var start = new RunEvent.FaultStarted(
                Duration.ofSeconds(15), "pause", node, target, Impact.PAUSED, Fault.Injection.LASTING);
        faults.recordCleared(faults.recordStart(start, target.links(), Duration.ZERO));
    }

    private List<String> tooLong(Silence silence) {
        return SilentPeers.findExcessiveWaits(List.of(silence), faults, TIMEOUT).stream()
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
        pause("n2");
        assertThat(tooLong(silence(10, 50))).hasSize(1);

        pause("n1");
        assertThat(tooLong(silence(10, 50))).isEmpty();
    }
}
