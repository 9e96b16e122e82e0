package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the operations whose source n1 has a corrupt SSTable, and follows the advice of those that fail. */
@Tag("full")
class IncompleteSourcesTest {
    /** n2 misses the writes to shop.t, which only n1 has after the loss of n3. */
    private static final String SURVIVOR = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 200, row: 100B } } }
        timeline:
          - { at: 1s, do: cql, node: n1, statement: "CREATE TABLE shop.t (id int PRIMARY KEY, v int)" }
          - { at: 2s, fault: bit-rot, node: n1 }
          - { at: 5s, fault: kill, node: n2 }
          - { at: 20s, do: cql, node: n3, each: 1..60, statement: "INSERT INTO shop.t (id, v) VALUES (${i}, 1)" }
          - { at: 30s, fault: lose-disk, node: n3 }
          - { at: 31s, do: start, node: n2 }
        """;

    private static RunResult run(String text) {
        var scenario = ScenarioReader.read(Source.of("source.yaml", text), Path.of("."), List.of(), new Problems());
        var result = new RingRunner().run(scenario, 42, RunListener.SILENT);
        assertThat(result.outcome()).as(result.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return result;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplacementGetsTheIntactTablesOfADamagedSurvivor(boolean isForced) {
        run(SURVIVOR + """
              - { at: 60s, do: replace, dead: n3, force: %s }
              - { after: previous, fault: kill, node: n1 }
              - { after: previous, wait: 20s, do: cql, node: n2, statement: "SELECT id FROM shop.t", expect: { count: 60 } }
            expect: [{ operation: replace n3, outcome: incomplete }]
            """.formatted(isForced));
    }

    @Test
    void aForcedReplacementDoesNotServeTheRangesOfASourceThatItSkips() {
        var result = run(SURVIVOR + """
              - { at: 40s, fault: corrupt-file, node: n1, files: 1000, times: 1000 }
              - { at: 60s, do: replace, dead: n3, force: true }
              - { after: previous, fault: kill, node: n1 }
              - { after: previous, wait: 20s, do: cql, node: n2, statement: "SELECT id FROM shop.t", expect: { count: 60, error: allowed } }
            expect: [{ operation: replace n3, outcome: incomplete }]
            """);

        assertThat(result.operations().getLast().reason()).contains("too few replicas were up");
    }
}
