package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A test fixture for upgrades: a ring of {@code ringsim node} processes, to which a driver writes and reads at QUORUM. A
 * parameter {@code release} selects the classes of a host before it starts.
 */
final class RingUnderClients {
    private final Path folder;
    private final int cqlPort = TestPorts.reserve();
    private final List<TestLan.Place> seeds = List.of(place(1), place(2), place(3));
    private final List<TestHost> hosts = new ArrayList<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger rows = new AtomicInteger();
    private volatile boolean isLoading = true;
    private int tables;

    /** The steps of an upgrade. */
    interface Procedure {
        void run(CqlSession session) throws IOException;
    }

    /** Founds a ring of the hosts h1, h2 and h3. */
    RingUnderClients(Path folder) throws IOException {
        this.folder = folder;
        for (int number = 1; number <= seeds.size(); number++) {
            hosts.add(start(number));
        }
        TestHost.awaitUp(hosts, hosts.size());
    }

    /** Returns a member, counting from 1. */
    TestHost host(int number) {
        return hosts.get(number - 1);
    }

    /** Runs a procedure under the clients, and asserts that no request has failed and no row is lost. */
    void run(Procedure procedure) throws IOException, InterruptedException {
        try (var session = TestHosts.driver("127.0.0.1", cqlPort).build()) {
            // A new coordinator speculates after half the read timeout, by default 2.5s. Half the long timeout of this
            // test exceeds a restart, so a read would wait for one stopped host, and then ask the next stopped one.
            session.execute("CREATE TABLE shop.load (id int PRIMARY KEY, v int) WITH speculative_retry = '2500ms'");
            var clients = Stream.generate(() -> new Thread(() -> load(session)))
                    .limit(4)
                    .toList();
            clients.forEach(Thread::start);
            try {
                awaitDriver(session);
                awaitLoad();
                procedure.run(session);
            } finally {
                isLoading = false;
                for (var client : clients) {
                    client.join();
                }
            }

            assertThat(failures).isEmpty();
            assertThat(session.execute(atQuorum("SELECT id FROM shop.load"))).hasSize(rows.get());
        }
    }

    private static TestLan.Place place(int number) {
        return new TestLan.Place("127.0.0." + number, TestPorts.reserve(), TestPorts.reserve(), List.of());
    }

    private TestHost start(int number) throws IOException {
        var place = seeds.get(number - 1);
        var host = TestHost.of(folder, "h" + number, "h" + number, place, seeds, 1);
        host.useLongTimeouts();
        host.option("-Dringsim.host.cql-port=" + cqlPort);
        host.startCommand();
        return host;
    }

    private void load(CqlSession session) {
        while (isLoading) {
            int id = rows.incrementAndGet();
            try {
                session.execute(atQuorum("INSERT INTO shop.load (id, v) VALUES (?, ?)", id, id));
                assertThat(session.execute(atQuorum("SELECT v FROM shop.load WHERE id = ?", id)))
                        .extracting(row -> row.getInt(0))
                        .containsExactly(id);
            } catch (RuntimeException | AssertionError failed) {
                failures.add("row " + id + ": " + failed);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20)); // leaves CPU time for the starting host
        }
    }

    /** The driver repeats an idempotent statement on another host if its connection closes. */
    private static SimpleStatement atQuorum(String cql, Object... values) {
        return SimpleStatement.newInstance(cql, values)
                .setConsistencyLevel(DefaultConsistencyLevel.QUORUM)
                .setIdempotent(true);
    }

    /** Follows the guide's procedure for one host, and checks the ring afterwards. */
    void restart(int number, Consumer<TestHost> release, CqlSession session) throws IOException {
        var host = host(number);
        assertThat(host.terminate()).isZero();
        awaitLoad();
        release.accept(host);
        host.startCommand();
        assertHealthy(session);
    }

    private void assertHealthy(CqlSession session) {
        TestHost.awaitUp(hosts, hosts.size());
        awaitDriver(session);
        awaitLoad();
        session.getMetadata().getNodes().values().forEach(node -> useAllReplicas(session, node));
        assertThat(failures).isEmpty();
    }

    private void awaitDriver(CqlSession session) {
        Wait.untilAsserted(
                "the driver is connected to all hosts",
                () -> assertThat(session.getMetadata().getNodes().values())
                        .hasSize(hosts.size())
                        .allMatch(node -> node.getOpenConnections() > 0 && !node.isReconnecting()));
    }

    private void awaitLoad() {
        int before = rows.get();
        Wait.until("the clients write 100 rows", () -> rows.get() > before + 100);
    }

    /** QUORUM would hide one replica that cannot read a message. */
    private void useAllReplicas(CqlSession session, Node coordinator) {
        var table = "shop.t" + ++tables;
        atAll(session, coordinator, "CREATE TABLE " + table + " (id int PRIMARY KEY)");
        Wait.until("all hosts have one schema version", session::checkSchemaAgreement);
        atAll(session, coordinator, "INSERT INTO " + table + " (id) VALUES (1) IF NOT EXISTS");
        atAll(
                session,
                coordinator,
                "BEGIN BATCH INSERT INTO %1$s (id) VALUES (2); INSERT INTO %1$s (id) VALUES (3); APPLY BATCH"
                        .formatted(table));
        assertThat(atAll(session, coordinator, "SELECT id FROM " + table + " WHERE id IN (1, 2, 3)"))
                .hasSize(3);
    }

    private static ResultSet atAll(CqlSession session, Node coordinator, String cql) {
        return session.execute(SimpleStatement.newInstance(cql)
                .setConsistencyLevel(DefaultConsistencyLevel.ALL)
                .setNode(coordinator));
    }
}
