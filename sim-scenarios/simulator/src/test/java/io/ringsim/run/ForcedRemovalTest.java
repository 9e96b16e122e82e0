package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Expectation.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which node runs a forced removal. */
class ForcedRemovalTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 5, num_tokens: 1 } } }
        keyspaces:
          ks: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { data_per_node: 1MiB } } }
        timeline:
          - { at: 1s, fault: crash, node: n2 }
        """;

    private static List<RunResult.OperationRun> run(String steps) {
        var source = Source.of("forced.yaml", RING + steps);
        var scenario = ScenarioReader.read(source, Path.of("."), List.of(), new Problems());
        return new RingRunner().run(scenario, 42, RunListener.SILENT).operations();
    }

    @Test
    void aForcedRemovalStartsOnItsByNodeAndCannotBeForcedOnAnother() {
        var operations = run("""
              - { at: 60s, do: remove, node: n2, by: n4, force: true }
              - { at: 61s, do: remove, node: n2, by: n1, force: true }
            expect: [ { operation: remove n2, outcome: refused } ]
            """);

        assertThat(operations).map(RunResult.OperationRun::outcome).containsExactly(Outcome.COMPLETED, Outcome.REFUSED);
        assertThat(operations.getLast().reason()).contains("the removal of n2 runs on n4, not on n1");
    }

    @Test
    void aRunningRemovalIsForcedOnItsNodeWhetherOrNotTheStepNamesIt() {
        var operations = run("""
              - { at: 60s, do: remove, node: n2, by: n4 }
              - { at: 61s, do: remove, node: n2, by: n4, force: true }
              - { at: 62s, do: remove, node: n2, force: true }
            """);

        assertThat(operations).map(RunResult.OperationRun::outcome).containsExactly(Outcome.COMPLETED);
    }
}
