package io.ringsim.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import io.ringsim.cli.CommandResult;
import io.ringsim.cli.StoredFixtures;
import io.ringsim.host.HostQueries;
import io.ringsim.host.RingHost;
import io.ringsim.host.disk.DataFormat;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Maintenance;
import io.ringsim.storage.disk.Reserve;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts hosts on the data directories of all versions so far. If a change makes this test fail, keep reading the old
 * format. See "Change a format" in CONTRIBUTING.md.
 *
 * <p>{@code -Dringsim.golden=write} creates the fixture of a new version. Never replace a fixture: deployed hosts have
 * such directories.
 */
@ExtendWith(HostLogs.class)
class DataFormatTest {
    private static final String PASSWORD = "only-for-this-test";

    @TempDir
    private Path folder;

    private final int cqlPort = TestPorts.reserve();

    static IntStream versions() {
        return IntStream.rangeClosed(1, DataFormat.VERSION).filter(version -> version != 2); // format 2 wrote version 1
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("versions")
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // a host that cannot start keeps trying
    void aHostServesTheDataDirectoryOfEveryVersion(int version) throws IOException {
        var fixture = StoredFixtures.DIRECTORY.resolve("version-" + version + ".zip");
        if (version == DataFormat.VERSION
                && !Files.exists(fixture)
                && System.getProperty("ringsim.golden", "").equals("write")) {
            writeFixture(fixture);
        }
        StoredFixtures.unzip(fixture.getFileName().toString(), folder.resolve("data"));
        assertThat(folder.resolve("data").resolve(DataFormat.FILE)).content().isEqualTo(version + "\n");

        try (var host = start("data");
                var session = connect(host, "keeper")) {
            assertThat(session.execute("SELECT id, text, tags FROM app.notes"))
                    .extracting(row -> row.getInt(0) + " " + row.getString(1) + " " + row.getSet(2, String.class))
                    .containsExactlyInAnyOrder("1 flushed [a, b]", "3 overwritten []", "4 in the commit log [c]");
            assertThat(session.execute("SELECT hits FROM app.visits"))
                    .extracting(row -> row.getLong(0))
                    .containsExactly(5L);
            assertThat(session.execute("SELECT key FROM shop.orders")).hasSize(1);
        }
        assertThat(folder.resolve("data").resolve(DataFormat.FILE)).content().isEqualTo(DataFormat.VERSION + "\n");
    }

    @Tag("full")
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aHostWhoseOnlyNodeHasACorruptCommitLogExitsAndNamesTheFile() throws IOException {
        StoredFixtures.unzip("version-" + DataFormat.VERSION + ".zip", folder.resolve("data"));
        var segments = new ArrayList<String>();
        for (var file : files(folder.resolve("data/h-1/commitlog"))) {
            var content = Files.readString(file, ISO_8859_1);
            if (content.contains("in the commit log")) {
                Files.writeString(file, content.replace("in the commit log", "In the commit log"), ISO_8859_1);
                segments.add(file.getFileName().toString());
            }
        }

        var result = CommandResult.with("node", "--config", config("data").toString());

        assertThat(segments).hasSize(1);
        assertThat(result.exitCode()).isEqualTo(5);
        assertThat(result.err()).contains("h-1 cannot start", segments.getFirst(), "commitlog-damage = skip");
    }

    @ParameterizedTest
    @CsvSource({"999, 'version 999, which is newer than'", "one, does not contain a format version"})
    void aDirectoryOfAnUnknownVersionIsRefusedAndNotChanged(String version, String message) throws IOException {
        var data = folder.resolve("data");
        Files.writeString(Files.createDirectories(data.resolve("h-1/table")).resolve("rs-1-big-Data.db"), "rows");
        Files.writeString(data.resolve(DataFormat.FILE), version);

        assertHostsRefuse(data, message);
        var dump = CommandResult.with("dump", data.resolve("h-1/table").toString());
        assertThat(dump.exitCode()).isEqualTo(5);
        assertThat(dump.err()).contains(message);
    }

    @Test
    void aDirectoryWithDataButNoVersionIsRefusedAndNotChanged() throws IOException {
        var data = folder.resolve("data");
        Files.writeString(Files.createDirectories(data.resolve("lost+found")).resolve("1"), "not ours");
        DataFormat.check(data);

        Files.writeString(Files.createDirectories(data.resolve("h-1")).resolve("node-record"), "old");

        assertHostsRefuse(data, "is not empty, but has no file format-version");
    }

    private void assertHostsRefuse(Path data, String message) throws IOException {
        var before = contents(data);
        var config = config("data").toString();
        for (var result : List.of(
                CommandResult.with("node", "--config", config, "--check"),
                CommandResult.with("node", "--config", config),
                CommandResult.with("up", "--port", "0", "--directory", data.toString()))) {
            assertThat(result.exitCode()).isEqualTo(5);
            assertThat(result.err()).contains(message, "Nothing was changed").doesNotContain("delete", "disk space");
        }
        assertThat(contents(data)).isEqualTo(before);
    }

    private static SortedMap<Path, Integer> contents(Path directory) throws IOException {
        var contents = new TreeMap<Path, Integer>();
        for (var file : files(directory)) {
            contents.put(file, Arrays.hashCode(Files.readAllBytes(file)));
        }
        return contents;
    }

    /** Archives the directory of a running host, as a killed process leaves it. */
    private void writeFixture(Path fixture) throws IOException {
        try (var host = start("original")) {
            try (var session = connect(host, "admin")) {
                execute(
                        session,
                        "CREATE ROLE keeper WITH LOGIN = true AND SUPERUSER = true AND PASSWORD = '" + PASSWORD + "'",
                        "CREATE KEYSPACE app WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
                        "CREATE TABLE app.notes (id int PRIMARY KEY, text text)",
                        "ALTER TABLE app.notes ADD tags set<text>",
                        "CREATE TABLE app.visits (id int PRIMARY KEY, hits counter)",
                        "INSERT INTO shop.orders (key, column1, value) VALUES (0x01, 0x02, 0x03)",
                        "INSERT INTO app.notes (id, text, tags) VALUES (1, 'flushed', {'a', 'b'})",
                        "INSERT INTO app.notes (id, text) VALUES (2, 'deleted')",
                        "INSERT INTO app.notes (id, text) VALUES (3, 'conditional') IF NOT EXISTS",
                        "UPDATE app.visits SET hits = hits + 2 WHERE id = 1");
                assertThat(HostQueries.maintain(host.host(), new NodeId("h-1"), RingHost.MaintenanceTask.FLUSH)
                                .join())
                        .isInstanceOf(Maintenance.Done.class);
                execute(
                        session,
                        "DELETE FROM app.notes WHERE id = 2",
                        "UPDATE app.notes SET text = 'overwritten' WHERE id = 3 IF EXISTS",
                        "INSERT INTO app.notes (id, text, tags) VALUES (4, 'in the commit log', {'c'})",
                        "UPDATE app.visits SET hits = hits + 3 WHERE id = 1");
            }
            zip(folder.resolve("original"), fixture);
        }
    }

    private static void execute(CqlSession session, String... statements) {
        Arrays.stream(statements).forEach(session::execute);
    }

    private Path config(String data) throws IOException {
        var users = Files.writeString(folder.resolve("users"), "admin=" + PASSWORD + "\n");
        users.toFile().setReadable(false, false);
        users.toFile().setReadable(true, true);
        return Files.writeString(
                folder.resolve("h.conf"), """
            ringsim.host {
              name = h, port = %1$d, seeds = ["127.0.0.1:%1$d"], data-directory = "%2$s", admin.port = 0
              cql-port = %3$d, cql-users = "%4$s", nodes = 1, num-tokens = 2
              keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 1 }, tables = [orders] }
            }
            """.formatted(TestPorts.reserve(), folder.resolve(data), cqlPort, users));
    }

    private HostProcess start(String data) throws IOException {
        return TestHosts.start(config(data));
    }

    private CqlSession connect(HostProcess host, String user) {
        TestHosts.awaitReady(host);
        return TestHosts.driver("127.0.0.1", cqlPort)
                .withAuthCredentials(user, PASSWORD)
                .build();
    }

    private static List<Path> files(Path directory) throws IOException {
        try (var all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static void zip(Path directory, Path archive) throws IOException {
        Files.createDirectories(StoredFixtures.DIRECTORY);
        try (var out = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (var file : files(directory)) {
                if (!file.endsWith("lock") && !file.resolveSibling("").endsWith(Reserve.DIRECTORY)) {
                    out.putNextEntry(
                            new ZipEntry(directory.relativize(file).toString().replace('\\', '/')));
                    Files.copy(file, out);
                }
            }
        }
    }
}
