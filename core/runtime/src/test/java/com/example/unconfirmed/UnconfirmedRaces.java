package com.example.unconfirmed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.delivery.DurableProducerQueue;
import akka.actor.typed.delivery.ProducerController;
import akka.actor.typed.delivery.WorkPullingProducerController;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.delivery.EventSourcedProducerQueue;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.Delays;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;

/**
 * Finds races that the maintainers have not confirmed. These tests fail, so the build runs them through
 * {@link UnconfirmedRacesTest}, which also runs each scenario without the feature that causes its race.
 */
@Tag("agent")
class UnconfirmedRaces {
    private static final EntityTypeKey<String> CART = EntityTypeKey.create(String.class, "cart");
    private static final String CHUNKS = "akka.reliable-delivery.producer-controller.chunk-large-messages = 2b";

    @SimulationTest(seeds = 10, failOnFindings = true)
    void entityOnTwoNodes(Simulation simulation) {
        replaceTheOldestNode(simulation, "");
    }

    @SimulationTest(seeds = 10, failOnFindings = true)
    void producerNeverAsked(Simulation simulation) {
        replaceTheWorker(simulation, Optional.of(durableQueue()));
    }

    @SimulationTest(seeds = 200, failOnFindings = true)
    void droppedChunk(Simulation simulation) {
        replaceTheConsumer(simulation, CHUNKS);
    }

    @SimulationTest(seeds = 10, delays = Delays.NONE)
    void slowChunkWrite(Simulation simulation) {
        sendThroughADurableQueue(simulation, CHUNKS);
    }

    /** One step of a rolling update, during which the shard region of the remaining node stalls. */
    static void replaceTheOldestNode(Simulation simulation, String settings) {
        var config = config("akka.actor.provider = cluster\n" + settings);
        var running = new ArrayList<String>(); // one element for each instance of an entity
        simulation.always(
                "each entity runs on at most one node", () -> new TreeSet<>(running).size() == running.size());
        var oldest = simulation.start("shop", Behaviors.empty(), config);
        var remaining = simulation.start("shop", Behaviors.empty(), config);
        join(oldest, oldest, running);
        var remainingRegion = join(remaining, oldest, running);
        simulation.runFor(Duration.ofSeconds(10));
        messageAllCarts(remainingRegion);
        simulation.runFor(Duration.ofSeconds(2));

        var random = simulation.randomness().fork("stall");
        oldest.terminate();
        simulation.runFor(Duration.ofMillis(random.nextInt(3_000)));
        simulation.pause(remainingRegion);
        var newRegion = join(simulation.start("shop", Behaviors.empty(), config), remaining, running);
        simulation.runFor(Duration.ofSeconds(random.nextInt(40)));
        simulation.resume(remainingRegion);
        simulation.runFor(Duration.ofSeconds(5));

        messageAllCarts(newRegion);
        messageAllCarts(remainingRegion);
        simulation.runFor(Duration.ofSeconds(5));
    }

    /** Joins the cluster, and returns the node's shard region. */
    private static ActorRef<ShardingEnvelope<String>> join(
            ActorSystem<?> node, ActorSystem<?> member, List<String> running) {
        Cluster.get(node).manager().tell(Join.create(member.address()));
        return ClusterSharding.get(node).init(Entity.of(CART, entity -> cart(entity.getEntityId(), running)));
    }

    private static Behavior<String> cart(String id, List<String> running) {
        return Behaviors.setup(context -> {
            running.add(id);
            return Behaviors.receive(String.class)
                    .onAnyMessage(item -> Behaviors.same())
                    .onSignal(PostStop.class, stopped -> {
                        running.remove(id);
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    private static void messageAllCarts(ActorRef<ShardingEnvelope<String>> region) {
        for (int cart = 0; cart < 6; cart++) {
            region.tell(new ShardingEnvelope<>("cart-" + cart, "tea"));
        }
    }

    /** Replaces the only worker while the producer sends its first job. */
    static void replaceTheWorker(
            Simulation simulation, Optional<Behavior<DurableProducerQueue.Command<String>>> queue) {
        ServiceKey<ConsumerController.Command<String>> workers =
                ServiceKey.create(ConsumerController.serviceKeyClass(), "workers");
        var jobs = new ArrayDeque<>(List.of("first", "second"));
        var processed = new TreeSet<String>();
        simulation.start("site", Behaviors.<String>setup(site -> {
            Behavior<WorkPullingProducerController.RequestNext<String>> producer = Behaviors.receiveMessage(next -> {
                if (jobs.size() == 2) {
                    site.getSelf().tell("replace the worker");
                }
                if (!jobs.isEmpty()) {
                    next.sendNextTo().tell(jobs.remove());
                }
                return Behaviors.same();
            });
            var controller =
                    site.spawn(WorkPullingProducerController.create(String.class, "jobs", workers, queue), "jobs");
            controller.tell(new WorkPullingProducerController.Start<>(site.spawn(producer, "producer")));
            var old = startConsumer(site, "old", ConsumerController.create(workers), processed);
            return Behaviors.receiveMessage(replace -> {
                site.stop(old);
                startConsumer(site, "new", ConsumerController.create(workers), processed);
                return Behaviors.same();
            });
        }));
        // Pauses take at most 40% of this time, so they cannot use up the queue's ten attempts of 3 s each.
        simulation.runFor(Duration.ofSeconds(70));

        assertEquals(List.of("first", "second"), List.copyOf(processed), "processed jobs");
    }

    /** Registers a new consumer after 50 ms, when the old consumer has normally confirmed the first letter. */
    static void replaceTheConsumer(Simulation simulation, String settings) {
        var delivered = new TreeSet<String>();
        Behavior<String> guardian = Behaviors.setup(post -> {
            var controller = startProducer(post, List.of("first", "second"), Optional.empty());
            post.getSelf().tell("old");
            post.scheduleOnce(Duration.ofMillis(50), post.getSelf(), "new");
            return Behaviors.receiveMessage(name -> {
                var consumer = startConsumer(post, name, ConsumerController.create(), delivered);
                controller.tell(new ProducerController.RegisterConsumer<>(consumer));
                return Behaviors.same();
            });
        });
        simulation.start("post", guardian, config(settings));
        simulation.runFor(Duration.ofMinutes(5));

        assertEquals(List.of("first", "second"), List.copyOf(delivered), "delivered letters");
    }

    /** Stores the letters in a slow journal, where one write in five exceeds the request timeout of 3 s. */
    static void sendThroughADurableQueue(Simulation simulation, String settings) {
        simulation.journal().latency(Duration.ZERO, Duration.ofSeconds(1));
        // The first letter fits in one chunk, which avoids the busy loop that SlowChunkWrite.md describes.
        var letters = List.of("hi", "very long letter");
        var delivered = new TreeSet<String>();
        Behavior<String> guardian = Behaviors.setup(post -> {
            var controller = startProducer(post, letters, Optional.of(durableQueue()));
            var consumer = startConsumer(post, "only", ConsumerController.create(), delivered);
            controller.tell(new ProducerController.RegisterConsumer<>(consumer));
            return Behaviors.empty();
        });
        simulation.start("post", guardian, config(settings));
        simulation.runFor(Duration.ofMinutes(2));

        assertEquals(letters, List.copyOf(delivered), "delivered letters");
    }

    /** Starts a producer that sends one letter at once, and another 30 s after it is asked for it. */
    private static ActorRef<ProducerController.Command<String>> startProducer(
            ActorContext<?> parent,
            List<String> twoLetters,
            Optional<Behavior<DurableProducerQueue.Command<String>>> queue) {
        var letters = new ArrayDeque<>(twoLetters);
        Behavior<ProducerController.RequestNext<String>> producer = Behaviors.receive((context, next) -> {
            if (letters.size() == 2) {
                next.sendNextTo().tell(letters.remove());
            } else if (letters.size() == 1) {
                context.scheduleOnce(Duration.ofSeconds(30), next.sendNextTo(), letters.remove());
            }
            return Behaviors.same();
        });
        var controller = parent.spawn(ProducerController.create(String.class, "letters", queue), "letters");
        controller.tell(new ProducerController.Start<>(parent.spawn(producer, "producer")));
        return controller;
    }

    /** Starts a consumer that needs 20 ms for each message, and returns its controller. */
    private static ActorRef<ConsumerController.Command<String>> startConsumer(
            ActorContext<?> parent,
            String name,
            Behavior<ConsumerController.Command<String>> controllerBehavior,
            Set<String> received) {
        Behavior<ConsumerController.Delivery<String>> consumer = Behaviors.receive((context, delivery) -> {
            received.add(delivery.message());
            context.scheduleOnce(Duration.ofMillis(20), delivery.confirmTo(), ConsumerController.confirmed());
            return Behaviors.same();
        });
        var controller = parent.spawn(controllerBehavior, name + "-controller");
        controller.tell(new ConsumerController.Start<>(parent.spawn(consumer, name + "-consumer")));
        return controller;
    }

    private static Behavior<DurableProducerQueue.Command<String>> durableQueue() {
        return EventSourcedProducerQueue.create(PersistenceId.ofUniqueId("queue"));
    }

    private static Config config(String settings) {
        return ConfigFactory.parseString(settings).withFallback(ConfigFactory.load());
    }
}
