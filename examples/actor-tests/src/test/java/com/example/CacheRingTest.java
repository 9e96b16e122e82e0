package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.membership.RingMembership;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingEvent;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

class CacheRingTest {
    private static final Config CLUSTER = ConfigFactory.parseString("""
            akka.actor.provider = cluster
            akka.cluster.seed-nodes = ["akka://shop@10.0.0.1:25520"]
            """).withFallback(ConfigFactory.load());

    @SimulationTest(seeds = 2)
    void aKeyMovesWhenItsDeadOwnerIsRemoved(Simulation simulation) {
        ActorSystem<Void> web = simulation.start("shop", Behaviors.empty(), CLUSTER);
        RingMembership members = RingMembership.get(web); // joins no node, and sees the whole ring
        var events = new ArrayList<RingEvent>();
        members.events().runForeach(events::add, web);

        var caches = new TreeMap<String, ActorSystem<Void>>();
        for (var name : List.of("cache-1", "cache-2", "cache-3")) {
            ActorSystem<Void> cache = simulation.start("shop", Behaviors.empty(), CLUSTER);
            simulation.await(RingMembership.get(cache).join(name, 16), Duration.ofSeconds(30));
            caches.put(name, cache);
        }
        simulation.runFor(Duration.ofSeconds(30)); // every member learns of the joins, even after a pause
        List<String> owners = members.ring().replicas("alice", 2);

        simulation.crash(caches.get(owners.get(0)));
        simulation.runFor(Duration.ofSeconds(15));
        assertThat(events).endsWith(new RingEvent.NodeDown(new NodeId(owners.get(0))));
        assertThat(members.ring().replicas("alice", 2)).isEqualTo(owners); // a node that is down keeps its keys

        simulation.await(members.remove(owners.get(0)), Duration.ofSeconds(10));
        assertThat(members.ring().replicas("alice", 2)).hasSize(2).startsWith(owners.get(1));
    }
}
