package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.ringsim.cli.CommandResult;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.runtime.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Deletes all rows of a table on three real hosts. */
@ExtendWith(HostLogs.class)
@Tag("full")
class TombstoneSpaceTest {
    private static final int ROWS = 100;

    @TempDir
    private Path folder;

    private final List<HostProcess> hosts = new ArrayList<>();
    private final int seed = TestPorts.reserve();
    private final int cqlPort = TestPorts.reserve();

    @AfterEach
    void stopAll() throws IOException {
        for (var host : hosts) {
            host.close();
        }
    }

    @Test
    void theScheduledRepairAndACompactionFreeTheSpaceOnEveryReplica() throws IOException {
        PrivateFiles.write(folder.resolve("token"), TestHost.TOKEN);
        start("h1", seed, "cql-port = " + cqlPort);
        start("h2", TestPorts.reserve(), "");
        start("h3", TestPorts.reserve(), "");
        hosts.forEach(TestHosts::awaitReady);
        hosts.forEach(host -> TestHosts.awaitUp(host, 3));

        try (var cql = TestHosts.driver("127.0.0.1", cqlPort).build()) {
            cql.execute("CREATE TABLE shop.brief (id int PRIMARY KEY)");
            for (int id = 0; id < ROWS; id++) {
                cql.execute(atAll("INSERT INTO shop.brief (id) VALUES (" + id + ")"));
                cql.execute(atAll("DELETE FROM shop.brief WHERE id = " + id));
            }
            // A repair during the writes streams SSTables, which can arrive or be compacting at this moment.
            for (var host : hosts) {
                Wait.until("one SSTable keeps the tombstones", () -> sstablesAfterCompaction(host) == 1);
            }

            // Only now, because a replica rejects a write that has taken half of this time.
            cql.execute("ALTER TABLE shop.brief WITH gc_grace_seconds = 2");
        }

        for (var host : hosts) {
            Wait.until("all SSTables are gone", () -> sstablesAfterCompaction(host) == 0);
        }
    }

    private static SimpleStatement atAll(String text) {
        return SimpleStatement.newInstance(text).setConsistencyLevel(DefaultConsistencyLevel.ALL);
    }

    private int sstablesAfterCompaction(HostProcess host) {
        for (var operation : List.of("flush", "compact")) {
            var address = "127.0.0.1:" + host.admin().getPort();
            var token = folder.resolve("token").toString();
            var result = CommandResult.with("admin", operation, "--live", address, "--token-file", token);
            assertThat(result.exitCode()).as(result.err()).isZero();
        }
        return host.host().state().toCompletableFuture().join().metrics().stores().values().stream()
                .mapToInt(HostMetrics.Store::sstables)
                .sum();
    }

    private void start(String name, int port, String more) throws IOException {
        hosts.add(TestHosts.start(Files.writeString(folder.resolve(name + ".conf"), """
            ringsim.host {
              name = %s, port = %d, seeds = ["127.0.0.1:%d"], initial-hosts = 3, num-tokens = 4
              data-directory = "%s"
              keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 3 }, tables = [orders] }
              admin { port = 0, token-file = "%s" }
              repair-interval = 2s
              %s
            }
            """.formatted(
                        name, port, seed, folder.resolve(name), folder.resolve("token"), more))));
    }
}
