package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class InterruptedRunTest {
    private static final String SLOW_HINTS = """
    ringsim: 1
    profile: "4.1"
    ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
    keyspaces:
      shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 200, row: 10B } } }
    model: { network: { latency: 400ms } }
    workload: { rate: 10/s, for: 40s }
    timeline:
      - { at: 1s, fault: partition, between: [[n1, n2], [n3]], for: 40s }
    """;

    @Test
    void hintsThatAreStillOnTheirWayDoNotFailAnInterruptedRun() {
        var scenario = ScenarioReader.read(Source.of("hints", SLOW_HINTS), Path.of("."), List.of(), new Problems());
        var interrupt = new RunListener() {
            @Override
            public Duration pace() {
                return Duration.ofSeconds(1);
            }

            @Override
            public boolean onProgress(Progress progress) {
                return progress.virtualTime().toSeconds() < 65;
            }
        };

        var result = new RingRunner().run(scenario, 1, interrupt);

        assertThat(result.reason()).isEqualTo("interrupted");
        assertThat(result.isPartial()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void eachPhaseOfTheSetUpCanBeInterrupted(RunListener.SetUp interrupted) {
        var scenario = ScenarioReader.read(
                Source.of("large", SLOW_HINTS),
                Path.of("."),
                List.of("ring.datacenters.dc1.nodes=100"),
                new Problems());
        var interrupt = new RunListener() {
            @Override
            public boolean onSetUp(SetUp phase, int done, int nodes) {
                return phase != interrupted;
            }
        };

        var result = new RingRunner().run(scenario, 1, interrupt);

        assertThat(result.reason()).isEqualTo("interrupted during the set-up");
    }
}
