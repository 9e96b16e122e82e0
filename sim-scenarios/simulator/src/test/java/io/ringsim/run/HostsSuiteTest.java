package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.explain.HistoryRecorder;
import io.ringsim.explain.KeyHistory;
import io.ringsim.file.ScenarioLock;
import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.fixtures.Golden;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RunningRing;
import io.ringsim.runtime.TestTier;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.fault.Faults;
import io.ringsim.sweep.Shrinker;
import io.ringsim.sweep.TrialExecutor;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs scenarios on whole hosts. Select the seeds of the sweep with {@code -Dringsim.seeds=1000..2000}. */
@Tag("agent")
@Tag("full")
class HostsSuiteTest {
    private static final Path SUITES =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/resources/suites");

    private static Scenario suite(String name, String... overrides) {
        return ScenarioReader.read(
                Source.read(SUITES.resolve(name + ".yaml")), SUITES, List.of(overrides), new Problems());
    }

    private static Scenario parse(String text) {
        return ScenarioReader.read(Source.of("test.yaml", text), SUITES, List.of(), new Problems());
    }

    private static RunResult run(Scenario scenario, long seed) {
        return new RingRunner().run(scenario, seed, RunListener.SILENT);
    }

    private static RunResult.InvariantRun check(RunResult run, Check check) {
        return run.invariants().stream()
                .filter(any -> any.name().equals(check.title()))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alter-on-the-minority-side | SCHEMA_CHANGES_SURVIVE
            concurrent-alters          | SCHEMA_CHANGES_SURVIVE
            removal-is-forgotten         | MEMBERSHIP_MATCHES_OPERATIONS
            removal-after-a-full-restart | MEMBERSHIP_MATCHES_OPERATIONS
            departure-is-not-recorded    | MEMBERSHIP_MATCHES_OPERATIONS
            hints-of-a-dropped-table     | READS_ARE_CONSISTENT
            drop-on-full-disks           | FULL_DISKS_STORE_METADATA
            wrong-directories            | DIRECTORIES_ARE_CHECKED
            ready-before-formed          | READS_ARE_CONSISTENT
            undeliverable-hint           | WRITES_REACH_REPLICAS
            first-seed-loses-its-disk    | HOSTS_FORM_ONE_RING
            wrong-clock                  | MEMBERSHIP_MATCHES_OPERATIONS
            leaving-host-stops           | REQUESTS_SUCCEED
            return-after-a-power-loss    | REQUESTS_SUCCEED
            dc-partition                 | REQUESTS_SUCCEED
            changes-during-a-partition   | HEALTHY_NODES_ARE_KEPT
            """)
    void aFixedDefectPassesItsCheck(String name, Check check) {
        var run = run(suite("host-regressions/" + name), 42);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(check(run, check).status()).isEqualTo(CheckResult.Status.PASSED);
    }

    /** Until a member sees the restarted host as Up, Akka's death watch reports that host's actors as terminated. */
    @Test
    void aRestartedHostReachesItsPeersAsSoonAsItServesClients() {
        var run = run(parse("""
            ringsim: 1
            membership: akka-cluster
            ring: { datacenters: { dc1: { nodes: 6, num_tokens: 2 } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 10, row: 100B } } }
            workload: { clients: 8, rate: 40/s, keys: { count: 10 }, consistency: QUORUM, mix: { writes: 100% }, for: 20s }
            timeline:
              - { at: 1s, do: restart, node: n2, down: 5s }
            expect:
              - { failed_requests: 0 }
            """), 42);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    @Test
    void aChangeOfReplicationStreamsAKeyspaceThatHasOnlySizes() {
        var run = run(parse("""
            ringsim: 1
            membership: akka-cluster
            ring: { datacenters: { dc1: { nodes: 2, num_tokens: 2 } } }
            keyspaces:
              archive: { replication: { class: NetworkTopologyStrategy, dc1: 1 }, tables: { events: { data_per_node: 10MiB } } }
            timeline:
              - { at: 1s, do: alter, node: n1, dc: dc1, replication_factor: 2 }
            expect:
              - { metric: streamed, min: 19MiB, max: 21MiB }
            """), 42);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    /** A retry that reached the restarting member would never end. */
    @Test
    void aBootstrapThatItsHostHasCompletedIsNotRetriedWhileTheHostRestarts() {
        var run = run(parse("""
            ringsim: 1
            membership: akka-cluster
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
            keyspaces:
              shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { orders: { rows: 10, row: 10B } } }
            timeline:
              - { at: 10s, do: bootstrap, node: n4, retry: 1m }
              - { when: "n4 is JOINING", fault: kill, node: n4, restart_after: 1s }
              - { at: 55s, do: cleanup, node: n4 }
              - { at: 1m, fault: kill, node: n4, restart_after: 5s }
              - { at: 1m, fault: partition, between: [n4, [n1, n2, n3]], for: 40s }
            """), 42);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(run.operations())
                .filteredOn(operation -> operation.operation().equals("bootstrap"))
                .extracting(RunResult.OperationRun::outcome)
                .containsExactly(Expectation.Outcome.FAILED, Expectation.Outcome.COMPLETED);
    }

    /** The power fails while the host waits for its peers, before it has replayed the commit log. */
    @Test
    void aPowerLossSoonAfterTheRestartOfAKilledHostLosesNoOldWrites() {
        var run = run(parse("""
            ringsim: 1
            membership: akka-cluster
            ring:
              founding: true
              datacenters: { dc1: { nodes: 3, racks: [r1, r2, r3], num_tokens: 4 } }
            keyspaces:
              shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { orders: { rows: 10, row: 10B } } }
            model: { commitlog_sync: periodic(10s) }
            workload: { transport: cql, clients: 2, rate: 8/s, for: 1m30s }
            timeline:
              - { at: 29s, fault: kill, node: n1, restart_after: 20s }
              - { at: 29s, fault: kill, node: [n2, n3], restart_after: 30s }
              - { at: 50s, fault: crash, node: n1, restart_after: 1s }
            """), 42);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"replacement-misses-writes", "removal-misses-writes"})
    void quorumReadsNeedNoRepairAfterTheLossOfAHost(String name) {
        var run = run(suite("host-regressions/" + name), 42);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(check(run, Check.READS_ARE_CONSISTENT).examined()).isPositive();
        assertThat(check(run, Check.READS_ARE_CONSISTENT).tolerated()).isEmpty();
        assertThat(run.operations())
                .extracting(RunResult.OperationRun::operation)
                .doesNotContain("repair");
    }

    static LongStream seeds() {
        return TestTier.seedStream(2);
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("seeds")
    void hostsSurviveRandomFaultsOperationsAndSchemaChanges(long seed) {
        var scenario = suite("hosts");

        var run = run(scenario, seed);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(check(run, Check.READS_ARE_CONSISTENT).examined()).isPositive();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theChaosSuiteRunsOnWholeHosts(long seed) {
        var run = run(suite("chaos", "membership=akka-cluster"), seed);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    @Test
    void aRingThatReplacesAHostPassesItsChecksAndReplaysFromItsLockFile() {
        var scenario = parse("""
            ringsim: 1
            membership: akka-cluster
            ring:
              founding: true
              datacenters: { dc1: { nodes: 3, racks: [r1, r2, r3], num_tokens: 2 } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 5, row: 9B } } }
            model: { ring_delay: 2s }
            workload: { transport: cql, clients: 1, rate: 3/s, mix: { writes: 50%, deletes: 20%, batches: 20%, scans: 50%, adds: 50%, queues: 50%, statements: 50% }, keys: { count: 4 } }
            timeline:
              - { at: 8s, do: create, table: app.t, node: n1, retry: 1s }
              - { after: previous, do: write, table: app.t, node: n2, rows: 3 }
              - { after: previous, do: alter, table: app.t, node: n3 }
              - { at: 12s, fault: lose-disk, node: n2 }
              - { at: 20s, do: replace, dead: n2, retry: 2s }
            expect: [{ failed_requests: 0, workload: timeline }]
            """);

        var run = run(scenario, 1);
        var replay = run(parse(ScenarioLock.text(scenario, 1)), 1);

        assertThat(run.reason()).isEmpty();
        assertThat(List.of(
                        Check.READS_ARE_CONSISTENT,
                        Check.CONDITIONAL_WRITES_ARE_LINEARIZABLE,
                        Check.INDEXES_ARE_COMPLETE,
                        Check.WRITES_ARE_DURABLE,
                        Check.SCHEMA_CHANGES_SURVIVE,
                        Check.SCHEMAS_AGREE,
                        Check.HOSTS_FORM_ONE_RING,
                        Check.HOSTS_ARE_READY))
                .allMatch(check -> check(run, check).status() == CheckResult.Status.PASSED);
        assertThat(replay.traceHash()).isEqualTo(run.traceHash());
    }

    /** An inspection must not discard the commit log, and a snapshot must not be retried for ever. */
    @Test
    void inspectingStoppedNodesLosesNoRowsAndAnExistingSnapshotEndsItsRetries() {
        var scenario = parse("""
            ringsim: 1
            membership: akka-cluster
            ring:
              founding: true
              datacenters: { dc1: { nodes: 3, racks: [r1, r2, r3], num_tokens: 2 } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 5, row: 9B } } }
            timeline:
              - { at: 8s, do: snapshot, node: n1, tag: twice, retry: 1s }
              - { at: 10s, do: snapshot, node: n1, tag: twice, retry: 1s }
              - { at: 12s, do: create, table: app.t, node: n1, retry: 1s }
              - { after: previous, do: write, table: app.t, node: n2, rows: 3 }
              - { at: 25s, fault: kill, node: [n1, n2, n3], restart_after: 2s }
              - { at: 50s, do: read, table: app.t, node: n3 }
            expect: [{ failed_requests: 0, workload: timeline }, { settles_within: 1m }]
            """);
        var inspector = new RunListener() {
            @Override
            public void onEvent(RunEvent event) {}

            @Override
            public void onRing(RingInspector ring) {
                ((RunningRing) ring)
                        .simulation()
                        .events()
                        .schedule(
                                Duration.ofSeconds(26).toNanos(),
                                () -> ring.nodes().forEach(node -> node.disk().bytes()));
            }
        };

        assertThat(new RingRunner().run(scenario, 1, inspector).reason()).isEmpty();
    }

    /** The shutdown must not wait for a stream that is blocked reading from a peer without power. */
    @Test
    void aHostShutsDownWhileItsStreamSourceIsSilent() {
        var scenario = parse("""
            ringsim: 1
            membership: akka-cluster
            ring:
              founding: true
              datacenters: { dc1: { nodes: 3, racks: [r1, r2, r3], num_tokens: 2 } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 100, row: 100B } } }
            model: { stream_throughput_outbound: 500B/s }
            timeline:
              - { at: 20s, do: rebuild, node: n1, retry: 1m }
              - { at: 23s, fault: crash, node: [n2, n3], restart_after: 10s }
              - { at: 24s, do: stop, node: n1, restart_after: 2s }
            expect: [{ settles_within: 3m }]
            """);

        assertThat(run(scenario, 1).reason()).isEmpty();
    }

    /** Bytes are conserved only in size-only tables. */
    @Test
    void everyFaultButDuplicateRunsOnWholeHostsAndSoDoesEveryCheck() {
        var faults = run(ScenarioReader.read(Golden.resource("scenarios/hosts/every-fault.yaml")), 1);
        var operations = run(ScenarioReader.read(Golden.resource("scenarios/hosts/every-operation.yaml")), 1);

        assertThat(faults.reason() + operations.reason()).isEmpty();
        assertThat(Faults.schemas().keySet())
                .filteredOn(kind -> faults.faults().stream()
                        .noneMatch(fault -> fault.fault().equals(kind) && fault.impact() != Impact.NONE))
                .as("the kinds without an impact")
                .containsExactlyInAnyOrder("duplicate", "start", "heal", "wrong-clock");
        assertThat(faults.faults())
                .noneMatch(fault -> fault.injection() == Fault.Injection.NO_MATCH
                        || fault.injection() == Fault.Injection.NO_TARGET);
        assertThat(Check.values())
                .filteredOn(check -> check(faults, check).examined()
                                + check(operations, check).examined()
                        == 0)
                .isEmpty();
    }

    @Test
    void aBugPlantedInWholeHostsIsExplainedAndShrunk() {
        var runner = new RingRunner(parts -> new BuggySubsystems(Bug.LOSES_WRITES, parts));
        var scenario = parse("""
            ringsim: 1
            membership: akka-cluster
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 1, row: 9B } } }
            workload: { transport: cql, clients: 1, rate: 10/s, keys: { count: 1 }, for: 8s }
            timeline:
              - { at: 1s, fault: pause, node: n2, for: 1s }
              - { at: 3s, fault: slow-disk, node: n3, factor: 2, for: 1s }
            """);

        var run = runner.run(scenario, scenario.seed(), RunListener.SILENT);
        var recorder = new HistoryRecorder(run, "k0", "");
        var replay = runner.run(scenario, scenario.seed(), recorder);
        var shrunk = Shrinker.shrink(scenario, new TrialExecutor(() -> runner, 1, () -> false), progress -> {});

        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.FAILED);
        assertThat(replay.traceHash()).isEqualTo(run.traceHash());
        assertThat(recorder.history(replay).events())
                .filteredOn(event -> event.event() == KeyHistory.Kind.LOGGED)
                .map(event -> event.node().orElseThrow().value())
                .contains("n1", "n2", "n3");
        assertThat(recorder.history(replay).events())
                .filteredOn(event -> event.event() == KeyHistory.Kind.LOGGED)
                .allMatch(event -> event.detail().startsWith("write from")
                        || event.detail().startsWith("hint from"));
        assertThat(shrunk.orElseThrow().scenario().timeline()).isEmpty();
    }

    @Test
    void aSlowDiskAndAModelWorkInAFoundingRing() {
        var run = run(parse("""
            ringsim: 1
            membership: akka-cluster
            ring:
              founding: true
              datacenters: { dc1: { nodes: 3, racks: [r1, r2, r3], num_tokens: 4 } }
            keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
            model: { max_hint_window: 10s }
            timeline:
              - { at: 20s, do: create, table: t, node: n1 }
              - { at: 24s, fault: slow-disk, node: n2, factor: 10, for: 20s }
              - { at: 25s, do: write, table: t, node: n1, rows: 10 }
            """), 1);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    @Test
    void aHostThatNeverBecomesReadyFailsTheRun() {
        var runner = new RingRunner(parts -> new BuggySubsystems(Bug.NEVER_FORGIVES, parts));
        var scenario = parse("""
            ringsim: 1
            membership: akka-cluster
            ring:
              founding: true
              datacenters: { dc1: { nodes: 3, racks: [r1, r2, r3], num_tokens: 1 } }
            keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
            timeline: [{ at: 20s, fault: pause, node: n2, for: 8s }]
            expect: [{ violated: reachable peers are marked up }]
            """);

        var run = runner.run(scenario, 1, RunListener.SILENT);

        assertThat(check(run, Check.HOSTS_ARE_READY).status()).isEqualTo(CheckResult.Status.FAILED);
    }

    @Test
    void aRollingRestartOfHostsIsOneStepAndLosesNoRow() {
        var scenario = parse("""
                ringsim: 1
                membership: akka-cluster
                ring:
                  founding: true
                  nodes_per_host: 2
                  datacenters: { dc1: { nodes: 6, racks: [r1, r2, r3], num_tokens: 16 } }
                keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
                timeline:
                  - { at: 0s, do: create, table: t, node: n1, retry: 2s }
                  - { after: previous, wait: 5s, do: write, table: t, node: n1, rows: 5 }
                  - { after: previous, do: rolling-restart, node: [n1, n2, n3, n4], down: 5s }
                """);

        var run = run(scenario, 1);

        assertThat(parse(ScenarioWriter.write(scenario))).isEqualTo(scenario);
        assertThat(run.reason()).isEmpty();
        assertThat(run.steps()).extracting(RunResult.StepRun::label).endsWith("write", "rolling-restart n1 n2 n3 n4");
        assertThat(run.operations())
                .extracting(RunResult.OperationRun::started)
                .satisfies(starts ->
                        assertThat(starts.get(1)).isEqualTo(starts.get(0)).isLessThan(starts.get(2)));
    }

    @Test
    void aHostWithTwoNodesBootstrapsWithoutARestart() {
        var run = run(parse("""
            ringsim: 1
            membership: akka-cluster
            ring:
              founding: true
              nodes_per_host: 2
              datacenters: { dc1: { nodes: 6, racks: [r1, r2, r3, r4], num_tokens: 2 } }
            keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
            model: { ring_delay: 2s }
            timeline: [{ at: 15s, do: bootstrap, count: 2, rack: r4 }]
            """), 42);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(run.operations())
                .extracting(RunResult.OperationRun::operation)
                .containsExactly("bootstrap", "bootstrap");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ring-replace-by-new-name", "founding-replace-by-new-name"})
    void aHostWithANewNameReplacesADeadOne(String name) {
        var run = run(ScenarioReader.read(Golden.resource("scenarios/hosts/" + name + ".yaml")), 42);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(run.operations())
                .extracting(RunResult.OperationRun::operation)
                .containsExactly("replace");
    }

    /** Otherwise the first node would retry without end, and the second one would hang. */
    @ParameterizedTest
    @CsvSource({"n7, n8, REFUSED", "n3, n4, FAILED"})
    void theReplacementOfAHostWithAllReplicasEndsAtItsFirstRefusal(
            String first, String second, Expectation.Outcome outcome) {
        var run = run(replacement("r1", first, second, "[]"), 1);

        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.FAILED);
        assertThat(run.operations()).extracting(RunResult.OperationRun::outcome).containsExactly(outcome, outcome);
        var failure = check(run, Check.OPERATIONS_COMPLETE).findings().get(0).operation();
        assertThat(failure.orElseThrow().toString()).contains("replace", "has no source", first, "n4");
        assertThat(run.remedy()).isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            r1         | [{ documented_data_loss: true }, { operation: replace n7, outcome: refused }, { node: n3, state: NORMAL }]
            r1, r2, r3 | [{ documented_data_loss: true }, { node: n7, state: NORMAL }, { node: n8, state: NORMAL }]
            """)
    void aSweepStartsADeadHostAgainOnlyIfItHasAllReplicas(String racks, String expectations) {
        var run = run(replacement(racks, "n7", "n8", expectations), 1);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    /** A decommission makes the node pending, and no check may take it for a healthy replica. */
    @Test
    void aNodeThatReplacesItselfCountsAsDownEvenIfItIsPending() {
        var run = run(parse("""
            ringsim: 1
            membership: akka-cluster
            ring: { nodes_per_host: 2, datacenters: { dc1: { nodes: 6, racks: [r1], num_tokens: 4 } } }
            keyspaces:
              shop: { replication: { class: NetworkTopologyStrategy, dc1: 2 }, tables: { orders: { rows: 20, row: 9B } } }
            model: { ring_delay: 2s }
            workload: { transport: cql, clients: 1, rate: 2/s, for: 2m30s }
            timeline:
              - { at: 1s, fault: kill, node: n3 }
              - { at: 15s, do: replace, dead: n3, node: n3 }
              - { at: 15s, do: replace, dead: n4, node: n4 }
              - { at: 40s, do: decommission, node: n5 }
            expect:
              - { operation: replace n3, outcome: failed }
              - { operation: replace n4, outcome: failed }
              - { operation: decommission n5, outcome: failed }
              - { documented_data_loss: true }
            """), 1);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    /**
     * If the operator stopped the whole host, its member would block the replacement. No check may take the node for
     * running while the cancellation of its join restarts it.
     */
    @Test
    void aHalfJoinedHostKeepsRunningWhileADeadHostIsReplaced() {
        var run = run(parse("""
            ringsim: 1
            membership: akka-cluster
            ring: { nodes_per_host: 2, datacenters: { dc1: { nodes: 6, racks: [r1, r2, r3], num_tokens: 4 } } }
            keyspaces:
              shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { orders: { rows: 20, row: 9B } } }
            model: { ring_delay: 2s }
            timeline:
              - { at: 1s, do: bootstrap, node: n7, rack: r2, retry: 10s }
              - { at: 1s, do: bootstrap, node: n8, rack: r2, retry: 10s }
              - { when: "n7 is NORMAL", fault: kill, node: n3 }
              - { at: 70s, do: replace, dead: n3, node: n9, retry: 10s }
              - { at: 70s, do: replace, dead: n4, node: n10, retry: 10s }
            expect: [{ operation: bootstrap n8, outcome: failed }, { node: n8, state: NORMAL }, { node: n10, state: NORMAL }]
            """), 1);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(run.faults()).extracting(fault -> fault.fault()).containsOnly("kill");
    }

    private static Scenario replacement(String racks, String first, String second, String expectations) {
        return parse("""
            ringsim: 1
            membership: akka-cluster
            ring: { nodes_per_host: 2, datacenters: { dc1: { nodes: 6, racks: [%s], num_tokens: 4 } } }
            keyspaces:
              shop: { replication: { class: NetworkTopologyStrategy, dc1: 2 }, tables: { orders: { rows: 20, row: 9B } } }
            model: { ring_delay: 2s }
            timeline:
              - { at: 1s, fault: kill, node: n3 }
              - { at: 15s, do: replace, dead: n3, node: %s, retry: 10s }
              - { at: 15s, do: replace, dead: n4, node: %s, retry: 10s }
            expect: %s
            """.formatted(racks, first, second, expectations));
    }

    @Test
    void eachNodeOfANewHostReplacesItsOwnDeadNode() {
        var scenario = parse("""
            ringsim: 1
            membership: akka-cluster
            ring: { nodes_per_host: 2, datacenters: { dc1: { nodes: 6, racks: [r1, r2, r3], num_tokens: 2 } } }
            keyspaces:
              shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { orders: { rows: 20, row: 9B } } }
            model: { ring_delay: 2s }
            timeline:
              - { at: 1s, fault: kill, node: n3 }
              - { at: 15s, do: replace, dead: n3, node: n7 }
              - { at: 15s, do: replace, dead: n4, node: n8 }
            expect: [{ node: n7, state: NORMAL }, { node: n8, state: NORMAL }]
            """);

        var run = run(scenario, 1);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(run(parse(ScenarioLock.text(scenario, 1)), 1).traceHash()).isEqualTo(run.traceHash());
    }
}
