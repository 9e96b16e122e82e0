package io.ringsim.run;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.Limit;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The effects of the data of size-only tables. Each expected value is arithmetic on the scenario. */
class SizedTablesTest {
    private static final double MIB = 1 << 20;
    private static final double GIB = 1 << 30;

    /** A table that grows by 1 MiB per second, and is hardly compacted. */
    private static final String GROWING = "data_per_node: 3GiB, writes: 1024/s, compaction: TWCS";

    private static final String SIX_NODES = "ring.datacenters.dc1.nodes=6";
    private static final String OUTAGE = "{ at: 10s, fault: kill, node: n3, restart_after: 300s }";
    private static final String JOIN_AND_CLEANUP =
            "{ at: 1s, do: bootstrap, node: n4, rack: r1 }, { after: previous, do: cleanup, node: n1 }";

    private static RunResult run(String table, String steps, String... settings) {
        var text = """
    ringsim: 1
    ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 3, num_tokens: 4 } } }
    keyspaces: { ks: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { t: { %s } } } }
    timeline: [%s]
    """.formatted(table, steps);
        var scenario = ScenarioReader.read(Source.of("sized", text), Path.of("."), List.of(settings), new Problems());
        return new RingRunner().run(scenario, scenario.seed(), new RunListener() {});
    }

    private static double metric(RunResult run, String column) {
        assertThat(run.reason()).isEmpty();
        return requireNonNull(run.metrics().get(column), column);
    }

    private static double mebibytesToRepair(RunResult run) {
        assertThat(run.reason()).isEmpty();
        return run.warnings().stream()
                        .filter(warning -> warning.kind() == WarningKind.MISSED_WRITES)
                        .mapToDouble(Warning::severity)
                        .sum()
                / MIB;
    }

    @Test
    void aNodeThatOwnsTheWholeTableMustHaveRoomForIt() {
        assertThatThrownBy(() -> run("data: 700GiB", "", "ring.datacenters.dc1.nodes=5", "model.disk.capacity=690GiB"))
                .hasMessageContainingAll("n3 take 700 GiB", "disk of 690 GiB");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "max_sstable_size: 9GiB | max_sstable_size is 9 GiB, but the table has only 8 GiB",
                "sstables: [9GiB, 9GiB] | add up to 18 GiB, but data_per_node is 8 GiB",
                "sstables: 2, max_sstable_size: 1GiB | 2 SSTables cannot hold 8 GiB"
            })
    void contradictingSizesAreAnErrorThatNamesBoth(String keys, String message) {
        assertThatThrownBy(() -> run("data_per_node: 8GiB, " + keys, "")).hasMessageContaining(message);
    }

    @Test
    void writesBeyondTheHintWindowNeedARepair() {
        var run = run(GROWING, OUTAGE + ", { at: 10m, do: wait }", "model.max_hint_window=100s");

        assertThat(mebibytesToRepair(run)).isCloseTo(200, withinPercentage(2));
        assertThat(metric(run, "under_replicated_s")).isCloseTo(590, withinPercentage(2));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"STCS", "TWCS", "LCS", "UCS"})
    void aRepairStreamsTheMissedWritesAndEndsTheRisk(String strategy) {
        var run = run(
                GROWING.replace("TWCS", strategy),
                OUTAGE + ", { at: 6m, do: repair, node: n3 }",
                "model.max_hint_window=0s");

        assertThat(metric(run, "streamed_bytes")).isGreaterThan(2 * 300 * MIB);
        assertThat(metric(run, "missing_replicas.end")).isZero();
        assertThat(mebibytesToRepair(run)).isZero();
    }

    @Test
    void aRepairOfEqualReplicasStreamsNothing() {
        assertThat(metric(run(GROWING, "{ at: 15s, do: repair, node: n3 }"), "streamed_bytes"))
                .isZero();
    }

    @Test
    void aLongPlannedDowntimeIsNoHang() {
        assertThat(run("data_per_node: 1MiB", "{ at: 1s, do: restart, node: n3, down: 20m }")
                        .reason())
                .isEmpty();
    }

    @Test
    void aSenderOfHintsHasOnlyItsShareOfTheThrottle() {
        var run = run(
                GROWING + ", consistency: ONE",
                "{ at: 1s, fault: kill, node: [n2, n3], restart_after: 100s }, { at: 6m, do: wait }");

        assertThat(metric(run, "pending_hints.drain_time_s")).isCloseTo(2 * 100 * 1124 / 1024.0, withinPercentage(5));
    }

    @Test
    void hintsTakeSpaceOnTheCoordinators() {
        var required =
                run(GROWING, OUTAGE).fullestDisk().orElseThrow().required().orElseThrow();

        assertThat(required.bytes() / MIB - 3072).isCloseTo(310 + 150 * 1124 / 1024.0, withinPercentage(2));
    }

    @Test
    void hintsDrainAtTheThrottleBesideAnIdleTable() {
        var run = run(
                GROWING,
                OUTAGE + ", { at: 12m, do: wait }",
                "keyspaces.ks.tables.u={ data_per_node: 1MiB, reads: 1/s }");

        assertThat(metric(run, "pending_hints.drain_time_s")).isCloseTo(300 * 1124 / 1024.0, withinPercentage(3));
        assertThat(metric(run, "missing_replicas.end")).isZero();
    }

    @Test
    void aPartitionedReplicaIsAtRiskUntilItsHintsHaveArrived() {
        var run = run(
                GROWING, "{ at: 10s, fault: partition, between: [n1, [n2, n3]], for: 300s }, { at: 12m, do: wait }");

        // The clients of n1 retry on the other nodes, so all writes are accepted.
        assertThat(metric(run, "under_replicated_s")).isCloseTo(300 + 300 * 1124 / 1024.0, withinPercentage(4));
        assertThat(mebibytesToRepair(run)).isZero();
    }

    @Test
    void hintsAreLostWithTheDiskOfTheirCoordinator() {
        var run = run(GROWING, OUTAGE + ", { at: 309s, fault: lose-disk, node: n1 }, { at: 10m, do: wait }");

        assertThat(mebibytesToRepair(run)).isCloseTo(150, withinPercentage(3));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"n3, true", "n4, false"})
    void aLateReplacementNeedsARepairIfItKeepsTheAddress(String node, boolean needsRepair) {
        var run = run(
                GROWING,
                "{ at: 10s, fault: lose-disk, node: n3 }, { at: 3m, do: replace, dead: n3, node: " + node + " }",
                "model.max_hint_window=1m",
                "profile=5.0");

        assertThat(mebibytesToRepair(run) > 0).isEqualTo(needsRepair);
    }

    @Test
    void aJoinUnderWritesMissesNone() {
        assertThat(run(GROWING, JOIN_AND_CLEANUP).risk()).isEmpty();
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"TWCS", "LCS"})
    void aTableLevelsOffAtTheCompressedWritesOfOneTtl(String strategy) {
        var run = run(
                "data_per_node: 9000MiB, writes: 1024/s, compression_ratio: 0.25, ttl: 10h, compaction: " + strategy,
                "{ at: 23h, do: wait }");

        assertThat(metric(run, "disk_used.end_bytes") / MIB).isBetween(9000.0, 9000 * 1.25);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"'' | { at: 0s, do: snapshot, node: n1, tag: backup },", ", snapshot_links: 4GiB | ''"})
    void aCleanupBesideASnapshotGrowsTheDisk(String keys, String step) {
        var run = run("data_per_node: 4GiB" + keys, step + JOIN_AND_CLEANUP);

        assertThat(metric(run, "disk_used.end_bytes"))
                .isCloseTo(4 * GIB + run.nodes().get(0).load(), withinPercentage(0.1));
    }

    @Tag("full")
    @Test
    void aCleanupThatFitsOnlyWithSomeSSTableSizesFailsWithEverySeed() {
        var kinds = new HashSet<ViolationKind>();
        for (int seed = 1; seed <= 8; seed++) {
            kinds.add(run("data_per_node: 8GiB", JOIN_AND_CLEANUP, "model.disk.capacity=11GiB", "seed=" + seed)
                    .failure()
                    .orElseThrow()
                    .kind());
        }

        assertThat(kinds).containsOnly(ViolationKind.DISK_MAY_FILL, ViolationKind.OPERATION_OUTCOME);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"wait | needs up to", "flush, node: n1 | whether the disk of n1 is large enough"})
    void aDiskThatMayBeTooSmallFailsARunAtItsLimitUnlessAnOperationIsLeft(String lastStep, String reason) {
        var steps = JOIN_AND_CLEANUP + ", { at: 9h, do: " + lastStep + " }";

        var runWithLuckySizes = IntStream.rangeClosed(1, 8)
                .mapToObj(seed -> run(
                        "data_per_node: 8GiB", steps, "model.disk.capacity=11GiB", "limits.virtual=2h", "seed=" + seed))
                .filter(run -> run.failedOperation().isEmpty())
                .findFirst();

        assertThat(runWithLuckySizes.orElseThrow().reason()).contains(reason);
    }

    @Tag("full")
    @Test
    void theForecastOfManyTablesHasAllLayoutsOnlyIfACapacityOrABoundDependsOnIt() {
        var leave = "{ at: 1s, do: decommission, node: n4 }";
        var waiting = "{ when: 'disk_used.peak < 1TiB', do: flush, node: n1 }, " + leave;
        var complete = peaksOfManyTables(leave, "model.disk.capacity=1TiB");

        assertThat(peaksOfManyTables(leave, "seed=42")).isNotEqualTo(complete);
        assertThat(peaksOfManyTables(leave, "expect=[{ metric: disk_used.peak, max: 1TiB }]"))
                .isEqualTo(complete);
        assertThat(peaksOfManyTables(waiting, "seed=42"))
                .isEqualTo(peaksOfManyTables(waiting, "model.disk.capacity=1TiB"));
    }

    private static List<Double> peaksOfManyTables(String steps, String setting) {
        var tables = IntStream.range(0, 17)
                .mapToObj(table -> "t" + table + ": { data_per_node: " + (300 + 37 * table) + "MiB }")
                .collect(Collectors.joining(", ", "keyspaces.ks.tables={ ", " }"));
        var run = run("data_per_node: 300MiB", steps, SIX_NODES, tables, setting);
        return List.of(metric(run, "disk_used.peak_bytes"), metric(run, "disk_used.worst_bytes"));
    }

    @Tag("full")
    @Test
    void thePeakIsTheSameForEverySeedAndARangeAcrossTheBoundIsInTheFirstLine() {
        var peaks = new DoubleSummaryStatistics();
        for (int seed = 1; seed <= 4; seed++) {
            var run = run(
                    "data_per_node: 45GiB",
                    "{ at: 1s, do: decommission, node: n12 }",
                    "ring.datacenters.dc1.nodes=12",
                    "expect=[{ metric: disk_used.peak, max: 100GiB }]",
                    "seed=" + seed);
            peaks.accept(metric(run, "disk_used.peak_bytes"));
            assertThat(run.summary()).isEqualTo("but a disk could exceed 100GiB");
        }

        assertThat(peaks.getMax()).isCloseTo(peaks.getMin(), withinPercentage(1));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"'4GiB', 1, 4096", "'1GiB, 1GiB, 1GiB, 1GiB', 1, 1024", "'4GiB', 4, 4096"})
    void eachFileOfADecommissionHasOneThreadWhateverTheConnections(String files, int connections, double largest) {
        var run = run(
                "data_per_node: { n4: 4GiB }, per_rewritten_mib: 50ms, sstables: [" + files + "]",
                "{ at: 1s, do: decommission, node: n4 }",
                SIX_NODES,
                "profile=\"5.0\"",
                "keyspaces.ks.tables.t.data_per_node.others=4GiB",
                "model={ stream_entire_sstables: false, stream_throughput_outbound: 1GiB/s, streaming_connections_per_host: "
                        + connections + " }");

        var limit = run.operations().get(0).limits().stream()
                .filter(candidate -> candidate.kind() == Limit.Kind.REWRITING_THREADS)
                .findFirst()
                .orElseThrow();
        assertThat(limit.time().toMillis() / 1e3).isCloseTo(0.981 * largest / 20, withinPercentage(3));
    }
}
