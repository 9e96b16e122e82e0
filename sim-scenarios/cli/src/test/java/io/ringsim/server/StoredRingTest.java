package io.ringsim.server;

import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.ALL;
import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.QUORUM;
import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.SERIAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.ReadFailureException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.ringsim.cli.CommandResult;
import io.ringsim.cli.StoredFixtures;
import io.ringsim.data.TableId;
import io.ringsim.host.HostQueries;
import io.ringsim.ring.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts hosts on the directories that killed hosts of the released builds left: 65a413625 has format 1, and d9d5b1f41
 * has format 2. Those hosts were {@code ringsim node} processes on loopback addresses, with relative data directories and
 * without scheduled repairs. An archive has all their files except {@code lock} and {@code reserve/}.
 *
 * <p>All tables have the columns {@code id} and {@code v}, and a {@code gc_grace_seconds} of 20 years, so that no hint,
 * batch or Paxos state expires. They have three replicas, unless a test says otherwise.
 */
@Tag("full")
@EnabledOnOs(value = OS.LINUX, disabledReason = "each host needs its own loopback address")
@ExtendWith(HostLogs.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // a host that cannot start keeps trying
class StoredRingTest {
    private static final String PASSWORD = "only-for-this-test";
    private static final String THREE_REPLICAS = """
        keyspaces.shop { replication { class = NetworkTopologyStrategy, dc1 = 3 }, tables = [orders] }
        num-tokens = 2
        """;
    private static final String THREE_NODES = THREE_REPLICAS + "nodes = 3";

    @TempDir
    private Path folder;

    private final int port = TestPorts.reserve();
    private final int adminPort = TestPorts.reserve();
    private final int cqlPort = TestPorts.reserve(3);
    private final List<HostProcess> hosts = new ArrayList<>();

    @AfterEach
    void stopHosts() throws IOException {
        hosts.forEach(HostProcess::stop);
        for (var host : hosts) {
            host.close();
        }
    }

    /**
     * Three hosts took a snapshot, truncated its table, and repaired. Then h3 was paused, and h1 coordinated ten writes, a
     * logged batch and many conditional writes, during which all hosts were killed.
     */
    @Test
    void aRingOfFormat1CompletesThePendingWorkOfItsDirectories() throws IOException {
        try (var session = startThreeHosts("65a413625-pending.zip")) {
            assertThatConditionalWritesAreKept(session, "first", 0, 2, 4, 8);
            assertThatPendingWorkIsCompleted(session, Instant.parse("2027-01-05T13:19:43Z"));
        }
    }

    /**
     * Made as the fixture of format 1. The hosts also have {@linkplain #assertThatNotesAndTheirRoleAreKept the notes}, and
     * while h3 was paused, the keyspace {@code grown} with 20 rows was altered from one replica to three.
     */
    @Test
    void aRingOfFormat2CompletesThePendingWorkOfItsDirectoriesAndItsChangeOfReplication() throws IOException {
        var change = "keyspace grown changes its replication to SimpleStrategy {replication_factor=3}";
        try (var session = startThreeHosts("d9d5b1f41-pending.zip")) {
            assertThatConditionalWritesAreKept(session, "locked", 0, 5, 7);
            Wait.untilAsserted(
                    "the change of replication is complete",
                    () -> assertThat(List.of(status(1), status(2), status(3)))
                            .noneMatch(text -> text.contains(change)));
            for (int host = 1; host <= 3; host++) {
                assertThat(storedRows(host, "grown", "notes")).isEqualTo(numberedRows(20));
            }
            assertThatPendingWorkIsCompleted(session, Instant.parse("2027-01-08T15:59:51Z"));
            assertThatNotesAndTheirRoleAreKept(session);
        }
    }

    private CqlSession startThreeHosts(String archive) throws IOException {
        StoredFixtures.unzip(archive, folder);
        for (int host = 1; host <= 3; host++) {
            start(host, 3, THREE_REPLICAS);
        }
        awaitUp(3);
        hosts.forEach(TestHosts::awaitReady);
        return connect("admin");
    }

    private void assertThatPendingWorkIsCompleted(CqlSession session, Instant repairStart) {
        Wait.untilAsserted(
                "h3 has the hinted rows",
                () -> assertThat(storedRows(3, "shop", "hinted")).hasSize(10).allMatch(row -> row.endsWith(" hinted")));
        Wait.untilAsserted(
                "the batch is replayed from h2, although no replica had its rows",
                () -> assertThat(rows(session, ALL, "shop.batched")).containsExactly("1 batched", "2 batched"));
        hosts.forEach(host -> assertThatTheRepairIsKnown(host, repairStart));

        // The rows 2 and 4 have changed since the index was flushed.
        assertThat(rows(session, ALL, "shop.indexed WHERE v = 'red'")).containsExactly("1 red", "4 red");
        assertThat(rows(session, ALL, "shop.indexed WHERE v = 'blue'")).containsExactly("2 blue", "3 blue");

        assertThat(rows(session, ALL, "shop.restored")).isEmpty();
        admin(1, "load-snapshot --tag backup");
        assertThat(rows(session, ALL, "shop.restored")).hasSize(10).allMatch(row -> row.endsWith(" restored"));

        assertThatTheMetadataLogContinues(session);
    }

    private static void assertThatConditionalWritesAreKept(CqlSession session, String value, int... ids) {
        for (int id : ids) {
            var insert = session.execute("INSERT INTO shop.locks (id, v) VALUES (" + id + ", 'second') IF NOT EXISTS");
            assertThat(insert.wasApplied()).isFalse();
            assertThat(rows(session, SERIAL, "shop.locks WHERE id = " + id)).containsExactly(id + " " + value);
        }
    }

    /** The table was created seconds before its repair, and would count as created now if its times were lost. */
    private static void assertThatTheRepairIsKnown(HostProcess host, Instant repairStart) {
        Wait.untilAsserted("the host reports the start of the repair", () -> {
            var unrepaired =
                    HostQueries.ring(host.host()).join().host().metrics().unrepaired();
            assertThat(unrepaired)
                    .hasEntrySatisfying(
                            new TableId("shop", "repaired"),
                            time -> assertThat(Instant.now().minus(time))
                                    .isBetween(repairStart, repairStart.plusSeconds(3)));
        });
    }

    private static void assertThatTheMetadataLogContinues(CqlSession session) {
        session.execute("CREATE TABLE shop.later (id int PRIMARY KEY, v text)");
        session.execute("INSERT INTO shop.later (id, v) VALUES (1, 'later')");
        assertThat(rows(session, ALL, "shop.later")).containsExactly("1 later");
    }

    /**
     * The rows 0 to 4 of {@code shop.notes} were flushed, and so was the deletion of row 0. The deletion of row 1, and the
     * writes to the rows 2 and 5, are only in the commit logs. The role {@code reader} may select from this table only.
     */
    private void assertThatNotesAndTheirRoleAreKept(CqlSession session) {
        var notes = List.of("2 unflushed", "3 flushed", "4 flushed", "5 unflushed");
        assertThat(rows(session, ALL, "shop.notes")).isEqualTo(notes);
        try (var reader = connect("reader")) {
            assertThat(rows(reader, ALL, "shop.notes")).isEqualTo(notes);
            assertThatThrownBy(() -> reader.execute("DELETE FROM shop.notes WHERE id = 2"))
                    .isInstanceOf(UnauthorizedException.class);
        }
    }

    /**
     * One host with one replica and a commit log sync window of 300ms was killed while it got a conditional insert every
     * 60ms. It had committed the keys 0 to 6, and had only accepted the proposals for the keys 7 to 11.
     */
    @ParameterizedTest
    @ValueSource(strings = {"65a413625", "d9d5b1f41"})
    void aSerialReadCommitsTheProposalsThatWereAccepted(String release) throws IOException {
        StoredFixtures.unzip(release + "-paxos.zip", folder);
        start(1, 1, simpleStrategy(1) + "num-tokens = 2");
        awaitUp(1);
        try (var session = connect("admin")) {
            assertThat(rows(session, ALL, "shop.locks")).hasSize(7);

            assertThat(IntStream.range(0, 20))
                    .filteredOn(id -> !rows(session, SERIAL, "shop.locks WHERE id = " + id)
                            .isEmpty())
                    .isEqualTo(IntStream.range(0, 12).boxed().toList());
            assertThat(rows(session, ALL, "shop.locks")).hasSize(12).allMatch(row -> row.endsWith(" locked"));
        }
    }

    /**
     * One host has three nodes, and each keyspace a table with two SSTables of 100 rows. In {@code once}, h1-1 has
     * quarantined its first SSTable. In {@code twice}, h1-2 has also quarantined its second, and a repair has failed. In
     * {@code refetched}, h1-3 had set its SSTables aside, and had received nothing when the host was killed.
     */
    @Test
    void corruptTablesOfFormat1ServeNoWrongRowsAndARepairRestoresThem() throws IOException {
        StoredFixtures.unzip("65a413625-corrupt.zip", folder);
        start(1, 1, THREE_NODES);
        awaitUp(3);
        try (var session = connect("admin")) {
            for (var keyspace : List.of("once", "twice", "refetched")) {
                assertThatThrownBy(() -> rows(session, ALL, keyspace + ".notes"))
                        .isInstanceOf(ReadFailureException.class);
                // A repair fails while a table is being salvaged.
                Wait.untilAsserted(
                        keyspace + " is repaired", () -> admin(1, "repair --node h1-2 --keyspace " + keyspace));
                assertThat(rows(session, ALL, keyspace + ".notes")).isEqualTo(numberedRows(200));
            }
        }
    }

    /**
     * One host has three nodes, and each keyspace a table with two SSTables of 100 rows. While the host was stopped, one
     * byte of an SSTable of h1-1 in {@code salvaged} was inverted, and the table's directory of h1-3 in {@code missing} was
     * deleted. The host was started, and killed after a read had made h1-1 salvage all chunks but one.
     */
    @Test
    void incompleteTablesOfFormat2RejectReadsOfTheLostKeysUntilARepair() throws IOException {
        StoredFixtures.unzip("d9d5b1f41-corrupt.zip", folder);
        start(1, 1, THREE_NODES);
        awaitUp(3);
        try (var session = connect("admin")) {
            assertThat(rejectedKeys(session, "salvaged.notes", 200))
                    .containsExactly(15, 22, 44, 54, 58, 69, 74, 75, 94, 96, 98);
            assertThat(rejectedKeys(session, "missing.notes", 200)).hasSize(200);

            for (var keyspace : List.of("salvaged", "missing")) {
                assertThat(rows(session, QUORUM, keyspace + ".notes")).isEqualTo(numberedRows(200));
                admin(1, "repair --node h1-2 --keyspace " + keyspace);
                assertThat(rows(session, ALL, keyspace + ".notes")).isEqualTo(numberedRows(200));
            }
        }
    }

    /**
     * Five hosts with one token each and two replicas have {@linkplain #assertThatNotesAndTheirRoleAreKept the notes}, and
     * 50 rows in {@code shop.moved}. h5 and h3 were killed, and h1 began to remove h5-1, of whose ranges h3-1 gains one. The
     * other hosts were killed when the metadata log had the start of the removal, of which h3 knows nothing.
     */
    @Test
    @Tag("nightly")
    void aRemovalThatBeganInFormat1IsCompletedWhenItIsRepeated() throws IOException {
        try (var session = startWithoutH5("65a413625-removal.zip")) {
            var metadata = HostQueries.ring(hosts.getFirst().host()).join().metadata();
            assertThat(metadata.orElseThrow().topology().placementOf(new NodeId("h5-1")))
                    .hasValueSatisfying(
                            placement -> assertThat(placement.status()).hasToString("REMOVING"));

            admin(1, "remove h5-1");

            awaitRemovalOfH5();
            assertThatEachMovedRowIsStoredTwice();
            assertThat(rows(session, ALL, "shop.moved")).isEqualTo(numberedRows(50));
            assertThatNotesAndTheirRoleAreKept(session);
        }
    }

    /** Made as the fixture of format 1, but the removal had ended, with an entry that names h3-1 as incomplete. */
    @Test
    @Tag("nightly")
    void aNodeThatMissedARemovalInFormat2RejectsReadsOfItsNewRangeUntilARepair() throws IOException {
        try (var session = startWithoutH5("d9d5b1f41-removal.zip")) {
            awaitRemovalOfH5();
            var gained = IntStream.range(0, 50)
                    .filter(id -> {
                        long token = session.execute("SELECT token(id) FROM shop.moved WHERE id = " + id)
                                .all()
                                .getFirst()
                                .getLong(0);
                        return token > 7_200_000_000_000_000_000L || token <= -7_200_000_000_000_000_000L;
                    })
                    .boxed()
                    .toList();
            assertThat(rejectedKeys(session, "shop.moved", 50)).isNotEmpty().isEqualTo(gained);

            admin(3, "repair --node h3-1");

            assertThatEachMovedRowIsStoredTwice();
            assertThat(rows(session, ALL, "shop.moved")).isEqualTo(numberedRows(50));
            assertThatNotesAndTheirRoleAreKept(session);
        }
    }

    private CqlSession startWithoutH5(String archive) throws IOException {
        StoredFixtures.unzip(archive, folder);
        for (int host = 1; host <= 4; host++) {
            start(host, 4, simpleStrategy(2) + "num-tokens = 1");
        }
        awaitUp(4);
        return connect("admin");
    }

    private void awaitRemovalOfH5() {
        Wait.untilAsserted(
                "all hosts know that h5-1 is removed",
                () -> assertThat(IntStream.rangeClosed(1, 4).mapToObj(this::status))
                        .allMatch(text -> text.contains("h4-1") && !text.contains("h5-1")));
    }

    /** Returns the rows of all four nodes together, sorted. */
    private List<String> storedMovedRows() {
        return IntStream.rangeClosed(1, 4)
                .mapToObj(host -> storedRows(host, "shop", "moved"))
                .flatMap(List::stream)
                .sorted()
                .toList();
    }

    private void assertThatEachMovedRowIsStoredTwice() {
        assertThat(storedMovedRows())
                .isEqualTo(numberedRows(50).stream()
                        .flatMap(row -> Stream.of(row, row))
                        .toList());
    }

    private static String simpleStrategy(int replicas) {
        return """
            keyspaces.shop { replication { class = SimpleStrategy, replication_factor = %d }, tables = [orders] }
            """.formatted(replicas);
    }

    private void start(int number, int seeds, String settings) throws IOException {
        var known = folder.resolve("h" + number + "/known-hosts");
        if (Files.exists(known)) { // keeps the host from greeting a port that is not this test's
            Files.writeString(known, Files.readString(known).replaceAll(":\\d+", ":" + port));
        }
        var addresses = IntStream.rangeClosed(1, seeds)
                .mapToObj(seed -> "\"127.0.0." + seed + ":" + port + "\"")
                .toList();
        var config = """
            ringsim.host {
              name = h%1$d, rack = h%1$d, listen-address = "127.0.0.%1$d", port = %2$d, seeds = %3$s
              data-directory = "%4$s", cql-port = %5$d, cql-users = "%6$s"
              admin { address = "127.0.0.%1$d", port = %7$d, token-file = "%8$s" }
              repair-interval = off # a repair would deliver the hinted rows, and fill the incomplete ranges
              write-request-timeout = 5s # a batch is replayed after twice this time
              %9$s
            }
            """.formatted(
                        number,
                        port,
                        addresses,
                        folder.resolve("h" + number),
                        cqlPort,
                        writeSecret("users", "admin=" + PASSWORD),
                        adminPort,
                        writeSecret("token", TestHost.TOKEN),
                        settings);
        hosts.add(TestHosts.start(Files.writeString(folder.resolve("h" + number + ".conf"), config)));
    }

    private Path writeSecret(String name, String text) throws IOException {
        var file = folder.resolve(name);
        if (!Files.exists(file)) {
            Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rw-------"));
        }
        return file;
    }

    private CqlSession connect(String role) {
        return TestHosts.driver("127.0.0.1", cqlPort)
                .withAuthCredentials(role, PASSWORD)
                .build();
    }

    private String status(int host) {
        return CommandResult.with("status", "--live", "127.0.0." + host + ":" + adminPort)
                .out();
    }

    private void awaitUp(int nodes) {
        Wait.untilAsserted("each host sees " + nodes + " nodes up", () -> {
            for (int host = 1; host <= hosts.size(); host++) {
                assertThat(status(host).lines())
                        .filteredOn(line -> line.startsWith("UN"))
                        .hasSize(nodes);
            }
        });
        TestHosts.awaitUp(hosts.getFirst(), nodes);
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

    private List<String> storedRows(int host, String keyspace, String table) {
        admin(host, "flush");
        return StoredFixtures.storedRows(folder.resolve("h%1$d/h%1$d-1".formatted(host)), keyspace, table);
    }

    /** Returns the keys below a limit whose read at ALL a replica rejects, and checks the rows of the other keys. */
    private static List<Integer> rejectedKeys(CqlSession session, String table, int limit) {
        var rejected = new ArrayList<Integer>();
        for (int id = 0; id < limit; id++) {
            try {
                assertThat(rows(session, ALL, table + " WHERE id = " + id)).containsExactly(id + " row " + id);
            } catch (ReadFailureException incomplete) {
                rejected.add(id);
            }
        }
        return rejected;
    }

    private static List<String> numberedRows(int count) {
        return IntStream.range(0, count)
                .mapToObj(id -> id + " row " + id)
                .sorted()
                .toList();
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
