package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.HostQueries;
import io.ringsim.host.RingHost;
import io.ringsim.host.config.HostConfig;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Maintenance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Queries the super column families of a host that was started from a {@code storage-conf.xml}. */
@ExtendWith(HostLogs.class)
@Tag("full")
class SuperColumnFamilyTest {
    private static final String SECOND_DIRECTORY = "<DataFileDirectory>FOLDER/second</DataFileDirectory>";
    private static final String FILE = """
        <Storage>
          <Keyspaces>
            <Keyspace Name="shop">
              <ColumnFamily Name="carts" ColumnType="Super" CompareWith="LongType" CompareSubcolumnsWith="UTF8Type"/>
              <ColumnFamily Name="ids" ColumnType="Super" CompareWith="AsciiType" CompareSubcolumnsWith="LexicalUUIDType"/>
              <ReplicaPlacementStrategy>org.apache.cassandra.locator.RackUnawareStrategy</ReplicaPlacementStrategy>
              <ReplicationFactor>1</ReplicationFactor>
              <EndPointSnitch>org.apache.cassandra.locator.EndPointSnitch</EndPointSnitch>
            </Keyspace>
          </Keyspaces>
          <Partitioner>org.apache.cassandra.dht.RandomPartitioner</Partitioner>
          <CommitLogDirectory>FOLDER/log</CommitLogDirectory>
          <DataFileDirectories><DataFileDirectory>FOLDER/first</DataFileDirectory>%s</DataFileDirectories>
          <Seeds><Seed>127.0.0.1</Seed></Seeds>
          <ListenAddress>127.0.0.1</ListenAddress>
          <StoragePort>%d</StoragePort>
          <ThriftPort>%d</ThriftPort>
          <CommitLogSync>batch</CommitLogSync>
          <CommitLogSyncBatchWindowInMS>1</CommitLogSyncBatchWindowInMS>
        </Storage>
        """;

    /** LexicalUUIDType compares signed numbers, so these sort differently from CQL's {@code uuid}. */
    private static final List<String> UUIDS = List.of(
            "f0000000-0000-4000-8000-000000000000",
            "10000000-0000-4000-8000-000000000000",
            "20000000-0000-1000-8000-000000000000");

    private final int storagePort = TestPorts.reserve();
    private final int clientPort = TestPorts.reserve();

    @TempDir
    private Path folder;

    @Test
    void subcolumnsAreOrderedByBothComparatorsInMemtablesAndInSeveralDirectories() throws IOException {
        try (var host = start(SECOND_DIRECTORY);
                var session = connect(host)) {
            insert(session, "carts", "10, 'tea'", "9, 'rice'", "-1, 'salt'", "7, 'gone'");
            flush(host);
            insert(session, "carts", "9, 'beans'", "10, 'gone'", "7, 'also gone'");
            query(session, "DELETE FROM shop.carts WHERE key = 0x01 AND column1 = 7");
            query(session, "DELETE FROM shop.carts WHERE key = 0x01 AND column1 = 10 AND column2 = 'gone'");
            flush(host);
            UUIDS.forEach(uuid -> insert(session, "ids", "'a', " + uuid));
            insert(session, "carts", "10, 'milk'");
            checkOrder(session);
        }
        for (var directory : List.of("first", "second")) {
            try (var files = Files.walk(folder.resolve(directory))) {
                assertThat(files).anyMatch(file -> file.toString().matches(".*carts.*Data.*"));
            }
        }
        assertThat(folder.resolve("log/127.0.0.1-1/commitlog")).isDirectory();

        assertThatThrownBy(() -> start("")).hasMessageContaining("second, which is no longer configured");
        try (var host = start(SECOND_DIRECTORY);
                var session = connect(host)) {
            checkOrder(session);
        }
    }

    private static void checkOrder(CqlSession session) {
        var carts = "SELECT column1, column2 FROM shop.carts WHERE key = 0x01";
        assertThat(query(session, carts)).containsExactly("-1 salt", "9 beans", "9 rice", "10 milk", "10 tea");
        assertThat(query(session, carts + " AND column1 = 9 AND column2 > 'beans'"))
                .containsExactly("9 rice");
        assertThat(query(session, carts + " AND column1 >= 9 ORDER BY column1 DESC"))
                .containsExactly("10 tea", "10 milk", "9 rice", "9 beans");

        var ids = "SELECT column1, column2 FROM shop.ids WHERE key = 0x01 AND column1 = 'a'";
        var all = UUIDS.stream().map(uuid -> "a " + uuid).toList();
        assertThat(query(session, ids)).isEqualTo(all);
        assertThat(query(session, ids + " AND column2 IN (" + String.join(", ", UUIDS) + ")"))
                .isEqualTo(all);
        assertThat(query(session, ids + " AND column2 > " + UUIDS.get(0) + " AND column2 <= " + UUIDS.get(2)))
                .isEqualTo(all.subList(1, 3));
    }

    private static void insert(CqlSession session, String table, String... names) {
        for (var both : names) {
            query(
                    session,
                    "INSERT INTO shop." + table + " (key, column1, column2, value) VALUES (0x01, " + both + ", 0xff)");
        }
    }

    /** Returns the first two columns of each row, fetched in pages of two rows. */
    private static List<String> query(CqlSession session, String text) {
        return session.execute(SimpleStatement.newInstance(text).setPageSize(2)).all().stream()
                .map(row -> row.getObject(0) + " " + row.getObject(1))
                .toList();
    }

    private static void flush(HostProcess host) {
        assertThat(HostQueries.maintain(host.host(), new NodeId("127.0.0.1-1"), RingHost.MaintenanceTask.FLUSH)
                        .join())
                .isInstanceOf(Maintenance.Done.class);
    }

    private HostProcess start(String moreDirectories) throws IOException {
        var text = FILE.formatted(moreDirectories, storagePort, clientPort)
                .replace("FOLDER", folder.toString())
                .replace("</Storage>", "<RpcTimeoutInMillis>60000</RpcTimeoutInMillis></Storage>");
        var read = StorageConfHost.of(Files.writeString(folder.resolve("storage-conf.xml"), text))
                .config();
        var akka = ConfigFactory.parseString("akka.cluster.seed-node-timeout = 200ms")
                .withFallback(read.akka());
        var anyPort = new HostConfig.Admin("127.0.0.1", 0, Optional.empty(), Optional.empty());
        return TestHosts.start(new HostConfig(read.name(), read.settings(), anyPort, akka, List.of()));
    }

    private CqlSession connect(HostProcess host) {
        TestHosts.awaitReady(host);
        return TestHosts.driver("127.0.0.1", clientPort)
                .withLocalDatacenter("0")
                .build();
    }
}
