package io.ringsim.bench.cql;

import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.bench.harness.TimeBudget;
import io.ringsim.host.local.EmbeddedRing;
import io.ringsim.runtime.RealWorld;
import io.ringsim.workload.Percentiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Measures writes and reads of 1 KiB rows through the Java driver, against rings of one and three nodes. */
@RealWorld("measures real time")
public record CqlBench(TimeBudget budget) implements Bench {
    private static final int ROWS = BenchScale.of(30_000, 200);
    private static final List<Integer> IN_FLIGHT = List.of(1, 32, 128);

    /** The requests per round of an indexed case. They run one at a time, and only their median is reported. */
    private static final int LOOKUPS = BenchScale.of(500, 20);

    private static final int ROUNDS = BenchScale.of(3, 1);
    private static final int WARMUP_ROUNDS = BenchScale.of(4, 1);

    /**
     * The system property with the port of another local CQL server, such as Cassandra, to measure with the same load.
     */
    private static final String BASELINE_PORT = "ringsim.bench.cql.port";

    @Override
    public String name() {
        return "cql";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        var results = new ArrayList<BenchResult>();
        var peerPort = Optional.ofNullable(Integer.getInteger(BASELINE_PORT));
        int ringsLeft = peerPort.isPresent() ? 3 : 2;
        try {
            for (int nodes : List.of(1, 3)) {
                try (var ring = EmbeddedRing.ofNodes(nodes)) {
                    results.addAll(measure(ring.contactPoints(), nodes == 1 ? "" : "/3-nodes", ringsLeft--, progress));
                }
            }
            results.add(firstQuery());
        } catch (IOException noPort) {
            throw new UncheckedIOException(noPort);
        }
        peerPort.map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .ifPresent(peer -> results.addAll(measure(List.of(peer), "/peer", 1, progress)));
        return results;
    }

    private List<BenchResult> measure(
            List<InetSocketAddress> nodes, String suffix, int ringsLeft, Consumer<String> progress) {
        var results = new ArrayList<BenchResult>();
        try (var load = new CqlLoad(nodes, nodes.size())) {
            progress.accept("warming up " + nodes);
            budget.divideAmong(ringsLeft * 2); // the JIT needs up to half of a ring's time
            budget.repeat(0, WARMUP_ROUNDS, round -> List.of(load.insert(ROWS, 128), load.read(ROWS, 128)));
            budget.divideAmong(ringsLeft * (2 * IN_FLIGHT.size() + 2)); // leaves two shares for the indexed cases
            for (int inFlight : IN_FLIGHT) {
                int rows = inFlight == 1 ? ROWS / 10 : ROWS;
                progress.accept(inFlight + " in flight");
                results.addAll(rounds("insert-" + inFlight + suffix, () -> load.insert(rows, inFlight)));
                results.addAll(rounds("select-" + inFlight + suffix, () -> load.read(rows, inFlight)));
            }
            progress.accept("indexed lookups");
            results.add(indexed("select-indexed-small" + suffix, load.indexedTable(ROWS / 10)));
            results.add(indexed("select-indexed-large" + suffix, load.indexedTable(ROWS * 3)));
        }
        return results;
    }

    /** Compares the median latency of a lookup by index with that of a lookup by primary key. */
    private static BenchResult indexed(String name, CqlLoad.Lookups lookups) {
        var byIndex = new ArrayList<Double>();
        var byKey = new ArrayList<Double>();
        for (int round = 0; round < ROUNDS; round++) {
            byIndex.add(CqlLoad.run(LOOKUPS, 1, lookups.byIndex()).quantileMillis(0.5));
            byKey.add(CqlLoad.run(LOOKUPS, 1, lookups.byKey()).quantileMillis(0.5));
        }
        return new BenchResult(
                name, "ms", new Percentiles<>(byIndex), new Percentiles<>(byKey), "lookup by primary key", false);
    }

    private List<BenchResult> rounds(String name, Supplier<CqlLoad.Measured> round) {
        var measurements = budget.repeat(0, ROUNDS, any -> round.get());
        Function<Function<CqlLoad.Measured, Double>, Percentiles<Double>> percentiles =
                metric -> new Percentiles<>(measurements.stream().map(metric).toList());
        return List.of(
                BenchResult.withoutBaseline(name, "rows/s", percentiles.apply(CqlLoad.Measured::perSecond)),
                BenchResult.withoutBaseline(
                        name + "/p50", "ms", percentiles.apply(measurement -> measurement.quantileMillis(0.5))),
                BenchResult.withoutBaseline(
                        name + "/p99", "ms", percentiles.apply(measurement -> measurement.quantileMillis(0.99))));
    }

    /** Measures the time from starting three nodes in a warm JVM to the driver's first query result. */
    private static BenchResult firstQuery() throws IOException {
        var seconds = new ArrayList<Double>();
        for (int round = 0; round < ROUNDS; round++) {
            long began = System.nanoTime();
            try (var ring = EmbeddedRing.ofNodes(3);
                    var session = CqlLoad.connect(ring.contactPoints())) {
                session.execute("SELECT key FROM system.local");
                seconds.add((System.nanoTime() - began) / 1e9);
            }
        }
        return BenchResult.withoutBaseline("first-query", "s", new Percentiles<>(seconds));
    }
}
