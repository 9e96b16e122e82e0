package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.storage.KeptDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Injects faults into the TCP connection on which a host streams an SSTable to a joining host. */
@Tag("agent")
@Tag("full")
class DataChannelFaultsTest {
    private static final Duration MINUTES = Duration.ofMinutes(5);
    private static final int STREAM_PORT = 7000;
    private static final int ROWS = 60;

    private int resent;
    private final SimulationSettings world = SimulationSettings.defaults()
            .seed(1)
            .strict(true)
            .recorder(event -> resent += event.what().contains("SendAgain") ? 1 : 0);
    private final DrivenHosts hosts = DrivenHosts.of(world, 2, DataChannelFaultsTest::configuration);
    private final AcknowledgedWrites writes = new AcknowledgedWrites(hosts);

    private static String configuration(int number) {
        return """
                ringsim.host {
                  name = host%1$d, listen-address = "10.0.0.%1$d", seeds = ["10.0.0.1:25520"]
                  keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 1 }, tables = [orders] }
                  ring-delay = 2s, bootstrap-retry = 5s
                  stream-port = %2$d, stream-throughput-outbound = 200B
                }
                """.formatted(number, STREAM_PORT);
    }

    @AfterEach
    void stopSimulation() {
        hosts.close();
    }

    /** Runs until the second host has written a part of the file to its disk. */
    private void streamPartOfAFile() {
        hosts.start(1);
        assertThat(hosts.awaitServing(List.of(1), MINUTES)).isTrue();
        assertThat(writes.write(ROWS, 1)).isEqualTo(ROWS);
        hosts.start(2);
        assertThat(hosts.simulation().runUntil(() -> hosts.disks(2).containsKey(new NodeId("host2-1")), MINUTES))
                .isTrue();
        for (int seconds = 0; seconds < 60 && !hasPartialFile(); seconds++) {
            hosts.runFor(Duration.ofSeconds(1));
        }
        assertThat(hasPartialFile()).isTrue();
    }

    private boolean hasPartialFile() {
        try {
            return hosts.disk(2, new NodeId("host2-1")).list(KeptDirectory.PATH).stream()
                    .anyMatch(name -> name.endsWith("Data.db.tmp"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Waits for the join, checks the rows, and returns the stream metrics of the joining host. */
    private HostMetrics.Streams joinWithAllRows() {
        assertThat(hosts.awaitOneCluster(Duration.ofMinutes(15))).isTrue();
        assertThat(writes.missing(2)).isEmpty();
        assertThat(hasPartialFile()).isFalse();
        return streams(2);
    }

    private HostMetrics.Streams streams(int host) {
        return hosts.state(host).orElseThrow().metrics().streams();
    }

    private void partition() {
        hosts.simulation().network().partition(hosts.address(1), hosts.address(2));
    }

    @Test
    void aCorruptFileIsRetriedWithinItsSession() {
        streamPartOfAFile();

        hosts.simulation().network().corrupt(hosts.address(2), STREAM_PORT, 10);

        var streams = joinWithAllRows();
        assertThat(streams.failed()).isZero();
        assertThat(streams.completed()).isEqualTo(1);
        assertThat(resent).isEqualTo(1);
    }

    @Test
    void aCorruptFileFailsItsSessionIfTheHostAllowsNoRetry() {
        var keys = ConfigFactory.parseString(configuration(2) + "ringsim.host.max-streaming-retries = 0");
        hosts.configure(2, HostConfig.of(Path.of("host2.conf"), keys, () -> LibraryConfig.DEFAULTS));
        streamPartOfAFile();

        hosts.simulation().network().corrupt(hosts.address(2), STREAM_PORT, 10);

        assertThat(joinWithAllRows().failed()).isEqualTo(1);
    }

    @Test
    void aFileStallsDuringAPartitionAndThenContinues() {
        streamPartOfAFile();

        partition();
        long before = streams(2).receivedBytes();
        hosts.runFor(Duration.ofSeconds(3));
        assertThat(streams(2).receivedBytes()).isEqualTo(before);
        hosts.simulation().network().heal();

        assertThat(joinWithAllRows().failed()).isZero();
    }

    @Test
    void aJoinSurvivesAPowerLossOfTheSenderInTheMiddleOfAFile() {
        streamPartOfAFile();

        hosts.crash(1);
        hosts.runFor(Duration.ofSeconds(5));
        hosts.start(1);

        joinWithAllRows();
    }

    @Test
    void aJoinSurvivesAPowerLossOfTheReceiverInTheMiddleOfAFile() {
        streamPartOfAFile();

        hosts.crash(2);
        hosts.runFor(Duration.ofSeconds(5));
        hosts.start(2);

        joinWithAllRows();
        assertThat(streams(1).failed()).isEqualTo(1);
    }
}
