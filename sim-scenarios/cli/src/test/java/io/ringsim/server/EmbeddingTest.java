package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.Sink;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.host.HostSettings;
import io.ringsim.host.HostSettings.RingSettings;
import io.ringsim.host.HostedNode;
import io.ringsim.host.Ring;
import io.ringsim.host.RingHost;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingEvent;
import io.ringsim.schema.Definitions;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.Maintenance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests a ring embedded in an application's ActorSystem, without Akka Cluster. */
@ExtendWith(HostLogs.class)
class EmbeddingTest {
    private static final Duration TIMEOUT = Wait.LIMIT;
    private static final TableId ORDERS = new TableId("shop", "orders");
    private static final TableId RETURNS = new TableId("shop", "returns");

    /** An application actor that spawns a host as its child. */
    private static Behavior<String> shop(HostSettings settings, CompletableFuture<ActorRef<RingHost.Command>> host) {
        return Behaviors.setup(context -> {
            host.complete(context.spawn(RingHost.create(settings), "ring", DispatcherSelector.blocking()));
            return Behaviors.receiveMessage(close -> Behaviors.stopped());
        });
    }

    @Test
    void anEmbeddedRingKeepsRowsAcrossRestartsAndStopsWithItsParent(@TempDir Path directory) {
        var kit = TestHosts.kit("shop");
        try {
            var first = new CompletableFuture<ActorRef<RingHost.Command>>();
            var parent = kit.spawn(shop(settings(directory), first), "first");
            var modes = Ring.get(kit.system())
                    .events()
                    .collectType(RingEvent.NodeJoined.class)
                    .take(3)
                    .runWith(Sink.seq(), kit.system());
            awaitSettled(kit.system(), first.join());
            assertThat(modes.toCompletableFuture().join()).hasSize(3);
            var written = AskPattern.<Node.Command, WriteOutcome>ask(
                            node(kit.system(), first.join()),
                            replyTo -> new ClientCommand.Write(order("alice"), ConsistencyLevel.QUORUM, replyTo),
                            TIMEOUT,
                            kit.system().scheduler())
                    .toCompletableFuture()
                    .join();
            assertThat(written).isInstanceOf(WriteOutcome.Written.class);
            makeReturns(kit.system(), first.join());

            parent.tell("close");
            kit.createTestProbe().expectTerminated(first.join(), TIMEOUT);

            var second = new CompletableFuture<ActorRef<RingHost.Command>>();
            kit.spawn(shop(settings(directory), second), "second");
            awaitSettled(kit.system(), second.join());
            var found = AskPattern.<Node.Command, ReadOutcome>ask(
                            node(kit.system(), second.join()),
                            replyTo -> new ClientCommand.Read(
                                    PartitionQuery.all(ORDERS, key("alice")), ConsistencyLevel.QUORUM, replyTo),
                            TIMEOUT,
                            kit.system().scheduler())
                    .toCompletableFuture()
                    .join();
            assertThat(found).isInstanceOf(ReadOutcome.Found.class);
            assertThat(((ReadOutcome.Found) found).partition().rowCount()).isOne();
            var returned = ask(
                    kit.system(),
                    second.join(),
                    ReadOutcome.class,
                    replyTo -> new ClientCommand.ReadRange(
                            RangeQuery.all(RETURNS, Partitioner.MURMUR3, 10), ConsistencyLevel.QUORUM, replyTo));
            assertThat(((ReadOutcome.Page) returned).rows()).isOne();
            assertThat(chore(kit.system(), second.join(), RingHost.MaintenanceTask.FLUSH))
                    .isInstanceOf(Maintenance.Done.class);
            assertThat(chore(kit.system(), second.join(), RingHost.MaintenanceTask.COMPACT))
                    .isInstanceOf(Maintenance.Done.class);
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Tag("full")
    @Test
    void driversConnectToAHostWithCqlPorts(@TempDir Path directory) throws IOException {
        var taken = new ServerSocket(TestPorts.reserve(), 1, InetAddress.getLoopbackAddress());
        int port = taken.getLocalPort();
        var alone = HostSettings.of(settings(directory).ring(), "n", new Location("dc1", "r1"), 1, directory);
        var settings = alone.with(alone.joining().asSeed())
                .with(alone.tuning().requests().withTimeout(TIMEOUT))
                .with(new ClientPorts("127.0.0.1", port));
        var kit = TestHosts.kit("shop");
        try {
            var host = kit.spawn(RingHost.create(settings), DispatcherSelector.blocking());
            Wait.until(
                    "the node says that its port is taken",
                    () -> problem(kit.system(), host).contains("clients cannot reach it at /127.0.0.1:" + port));
            taken.close();
            Wait.until(
                    "the port is tried again", () -> problem(kit.system(), host).isEmpty());
            try (var session = TestHosts.driver("127.0.0.1", port).build()) {
                session.execute(
                        "CREATE KEYSPACE app WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
                session.execute("CREATE TABLE app.teas (name text PRIMARY KEY, price int)");
                session.execute("INSERT INTO app.teas (name, price) VALUES ('oolong', 7)");
                assertThat(session.execute("SELECT price FROM app.teas").one().getInt(0))
                        .isEqualTo(7);
            }
        } finally {
            kit.shutdownTestKit();
        }
    }

    private static String problem(ActorSystem<?> system, ActorRef<RingHost.Command> host) {
        var state = AskPattern.<RingHost.Command, RingHost.State>ask(
                        host, RingHost.GetState::new, TIMEOUT, system.scheduler())
                .toCompletableFuture()
                .join();
        var node = state.nodes().get(0);
        return node.problem().orElse(node.mode() == Mode.NORMAL ? "" : "no member yet");
    }

    /** Creates a table through a client while the ring is running, and writes a row to it. */
    private static void makeReturns(ActorSystem<?> system, ActorRef<RingHost.Command> host) {
        var schema = ask(system, host, Node.State.class, Node.GetState::new).schema();
        var next = schema.withDefinition(Definitions.table("shop", "returns", ""));
        var changed = ask(system, host, SchemaOutcome.class, replyTo -> new Node.ChangeSchema(schema, next, replyTo));
        assertThat(changed)
                .isInstanceOfSatisfying(
                        SchemaOutcome.Changed.class,
                        done -> assertThat(done.late()).isEmpty());
        var row = Row.of(Bytes.EMPTY, Cell.live(Bytes.utf8("item"), 1, Bytes.utf8("tea")));
        var write = Mutation.of(RETURNS, Partition.of(key("alice"), row));
        assertThat(ask(
                        system,
                        host,
                        WriteOutcome.class,
                        replyTo -> new ClientCommand.Write(write, ConsistencyLevel.ALL, replyTo)))
                .isInstanceOf(WriteOutcome.Written.class);
    }

    private static <T> T ask(
            ActorSystem<?> system,
            ActorRef<RingHost.Command> host,
            Class<T> type,
            Function<ActorRef<T>, Node.Command> request) {
        return type.cast(
                AskPattern.<Node.Command, T>ask(node(system, host), request::apply, TIMEOUT, system.scheduler())
                        .toCompletableFuture()
                        .join());
    }

    private static Maintenance.Result chore(
            ActorSystem<?> system, ActorRef<RingHost.Command> host, RingHost.MaintenanceTask chore) {
        return AskPattern.<RingHost.Command, Maintenance.Result>ask(
                        host,
                        replyTo -> new RingHost.Maintain(new NodeId("n-1"), chore, replyTo),
                        TIMEOUT,
                        system.scheduler())
                .toCompletableFuture()
                .join();
    }

    private static HostSettings settings(Path directory) {
        var replication = new TreeMap<String, String>();
        replication.put("replication_factor", "3");
        var ring = new RingSettings(
                "Test Cluster",
                Partitioner.MURMUR3,
                List.of(new Keyspace("shop", ReplicationStrategy.of("SimpleStrategy", replication))),
                List.of(TableMetadata.standard(ORDERS)));
        var settings = HostSettings.of(ring, "n", new Location("dc1", "r1"), 3, directory);
        return settings.with(settings.joining().asSeed())
                .with(settings.tuning().requests().withTimeout(TIMEOUT));
    }

    private static void awaitSettled(ActorSystem<?> system, ActorRef<RingHost.Command> host) {
        Wait.until("all nodes are members", () -> {
            var state = AskPattern.<RingHost.Command, RingHost.State>ask(
                            host, RingHost.GetState::new, TIMEOUT, system.scheduler())
                    .toCompletableFuture()
                    .join();
            return state.nodes().stream().allMatch(HostedNode::isSettled)
                    && state.endpoints().size() == 3;
        });
        Wait.until(
                "the first node has marked the others up",
                () -> ask(system, host, Node.State.class, Node.GetState::new)
                                .knowledge()
                                .up()
                                .size()
                        == 2);
    }

    private static ActorRef<Node.Command> node(ActorSystem<?> system, ActorRef<RingHost.Command> host) {
        return AskPattern.<RingHost.Command, RingHost.Found>ask(
                        host, replyTo -> new RingHost.FindNode(new NodeId("n-1"), replyTo), TIMEOUT, system.scheduler())
                .toCompletableFuture()
                .join()
                .node()
                .orElseThrow();
    }

    private static Mutation order(String customer) {
        var row = Row.of(Bytes.utf8("order"), Cell.live(Bytes.utf8("item"), 1, Bytes.utf8("tea")));
        return Mutation.of(ORDERS, Partition.of(key(customer), row));
    }

    private static Key key(String text) {
        return Key.of(Partitioner.MURMUR3, Bytes.utf8(text));
    }
}
