package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairOptions;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Check;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients continue while the replication of their keyspace changes, and move between datacenters. */
class AlteredClientsTest {
    private static Scenario read(String text) {
        return ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(), new Problems());
    }

    private static Scenario scenario(int factor, String rest) {
        return read("""
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 }, dc2: { nodes: 0, num_tokens: 2 } } }
            keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: %d }, tables: { t: { rows: 5, row: 10B } } } }
            """.formatted(factor) + rest);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5.0     | 2 | 3 | QUORUM                      | false
            5.0     | 3 | 2 | QUORUM                      | false
            5.0     | 2 | 3 | { write: ALL, read: ONE }   | true
            ringsim | 2 | 3 | { write: ALL, read: ONE }   | false
            """)
    void aReadMayMissAWriteOnlyIfAnAlterLeavesThemNoCommonReplica(
            String profile, int before, int after, String levels, boolean mayMiss) {
        var scenario = scenario(before, """
            profile: "%s"
            workload: { consistency: %s, mix: { writes: 30%%, adds: 20%%, queues: 20%% }, keys: { count: 30 }, routing: random, for: 15s }
            timeline:
              - { at: 5s, do: alter, node: n1, replication_factor: %d }
              - { at: 10s, do: repair, node: all, primary_range: true }
            """.formatted(profile, levels, after));

        var run = new RingRunner().run(scenario, 1, RunListener.SILENT);

        assertThat(run.reason()).isEmpty();
        var tolerated = run.invariants().stream()
                .filter(check -> check.name().equals(Check.READS_ARE_CONSISTENT.title()))
                .flatMap(check -> check.tolerated().stream())
                .toList();
        assertThat(!tolerated.isEmpty()).isEqualTo(mayMiss);
    }

    @Test
    void aTestMovesItsClientsToANewDatacenterAndItsScenarioReplays() {
        var scenario =
                scenario(3, "workload: { dc: dc1, consistency: LOCAL_ONE, rate: 2/s, keys: { count: 4 }, for: 1s }");
        try (var run = new ScriptedRun(scenario, 1, RunListener.SILENT)) {
            var ring = run.ring();
            assertThatThrownBy(() -> ring.add("n4", "dc3", "rack1")).hasMessageContaining("dc3: { nodes: 0 }");
            assertThatThrownBy(() -> ring.clients().moveTo("dc2")).hasMessageContaining("dc2 has no nodes");

            var node = ring.add("n4", "dc2", "rack1");
            node.bootstrap().await();
            node.operate(new Alter(node.id(), Optional.empty(), 1, Optional.of("dc2")))
                    .await();
            node.operate(new Repair(node.id(), RepairOptions.ALL)).await();
            var moved = ring.now();
            ring.clients().moveTo("dc2");
            ring.runFor(Duration.ofSeconds(5));
            var requests = ring.clients().history().requests();
            var result = run.finish(Optional.empty());

            assertThat(result.reason()).isEmpty();
            assertThat(requests)
                    .allMatch(request ->
                            request.isSuccess() && request.staleness().isEmpty())
                    .allMatch(request ->
                            request.datacenter().equals(request.arrival().compareTo(moved) > 0 ? "dc2" : "dc1"))
                    .anyMatch(request -> request.datacenter().equals("dc2"));
            var saved = read(ScenarioWriter.write(run.scenario()));
            assertThat(new RingRunner().run(saved, 1, RunListener.SILENT).traceHash())
                    .isEqualTo(result.traceHash());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            description: none                | dc: dc1                | the scenario has no clients to move
            workloads: { web: {} }           | dc: dc1, workload: wbe | did you mean web?
            workload: { coordinators: [n1] } | dc: dc1                | fixed coordinators cannot move
            workload: {}                     | dc: dc2                | dc2 has no nodes
            """)
    void aMoveThatCannotWorkIsAnError(String clients, String keys, String error) {
        assertThatThrownBy(() -> scenario(3, clients + "\ntimeline: [{ at: 1s, do: move-clients, " + keys + " }]"))
                .hasMessageContaining(error);
    }
}
