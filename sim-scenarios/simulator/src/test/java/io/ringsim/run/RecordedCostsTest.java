package io.ringsim.run;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.Limit;
import io.ringsim.history.OperationFacts;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunText;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RunningRing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Disk use, the order of files and the size of writes. The numbers in the scenarios' tests are those of Cassandra 5.0.5. */
@Tag("full")
class RecordedCostsTest {
    private static final double MIB = 1 << 20;
    private static final String AMPLE = "model.disk.capacity=2GiB";
    private static final String JOIN = "timeline=[{ at: 10s, do: bootstrap, node: n5 }]";
    private static final String LEAVE = "timeline=[{ at: 0s, do: decommission, node: n2 }]";

    private final List<RunningRing> rings = new ArrayList<>();
    private final List<OperationFacts> facts = new ArrayList<>();

    private RunResult run(String name, String... settings) {
        var file = Path.of("src/test/resources/costs", name + ".yaml");
        try {
            var source = Source.of(name, Files.readString(file));
            var scenario = ScenarioReader.read(source, Path.of("."), List.of(settings), new Problems());
            return new RingRunner().run(scenario, 42, new RunListener() {
                @Override
                public void onRing(RingInspector ring) {
                    rings.add((RunningRing) ring);
                }

                @Override
                public void onOperation(OperationFacts operation) {
                    facts.add(operation);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RunResult passed(String name, String... settings) {
        var result = run(name, settings);
        assertThat(result.reason()).isEmpty();
        return result;
    }

    /** Returns the peak of a node in the last run, in MiB. */
    private double peak(String node) {
        return rings.get(rings.size() - 1).node(node).sizedDisk().peakSince(0).bytes() / MIB;
    }

    private static double metric(RunResult run, String column) {
        return requireNonNull(run.metrics().get(column), column);
    }

    private static String fullestDisk(RunResult run) {
        return RunText.describeDisk(run.fullestDisk().orElseThrow(), run);
    }

    private static double seconds(Duration from, Duration until) {
        return until.minus(from).toMillis() / 1e3;
    }

    /** Returns the duration of each session of the first operation, shortest first. */
    private static List<Double> sessionTimes(RunResult run) {
        return run.operations().get(0).sessions().stream()
                .map(session -> seconds(session.started(), session.ended()))
                .sorted()
                .toList();
    }

    @Test
    void aJoinAndItsCleanupsPeakAsRecorded() {
        var result = passed("join", AMPLE);

        assertThat(peak("n5")).isCloseTo(367, withinPercentage(25));
        assertThat(peak("n1")).isCloseTo(466, withinPercentage(5));
        assertThat(peak("n3")).isCloseTo(477, withinPercentage(5));
        assertThat(result.nodes())
                .allSatisfy(node -> assertThat(node.load() / MIB).isCloseTo(245, withinPercentage(5)));
        assertThat(result.operations().subList(1, 5))
                .allSatisfy(cleanup ->
                        assertThat(seconds(cleanup.started(), cleanup.ended())).isCloseTo(29.3, withinPercentage(5)));
    }

    @Test
    void thePeakOfACompactionThatOutlastsTheRunCountsForTheRunAndItsOperation() {
        var result = passed("join", "model.disk.capacity={ n5: 490MiB, others: 2GiB }", JOIN);

        assertThat(metric(result, "compaction_backlog.end_bytes")).isPositive();
        assertThat(peak("n5")).isCloseTo(367, withinPercentage(25));
        assertThat(facts.get(0).fullestDisk().orElseThrow().bytes() / MIB).isCloseTo(peak("n5"), withinPercentage(5));
        assertThat(result.fullestDisk().orElseThrow().end() / MIB).isCloseTo(246, withinPercentage(5));
        assertThat(fullestDisk(result))
                .containsPattern(
                        "n5 .* because it received 238 MiB by streaming, and compaction needed .* of temporary");
    }

    @Test
    void disksWithoutRoomForTheCopiesFailTheCleanupAndWarnOfTheCompaction() {
        var result = run("join");

        assertThat(result.reason()).contains("cleanup needs 161 MiB to rewrite up to two SSTables at a time");
        assertThat(facts.get(0).risks()).anyMatch(risk -> risk.message().contains("compaction may need 241 MiB"));
        assertThat(peak("n5")).isLessThan(245);
    }

    @Test
    void aCleanupIsNamedAsTheCauseOfItsPeak() {
        assertThat(fullestDisk(passed("join", "model.disk.capacity={ n5: 2GiB, others: 500MiB }")))
                .endsWith(
                        "because cleanup writes a copy of each SSTable before it deletes the original (161 MiB at once)");
    }

    @Test
    void anUnthrottledCleanupIsLimitedByItsTwoCores() {
        var cleanup = passed("join", AMPLE, "model.compaction_throughput=unlimited")
                .operations()
                .get(1);

        assertThat(cleanup.limits().get(0).kind()).isEqualTo(Limit.Kind.CLEANUP_CORES);
        assertThat(seconds(cleanup.started(), cleanup.ended())).isCloseTo(160 / 80.0 + 80 / 40.0, withinPercentage(10));
    }

    @ParameterizedTest
    @CsvSource({"'STCS, sstables: [48GiB, 12GiB]', 1.5, 2", "TWCS, 1.01, 1.2", "LCS, 1.01, 1.3", "UCS, 1.01, 1.3"})
    void onlySizeTieredCompactionCopiesMuchOfALargeTableAtOnce(String strategy, double low, double high) {
        var result = passed(
                "join",
                JOIN,
                "model={}",
                "keyspaces.shop.tables.t={ data_per_node: 60GiB, compaction: " + strategy + " }");

        assertThat(peak("n5") * MIB / result.nodes().get(4).load()).isBetween(low, high);
    }

    @Test
    void theCompactionOfBackgroundWritesNeedsSpace() {
        var result = passed(
                "join",
                AMPLE,
                "keyspaces.shop.tables.t={ data_per_node: 1MiB, row: 64KiB, writes: 200/s }",
                "timeline=[{ at: 60s, do: wait }]");

        assertThat(result.fullestDisk().orElseThrow().compactionCopies()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"''", "', reads: 100/s'"})
    void readsOfTheNewNodeVisitNoMoreSSTablesThanAtTheSource(String traffic) {
        var visited = new ArrayList<Double>();
        var scenario =
                ScenarioReader.read(Source.of("join", """
                    ringsim: 1
                    ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
                    keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { t: { data_per_node: 400MiB%s } } } }
                    model: { compaction_throughput: 8MiB/s }
                    timeline: [{ at: 0s, do: bootstrap, node: n4 }, { at: 3m, do: wait }]
                    """.formatted(traffic)), Path.of("."), List.of(), new Problems());

        new RingRunner().run(scenario, 42, new RunListener() {
            @Override
            public void onRing(RingInspector ring) {
                long second = Duration.ofSeconds(1).toNanos();
                ((RunningRing) ring)
                        .simulation()
                        .events()
                        .scheduleEvery(
                                second,
                                second,
                                () -> ring.nodes().stream()
                                        .skip(3)
                                        .forEach(joiner -> visited.add(joiner.sstablesPerRead())));
            }
        });

        assertThat(visited).hasSizeGreaterThan(150).containsOnly(1.0);
    }

    @Test
    void aSenderWithTwoCoresCompletesTwoOfFourSessionsEarly() {
        var times = sessionTimes(passed("killed-decommission", LEAVE, "expect=[]", "model.cpu.cores=2"));

        assertThat(times.get(0)).isCloseTo(30, withinPercentage(20));
        assertThat(times.get(1)).isCloseTo(42, withinPercentage(15));
        assertThat(times.get(2)).isGreaterThan(49);
        assertThat(times.get(3)).isCloseTo(60.6, withinPercentage(2));
    }

    @Test
    void aSenderWithEightCoresHasCompletedSomeSessionsAfter58Seconds() {
        assertThat(sessionTimes(passed("killed-decommission", LEAVE, "expect=[]")))
                .anyMatch(time -> time < 58)
                .anyMatch(time -> time > 58);
    }

    @ParameterizedTest
    @CsvSource({"'\"3.11\"'", "ringsim"})
    void otherProfilesSendToAllPeersAtOnce(String profile) {
        var result = passed("killed-decommission", LEAVE, "expect=[]", "model.cpu.cores=2", "profile=" + profile);

        assertThat(sessionTimes(result)).allMatch(time -> time > 45);
    }

    @Test
    void aSessionThatWaitsLongerThanTheTransferTaskTimeoutForItsPermitCompletes() {
        var result = passed(
                "killed-decommission",
                LEAVE,
                "expect=[]",
                "model.cpu.cores=1",
                "keyspaces.shop.tables={ t: { data_per_node: 400GiB, sstables: 1 } }");

        assertThat(sessionTimes(result).get(2)).isGreaterThan(13 * 3600);
    }

    /** A tenth of the recorded writes, at a tenth of the throttle. */
    @Test
    void hintsOfFourKibibytesAreDeliveredAsRecorded() {
        var result = passed(
                "hints",
                "workload.rate=20/s",
                "workload.requests=1200",
                "workload.keys.count=50",
                "model.hinted_handoff_throttle=102KiB/s");

        assertThat(metric(result, "pending_hints.drain_time_s")).isCloseTo(46, withinPercentage(15));
    }

    @Test
    void aTableWithRowsCompactsWhatItReceives() {
        var result = passed("join", AMPLE, JOIN, "keyspaces.shop.tables={ t: { rows: 200, row: 100B } }");

        assertThat(result.probes().get("compaction-started")).isPositive();
    }

    @Test
    void aKeyspaceGainsADatacenterWhileItsClientsRun() {
        var result = passed("alter-under-clients", "workload.rate=2/s", "workload.for=30s");

        assertThat(result.operations()).hasSize(4);
    }
}
