package io.ringsim.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.Simulation;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that closed simulations can be garbage collected, so that one JVM can run any number of them. */
@Tag("agent")
@Tag("full")
class SimulationLeakTest {
    private static final int COLLECTIONS = 10;

    @Test
    void aClosedSimulationsClusterIsGarbageCollected() {
        assertThat(isCollected(closed(false))).isTrue();
    }

    @Test
    void aRestartedHostsPreviousSystemIsGarbageCollected() {
        assertThat(isCollected(closed(true))).isTrue();
    }

    private static boolean isCollected(WeakReference<Object> host) {
        for (int i = 0; i < COLLECTIONS && host.get() != null; i++) {
            System.gc();
        }
        return host.get() == null;
    }

    private static WeakReference<Object> closed(boolean startsAgain) {
        try (var simulation = Simulation.seeded(1)) {
            var shop = ShardedShop.open(simulation, 2);
            assertThat(shop.becomesWhole()).isTrue();
            shop.put(0, "cart 1");
            var host = new WeakReference<Object>(shop.host(1));
            if (startsAgain) {
                simulation.crash(shop.host(1));
                assertThat(shop.recovers()).isTrue();
            }
            return host;
        }
    }
}
