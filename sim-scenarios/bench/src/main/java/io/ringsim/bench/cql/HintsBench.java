package io.ringsim.bench.cql;

import akka.actor.typed.ActorSystem;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchFolder;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.client.RequestListener;
import io.ringsim.host.HostParts;
import io.ringsim.host.HostSettings;
import io.ringsim.host.RingHost;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.RealWorld;
import io.ringsim.workload.Attempt.Result;
import io.ringsim.workload.Percentiles;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Measures the rate at which hints are delivered to a restarted node at the default throttle. The baseline is the rate
 * of the writes that created the hints while the node was stopped.
 */
@RealWorld("measures real time")
public final class HintsBench implements Bench {
    private static final int ROWS = BenchScale.of(30_000, 200);
    private static final int VALUE_BYTES = 8;
    private static final int IN_FLIGHT = 64;
    private static final int NODES = 3;

    /** A listener that records when the number of pending hints first decreases, and when it reaches zero. */
    @RealWorld("measures real time")
    private static final class Backlog implements RequestListener {
        private final Map<NodeId, Integer> pendingHintCounts = new ConcurrentHashMap<>();
        private final CompletableFuture<Long> firstDeliveryNanos = new CompletableFuture<>();
        private final CompletableFuture<Long> lastDeliveryNanos = new CompletableFuture<>();

        @Override
        public void onCompleted(Kind kind, Result result, long nanos) {}

        @Override
        public void onPendingHints(NodeId node, int count, long bytes) {
            Integer previous = pendingHintCounts.put(node, count);
            if (previous != null && count < previous) {
                firstDeliveryNanos.complete(System.nanoTime());
                if (pendingHintCounts.values().stream().allMatch(left -> left == 0)) {
                    lastDeliveryNanos.complete(System.nanoTime());
                }
            }
        }

        double awaitDeliverySeconds() {
            return (lastDeliveryNanos.orTimeout(10, TimeUnit.MINUTES).join() - firstDeliveryNanos.join()) / 1e9;
        }
    }

    @Override
    public String name() {
        return "hints";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        try (var folder = BenchFolder.create("hints")) {
            var ring = new HostSettings.RingSettings("bench", Partitioner.MURMUR3, List.of(), List.of());
            var settings = HostSettings.of(ring, "n", new Location("datacenter1", "rack1"), NODES, folder.path())
                    .with(new ClientPorts("127.0.0.1", 0));
            var backlog = new Backlog();
            var system = ActorSystem.create(
                    HostParts.of(HostDisks.inDirectory(folder.path()), backlog).hostBehavior(settings), "bench");
            try {
                return List.of(
                        measure(system, RingHost.ofGuardian(system, settings, system::terminate), backlog, progress));
            } finally {
                system.terminate();
                system.getWhenTerminated().toCompletableFuture().join();
            }
        }
    }

    private static BenchResult measure(
            ActorSystem<?> system, RingHost host, Backlog backlog, Consumer<String> progress) {
        try (var driver = new CqlLoad(EmbeddingBench.contactPoints(system, host), NODES)) {
            var stopped = host.node("n-" + NODES);
            stopped.stop().result().toCompletableFuture().join();
            progress.accept("writing");
            var writes = driver.insert(ROWS, IN_FLIGHT, DefaultConsistencyLevel.QUORUM, VALUE_BYTES);
            stopped.start().result().toCompletableFuture().join();
            progress.accept("delivering hints");
            double hintsPerSecond = ROWS / backlog.awaitDeliverySeconds();
            return new BenchResult(
                    "hints-small-rows",
                    "rows/s",
                    Percentiles.exactly(hintsPerSecond),
                    Percentiles.exactly(writes.perSecond()),
                    "their writes",
                    /* largerIsBetter= */ true);
        }
    }
}
