package io.ringsim.bench.requests;

import static io.ringsim.workload.Percentiles.exactly;

import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.requests.RequestLoad.Measurement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/**
 * Measures writes and reads at QUORUM: through CQL on three hosts, beside Cassandra, and through an embedded table.
 *
 * @param coldCallers the numbers of callers, each of which gets new processes
 */
public record RequestsBench(List<Integer> coldCallers) implements Bench {
    private record Metric(String name, String unit, ToDoubleFunction<Measurement> value, boolean largerIsBetter) {}

    private static final List<Metric> METRICS = List.of(
            new Metric("rate", "requests/s", Measurement::perSecond, /* largerIsBetter= */ true),
            new Metric("p99", "ms", Measurement::p99Millis, /* largerIsBetter= */ false),
            new Metric("cpu", "us/request", Measurement::cpuMicros, /* largerIsBetter= */ false),
            new Metric("allocated", "bytes/request", Measurement::allocatedBytes, /* largerIsBetter= */ false));

    private static final String CASSANDRA_JAVA_HOME = System.getenv().getOrDefault("CASSANDRA_JAVA_HOME", "");
    private static final Path CASSANDRA =
            Path.of(System.getProperty("ringsim.bench.cassandra", "out/recorder/cassandra-server"));

    public RequestsBench() {
        this(List.of(64));
    }

    @Override
    public String name() {
        return "requests";
    }

    @Override
    public Optional<Bench> full() {
        return Optional.of(new RequestsBench(List.of(64, 1)));
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        if (!hasCassandra()) {
            progress.accept("no baseline: set CASSANDRA_JAVA_HOME to a JDK 17, and build " + CASSANDRA
                    + " with sim-scenarios/recorder/record bootstrap");
        }
        var results = new ArrayList<BenchResult>();
        try {
            for (int callers : coldCallers) {
                results.addAll(measure(callers, progress));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return results;
    }

    private static boolean hasCassandra() {
        return !CASSANDRA_JAVA_HOME.isEmpty() && Files.isDirectory(CASSANDRA.resolve("target/lib"));
    }

    private static List<BenchResult> measure(int callers, Consumer<String> progress)
            throws IOException, InterruptedException {
        progress.accept("CQL on three new hosts, with " + callers + (callers == 1 ? " caller" : " callers"));
        String collector;
        List<Measurement> ours;
        try (var hosts = new Servers()) {
            collector = hosts.startHosts();
            ours = hosts.measure(callers, collector);
        }
        List<Measurement> cassandra = List.of();
        if (hasCassandra()) {
            progress.accept("the same on three Cassandra nodes, also with " + collector);
            try (var nodes = new Servers()) {
                nodes.startCassandra(
                        Path.of(CASSANDRA_JAVA_HOME).toAbsolutePath(), CASSANDRA.toAbsolutePath(), collector);
                cassandra = nodes.measure(callers, collector);
            }
        }
        progress.accept("the same through an embedded table");
        var results = new ArrayList<>(compare("cql", ours, cassandra));
        try (var none = new Servers()) {
            results.addAll(compare("embedded", none.measure(callers, collector), List.of()));
        }
        return results;
    }

    /** Returns each metric of each phase. Cassandra's list has the same phases, or is empty. */
    static List<BenchResult> compare(String api, List<Measurement> ours, List<Measurement> cassandra) {
        var results = new ArrayList<BenchResult>();
        for (int phase = 0; phase < ours.size(); phase++) {
            for (var metric : METRICS) {
                var name = api + "/" + ours.get(phase).name() + "/" + metric.name();
                var value = exactly(metric.value().applyAsDouble(ours.get(phase)));
                if (cassandra.isEmpty()) {
                    results.add(BenchResult.withoutBaseline(name, metric.unit(), value));
                } else {
                    var baseline = exactly(metric.value().applyAsDouble(cassandra.get(phase)));
                    results.add(new BenchResult(
                            name, metric.unit(), value, baseline, "Cassandra", metric.largerIsBetter()));
                }
            }
        }
        return results;
    }
}
