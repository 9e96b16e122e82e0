package com.example;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.Delays;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.util.ArrayList;

class StreamWatcherTest {
    // The ring's actors are children of the application's here, so seeds would pause them too.
    @SimulationTest(seeds = 2, delays = Delays.NONE)
    void theMessagesOfABootstrapAndOfAStreamPlanArePrinted(Simulation simulation) {
        var lines = new ArrayList<String>();
        var system = simulation.start("shop", StreamWatcher.create(lines::add), StreamWatcher.THREE_NODES);

        simulation.runUntil(() -> !simulation.isRunning(system), ofMinutes(10));

        assertThat(lines)
                .anyMatch(line -> line.startsWith("shop-4 sent PREPARE to"))
                .anyMatch(line -> line.startsWith("shop-4 received FILE 0 [shop.orders]"))
                .contains("shop-1 received COMPLETE from shop-4")
                .endsWith("Done");
    }
}
