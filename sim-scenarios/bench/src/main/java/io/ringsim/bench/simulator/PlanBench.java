package io.ringsim.bench.simulator;

import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.SourceChoice;
import io.ringsim.run.RingRunner;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.RealWorld;
import io.ringsim.setup.RingDesign;
import io.ringsim.workload.Percentiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Measures the time to plan a bootstrap into 1,000 nodes, and to simulate one into 6 and into 1,000 nodes. */
public final class PlanBench implements Bench {
    private static final int NODES = BenchScale.of(1_000, 100);
    private static final int FEW_NODES = 6;
    private static final double PLAN_TARGET_SECONDS = 2;
    private static final double BOOTSTRAP_TARGET_SECONDS = 5;
    private static final double LARGE_TARGET_SECONDS = 60;
    private static final int PLAN_ROUNDS = BenchScale.of(5, 1);
    private static final int BOOTSTRAP_ROUNDS = BenchScale.of(3, 1);
    private static final long BYTES_PER_NODE = BenchScale.of(1L << 40, 1L << 30);
    private static final NodeId JOINER = new NodeId("joiner");
    private static final Location PLACE = new Location("dc1", "r1");

    private final boolean isFull;

    public PlanBench() {
        this(false);
    }

    private PlanBench(boolean isFull) {
        this.isFull = isFull;
    }

    /** Adds a scenario of 10,000 nodes, with its set-up and all checks. */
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
        progress.accept(String.format(Locale.ROOT, "planning a bootstrap into %,d nodes of 256 tokens, RF 3", NODES));
        results.add(result("plan-1000x256", seconds(PLAN_ROUNDS, () -> plan(256)), PLAN_TARGET_SECONDS));

        progress.accept("running a bootstrap into nodes of 16 tokens, with all checks");
        var few = seconds(BOOTSTRAP_ROUNDS, () -> bootstrap(FEW_NODES));
        results.add(BenchResult.withoutBaseline("bootstrap-6x16", "s", few));
        var many = seconds(BOOTSTRAP_ROUNDS, () -> bootstrap(NODES));
        results.add(result("bootstrap-1000x16", many, BOOTSTRAP_TARGET_SECONDS));

        if (isFull) {
            progress.accept(
                    String.format(Locale.ROOT, "running a bootstrap into %,d nodes with all checks", 10 * NODES));
            results.add(result("bootstrap-10000x16", seconds(1, () -> bootstrap(10 * NODES)), LARGE_TARGET_SECONDS));
        }
        return results;
    }

    private static BenchResult result(String name, Percentiles<Double> measured, double target) {
        return new BenchResult(name, "s", measured, Percentiles.exactly(target), "target", false);
    }

    @RealWorld("measures wall time")
    private static Percentiles<Double> seconds(int rounds, Runnable work) {
        var measured = new ArrayList<Double>();
        for (int round = 0; round < rounds; round++) {
            long began = System.nanoTime();
            work.run();
            measured.add((System.nanoTime() - began) / 1e9);
        }
        return new Percentiles<>(measured);
    }

    /** Plans a bootstrap from a plain list of nodes and tokens. Building the ring is part of the measurement. */
    private static void plan(int tokensPerNode) {
        var design = design(tokensPerNode);
        var movement = RangeMovement.bootstrap(
                RingView.of(design.ring()),
                design.keyspaces(),
                JOINER,
                PLACE,
                joinerTokens(design, tokensPerNode),
                SourceChoice.strict(Proximity.BY_LOCATION));
        if (!(movement instanceof RangeMovement plan) || plan.transfers().size() < tokensPerNode) {
            throw new IllegalStateException("planning failed: " + movement);
        }
    }

    private static void bootstrap(int nodes) {
        var source = Source.of("large", String.format(Locale.ROOT, """
            ringsim: 1
            ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: %d, num_tokens: 16 } } }
            keyspaces:
              ks: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { t: { data_per_node: %dB } } }
            timeline: [{ at: 10s, do: bootstrap, node: joiner }]
            """, nodes, BYTES_PER_NODE));
        var result = new RingRunner()
                .run(ScenarioReader.read(source, Path.of("."), List.of(), new Problems()), 42, RunListener.SILENT);
        if (result.outcome() != RunResult.Verdict.PASSED) {
            throw new IllegalStateException("the scenario did not pass: " + result.reason());
        }
    }

    private static RingDesign design(int tokensPerNode) {
        var randomness = Randomness.of(42);
        var taken = new TreeSet<Token>();
        var members = new ArrayList<RingDesign.Member>();

        for (int i = 1; i <= NODES; i++) {
            var node = new NodeId("n" + i);
            var tokens = RingDesign.generateTokens(Partitioner.MURMUR3, randomness, node, tokensPerNode, taken);
            members.add(new RingDesign.Member(node, new Location("dc1", "r" + (i % 3 + 1)), tokens));
        }
        var options = new TreeMap<String, String>();
        options.put("replication_factor", "3");

        return new RingDesign(
                Partitioner.MURMUR3,
                members,
                List.of(new Keyspace("ks", ReplicationStrategy.of("SimpleStrategy", options))),
                List.of());
    }

    private static List<Token> joinerTokens(RingDesign design, int count) {
        var taken = new TreeSet<Token>();
        design.members().forEach(member -> taken.addAll(member.tokens()));
        return RingDesign.generateTokens(Partitioner.MURMUR3, Randomness.of(42), JOINER, count, taken);
    }
}
