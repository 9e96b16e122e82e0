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
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Measures the delivery of the hints for a stopped node at the default throttle, beside the writes that caused them. */
@RealWorld("measures real time")
public final class HintsBench implements Bench {
    private static final int ROWS = BenchScale.of(30_000, 200);
    private static final int VALUE_BYTES = 8;
    private static final int IN_FLIGHT = 64;
    private static final int NODES = 3;

    /** Notes the time of the first and of the last delivery. */
    @RealWorld("measures real time")
    private static final class Backlog implements RequestListener {
        private final Map<NodeId, Integer> pending = new ConcurrentHashMap<>();
        private final CompletableFuture<Long> firstDelivery = new CompletableFuture<>();
        private final CompletableFuture<Long> lastDelivery = new CompletableFuture<>();

        @Override
        public void onCompleted(Kind kind, Result result, long nanos) {}

        @Override
        public void onPendingHints(NodeId node, int count, long bytes) {
            if (count < Objects.requireNonNullElse(pending.put(node, count), 0)) {
                firstDelivery.complete(System.nanoTime());
                if (pending.values().stream().allMatch(left -> left == 0)) {
                    lastDelivery.complete(System.nanoTime());
                }
            }
        }

        double awaitSeconds() {
            return (lastDelivery.orTimeout(10, TimeUnit.MINUTES).join() - firstDelivery.join()) / 1e9;
        }
    }

    @Override
    public String name() {
        return "hints";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        try (var folder = BenchFolder.fresh("hints")) {
            var ring = new HostSettings.RingSettings("bench", Partitioner.MURMUR3, List.of(), List.of());
            var settings = HostSettings.of(ring, "n", new Location("datacenter1", "rack1"), NODES, folder.path())
                    .with(new ClientPorts("127.0.0.1", 0));
            var backlog = new Backlog();
            var system = ActorSystem.create(
                    HostParts.of(HostDisks.in(folder.path()), backlog).host(settings), "bench");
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
            var written = driver.insert(ROWS, IN_FLIGHT, DefaultConsistencyLevel.QUORUM, VALUE_BYTES);
            stopped.start().result().toCompletableFuture().join();
            progress.accept("delivering hints");
            double delivered = ROWS / backlog.awaitSeconds();
            return new BenchResult(
                    "hints-small-rows",
                    "rows/s",
                    Percentiles.exactly(delivered),
                    Percentiles.exactly(written.perSecond()),
                    "their writes",
                    true);
        }
    }
}
