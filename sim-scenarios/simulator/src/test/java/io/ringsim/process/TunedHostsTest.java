package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.runtime.SimulationSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts behave as the settings that they share with scenarios say. */
@Tag("agent")
@Tag("full")
class TunedHostsTest {
    private static final Duration MINUTES = Duration.ofMinutes(5);
    private static final int ROWS = 20;

    private int deliveredHints;

    private DrivenHosts start(String keys) {
        var world = SimulationSettings.defaults()
                .seed(1)
                .strict(true)
                .recorder(event -> deliveredHints += event.what().contains("DeliverHint") ? 1 : 0);
        var hosts = DrivenHosts.of(
                world,
                3,
                number -> SimulatedHostsTest.configuration(number) + "ringsim.host { nodes = 1, " + keys + " }");
        List.of(1, 2, 3).forEach(hosts::start);
        assertThat(hosts.awaitServing(List.of(1, 2, 3), MINUTES)).isTrue();
        return hosts;
    }

    /** Returns the hints that a host receives soon after its return, for writes made when it had been down for 20 s. */
    private int hintsWith(String keys) {
        deliveredHints = 0;
        try (var hosts = start(keys)) {
            hosts.stop(3);
            hosts.runFor(Duration.ofSeconds(20));
            assertThat(new AcknowledgedWrites(hosts).write(ROWS, 1)).isEqualTo(ROWS);
            hosts.start(3);
            assertThat(hosts.awaitOneCluster(MINUTES)).isTrue();
            hosts.runFor(Duration.ofSeconds(15));
            return deliveredHints;
        }
    }

    private long compactionsWith(String keys) {
        try (var hosts = start("storage.memtable = 1B, " + keys)) {
            new AcknowledgedWrites(hosts).write(ROWS, 1);
            hosts.runFor(Duration.ofSeconds(2));
            return hosts.state(1).orElseThrow().metrics().stores().values().stream()
                    .mapToLong(HostMetrics.Store::compactions)
                    .sum();
        }
    }

    @Test
    void theWindowAndTheThrottleLimitHints() {
        assertThat(hintsWith("max-hint-window = 1h")).isEqualTo(ROWS);
        assertThat(hintsWith("max-hint-window = 5s")).isZero();
        assertThat(hintsWith("hinted-handoff-throttle = 50B")).isBetween(1, ROWS / 2);
    }

    @Test
    void theThrottleDelaysCompactions() {
        assertThat(compactionsWith("compaction-throughput = 16MiB")).isPositive();
        assertThat(compactionsWith("compaction-throughput = 10B")).isZero();
    }
}
