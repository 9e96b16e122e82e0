package io.ringsim.server;

import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.ALL;
import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.ringsim.cli.CommandResult;
import io.ringsim.cli.StoredFixtures;
import io.ringsim.host.disk.DataFormat;
import io.ringsim.network.wire.FormatVersion;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Upgrades a ring of three {@code ringsim node} processes from the jar of a released build, which has an earlier format,
 * to this build. The property {@code ringsim.released.jars} lists the jars, separated as in a class path.
 */
@Tag("processes")
@Tag("nightly")
@EnabledOnOs(value = OS.LINUX, disabledReason = "each host needs its own loopback address")
@EnabledIfSystemProperty(named = "ringsim.released.jars", matches = ".+", disabledReason = "run .ci/nightly upgrade")
@ExtendWith(HostLogs.class)
@ParameterizedClass(name = "{0}")
@MethodSource("releasedJars")
class UpgradeFromReleaseTest {
    private static final int ROWS = 50;
    private static final String ADVICE = "stop all hosts";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final Path releasedJar;
    private final int cqlPort = TestPorts.reserve();
    private final List<TestHost> hosts = new ArrayList<>();

    UpgradeFromReleaseTest(Path releasedJar) {
        this.releasedJar = releasedJar;
    }

    static Stream<Path> releasedJars() {
        return Stream.of(System.getProperty("ringsim.released.jars").split(File.pathSeparator, -1))
                .map(Path::of);
    }

    @BeforeEach
    void foundARingOfTheRelease() throws IOException {
        assertThat(releasedJar).isRegularFile();
        var places = IntStream.rangeClosed(1, 3)
                .mapToObj(number ->
                        new TestLan.Place("127.0.0." + number, TestPorts.reserve(), TestPorts.reserve(), List.of()))
                .toList();
        for (var place : places) {
            var name = "h" + (hosts.size() + 1);
            var host = TestHost.of(folder, name, name, place, places, 1);
            Files.writeString(host.config(), """
                ringsim.host.cql-port = %d
                ringsim.host.repair-interval = off # a repair would deliver the hinted rows
                """.formatted(cqlPort), StandardOpenOption.APPEND);
            host.useLongTimeouts();
            host.useOnly(releasedJar);
            host.startCommand();
            hosts.add(host);
        }
        TestHost.awaitUp(hosts, 3);
        try (var session = connect(1)) {
            for (var table : List.of("written", "hinted")) {
                execute(session, ALL, "CREATE TABLE shop." + table + " (id int PRIMARY KEY, v text)");
            }
            write(session, ALL, "written");
        }
    }

    @Test
    void stoppedHostsStartWithEveryRowHintAndSnapshotAndTheReleaseRefusesTheirDirectories() throws IOException {
        hosts.forEach(host -> host.operate("snapshot?tag=before"));
        stop(3);
        TestHost.awaitUp(hosts.subList(0, 2), 2);
        try (var session = connect(1)) {
            write(session, QUORUM, "hinted");
        }
        Wait.until("h1 and h2 have a hint for each row", () -> pendingHints(1) + pendingHints(2) == ROWS);
        stop(1);
        stop(2);
        assertThat(storedRows(3, "hinted")).isEmpty();

        for (var host : hosts) {
            var before = contents(host);
            var check = CommandResult.with("node", "--config", host.config().toString(), "--check");
            assertThat(check.exitCode()).as(check.err()).isZero();
            assertUnchanged(host, before);
        }
        for (int number = 1; number <= 3; number++) {
            startThisBuild(number);
        }
        TestHost.awaitUp(hosts, 3);

        awaitThisFormat(hosts);
        for (int number = 1; number <= 3; number++) {
            awaitStoredRows(number, "written");
            awaitStoredRows(number, "hinted");
        }
        try (var session = connect(1)) {
            assertThat(read(session, ALL, "hinted")).isEqualTo(rows("hinted"));
            for (var host : hosts) {
                execute(session, ALL, "TRUNCATE shop.written");
                assertThat(read(session, ALL, "written")).isEmpty();
                host.operate("load-snapshot?tag=before");
                assertThat(read(session, ALL, "written")).isEqualTo(rows("written"));
            }
        }

        for (int number = 1; number <= 3; number++) {
            assertThat(host(number).log()).doesNotContain(ADVICE);
            stop(number);
            assertThatTheReleaseRefuses(host(number));
        }
    }

    @Test
    void aHostWaitsWhileItHearsOnlyOlderHostsAndIsNotDisturbedByOneThatReturns() throws IOException {
        assertThatH1WaitsUntilTheOlderHostsAreStopped();

        // h3 is absent during the upgrade.
        startThisBuild(2);
        var upgraded = hosts.subList(0, 2);
        TestHost.awaitUp(upgraded, 2);
        awaitThisFormat(upgraded);

        host(3).startCommand();
        awaitConflictInLogOfH2(0);
        assertThatTwoHostsServe(1, "before_restart");
        stop(2);
        int logLength = host(2).log().length();
        startThisBuild(2);
        awaitConflictInLogOfH2(logLength);
        assertThatTwoHostsServe(2, "after_restart");
        try (var session = connect(1)) {
            write(session, QUORUM, "hinted");
        }

        stop(3);
        startThisBuild(3);
        TestHost.awaitUp(hosts, 3);
        awaitThisFormat(hosts);
        awaitStoredRows(3, "written");
        awaitStoredRows(3, "hinted");
        try (var session = connect(3)) {
            assertThat(read(session, ALL, "after_restart")).isEqualTo(rows("after_restart"));
        }
    }

    private void assertThatH1WaitsUntilTheOlderHostsAreStopped() throws IOException {
        stop(1);
        var before = contents(host(1));
        startThisBuild(1);
        Wait.untilAsserted("h1 says what to do", () -> assertThat(host(1).log()).contains(ADVICE));

        TestHost.awaitUp(hosts.subList(1, 3), 2);
        try (var session = connect(2)) {
            assertThat(read(session, QUORUM, "written")).isEqualTo(rows("written"));
        }
        assertUnchanged(host(1), before);
        stop(3);
        Wait.until("h2 sees only itself up", () -> host(2).nodesUp() == 1);
        assertUnchanged(host(1), before);

        stop(2);
        Wait.untilAsserted(
                "h1 starts by itself",
                () -> assertThat(host(1).data().resolve(DataFormat.FILE)).hasContent(DataFormat.VERSION + "\n"));
    }

    private void awaitConflictInLogOfH2(int offset) {
        Wait.untilAsserted(
                "h2 has heard the older h3",
                () -> assertThat(host(2).log().substring(offset)).containsPattern("127.0.0.3:\\d+ runs format"));
    }

    /** Checks that h1 and h2 form a ring without h3, and that it changes its schema and serves requests. */
    private void assertThatTwoHostsServe(int coordinator, String table) {
        TestHost.awaitUp(hosts.subList(0, 2), 2);
        try (var session = connect(coordinator)) {
            execute(session, QUORUM, "CREATE TABLE shop." + table + " (id int PRIMARY KEY, v text)");
            write(session, QUORUM, table);
            assertThat(read(session, QUORUM, table)).isEqualTo(rows(table));
            assertThat(read(session, QUORUM, "written")).isEqualTo(rows("written"));
        }
    }

    private void assertThatTheReleaseRefuses(TestHost host) throws IOException {
        var before = contents(host);

        host.useOnly(releasedJar);
        host.startCommand();

        assertThat(host.awaitEnd().code()).isEqualTo(5);
        assertThat(host.log()).contains("has data format version " + DataFormat.VERSION + ", which is newer");
        assertUnchanged(host, before);
    }

    private TestHost host(int number) {
        return hosts.get(number - 1);
    }

    private void stop(int number) {
        assertThat(host(number).terminate()).as("the exit code of h%d", number).isZero();
    }

    private void startThisBuild(int number) throws IOException {
        host(number).useClasses(Optional.empty());
        host(number).startCommand();
    }

    private static void awaitThisFormat(List<TestHost> hosts) {
        Wait.untilAsserted(
                "the ring has the format of this build",
                () -> assertThat(hosts).allMatch(host -> metric(host, "ring_format") == FormatVersion.current()));
    }

    private int pendingHints(int number) {
        return metric(host(number), "hints_pending");
    }

    /** Returns the sum of a metric over all its labels. */
    private static int metric(TestHost host, String name) {
        return (int) host.page("/metrics")
                .lines()
                .filter(line -> line.matches("ringsim_" + name + "[ {].*"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private void awaitStoredRows(int number, String table) {
        Wait.untilAsserted("h" + number + " has the rows of " + table, () -> {
            host(number).operate("flush");
            assertThat(storedRows(number, table)).isEqualTo(rows(table));
        });
    }

    private List<String> storedRows(int number, String table) {
        return StoredFixtures.storedRows(host(number).data().resolve("h" + number + "-1"), "shop", table);
    }

    /** Returns the bytes of each file of a host, and no bytes for each directory. */
    private static Map<Path, ByteBuffer> contents(TestHost host) throws IOException {
        var contents = new TreeMap<Path, ByteBuffer>();
        try (var paths = Files.walk(host.data())) {
            for (var path : paths.toList()) {
                contents.put(path, ByteBuffer.wrap(Files.isDirectory(path) ? new byte[0] : Files.readAllBytes(path)));
            }
        }
        contents.remove(host.data().resolve("lock")); // has only the id of the process that holds the lock
        return contents;
    }

    private static void assertUnchanged(TestHost host, Map<Path, ByteBuffer> before) throws IOException {
        var after = contents(host);
        assertThat(Stream.concat(before.keySet().stream(), after.keySet().stream())
                        .distinct())
                .filteredOn(path -> !Objects.equals(before.get(path), after.get(path)))
                .as("the changed files of %s", host.name())
                .isEmpty();
    }

    private CqlSession connect(int number) {
        return TestHosts.driver("127.0.0." + number, cqlPort).build();
    }

    /** Returns the rows that {@link #write} stores, as sorted text. */
    private static List<String> rows(String table) {
        return IntStream.range(0, ROWS)
                .mapToObj(id -> id + " " + table)
                .sorted()
                .toList();
    }

    private static void write(CqlSession session, ConsistencyLevel level, String table) {
        for (int id = 0; id < ROWS; id++) {
            execute(session, level, "INSERT INTO shop.%1$s (id, v) VALUES (%2$d, '%1$s')".formatted(table, id));
        }
    }

    private static List<String> read(CqlSession session, ConsistencyLevel level, String table) {
        return execute(session, level, "SELECT id, v FROM shop." + table).all().stream()
                .map(row -> row.getInt(0) + " " + row.getString(1))
                .sorted()
                .toList();
    }

    private static ResultSet execute(CqlSession session, ConsistencyLevel level, String cql) {
        return session.execute(SimpleStatement.newInstance(cql).setConsistencyLevel(level));
    }
}
