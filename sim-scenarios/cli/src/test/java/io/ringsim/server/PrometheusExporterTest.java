package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.NodeId;
import io.ringsim.sim.AcknowledgedWrites;
import io.ringsim.sim.SimulatedHostsTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the Prometheus metrics of a host. */
@Tag("agent")
class PrometheusExporterTest {
    private static final Pattern ROW = Pattern.compile("\\| `(ringsim_[a-z_]+)` \\| (\\w+) \\|.*");

    @Test
    void metricsMatchTheHostsActivity() throws IOException {
        try (var hosts = SimulatedHostsTest.three(11)) {
            var requests = new RequestMetrics();
            hosts.watchRequests(1, requests);
            List.of(1, 2, 3).forEach(hosts::start);
            assertThat(hosts.awaitServing(List.of(1, 2, 3), Duration.ofMinutes(5)))
                    .isTrue();
            var writes = new AcknowledgedWrites(hosts);
            assertThat(writes.write(20, 1)).isEqualTo(20);
            assertThat(writes.missing(1)).isEmpty();
            hosts.runFor(Duration.ofSeconds(2));

            requests.onReadExpired(new NodeId("host1-1"), new NodeId("host2-1"), 1);
            var whole = Scraped.of(hosts, 1, requests);

            assertThat(whole.value("ringsim_ready")).isEqualTo(1);
            assertThat(whole.value("ringsim_ring_nodes_up")).isEqualTo(6);
            assertThat(whole.value("ringsim_requests_total{kind=\"write\",outcome=\"ok\"}"))
                    .isEqualTo(20);
            assertThat(whole.value("ringsim_requests_total{kind=\"read\",outcome=\"ok\"}"))
                    .isEqualTo(20);
            assertThat(whole.value("ringsim_request_duration_seconds_count{kind=\"write\"}"))
                    .isEqualTo(20);
            assertThat(whole.value("ringsim_request_duration_seconds_bucket{kind=\"write\",le=\"0.1\"}"))
                    .isEqualTo(20);
            assertThat(whole.value("ringsim_commitlog_syncs_total{node=\"host1-1\"}"))
                    .isPositive();
            assertThat(whole.value("ringsim_replica_read_timeouts_total{replica=\"host2-1\"}"))
                    .isEqualTo(1);
            assertThat(whole.types()).isEqualTo(documented());

            hosts.crash(2);
            hosts.crash(3);
            hosts.runFor(Duration.ofSeconds(10));
            writes.write(3, 1);

            var alone = Scraped.of(hosts, 1, requests);
            assertThat(alone.value("ringsim_ready")).isZero();
            assertThat(alone.value("ringsim_ring_nodes")).isEqualTo(6);
            assertThat(alone.value("ringsim_ring_nodes_up")).isEqualTo(2);
            assertThat(alone.value("ringsim_requests_total{kind=\"write\",outcome=\"unavailable\"}"))
                    .isEqualTo(3);
        }
    }

    /** Returns the metric names and types from the table in docs/reference/metrics.md. */
    private static Map<String, String> documented() throws IOException {
        var types = new TreeMap<String, String>();
        var guide = Path.of(System.getProperty("ringsim.root"), "docs/reference/metrics.md");
        for (var line : Files.readAllLines(guide)) {
            var row = ROW.matcher(line);
            if (row.matches()) {
                types.put(row.group(1), row.group(2));
            }
        }
        return types;
    }
}
