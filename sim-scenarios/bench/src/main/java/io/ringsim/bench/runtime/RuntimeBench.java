package io.ringsim.bench.runtime;

import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.Alternation.Timer;
import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.bench.harness.TimeBudget;
import java.util.List;
import java.util.function.Consumer;

/** Measures the message and timer throughput of the simulation runtime, and the heap footprint of an actor. */
public record RuntimeBench(TimeBudget budget) implements Bench {
    private static final int ROUNDS = BenchScale.of(5, 1);
    private static final int WARMUP_ROUNDS = BenchScale.of(2, 0);
    private static final String BARE = "a bare priority-queue event loop with the same messages";
    private static final String PER_CPU_SECOND = "messages/cpu-s";

    private static final PingPong PING_PONG = new PingPong(100, BenchScale.of(20_000, 100));

    @Override
    public String name() {
        return "runtime";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        budget.divideAmong(6); // three cases of ping-pong, and three of gossip
        progress.accept("ping-pong between 100 pairs of actors");
        var bare = compareCpuRate("ping-pong-100/bare", PING_PONG.simulated(), BARE, PING_PONG.bare());
        var queue = compareCpuRate(
                "ping-pong-100/queue",
                PING_PONG.simulated(),
                "a bare FIFO task queue without a clock",
                PING_PONG.queue());
        progress.accept("ping-pong against Akka's default dispatcher");
        var akka = compareWithAkka();
        progress.accept("timer-driven gossip between 1,000 actors");
        var thousand = measureGossip("gossip-1k/bare", new GossipLoad(1_000, BenchScale.of(200, 2)));
        progress.accept("timer-driven gossip between 10,000 actors");
        var tenThousand = measureGossip("gossip-10k/bare", new GossipLoad(10_000, BenchScale.of(20, 1)));
        progress.accept("timer-driven gossip between 100,000 actors");
        var hundredThousand = measureGossip("gossip-100k/bare", new GossipLoad(100_000, BenchScale.of(4, 1)));
        progress.accept("heap footprint of 50,000 idle actors");
        return List.of(bare, queue, akka, thousand, tenThousand, hundredThousand, measureIdleNode());
    }

    private BenchResult compareWithAkka() {
        var measured =
                Alternation.of(budget, WARMUP_ROUNDS, ROUNDS, Timer.WALL, PING_PONG.simulated(), PING_PONG.real());
        return BenchResult.ofRate(
                "ping-pong-100/akka", "messages/s", measured, "Akka's default dispatcher on all cores");
    }

    private BenchResult measureGossip(String name, GossipLoad load) {
        return compareCpuRate(name, load.simulated(), BARE, load.bare());
    }

    private BenchResult compareCpuRate(
            String name, Alternation.Load ours, String referenceName, Alternation.Load reference) {
        var measured = Alternation.of(budget, WARMUP_ROUNDS, ROUNDS, Timer.THREAD_CPU, ours, reference);
        return BenchResult.ofRate(name, PER_CPU_SECOND, measured, referenceName);
    }

    private static BenchResult measureIdleNode() {
        var load = new IdleNode(50_000);
        return new BenchResult(
                "idle-node-bytes",
                "bytes",
                load.simulated(ROUNDS),
                load.real(ROUNDS),
                "the same actor in a real Akka system",
                /* largerIsBetter= */ false);
    }
}
