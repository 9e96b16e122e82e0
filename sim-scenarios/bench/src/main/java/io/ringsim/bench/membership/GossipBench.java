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
    private static final List<Integer> LOSS_PERCENTAGES = List.of(0, 5, 20, 40);
    private static final int LOSSY_RING_NODES = 100;

    /**
     * A ring size to measure. A target of 0 means no target. Without a CPU target, the cost is too small to measure and
     * is not reported.
     */
    private record Size(String name, String label, GossipTrial.Plan plan, double cpuTarget, double heapTargetMib) {}

    private static final double NO_TARGET = 0;

    // The arguments of plan() are: nodes, seeds, warm-up seconds, measured seconds, state changes.
    private static final List<Size> SMALL = List.of(
            new Size("10", "10", plan(10, 20, 30, 60, 9), NO_TARGET, NO_TARGET),
            new Size("100", "100", plan(100, 5, 30, 60, 10), NO_TARGET, NO_TARGET),
            new Size("1k", "1,000", plan(1_000, 2, 30, 30, 5), /* cpuTarget= */ 0.1, NO_TARGET));
    private static final Size LARGE =
            new Size("10k", "10,000", plan(10_000, 1, 20, 15, 1), /* cpuTarget= */ 2, /* heapTargetMib= */ 4_096);

    private final List<Size> sizes;

    /** Creates the benchmark for rings of up to 1,000 nodes. */
    public GossipBench() {
        this(SMALL);
    }

    private GossipBench(List<Size> sizes) {
        this.sizes = List.copyOf(sizes);
    }

    private static GossipTrial.Plan plan(
            int nodes, int seeds, int warmUpSeconds, int measurementSeconds, int changeCount) {
        return new GossipTrial.Plan(
                nodes,
                BenchScale.of(seeds, 1),
                /* loss= */ 0,
                Duration.ofSeconds(BenchScale.of(warmUpSeconds, 10)),
                Duration.ofSeconds(BenchScale.of(measurementSeconds, 5)),
                BenchScale.of(changeCount, 1));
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
        var lossyPlans = LOSS_PERCENTAGES.stream().map(GossipBench::lossyPlan).toList();
        double totalWork = sizes.stream()
                        .mapToDouble(size -> size.plan().work())
                        .sum()
                + lossyPlans.stream().mapToDouble(GossipTrial.Plan::work).sum();
        var timeLeft = new TimeLeft(totalWork, progress);
        var results = new ArrayList<BenchResult>();
        for (var size : sizes) {
            progress.accept(size.label() + " nodes: " + describeSeeds(size.plan())
                    + ", steady state, state changes and a crash");
            results.addAll(measureSize(size, timeLeft));
        }
        for (var plan : lossyPlans) {
            var percent = Math.round(100 * plan.loss());
            progress.accept(LOSSY_RING_NODES + " nodes with " + percent + " % message loss: " + describeSeeds(plan));
            results.addAll(behaviourResults("loss-" + percent, GossipTrial.run(plan, timeLeft::advance)));
        }
        return results;
    }

    private static GossipTrial.Plan lossyPlan(int percent) {
        return plan(
                        LOSSY_RING_NODES,
                        /* seeds= */ 3,
                        /* warmUpSeconds= */ 30,
                        /* measurementSeconds= */ 300,
                        /* changeCount= */ 5)
                .withLoss(percent / 100.0);
    }

    private static String describeSeeds(GossipTrial.Plan plan) {
        return plan.seeds() == 1 ? "one seed" : plan.seeds() + " seeds";
    }

    private static List<BenchResult> measureSize(Size size, TimeLeft timeLeft) {
        var trial = GossipTrial.run(size.plan(), timeLeft::advance);
        var results = new ArrayList<BenchResult>();
        if (size.cpuTarget() != NO_TARGET) {
            results.add(costResult(
                    "full-" + size.name(), "CPU s/simulated s", trial.cpuSecondsPerSecond(), size.cpuTarget()));
            results.add(costResult("heap-" + size.name(), "MiB", exactly(trial.heapMib()), size.heapTargetMib()));
        }
        results.addAll(behaviourResults("nodes-" + size.name(), trial));
        return results;
    }

    private static BenchResult costResult(String name, String unit, Percentiles<Double> ours, double target) {
        return target == NO_TARGET
                ? withoutBaseline(name, unit, ours)
                : new BenchResult(name, unit, ours, exactly(target), "target", /* largerIsBetter= */ false);
    }

    private static List<BenchResult> behaviourResults(String name, GossipTrial trial) {
        var results = new ArrayList<BenchResult>();
        for (var percentile : PERCENTILES) {
            results.add(withoutBaseline(
                    name + "/spread-" + percentile,
                    "s",
                    exactly(percentileOf(trial.propagationSeconds(), percentile))));
        }
        for (var percentile : PERCENTILES) {
            double rounds = Math.ceil(percentileOf(trial.propagationSeconds(), percentile));
            results.add(withoutBaseline(name + "/spread-rounds-" + percentile, "rounds of 1 s", exactly(rounds)));
        }
        for (var percentile : PERCENTILES) {
            results.add(withoutBaseline(
                    name + "/detected-" + percentile,
                    "s",
                    exactly(percentileOf(trial.detectionSeconds(), percentile))));
        }
        results.add(withoutBaseline(
                name + "/false-positives", "per node and hour", exactly(trial.falsePositivesPerNodeAndHour())));
        results.add(withoutBaseline(name + "/bytes", "per node and second", exactly(trial.bytesPerNodeAndSecond())));
        return results;
    }

    private static double percentileOf(List<Double> values, String percentile) {
        int percent = percentile.equals("max") ? 100 : Integer.parseInt(percentile.substring(1));
        return values.isEmpty() ? Double.NaN : new Percentiles<>(values).at(percent);
    }
}
