package com.example;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

class ShopSimulationTest {
    private final Map<String, Order> acknowledged = new TreeMap<>();
    private int placed;

    @SimulationTest(seeds = 10, strict = true)
    void noAcknowledgedOrderIsLostInACrashAndAPartition(Simulation simulation) {
        var web = simulation.start("shop", Shop.create(), member("web")); // at 10.0.0.1
        var left = simulation.start("shop", Shop.create(), member("store")); // at 10.0.0.2
        simulation.start("shop", Shop.create(), member("store")); // at 10.0.0.3
        simulation.start("shop", Shop.create(), member("store")); // at 10.0.0.4
        var store = new OrderStore(web);
        simulation.await(store.ready(), ofMinutes(2));
        sell(simulation, web, 10);

        simulation.crash(left); // its disk loses what was not fsynced
        sell(simulation, web, 5);
        left = simulation.restart(left);
        simulation.await(new OrderStore(left).ready(), ofMinutes(5));
        int beforePartition = acknowledged.size();

        simulation.network().partition(List.of("10.0.0.3"), List.of("10.0.0.1", "10.0.0.2", "10.0.0.4"));
        sell(simulation, web, 8);
        simulation.network().heal();
        sell(simulation, web, 30);

        simulation.await(store.ready(), ofMinutes(5));
        assertThat(beforePartition).isPositive().isLessThan(acknowledged.size());
        new TreeMap<>(acknowledged)
                .forEach((id, order) -> assertThat(simulation.await(store.find(id), ofMinutes(1)))
                        .as(id)
                        .contains(order));
    }

    /** Places one order per second, and records those that are acknowledged. */
    private void sell(Simulation simulation, ActorSystem<?> member, int seconds) {
        for (int second = 0; second < seconds; second++) {
            var id = "order " + ++placed;
            var order = new Order("tea", placed);
            Shop.place(member, "customer " + placed % 7, id, order).thenRun(() -> acknowledged.put(id, order));
            simulation.runFor(ofSeconds(1));
        }
    }

    private static Config member(String role) {
        return ConfigFactory.parseMap(Map.of(
                        "akka.cluster.roles",
                        List.of(role),
                        "akka.cluster.seed-nodes",
                        List.of("akka://shop@10.0.0.1:25520")))
                .withFallback(ConfigFactory.load());
    }
}
