package io.ringsim.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.file.ScenarioReader;
import io.ringsim.scenario.log.RunListener;
import io.ringsim.scenario.run.RingRunner;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a sweep reports the coverage points that no seed reached. */
class CoveragePointTest {
    private static List<CoveragePoint> unseen(String timeline) {
        var scenario =
                ScenarioReader.read(Source.of("marks.yaml", """
                    ringsim: 1
                    ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 4, num_tokens: 4 } } }
                    keyspaces:
                      shop:
                        replication: { class: SimpleStrategy, replication_factor: 3 }
                        tables: { orders: { data_per_node: 1MiB } }
                    model: { ring_delay: 5s }
                    """ + timeline), Path.of("."), List.of(), new Problems());
        var run = new RingRunner().run(scenario, 1, RunListener.SILENT);
        return new SweepResult().add(run).uncovered();
    }

    @Test
    void listsThePointsThatNoRunCovered() {
        var unseen = unseen("""
            timeline:
              - { at: 1s, do: decommission, node: n4, retry: 20s }
              - { when: "n4 streams", fault: crash, node: [n3, n4], restart_after: 10s }
            """);

        assertThat(unseen)
                .contains(CoveragePoint.FILE_SENT_AGAIN, CoveragePoint.FAULTS_TOGETHER)
                .doesNotContain(
                        CoveragePoint.COMPLETED_LATER,
                        CoveragePoint.CRASH_WHILE_DATA_MOVES,
                        CoveragePoint.SEVERAL_DOWN);
    }

    @Test
    void listsNothingForRunsWithoutFaults() {
        assertThat(unseen("timeline: [{ at: 1s, do: bootstrap, node: n5 }]")).isEmpty();
    }
}
