package io.ringsim.bench.cql;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchFolder;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.bench.harness.TimeBudget;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.host.Codec;
import io.ringsim.host.HostSettings;
import io.ringsim.host.Ring;
import io.ringsim.host.RingHost;
import io.ringsim.host.Table;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.operation.Operation;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.RealWorld;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures {@code Table.put} of the Ring extension, beside the Java driver on the same nodes and the same table, and the ring's
 * journal, beside akka-persistence-cassandra on the same nodes.
 */
@RealWorld("measures real time")
public record EmbeddingBench(TimeBudget budget) implements Bench {
    private static final int ROWS = BenchScale.of(20_000, 200);
    private static final int ROUNDS = BenchScale.of(3, 1);
    private static final int WARMUP_ROUNDS = BenchScale.of(3, 0);
    private static final int NODES = 3;
    private static final int ENTITIES = 32;

    @Override
    public String name() {
        return "embedding";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        budget.divideAmong(5);
        try (var folder = BenchFolder.fresh("embedding")) {
            var system = ActorSystem.create(Behaviors.<Void>empty(), "bench");
            try {
                var ring = Ring.get(system);
                var host = ring.init(HostSettings.create(system)
                        .withNodes("n", NODES)
                        .withDirectory(folder.path())
                        .withLocation(new Location("datacenter1", "rack1"))
                        .with(new ClientPorts("127.0.0.1", 0)));
                var contacts = contactPoints(system, host);
                try (var driver = new CqlLoad(contacts, NODES)) {
                    var table = ring.table("ringsim_bench.rows", Codec.longs(), Codec.bytes());
                    var results = new ArrayList<BenchResult>();
                    for (int inFlight : List.of(128, 32, 1)) {
                        results.add(compare("put-", table, driver, inFlight, progress));
                    }
                    results.add(compare("put-without-read-", table.withoutReadBeforeWrite(), driver, 32, progress));
                    results.add(comparePersistence(system, contacts.get(0), progress));
                    return results;
                }
            } finally {
                system.terminate();
                system.getWhenTerminated().toCompletableFuture().join();
            }
        }
    }

    static List<InetSocketAddress> contactPoints(ActorSystem<?> system, RingHost host) {
        var timeout = Duration.ofMinutes(1);
        return IntStream.rangeClosed(1, NODES)
                .mapToObj(number -> new NodeId("n-" + number))
                .map(node -> AskPattern.<RingHost.Command, Operation.Outcome>ask(
                                host.ref(),
                                replyTo -> new RingHost.AwaitNode(node, replyTo),
                                timeout,
                                system.scheduler())
                        .thenCompose(listening -> AskPattern.<RingHost.Command, RingHost.Found>ask(
                                host.ref(),
                                replyTo -> new RingHost.FindNode(node, replyTo),
                                timeout,
                                system.scheduler()))
                        .toCompletableFuture()
                        .join()
                        .address()
                        .orElseThrow())
                .toList();
    }

    private BenchResult comparePersistence(
            ActorSystem<?> system, InetSocketAddress contact, Consumer<String> progress) {
        progress.accept("persisted events");
        var client = ActorSystem.create(Behaviors.<Void>empty(), "client", PersistenceLoad.cassandra(contact));
        try {
            var ours = new PersistenceLoad(system, "ringsim.persistence.journal", ENTITIES);
            var reference = new PersistenceLoad(client, "akka.persistence.cassandra.journal", ENTITIES);
            var measured = Alternation.of(
                    budget,
                    WARMUP_ROUNDS,
                    ROUNDS,
                    Alternation.Timer.WALL,
                    () -> () -> ours.persist(ROWS / 4),
                    () -> () -> reference.persist(ROWS / 4));
            return new BenchResult(
                    "persist-" + ENTITIES,
                    "events/s",
                    measured.ours(),
                    measured.reference(),
                    "akka-persistence-cassandra",
                    true);
        } finally {
            client.terminate();
            client.getWhenTerminated().toCompletableFuture().join();
        }
    }

    private BenchResult compare(
            String name, Table<Long, byte[]> table, CqlLoad driver, int inFlight, Consumer<String> progress) {
        progress.accept(inFlight + " in flight");
        int rows = inFlight == 1 ? ROWS / 10 : ROWS;
        var value = new byte[CqlLoad.BYTES];
        var measured = Alternation.of(
                budget,
                WARMUP_ROUNDS,
                ROUNDS,
                Alternation.Timer.WALL,
                () -> () -> CqlLoad.run(rows, inFlight, key -> table.put(key, value, ConsistencyLevel.QUORUM))
                        .nanos()
                        .size(),
                () -> () -> driver.insert(rows, inFlight, DefaultConsistencyLevel.QUORUM)
                        .nanos()
                        .size());
        return new BenchResult(name + inFlight, "rows/s", measured.ours(), measured.reference(), "Java driver", true);
    }
}
