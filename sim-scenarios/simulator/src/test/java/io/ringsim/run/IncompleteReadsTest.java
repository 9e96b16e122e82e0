package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.verdict.WarningKind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run counts the reads that reach only replicas that lack data. */
class IncompleteReadsTest {
    private static final String RING = """
            ringsim: 1
            profile: "5.0"
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 }, dc2: { nodes: 0, num_tokens: 4 } } }
            keyspaces:
              ks:
                replication: { class: NetworkTopologyStrategy, dc1: 3 }
                tables: { t: { data_per_node: 10MiB, reads: 1k/s, consistency: ONE } }
            limits: { after: 10s }
            """;

    private static final String EMPTY_REPLICA = RING + """
            timeline:
              - { name: join, at: 10s, do: bootstrap, node: n4, dc: dc1, auto_bootstrap: false }
              - { name: repair, after: previous, wait: 1m, do: repair, node: n4 }
              - { name: later, after: previous, wait: 3s, do: wait }
              - { after: previous, wait: 10s, do: wait }
            """;

    private static RunResult passed(String text, String... overrides) {
        var scenario = ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(overrides), new Problems());
        var run = new RingRunner().run(scenario, 42, RunListener.SILENT);
        assertThat(run.reason()).isEmpty();
        assertThat(run.expectations()).allMatch(RunResult.ExpectationRun::passed);
        return run;
    }

    @Test
    void theFirstLineCountsTheReadsOfAnEmptyReplica() {
        var run = passed(EMPTY_REPLICA + """
                expect:
                  - { metric: clients.incomplete_reads, before: join, max: 0 }
                  - { metric: clients.incomplete_rate, after: join, before: repair, min: 22%, max: 27% }
                  - { metric: clients.incomplete_reads, after: later, max: 0 }
                """);

        var warning = run.warningOf(WarningKind.INCOMPLETE_READS).orElseThrow();
        assertThat(run.summary()).endsWith(warning.message());
        assertThat(run.metrics()).containsEntry("clients.incomplete_reads", warning.severity());
    }

    @ParameterizedTest
    @CsvSource({"keyspaces.ks.tables.t.consistency=QUORUM", "timeline.0.auto_bootstrap=true"})
    void noReadCountsThatReachesAReplicaWithTheData(String override) {
        var run = passed(EMPTY_REPLICA, override, "keyspaces.ks.tables.t.writes=100/s");

        assertThat(run.metrics()).containsEntry("clients.incomplete_reads", 0.0);
        assertThat(run.summary()).isEmpty();
    }

    @Test
    void aHigherReplicationFactorAddsEmptyReplicas() {
        // Each coordinator reads its own replica, and had a third of the data.
        passed(RING + """
                timeline:
                  - { name: alter, at: 10s, do: alter, node: n1, dc: dc1, replication_factor: 3 }
                  - { name: repair, after: previous, wait: 2m, do: repair, node: all }
                expect: [{ metric: clients.incomplete_rate, after: alter, before: repair, min: 65%, max: 67% }]
                """, "keyspaces.ks.replication.dc1=1");
    }

    @Test
    void aQuorumCanConsistOfAnyTwoEquallyNearReplicas() {
        passed(RING + """
                timeline:
                  - { name: alter, at: 10s, do: alter, node: n1, dc: dc1, replication_factor: 3 }
                  - { name: repair, after: previous, wait: 2m, do: repair, node: all }
                expect: [{ metric: clients.incomplete_rate, after: alter, before: repair, min: 32%, max: 34% }]
                """, "keyspaces.ks.replication.dc1=1", "keyspaces.ks.tables.t.consistency=QUORUM");
    }

    @Test
    void theCountEndsWhenTheHintsHaveArrivedAlthoughTheTimelineHasEndedBefore() {
        passed(RING + """
                timeline: [{ at: 10s, fault: partition, between: [[n1], [n2, n3]], for: 1m }]
                expect: [{ metric: clients.incomplete_reads, min: 30000, max: 75000 }]
                """, "keyspaces.ks.tables.t.writes=100/s", "limits.after=5m");
    }

    @Test
    void aBoundIsUndecidedIfALinkToAnotherDatacenterCanLoseWrites() {
        var overrides = List.of(
                "ring.datacenters.dc2.nodes=3",
                "keyspaces.ks.replication.dc2=3",
                "keyspaces.ks.tables.t={ data_per_node: 10MiB, reads: 1k/s, writes: 5k/s }");
        var source = Source.of("s.yaml", RING + """
                timeline: [{ at: 1s, fault: bandwidth, between: [dc1, dc2], rate: 100KiB/s, for: 10s }]
                expect: [{ metric: clients.incomplete_reads, max: 0 }]
                """);

        var scenario = ScenarioReader.read(source, Path.of("."), overrides, new Problems());
        var run = new RingRunner().run(scenario, 42, RunListener.SILENT);

        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.UNDECIDED);
        assertThat(run.warningOf(WarningKind.INCOMPLETE_READS)).isPresent();
    }

    @Test
    void clientsThatMoveBeforeTheRebuildMissAllData() {
        passed(RING + """
                timeline:
                  - { at: 1s, do: bootstrap, dc: dc2, count: 2, auto_bootstrap: false }
                  - { after: previous, do: alter, node: n1, dc: dc2, replication_factor: 2 }
                  - { name: move, after: previous, wait: 10s, do: move-clients, dc: dc2 }
                  - { name: rebuild, after: previous, wait: 1m, do: rebuild, node: dc2, from: dc1 }
                expect:
                  - { metric: clients.incomplete_reads, before: move, max: 0 }
                  - { metric: clients.incomplete_rate, after: move, before: rebuild, min: 97% }
                """, "keyspaces.ks.tables.t.consistency=LOCAL_QUORUM");
    }

    @ParameterizedTest
    @CsvSource({"ONE, true", "QUORUM, false"})
    void readsCanMissWritesUntilTheHintsHaveArrived(String level, boolean canMiss) {
        // The second node returns before the first has all its hints, but the two lack different writes.
        var run = passed(RING + """
                timeline:
                  - { at: 10s, fault: kill, node: n1, restart_after: 2m }
                  - { at: 150s, fault: kill, node: n2, restart_after: 30s }
                  - { name: later, at: 10m, do: wait }
                  - { after: previous, wait: 10s, do: wait }
                expect: [{ metric: clients.incomplete_reads, after: later, max: 0 }]
                """, "keyspaces.ks.tables.t.writes=1k/s", "keyspaces.ks.tables.t.consistency=" + level);

        assertThat(run.warningOf(WarningKind.INCOMPLETE_READS).isPresent()).isEqualTo(canMiss);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"ONE, 15, 35", "QUORUM, 0, 0"})
    void theReadsOfAWorkloadCountToo(String level, int min, int max) {
        passed(EMPTY_REPLICA + """
                workload: { consistency: %s, rate: 20/s, for: 90s }
                expect: [{ metric: clients.incomplete_rate, after: join, before: repair, min: %d%%, max: %d%% }]
                """.formatted(level, min, max), "keyspaces.ks.tables.t={ rows: 200, row: 10B }");
    }

    @Test
    void quietTimeDoesNotDiluteTheShareOfIncompleteReads() {
        var text = EMPTY_REPLICA + """
                  - { at: 10m, do: wait }
                expect: [{ metric: clients.incomplete_rate, max: 20% }]
                """;
        var scenario = ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(), new Problems());
        var run = new RingRunner().run(scenario, 42, RunListener.SILENT);

        assertThat(run.metrics().get("clients.incomplete_rate_percent")).isLessThan(5);
        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.FAILED);
    }
}
