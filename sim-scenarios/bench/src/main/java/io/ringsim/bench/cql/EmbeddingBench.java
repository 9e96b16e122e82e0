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

/**
 * Measures the APIs of an embedded ring against their usual alternatives, on the same nodes. It compares
 * {@code Table.put} of the Ring extension with the Java driver writing to the same table, and the ring's Akka
 * Persistence journal with akka-persistence-cassandra.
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
        budget.divideAmong(5); // four cases of puts, and persistence
        try (var folder = BenchFolder.create("embedding")) {
            var system = ActorSystem.create(Behaviors.<Void>empty(), "bench");
            try {
                return measure(system, folder, progress);
            } finally {
                system.terminate();
                system.getWhenTerminated().toCompletableFuture().join();
            }
        }
    }

    private List<BenchResult> measure(ActorSystem<?> system, BenchFolder folder, Consumer<String> progress) {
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
                results.add(comparePuts("put-", table, driver, inFlight, progress));
            }
            results.add(comparePuts(
                    "put-without-read-", table.withoutReadBeforeWrite(), driver, /* inFlight= */ 32, progress));
            results.add(comparePersistence(system, contacts.get(0), progress));
            return results;
        }
    }

    /** Blocks until all nodes of the host are up, and returns their CQL addresses. */
    static List<InetSocketAddress> contactPoints(ActorSystem<?> system, RingHost host) {
        var addresses = new ArrayList<InetSocketAddress>();
        for (int number = 1; number <= NODES; number++) {
            addresses.add(awaitAddress(system, host, new NodeId("n-" + number)));
        }
        return List.copyOf(addresses);
    }

    private static InetSocketAddress awaitAddress(ActorSystem<?> system, RingHost host, NodeId node) {
        var timeout = Duration.ofMinutes(1);
        var started = AskPattern.<RingHost.Command, Operation.Outcome>ask(
                host.ref(), replyTo -> new RingHost.AwaitNode(node, replyTo), timeout, system.scheduler());
        var lookup = started.thenCompose(any -> AskPattern.<RingHost.Command, RingHost.Found>ask(
                host.ref(), replyTo -> new RingHost.FindNode(node, replyTo), timeout, system.scheduler()));
        return lookup.toCompletableFuture().join().address().orElseThrow();
    }

    private BenchResult comparePersistence(
            ActorSystem<?> system, InetSocketAddress contact, Consumer<String> progress) {
        progress.accept("persisted events");
        var client = ActorSystem.create(Behaviors.<Void>empty(), "client", PersistenceLoad.cassandra(contact));
        try {
            var ours = new PersistenceLoad(system, "ringsim.persistence.journal", ENTITIES);
            var reference = new PersistenceLoad(client, "akka.persistence.cassandra.journal", ENTITIES);
            var measured = alternate(() -> ours.persist(ROWS / 4), () -> reference.persist(ROWS / 4));
            return BenchResult.ofRate("persist-" + ENTITIES, "events/s", measured, "akka-persistence-cassandra");
        } finally {
            client.terminate();
            client.getWhenTerminated().toCompletableFuture().join();
        }
    }

    private BenchResult comparePuts(
            String namePrefix, Table<Long, byte[]> table, CqlLoad driver, int inFlight, Consumer<String> progress) {
        progress.accept(inFlight + " in flight");
        int rows = inFlight == 1 ? ROWS / 10 : ROWS;
        var value = new byte[CqlLoad.VALUE_BYTES];
        var measured = alternate(
                () -> CqlLoad.run(rows, inFlight, key -> table.put(key, value, ConsistencyLevel.QUORUM))
                        .requests(),
                () -> driver.insert(rows, inFlight, DefaultConsistencyLevel.QUORUM)
                        .requests());
        return BenchResult.ofRate(namePrefix + inFlight, "rows/s", measured, "Java driver");
    }

    private Alternation alternate(Alternation.Work ours, Alternation.Work reference) {
        return Alternation.of(budget, WARMUP_ROUNDS, ROUNDS, Alternation.Timer.WALL, () -> ours, () -> reference);
    }
}
