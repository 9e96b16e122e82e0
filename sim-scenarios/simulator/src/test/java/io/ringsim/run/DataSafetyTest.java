package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioLock;
import io.ringsim.file.ScenarioReader;
import io.ringsim.fixtures.Golden;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that ordinary procedures, and their common failures, destroy no data. */
class DataSafetyTest {
    /** n4 has joined, and the former replicas still have its rows. */
    private static final String JOINED = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { orders: { rows: 40, row: 20B } } }
            model: { commitlog_sync: batch, ring_delay: 5s }
            timeline:
              - { at: 5s, do: bootstrap, node: n4 }
            """;

    private static final String RACKS = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 6, num_tokens: 2, racks: [a, b, c] } } }
            keyspaces:
              shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { orders: { rows: 40, row: 20B } } }
            timeline:
              - { at: 1s, fault: crash, node: n6 }
              - { at: 40s, do: replace, dead: n6, node: n7, rack: a }
            """;

    private static Scenario read(String text, String... overrides) {
        return ScenarioReader.read(Source.of("test.yaml", text), Path.of("."), List.of(overrides), new Problems());
    }

    private static String file(String name) throws IOException {
        return Files.readString(Golden.resource("safety/" + name + ".yaml"));
    }

    private static RunResult passing(String text, String... overrides) {
        var scenario = read(text, overrides);
        var run = new RingRunner().run(scenario, scenario.seed(), RunListener.SILENT);
        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return run;
    }

    private static RunResult.OperationRun lastOperation(RunResult run) {
        return run.operations().get(run.operations().size() - 1);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "remove-deletes-the-last-copy, ringsim",
        "alter-blocks-requests, ringsim",
        "quorum-read-goes-back, ringsim",
        "decommission-leaves-hints, ringsim",
        "decommission-leaves-hints, 5.0",
        "decommission-leaves-batches, ringsim",
        "decommission-leaves-batches, 5.0"
    })
    void aProcedureNeedsNoExemption(String name, String profile) throws IOException {
        assertThat(passing(file(name), "profile=" + profile).invariants())
                .allSatisfy(check -> assertThat(check.tolerated()).isEmpty());
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"factor-before-nodes", "removal-without-successor", "drop-datacenter"})
    void aWriteThatOneReplicaHasMissedIsReadAfterItsReplicasHaveChanged(String name) throws IOException {
        passing(file(name));
    }

    @Test
    void aRemovedNodeDeliversTheWritesThatItTookWhileItWasCutOff() throws IOException {
        passing(file("removed-node-takes-writes"));
    }

    @Test
    void aKeyspaceWithoutReplicasAcknowledgesNoWrite() {
        passing("""
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 2, num_tokens: 1 } } }
                keyspaces:
                  shop: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { orders: { rows: 1, row: 9B } } }
                timeline:
                  - { at: 1s, do: cql, node: n1, statement: "CREATE KEYSPACE z WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 0}" }
                  - { at: 2s, do: cql, node: n1, statement: "CREATE TABLE z.t (id int PRIMARY KEY)" }
                  - { at: 3s, do: cql, node: n1, consistency: ALL, statement: "INSERT INTO z.t (id) VALUES (1)", expect: { error: unavailable } }
                  - { at: 4s, do: cql, node: n1, consistency: ANY, statement: "INSERT INTO z.t (id) VALUES (2)", expect: { error: unavailable } }
                """);
    }

    @Test
    void aChangeWaitsIfItsOnlyDatacenterIsRemovedAndCanBeTakenBack() {
        var run = passing("""
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 }, dc2: { nodes: 1, num_tokens: 1 } } }
                keyspaces:
                  shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { orders: { rows: 10, row: 9B } } }
                timeline:
                  - { at: 1s, fault: kill, node: n4 }
                  - { at: 30s, do: cql, node: n1, statement: "ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc2': 1}" }
                  - { at: 40s, do: remove, node: n4, by: n2 }
                  - { at: 3m, do: cleanup, node: n2 }
                  - { after: previous, do: cql, node: n1, statement: "ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}" }
                expect: [{ operation: cleanup n2, outcome: refused }]
                """);

        assertThat(lastOperation(run).reason()).contains("keyspace shop would have no replicas");
    }

    @Tag("full")
    @Test
    void aRemovalDoesNotFinishWithoutARemainingReplicaThatItNeeds() throws IOException {
        passing(file("remaining-replica-goes-down"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove", "assassinate"})
    void oldCopiesAreServedAfterTheOnlyReplicaIsGone(String operation) {
        var run = passing(JOINED + """
                  - { at: 10s, fault: lose-disk, node: n4 }
                  - { at: 40s, do: OPERATION, node: n4 }
                expect: [{ operation: OPERATION n4, outcome: incomplete }]
                """.replace("OPERATION", operation));

        assertThat(lastOperation(run).reason()).contains("may be stale");
    }

    @ParameterizedTest
    @ValueSource(strings = {"do: decommission, node: n4", "do: alter, node: n1, replication_factor: 2"})
    void aSourceThatDiesBeforeItHasStreamedCostsNoRow(String step) {
        var run = passing(JOINED + """
                  - { at: 9s, fault: delay, message: CHUNK, latency: 10s, for: 5s }
                  - { at: 10s, STEP, retry: 1m }
                  - { at: 15s, fault: lose-disk, node: n4 }
                  - { at: 20s, fault: crash, node: [n1, n2, n3], restart_after: 1s }
                  - { at: 50s, do: remove, node: n4, retry: 10s }
                """.replace("STEP", step));

        assertThat(run.probes()).containsKey("old-copy-restored");
    }

    @Test
    void anAlterWaitsForAReplicaThatIsDownAndNeedsNoRepair() {
        passing(JOINED + """
                  - { at: 10s, fault: crash, node: n3, restart_after: 50s }
                  - { at: 40s, do: alter, node: n1, replication_factor: 2 }
                expect: [{ operation: alter n1, outcome: completed, within: 90s }]
                """);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"ringsim", "5.0"})
    void aDecommissionFailsAndSaysWhichHintsRemain(String profile) throws IOException {
        var text = file("decommission-leaves-hints")
                .replace("for: 6s", "for: 2m")
                .replace("fault: kill, node: n4", "do: wait");

        var run = passing(text, "profile=" + profile, "expect=[{ operation: decommission n4, outcome: failed }]");

        assertThat(lastOperation(run).reason()).containsPattern("hints: [1-9]").contains("decommission it again");
    }

    @Test
    void aReplacementInAnotherRackIsRefusedAlsoFromItsLockFile() {
        var scenario = read(RACKS, "expect=[{ operation: replace n7, outcome: refused }]");

        var run = passing(ScenarioLock.text(scenario, 1));

        assertThat(lastOperation(run).reason()).contains("would change the replicas", "dc1:c");
    }

    @Tag("full")
    @Test
    void cassandraAcceptsAReplacementInAnotherRackAndLacksData() {
        passing(RACKS, "profile=5.0", "expect=[{ violated: every replica holds its ranges }]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n4", "n5"})
    void anEmptyReplacementHidesNoOldCopy(String replacement) {
        passing(JOINED + """
                  - { at: 10s, fault: lose-disk, node: n4 }
                  - { at: 40s, do: replace, dead: n4, node: NEW }
                  - { after: previous, do: decommission, node: NEW }
                expect: [{ operation: replace NEW, outcome: incomplete }]
                """.replace("NEW", replacement));
    }

    @Test
    void aBatchUsesOtherBatchlogNodesIfBothHaveFullDisks() {
        passing("""
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 5, num_tokens: 1 } } }
                keyspaces:
                  shop: { replication: { class: SimpleStrategy, replication_factor: 5 }, tables: { orders: { rows: 4, row: 20B } } }
                model: { commitlog_sync: batch }
                workload: { rate: 20/s, mix: { writes: 100%, batches: 100% }, requests: 100, retries: 0, coordinators: [n1] }
                timeline: [{ at: 0s, fault: disk-full, node: [n2, n3], for: 10s }]
                expect: [{ failed_requests: 0 }]
                """);
    }
}
