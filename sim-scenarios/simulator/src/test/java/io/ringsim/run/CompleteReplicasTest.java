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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No change of the ring or of the replication makes a replica serve a range that it does not have completely. */
@Tag("full")
class CompleteReplicasTest {
    private static final String RING = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 6, num_tokens: 4 } } }
            keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: %d }, tables: { t: { rows: 20, row: 50B } } } }
            model: { ring_delay: 5s, replace_delay: 5s }
            """;

    private static RunResult run(String text) {
        var scenario = ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(), new Problems());
        return new RingRunner().run(scenario, 1, RunListener.SILENT);
    }

    private static RunResult run(int factor, String rest) {
        return run(RING.formatted(factor) + rest);
    }

    @Test
    void withAllNodesUpNoRequestFailsWhileTheFactorRisesAndFalls() {
        var run = run(1, """
                workload: { rate: 40/s, mix: { writes: 40%, scans: 10%, adds: 10% }, keys: { count: 60 }, consistency: QUORUM, for: 14s }
                timeline:
                  - { at: 1s, do: alter, node: n1, replication_factor: 3 }
                  - { at: 4s, do: alter, node: n2, replication_factor: 5 }
                  - { at: 7s, do: alter, node: n3, replication_factor: 2 }
                  - { at: 10s, do: alter, node: n4, replication_factor: 1 }
                expect: [{ metric: clients.failed, max: 0 }, { metric: clients.stale_reads, max: 0 }]
                """);

        assertThat(run.reason()).isEmpty();
    }

    @Test
    void twoRetriedChangesOfReplicationDoNotAbortEachOtherForEver() {
        var run = run(RING.formatted(1).replace("replace_delay: 5s", "stream_throughput_outbound: 20B/s") + """
                timeline:
                  - { at: 1s, do: alter, node: n1, replication_factor: 3, retry: 1s }
                  - { at: 1500ms, do: alter, node: n2, replication_factor: 2, retry: 1s }
                expect: [{ settles_within: 5m }]
                """);

        assertThat(run.reason()).isEmpty();
        assertThat(run.operations()).hasSize(3);
    }

    @Test
    void droppingADatacenterThatIsDownCompletesAndReportsItsRanges() {
        var run = run("""
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 }, dc2: { nodes: 2, num_tokens: 2 } } }
                keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3, dc2: 2 }, tables: { t: { rows: 5, row: 10B } } } }
                timeline:
                  - { at: 1s, fault: kill, node: dc2 }
                  - { at: 40s, do: alter, node: n1, dc: dc2, replication_factor: 0 }
                expect: [{ operation: alter n1, outcome: incomplete }]
                """);

        assertThat(run.reason()).isEmpty();
    }

    /** Only n1 and n3 have some writes, because n2 was down. Both are then down, and n3 stays so. */
    @ParameterizedTest
    @ValueSource(strings = {"replace, dead: n3", "replace, dead: n3, node: n7", "remove, node: n3"})
    void aDeadNodeIsRestoredOnlyOnceEnoughSourcesAreBack(String operation) {
        var run = run(3, """
                workload: { rate: 30/s, mix: { writes: 20%%, deletes: 0%% }, keys: { count: 300 }, consistency: QUORUM, for: 90s }
                timeline:
                  - { at: 1s, fault: kill, node: n2, restart_after: 34s }
                  - { at: 30s, fault: kill, node: n1, restart_after: 50s }
                  - { at: 30s, fault: lose-disk, node: n3 }
                  - { at: 45s, do: %s, retry: 5s }
                expect: [{ metric: clients.stale_reads, max: 0 }]
                """.formatted(operation));

        assertThat(run.reason()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"replace, dead: n1, node: n7", "remove, node: n1"})
    void aForcedOperationStreamsWhatHasASourceAndUnblocksTheOneThatWaitsForIt(String forced) {
        var run = run(3, """
                timeline:
                  - { at: 1s, fault: kill, node: [n1, n3] }
                  - { at: 30s, do: replace, dead: n3, node: n8, retry: 5s }
                  - { at: 60s, do: %s, force: true, retry: 5s }
                """.formatted(forced));

        assertThat(run.reason()).isEmpty();
        assertThat(run.operations().stream().flatMap(operation -> operation.sessions().stream()))
                .isNotEmpty()
                .allMatch(session -> session.started().toSeconds() >= 60);
    }

    /** Only n3 and n5 have some writes, because n4 was down. n6 gains their range, and forms a quorum with n4. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRemovalDoesNotWaitForANewReplicaThatIsDownWhichThenServesNoStaleRead(boolean force) {
        var run = run("""
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 6, num_tokens: 1, tokens: even } } }
                keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 20, row: 50B } } } }
                model: { ring_delay: 5s, max_hint_window: 0s, read_repair_chance: 0 }
                workload: { rate: 40/s, mix: { writes: 50%%, deletes: 0%% }, keys: { count: 1000 }, consistency: QUORUM, for: 110s }
                timeline:
                  - { at: 1s, fault: kill, node: n4, restart_after: 29s }
                  - { at: 30s, fault: kill, node: n6, restart_after: 40s }
                  - { at: 30s, fault: lose-disk, node: n3 }
                  - { at: 50s, do: remove, node: n3, force: %s }
                  - { at: 72s, fault: kill, node: n5, restart_after: 20s }
                  - { at: 110s, do: repair, node: n6 }
                expect: [{ operation: remove n3, outcome: incomplete }, { metric: clients.stale_reads, max: 0 }]
                """.formatted(force));

        assertThat(run.reason()).isEmpty();
    }

    /** The repair of n1 needs the dead node's replacement, and the replacement needs the keys that n1 has lost. */
    @Test
    void aForcedReplacementCompletesAlthoughASourceHasCorruptFiles() {
        var run = run("""
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 } } }
                keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 50, row: 100B } } } }
                model: { ring_delay: 2s, replace_delay: 2s }
                timeline:
                  - { at: 1s, fault: lose-disk, node: n3 }
                  - { at: 2s, fault: bit-rot, node: n1 }
                  - { at: 25s, do: replace, dead: n3, force: true }
                  - { after: previous, do: repair, node: n1, force: true, retry: 5s }
                expect: [{ operation: replace n3, outcome: incomplete }, { operation: repair n1, outcome: completed }]
                """);

        assertThat(run.reason()).isEmpty();
    }

    /** After a repair, only n1 gets a write with an old timestamp, in an intact file. An older file of its key is damaged. */
    @Test
    void aFillKeepsAWriteWithAnOldTimestampThatFollowedTheLastRepair() {
        var run = run("""
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 } } }
                keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 5, row: 10B } } } }
                model: { max_hint_window: 0s }
                timeline:
                  - { at: 1s, do: cql, node: n1, consistency: ALL, statement: "INSERT INTO shop.t (key, column1, value) VALUES (0x01, 0x01, 0x01)" }
                  - { at: 2s, do: repair, node: n1 }
                  - { at: 5s, fault: bit-rot, node: n1, files: 100 }
                  - { at: 5s, fault: kill, node: [n2, n3], restart_after: 30s }
                  - { at: 30s, do: cql, node: n1, consistency: ONE, statement: "INSERT INTO shop.t (key, column1, value) VALUES (0x01, 0x02, 0x02) USING TIMESTAMP 1" }
                  - { after: previous, do: flush, node: n1 }
                  - { at: 60s, do: repair, node: n1, retry: 5s }
                  - { after: previous, do: cql, node: n2, consistency: ALL, statement: "SELECT column1 FROM shop.t WHERE key = 0x01", expect: { count: 2 } }
                """);

        assertThat(run.reason()).isEmpty();
    }

    /** Without the barrier, n1 and n2 would still form a quorum, while the other side writes to a new replica. */
    @ParameterizedTest
    @CsvSource({"bootstrap, n7, auto_bootstrap: false", "assassinate, n1, by: n5"})
    void aChangeWithoutStreamingWaitsForFormerReplicasThatAreCutOff(String operation, String node, String option) {
        var run = run(3, """
                workload: { rate: 40/s, keys: { count: 60 }, consistency: QUORUM, routing: random, for: 70s }
                timeline:
                  - { at: 25s, do: %1$s, node: %2$s, %3$s }
                  - { at: 1s, fault: partition, between: [[n1, n2], [n3, n4, n5, n6%4$s]], for: 60s }
                expect: [{ operation: %1$s %2$s, outcome: refused }, { metric: clients.stale_reads, max: 0 }]
                """.formatted(operation, node, option, node.equals("n7") ? ", n7" : ""));

        assertThat(run.reason()).isEmpty();
    }

    /** A range read never speculates, so without the mark it would wait for its timeout. */
    @Test
    void aReadAsksAnotherReplicaAsSoonAsOneIsMarkedDown() {
        var run = run("""
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
                keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 5, row: 10B } } } }
                model: { read_request_timeout: 1m, range_request_timeout: 1m }
                workload: { rate: 20/s, mix: { scans: 100% }, keys: { count: 5 }, consistency: QUORUM, coordinators: [n1], for: 5s }
                timeline: [{ at: 1s, fault: crash, node: n2 }]
                expect: [{ metric: clients.failed, max: 0 }, { metric: clients.max, min: 1s, max: 30s }]
                """);

        assertThat(run.reason()).isEmpty();
    }

    @Test
    void aRangeWhoseOnlyReplicaIsDeadBlocksNothing() {
        var run = run(1, """
                timeline:
                  - { at: 1s, fault: kill, node: [n1, n3] }
                  - { at: 30s, do: replace, dead: n3, node: n7 }
                expect: [{ operation: replace n7, outcome: incomplete }, { documented_data_loss: true }]
                """);

        assertThat(run.reason()).isEmpty();
    }
}
