package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.check.expectation.ScenarioMetrics;
import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.Deviation;
import io.ringsim.history.Limit;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.metric.Metric;
import io.ringsim.report.Answer;
import io.ringsim.scenario.Scenario;
import io.ringsim.sim.SimulatedRing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The metrics of real runs, the expectations and conditions on them, and the answer that they give. */
class MetricsTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 }, dc2: { nodes: 0, num_tokens: 4 } } }
        keyspaces:
          app:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables: { events: { data_per_node: 600MiB } }
        """;
    private static final String ROWS = "keyspaces.app.tables={ probe: { rows: 10, row: 100B } }";
    private static final String EQUAL_LOADS =
            "keyspaces.app.tables.events={ data_per_node: { n1: 600MiB, n2: 600MiB, n3: 600MiB, n4: 600MiB }, sstables: 20 }";
    private static final String JOIN = "timeline=[{ name: join, at: 10s, do: bootstrap, node: n5 }]";

    private static Scenario read(String... settings) {
        return ScenarioReader.read(Source.of("metrics.yaml", RING), Path.of("."), List.of(settings), new Problems());
    }

    private static RunResult run(String... settings) {
        return new RingRunner().run(read(settings), 42, RunListener.SILENT);
    }

    private static RunResult passed(String... settings) {
        var result = run(settings);
        assertThat(result.reason()).isEmpty();
        return result;
    }

    private static double value(RunResult run, String column) {
        return Objects.requireNonNull(run.metrics().get(column), column);
    }

    private static String answer(RunResult run) {
        assertThat(Answer.of(run)).hasSizeLessThanOrEqualTo(10);
        return Answer.of(run).stream()
                .map(line -> line.label() + (line.isWarning() ? "! " : ": ") + line.text())
                .collect(Collectors.joining("\n"));
    }

    private static double seconds(Duration from, Duration until) {
        return until.minus(from).toNanos() / 1e9;
    }

    @Test
    void aScaleInThatFillsTheDisksFailsItsThresholdAndIsAWarning() {
        var result = run(
                EQUAL_LOADS,
                "model.disk.capacity=950MiB",
                "timeline=[{ name: shrink, at: 10s, do: decommission, node: n4 }]",
                "expect=[{ metric: disk_used.peak, max: 90% }, { metric: disk_used, max: 950MiB },"
                        + " { disk_used.peak: 75%, before: shrink }, { metric: disk_used.end, min: 90%, during: shrink }]");

        assertThat(result.expectations())
                .map(RunResult.ExpectationRun::passed)
                .containsExactly(false, true, true, true);
        var disk = result.fullestDisk().orElseThrow();
        long fullest = disk.end() + disk.compactionCopies();
        assertThat(value(result, "disk_used.peak_percent")).isCloseTo(100.0 * fullest / (950 << 20), within(0.01));
        assertThat(answer(result))
                .containsPattern(
                        "Fullest disk! n. at 9.*up from 63.2%.*: nearly full, because it received .*, and compaction");
    }

    @Test
    void theCopyOfACleanupCountsEvenIfNoSampleSeesIt() {
        var result = passed(
                "model={ compaction_throughput: unlimited, disk: { read: 100GiB/s, write: 100GiB/s } }",
                "timeline=[{ at: 10s, do: bootstrap, node: n5 }, { name: clean, after: previous, do: cleanup, node: all }]",
                "expect=[{ metric: disk_used.peak, min: 650MiB, during: clean }, { metric: disk_used.end, max: 600MiB }]");

        assertThat(value(result, "balance")).isBetween(1.0, 1.3);
    }

    @Tag("full")
    @Test
    void everyMetricOfARunCanBeAnExpectationAlsoInAStepAndInWindows() {
        var settings = new String[] {
            "keyspaces.app.tables={ probe: { rows: 10, row: 100B }, events: { data_per_node: 50MiB, writes: 100/s } }",
            "workload={ rate: 20/s, for: 15s }",
            JOIN
        };
        var result = passed(settings);
        var scenario = read(settings);
        assertThat(ScenarioMetrics.of(scenario))
                .containsAll(result.metricValues().keySet());
        assertThat(result.metricValues()).hasSameSizeAs(result.metrics());

        var entries = new StringBuilder();
        result.metricValues().forEach((metric, value) -> {
            entries.append("{ metric: " + metric.column() + ", min: 0 }, ");
            if (!metric.name().matches("clients\\.\\w+\\..+")) {
                entries.append("{ metric: " + metric.column() + ", min: 0, during: join, window: 2s }, ");
            }
        });
        var checked = passed(settings[0], settings[1], JOIN, "model.disk.capacity=2TiB", "expect=[" + entries + "]");

        assertThat(checked.expectations()).hasSizeGreaterThan(150);
        assertThat(checked.traceHash()).isEqualTo(result.traceHash());
    }

    @Tag("full")
    @Test
    void aWindowFindsAnOutageThatTheWholeRunHides() {
        var result = run(
                ROWS,
                "workload={ rate: 10/s, for: 2m, consistency: ALL }",
                "timeline=[{ at: 57s, fault: kill, node: n1, restart_after: 4s }]",
                "expect=[{ error_rate: 15%, window: 5m }, { error_rate: 15%, window: 10s }, { clients.throughput: 8/s },"
                        + " { clients.throughput: 8/s, window: 10s }]");

        assertThat(result.expectations())
                .map(RunResult.ExpectationRun::passed)
                .containsExactly(true, false, true, false);
        assertThat(result.expectations().get(1).decided().orElseThrow())
                .isBetween(Duration.ofSeconds(50), Duration.ofSeconds(62));
    }

    @Test
    void anExpectationOnAMetricThatTheRunLacksFailsAndSaysWhy() {
        var result = run(JOIN, ROWS, "expect=[{ decommission.duration: 1h }, { compaction_backlog.peak: 1GiB }]");

        assertThat(result.expectations()).allMatch(RunResult.ExpectationRun::failsRun);
        assertThat(result.expectations())
                .map(RunResult.ExpectationRun::detail)
                .satisfiesExactly(
                        detail -> assertThat(detail).contains("no decommission has completed"),
                        detail -> assertThat(detail).contains("only in size-only tables"));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            expect=[{ metric: disk_usd.peak, max: 80% }]          | did you mean disk_used.peak?
            expect=[{ disk_usage: 80% }]                          | did you mean disk_used.peak or disk_used.end or
            expect=[{ metric: duration, max: 1h }]                | bootstrap.duration
            expect=[{ metric: step.jion.duration, max: 1h }]      | did you mean step.join.duration?
            expect=[{ metric: disk_used.peak, max: 5m }]          | use a value such as 500GiB or 80%
            expect=[{ metric: disk_used.peak, min: 1B, max: 9% }] | cannot be compared with '1B' and '9%'
            expect=[{ under_replicated: 15s, window: 10s }]       | cannot exceed the length of its window
            expect=[{ cpu.peak: 1 }]                              | use a value such as 80%
            expect=[{ bootstrap.duration: 300 }]                  | use a value such as 5m
            expect=[{ metric: balance }]                          | neither min nor max
            expect=[{ metric: balance, min: 2, max: 1 }]          | max is less than min
            expect=[{ cpu.peak: 80%, node: n1 }]                  | cannot be limited to one node
            expect=[{ cpu.peak: 80%, type: read }]                | type selects client requests
            expect=[{ cpu.peak: 80%, window: 1ms }]               | at least 1s
            expect=[{ cpu.peak: 80%, balance: 2 }]                | separate expectations
            expect=[{ error_rate: 5% }]                           | has no clients
            timeline=[{ when: "cpu.peek > 80%", do: wait }]       | did you mean cpu.peak?
            timeline=[{ when: "cpu.peak > 80ms", do: wait }]      | use a value such as 80%
            timeline=[{ when: "cpu.peak = 80%", do: wait }]       | not a valid comparison
            timeline=[{ when: "cpu > 8% for 1m within 9s", do: wait }] | can never be true
            """)
    void anInvalidUseOfAMetricIsOneErrorWithARemedy(String setting, String error) {
        assertThatThrownBy(() -> read(JOIN, setting)).isInstanceOfSatisfying(BadInputException.class, bad -> {
            assertThat(bad.problems()).hasSize(1);
            assertThat(bad).hasMessageContaining(error);
        });
    }

    @Test
    void theShortFormsAreAliasesThatSurviveTheLockFile() {
        var timeline = "timeline=[{ when: 'clients.p99>1 s over 5s for 1m within 2m', do: wait }]";
        var aliases = read(
                ROWS,
                "workload={}",
                timeline,
                "expect=[{ p99: 50ms }, { availability: 99% }, { bytes_in: n1, max: 1GiB }, { skew: app, max: 1.5 }]");
        var named = read(
                ROWS,
                "workload={}",
                timeline,
                "expect=[{ metric: clients.p99, max: 50ms }, { metric: clients.availability, min: 99% },"
                        + " { metric: streamed, node: n1, max: 1GiB }, { metric: skew.app, max: 1.5 }]");

        assertThat(aliases).isEqualTo(named);
        var locked = Source.of("metrics.yaml", ScenarioWriter.write(aliases));
        assertThat(ScenarioReader.read(locked, Path.of("."), List.of(), new Problems()))
                .isEqualTo(aliases);
    }

    @Tag("full")
    @Test
    void aConditionWaitsUntilItHasBeenTrueForItsWholeTime() {
        var result = passed(ROWS, "workload={ rate: 10/s, for: 2m, consistency: ALL }", """
                timeline=[
                  { at: 10s, fault: slow-disk, node: n1, factor: 1000, for: 15s },
                  { at: 60s, fault: slow-disk, node: n1, factor: 1000 },
                  { name: react, when: "clients.p99 > 20ms for 30s", fault: heal }]""");

        assertThat(result.steps().get(2).started()).isBetween(Duration.ofSeconds(90), Duration.ofSeconds(101));
    }

    @Test
    void aConditionThatNeverHoldsFailsTheRunUnlessItHasATimeLimit() {
        var failed = run(EQUAL_LOADS, "timeline=[{ when: 'disk_used.end < 1MiB', do: decommission, count: 1 }]");
        var leftOut = passed("timeline=[{ when: 'disk_used.end < 1MiB within 0s', do: bootstrap, count: 2 },"
                + " { after: previous, when: 'disk_used.end > 1MiB within 0s', do: flush, node: n1 }]");

        assertThat(failed.reason()).contains("the closest value was 600 MiB");
        assertThat(leftOut.operations()).map(RunResult.OperationRun::operation).containsExactly("flush");
        assertThat(answer(leftOut)).contains("left out 2 x bootstrap, because 'disk_used.end < 1MiB within 0s'");
    }

    @Test
    void aRunContinuesWhileHintsDrainAndMeasuresTheTime() {
        var traffic = "keyspaces.app.tables.events={ data_per_node: 1GiB, writes: 1000/s, row: 924B }";
        var outage = "{ at: 10s, fault: kill, node: n1, restart_after: 10m }";
        var waited = passed(
                traffic, "timeline=[" + outage + ", { after: previous, when: 'pending_hints.end < 1', do: wait }]");
        var cutShort = passed(traffic, "timeline=[" + outage + "]");

        // n1 misses three quarters of the writes. Each hint is 1 KiB, and the throttle is 1 MiB/s.
        assertThat(value(waited, "pending_hints.drain_time_s")).isCloseTo(600 * 750 / 1024.0, within(40.0));
        assertThat(cutShort.metrics()).doesNotContainKey("pending_hints.drain_time_s");
        assertThat(answer(cutShort)).contains("left at the end");
    }

    @ParameterizedTest
    @CsvSource({"'do: replace, node: n5, dead: n3'", "'do: remove, node: n3'"})
    void aRangeIsUnderReplicatedUntilItsDeadReplicaHasASuccessor(String step) {
        var result = passed("timeline=[{ at: 10s, fault: crash, node: n3 }, { at: 1m, " + step + " }]");

        var end = result.operations().get(0).ended();
        var streamed = result.operations().get(0).sessions().stream()
                .map(RunResult.SessionRun::ended)
                .max(Duration::compareTo);
        var crash = Duration.ofSeconds(10);
        assertThat(value(result, "under_replicated_s"))
                .isBetween(seconds(crash, streamed.orElseThrow()), seconds(crash, end));
        assertThat(value(result, "missing_replicas.peak")).isOne();
        assertThat(answer(result)).contains("At risk: ", "(n3 down)");
    }

    @Test
    void newReplicasCountOnlyOnceTheyHaveTheirData() {
        var result = passed("profile=2.1", """
                timeline=[
                  { at: 10s, do: bootstrap, node: n5, dc: dc2, auto_bootstrap: false },
                  { after: previous, do: alter, node: n1, keyspace: app, dc: dc2, replication_factor: 1 },
                  { after: previous, do: rebuild, node: n5, keyspace: app, from: dc1 }]""");

        var alter = result.operations().get(1);
        var end = result.operations().get(2).ended();
        assertThat(value(result, "under_replicated_s"))
                .isBetween(seconds(alter.ended(), end), seconds(alter.started(), end));
        assertThat(answer(result))
                .contains("n5 without data", "between datacenters")
                .contains("(raise model.stream_throughput_outbound) and inter-DC stream throttle");
    }

    @Test
    void twoReplicasDownAtOnceAreAWarningAndANodeWithoutReplicasIsNoRisk() {
        var both = passed("timeline=[{ at: 1s, fault: pause, node: [n1, n2], for: 5s }]");
        var idle = passed("ring.datacenters.dc2.nodes=1", "timeline=[{ at: 1s, fault: pause, node: n5, for: 5s }]");

        assertThat(answer(both)).contains("At risk! 5s under-replicated", "lacked 2 replicas");
        assertThat(value(idle, "under_replicated_s")).isZero();
    }

    @Test
    void aNodeThatJoinsAnEmptyDatacenterBeforeItKnowsTheRingIsNoRisk() {
        var result = passed(
                "profile=\"5.0\"", "timeline=[{ at: 10s, do: bootstrap, count: 2, dc: dc2, auto_bootstrap: false }]");

        assertThat(value(result, "under_replicated_s")).isZero();
    }

    @Test
    void aRunThatEndsDuringAStepHasNoDurationForIt() {
        var result = run(JOIN, "limits.virtual=12s");

        assertThat(result.metrics())
                .containsKey("run_time_s")
                .doesNotContainKeys("step.join.duration_s", "operations.duration_s", "bootstrap.duration_s");
        assertThat(answer(result)).contains("Duration: at least 2s for bootstrap n5");
    }

    @Test
    void theDowntimeOfARestartIsTimeAtRisk() {
        var result = passed("timeline=[{ at: 1s, do: restart, node: n1, down: 2m }]");

        assertThat(value(result, "under_replicated_s")).isBetween(120.0, value(result, "restart.duration_s"));
    }

    @Test
    void allEmptyReplicasOfARangeAreMissing() {
        var result = passed(
                "profile=\"5.0\"",
                "keyspaces.app.replication.dc1=1",
                "timeline=[{ at: 1s, do: alter, node: n1, dc: dc1, replication_factor: 3 },"
                        + " { after: previous, do: repair, node: all, primary_range: true }]");

        assertThat(value(result, "missing_replicas.peak")).isEqualTo(2);
        assertThat(value(result, "missing_replicas.end")).isZero();
        assertThat(result.operations())
                .flatMap(RunResult.OperationRun::limits)
                .map(Limit::kind)
                .doesNotContain(Limit.Kind.SESSION_OVERHEAD);
    }

    @Test
    void aConditionIsEvaluatedAtTheEndOfItsTimeLimit() {
        var result = passed("timeline=[{ when: 'run_time > 3s within 5s', do: flush, node: n1 },"
                + " { when: 'disk_used > 1MiB for 15s within 15s', do: flush, node: n2 }]");

        assertThat(result.operations())
                .map(RunResult.OperationRun::started)
                .containsExactly(Duration.ofSeconds(5), Duration.ofSeconds(15));
    }

    @Test
    void aConditionSeesTheBytesOfOpenSessionsAndNoThroughputBeforeTheFirstWindow() {
        var result = passed(
                "keyspaces.app.tables.probe={ rows: 10, row: 100B }",
                "workload={ rate: 4/s }",
                "timeline=[{ at: 1s, do: decommission, node: n4 }, { when: 'streamed > 200MiB', do: wait },"
                        + " { when: 'clients.throughput < 1/s within 20s', do: flush, node: n1 }]");

        assertThat(result.steps()).map(RunResult.StepRun::label).containsExactly("decommission n4", "wait");
        assertThat(result.steps().get(1).started()).isLessThan(Duration.ofSeconds(21));
    }

    @Test
    void theFirstAndLastInstantsOfAStepAreNeitherBeforeNorAfterIt() {
        var result = run(
                "timeline=[{ name: join, at: 1s, do: bootstrap, node: n5 }, { name: out, at: 1m, fault: kill, node: n1 }]",
                "expect=[{ missing_replicas: 0, before: out }, { bootstrap.duration: 1h, after: join }]");

        assertThat(result.expectations()).map(RunResult.ExpectationRun::passed).containsExactly(true, false);
    }

    /** The second setting is the remedy that the limit names. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            THROTTLE       | stream_throughput_outbound: 5MiB/s           | stream_throughput_outbound: 10MiB/s
            REWRITING_CORE | stream_throughput_outbound: 1GiB/s           | stream_throughput_outbound: 1GiB/s, streaming_connections_per_host: 3
            DISK_WRITE     | disk: { write: 10MiB/s }                     | disk: { write: 20MiB/s }
            DISK_READ      | disk: { read: 2MiB/s }                       | disk: { read: 4MiB/s }
            NETWORK_IN     | network: { bandwidth: 80Mbit/s }             | network: { bandwidth: 160Mbit/s }
            LATENCY        | network: { latency: 400ms }                  | network: { latency: 200ms }
            """)
    void theNamedLimitOfABootstrapIsTheOneWhoseRemedyShortensIt(Limit.Kind kind, String model, String remedy) {
        var data = "keyspaces.app.tables.events.data_per_node=2GiB";
        var join = "timeline=[{ at: 1s, do: bootstrap, node: n5 }]";
        var limited = passed(data, join, "model={ stream_entire_sstables: false, " + model + " }");
        var raised = passed(data, join, "model={ stream_entire_sstables: false, " + remedy + " }");

        assertThat(limited.operations().get(0).limits().get(0).kind()).isEqualTo(kind);
        assertThat(value(raised, "bootstrap.duration_s")).isLessThan(0.8 * value(limited, "bootstrap.duration_s"));
    }

    @Test
    void waitsAndMaintenanceHaveTheirLimitsToo() {
        var result = passed("profile=\"4.1\"", "keyspaces.app.tables.events.data_per_node=100MiB", """
                timeline=[
                  { at: 1s, do: bootstrap, node: n5 },
                  { after: previous, do: cleanup, node: n1 },
                  { after: previous, do: repair, node: n1 },
                  { after: previous, do: restart, node: n1 }]""");

        assertThat(result.operations())
                .map(operation -> operation.limits().get(0).kind())
                .containsExactly(
                        Limit.Kind.JOIN_DELAYS,
                        Limit.Kind.COMPACTION_THROTTLE,
                        Limit.Kind.VALIDATION,
                        Limit.Kind.DOWNTIME);
        assertThat(answer(result))
                .contains("(lower model.ring_delay and model.gossip_settle_wait)", "raise model.compaction_throughput");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"STCS", "LCS"})
    void aRepairStreamsANewReplicaOnceFromEachOtherAndCompactionFreesTheDuplicates(String compaction) {
        var result = passed(
                "profile=\"5.0\"",
                "keyspaces.app.replication.dc1=2",
                "keyspaces.app.tables.events={ data_per_node: 30GiB, compaction: " + compaction + " }",
                """
                timeline=[
                  { at: 1s, do: alter, node: n1, keyspace: app, dc: dc1, replication_factor: 3 },
                  { after: previous, do: repair, node: all, primary_range: true }]""");

        double initial = 4 * 30.0 * (1 << 30);
        assertThat(value(result, "streamed_bytes")).isCloseTo(initial, withinPercentage(3));
        assertThat(result.nodes().stream().mapToLong(RunResult.NodeRun::load).sum() / initial)
                .isBetween(1.5, 1.8);
        assertThat(answer(result)).contains("throttle").doesNotContain("round trips");
    }

    @Test
    void theStepsThatARetryAddsSaySo() {
        var result = passed("profile=\"5.0\"", """
                timeline=[
                  { at: 10s, do: decommission, node: n4, retry: 1m },
                  { when: "n4 has sent 60%", fault: kill, node: n4, restart_after: 10s }]""");

        assertThat(result.deviations())
                .map(Deviation::label)
                .containsExactly("decommission n4", "repair n1", "repair n2", "repair n3");
        assertThat(answer(result))
                .contains(
                        "RingSim added 3 x repair, because a step with retry", "a later decommission on n4 completed");
    }

    @Tag("full")
    @Test
    void anOverloadThatOutlastsItsPeakNamesTheCompactionBacklog() {
        var result = passed(
                "keyspaces.app.tables.events={ data_per_node: 500GiB, reads: [\"hold(30k/s, 10m)\", \"hold(12k/s, 10m)\"], writes: 5k/s }",
                "model.disk={ read: 250MiB/s, write: 250MiB/s }",
                "timeline=[{ at: 1s, do: wait }]");

        assertThat(answer(result)).contains("Overload! ", "still under 17,000/s", "a compaction backlog of");
    }

    @Test
    void aJavaTestReadsTheSameMetrics() {
        try (var ring = SimulatedRing.ofNodes(3).replicationFactor(3).start()) {
            ring.runFor(Duration.ofSeconds(10));
            ring.inject("pause", "node: n1").lasting(Duration.ofSeconds(5));
            ring.runFor(Duration.ofSeconds(20));

            assertThat(ring.metric("under_replicated")).isEqualTo(5);
            assertThat(ring.metric("under_replicated", Duration.ofSeconds(10)).values())
                    .containsExactly(0.0, 5.0, 0.0);
            assertThat(ring.metrics().keySet()).map(Metric::column).contains("disk_used.peak_bytes");
            assertThatThrownBy(() -> ring.metric("bootsrap.duration"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("did you mean bootstrap.duration?");
            assertThatThrownBy(() -> ring.metric("bootstrap.duration"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("no bootstrap has completed");
        }
    }
}
