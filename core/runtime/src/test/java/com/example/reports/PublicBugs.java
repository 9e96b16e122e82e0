package com.example.reports;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.supplyAsync;
import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.Done;
import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorSystem;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.AbstractPersistentActor;
import akka.stream.KillSwitches;
import akka.stream.javadsl.BroadcastHub;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

/** Reproduces bugs from the issue trackers. These tests fail, so the build runs them through {@link PublicBugsTest}. */
@Tag("agent")
class PublicBugs {
    @SimulationTest(seeds = 40, failOnFindings = true)
    void hubConsumerMissesElements(Simulation simulation) {
        var system = simulation.start("news", Behaviors.empty());
        var hub = Source.<Integer>queue(16)
                .toMat(BroadcastHub.of(Integer.class, 8), Keep.both())
                .run(system);
        var one = new ArrayList<Integer>();
        var other = new ArrayList<Integer>();
        hub.second().runWith(Sink.foreach(one::add), system);
        hub.second().runWith(Sink.foreach(other::add), system);
        hub.first().offer(1);
        simulation.runFor(Duration.ofMinutes(1));

        assertEquals(List.of(List.of(1), List.of(1)), List.of(one, other));
    }

    @SimulationTest(seeds = 60, failOnFindings = true)
    void cancelledReceiveTimeoutArrives(Simulation simulation) {
        var starts = new ArrayList<String>();
        Behavior<String> waiting = Behaviors.setup(clerk -> {
            starts.add("started");
            clerk.setReceiveTimeout(Duration.ofSeconds(1), "too late");
            return Behaviors.receiveMessage(any -> {
                clerk.cancelReceiveTimeout();
                return Behaviors.same();
            });
        });
        simulation.start("desk", Behaviors.setup(desk -> {
            var clerk = desk.spawn(Behaviors.supervise(waiting).onFailure(SupervisorStrategy.restart()), "clerk");
            desk.scheduleOnce(Duration.ofMillis(700), clerk, "answer");
            return Behaviors.empty();
        }));
        simulation.runFor(Duration.ofMinutes(1));

        assertEquals(List.of("started"), starts);
    }

    @SimulationTest(seeds = 60, failOnFindings = true)
    void resourceIsClosedDuringARead(Simulation simulation) {
        var system = simulation.start("rows", Behaviors.empty());
        var calls = new ArrayList<String>();
        var stop = Source.unfoldResourceAsync(
                        () -> completedFuture(calls),
                        cursor -> supplyAsync(() -> {
                            cursor.add("read");
                            return Optional.of("row");
                        }),
                        cursor -> {
                            cursor.add("close");
                            return completedFuture(Done.done());
                        })
                .throttle(1, Duration.ofMillis(600))
                .viaMat(KillSwitches.single(), Keep.right())
                .to(Sink.ignore())
                .run(system);
        system.scheduler().scheduleOnce(Duration.ofSeconds(1), stop::shutdown, system.executionContext());
        simulation.runFor(Duration.ofMinutes(1));

        assertEquals(List.of(), calls.subList(calls.indexOf("close") + 1, calls.size()), "calls after close");
    }

    @SimulationTest(seeds = 12, failOnFindings = true)
    void terminatedOvertakesTheLastMessage(Simulation simulation) {
        var config = ConfigFactory.parseString("""
                akka.actor.provider = remote
                akka.remote.use-unsafe-remote-features-outside-cluster = on
                akka.loglevel = OFF
                akka.remote.artery.advanced.death-watch-notification-flush-timeout = off
                """).withFallback(ConfigFactory.load());
        var received = new ArrayList<String>();
        var started = new CompletableFuture<String>();
        Behavior<ActorRef<String>> working = Behaviors.receiveMessage(boss -> {
            boss.tell("result");
            return Behaviors.stopped();
        });
        simulation.start(
                "far",
                Behaviors.setup(far -> {
                    started.complete(
                            ActorRefResolver.get(far.getSystem()).toSerializationFormat(far.spawn(working, "worker")));
                    return Behaviors.empty();
                }),
                config);
        var address = simulation.await(started, Duration.ofSeconds(20));
        simulation.start(
                "boss",
                Behaviors.<String>setup(boss -> {
                    ActorRef<ActorRef<String>> worker =
                            ActorRefResolver.get(boss.getSystem()).resolveActorRef(address);
                    boss.watchWith(worker, "terminated");
                    boss.scheduleOnce(Duration.ofSeconds(5), worker, boss.getSelf());
                    return Behaviors.receiveMessage(message -> {
                        received.add(message);
                        return Behaviors.same();
                    });
                }),
                config);
        simulation.runUntil(() -> received.size() == 2, Duration.ofMinutes(1));

        assertEquals(List.of("result", "terminated"), received);
    }

    @SimulationTest(seeds = 20, failOnFindings = true)
    void poisonPillOvertakesStashedCommands(Simulation simulation) {
        var stored = new ArrayList<String>();
        var config = ConfigFactory.parseString("akka.persistence.journal.plugin = akka.persistence.journal.inmem");
        var system = ActorSystem.create("shop", config.withFallback(ConfigFactory.load()));
        var cart = system.actorOf(Props.create(Cart.class, () -> new Cart(stored)), "cart");
        simulation.runFor(Duration.ofSeconds(20));
        cart.tell("tea", system.deadLetters());
        cart.tell("milk", system.deadLetters());
        system.actorOf(Props.create(Passivator.class, () -> new Passivator(cart)), "passivator");
        simulation.runFor(Duration.ofMinutes(1));

        assertEquals(List.of("tea", "milk"), stored);
    }

    static final class Passivator extends AbstractActorWithTimers {
        private final akka.actor.ActorRef cart;

        Passivator(akka.actor.ActorRef cart) {
            this.cart = cart;
            getTimers().startSingleTimer("key", "idle", Duration.ofMillis(500));
        }

        @Override
        public AbstractActor.Receive createReceive() {
            return receiveBuilder()
                    .matchAny(idle -> cart.tell(PoisonPill.getInstance(), getSelf()))
                    .build();
        }
    }

    static final class Cart extends AbstractPersistentActor {
        private final List<String> stored;

        Cart(List<String> stored) {
            this.stored = stored;
        }

        @Override
        public String persistenceId() {
            return "cart";
        }

        @Override
        public AbstractActor.Receive createReceiveRecover() {
            return receiveBuilder().matchAny(any -> {}).build();
        }

        @Override
        public AbstractActor.Receive createReceive() {
            return receiveBuilder()
                    .match(String.class, item -> persist(item, stored::add))
                    .build();
        }
    }
}
