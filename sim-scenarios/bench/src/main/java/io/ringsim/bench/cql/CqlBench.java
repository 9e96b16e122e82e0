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
    private static final String BASELINE_PORT_PROPERTY = "ringsim.bench.cql.port";

    @Override
    public String name() {
        return "cql";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        var results = new ArrayList<BenchResult>();
        var baselinePort = Optional.ofNullable(Integer.getInteger(BASELINE_PORT_PROPERTY));
        int ringsLeft = baselinePort.isPresent() ? 3 : 2;
        try {
            for (int nodeCount : List.of(1, 3)) {
                try (var ring = EmbeddedRing.ofNodes(nodeCount)) {
                    results.addAll(
                            measure(ring.contactPoints(), nodeCount == 1 ? "" : "/3-nodes", ringsLeft, progress));
                    ringsLeft--;
                }
            }
            results.add(measureFirstQuery());
        } catch (IOException noPort) {
            throw new UncheckedIOException(noPort);
        }
        if (baselinePort.isPresent()) {
            var baseline = new InetSocketAddress(InetAddress.getLoopbackAddress(), baselinePort.get());
            results.addAll(measure(List.of(baseline), "/peer", ringsLeft, progress));
        }
        return results;
    }

    /**
     * Measures all cases against one ring.
     *
     * @param suffix the text appended to the name of each case, to identify the ring
     * @param ringsLeft the number of rings, including this one, that share the remaining time budget
     */
    private List<BenchResult> measure(
            List<InetSocketAddress> nodes, String suffix, int ringsLeft, Consumer<String> progress) {
        var results = new ArrayList<BenchResult>();
        try (var load = new CqlLoad(nodes, nodes.size())) {
            progress.accept("warming up " + nodes);
            // The warm-up may take half of this ring's time, because the JIT compiler can need that long.
            budget.divideAmong(ringsLeft * 2);
            budget.repeat(
                    /* warmUpRounds= */ 0,
                    WARMUP_ROUNDS,
                    round -> List.of(load.insert(ROWS, /* inFlight= */ 128), load.read(ROWS, /* inFlight= */ 128)));

            // Each level of concurrency has an insert case and a select case, and two indexed cases follow.
            budget.divideAmong(ringsLeft * (2 * IN_FLIGHT.size() + 2));
            for (int inFlight : IN_FLIGHT) {
                int rows = inFlight == 1 ? ROWS / 10 : ROWS;
                progress.accept(inFlight + " in flight");
                results.addAll(measureRounds("insert-" + inFlight + suffix, () -> load.insert(rows, inFlight)));
                results.addAll(measureRounds("select-" + inFlight + suffix, () -> load.read(rows, inFlight)));
            }
            progress.accept("indexed lookups");
            results.add(measureIndexedLookups("select-indexed-small" + suffix, load.createIndexedTable(ROWS / 10)));
            results.add(measureIndexedLookups("select-indexed-large" + suffix, load.createIndexedTable(ROWS * 3)));
        }
        return results;
    }

    /** Compares the median latency of a lookup by index with that of a lookup by primary key. */
    private static BenchResult measureIndexedLookups(String name, CqlLoad.Lookups lookups) {
        var byIndex = new ArrayList<Double>();
        var byKey = new ArrayList<Double>();
        for (int round = 0; round < ROUNDS; round++) {
            byIndex.add(
                    CqlLoad.run(LOOKUPS, /* inFlight= */ 1, lookups.byIndex()).quantileMillis(0.5));
            byKey.add(CqlLoad.run(LOOKUPS, /* inFlight= */ 1, lookups.byKey()).quantileMillis(0.5));
        }
        return new BenchResult(
                name,
                "ms",
                new Percentiles<>(byIndex),
                new Percentiles<>(byKey),
                "lookup by primary key",
                /* largerIsBetter= */ false);
    }

    private List<BenchResult> measureRounds(String name, Supplier<CqlLoad.Measured> round) {
        var measurements = budget.repeat(/* warmUpRounds= */ 0, ROUNDS, any -> round.get());
        var rates = new Percentiles<>(
                measurements.stream().map(CqlLoad.Measured::perSecond).toList());
        return List.of(
                BenchResult.withoutBaseline(name, "rows/s", rates),
                BenchResult.withoutBaseline(name + "/p50", "ms", latencies(measurements, 0.5)),
                BenchResult.withoutBaseline(name + "/p99", "ms", latencies(measurements, 0.99)));
    }

    private static Percentiles<Double> latencies(List<CqlLoad.Measured> rounds, double quantile) {
        return new Percentiles<>(
                rounds.stream().map(round -> round.quantileMillis(quantile)).toList());
    }

    /** Measures the time from starting three nodes in a warm JVM to the driver's first query result. */
    private static BenchResult measureFirstQuery() throws IOException {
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
