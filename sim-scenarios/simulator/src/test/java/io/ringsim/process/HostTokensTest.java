package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.Partitioner;
import io.ringsim.ring.RingView;
import io.ringsim.ring.SimpleStrategy;
import io.ringsim.runtime.SimulationSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
@Tag("full")
class HostTokensTest {
    @Test
    void foundersAndHostsThatJoinConcurrentlyGetBalancedTokens() {
        try (var hosts = DrivenHosts.of(SimulationSettings.defaults().seed(1).strict(true), 5, number ->
                """
                ringsim.host {
                  name = host%1$d, listen-address = "10.0.0.%1$d", nodes = %2$d, rack = r1, ring-delay = 4s
                  seeds = ["10.0.0.1:25520", "10.0.0.2:25520"]
                }
                """.formatted(number, number <= 2 ? 3 : 1))) {
            for (var wave : List.of(List.of(1, 2), List.of(3, 4, 5))) {
                wave.forEach(hosts::start);
                assertThat(hosts.awaitServing(wave, Duration.ofMinutes(5))).isTrue();
                hosts.runFor(Duration.ofSeconds(3));

                var ring = RingView.empty(Partitioner.MURMUR3)
                        .withAll(hosts.state(1).orElseThrow().endpoints())
                        .ring();
                var shares = ring.ownership(new SimpleStrategy(3)).values();
                assertThat(ring.size()).isEqualTo(16 * (wave.contains(1) ? 6 : 9));
                assertThat(Collections.max(shares) / Collections.min(shares)).isLessThan(1.08);
            }
        }
    }
}
