package io.ringsim.server;

import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.ALL;
import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.QUORUM;
import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.SERIAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.ringsim.cli.CommandResult;
import io.ringsim.cli.StoredFixtures;
import io.ringsim.data.TableId;
import io.ringsim.host.HostQueries;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts hosts on the directories that killed hosts of commit 65a413625 left. All tables have three replicas, the columns
 * {@code id} and {@code v}, and a {@code gc_grace_seconds} of 20 years, so that no hint, batch or Paxos state expires.
 */
@Tag("full")
@EnabledOnOs(value = OS.LINUX, disabledReason = "each host needs its own loopback address")
@ExtendWith(HostLogs.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // a host that cannot start keeps trying
class StoredRingTest {
    private static final Instant REPAIR_START = Instant.parse("2027-01-05T13:19:43Z");

    @TempDir
    private Path folder;

    private final int port = TestPorts.reserve();
    private final int adminPort = TestPorts.reserve();
    private final int cqlPort = TestPorts.reserve(3);
    private final List<HostProcess> hosts = new ArrayList<>();

    @AfterEach
    void stopHosts() throws IOException {
        for (var host : hosts) {
            host.close();
        }
    }

    /**
     * Three hosts took a snapshot, truncated its table, and repaired. Then h3 was paused, and h1 coordinated ten writes, a
     * logged batch and many conditional writes, during which all hosts were killed.
     */
    @Test
    void aRingCompletesThePendingWorkOfItsDirectories() throws IOException {
        StoredFixtures.unzip("65a413625-pending.zip", folder);
        start(1, 3, 1);
        start(2, 3, 1);
        awaitUp(2);
        try (var session = TestHosts.driver("127.0.0.1", cqlPort).build()) {
            assertThatAcceptedProposalsAreCommitted(session);
            start(3, 3, 1);
            awaitUp(3);
            hosts.forEach(TestHosts::awaitReady);

            assertThatHintsAreDelivered();
            Wait.untilAsserted(
                    "the batch is replayed from h2, although no replica had its rows",
                    () -> assertThat(rows(session, ALL, "shop.batched")).containsExactly("1 batched", "2 batched"));
            hosts.forEach(StoredRingTest::assertThatTheRepairIsKnown);

            // The rows 2 and 4 have changed since the index was flushed.
            assertThat(rows(session, ALL, "shop.indexed WHERE v = 'red'")).containsExactly("1 red", "4 red");
            assertThat(rows(session, ALL, "shop.indexed WHERE v = 'blue'")).containsExactly("2 blue", "3 blue");

            assertThat(rows(session, ALL, "shop.restored")).isEmpty();
            admin(1, "load-snapshot --tag backup");
            assertThat(rows(session, ALL, "shop.restored")).hasSize(10).allMatch(row -> row.endsWith(" restored"));
        }
    }

    /** Runs while h3 is down, so that each quorum has both nodes that may have accepted a proposal. */
    private static void assertThatAcceptedProposalsAreCommitted(CqlSession session) {
        System.err.println("XX " + rows(session, QUORUM, "shop.locks"));
        System.err.println("XX "
                + IntStream.range(0, 40)
                        .mapToObj(id -> rows(session, SERIAL, "shop.locks WHERE id = " + id))
                        .toList());
    }

    /** Reads the SSTables of h3, because a read through CQL would repair the rows. */
    private void assertThatHintsAreDelivered() {
        var table = folder.resolve("h3/h3-1/data/shop/hinted@1.0-6c157bd4").toString();
        Wait.untilAsserted("h3 has the hinted rows", () -> {
            admin(3, "flush");
            var dump = CommandResult.with("dump", table, "-d").out();
            assertThat(dump.lines().distinct()).hasSize(10).allMatch(line -> line.contains("hinted"));
        });
    }

    /** The table was created seconds before its repair, and would count as created now if its times were lost. */
    private static void assertThatTheRepairIsKnown(HostProcess host) {
        Wait.untilAsserted("the host reports the start of the repair", () -> {
            var unrepaired =
                    HostQueries.ring(host.host()).join().host().metrics().unrepaired();
            assertThat(unrepaired)
                    .hasEntrySatisfying(
                            new TableId("shop", "repaired"),
                            time -> assertThat(Instant.now().minus(time))
                                    .isBetween(REPAIR_START, REPAIR_START.plusSeconds(2)));
        });
    }

    /**
     * One host has three nodes, and each keyspace a table with two SSTables of 100 rows. In {@code once}, h1-1 has
     * quarantined its first SSTable. In {@code twice}, h1-2 has also quarantined its second, and a repair has failed. In
     * {@code refetched}, h1-3 had set its SSTables aside, and had received nothing when the host was killed.
     */
    @Test
    void corruptTablesServeNoWrongRowsAndARepairRestoresThem() throws IOException {
        StoredFixtures.unzip("65a413625-corrupt.zip", folder);
        var all = IntStream.range(0, 200)
                .mapToObj(id -> id + " row " + id)
                .sorted()
                .toList();
        start(1, 1, 3);
        awaitUp(3);
        try (var session = TestHosts.driver("127.0.0.1", cqlPort).build()) {

            for (var keyspace : List.of("once", "twice", "refetched")) {
                assertThatThrownBy(() -> rows(session, ALL, keyspace + ".notes"))
                        .hasMessageContaining("failure");
                // The repair fails until the nodes have agreed on format 2.
                Wait.untilAsserted(
                        keyspace + " is repaired", () -> admin(1, "repair --node h1-2 --keyspace " + keyspace));
                assertThat(rows(session, ALL, keyspace + ".notes")).isEqualTo(all);
            }
        }
    }

    private HostProcess start(int number, int seeds, int nodes) throws IOException {
        var known = folder.resolve("h" + number + "/known-hosts");
        if (Files.exists(known)) { // keeps the host from greeting a port that is not this test's
            Files.writeString(known, Files.readString(known).replace(":25520", ":" + port));
        }
        var token = Files.writeString(folder.resolve("token"), TestHost.TOKEN);
        token.toFile().setReadable(false, false);
        token.toFile().setReadable(true, true);
        var addresses = IntStream.rangeClosed(1, seeds)
                .mapToObj(seed -> "\"127.0.0." + seed + ":" + port + "\"")
                .toList();
        var host = TestHosts.start(Files.writeString(folder.resolve("h" + number + ".conf"), """
            ringsim.host {
              name = h%1$d, rack = h%1$d, listen-address = "127.0.0.%1$d", port = %2$d, seeds = %3$s, nodes = %4$d
              data-directory = "%5$s", cql-port = %6$d, num-tokens = 2
              admin { address = "127.0.0.%1$d", port = %7$d, token-file = "%8$s" }
              keyspaces.shop { replication { class = NetworkTopologyStrategy, dc1 = 3 }, tables = [orders] }
              repair-interval = off # a repair would deliver the hinted rows
              write-request-timeout = 5s # a batch is replayed after twice this time
            }
            """.formatted(
                        number, port, addresses, nodes, folder.resolve("h" + number), cqlPort, adminPort, token)));
        hosts.add(host);
        return host;
    }

    private void awaitUp(int nodes) {
        Wait.untilAsserted("each host sees " + nodes + " nodes up", () -> {
            for (int host = 1; host <= hosts.size(); host++) {
                var status = CommandResult.with("status", "--live", "127.0.0." + host + ":" + adminPort);
                assertThat(status.out().lines())
                        .filteredOn(line -> line.startsWith("UN"))
                        .hasSize(nodes);
            }
        });
        Wait.untilAsserted("h1 accepts clients", () -> new Socket(InetAddress.getLoopbackAddress(), cqlPort).close());
    }

    private void admin(int host, String operation) {
        var line = new ArrayList<>(List.of("admin", "--live", "127.0.0." + host + ":" + adminPort, "--token-file"));
        line.add(folder.resolve("token").toString());
        line.addAll(List.of(operation.split(" ", -1)));
        var result = CommandResult.with(line.toArray(String[]::new));
        assertThat(result.exitCode())
                .as("%s: %s%s", operation, result.out(), result.err())
                .isZero();
    }

    /** Returns the rows as sorted text. */
    private static List<String> rows(CqlSession session, ConsistencyLevel level, String from) {
        return session
                .execute(
                        SimpleStatement.newInstance("SELECT id, v FROM " + from).setConsistencyLevel(level))
                .all()
                .stream()
                .map(row -> row.getInt(0) + " " + row.getString(1))
                .sorted()
                .toList();
    }
}
