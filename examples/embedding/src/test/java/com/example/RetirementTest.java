package com.example;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.Ring;
import io.ringsim.operation.Operation;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;

class RetirementTest {
    private static final Config FOUR_NODES = ConfigFactory.parseString("""
            akka.actor.provider = local
            ringsim.host { nodes = 4, follow-cluster = off }
            """).withFallback(ConfigFactory.load());

    @SimulationTest(seeds = 2)
    void aNodeIsRetiredOnlyWhileAllOthersAreUp(Simulation simulation) {
        var system = simulation.start("shop", Behaviors.empty(), FOUR_NODES);
        var host = Ring.get(system).init();
        var last = "shop-4";
        simulation.await(Ring.get(system).ready(), ofMinutes(2));

        simulation.await(host.node("shop-1").stop().result(), ofMinutes(2));
        simulation.runFor(ofMinutes(1));
        var refused = simulation.await(Retirement.retire(host.ref(), last, system.scheduler()), ofMinutes(1));
        assertThat(refused.reason()).isEqualTo("[shop-1] must be up first");

        simulation.await(host.node("shop-1").start().result(), ofMinutes(2));
        simulation.runFor(ofMinutes(1));
        var retired = simulation.await(Retirement.retire(host.ref(), last, system.scheduler()), ofMinutes(10));
        assertThat(retired).isInstanceOf(Operation.Completed.class);
    }
}
