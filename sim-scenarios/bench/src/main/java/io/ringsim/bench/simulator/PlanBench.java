package io.ringsim.bench.simulator;

import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.file.ScenarioLock;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.plan.Change;
import io.ringsim.plan.Forecast;
import io.ringsim.plan.LoadedRing;
import io.ringsim.ring.RingView;
import io.ringsim.run.RingRunner;
import io.ringsim.runtime.RealWorld;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.workload.Percentiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Measures the time to plan a bootstrap into 100 nodes, and to simulate one into 6 and into 1,000 nodes. */
public final class PlanBench implements Bench {
    private static final int NODES = BenchScale.of(1_000, 100);
    private static final int FEW_NODES = 6;
    private static final int TOKENS = BenchScale.of(256, 4);
    private static final long SEED = 42;
    private static final double PLAN_TARGET_SECONDS = 5;
    private static final double LARGE_PLAN_TARGET_SECONDS = 30;
    private static final double BOOTSTRAP_TARGET_SECONDS = 5;
    private static final double LARGE_TARGET_SECONDS = 60;
    private static final int BOOTSTRAP_ROUNDS = BenchScale.of(3, 1);
    private static final long BYTES_PER_NODE = BenchScale.of(1L << 40, 1L << 30);

    private final boolean isFull;

    public PlanBench() {
        this(false);
    }

    private PlanBench(boolean isFull) {
        this.isFull = isFull;
    }

    /** Adds a plan for 1,000 nodes, and a scenario of 10,000 nodes. */
    @Override
    public Optional<Bench> full() {
        return Optional.of(new PlanBench(true));
    }

    @Override
    public String name() {
        return "plan";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        var results = new ArrayList<BenchResult>();
        progress.accept(
                String.format(Locale.ROOT, "planning a bootstrap into %,d nodes of 256 tokens, RF 3", NODES / 10));
        results.add(
                result("plan-100x256", measureSeconds(/* rounds= */ 1, () -> plan(NODES / 10)), PLAN_TARGET_SECONDS));

        progress.accept("running a bootstrap into nodes of 16 tokens, with all checks");
        var smallRingSeconds = measureSeconds(BOOTSTRAP_ROUNDS, () -> bootstrap(FEW_NODES));
        results.add(BenchResult.withoutBaseline("bootstrap-6x16", "s", smallRingSeconds));
        var largeRingSeconds = measureSeconds(BOOTSTRAP_ROUNDS, () -> bootstrap(NODES));
        results.add(result("bootstrap-1000x16", largeRingSeconds, BOOTSTRAP_TARGET_SECONDS));

        if (isFull) {
            progress.accept(
                    String.format(Locale.ROOT, "planning a bootstrap into %,d nodes of 256 tokens, RF 3", NODES));
            results.add(result(
                    "plan-1000x256", measureSeconds(/* rounds= */ 1, () -> plan(NODES)), LARGE_PLAN_TARGET_SECONDS));
            progress.accept(
                    String.format(Locale.ROOT, "running a bootstrap into %,d nodes with all checks", 10 * NODES));
            results.add(result(
                    "bootstrap-10000x16",
                    measureSeconds(/* rounds= */ 1, () -> bootstrap(10 * NODES)),
                    LARGE_TARGET_SECONDS));
        }
        return results;
    }

    private static BenchResult result(String name, Percentiles<Double> measured, double target) {
        return new BenchResult(name, "s", measured, Percentiles.exactly(target), "target", /* largerIsBetter= */ false);
    }

    @RealWorld("measures wall time")
    private static Percentiles<Double> measureSeconds(int rounds, Runnable work) {
        var measured = new ArrayList<Double>();
        for (int round = 0; round < rounds; round++) {
            long began = System.nanoTime();
            work.run();
            measured.add((System.nanoTime() - began) / 1e9);
        }
        return new Percentiles<>(measured);
    }

    /** Forecasts the bootstrap of a new node into a ring with known tokens, including the cleanups that follow it. */
    private static void plan(int nodeCount) {
        var definition = bootstrapScenario(nodeCount, TOKENS, """
            profile: "5.0"
            model: { token_allocator: random, disk: { capacity: 4TiB } }
            """);
        var scenario = ScenarioLock.resolve(definition, SEED);
        var start = ScenarioRing.of(scenario, SEED);
        var ring = new LoadedRing(
                "large",
                RingView.of(start.design().ring()),
                start.design().keyspaces(),
                Optional.empty(),
                Optional.empty(),
                scenario.profile(),
                Optional.empty(),
                Optional.of(scenario),
                Optional.of(start),
                List.of());
        var change = Change.sequence("add", scenario.withTimeline(List.of()), scenario.bootstraps());
        var forecast = Forecast.of(
                change,
                ring,
                Forecast.Scope.CLEANUPS,
                (planned, listener, purpose, isReported) -> new RingRunner().run(planned, SEED, listener));
        if (!forecast.verdict().works()) {
            throw new IllegalStateException("planning failed: " + forecast.failures());
        }
    }

    private static Scenario bootstrapScenario(int nodeCount, int tokensPerNode, String settings) {
        var source =
                Source.of("large", String.format(Locale.ROOT, """
            ringsim: 1
            ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: %d, num_tokens: %d } } }
            keyspaces:
              ks: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { t: { data_per_node: %dB } } }
            timeline: [{ at: 10s, do: bootstrap, node: joiner }]
            %s
            """, nodeCount, tokensPerNode, BYTES_PER_NODE, settings));
        return ScenarioReader.read(source, Path.of("."), List.of(), new Problems());
    }

    private static void bootstrap(int nodeCount) {
        var result = new RingRunner().run(bootstrapScenario(nodeCount, 16, ""), SEED, RunListener.SILENT);
        if (result.outcome() != RunResult.Verdict.PASSED) {
            throw new IllegalStateException("the scenario did not pass: " + result.reason());
        }
    }
}
