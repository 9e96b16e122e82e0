package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.RequestListener;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.file.ScenarioReader;
import io.ringsim.hardware.NodeResource;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.setup.HostLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the latencies of requests through whole nodes with theory, and background traffic with real requests. */
@Tag("seeds")
@Tag("nightly")
class RequestLatencyTest {
    private static final int REQUESTS = 200_000;
    private static final TableId PROBE = new TableId("shop", "probe");

    /** The cost of a read on a disk is 500 us. A node serves two thirds of the reads and all writes. */
    private static final String LOADED = """
        ring: { datacenters: { dc1: { racks: [r1], nodes: 3, num_tokens: 256 } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 3 }
            tables:
              probe: { rows: 2k, row: 100B }
              orders: { data_per_node: 1MiB, reads: %d/s, writes: %d/s, row: 100B }
        model:
          dynamic_snitch: false # it moves all reads between the replicas at once, which background traffic does not
          speculative_retry: NONE
          network: { latency: 100us }
          disk: { iops: 2170 }
          cpu: { cores: 2, per_request: "exponential(mean=400us)" }
        """;

    static RunningRing start(String yaml) {
        var scenario = ScenarioReader.read(
                Source.of("load.yaml", "ringsim: 1\n" + yaml), Path.of("."), List.of(), new Problems());
        var ring = ScenarioRing.of(scenario, 1);
        return RunningRing.start(
                ring.design(),
                ring.settings(),
                SimulationSettings.defaults().seed(1),
                StartOptions.of(HostLayout.DEFAULTS),
                any -> {});
    }

    @Test
    void aQuorumWriteTakesTheSecondFastestOfThreeRoundTrips() {
        try (var ring = start("""
            ring: { datacenters: { dc1: { racks: [r1], nodes: 4, num_tokens: 1 } } }
            keyspaces:
              shop:
                replication: { class: SimpleStrategy, replication_factor: 3 }
                tables: { probe: { rows: 1, row: 1B } }
            model:
              network: { latency: "exponential(mean=100us)" }
              cpu: { per_request: 0s }
              commitlog_sync: periodic(10s)
            """)) {
            var key = ring.keys(PROBE).get(0);
            var replicas = ring.design()
                    .keyspaces()
                    .get(0)
                    .replication()
                    .replicas(ring.design().ring(), key.token());
            var coordinator = ring.nodes().stream()
                    .filter(node -> !replicas.contains(node.id()))
                    .findFirst()
                    .orElseThrow();

            var latencies = measure(ring, REQUESTS, () -> 2_000_000, () -> write(coordinator, key));

            for (double quantile : List.of(0.1, 0.5, 0.9, 0.99)) {
                assertThat(at(latencies, quantile))
                        .isCloseTo(100_000 * medianOfThreeRoundTrips(quantile), withinPercentage(5));
            }
        }
    }

    /** Returns a quantile in units of the mean link latency. A round trip has the Erlang distribution with k = 2. */
    private static double medianOfThreeRoundTrips(double quantile) {
        for (double time = 0; ; time += 0.001) {
            double one = 1 - Math.exp(-time) * (1 + time);
            if (one * one * (3 - 2 * one) >= quantile) {
                return time;
            }
        }
    }

    /** Lower utilizations run with {@code -Dringsim.utilizations=0.3,0.5,0.7}. */
    static DoubleStream utilizations() {
        return Stream.of(System.getProperty("ringsim.utilizations", "0.7").split(","))
                .mapToDouble(Double::parseDouble);
    }

    @ParameterizedTest
    @MethodSource("utilizations")
    void backgroundTrafficGivesThePercentilesOfTheSameLoadAsRealRequests(double utilization) {
        var real = underLoad(utilization, 1);
        var sampled = underLoad(utilization, 0.05);

        assertThat(at(sampled, 0.5)).isCloseTo(at(real, 0.5), withinPercentage(15));
        assertThat(at(sampled, 0.99)).isCloseTo(at(real, 0.99), withinPercentage(15));
    }

    /** Loads the disks with 200,000 requests, 80 % reads and 20 % writes, of which the given share are real requests. */
    private static long[] underLoad(double utilization, double realShare) {
        double rate = utilization * 3700;
        double background = rate * (1 - realShare);
        try (var ring = start(LOADED.formatted(Math.round(0.8 * background), Math.round(0.2 * background)))) {
            var random = Randomness.of(7);
            var keys = ring.keys(PROBE);
            var nodes = List.copyOf(ring.nodes());
            var latencies = measure(
                    ring,
                    (int) (REQUESTS * realShare),
                    () -> (long) (random.nextExponential() * 1e9 / (rate * realShare)),
                    () -> random.withProbability(0.2)
                            ? write(random.pick(nodes), random.pick(keys))
                            : random.pick(nodes)
                                    .read(PartitionQuery.all(PROBE, random.pick(keys)), ConsistencyLevel.QUORUM));
            double used = nodes.stream()
                    .mapToLong(node -> node.demandNanos(NodeResource.DISK))
                    .average()
                    .orElseThrow();
            assertThat(used / (double) ring.now().toNanos()).isCloseTo(utilization, withinPercentage(3));
            return latencies;
        }
    }

    private static PendingRequest<?> write(RunningNode coordinator, Key key) {
        var row = Row.of(Bytes.utf8("new"), Cell.live(Bytes.utf8("value"), 2, Bytes.utf8("x".repeat(100))));
        return coordinator.write(Mutation.of(PROBE, Partition.of(key, row)), ConsistencyLevel.QUORUM);
    }

    /** Returns the sorted latencies in nanoseconds. */
    private static long[] measure(
            RunningRing ring, int count, LongSupplier gapNanos, Supplier<PendingRequest<?>> send) {
        var open = new ArrayDeque<PendingRequest<?>>();
        var latencies = new long[count];
        for (int ended = 0; ended < count; ) {
            ring.runFor(Duration.ofNanos(gapNanos.getAsLong()));
            open.add(send.get());
            while (ended < count && open.element().isDone()) {
                var request = open.remove();
                assertThat(((RequestListener.Outcome) request.outcome().orElseThrow()).result())
                        .isSameAs(RequestListener.Result.OK);
                latencies[ended++] =
                        request.endedAt().orElseThrow().minus(request.sentAt()).toNanos();
            }
        }
        Arrays.sort(latencies);
        return latencies;
    }

    private static double at(long[] sorted, double quantile) {
        return (double) sorted[(int) (sorted.length * quantile)];
    }
}
