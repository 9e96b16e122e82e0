package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cql.ddl.SchemaCatalog;
import io.ringsim.data.TableId;
import io.ringsim.host.config.HostConfig;
import io.ringsim.node.Node;
import io.ringsim.process.AcknowledgedWrites;
import io.ringsim.process.DrivenHosts;
import io.ringsim.process.LibraryConfig;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.schema.Schema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that hosts configured with {@code storage-conf.xml} form a ring like Cassandra 0.6 nodes. */
@Tag("agent")
@Tag("full")
class StorageConfRingTest {
    private static final Duration MINUTES = Duration.ofMinutes(5);
    private static final int ROWS = 60;
    private static final TableId ORDERS = new TableId("shop", "orders");

    @TempDir
    private Path folder;

    /** Only the address differs from node to node. */
    private HostConfig host(int number) {
        return host(number, UnaryOperator.identity());
    }

    private HostConfig host(int number, UnaryOperator<String> edit) {
        var text = """
            <Storage>
              <ClusterName>Old Ring</ClusterName>
              <AutoBootstrap>true</AutoBootstrap>
              <Keyspaces>
                <Keyspace Name="shop">
                  <ColumnFamily Name="orders" CompareWith="BytesType"/>
                  <ReplicaPlacementStrategy>org.apache.cassandra.locator.RackUnawareStrategy</ReplicaPlacementStrategy>
                  <ReplicationFactor>1</ReplicationFactor>
                  <EndPointSnitch>org.apache.cassandra.locator.EndPointSnitch</EndPointSnitch>
                </Keyspace>
              </Keyspaces>
              <Partitioner>org.apache.cassandra.dht.RandomPartitioner</Partitioner>
              <InitialToken></InitialToken>
              <CommitLogDirectory>log%1$d</CommitLogDirectory>
              <DataFileDirectories><DataFileDirectory>data%1$d</DataFileDirectory></DataFileDirectories>
              <Seeds><Seed>10.0.0.1</Seed></Seeds>
              <ListenAddress>10.0.0.%1$d</ListenAddress>
              <DiskAccessMode>auto</DiskAccessMode>
              <CommitLogSync>batch</CommitLogSync>
              <CommitLogSyncBatchWindowInMS>1</CommitLogSyncBatchWindowInMS>
            </Storage>
            """.formatted(number);
        try {
            return new StorageConfHost(
                            Files.writeString(folder.resolve("storage-conf" + number + ".xml"), edit.apply(text)),
                            () -> LibraryConfig.DEFAULTS)
                    .config();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Schema schema(DrivenHosts hosts, int number) {
        return hosts.ring(number).orElseThrow().from().orElseThrow().schema();
    }

    private static void restart(DrivenHosts hosts, int number) {
        hosts.stop(number);
        hosts.start(number);
        assertThat(hosts.awaitOneCluster(MINUTES)).isTrue();
        hosts.runFor(Duration.ofSeconds(5));
    }

    private static void dropOrders(DrivenHosts hosts) {
        var live = schema(hosts, 1);
        var dropped = live.drop(live.table(ORDERS).orElseThrow());
        hosts.node(1, new NodeId("10.0.0.1-1"))
                .orElseThrow()
                .tell(new Node.ChangeSchema(live, dropped, hosts.system(1).ignoreRef()));
        hosts.runFor(Duration.ofSeconds(10));
    }

    @Test
    void aRestartCreatesMissingColumnFamiliesAndAltersNone() {
        UnaryOperator<String> original = text -> text.replace("<AutoBootstrap>true", "<AutoBootstrap>false");
        var configurations = List.of(host(1, original), host(2, original));
        try (var hosts = DrivenHosts.of(SimulationSettings.defaults().seed(1).strict(true), configurations)) {
            hosts.start(1);
            hosts.start(2);
            assertThat(hosts.awaitOneCluster(MINUTES)).isTrue();
            var writes = new AcknowledgedWrites(hosts, Partitioner.RANDOM, number -> "10.0.0." + number);
            assertThat(writes.write(5, 1)).isEqualTo(5);
            var initial = schema(hosts, 1);
            assertThat(initial.changes()).isEmpty();

            hosts.configure(
                    1,
                    host(
                            1,
                            text -> original.apply(text)
                                    .replace(
                                            "\"BytesType\"/>",
                                            "\"BytesType\" RowsCached=\"100%\"/><ColumnFamily Name=\"carts\" ColumnType=\"Super\" KeysCached=\"0\"/>")
                                    .replace("</Storage>", "<GCGraceSeconds>99</GCGraceSeconds></Storage>")));
            restart(hosts, 1);
            var edited = schema(hosts, 2);
            assertThat(edited.table(new TableId("shop", "carts"))
                            .orElseThrow()
                            .metadata()
                            .isSuper())
                    .isTrue();
            assertThat(edited.table(ORDERS)).isEqualTo(initial.table(ORDERS));

            restart(hosts, 2);
            assertThat(List.of(schema(hosts, 1), schema(hosts, 2))).containsOnly(edited);
            assertThat(writes.missing(2)).isEmpty();

            dropOrders(hosts);
            assertThat(schema(hosts, 2).table(ORDERS)).isEmpty();

            restart(hosts, 1);
            var described = new SchemaCatalog(schema(hosts, 2), Partitioner.RANDOM).definitions("shop");
            assertThat(described.get(0).properties())
                    .containsEntry("caching/keys", "NONE")
                    .containsEntry("caching/rows_per_partition", "NONE");
            assertThat(described.get(1).properties())
                    .containsEntry("gc_grace_seconds", "99")
                    .containsEntry("caching/rows_per_partition", "ALL")
                    .containsEntry("compression/enabled", "false");
        }
    }

    @Test
    void aNodeThatJoinsTakesHalfOfTheKeysOfTheMostLoadedOne() {
        var configurations = IntStream.rangeClosed(1, 2).mapToObj(this::host).toList();
        try (var hosts = DrivenHosts.of(SimulationSettings.defaults().seed(1).strict(true), configurations)) {
            hosts.start(1);
            assertThat(hosts.awaitServing(List.of(1), MINUTES)).isTrue();
            var writes = new AcknowledgedWrites(hosts, Partitioner.RANDOM, number -> "10.0.0." + number);
            assertThat(writes.write(ROWS, 1)).isEqualTo(ROWS);

            hosts.start(2);
            assertThat(hosts.awaitOneCluster(MINUTES)).isTrue();
            var known = hosts.ring(1).orElseThrow().from().orElseThrow();
            var members = known.knowledge().view().ring();
            var second = members.tokensOf(new NodeId("10.0.0.2-1")).get(0);
            assertThat(writes.within(members.primaryRange(second))).isBetween(ROWS * 3L / 10, ROWS * 7L / 10);
            assertThat(writes.missing(2)).isEmpty();
        }
    }

    @Test
    void aSeedThatJoinsAnExistingRingStreamsNothing() {
        var lateSeed = host(2, text -> text.replace("</Seeds>", "<Seed>10.0.0.2</Seed></Seeds>"));
        try (var hosts =
                DrivenHosts.of(SimulationSettings.defaults().seed(1).strict(true), List.of(host(1), lateSeed))) {
            hosts.start(1);
            assertThat(hosts.awaitServing(List.of(1), MINUTES)).isTrue();

            hosts.start(2);

            // A bootstrap would first wait 90 s for load information.
            assertThat(hosts.awaitServing(List.of(2), Duration.ofMinutes(1))).isTrue();
        }
    }
}
