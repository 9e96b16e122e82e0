package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.host.config.HostConfig;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.sim.AcknowledgedWrites;
import io.ringsim.sim.SimulatedHosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that hosts configured with {@code storage-conf.xml} form a ring like Cassandra 0.6 nodes. */
@Tag("agent")
class StorageConfRingTest {
    private static final Duration MINUTES = Duration.ofMinutes(5);
    private static final int ROWS = 60;

    @TempDir
    private Path folder;

    /** Only the address differs from node to node. */
    private HostConfig host(int number) {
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
            return StorageConfHost.of(Files.writeString(folder.resolve("storage-conf" + number + ".xml"), text))
                    .config();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aNodeThatJoinsTakesHalfOfTheKeysOfTheMostLoadedOne() {
        var configurations = IntStream.rangeClosed(1, 2).mapToObj(this::host).toList();
        try (var hosts = SimulatedHosts.of(SimulationSettings.defaults().seed(1).strict(true), configurations)) {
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
}
