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
    private static final int COLLECTIONS = 20;
    private static final long PAUSE_MILLIS = 200;

    @Test
    void aClosedSimulationsClusterIsGarbageCollected() throws InterruptedException {
        assertThat(isCollected(closed(false))).isTrue();
    }

    @Test
    void aRestartedHostsPreviousSystemIsGarbageCollected() throws InterruptedException {
        assertThat(isCollected(closed(true))).isTrue();
    }

    /** The JVM releases an ended thread in the background, for which collections without a pause can leave it no time. */
    private static boolean isCollected(WeakReference<Object> host) throws InterruptedException {
        for (int i = 0; i < COLLECTIONS; i++) {
            System.gc();
            if (host.refersTo(null)) {
                return true;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        return false;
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
