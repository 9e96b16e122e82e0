package io.ringsim.process;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.ringsim.host.RingHost;
import io.ringsim.host.cluster.ClusterFormation;
import io.ringsim.host.cluster.LinesFile;
import io.ringsim.host.config.HostConfig;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests distinct rings that have the same name. */
@Tag("agent")
@Tag("full")
class OtherRingTest {
    private static final Duration MINUTES = Duration.ofMinutes(5);

    /** Creates hosts whose only seed is host 1. */
    private static DrivenHosts withOneSeed(long seed, int count) {
        return DrivenHosts.of(
                SimulationSettings.defaults().seed(seed).strict(true), count, number -> """
                ringsim.host {
                  name = host%1$d, listen-address = "10.0.0.%1$d", rack = r%1$d, nodes = 2, num-tokens = 4
                  seeds = ["10.0.0.1:25520"]
                  keyspaces.shop { replication { class = NetworkTopologyStrategy, dc1 = 3 }, tables = [orders] }
                  ring-delay = 2s
                }
                """.formatted(number));
    }

    /** Starts a host, and has it found a ring without its seed. */
    private static void foundAlone(DrivenHosts hosts, int number) {
        hosts.start(number);
        hosts.system(number).tell(new RingHost.Init(hosts.system(number).ignoreRef()));
        assertThat(hosts.awaitServing(List.of(number), MINUTES)).isTrue();
    }

    private static String problem(DrivenHosts hosts, int number) {
        return hosts.state(number).orElseThrow().nodes().get(0).problem().orElse("");
    }

    @Test
    void aSoleSeedThatLostItsDiskNeverPrevailsOverTheHostsWithData() {
        try (var hosts = withOneSeed(4, 4)) {
            List.of(1, 2, 3).forEach(hosts::start);
            assertThat(hosts.awaitServing(List.of(1, 2, 3), MINUTES)).isTrue();
            var identity = hosts.ringIdentity(2);
            var writes = new AcknowledgedWrites(hosts);
            assertThat(writes.write(20, 2)).isEqualTo(20);

            hosts.kill(1);
            hosts.wipe(1);
            hosts.start(1);
            hosts.runFor(Duration.ofSeconds(30));

            assertThat(hosts.ringIdentity(1)).isEqualTo(identity);
            assertThat(problem(hosts, 1)).contains("ringsim.host.replace { host1-1 = host1-1 }");

            List.of(1, 2, 3).forEach(hosts::kill);
            hosts.wipe(1);
            hosts.start(1);
            hosts.start(4);
            assertThat(hosts.awaitServing(List.of(1, 4), MINUTES)).isTrue();
            List.of(2, 3).forEach(hosts::start);
            assertThat(hosts.awaitServing(List.of(2, 3), MINUTES)).isTrue();
            hosts.runFor(Duration.ofSeconds(10));

            assertThat(hosts.refusal(1).orElseThrow()).contains("ringsim.host.replace");
            assertThat(writes.missing(3)).isEmpty();

            List.of(2, 3).forEach(hosts::kill);
            List.of(2, 3).forEach(hosts::start);
            assertThat(hosts.awaitServing(List.of(2, 3), MINUTES)).isTrue();
            hosts.runFor(Duration.ofSeconds(5));

            assertThat(writes.write(5, 3)).as("writes without any seed").isEqualTo(5);
        }
    }

    @Test
    void inAnApplicationsClusterTheFirstSeedNodeFoundsNoRingAlone() {
        var seeds = ConfigFactory.parseString(
                "akka.cluster.seed-nodes = [\"akka://ringsim@10.0.0.1:25520\", \"akka://ringsim@10.0.0.2:25520\"]");
        var configurations = Stream.of(1, 2)
                .map(number -> HostConfig.of(
                        Path.of("host.conf"),
                        ConfigFactory.parseString(SimulatedHostsTest.configuration(number)),
                        () -> LibraryConfig.DEFAULTS))
                .map(read -> new HostConfig(
                        read.name(), read.settings(), read.admin(), seeds.withFallback(read.akka()), List.of()))
                .toList();
        try (var hosts = DrivenHosts.of(SimulationSettings.defaults().seed(5).strict(true), configurations)) {
            hosts.start(1);
            hosts.runFor(Duration.ofSeconds(20));
            assertThat(problem(hosts, 1)).startsWith("1 of 2 hosts have met");

            hosts.start(2);

            assertThat(hosts.awaitOneCluster(MINUTES)).isTrue();
            assertThat(hosts.ringIdentity(2)).isPresent().isEqualTo(hosts.ringIdentity(1));
        }
    }

    @Test
    void independentlyFormedRingsDoNotMerge() {
        try (var hosts = withOneSeed(1, 2)) {
            hosts.simulation().network().partition(List.of(hosts.address(1)), List.of(hosts.address(2)));
            hosts.start(1);
            foundAlone(hosts, 2);
            assertThat(hosts.awaitServing(List.of(1, 2), MINUTES)).isTrue();
            var writes = new AcknowledgedWrites(hosts);
            writes.write(10, 1);
            hosts.simulation().network().heal();
            hosts.runFor(MINUTES);

            assertThat(hosts.awaitServing(List.of(1, 2), Duration.ofSeconds(1))).isTrue();
            assertThat(hosts.state(1).orElseThrow().endpoints()).hasSize(2);
            assertThat(hosts.state(2).orElseThrow().endpoints()).hasSize(2);
            assertThat(writes.missing(1)).isEmpty();
        }
    }

    @Test
    void aHostOfAnotherRingIsRejectedWithAdvice() {
        try (var hosts = withOneSeed(2, 2)) {
            foundAlone(hosts, 2);
            hosts.stop(2);
            hosts.start(1);
            assertThat(hosts.awaitServing(List.of(1), MINUTES)).isTrue();

            hosts.start(2);
            hosts.runFor(MINUTES);

            assertThat(hosts.isRunning(2)).isFalse();
            assertThat(hosts.refusal(2).orElseThrow()).contains("10.0.0.1", "same cluster-name", "keep this one");
            assertThat(hosts.state(1).orElseThrow().endpoints()).hasSize(2);
        }
    }

    @Test
    void hostsWhoseDirectoriesHaveNoIdentityAgreeOnOne() throws IOException {
        try (var hosts = SimulatedHostsTest.three(3)) {
            List.of(1, 2, 3).forEach(hosts::start);
            assertThat(hosts.awaitServing(List.of(1, 2, 3), MINUTES)).isTrue();
            List.of(1, 2, 3).forEach(hosts::stop);
            for (int number = 1; number <= 3; number++) {
                ownDisk(hosts, number).delete(ClusterFormation.IDENTITY);
            }

            hosts.simulation()
                    .network()
                    .partition(List.of(hosts.address(1)), List.of(hosts.address(2), hosts.address(3)));
            List.of(1, 2, 3).forEach(hosts::start);
            hosts.runFor(Duration.ofMinutes(1));
            hosts.simulation().network().heal();

            assertThat(hosts.awaitOneCluster(MINUTES)).isTrue();
            hosts.runFor(Duration.ofSeconds(10));
            var identities = new TreeSet<String>();
            for (int number = 1; number <= 3; number++) {
                identities.addAll(new LinesFile(ownDisk(hosts, number), ClusterFormation.IDENTITY).read());
            }
            assertThat(identities).hasSize(1);
        }
    }

    private static Disk ownDisk(DrivenHosts hosts, int number) {
        return requireNonNull(hosts.disks(number).get(new NodeId("host")));
    }
}
