package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.AskPattern;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.host.RingHost;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces the hosts of a cluster one by one after each loses its data directory, until no data is on its original
 * host. Messages and streams between the hosts use TLS with certificates.
 */
@ExtendWith(HostLogs.class)
@Tag("full")
class ReplaceHostTest {
    private static final Duration TIMEOUT = Wait.LIMIT;
    private static final TableId ORDERS = new TableId("shop", "orders");
    private static final int ROWS = 20;
    private static final String KEY_STORE = "host.p12";

    @TempDir
    private Path folder;

    private final SortedMap<String, HostProcess> hosts = new TreeMap<>();
    private final int seed = TestPorts.reserve();

    @AfterEach
    void stopAll() throws IOException {
        for (var host : hosts.values()) {
            host.close();
        }
    }

    @Test
    void theDataOfADeadHostIsStreamedOverTlsToItsReplacements() throws IOException {
        TestHosts.createKeyStore(folder, "secret");
        for (var name : List.of("h1", "h2", "h3")) {
            start(name, name.equals("h1") ? seed : TestPorts.reserve(), "auto-bootstrap = off");
            awaitSettled(name);
        }
        awaitAllUp();
        for (int row = 0; row < ROWS; row++) {
            var written = this.<WriteOutcome>ask("h1", write(row));
            assertThat(written).isInstanceOf(WriteOutcome.Written.class);
        }
        var tokens = tokens("h1", "h3-1");

        loseDirectory("h3");
        start("h4", TestPorts.reserve(), "replace { h4-1 = h3-1 }");
        awaitSettled("h4");
        awaitAllUp();
        Wait.until("the replaced is forgotten", () -> endpoint("h1", "h3-1").isEmpty());
        assertThat(tokens("h1", "h4-1")).isEqualTo(tokens);

        loseDirectory("h2");
        start("h2", TestPorts.reserve(), "replace { h2-1 = h2-1 }");
        awaitSettled("h2");
        awaitAllUp();
        for (int row = 0; row < ROWS; row++) {
            assertThat(this.<ReadOutcome>ask("h1", read(row))).isInstanceOf(ReadOutcome.Found.class);
        }
    }

    private void start(String name, int port, String more) throws IOException {
        var file = folder.resolve(name + ".conf");
        Files.writeString(file, """
            ringsim.host {
              name = %s
              port = %d
              seeds = ["127.0.0.1:%d"]
              data-directory = "%s"
              num-tokens = 4
              ring-delay = 100ms
              replace-delay = 100ms
              keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 2 }, tables = [orders] }
              admin.port = 0
              internode-tls {
                key-store = "%s", key-store-password = secret
                trust-store = ${ringsim.host.internode-tls.key-store}, trust-store-password = secret
              }
              %s
            }
            """.formatted(name, port, seed, folder.resolve(name), folder.resolve(KEY_STORE), more));
        hosts.put(name, TestHosts.start(file));
    }

    /** A member votes from the entry that admits it, so its directory can be lost at once. */
    private void loseDirectory(String name) throws IOException {
        stop(name);
        try (var files = Files.walk(folder.resolve(name))) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        awaitAllUp();
    }

    private void stop(String name) throws IOException {
        host(name).close();
        hosts.remove(name);
    }

    private HostProcess host(String name) {
        var host = hosts.get(name);
        if (host == null) {
            throw new IllegalArgumentException(name + " does not run");
        }
        return host;
    }

    private RingHost.State state(String host) {
        var process = host(host);
        return AskPattern.<RingHost.Command, RingHost.State>ask(
                        process.host().ref(),
                        RingHost.GetState::new,
                        TIMEOUT,
                        process.system().scheduler())
                .toCompletableFuture()
                .join();
    }

    /** Waits until each host sees exactly the running hosts up, as members. */
    private void awaitAllUp() {
        var nodes = nodes();
        for (var host : hosts.keySet()) {
            Wait.untilAsserted(host + " sees only " + nodes + " up", () -> {
                var knowledge = this.<Node.State>ask(host, Node.GetState::new).knowledge();
                assertThat(knowledge.up()).hasSize(nodes.size() - 1).isSubsetOf(nodes);
                assertThat(knowledge.view().ring().nodes()).containsAll(nodes);
            });
        }
    }

    private List<NodeId> nodes() {
        return hosts.keySet().stream().map(host -> new NodeId(host + "-1")).toList();
    }

    private void awaitSettled(String host) {
        Wait.until(
                host + " is a member", () -> state(host).nodes().stream().allMatch(node -> node.mode() == Mode.NORMAL));
    }

    private List<Endpoint> endpoint(String host, String node) {
        return state(host).endpoints().stream()
                .filter(endpoint -> endpoint.node().value().equals(node))
                .toList();
    }

    /** Returns the tokens that a node has announced. Gossip can lag behind the metadata log, so this waits for them. */
    private SortedSet<Token> tokens(String host, String node) {
        Wait.until(
                host + " has the tokens of " + node,
                () -> endpoint(host, node).stream()
                        .anyMatch(endpoint -> !endpoint.tokens().isEmpty()));
        return new TreeSet<>(endpoint(host, node).get(0).tokens());
    }

    private <T> T ask(String host, Function<ActorRef<T>, Node.Command> question) {
        var process = host(host);
        var node = AskPattern.<RingHost.Command, RingHost.Found>ask(
                        process.host().ref(),
                        replyTo -> new RingHost.FindNode(new NodeId(host + "-1"), replyTo),
                        TIMEOUT,
                        process.system().scheduler())
                .toCompletableFuture()
                .join()
                .node()
                .orElseThrow();
        return AskPattern.<Node.Command, T>ask(
                        node, question::apply, TIMEOUT, process.system().scheduler())
                .toCompletableFuture()
                .join();
    }

    private static Function<ActorRef<WriteOutcome>, Node.Command> write(int number) {
        var row = Row.of(Bytes.utf8("order"), Cell.live(Bytes.utf8("item"), 1, Bytes.utf8("tea")));
        var mutation = Mutation.of(ORDERS, Partition.of(key(number), row));
        return replyTo -> new ClientCommand.Write(mutation, ConsistencyLevel.ALL, replyTo);
    }

    private static Function<ActorRef<ReadOutcome>, Node.Command> read(int number) {
        return replyTo ->
                new ClientCommand.Read(PartitionQuery.all(ORDERS, key(number)), ConsistencyLevel.ALL, replyTo);
    }

    private static Key key(int number) {
        return Key.of(Partitioner.MURMUR3, Bytes.utf8("customer" + number));
    }
}
