package io.ringsim.bench.membership;

import static io.ringsim.bench.harness.BenchResult.withoutBaseline;
import static io.ringsim.workload.Percentiles.exactly;

import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.bench.harness.TimeLeft;
import io.ringsim.workload.Percentiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Measures the behaviour of Cassandra's gossip and the cost of simulating it: propagation time, failure detection time,
 * traffic, and false positives under message loss. Only the cost, in CPU time and memory, is compared with a target.
 */
public final class GossipBench implements Bench {
    private static final List<String> PERCENTILES = List.of("p50", "p99", "max");
    private static final List<Integer> LOSSES = List.of(0, 5, 20, 40);
    private static final int LOSING_NODES = 100;

    /**
     * A ring size to measure. A target of 0 means no target. Without a CPU target, the cost is too small to measure and
     * is not reported.
     */
    private record Size(String name, String label, GossipTrial.Plan plan, double cpuTarget, double heapTargetMib) {}

    private static final List<Size> SMALL = List.of(
            new Size("10", "10", plan(10, 20, 30, 60, 9), 0, 0),
            new Size("100", "100", plan(100, 5, 30, 60, 10), 0, 0),
            new Size("1k", "1,000", plan(1_000, 2, 30, 30, 5), 0.1, 0));
    private static final Size LARGE = new Size("10k", "10,000", plan(10_000, 1, 20, 15, 1), 2, 4_096);

    private final List<Size> sizes;

    /** Creates the benchmark for rings of up to 1,000 nodes. */
    public GossipBench() {
        this(SMALL);
    }

    private GossipBench(List<Size> sizes) {
        this.sizes = List.copyOf(sizes);
    }

    private static GossipTrial.Plan plan(int nodes, int seeds, int settlingSeconds, int watchedSeconds, int changes) {
        return new GossipTrial.Plan(
                nodes,
                BenchScale.of(seeds, 1),
                0,
                Duration.ofSeconds(BenchScale.of(settlingSeconds, 10)),
                Duration.ofSeconds(BenchScale.of(watchedSeconds, 5)),
                BenchScale.of(changes, 1));
    }

    @Override
    public String name() {
        return "gossip";
    }

    @Override
    public Optional<Bench> full() {
        var ringSizes = new ArrayList<>(SMALL);
        ringSizes.add(LARGE);
        return Optional.of(new GossipBench(ringSizes));
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        var losing = LOSSES.stream().map(GossipBench::losing).toList();
        var remaining = new TimeLeft(
                sizes.stream().mapToDouble(size -> size.plan().work()).sum()
                        + losing.stream().mapToDouble(GossipTrial.Plan::work).sum(),
                progress);
        var results = new ArrayList<BenchResult>();
        for (var size : sizes) {
            progress.accept(
                    size.label() + " nodes: " + seeds(size.plan()) + ", steady state, state changes and a crash");
            results.addAll(whole(size, remaining));
        }
        for (var plan : losing) {
            var percent = Math.round(100 * plan.loss());
            progress.accept(LOSING_NODES + " nodes with " + percent + " % message loss: " + seeds(plan));
            results.addAll(behaviour("loss-" + percent, GossipTrial.of(plan, remaining::advance)));
        }
        return results;
    }

    private static GossipTrial.Plan losing(int percent) {
        return plan(LOSING_NODES, 3, 30, 300, 5).losing(percent / 100.0);
    }

    private static String seeds(GossipTrial.Plan plan) {
        return plan.seeds() == 1 ? "one seed" : plan.seeds() + " seeds";
    }

    private static List<BenchResult> whole(Size size, TimeLeft remaining) {
        var trial = GossipTrial.of(size.plan(), remaining::advance);
        var results = new ArrayList<BenchResult>();
        if (size.cpuTarget() > 0) {
            results.add(cost("full-" + size.name(), "CPU s/simulated s", trial.cpu(), size.cpuTarget()));
            results.add(cost("heap-" + size.name(), "MiB", exactly(trial.heap()), size.heapTargetMib()));
        }
        results.addAll(behaviour("nodes-" + size.name(), trial));
        return results;
    }

    private static BenchResult cost(String name, String unit, Percentiles<Double> ours, double target) {
        return target == 0
                ? withoutBaseline(name, unit, ours)
                : new BenchResult(name, unit, ours, exactly(target), "target", false);
    }

    private static List<BenchResult> behaviour(String name, GossipTrial trial) {
        var results = new ArrayList<BenchResult>();
        for (var percentile : PERCENTILES) {
            results.add(withoutBaseline(name + "/spread-" + percentile, "s", exactly(at(trial.spread(), percentile))));
        }
        for (var percentile : PERCENTILES) {
            double rounds = Math.ceil(at(trial.spread(), percentile));
            results.add(withoutBaseline(name + "/spread-rounds-" + percentile, "rounds of 1 s", exactly(rounds)));
        }
        for (var percentile : PERCENTILES) {
            results.add(
                    withoutBaseline(name + "/detected-" + percentile, "s", exactly(at(trial.convicted(), percentile))));
        }
        results.add(withoutBaseline(
                name + "/false-positives", "per node and hour", exactly(trial.falsePositivesPerNodeAndHour())));
        results.add(withoutBaseline(name + "/bytes", "per node and second", exactly(trial.bytesPerNodeAndSecond())));
        return results;
    }

    private static double at(List<Double> values, String percentile) {
        int percent = percentile.equals("max") ? 100 : Integer.parseInt(percentile.substring(1));
        return values.isEmpty() ? Double.NaN : new Percentiles<>(values).at(percent);
    }
}
