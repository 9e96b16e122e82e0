package io.ringsim.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Rate;
import io.ringsim.verdict.Violation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node with a limit of 10 MB/s streams to two peers, for 10 s each. */
class SendingRatesTest {
    private static SessionRun session(String peer, long bytes, int from) {
        return new SessionRun(
                new NodeId("n1"),
                new NodeId(peer),
                "COMPLETE",
                "",
                Duration.ofSeconds(from),
                Duration.ofSeconds(from + 10),
                1,
                0,
                bytes,
                0,
                0,
                "plan",
                0,
                0,
                0);
    }

    private static List<String> tooFast(SessionRun... sessions) {
        return SendingRates.findExcessiveRates(List.of(sessions), (node, sent) -> new Rate(10_000_000), 2 << 20)
                .stream()
                .map(Violation::message)
                .toList();
    }

    @Test
    void concurrentSessionsShareTheLimit() {
        assertThat(tooFast(session("n2", 90_000_000, 0), session("n3", 90_000_000, 10)))
                .isEmpty();
        assertThat(tooFast(session("n2", 90_000_000, 0), session("n3", 90_000_000, 0)))
                .containsExactly("n1 sent 180000000 bytes in 10s, but the limit is 10000000 bytes per second");
    }
}
