package io.ringsim.run;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.Limit;
import io.ringsim.history.PhaseRun;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.metric.Phase;
import io.ringsim.report.Browser;
import io.ringsim.report.CalibrationCaveat;
import io.ringsim.report.DataTable;
import io.ringsim.report.Json;
import io.ringsim.report.LoadTables;
import io.ringsim.report.RunFolder;
import io.ringsim.report.RunJson;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import io.ringsim.workload.RequestStats;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict on the traffic that tables declare. Each expected value is arithmetic, or comes from real requests. */
class DeclaredTrafficTest {

    private static final String LEAVE = "{ at: 10s, do: decommission, node: n4 }";

    /** A node serves 40,000 replica reads per second. Four nodes are 82.5 % busy, and three would be 110 % busy. */
    private static final String BUSY = "data_per_node: 10MiB, reads: 66k/s";

    private static final String LIGHT = "data_per_node: 10MiB, reads: 1k/s";

    private static final String PROBE_TABLE = "keyspaces.ks.tables.probe={ rows: 10, row: 10B }";

    private static RunResult run(String table, String steps, String... settings) {
        return run(RunListener.SILENT, table, steps, settings);
    }

    private static RunResult run(RunListener listener, String table, String steps, String... settings) {
        var text = """
    ringsim: 1
    ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1, tokens: even } } }
    keyspaces: { ks: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { t: { %s } } } }
    model: { disk: { read_size: 0B } }
    timeline: [%s]
    """.formatted(table, steps);
        var scenario = ScenarioReader.read(Source.of("traffic", text), Path.of("."), List.of(settings), new Problems());
        return new RingRunner().run(scenario, scenario.seed(), listener);
    }

    private static double metric(RunResult run, String column) {
        return requireNonNull(run.metrics().get(column), column);
    }

    private static PhaseRun phase(RunResult run, Phase phase) {
        return run.phases().stream()
                .filter(one -> one.phase() == phase)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRingThatIsTooSmallAfterwardsFailsWithItsCause() {
        var run = run(BUSY, LEAVE, "expect=[{ error_rate: 1% }]");

        assertThat(run.summary()).contains("after the change", "the CPU of n", "is overloaded");
        assertThat(phase(run, Phase.BEFORE).busiestResource().orElseThrow().peak())
                .isCloseTo(0.825, withinPercentage(1));
        assertThat(phase(run, Phase.AFTER).busiestResource().orElseThrow().mean())
                .isCloseTo(1.1, withinPercentage(3));
    }

    @Tag("full")
    @Test
    void aSlightOverloadIsFollowedUntilRequestsTimeOut() {
        var run = run(BUSY.replace("66k", "80.8k"), "", "expect=[{ error_rate: 1% }]");

        // At 101 %, the queue reaches the timeout after 500 s.
        assertThat(run.summary()).contains("is overloaded (demand 101.0%)");
        assertThat(run.clients().orElseThrow().summary()).contains("between 8m2");
    }

    @Tag("full")
    @Test
    void theAfterPhaseChangesNoDurationAndNoFinalDiskUse() {
        var steps = LEAVE + ", { after: previous, fault: kill, node: n1 }";
        var extended = run(LIGHT + ", writes: 1k/s", steps, "expect=[{ settles_within: 1m }]");
        var plain = run(LIGHT + ", writes: 1k/s", steps, "expect=[{ settles_within: 1m }]", "limits.after=0s");

        assertThat(extended.reason()).isEmpty();
        assertThat(extended.virtualTime()).isGreaterThan(plain.virtualTime().plusMinutes(1));
        plain.metrics().forEach((column, value) -> {
            if (column.matches(".*(?<!_per)_s") || column.contains(".end")) {
                assertThat(metric(extended, column)).as(column).isCloseTo(value, within(1e-3));
            }
        });
    }

    @Test
    void aRangeWithoutAQuorumFailsItsShareOfTheRequests() {
        var run = run(
                LIGHT, "{ at: 0s, fault: kill, node: [n1, n3] }", "ring.datacenters.dc1.nodes=8", "limits.after=20s");

        assertThat(metric(run, "clients.error_rate_percent")).isCloseTo(100.0 / 8, withinPercentage(0.1));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"1m", "2d"})
    void aShortOverloadIsMeasuredExactlyAtAnyTime(String time) {
        var run = run(
                BUSY,
                "{ at: " + time + ", fault: kill, node: n1, restart_after: 2m }",
                "expect=[{ availability: 99% }]");

        assertThat(metric(run, "cpu.peak_percent")).isCloseTo(110, withinPercentage(0.1));
        assertThat(metric(run, "cpu.saturated_s")).isCloseTo(120, withinPercentage(3));
        assertThat(run.summary()).contains("during the change");
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ at: 1s, fault: pause, node: n1, for: 10s }, { at: 30m, do: flush, node: n2 }",
                "{ at: 1s, fault: pause, node: n1, for: 10s }, { at: 2s, fault: delay, latency: 1ms, for: 30m }",
                "{ at: 1s, fault: kill, node: n1 }, { at: 10s, do: start, node: n1 }, { at: 30m, do: flush, node: n2 }"
            })
    void anUnrelatedStepDoesNotDiluteAnOutage(String steps) {
        var run = run(LIGHT + ", consistency: ALL", steps, "expect=[{ error_rate: 5% }, { availability: 95% }]");

        assertThat(phase(run, Phase.DURING).clients().errorRate()).isLessThan(0.05);
        assertThat(run.expectations())
                .filteredOn(RunResult.ExpectationRun::failsRun)
                .hasSize(2);
    }

    @Tag("full")
    @Test
    void aLongWaitDoesNotDiluteTheTimeAfterAStep() {
        var steps = "{ at: 1s, fault: crash, node: n1 }, { at: 1h, do: wait }";

        assertThat(run(LIGHT, steps, "model.speculative_retry=NONE", "expect=[{ error_rate: 1% }]")
                        .reason())
                .contains("from 1s to 2m");
    }

    @Test
    void aBoundThatNamesItsPeriodIgnoresThePhases() {
        assertThat(run(BUSY, LEAVE, "expect=[{ error_rate: 1%, before: decommission n4, workload: ks.t, type: read }]")
                        .reason())
                .isEmpty();
    }

    @Test
    void aPauseShorterThanTheTimeoutFailsNoRequest() {
        var run = run(
                LIGHT + ", consistency: ALL", "{ at: 1200ms, fault: pause, node: n1, for: 500ms }", "limits.after=1s");

        assertThat(metric(run, "clients.failed")).isZero();
    }

    @Test
    void declaredTrafficHasNoLatency() {
        var run = run(LIGHT, "{ at: 10s, do: wait }", "limits.after=0s");

        assertThat(run.metrics()).containsKey("clients.error_rate_percent");
        assertThat(run.metrics().keySet()).noneMatch(column -> column.endsWith("_ms"));
        assertThat(Json.compact(RunJson.document(run, /* hasRegressed= */ false)))
                .doesNotContain("\"p99\"");
        assertThat(CalibrationCaveat.of(run)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expect=[{ p99: 10ms }]",
                "expect=[{ mean_latency: 10ms }]",
                "expect=[{ metric: clients.type.read.max, max: 10ms }]",
                "timeline=[{ when: clients.p50 > 1ms, do: flush, node: n1 }]"
            })
    void aLatencyWithoutAWorkloadIsAnInputError(String setting) {
        assertThatThrownBy(() -> run(LIGHT, "", setting))
                .isInstanceOf(BadInputException.class)
                .hasMessageContainingAll("needs a workload", "cpu.peak");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expect=[{ p99: 10ms, workload: ks.t }]",
                "expect=[{ p99: 10ms, consistency: LOCAL_QUORUM }]",
                "timeline=[{ when: clients.workload.ks.t.p99 > 1ms, do: flush, node: n1 }]"
            })
    void aLatencyOfOnlyDeclaredTrafficIsAnInputError(String setting) {
        assertThatThrownBy(() -> run(LIGHT, "", PROBE_TABLE, "workload={ consistency: ONE }", setting))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("selects only declared traffic");
    }

    @Tag("full")
    @Test
    void aWorkloadQueuesBehindDeclaredTrafficAfterTheChange() {
        var run = run(BUSY, LEAVE, PROBE_TABLE, "workload={ rate: 2/s, for: 1s }", "expect=[{ p99: 1s }]");

        assertThat(phase(run, Phase.BEFORE).clients().p99().orElseThrow()).isLessThan(Duration.ofMillis(100));
        assertThat(phase(run, Phase.AFTER).clients().p99().orElseThrow()).isGreaterThan(Duration.ofSeconds(1));
        assertThat(run.outcome()).isEqualTo(Verdict.FAILED);
    }

    @Test
    void aLatencyBoundKeepsItsWorkloadRunningWithoutDeclaredTraffic() {
        var run = run(
                "rows: 10, row: 10B",
                LEAVE,
                "workloads={ bounded: { rate: 1/s, for: 1s }, other: { rate: 5/s, for: 1s } }",
                "expect=[{ p99: 50ms, workload: bounded }]");

        assertThat(phase(run, Phase.AFTER).clients().count()).isBetween(118L, 160L);
        assertThat(metric(run, "clients.workload.other.throughput_per_s")).isCloseTo(5, withinPercentage(5));
    }

    /** The four nodes together serve 80,000 reads per second. */
    @ParameterizedTest
    @CsvSource({"55k, false", "57k, true"})
    void aboveSeventyPercentTheFirstLineWarnsOfEarlierTimeouts(String rate, boolean warns) {
        var run = run(BUSY.replace("66k", rate), "{ at: 5s, do: wait }", "limits.after=0s");

        assertThat(run.outcome()).isEqualTo(Verdict.PASSED);
        assertThat(run.summary().contains("may time out sooner")).isEqualTo(warns);
    }

    /** Each read at ALL needs three of the four nodes, so a fault of one node's links fails 13 of 16. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        loss, rate: 100%, between: [n1, all]   | 0.8125
        delay, latency: 3s, between: [n1, all] | 0.8125
        loss, message: READ                    | 1
        delay, latency: 2s                     | 0
        loss, message: MUTATION, rate: 30%     | 0
        """)
    void certainTimeoutsAreCounted(String fault, double share) {
        var run = run(LIGHT + ", consistency: ALL", "{ at: 1s, fault: " + fault + ", for: 3s }", "limits.after=0s");

        assertThat(phase(run, Phase.DURING).clients().errorRate()).isCloseTo(share, within(0.001));
        assertThat(run.warnings()).extracting(Warning::kind).doesNotContain(WarningKind.UNCHECKED_ERRORS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timeline=[{ at: 1s, fault: loss, rate: 30%, for: 5s }]",
                "timeline=[{ at: 1s, fault: loss, message: READ, rate: 30%, for: 5s }]",
                "timeline=[{ at: 1s, fault: delay, message: READ, latency: 4999ms, for: 5s }]",
                "timeline=[{ at: 1s, fault: bandwidth, node: n1, rate: 500KiB/s, for: 5s }]",
                "model.network.loss=1%",
                "model.read_request_timeout=10ms"
            })
    void aBoundOnErrorsThatAreNotCountedIsNotChecked(String setting) {
        var run = run(
                LIGHT + ", row: 1KiB",
                "{ at: 5s, do: wait }",
                setting,
                "limits.after=0s",
                "expect=[{ failed_requests: 0 }, { availability: 99% }, { error_rate: { min: 1% } }]");

        assertThat(run.outcome()).as(run.summary()).isEqualTo(Verdict.UNDECIDED);
        assertThat(run.expectations()).allMatch(expectation -> expectation.status() == CheckResult.Status.SKIPPED);
        assertThat(run.warnings()).extracting(Warning::kind).contains(WarningKind.UNCHECKED_ERRORS);
        assertThat(run.metrics()).doesNotContainKey("clients.failed");
    }

    @Test
    void uncheckedRequestsAreNeitherSuccessesNorZeroErrors() {
        var run = run(LIGHT, "{ at: 1s, fault: loss, rate: 60%, for: 3s }", "limits.after=0s");
        var clients = run.clients().orElseThrow();

        assertThat(clients.total().unchecked()).isEqualTo(3000);
        assertThat(clients.total().succeeded()).isEqualTo(clients.total().count() - 3000);
        assertThat(phase(run, Phase.BEFORE).clients().unchecked()).isZero();
        var table = LoadTables.clients(clients.total(), clients.groups());
        assertThat(table.columns())
                .filteredOn(column -> column.text().apply(table.rows().get(0)).equals("not checked"))
                .map(DataTable.Column::heading)
                .containsExactly("Failed", "Error rate");
    }

    @Tag("full")
    @Test
    void theEventsAndTheChartDoNotCountUncheckedRequestsAsSuccesses(@TempDir Path out) throws Exception {
        RunResult run;
        try (var folder = RunFolder.open(out, "traffic", 42, "")) {
            run = run(folder, LIGHT, "{ at: 1s, fault: loss, rate: 60%, for: 3s }", "limits.after=5s");
            folder.finish(run);
        }

        // The recording is read from events.ndjson.
        var intervals = RunFolder.read(out.resolve("latest"))
                .recording()
                .clients()
                .get(0)
                .intervals();
        assertThat(intervals.get(0).unchecked()).isEqualTo(3000);
        assertThat(intervals.get(0).succeeded()).isEqualTo(2000);
        assertThat(intervals.stream()
                        .mapToLong(interval -> interval.succeeded())
                        .sum())
                .isEqualTo(run.clients().orElseThrow().total().succeeded());

        assumeTrue(Browser.find().isPresent(), "needs Chromium");
        try (var browser = Browser.start(Browser.find().orElseThrow(), out.resolve("profile"))) {
            browser.open(URI.create(out.resolve("traffic/42/report.html").toUri() + "#at=2"));
            assertThat(browser.evaluate("document.getElementById('client-charts').textContent")
                            .asText())
                    .containsPattern("succeeded\\W*400/s.*not checked\\W*600/s");
        }
    }

    @Test
    void theTimeAfterAFaultWithoutAnEndHasARemedy() {
        var run = run(
                LIGHT,
                "{ name: k, at: 1s, fault: kill, node: n1 }",
                "limits.after=5s",
                "expect=[{ error_rate: 1%, after: k }]");

        assertThat(run.reason()).contains("with during");
    }

    @Test
    void uncountedErrorsLeaveOtherPeriodsAndCertainFailuresDecided() {
        var run = run(
                LIGHT + ", consistency: ALL",
                "{ name: down, at: 2s, fault: kill, node: n1, restart_after: 5s }, { at: 3s, fault: loss, rate: 1%, for: 2s }",
                "limits.after=0s",
                "expect=[{ failed_requests: 0, before: down }, { failed_requests: 0 }, { error_rate: 99.9% }]");

        assertThat(run.expectations())
                .extracting(RunResult.ExpectationRun::status)
                .containsExactly(CheckResult.Status.PASSED, CheckResult.Status.FAILED, CheckResult.Status.SKIPPED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"loss, message: READ", "delay, latency: 3s", "hold, between: [n1, n2]"})
    void aFaultOfTheNetworkFailsDeclaredRequests(String fault) {
        var run = run(LIGHT + ", consistency: ALL", "{ at: 1s, fault: " + fault + ", for: 10s }", "limits.after=0s");

        assertThat(phase(run, Phase.DURING).clients().errorRate()).isGreaterThan(0.1);
        assertThat(run.warnings())
                .extracting(Warning::kind)
                .contains(WarningKind.FAILED_REQUESTS)
                .doesNotContain(WarningKind.UNMATCHED_FAULT);
    }

    @ParameterizedTest
    @CsvSource({"99p, 89, 89", "NONE, 89, 89", "ALWAYS, 30, 60", "ALWAYS, 89, 178"})
    void onlyTheRetriesOfAlwaysAreLoad(String policy, int rate, double percent) {
        var run = run(
                "data_per_node: 1MiB, consistency: ONE, reads: " + rate + "/s",
                "",
                "model={ cpu: { cores: 1, per_request: 40ms }, speculative_retry: " + policy + " }",
                "limits.after=15s");

        assertThat(metric(run, "cpu.peak_percent")).isCloseTo(percent, withinPercentage(1));
        assertThat(metric(run, "clients.failed") > 0).isEqualTo(percent > 100);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"model.disk.capacity={ n1: 1GiB }", "model.overrides=[{ node: n1, disk: { capacity: 1GiB } }]"})
    void theCapacityOfOneDiskDoesNotCheckTheOthers(String capacity) {
        var bound = "expect=[{ metric: disk_used.peak, max: 80%";

        assertThat(run("data: 1MiB", "", capacity, bound + ", node: n1 }]").reason())
                .isEmpty();
        assertThatThrownBy(() -> run("data: 1MiB", "", capacity, bound + " }]"))
                .hasMessageContaining("needs the capacity of the disk of n2");
    }

    @Test
    void shedWritesBecomeHints() {
        var run = run(
                "data_per_node: 10MiB, writes: 2k/s",
                "{ at: 30s, do: wait }",
                "ring.datacenters.dc1.nodes=3",
                "model.cpu={ cores: 1, per_request: 1ms }",
                "limits.after=0s");

        // Each queue is full after 10 s, and then sheds half of the writes.
        assertThat(metric(run, "pending_hints.end")).isCloseTo(20 * 1000, withinPercentage(10));
    }

    @Test
    void aPhaseWithFewRequestsOfAWorkloadIsNotChecked() {
        var run = run("rows: 10, row: 10B", LEAVE, "workload={ rate: 1/s }", "expect=[{ p99: 50ms }]");

        assertThat(run.expectations().get(0).detail()).contains("not checked before or during");
    }

    @Tag("full")
    @Test
    void aLongQuietTimeDoesNotHideTheErrorsOfAWorkload() {
        var run = run(
                "rows: 10, row: 10B",
                "{ at: 9m, fault: kill, node: n1, restart_after: 10s }",
                "workload={ rate: 1/s, consistency: ALL }",
                "expect=[{ error_rate: 5% }]");

        assertThat(metric(run, "clients.error_rate_percent")).isLessThan(5);
        assertThat(run.summary()).contains("during the change");
    }

    @Tag("full")
    @Test
    void aLongHealthyTimeDoesNotHideAnOverloadAtTheEnd() {
        assertThat(run(
                                "data_per_node: 10MiB, reads: ['hold(40k/s, 24h)', 'hold(160k/s, 1s)']",
                                "",
                                "expect=[{ error_rate: 5% }]")
                        .summary())
                .contains("100% at the end");
    }

    @Tag("full")
    @Test
    void declaredTrafficDoesNotHideTheErrorsOfAWorkload() {
        var run = run(
                LIGHT,
                "{ at: 1s, fault: kill, node: n1, restart_after: 10s }",
                "keyspaces.ks.tables.rows={ rows: 1, row: 1B }",
                "workload={ rate: 1/s, consistency: ALL }",
                "expect=[{ error_rate: 1% }]");

        assertThat(run.summary()).contains("in the workloads");
    }

    @Test
    void aDatacenterWithoutACoordinatorMissesItsBound() {
        var run = run(
                LIGHT,
                "{ at: 1s, fault: kill, node: all, restart_after: 5s }",
                "limits.after=0s",
                "expect=[{ failed_requests: 0, dc: dc1 }]");

        assertThat(run.expectations().get(0).failsRun()).isTrue();
    }

    @Test
    void aSweepForBugsIsNotExtended() {
        assertThat(run(LIGHT, "", "operations={ mix: [cleanup], from: 1s, until: 5s }")
                        .virtualTime())
                .isLessThan(Duration.ofMinutes(1));
    }

    @Test
    void theBytesOfACrashedReceiverCount() {
        var join = "{ at: 1s, do: bootstrap, node: n5, retry: 5s }";
        var table = "data_per_node: 1GiB, sstables: 1"; // so that no file is complete, and kept
        var plain = run(table, join);
        var crashed = run(table, join + ", { when: n5 has received 50%, fault: crash, node: n5, restart_after: 5s }");

        assertThat(metric(crashed, "streamed_bytes"))
                .isCloseTo(1.5 * metric(plain, "streamed_bytes"), withinPercentage(5))
                .isCloseTo(metric(crashed, "streamed_out_bytes"), withinPercentage(2));
    }

    @Test
    void aStallIsNotBlamedOnTheThrottle() {
        var run = run("data_per_node: 960MiB", LEAVE + ", { when: n4 has sent 40%, fault: pause, node: n4, for: 25s }");

        var limits = run.operations().get(0).limits();
        assertThat(limits).extracting(Limit::kind).containsExactly(Limit.Kind.THROTTLE, Limit.Kind.STALL);
        assertThat(limits.get(0).time().toMillis()).isCloseTo(1000 * 960 / 24, withinPercentage(5));
        assertThat(limits.get(1).time().toMillis()).isCloseTo(25_000, withinPercentage(5));
    }

    /** A ring whose nodes serve 25 replica requests per second, so that real requests can saturate it. */
    record SmallRing(String profile, int nodes, int tokens, String level, int writePercent, String fault) {

        RequestStats run(boolean isReal, double rate, String steps, String... more) {
            var table = String.format(
                    Locale.ROOT,
                    "data_per_node: 1MiB, reads: %.3f/s, writes: %.3f/s, consistency: %s",
                    rate * (100 - writePercent) / 100,
                    rate * writePercent / 100,
                    level);
            var settings = new ArrayList<>(List.of(
                    "profile=" + profile,
                    "ring.datacenters.dc1={ nodes: " + nodes + ", num_tokens: " + tokens
                            + (tokens == 1 ? ", tokens: even }" : " }"),
                    "model.cpu={ cores: 1, per_request: 40ms }",
                    "limits.after=0s"));
            settings.addAll(List.of(more));
            if (isReal) {
                settings.add(String.format(
                        Locale.ROOT,
                        "workload={ rate: %.3f/s, arrivals: poisson, routing: random, consistency: %s, mix: { writes: %d%%, deletes: 0%% }, keys: { count: 500 } }",
                        rate,
                        level,
                        writePercent));
            }
            return DeclaredTrafficTest.run(
                            isReal ? "rows: 1, row: 1B" : table.replaceAll("\\w+: 0.000/s, ", ""),
                            steps,
                            settings.toArray(String[]::new))
                    .clients()
                    .orElseThrow()
                    .total();
        }

        /** Speculative retries are off, because they let real reads time out below a utilization of 100 %. */
        boolean isSaturated(boolean isReal, double rate) {
            var requests = run(isReal, rate, "{ at: 100s, do: wait }", "model.speculative_retry=NONE");
            return requests.errorRate() > 0.01;
        }
    }

    static List<SmallRing> smallRings() {
        return List.of(
                new SmallRing("ringsim", 3, 1, "ALL", 0, "kill, node: n1, restart_after: 1m"),
                new SmallRing("5.0", 4, 16, "QUORUM", 100, "pause, node: n2, for: 30s"),
                new SmallRing("5.0", 6, 1, "QUORUM", 50, "kill, node: [n1, n2], restart_after: 1m"),
                new SmallRing(
                        "ringsim", 5, 16, "LOCAL_QUORUM", 20, "partition, between: [[n1, n2], [n3, n4, n5]], for: 1m"),
                new SmallRing("ringsim", 4, 1, "QUORUM", 100, "loss, message: MUTATION, for: 1m"),
                new SmallRing("5.0", 4, 1, "ONE", 0, "loss, message: READ, for: 1m"));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("smallRings")
    void theErrorRateIsThatOfRealRequests(SmallRing ring) {
        var steps = "{ at: 20s, fault: " + ring.fault + " }, { at: 100s, do: wait }";
        var real = ring.run(true, 8, steps);

        double rate = real.errorRate();
        double confidence99 = 2.58 * Math.sqrt(rate * (1 - rate) / real.count());
        assertThat(ring.run(false, 8, steps).errorRate()).isPositive().isCloseTo(rate, within(confidence99));
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("smallRings")
    void realRequestsSaturateTheRingAtTheSameRate(SmallRing ring) {
        double low = 10;
        double high = 200;
        while (high > 1.01 * low) {
            double rate = Math.sqrt(low * high);
            if (ring.isSaturated(false, rate)) {
                high = rate;
            } else {
                low = rate;
            }
        }

        assertThat(ring.isSaturated(true, 0.9 * low)).as("below %s/s", low).isFalse();
        assertThat(ring.isSaturated(true, 1.1 * low)).as("above %s/s", low).isTrue();
    }
}
