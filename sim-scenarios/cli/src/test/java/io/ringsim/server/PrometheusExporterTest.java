package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ringsim.process.AcknowledgedWrites;
import io.ringsim.process.DrivenHosts;
import io.ringsim.process.SimulatedHostsTest;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.SimulationSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Prometheus metrics of a host. */
@Tag("agent")
@Tag("full")
class PrometheusExporterTest {
    private static final Pattern ROW = Pattern.compile("\\| `([a-z_]+)` \\| (A histogram)?.*");

    @Test
    void metricsMatchTheHostsActivity() throws IOException {
        try (var hosts = DrivenHosts.of(
                SimulationSettings.defaults().seed(11).strict(true),
                3,
                number -> SimulatedHostsTest.configuration(number) + "ringsim.host.cql-port = 9042")) {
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
            assertThat(whole.value("ringsim_stream_retries_total")).isZero();
            assertThat(whole.value("ringsim_stream_rate_limit_bytes_per_second{node=\"host1-1\"}"))
                    .isEqualTo(24 << 20);
            assertThat(whole.types()).containsAllEntriesOf(documented());
            assertThat(documented())
                    .containsKeys(whole.types().keySet().stream()
                            .filter(name -> name.startsWith("ringsim_"))
                            .toArray(String[]::new));
            assertThat(whole.value("jvm_memory_used_bytes{area=\"heap\"}")).isPositive();
            assertThat(whole.value("ringsim_peer_connections")).isEqualTo(2);
            assertThat(whole.value("ringsim_metadata_epoch")).isZero();
            assertThat(whole.value("ringsim_metadata_voters_up")).isEqualTo(3);
            var exported = new TreeSet<>(whole.types().keySet());
            whole.values().keySet().forEach(sample -> exported.add(sample.replaceFirst("\\{.*", "")));
            assertThat(metricsOfAlerts()).isNotEmpty().isSubsetOf(exported);

            hosts.crash(2);
            hosts.crash(3);
            hosts.runFor(Duration.ofSeconds(10));
            writes.write(3, 1);

            var alone = Scraped.of(hosts, 1, requests);
            assertThat(alone.value("ringsim_ready")).isZero();
            assertThat(alone.value("ringsim_metadata_voters")).isEqualTo(3);
            assertThat(alone.value("ringsim_metadata_voters_up")).isEqualTo(1);
            assertThat(alone.value("ringsim_ring_nodes")).isEqualTo(6);
            assertThat(alone.value("ringsim_ring_nodes_up")).isEqualTo(2);
            assertThat(alone.value("ringsim_requests_total{kind=\"write\",outcome=\"unavailable\"}"))
                    .isEqualTo(3);
        }
    }

    @Test
    void anIdleHostMeasuresTheClocksOfItsPeers() {
        try (var hosts = SimulatedHostsTest.three(11)) {
            List.of(1, 2, 3).forEach(hosts::start);
            assertThat(hosts.awaitOneCluster(Duration.ofMinutes(5))).isTrue();

            hosts.simulation().setClock(hosts.system(2), Duration.ofSeconds(-3));
            hosts.runFor(Duration.ofSeconds(15));

            var first = Scraped.of(hosts, 1, new RequestMetrics());
            var second = Scraped.of(hosts, 2, new RequestMetrics());
            assertThat(first.value(skewOf(2))).isCloseTo(-3, within(0.02));
            assertThat(first.value(skewOf(3))).isCloseTo(0, within(0.02));
            assertThat(second.value(skewOf(3))).isCloseTo(3, within(0.02));

            hosts.stop(2);
            hosts.runFor(Duration.ofSeconds(15));

            var later = Scraped.of(hosts, 1, new RequestMetrics());
            assertThat(later.value("ringsim_peer_connections")).isEqualTo(1);
            assertThat(later.values()).containsKey(skewOf(3)).doesNotContainKey(skewOf(2));
        }
    }

    @Test
    void promtoolAcceptsThePage(@TempDir Path folder) throws Exception {
        var promtool = InstalledProgram.named("promtool");
        var page = folder.resolve("metrics.txt");
        try (var hosts = SimulatedHostsTest.three(11)) {
            List.of(1, 2, 3).forEach(hosts::start);
            assertThat(hosts.awaitOneCluster(Duration.ofMinutes(5))).isTrue();
            Files.writeString(page, Scraped.page(hosts, 1, new RequestMetrics()));
        }

        InstalledProgram.run(promtool.command(folder, "check", "metrics").redirectInput(page.toFile()));
    }

    private static String skewOf(int host) {
        return "ringsim_clock_skew_seconds{peer=\"10.0.0." + host + ":25520\"}";
    }

    /** Returns the names in the alert rules that have an underscore, and are neither functions nor keywords. */
    private static List<String> metricsOfAlerts() throws IOException {
        var name = Pattern.compile("\\b[a-z]+_\\w+\\b(?! ?\\()");
        return DeploymentFiles.yaml("alerts.yaml").elements("groups", "ringsim", "rules").stream()
                .flatMap(rule -> name.matcher(rule.text("expr")).results())
                .map(MatchResult::group)
                .toList();
    }

    /** Returns the metrics of docs/reference/metrics.md, with the types that its introduction gives them. */
    private static Map<String, String> documented() throws IOException {
        var types = new TreeMap<String, String>();
        var guide = Path.of(System.getProperty("ringsim.root"), "docs/reference/metrics.md");
        for (var line : Files.readAllLines(guide)) {
            var row = ROW.matcher(line);
            if (row.matches()) {
                var name = row.group(1);
                var type = name.endsWith("_total") ? "counter" : "gauge";
                types.put(name, row.group(2) == null ? type : "histogram");
            }
        }
        return types;
    }
}
