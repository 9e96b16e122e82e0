package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.ringsim.metadata.RingFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades three {@code ringsim node} processes to a {@link NextRelease}, while a driver writes and reads at QUORUM. */
@Tag("processes")
@EnabledOnOs(value = OS.LINUX, disabledReason = "each host needs its own loopback address")
@ExtendWith(HostLogs.class)
class RollingUpgradeTest {
    private static final int FORMAT = RingFormat.supported();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final int cqlPort = TestPorts.reserve();
    private final List<TestLan.Place> places = List.of(place(1), place(2), place(3));
    private final List<TestHost> hosts = new ArrayList<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger rows = new AtomicInteger();
    private volatile boolean isLoading = true;
    private int tables;

    @Test
    void noRequestFailsWhileHostsAreUpgradedOneAtATime() throws Exception {
        var next = Optional.of(NextRelease.build(folder.resolve("next")));
        for (int i = 0; i < 3; i++) {
            hosts.add(start("h" + (i + 1), places.get(i)));
        }
        TestHost.awaitUp(hosts, 3);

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
                restart(hosts.get(0), next, FORMAT, session);
                restart(hosts.get(0), Optional.empty(), FORMAT, session);
                restart(hosts.get(1), next, FORMAT, session);
                restart(hosts.get(2), next, FORMAT, session);
                restart(hosts.get(0), next, FORMAT + 1, session);
            } finally {
                isLoading = false;
                for (var client : clients) {
                    client.join();
                }
            }

            assertThat(failures).isEmpty();
            assertThat(session.execute(atQuorum("SELECT id FROM shop.load"))).hasSize(rows.get());
        }
        assertThatTheEarlierReleaseIsRefused();
    }

    private static TestLan.Place place(int number) {
        return new TestLan.Place("127.0.0." + number, TestPorts.reserve(), TestPorts.reserve(), List.of());
    }

    private TestHost start(String name, TestLan.Place place) throws IOException {
        var host = TestHost.of(folder, name, name, place, places, 1);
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
    private void restart(TestHost host, Optional<Path> classes, int ringFormat, CqlSession session) throws IOException {
        assertThat(host.terminate()).isZero();
        awaitLoad();
        host.useClasses(classes);
        host.startCommand();
        TestHost.awaitUp(hosts, 3);
        awaitDriver(session);
        awaitLoad();
        session.getMetadata().getNodes().values().forEach(node -> useAllReplicas(session, node));

        assertThat(gauge(host, "supported_format")).isEqualTo(classes.isPresent() ? FORMAT + 1 : FORMAT);
        Wait.untilAsserted(
                "the ring uses format " + ringFormat,
                () -> assertThat(hosts).allMatch(each -> gauge(each, "ring_format") == ringFormat));
        assertThat(failures).isEmpty();
    }

    private static void awaitDriver(CqlSession session) {
        Wait.untilAsserted(
                "the driver is connected to all hosts",
                () -> assertThat(session.getMetadata().getNodes().values())
                        .hasSize(3)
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

    private static int gauge(TestHost host, String name) {
        return host.page("/metrics")
                .lines()
                .filter(line -> line.startsWith("ringsim_" + name + " "))
                .map(line -> (int) Double.parseDouble(line.substring(line.indexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    private void assertThatTheEarlierReleaseIsRefused() throws IOException {
        var refusal = RingFormat.refusalMessage(FORMAT + 1, FORMAT);
        start("h4", place(4));
        Wait.untilAsserted(
                "a new host reports that it is too old",
                () -> assertThat(folder.resolve("h4.log")).content().contains("this host cannot join", refusal));

        var member = hosts.get(0);
        assertThat(member.terminate()).isZero();
        member.useClasses(Optional.empty());
        member.startCommand();
        assertThat(member.awaitEnd().code()).isEqualTo(5);
        assertThat(folder.resolve("h1.log")).content().contains(refusal + ". Nothing was changed");
    }
}
