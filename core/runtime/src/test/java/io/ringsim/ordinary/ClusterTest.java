package io.ringsim.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ordinary.ShardedShop.InCart;
import io.ringsim.runtime.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests unmodified Akka clusters made of several actor systems in one simulation. */
@Tag("agent")
@Tag("full")
class ClusterTest {
    @Test
    void anyHostFindsAnyShard() {
        try (var simulation = Simulation.seeded(1)) {
            var shop = ShardedShop.open(simulation, 3);
            assertThat(shop.becomesWhole()).isTrue();

            var keepers = new TreeSet<String>();
            for (int cart = 0; cart < 12; cart++) {
                for (int host = 0; host < shop.size(); host++) {
                    InCart there = shop.put(host, "cart " + cart);
                    assertThat(there.items()).isEqualTo(host + 1);
                    keepers.add(there.host());
                }
            }
            assertThat(keepers).containsExactly("10.0.0.1", "10.0.0.2", "10.0.0.3");
        }
    }

    @Test
    void anIsolatedHostDownsItselfAndItsShardsMove() {
        try (var simulation = Simulation.seeded(2)) {
            var shop = ShardedShop.open(simulation, 3);
            assertThat(shop.becomesWhole()).isTrue();
            IntStream.range(0, 9).forEach(cart -> shop.put(0, "cart " + cart));

            simulation.network().partition(List.of(shop.address(0), shop.address(1)), List.of(shop.address(2)));
            boolean gaveUp =
                    simulation.runUntil(() -> shop.host(2).whenTerminated().isCompleted(), Duration.ofMinutes(1));

            assertThat(gaveUp).isTrue();
            for (int cart = 0; cart < 9; cart++) {
                assertThat(shop.put(cart % 2, "cart " + cart).host()).isNotEqualTo(shop.address(2));
            }
            simulation.network().heal();
            shop.restart(2);
            assertThat(shop.becomesWhole()).isTrue();
        }
    }

    @Test
    void aHostStaysPausedUntilItIsResumed() {
        try (var simulation = Simulation.seeded(3)) {
            var shop = ShardedShop.open(simulation, 3);
            assertThat(shop.becomesWhole()).isTrue();

            simulation.pause(shop.host(1));
            boolean missed =
                    simulation.runUntil(() -> ShardedShop.reachable(shop.host(0)) == 2, Duration.ofSeconds(11));
            simulation.resume(shop.host(1));

            assertThat(missed).isTrue();
            assertThat(shop.becomesWhole()).isTrue();
        }
    }

    @Test
    void aPausedHostIsUnreachableUntilItResumes() {
        try (var simulation = Simulation.seeded(3)) {
            var shop = ShardedShop.open(simulation, 3);
            assertThat(shop.becomesWhole()).isTrue();

            simulation.pause(shop.host(1), Duration.ofSeconds(12));
            boolean missed =
                    simulation.runUntil(() -> ShardedShop.reachable(shop.host(0)) == 2, Duration.ofSeconds(11));

            assertThat(missed).isTrue();
            assertThat(shop.becomesWhole()).isTrue();
        }
    }
}
