package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioLock;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RequestCounts;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.runtime.TestTier;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs schema changes and lost disks on the model of a ring. {@link HostsSuiteTest} runs them on whole hosts. */
class StatementStepsTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 2 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 3, row: 9B } } }
        model: { ring_delay: 4s, commitlog_sync: batch }
        """;

    private static final String WRITES = RING + """
        timeline:
          - { at: 0s, do: create, table: t, node: n1 }
          - { at: 10s, do: write, table: t, node: n2, rows: 40 }
        """;

    private static Scenario parse(String text, String... overrides) {
        return ScenarioReader.read(Source.of("test.yaml", text), Path.of("."), List.of(overrides), new Problems());
    }

    private static RunResult withBug(Bug bug) {
        return new RingRunner(parts -> new BuggySubsystems(bug, parts)).run(parse(WRITES), 1, RunListener.SILENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ringsim", "4.1"})
    void aMemberThatRestartsWithAnEmptyDiskIsNotNormalAndTheRunSaysWhy(String profile) {
        var scenario = parse(RING + """
            timeline: [{ at: 10s, fault: lose-disk, node: n2, restart_after: 20s }, { at: 1m, do: wait }]
            expect: [{ node: n2, state: NORMAL }]
            """, "profile=\"" + profile + "\"");

        var run = new RingRunner().run(scenario, 1, RunListener.SILENT);

        assertThat(run.reason()).contains("has restarted with an empty disk");
        assertThat(run.warnings()).singleElement().asString().contains("{ do: replace, dead: n2 }");
    }

    @Test
    void rowsMayReturnAfterATruncationIfASnapshotIsLoaded() {
        var scenario = parse(WRITES + """
              - { after: previous, do: snapshot, node: n1, tag: monday }
              - { after: previous, do: truncate, table: t, node: n3 }
              - { after: previous, do: load-snapshot, node: n1, tag: monday }
              - { after: previous, do: read, table: t, node: n1 }
            """);

        assertThat(new RingRunner().run(scenario, 1, RunListener.SILENT).reason())
                .isEmpty();
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"ringsim", "4.1"})
    void schemaChangesAndALostDiskWorkAndReplay(String profile) {
        var scenario = parse(WRITES + """
              - { after: previous, do: truncate, table: t, node: n3 }
              - { after: previous, do: write, table: t, node: n2, rows: 10 }
              - { after: previous, do: delete, table: t, node: n4, rows: 5 }
              - { after: previous, do: alter, table: t, node: n1 }
              - { after: previous, do: create, table: app.t, node: n2 }
              - { after: previous, do: drop, table: app.t, node: n3 }
              - { after: previous, fault: lose-disk, node: n4 }
              - { after: previous, wait: 40s, do: replace, dead: n4, retry: 10s }
              - { after: previous, do: read, table: t, node: n1 }
            expect: [{ failed_requests: 0 }]
            """, "profile=\"" + profile + "\"");

        var run = new RingRunner().run(scenario, 1, RunListener.SILENT);
        var replay = new RingRunner().run(parse(ScenarioLock.text(scenario, 1)), 1, RunListener.SILENT);

        assertThat(run.reason()).isEmpty();
        assertThat(run.invariants())
                .filteredOn(check -> check.status() == CheckResult.Status.PASSED)
                .map(RunResult.InvariantRun::name)
                .contains(
                        Check.SCHEMA_CHANGES_SURVIVE.title(),
                        Check.SCHEMAS_AGREE.title(),
                        Check.READS_ARE_CONSISTENT.title());
        assertThat(replay.traceHash()).isEqualTo(run.traceHash());
    }

    @Test
    void aMemberThatRestartsWithAnEmptyDiskCountsAsDownUntilItIsReplaced() {
        var run = new RingRunner().run(parse(RING + """
    workload: { rate: 5/s, for: 10s }
    timeline: [{ at: 5s, fault: lose-disk, node: n2, restart_after: 2s }]
    """), 1, RunListener.SILENT);

        assertThat(run.reason()).isEmpty();
        assertThat(run.invariants())
                .map(RunResult.InvariantRun::reason)
                .contains("n2 lost its disk, and was neither replaced nor removed");
    }

    static LongStream seeds() {
        return TestTier.seedStream(6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void randomSchemaChangesSurviveRandomFaults(long seed) {
        var scenario = parse(RING + """
            operations: { mix: [all, schema], until: 1m }
            faults: { mix: all, until: 1m }
            """);

        assertThat(new RingRunner().run(scenario, seed, RunListener.SILENT).reason())
                .isEmpty();
    }

    @Test
    void aReplicaThatLosesWritesFailsTheRun() {
        assertThat(withBug(Bug.LOSES_WRITES).reason()).contains("never receives writes that it missed");
    }

    @Test
    void aStatementThatFailsOnAHealthyRingFailsTheRun() {
        assertThat(withBug(Bug.ANSWERS_NO_READ).reason()).startsWith(Check.REQUESTS_SUCCEED.title());
    }

    /** The ring has no workload, and the first write comes a second after the crash. */
    @Test
    void aStatementMustSucceedDuringAFaultThatSparesItsQuorum() {
        var scenario = parse(WRITES + """
              - { at: 9s, fault: crash, node: n4 }
              - { at: 9s, do: alter, table: t, node: n1 }
            """);

        var run = new RingRunner().run(scenario, 1, RunListener.SILENT);

        assertThat(run.reason()).isEmpty();
        assertThat(counts(run, "write").required())
                .isEqualTo(counts(run, "write").sent());
    }

    @Test
    void aSchemaChangeMustSucceedWithAMajorityButTruncateNeedsAllNodes() {
        var scenario = parse(WRITES + """
              - { at: 20s, fault: crash, node: n4 }
              - { at: 40s, do: alter, table: t, node: n1 }
              - { at: 50s, do: truncate, table: t, node: n1 }
              - { at: 60s, fault: partition, between: [n3, [n1, n2, n4]], for: 30s }
              - { at: 80s, do: create-index, table: t, node: n1 }
            """);

        var run = new RingRunner().run(scenario, 1, RunListener.SILENT);

        assertThat(run.reason()).isEmpty();
        assertThat(counts(run, "alter").required()).isOne();
        assertThat(counts(run, "truncate").required()).isZero();
        assertThat(counts(run, "create-index").required()).isZero();
    }

    @Test
    void aSlowNetworkDoesNotExcuseAStatementOnARingAtRest() {
        var scenario = parse(WRITES, "model.network.latency=1200ms");

        assertThat(new RingRunner().run(scenario, 1, RunListener.SILENT).invariants())
                .filteredOn(RunResult.InvariantRun::failsRun)
                .map(RunResult.InvariantRun::name)
                .contains(Check.REQUESTS_SUCCEED.title());
    }

    private static RequestCounts counts(RunResult run, String statement) {
        return run.clients().orElseThrow().requests().stream()
                .filter(counts -> counts.kind().equals(statement + " statement"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aKillKeepsTheWritesThatAPowerLossWouldLose() {
        var scenario = parse(RING + """
            workload: { clients: 1, rate: 10/s, mix: { writes: 100% }, keys: { count: 5 }, for: 5s, requests: 50 }
            timeline: [{ at: 6s, fault: kill, node: all, restart_after: 1s }]
            expect: [{ acknowledged_writes_lost: 0 }]
            """, "model.commitlog_sync=periodic");

        assertThat(new RingRunner().run(scenario, 1, RunListener.SILENT).reason())
                .isEmpty();
    }
}
