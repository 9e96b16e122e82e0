package io.ringsim.bench.simulator;

import com.sun.management.OperatingSystemMXBean;
import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.Alternation.Timer;
import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.bench.harness.TimeBudget;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import io.ringsim.runtime.RealWorld;
import io.ringsim.scenario.Scenario;
import io.ringsim.sweep.Trial;
import io.ringsim.sweep.TrialExecutor;
import io.ringsim.workload.Percentiles;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Measures how many seeds a sweep runs per CPU hour, the speedup from a second core, and the {@link RowCase}. */
@RealWorld("measures real time")
public final class SweepBench implements Bench {
    private static final double SEEDS_PER_CPU_HOUR_TARGET = 5_000;
    private static final double NANOS_PER_HOUR = 3_600e9;
    private static final int SEEDS = BenchScale.of(60, 2);
    private static final int ROUNDS = BenchScale.of(5, 1);
    private static final int WARMUP_ROUNDS = BenchScale.of(2, 0);

    private static final String SCENARIO = """
        ringsim: 1
        name: sweep
        ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 5, num_tokens: 8 } } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables: { orders: { rows: 500, row: 200B } }
        workload: { table: shop.orders, clients: 3, rate: 10/s }
        timeline:
          - { at: 5s, do: bootstrap, node: n6, rack: r1 }
          - { at: 20s, fault: partition, between: [n1, n3], for: 20s }
          - { when: "n6 is NORMAL", do: decommission, node: n2 }
        expect:
          - { operation: bootstrap n6, outcome: completed }
          - { operation: decommission n2, outcome: completed }
        """;

    private final Scenario scenario =
            ScenarioReader.read(Source.of("sweep.yaml", SCENARIO), Path.of("."), List.of(), new Problems());
    private final TimeBudget budget;
    private long nextSeed = 1;

    public SweepBench(TimeBudget budget) {
        this.budget = budget;
    }

    @Override
    public String name() {
        return "sweep";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        progress.accept("sweeping a ring of five nodes that grows and shrinks, with rows and a partition");
        budget.divideAmong(3);
        var perHour = budget.repeat(WARMUP_ROUNDS, ROUNDS, any -> measureSeedsPerCpuHour());
        progress.accept("the same sweep, alternately on two cores and on one");
        var cores = Alternation.of(
                budget, 0, ROUNDS, Timer.WALL, () -> () -> sweep(/* jobs= */ 2), () -> () -> sweep(/* jobs= */ 1));
        var results = new ArrayList<>(List.of(
                new BenchResult(
                        "seeds-per-cpu-hour",
                        "seeds",
                        new Percentiles<>(perHour),
                        Percentiles.exactly(SEEDS_PER_CPU_HOUR_TARGET),
                        "target",
                        /* largerIsBetter= */ true),
                BenchResult.ofRate("two-cores/one", "seeds/s", cores, "the same sweep on one core")));
        progress.accept("a single run with large rows");
        results.add(new RowCase(budget).run());
        return results;
    }

    private double measureSeedsPerCpuHour() {
        long before = cpuNanos();
        long seeds = sweep(/* jobs= */ 1);
        return seeds * NANOS_PER_HOUR / (cpuNanos() - before);
    }

    /** Returns the CPU time of the whole process, because garbage collection is part of the cost. */
    private static long cpuNanos() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
    }

    /** Runs the next batch of seeds with the given number of parallel jobs, and returns the number of seeds. */
    private long sweep(int jobs) {
        long first = nextSeed;
        nextSeed += SEEDS;
        new TrialExecutor(RingRunner::new, jobs, () -> false)
                .run(number -> new Trial(scenario, first + number), SEEDS, any -> false, SweepBench::requirePassed);
        return SEEDS;
    }

    /** Throws if a run did not pass, because a failed run may end early and would inflate the measured rate. */
    static void requirePassed(RunResult result) {
        if (result.outcome() != RunResult.Verdict.PASSED) {
            throw new IllegalStateException("seed " + result.seed() + " did not pass: " + result.reason());
        }
    }
}
