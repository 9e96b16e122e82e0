package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.ring.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests the waits that follow the timeline. */
class RunLimitsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STEP = Duration.ofSeconds(1);

    /** Returns a run in which a node delivers one hint in each of the first seconds. */
    private static RingRun delivering(int hints) {
        var text = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 1, num_tokens: 1 } } }
            keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { orders: { rows: 1, row: 20B } } } }
            limits: { virtual: 1m }
            """;
        var scenario = ScenarioReader.read(Source.of("limits.yaml", text), Path.of("."), List.of(), new Problems());
        var run = new RingRun(scenario, 1, RunListener.SILENT, UnaryOperator.identity());
        var ring = run.parts().ring;
        for (int second = 0; second <= hints; second++) {
            int left = hints - second;
            ring.simulation()
                    .events()
                    .schedule(
                            STEP.multipliedBy(second).toNanos(),
                            () -> ring.coordinatorReports().onPendingHints(new NodeId("n9"), left, left));
        }
        return run;
    }

    @Test
    void aTimeoutCountsFromTheLastProgress() {
        try (var run = delivering(25)) {
            assertThat(new RunLimits(run.parts()).await(() -> false, STEP, TIMEOUT))
                    .isTrue();
            assertThat(run.parts().ring.now().toSeconds()).isBetween(35L, 36L);
        }
    }

    @Test
    void progressUntilALimitLeavesTheRunUndecided() {
        try (var run = delivering(100)) {
            assertThat(new RunLimits(run.parts()).await(() -> false, STEP, TIMEOUT))
                    .isFalse();
            assertThat(run.parts().progress.earlyEnd().map(EarlyEnd::kind)).contains(EarlyEnd.Kind.LIMIT);
        }
    }

    @Test
    void aWaitWithoutProgressTimesOutEvenBeyondALimit() {
        try (var run = delivering(5)) {
            assertThat(new RunLimits(run.parts()).await(() -> false, STEP, Duration.ofMinutes(2)))
                    .isTrue();
        }
    }
}
