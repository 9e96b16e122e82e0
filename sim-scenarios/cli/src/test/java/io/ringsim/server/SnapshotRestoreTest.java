package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.ringsim.cli.BadFile;
import io.ringsim.cli.CommandResult;
import io.ringsim.runtime.PrivateFiles;
import io.ringsim.storage.sstable.Component;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Backups of real hosts, through CQL and {@code ringsim admin}. Each ring is one host with several nodes. */
@ExtendWith(HostLogs.class)
class SnapshotRestoreTest {
    private static final String TOKEN = "0123456789abcdef";

    @TempDir
    private Path folder;

    private final ArrayDeque<AutoCloseable> running = new ArrayDeque<>();

    private record Ring(HostProcess host, CqlSession cql, Path token) {
        CommandResult admin(String arguments) {
            return CommandResult.with(
                    ("admin " + arguments + " --live 127.0.0.1:" + host.admin().getPort() + " --token-file " + token)
                            .split(" ", -1));
        }

        CommandResult completes(String arguments) {
            var result = admin(arguments);
            assertThat(result.exitCode()).as(result.err()).isZero();
            return result;
        }

        ResultSet execute(String statement) {
            return cql.execute(SimpleStatement.newInstance(statement).setConsistencyLevel(DefaultConsistencyLevel.ALL));
        }

        List<Integer> ids(String query) {
            return execute(query).map(row -> row.getInt(0)).all();
        }
    }

    @AfterEach
    void stopAll() throws Exception {
        for (var each : running) {
            each.close();
        }
    }

    @Tag("full")
    @Test
    void aSnapshotUnderWritesAndSchemaChangesIsLoadedIntoARingOfAnotherSize() throws IOException {
        var old = start("old", 4, 3);
        old.execute("CREATE TYPE shop.address (street text)");
        old.execute("CREATE TABLE shop.users (id int PRIMARY KEY, home frozen<address>, city text, note text)");
        old.execute("CREATE INDEX ON shop.users (city)");
        old.execute("INSERT INTO shop.users (id, home, city, note) VALUES (-1, {street: 'High'}, 'York', 'old')");
        old.execute("ALTER TABLE shop.users DROP note");
        old.execute("ALTER TABLE shop.users ADD note text");
        old.execute("INSERT INTO shop.users (id) VALUES (-2)");
        old.completes("flush --node old-1");
        old.execute("DELETE FROM shop.users WHERE id = -2");
        var written = new AtomicInteger();
        var isOver = new AtomicBoolean();
        var writer = CompletableFuture.runAsync(() -> {
            while (!isOver.get()) {
                int id = written.get();
                old.execute("INSERT INTO shop.users (id, city) VALUES (" + id + ", 'Leeds')");
                written.incrementAndGet();
                if (id % 20 == 0) {
                    old.execute("ALTER TABLE shop.users ADD c" + id + " int");
                    old.execute(
                            id % 40 == 0
                                    ? "CREATE TABLE shop.scratch (id int PRIMARY KEY)"
                                    : "DROP TABLE shop.scratch");
                }
            }
        });
        Wait.until("rows are written", () -> written.get() > 200 || writer.isDone());

        int acknowledged = written.get();
        old.completes("snapshot --tag monday");
        isOver.set(true);
        writer.join();
        var fresh = start("new", 3, 2);
        var load = fresh.completes("load-snapshot --tag monday --directory " + folder.resolve("old"));

        assertThat(load.err()).contains("Created the table shop.users").doesNotContain("rows of shop.users");
        assertThat(fresh.ids("SELECT id FROM shop.users"))
                .containsAll(IntStream.range(-1, acknowledged).boxed().toList())
                .doesNotContain(-2);
        assertThat(fresh.ids("SELECT id FROM shop.users WHERE city = 'York'")).containsExactly(-1);
        assertThat(fresh.execute("SELECT home.street, note FROM shop.users WHERE id = -1")
                        .all())
                .singleElement()
                .satisfies(
                        row -> assertThat(row.getString(0)).isEqualTo("High"),
                        row -> assertThat(row.isNull(1)).isTrue());
        assertThat(folder.resolve("old/old-1/snapshots/monday/schema.cql"))
                .content()
                .contains("CREATE TYPE shop.address", "CREATE TABLE shop.users");
    }

    @Test
    void aDroppedTableIsRestoredFromItsAutomaticSnapshot() throws IOException {
        var ring = start("a", 2, 1);
        ring.execute("CREATE TABLE shop.notes (id int PRIMARY KEY, v text)");
        IntStream.range(0, 30).forEach(id -> ring.execute("INSERT INTO shop.notes (id) VALUES (" + id + ")"));
        ring.execute("DROP TABLE shop.notes");
        var listed = ring.completes("snapshots --format json").json().get("snapshots");
        assertThat(listed.findValuesAsText("name")).containsExactly("auto-shop-notes-1.0", "auto-shop-notes-1.0");
        assertThat(listed.findValuesAsText("expires")).hasSize(2);

        ring.execute("CREATE TABLE shop.notes (id int PRIMARY KEY, v int)");
        assertThat(ring.admin("load-snapshot --tag auto-shop-notes-1.0").err())
                .contains("defines the column v differently from the snapshot, where it is text; drop the table");
        assertThat(ring.admin("load-snapshot --tag other").err())
                .contains("has no snapshot other; it has [auto-shop-notes-1.0]");
        ring.execute("DROP TABLE shop.notes");
        ring.completes("load-snapshot --tag auto-shop-notes-1.0");

        assertThat(ring.ids("SELECT id FROM shop.notes")).hasSize(30);
        ring.completes("clear-snapshot --tag auto-shop-notes-1.0");
        assertThat(ring.completes("snapshots --format json").json().get("snapshots"))
                .isEmpty();
        assertThat(ring.admin("clear-snapshot --tag ../data").err()).contains("not a valid name");
    }

    @Tag("full")
    @Test
    void aLoadOfTheNodesOwnSnapshotsReportsTheRangesThatTheyLack() throws IOException {
        var ring = start("a", 2, 1);
        ring.execute("CREATE TABLE shop.notes (id int PRIMARY KEY)");
        ring.execute("INSERT INTO shop.notes (id) VALUES (1)");
        ring.completes("snapshot --tag whole");
        ring.completes("snapshot --tag part --node a-1");
        ring.execute("TRUNCATE shop.notes");

        var partial = ring.admin("load-snapshot --tag part");

        assertThat(partial.exitCode()).isEqualTo(1);
        assertThat(partial.out() + partial.err())
                .contains("incomplete", "a-2 is missing", "this node has no snapshot part")
                .doesNotContain("a-1 is missing");
        assertThat(ring.admin("load-snapshot --tag whole --node a-2").exitCode())
                .isEqualTo(1);
        assertThat(ring.completes("load-snapshot --tag whole").err()).doesNotContain("Warning");
        assertThat(ring.completes("load-snapshot --tag auto-shop-notes-1.0").err())
                .as("only one node had a row")
                .contains("this node has no snapshot auto-shop-notes-1.0");
    }

    @Tag("full")
    @Test
    void aLoadedCounterAddsToTheIncrementsSinceTheDropOrTruncation() throws IOException {
        var ring = start("a", 1, 1);
        var create = "CREATE TABLE shop.hits (id int PRIMARY KEY, n counter)";
        var count = "SELECT CAST(n AS int) FROM shop.hits";
        ring.execute(create);
        ring.execute("UPDATE shop.hits SET n = n + 100 WHERE id = 1");
        ring.execute("TRUNCATE shop.hits");
        ring.execute("UPDATE shop.hits SET n = n + 10 WHERE id = 1");
        ring.execute("DROP TABLE shop.hits");
        ring.execute(create);
        ring.execute("UPDATE shop.hits SET n = n + 1 WHERE id = 1");

        ring.completes("load-snapshot --tag auto-shop-hits-1.0");
        assertThat(ring.ids(count)).containsExactly(101);
        ring.completes("load-snapshot --tag auto-shop-hits-1.1");
        ring.execute("UPDATE shop.hits SET n = n + 1 WHERE id = 1");
        ring.completes("load-snapshot --tag auto-shop-hits-1.0");
        assertThat(ring.ids(count)).containsExactly(112);
        assertThat(ring.admin("snapshot --tag auto-shop-hits-3.0").err()).contains("reserved for DROP and TRUNCATE");
    }

    @Tag("full")
    @Test
    void aDamagedOrPartialBackupIsNamedWithARemedyThatWorks() throws IOException {
        var ring = start("a", 3, 2);
        ring.execute("CREATE TABLE shop.notes (id int PRIMARY KEY)");
        IntStream.range(0, 60).forEach(id -> ring.execute("INSERT INTO shop.notes (id) VALUES (" + id + ")"));
        ring.completes("snapshot --tag monday");
        ring.execute("TRUNCATE shop.notes");
        var backup = Files.createDirectory(folder.resolve("backup"));
        for (var node : List.of("a-1", "a-2", "a-3")) {
            Files.move(folder.resolve("a/" + node + "/snapshots/monday"), backup.resolve(node));
        }
        var load = "load-snapshot --tag monday --directory " + backup;

        var data = backup.resolve("a-1/shop/notes/rs-1-big-Data.db");
        var bytes = Files.readAllBytes(data);
        bytes[bytes.length / 2] ^= 1;
        Files.write(data, bytes);
        assertThat(ring.admin(load).err()).contains("refused: a-1: " + data, "move " + backup.resolve("a-1") + " away");
        Files.delete(data);
        assertThat(ring.admin(load).err()).contains(data + " at offset 0: the file is missing", "merge its parts");
        Files.delete(backup.resolve("a-1/snapshot-manifest"));
        assertThat(ring.admin(load).err()).contains("refused: a-1: " + data.getParent() + " has SSTables");
        Files.writeString(backup.resolve("a-1/snapshot-manifest"), "damaged");
        assertThat(ring.admin(load).err()).contains("refused: a-1: " + backup.resolve("a-1/snapshot-manifest"));

        var partial = ring.admin(load + "/a-2 --format json");
        assertThat(partial.exitCode()).isEqualTo(1);
        assertThat(partial.out()).contains("\"outcome\":\"incomplete\"", "no snapshot of this load has these ranges");
        assertThat(ring.ids("SELECT id FROM shop.notes")).hasSizeBetween(1, 59);

        Files.move(backup.resolve("a-1"), folder.resolve("damaged"));
        ring.completes(load);
        assertThat(ring.ids("SELECT id FROM shop.notes")).hasSize(60);
    }

    @Tag("full")
    @Test
    void aLaterSnapshotOrColumnDropHidesDataUntilTheOlderSnapshotIsLoadedAloneIntoANewTable() throws IOException {
        var ring = start("a", 1, 1);
        var own = folder.resolve("a/a-1/snapshots/nightly");
        var backup = Files.createDirectory(folder.resolve("backup"));
        ring.execute("CREATE TABLE shop.notes (id int PRIMARY KEY, v int)");
        ring.execute("INSERT INTO shop.notes (id, v) VALUES (1, 7)");
        ring.completes("snapshot --tag nightly");
        Files.move(own, backup.resolve("older"));
        ring.execute("TRUNCATE shop.notes");
        ring.execute("INSERT INTO shop.notes (id) VALUES (2)");
        ring.completes("snapshot --tag nightly");
        Files.move(own, backup.resolve("newer"));
        var load = "load-snapshot --tag nightly --directory " + backup;

        assertThat(ring.completes(load).err()).contains("skipping the rows of shop.notes");
        assertThat(ring.ids("SELECT id FROM shop.notes")).containsExactly(2);

        ring.execute("ALTER TABLE shop.notes DROP v");
        ring.execute("ALTER TABLE shop.notes ADD v int");
        ring.execute("TRUNCATE shop.notes");
        assertThat(ring.completes(load + "/older").err()).doesNotContain("Warning");
        assertThat(ring.ids("SELECT v FROM shop.notes")).as("null").containsExactly(0);

        ring.execute("DROP TABLE shop.notes");
        ring.completes(load + "/older");
        assertThat(ring.ids("SELECT v FROM shop.notes")).containsExactly(7);
    }

    @Tag("full")
    @DisabledOnOs(OS.WINDOWS)
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Test
    void aBackupWithAnOversizedSpecialOrLoopingFileIsRefusedAndCreatesNoTable()
            throws IOException, InterruptedException {
        var ring = start("a", 1, 1);
        ring.execute("CREATE TABLE shop.notes (id int PRIMARY KEY)");
        ring.execute("INSERT INTO shop.notes (id) VALUES (1)");
        ring.completes("snapshot --tag monday");
        ring.execute("DROP TABLE shop.notes");
        var backup = Files.createDirectory(folder.resolve("backup"));
        var snapshot = Files.move(folder.resolve("a/a-1/snapshots/monday"), backup.resolve("monday"));
        var load = "load-snapshot --tag monday --directory " + backup;
        var files = new ArrayList<>(List.of(snapshot.resolve("snapshot-manifest")));
        for (var component : Component.values()) {
            files.add(snapshot.resolve("shop/notes/rs-1-big-" + component.suffix()));
        }

        for (var file : files) {
            var intact = Files.move(file, folder.resolve("intact"));
            for (var bad : BadFile.values()) {
                bad.create(file);
                assertThat(ring.admin(load).err()).as(bad.name()).contains("refused: a-1: " + file);
                Files.delete(file);
            }
            Files.move(intact, file);
        }
        for (var target : List.of(backup, folder, folder.getRoot())) {
            var loop = Files.createSymbolicLink(backup.resolve("loop"), target);
            assertThat(ring.admin(load).err()).contains("refused: a-1: " + loop + " ");
            Files.delete(loop);
        }
        assertThat(ring.execute(
                        "SELECT * FROM system_schema.tables WHERE keyspace_name = 'shop' AND table_name = 'notes'"))
                .isEmpty();

        Files.createSymbolicLink(backup.resolve("latest"), snapshot); // a second path is no loop
        ring.completes(load);
        assertThat(ring.ids("SELECT id FROM shop.notes")).containsExactly(1);
    }

    private Ring start(String name, int nodes, int replicas) throws IOException {
        var token = PrivateFiles.write(folder.resolve("token"), TOKEN);
        int port = TestPorts.reserve();
        int clients = TestPorts.reserve(nodes);
        var host = TestHosts.start(Files.writeString(folder.resolve(name + ".conf"), """
            ringsim.host {
              name = %s, port = %d, seeds = ["127.0.0.1:%d"], cql-port = %d, nodes = %d, num-tokens = 4
              data-directory = "%s"
              keyspaces.shop { replication { class = SimpleStrategy, replication_factor = %d }, tables = [orders] }
              admin { port = 0, token-file = "%s" }
              disk-warnings.free = 1MiB
            }
            """.formatted(
                        name, port, port, clients, nodes, folder.resolve(name), replicas, token)));
        running.push(host);
        TestHosts.awaitReady(host);
        TestHosts.awaitUp(host, nodes);
        var cql = TestHosts.driver("127.0.0.1", clients).build();
        running.push(cql);
        return new Ring(host, cql, token);
    }
}
