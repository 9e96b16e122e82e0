package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

class CartsTest {
    private static final EntityTypeKey<String> CART = EntityTypeKey.create(String.class, "cart");

    private static final Config CLUSTER = ConfigFactory.parseString("""
            akka.actor.provider = cluster
            akka.cluster.seed-nodes = ["akka://shop@10.0.0.1:25520", "akka://shop@10.0.0.2:25520"]
            akka.cluster.downing-provider-class = "akka.cluster.sbr.SplitBrainResolverProvider"
            """).withFallback(ConfigFactory.load());

    @SimulationTest(seeds = 5)
    void aCartMovesWhenItsHostDies(Simulation simulation) {
        var put = new ArrayList<String>(); // "HOST ITEM"
        var hosts = new ArrayList<ActorSystem<Void>>();
        for (int i = 0; i < 3; i++) {
            hosts.add(simulation.start("shop", shop(put), CLUSTER)); // at 10.0.0.1, 10.0.0.2, 10.0.0.3
        }
        simulation.runFor(Duration.ofSeconds(20));

        ClusterSharding.get(hosts.get(0)).entityRefFor(CART, "alice").tell("tea");
        simulation.runFor(Duration.ofSeconds(5));
        var keeper = put.get(0).replace(" tea", "");
        for (var host : List.copyOf(hosts)) {
            if (simulation.host(host).equals(keeper)) {
                simulation.crash(host);
                hosts.removeIf(other -> other == host); // systems with the same name are equal
            }
        }
        simulation.runFor(Duration.ofMinutes(2)); // the other hosts down it and take over its shards

        ClusterSharding.get(hosts.get(0)).entityRefFor(CART, "alice").tell("milk");
        simulation.runFor(Duration.ofSeconds(20));
        assertThat(put).hasSize(2).last().asString().endsWith(" milk").doesNotStartWith(keeper);
    }

    private static Behavior<Void> shop(List<String> put) {
        return Behaviors.setup(context -> {
            var host = context.getSystem().address().getHost().orElseThrow();
            ClusterSharding.get(context.getSystem()).init(Entity.of(CART, cart -> cart(host, put)));
            return Behaviors.empty();
        });
    }

    private static Behavior<String> cart(String host, List<String> put) {
        return Behaviors.receiveMessage(item -> {
            put.add(host + " " + item);
            return Behaviors.same();
        });
    }
}
