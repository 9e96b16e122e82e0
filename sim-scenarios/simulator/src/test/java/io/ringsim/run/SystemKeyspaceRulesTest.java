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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that topology operations use the replication to which a system keyspace was altered. */
class SystemKeyspaceRulesTest {
    private static final String RING = """
        ringsim: 1
        profile: "5.0"
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 10, row: 10B } } }
        timeline:
        """;

    private static final String REPLACE_ONE_OF_TWO_DEAD = """
          - { at: 20s, fault: kill, node: [n2, n3] }
          - { at: 1m, do: replace, node: n4, dead: n2 }
          - { after: previous, do: start, node: n3 }
        """;

    private static final String TWO_REPLICAS = "keyspaces.shop.replication.replication_factor=2";

    private static String alter(String keyspace, int factor) {
        return """
              - { at: 1s, do: cql, node: n1, statement: "ALTER KEYSPACE %s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d}" }
            """.formatted(keyspace, factor);
    }

    private static RunResult run(String steps, String... overrides) {
        var scenario = ScenarioReader.read(
                Source.of("system.yaml", RING + steps), Path.of("."), List.of(overrides), new Problems());
        return new RingRunner().run(scenario, 42, RunListener.SILENT);
    }

    private static void assertPassed(RunResult run) {
        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.1", "3.11", "5.0"})
    void aThirdReplicaOfSystemTracesGivesAReplacementItsSource(String profile) {
        assertPassed(run(alter("system_traces", 3) + REPLACE_ONE_OF_TWO_DEAD, "profile=" + profile));
    }

    @ParameterizedTest
    @ValueSource(strings = {"system_auth", "system_distributed"})
    void twoReplicasOfAnotherSystemKeyspaceLeaveTheReplacementWithoutASource(String keyspace) {
        var run = run(alter("system_traces", 3) + alter(keyspace, 2) + REPLACE_ONE_OF_TWO_DEAD);

        assertThat(run.operations().getFirst().reason()).contains("sufficient sources", "keyspace " + keyspace);
    }

    @Test
    void aStatementAltersAKeyspaceThatTheScenarioDeclares() {
        assertPassed(run(
                alter("system_traces", 3) + REPLACE_ONE_OF_TWO_DEAD,
                "keyspaces.system_traces={ replication: { class: SimpleStrategy, replication_factor: 2 } }"));
    }

    @Test
    void theReplicationSurvivesARestartAndReachesANodeThatJoinsLater() {
        var run = run(alter("system_distributed", 4) + """
                  - { at: 10s, fault: kill, node: [n1, n2, n3] }
                  - { at: 20s, do: start, node: [n1, n2, n3] }
                  - { at: 1m, do: bootstrap, node: n4 }
                  - { after: previous, do: decommission, node: n4 }
                """);

        assertThat(run.operations().getLast().reason()).contains("keyspace system_distributed (RF = 4, N = 4)");
    }

    @ParameterizedTest
    @CsvSource({"5.0, 2, COMPLETED", "5.0, 4, REFUSED", "ringsim, 4, COMPLETED"})
    void onlyCassandraChecksAnAlteredSystemKeyspaceBeforeADecommission(String profile, int factor, Outcome outcome) {
        var run = run(
                alter("system_distributed", factor) + "  - { at: 10s, do: decommission, node: n3 }",
                "profile=" + profile,
                TWO_REPLICAS);

        assertThat(run.operations().getLast().outcome()).isEqualTo(outcome);
    }

    @Test
    void clientsSeeTheReplicationThatAnAlterStepHasSet() {
        assertPassed(run("""
              - { at: 1s, do: alter, node: n1, keyspace: system_traces, replication_factor: 3 }
              - after: previous
                do: cql
                node: n2
                statement: "SELECT replication['replication_factor'] FROM system_schema.keyspaces WHERE keyspace_name = 'system_traces'"
                expect: { rows: [["3"]] }
              - { after: previous, do: cql, node: n2, statement: "SELECT * FROM system_traces.sessions", expect: { rows: [] } }
              - { after: previous, do: cql, node: n2, statement: "DROP KEYSPACE system_traces", expect: { error: unauthorized } }
            """));
    }
}
