package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.host.HostedNode;
import io.ringsim.host.LiveRing;
import io.ringsim.host.RingHost;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.node.Mode;
import io.ringsim.process.SimulatedHostsTest;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class AdminPagesTest {
    @Tag("full")
    @Test
    void infoShowsTheMetadataAndWhichVotersAreUp() throws IOException {
        try (var hosts = SimulatedHostsTest.three(11)) {
            List.of(1, 2, 3).forEach(hosts::start);
            assertThat(hosts.awaitOneCluster(Duration.ofMinutes(5))).isTrue();
            hosts.crash(3);
            hosts.runFor(Duration.ofSeconds(30));

            var ring = hosts.ring(1).orElseThrow();

            assertThat(StatusPage.INFO.text(ring))
                    .contains(
                            "Ring           : " + hosts.ringIdentity(1).orElseThrow(),
                            "Epoch          : 0 (entry 0/",
                            "Voters         : 2 of 3 up; a change needs 2",
                            "Up   host2-1 (host host2, datacenter dc1, rack r2)",
                            "Down host3-1 (host host3, datacenter dc1, rack r3)");
            var metadata =
                    new ObjectMapper().readTree(StatusPage.INFO.json(ring)).get("metadata");
            assertThat(metadata.get("members")).hasSize(6);
            assertThat(metadata.get("voters").findValuesAsText("node"))
                    .containsExactly("host1-1", "host2-1", "host3-1");
            assertThat(metadata.get("voters").findValuesAsText("up")).containsExactly("true", "true", "false");
        }
    }

    @Test
    void readyPrintsEachProblemOnce() {
        var nodes = List.of(drained("n1", "it has another history"), drained("n2", "the disk is slow"));
        var streams = HostMetrics.Streams.NONE;
        var metrics = new HostMetrics(new TreeMap<>(), streams, List.of(), new TreeMap<>(), List.of());
        var host = new RingHost.State(RingHost.Phase.RUNNING, nodes, new TreeMap<>(), List.of(), List.of(), metrics);

        var page = AdminServer.readinessPage(new LiveRing(Partitioner.MURMUR3, host, Optional.empty()));

        assertThat(page.code()).isEqualTo(503);
        assertThat(page.body().lines())
                .containsExactly("not ready: n1 is DRAINED: it has another history", "n2: the disk is slow");
    }

    private static HostedNode drained(String name, String problem) {
        return new HostedNode(
                new NodeId(name), true, Mode.DRAINED, 1, "", Optional.of(problem), Optional.empty(), false);
    }
}
