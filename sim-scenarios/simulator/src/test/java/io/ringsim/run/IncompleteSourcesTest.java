package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @Tag("agent")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        replace n3 | do: replace, dead: n3 | true
        remove n3  | do: remove, node: n3  | false
        """)
    void hostsGetPastASurvivorThatCanReadNothing(String operation, String step, boolean streamsEntire) {
        run("""
            ringsim: 1
            membership: akka-cluster
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 20, row: 100B } } }
            model: { ring_delay: 5s, stream_entire_sstables: %s }
            timeline:
              - { at: 5s, fault: lose-disk, node: n3 }
              - { at: 6s, fault: bit-rot, node: n1, files: 100 }
              - { at: 20s, %s }
            expect: [{ operation: %s, outcome: incomplete }]
            """.formatted(streamsEntire, step, operation));
    }

    /** n1 has the only copy of its ranges, and a repair finds its damage. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bootstrap n5    | do: bootstrap, node: n5, tokens: [-5000000000000000000]    | do: resume, node: n5
        decommission n1 | do: decommission, node: n1                                 |
        move n1         | do: move, node: n1, token: "-5000000000000000000"          |
        alter n2        | do: alter, node: n2, keyspace: shop, replication_factor: 2 |
        """)
    void anOperationThatNeedsAnIncompleteRangeNamesAWayOnThatWorks(
            String operation, String step, @Nullable String resume) {
        var result = run("""
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: { n1: { tokens: [0] }, n2: { tokens: [6000000000000000000] } } } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { orders: { rows: 60, row: 100B } } }
            timeline:
              - { at: 5s, fault: bit-rot, node: n1, files: 100 }
              - { at: 10s, do: repair, node: n1 }
              - { after: previous, %s }
              - { after: previous, do: repair, node: n1, force: true }
              - { after: previous, wait: 2m, %s }
            expect:
              - { operation: repair n1, outcome: failed }
              - { operation: %s, outcome: failed, within: 3m }
              - { operation: repair n1, outcome: incomplete }
              - { documented_data_loss: true }
            """.formatted(step, resume == null ? step : resume, operation));

        var refusal = result.operations().get(1);
        assertThat(refusal.failure().orElseThrow().cause()).isEqualTo(Cause.CORRUPT_REPLICA);
        assertThat(refusal.failure().orElseThrow().nodes()).containsExactly(new NodeId("n1"));
        assertThat(refusal.reason())
                .contains("n1 lacks data of [shop.orders]", "restore the damaged files", "with force");
        assertThat(result.operations().getLast().outcome()).isEqualTo(Expectation.Outcome.COMPLETED);
    }

    @Test
    void theAdviceOfAnOperationWorksWhileAReplicaIsDead() {
        var result = run("""
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 60, row: 100B } } }
            timeline:
              - { at: 5s, fault: bit-rot, node: n1, files: 100 }
              - { at: 6s, do: repair, node: n1, hosts: 'n1,n2' }
              - { at: 1m, fault: lose-disk, node: n3 }
              - { at: 2m, do: rebuild, node: n2, keyspace: shop }
              - { after: previous, do: repair, node: n1 }
              - { after: previous, do: replace, dead: n3 }
              - { after: previous, wait: 10s, do: repair, node: n1, force: true }
              - { after: previous, do: rebuild, node: n2, keyspace: shop }
            expect:
              - { operation: repair n1, outcome: failed }
              - { operation: rebuild n2, outcome: failed, at_fault: n1 }
              - { operation: repair n1, outcome: refused }
              - { operation: replace n3, outcome: incomplete }
              - { operation: repair n1, outcome: incomplete }
              - { documented_data_loss: true }
            """);

        assertThat(result.operations().get(1).reason()).contains("once every other replica is up, replaced or removed");
        assertThat(result.operations().get(2).reason()).contains("n3. Start it, or first replace or remove it");
        assertThat(result.operations().getLast().outcome()).isEqualTo(Expectation.Outcome.COMPLETED);
    }
}
