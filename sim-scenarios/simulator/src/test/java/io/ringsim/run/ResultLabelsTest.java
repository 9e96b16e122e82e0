package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.Limit;
import io.ringsim.history.OperationFacts.Disk;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.operation.Operation;
import io.ringsim.report.PhaseTable;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each result of a run means what its label says, and a default that decides the verdict is named. */
@Tag("full")
class ResultLabelsTest {
    private static final String RING = """
        ringsim: 1
        profile: "5.0"
        ring: { datacenters: { dc1: { racks: [a, b, c], nodes: 6, num_tokens: 4 } } }
        keyspaces:
          app:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables: { events: { data_per_node: 6GiB } }
        model: { stream_throughput_outbound: unlimited, entire_sstable_stream_throughput_outbound: unlimited }
        timeline: [{ name: change, at: 10s, do: decommission, node: n6 }]
        """;
    private static final String TABLE = "keyspaces.app.tables.events";
    private static final String JOIN_AND_CLEANUP =
            "timeline=[{ at: 10s, do: bootstrap, count: 3 }, { after: previous, do: cleanup, node: all }]";

    private static RunResult run(String... settings) {
        var scenario =
                ScenarioReader.read(Source.of("labels.yaml", RING), Path.of("."), List.of(settings), new Problems());
        return new RingRunner().run(scenario, 42, RunListener.SILENT);
    }

    private static long peakOfPhase(RunResult run, int index) {
        return run.phases().get(index).fullestDisk().orElseThrow().bytes();
    }

    private static String namedDefaults(RunResult run) {
        return run.warnings().stream()
                .filter(warning -> warning.kind() == WarningKind.DEFAULT_HARDWARE)
                .map(Warning::message)
                .collect(Collectors.joining());
    }

    @Test
    void aBoundOnUtilizationNamesTheDefaultsThatLetItPass() {
        var run = run("expect=[{ cpu.peak: 100% }]", "model.cpu.cores=8");

        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(namedDefaults(run)).contains("model.cpu.per_request").doesNotContain("model.cpu.cores");
    }

    @Test
    void aDiskWithoutASizeNeverFills() {
        var run = run(TABLE + ".data_per_node=1500GiB");

        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(run.fullestDisk().orElseThrow().capacity()).isEmpty();
        assertThat(run.fullestDisk().orElseThrow().peak()).isGreaterThan(2L << 40);
        assertThat(run.metrics()).containsKey("disk_used.peak_bytes").doesNotContainKey("disk_used.peak_percent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ data_per_node: 1GiB }", "{ rows: 200, row: 100B }"})
    void theFaultDiskFullFillsADiskWithoutASizeUntilItEnds(String table) {
        var timeline = "timeline=[{ at: 1s, fault: disk-full, node: n3, for: %s },"
                + " { at: 10s, do: decommission, node: n6 }]";

        var failed = run(TABLE + "=" + table, timeline.formatted("10m"));
        assertThat(failed.failedOperation().orElseThrow().failure().cause()).isEqualTo(Operation.Cause.DISK_FULL);
        assertThat(failed.remedy().orElseThrow()).doesNotContain("capacity");
        assertThat(run(TABLE + "=" + table, timeline.formatted("5s")).outcome()).isEqualTo(RunResult.Verdict.PASSED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expect=[{ metric: disk_used.peak, max: 90% }]",
                "timeline=[{ when: disk_used.peak > 50%, do: decommission, node: n6 }]"
            })
    void aPercentageOfADiskWithoutASizeIsAnInputError(String setting) {
        assertThatThrownBy(() -> run(setting)).hasMessageContaining("model.disk.capacity");
    }

    @ParameterizedTest
    @CsvSource({
        "STCS, sstables: 8",
        "TWCS, sstables: [6GiB]",
        "TWCS, max_sstable_size: 50MiB",
        "LCS, max_sstable_size: 160MiB",
        "UCS, max_sstable_size: 1GiB"
    })
    void theRangeContainsThePeaksOfOtherSSTableSizesAndStartsAtTheInitialUse(String strategy, String sizes) {
        var table = TABLE + "={ data_per_node: 6GiB, compaction: " + strategy;
        var run = run(JOIN_AND_CLEANUP, table + " }");
        var disk = run.fullestDisk().orElseThrow();
        var other = run(JOIN_AND_CLEANUP, table + ", " + sizes + " }");

        assertThat(disk.range()).hasSize(2);
        long low = disk.range().get(0).bytes();
        long high = disk.range().get(1).bytes();
        assertThat(low).isGreaterThanOrEqualTo(peakOfPhase(run, 0));
        assertThat(disk.peak()).isBetween(low, high);
        // The size of each SSTable is rounded to whole bytes.
        assertThat(other.fullestDisk().orElseThrow().peak()).isBetween(low, high + 100);
    }

    @Test
    void theRangeStartsAtTheFullestInitialDiskEvenIfThatDiskDoesNotChange() {
        var run = run("timeline=[{ at: 10s, do: bootstrap, count: 1 }]");

        assertThat(run.fullestDisk().orElseThrow().range())
                .map(Disk::bytes)
                .first()
                .isEqualTo(peakOfPhase(run, 0));
    }

    @Test
    void aRangeAboveTheCapacityContainsThePeakAndIsSpaceThatIsNeeded() {
        var run = run(JOIN_AND_CLEANUP, "model.disk.capacity=7GiB");
        var disk = run.fullestDisk().orElseThrow();

        assertThat(disk.peak())
                .isBetween(disk.range().get(0).bytes(), disk.range().get(1).bytes());
        assertThat(PhaseTable.of(run).rows().get(0).note()).contains("needed");
        assertThat(run.warnings()).map(Warning::remedy).noneMatch(remedy -> remedy.contains("nodes"));
    }

    @Test
    void theCompactionsAfterAChangeAreNotUnderDuring() {
        var run = run(TABLE + ".data_per_node=1500GiB");
        var disk = run.fullestDisk().orElseThrow();

        assertThat(peakOfPhase(run, 1)).isLessThan(disk.peak());
        assertThat(peakOfPhase(run, 2)).isEqualTo(disk.peak());
        assertThat(disk.fullestAtEnd().orElseThrow().bytes()).isLessThan(disk.peak());
    }

    @Test
    void theCopyOfTheLastCleanupIsNotUnderAfter() {
        var run = run("timeline=[{ at: 10s, do: bootstrap, node: n7, rack: a }, { after: previous, do: cleanup,"
                + " node: n1 }]");

        assertThat(peakOfPhase(run, 1))
                .isEqualTo(run.fullestDisk().orElseThrow().peak());
        assertThat(peakOfPhase(run, 2)).isLessThan(peakOfPhase(run, 1));
    }

    @Test
    void streamsAndCompactionsAloneKeepADiskBusyAtMostAllOfTheTime() {
        var run = run(
                "ring.datacenters.dc1={ racks: [a, b, c], nodes: 90, num_tokens: 16 }",
                "membership=cluster",
                "model={}",
                TABLE + ".data_per_node=500GiB",
                "timeline=[{ at: 1m, do: bootstrap, count: 1 }]");

        assertThat(run.metrics().get("disk_busy.peak_percent")).isBetween(99.0, 100.0);
        var limit = run.operations().get(0).limits().get(0);
        assertThat(limit.kind()).isEqualTo(Limit.Kind.DISK_WRITE);
        assertThat(limit.setting()).isEmpty();
    }

    @Test
    void anOverloadNamesTheDefaultsAndNotTheKeysThatAreSet() {
        var traffic = TABLE + ".reads=200000/s";
        var bound = "expect=[{ metric: clients.error_rate, max: 1% }]";
        var run = run(traffic, bound, "model.cpu.cores=8");

        assertThat(run.reason()).contains("model.disk.iops", "model.cpu.per_request");
        assertThat(namedDefaults(run)).doesNotContain("model.cpu.cores");
        var table = PhaseTable.of(run);
        assertThat(table.rows())
                .filteredOn(row -> row.label().startsWith("Busiest"))
                .isNotEmpty()
                .allMatch(row ->
                        row.value().apply(run.phases().get(0)).orElseThrow().equals("100.0%"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expect=[{ operation: decommission n6, outcome: completed, within: 10m }]",
                "expect=[{ node: n6, state: LEFT, within: 10m }]",
                "expect=[{ metric: decommission.duration, max: 10m }]",
                "expect=[{ metric: step.change.duration, max: 10m }]",
                "expect=[{ metric: disk_busy.peak, max: 50% }]",
                "limits.virtual=10m"
            })
    void aBoundThatADefaultRateDecidesNamesItsKeyUnlessTheKeyIsSet(String bound) {
        var data = TABLE + ".data_per_node=500GiB";

        assertThat(namedDefaults(run(data, bound))).contains("model.disk.write");
        var withKey = run(data, bound, "model.overrides=[{ node: all, disk: { write: 300MiB/s } }]");
        assertThat(withKey.outcome()).isNotEqualTo(RunResult.Verdict.PASSED);
        assertThat(namedDefaults(withKey)).doesNotContain("model.disk.write");
    }

    @Test
    void aBoundThatAThrottleDecidesNamesNoHardware() {
        var run = run("model={}", "expect=[{ metric: decommission.duration, max: 1m }]");

        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.FAILED);
        assertThat(namedDefaults(run)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"5.0, UCS, 200MiB", "4.1, LCS, 40MiB"}) // In 5.0, the LCS files of a decommission keep their levels.
    void aSmallLargestSSTableShrinksTheShards(String version, String strategy, String size) {
        var profile = "profile=" + version;
        var table = TABLE + "={ data_per_node: 20GiB, compaction: " + strategy;
        var scaleIn = "timeline=[{ at: 10s, do: decommission, node: dc1, count: 3 }]";
        long byDefault = peakOfPhase(run(profile, scaleIn, table + " }"), 1);
        long withShardSize = peakOfPhase(run(profile, scaleIn, table + ", sstable_size: " + size + " }"), 1);

        assertThat(peakOfPhase(run(profile, scaleIn, table + ", max_sstable_size: " + size + " }"), 1))
                .isEqualTo(withShardSize)
                .isLessThan(byDefault - (1L << 30));
    }

    @Test
    void aJoinWithoutStreamingIsLimitedByTheWaitForGossip() {
        var run = run("timeline=[{ at: 10s, do: bootstrap, node: n7, auto_bootstrap: false }]");

        assertThat(run.operations().get(0).limits()).map(Limit::kind).containsExactly(Limit.Kind.JOIN_DELAYS);
    }

    @Test
    void anOverloadByWritesMentionsNoReadsAndNoNanoseconds() {
        var run = run(
                TABLE + ".writes=70k/s",
                "timeline=[{ at: 20s, do: wait }]",
                "model={ compaction_throughput: 1GiB/s }",
                "limits.after=0s");

        assertThat(run.warnings()).map(Warning::kind).contains(WarningKind.OVERLOAD, WarningKind.HIGH_UTILIZATION);
        assertThat(run.warnings()).map(Warning::message).noneMatch(text -> text.matches(".*(each read|at 1ns).*"));
    }

    @Test
    void theFinalDiskUseIsANoteAndABoundOnUtilizationHasATitle() {
        var run = run("expect=[{ metric: disk_busy.peak, max: 70% }]");

        assertThat(PhaseTable.of(run).rows())
                .filteredOn(row -> row.note().endsWith("at the end"))
                .map(PhaseTable.Row::label)
                .containsExactly("Fullest disk");
        assertThat(run.bounds().get(0).title()).startsWith("peak disk utilization");
    }
}
