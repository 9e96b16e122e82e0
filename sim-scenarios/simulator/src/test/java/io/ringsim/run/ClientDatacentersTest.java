package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.report.Answer;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.WarningKind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients belong to a datacenter, until a step moves them. */
class ClientDatacentersTest {
    private static final String TWO_DATACENTERS = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 }, dc2: { nodes: 3, num_tokens: 2 } } }
            keyspaces:
              ks:
                replication: { class: NetworkTopologyStrategy, dc1: 3, dc2: 3 }
                tables: { t: { data_per_node: 10MiB, reads: 1k/s } }
            limits: { after: 10s }
            """;

    private static Scenario read(String text, String... overrides) {
        return ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(overrides), new Problems());
    }

    private static RunResult passed(String text, String... overrides) {
        var run = new RingRunner().run(read(text, overrides), 42, RunListener.SILENT);
        assertThat(run.reason()).isEmpty();
        assertThat(run.expectations()).allMatch(RunResult.ExpectationRun::passed);
        return run;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            consistency: LOCAL_QUORUM       | [n1, n2] | 50
            consistency: LOCAL_ONE          | dc1      | 50
            consistency: ONE                | dc1      | 0
            consistency: ONE, dc: dc1       | dc1      | 100
            consistency: LOCAL_ONE, dc: dc2 | dc1      | 0
            """)
    void declaredClientsFailWithTheirDatacenter(String keys, String dead, int percent) {
        passed(
                TWO_DATACENTERS + """
                timeline: [{ at: 1s, fault: kill, node: %s }, { name: later, at: 40s, do: wait }, { at: 50s, do: wait }]
                expect: [{ metric: clients.error_rate, after: later, min: %s%%, max: %s%% }]
                """.formatted(dead, Math.max(0, percent - 0.1), Math.min(100, percent * 1.01)),
                "keyspaces.ks.tables.t={ data_per_node: 10MiB, reads: 1k/s, writes: 100/s, " + keys + " }");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            consistency: LOCAL_QUORUM                                 | [n1, n2] | 50
            consistency: LOCAL_QUORUM, routing: random, clients: 3    | [n1, n2] | 50
            consistency: LOCAL_QUORUM, coordinators: [n3, n4]         | [n1, n2] | 50
            consistency: LOCAL_ONE                                    | dc1      | 50
            consistency: ONE                                          | dc1      | 0
            """)
    void theClientsOfAWorkloadFailWithTheirDatacenter(String keys, String dead, int percent) {
        passed(
                TWO_DATACENTERS + """
                workload: { %s, rate: 40/s, for: 60s, keys: { count: 4 } }
                timeline: [{ at: 1s, fault: kill, node: %s, restart_after: 70s }, { name: later, at: 30s, do: wait }, { name: end, at: 60s, do: wait }]
                expect: [{ metric: clients.error_rate, after: later, before: end, min: %d%%, max: %s%% }]
                """.formatted(keys, dead, Math.max(0, percent - 5), percent * 1.1),
                "keyspaces.ks.tables.t={ rows: 5, row: 10B }");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dc: dc2                 | 0
            from: dc1               | 0
            workload: ks.t, dc: dc2 | 0
            from: dc2, dc: dc1      | 100
            """)
    void aStepMovesDeclaredClients(String keys, int percent) {
        var text = TWO_DATACENTERS + """
                timeline:
                  - { at: 1s, do: move-clients, %s }
                  - { at: 5s, fault: kill, node: dc1 }
                  - { name: later, at: 30s, do: wait }
                  - { at: 40s, do: wait }
                expect: [{ metric: clients.error_rate, after: later, min: %d%%, max: %<d%% }]
                """.formatted(keys, percent);

        passed(text);

        var scenario = read(text, "keyspaces.ks.tables.t.dc=dc1");
        assertThat(read(ScenarioWriter.write(scenario))).isEqualTo(scenario);
    }

    @Test
    void clientsFailOnceTheirDatacenterHasNoReplicas() {
        passed(TWO_DATACENTERS + """
                timeline:
                  - { at: 1s, do: alter, node: n1, dc: dc2, replication_factor: 0 }
                  - { name: later, after: previous, wait: 10s, do: wait }
                  - { after: previous, wait: 10s, do: wait }
                expect:
                  - { metric: clients.error_rate, after: later, dc: dc2, min: 100% }
                  - { failed_requests: 0, dc: dc1 }
                """);
    }

    @Test
    void aNewDatacenterGetsNoClients() {
        passed(TWO_DATACENTERS + """
                timeline:
                  - { at: 1s, do: alter, node: n1, dc: dc2, replication_factor: 3 }
                  - { after: previous, do: rebuild, node: dc2, from: dc1 }
                  - { name: later, after: previous, wait: 30s, do: wait }
                  - { after: previous, wait: 10s, do: wait }
                expect:
                  - { metric: cpu.peak, after: later, min: 1.66% } # 1,000 x 2 x 200us on three nodes of 8 cores
                  - { metric: clients.incomplete_reads, max: 0 }
                """, "keyspaces.ks.replication.dc2=0");
    }

    @Test
    void aRunPrintsWhereItAssumesTheClients() {
        var text = TWO_DATACENTERS + "timeline: [{ at: 1s, do: wait }]";

        assertThat(Answer.briefLinesOf(passed(text), "--verbose"))
                .anyMatch(line -> line.label().equals("Assumed") && line.text().contains("dc1, dc2"));
        assertThat(passed(text, "keyspaces.ks.tables.t.dc=dc2").warningOf(WarningKind.ASSUMED_CLIENTS))
                .isEmpty();
    }

    @Test
    void theLoadRatioIncludesAStepAtTheStart() {
        var run = passed(TWO_DATACENTERS + "timeline: [{ at: 0s, do: move-clients, dc: dc2 }, { at: 10s, do: wait }]");

        var ratios = run.load().orElseThrow().datacenters();
        assertThat(ratios.values().stream().map(ratio -> Math.round(100 * ratio.end())))
                .containsExactly(0L, 200L);
    }

    @Test
    void aMeanCoversTheMembersOfItsPeriod() {
        passed(TWO_DATACENTERS + """
                timeline:
                  - { name: shrink, at: 10s, do: decommission, node: n1 }
                  - { name: later, after: previous, wait: 30s, do: wait }
                  - { after: previous, wait: 10s, do: wait }
                expect: # 1,000 x 2 x 200us on seven, and then on six nodes of 8 cores
                  - { metric: cpu.mean, before: shrink, min: 0.70%, max: 0.72% }
                  - { metric: cpu.mean, after: later, min: 0.82%, max: 0.84% }
                """, "ring.datacenters.dc1.nodes=4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timeline=[{ at: 1s, do: move-clients }]                          | dc: dc2
            timeline=[{ at: 1s, do: move-clients, from: dc1, dc: dc1 }]      | would stay in dc1
            timeline=[{ at: 1s, do: move-clients, workload: ks.u, dc: dc1 }] | ks.t
            keyspaces.ks.tables.t.dc=dc3                                     | unknown datacenter dc3
            keyspaces.ks.tables.u={ data: 1MiB, dc: dc1 }                    | without traffic
            """)
    void aPlaceThatNoClientCanHaveIsRejected(String override, String message) {
        assertThatThrownBy(() -> read(TWO_DATACENTERS + "timeline: [{ at: 1s, do: wait }]", override))
                .hasMessageContaining(message);
    }
}
