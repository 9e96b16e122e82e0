package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.file.ScenarioReader;
import io.ringsim.hardware.NodeBacklog;
import io.ringsim.hardware.NodeResource;
import io.ringsim.history.BacklogSize;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackgroundTrafficTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String RING = """
        ring: { datacenters: { dc1: { racks: [r1], nodes: 3, num_tokens: 16 } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 3 }
            tables:
              orders: { data_per_node: 1GiB, reads: 6k/s, writes: 1k/s }
              probe: { rows: 50, row: 100B }
        """;
    private static final String BUSY = """
        profile: "5.0"
        ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 6, num_tokens: 16 } } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables:
              orders: { data_per_node: 300GiB, reads: 10k/s, writes: 10k/s, compaction: STCS }
              probe: { rows: 200, row: 1KiB }
        """;
    private static final String JOIN = "timeline: [{ at: 5s, do: bootstrap, node: n4 }]\n";

    private static RunResult run(String ring, String rest) {
        var scenario = ScenarioReader.read(
                Source.of("load.yaml", "ringsim: 1\n" + ring + rest), Path.of("."), List.of(), new Problems());
        return new RingRunner().run(scenario, 1, RunListener.SILENT);
    }

    private static RunResult passing(String rest) {
        return passing(RING, rest);
    }

    private static RunResult passing(String ring, String rest) {
        var run = run(ring, rest);
        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return run;
    }

    /** Runs the ring for a minute, and returns the utilization of a resource of n1. */
    private static double utilization(RunningRing ring, NodeResource resource) {
        long before = ring.node("n1").demandNanos(resource);
        ring.runFor(MINUTE);
        return (double) (ring.node("n1").demandNanos(resource) - before) / MINUTE.toNanos();
    }

    private static Duration streamingTime(RunResult run) {
        return run.operations().get(0).sessions().stream()
                .map(session -> session.ended().minus(session.started()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    @Test
    void writesGrowTheTableOnEveryReplica() {
        try (var ring = RequestLatencyTest.start(RING)) {
            long before = ring.node("n2").disk().bytes();
            ring.runFor(MINUTE);

            assertThat(ring.node("n2").disk().bytes() - before).isCloseTo(60 * 1000 * 1024L, withinPercentage(1));
        }
    }

    /** Returns the p99 of 700 writes per second, of which the given percentage are real requests. */
    private static double p99OfWrites(int realPercent) {
        int rate = 700;
        int real = rate * realPercent / 100;
        var run = passing(
                """
            profile: "4.1"
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 16 } } }
            keyspaces:
              shop:
                replication: { class: SimpleStrategy, replication_factor: 3 }
                tables:
                  orders: { data_per_node: 1MiB%s }
                  probe: { rows: 200, row: 100B }
            """.formatted(real == rate ? "" : ", writes: " + (rate - real) + "/s, row: 100B, consistency: QUORUM"),
                """
            model: { cpu: { cores: 1, per_request: 1ms }, network: { latency: 100us } }
            workload: { consistency: QUORUM, rate: %d/s, for: %ds, arrivals: poisson, mix: { writes: 100%% }, keys: { count: 200 }, equal_timestamps: 0%% }
            """.formatted(real, real == rate ? 45 : 300));
        return (double) run.clients().orElseThrow().total().p99().orElseThrow().toNanos();
    }

    @Tag("nightly")
    @Test
    void backgroundWritesReachTheirReplicasTogetherAsRealWritesDo() {
        assertThat(p99OfWrites(5)).isCloseTo(p99OfWrites(100), withinPercentage(15));
    }

    @Test
    void theOtherReplicasTakeTheReadsOfAStoppedNodeAndDeliverItsHintsLater() {
        try (var ring = RequestLatencyTest.start(RING + "model: { cpu: { per_rewritten_mib: 0s } }")) {
            ring.node("n3").crash();
            assertThat(utilization(ring, NodeResource.CPU)).isCloseTo(7000 * 200e-6 / 8, withinPercentage(3));

            ring.node("n3").restart();
            ring.runFor(MINUTE.multipliedBy(2));
            assertThat(ring.node("n3").disk().bytes())
                    .isCloseTo(ring.node("n1").disk().bytes(), withinPercentage(0.1));
        }
    }

    @Test
    void theOtherReplicasTakeTheReadsOfASlowDiskUntilItRecovers() {
        try (var ring = RequestLatencyTest.start(RING + "model: { cpu: { per_rewritten_mib: 0s } }")) {
            double usual = utilization(ring, NodeResource.CPU);

            ring.node("n3")
                    .sizedDisk()
                    .queue()
                    .resource()
                    .slowDown(10, ring.simulation().clock().nanos() + MINUTE.toNanos());

            assertThat(utilization(ring, NodeResource.CPU)).isCloseTo(7000 * 200e-6 / 8, withinPercentage(3));
            assertThat(utilization(ring, NodeResource.CPU)).isCloseTo(usual, withinPercentage(3));
        }
    }

    @Tag("full")
    @Test
    void aNodeWithoutAQuorumServesNothing() {
        try (var ring = RequestLatencyTest.start(RING)) {
            Rings.isolate(ring, "n1");

            assertThat(utilization(ring, NodeResource.CPU)).isLessThan(0.005);
        }
    }

    @Test
    void compactionUsesTheDiskUpToItsThrottle() {
        var large = RING.replace("1GiB, reads: 6k/s", "500GiB");
        double throttled;
        try (var ring = RequestLatencyTest.start(large + "model: { compaction_throughput: 1MiB/s }")) {
            throttled = utilization(ring, NodeResource.DISK);
        }
        try (var ring = RequestLatencyTest.start(large + "model: { compaction_throughput: 4MiB/s }")) {
            assertThat(utilization(ring, NodeResource.DISK) - throttled)
                    .isCloseTo(3 / 400.0 + 3 / 300.0, withinPercentage(5));
        }
    }

    private static double diskUtilization(String yaml) {
        try (var ring = RequestLatencyTest.start(yaml)) {
            return utilization(ring, NodeResource.DISK);
        }
    }

    @Tag("full")
    @Test
    void leveledCompactionUsesTheDiskMostAndTimeWindowsLeast() {
        double sizeTiered = diskUtilization(BUSY);

        assertThat(diskUtilization(BUSY.replace("STCS", "LCS"))).isGreaterThan(sizeTiered * 1.3);
        assertThat(diskUtilization(BUSY.replace("STCS", "TWCS"))).isLessThan(sizeTiered * 0.9);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"16KiB", "0B"})
    void aThrottleThatCompactionCannotKeepUpWithSlowsReadsDown(String readSize) {
        var rest = """
            workload: { rate: 5/s, mix: { reads: 100%% }, for: 2m }
            model: { compaction_throughput: %s, disk: { read_size: %s }, network: { latency: 100us } }
            """;

        var slow = passing(BUSY, rest.formatted("1MiB/s", readSize));
        var fast = passing(BUSY, rest.formatted("128MiB/s", readSize));

        assertThat(slow.clients().orElseThrow().total().mean().orElseThrow())
                .isGreaterThan(fast.clients().orElseThrow().total().mean().orElseThrow());
    }

    private static BacklogSize backlog(RunResult run, NodeBacklog kind) {
        return run.backlogs().stream()
                .filter(size -> size.backlog() == kind)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theCompactionBacklogIsWhatTheThrottleLeavesUndone() {
        var run = passing("model: { compaction_throughput: 1MiB/s }\ntimeline: [{ at: 100s, do: wait }]");

        // A table of 1 GiB has two tiers.
        assertThat(backlog(run, NodeBacklog.COMPACTION_BACKLOG).end())
                .isCloseTo(100 * (2 * 1000 * 1024L - (1 << 20)), withinPercentage(3));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1k/s | 0% | 30000", "0.001/s | 100% | 150"})
    void theHintsOfBackgroundAndRealWritesArePendingUntilTheReplicaReturns(String background, String real, long peak) {
        var run = passing(RING.replace("1k/s", background), """
            workload: { rate: 5/s, mix: { writes: %s }, for: 3m }
            timeline: [{ at: 10s, fault: crash, node: n3, restart_after: 1m }]
            """.formatted(real));

        var hints = backlog(run, NodeBacklog.PENDING_HINTS);
        assertThat(hints.peak()).isCloseTo(peak, withinPercentage(35));
        assertThat(hints.end()).isZero();
    }

    @Tag("full")
    @Test
    void bothKindsOfTablesSurviveOperationsAndFaults() {
        var run = passing("""
            workload: { rate: 2/s }
            timeline:
              - { at: 5s, do: bootstrap, node: n4, retry: 10s }
              - { when: "n4 streams", fault: crash, node: n2, restart_after: 15s }
              - { at: 6m, do: cleanup, node: n1 }
              - { at: 7m, do: repair, node: n1 }
              - { at: 9m, do: decommission, node: n3 }
            expect: [{ acknowledged_writes_lost: 0 }]
            """);

        assertThat(run.nodes().get(3).load()).isGreaterThan((1L << 30) + 500 * 1000 * 1024L);
    }

    @Tag("full")
    @Test
    void aStreamIsLimitedByItsCpuCost() {
        var run = passing(JOIN + "model: { cpu: { per_streamed_mib: 100ms } }");

        long most = run.operations().get(0).sessions().stream()
                .mapToLong(RunResult.SessionRun::bytesReceived)
                .max()
                .orElseThrow();
        assertThat(streamingTime(run).toMillis()).isCloseTo(100 * (most >> 20), withinPercentage(5));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cpu: { cores: 1, per_request: 1ms } | CPU",
                "disk: { iops: 1000 } | DISK",
                "network: { bandwidth: 1MiB/s } | NETWORK_OUT"
            })
    void loadBeyondTheCapacityEndsInTimeouts(String model, NodeResource resource) {
        var run = passing("workload: { rate: 5/s, for: 1m }\nmodel: { " + model + " }");

        assertThat(run.clients().orElseThrow().reads().errorRate()).isGreaterThan(0.9);
        assertThat(run.metrics().get("clients.workload.default.error_rate_percent"))
                .isGreaterThan(35);
        assertThat(run.resources())
                .filteredOn(use -> use.resource() == resource)
                .singleElement()
                .satisfies(use -> {
                    assertThat(use.peak()).isGreaterThan(2);
                    assertThat(use.saturated()).isGreaterThan(Duration.ofSeconds(55));
                });
    }

    @Test
    void writesThatFillTheDiskFailTheRun() {
        var run = run(RING, JOIN.replace("5s", "35s") + "model: { disk: { capacity: 1050MiB } }");

        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.FAILED);
        assertThat(run.reason()).containsIgnoringCase("no space left");
    }
}
