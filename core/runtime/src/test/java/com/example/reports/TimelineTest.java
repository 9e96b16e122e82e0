package com.example.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.ActorSystem;
import akka.actor.OneForOneStrategy;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.japi.pf.DeciderBuilder;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.MergeHub;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.Delays;
import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.SimulationSweep;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class TimelineTest {
    private static final EntityTypeKey<String> CART = EntityTypeKey.create(String.class, "cart");

    private record Unprintable() {
        @Override
        public String toString() {
            throw new IllegalStateException();
        }
    }

    @Test
    void aStopStrategyIsSupervisionAndTheParentReceivesChildFailed() {
        var child = Behaviors.<String>receiveMessage(any -> {
            throw new IllegalStateException();
        });
        var parent = Behaviors.setup(context -> {
            var worker = context.spawn(Behaviors.supervise(child).onFailure(SupervisorStrategy.stop()), "worker");
            context.watch(worker);
            worker.tell("work");
            return Behaviors.receive(Object.class)
                    .onSignal(ChildFailed.class, any -> Behaviors.same())
                    .build();
        });

        assertThat(report(simulation -> {
                    simulation.start("shop", parent);
                    simulation.run();
                }))
                .contains("(SUPERVISED, stop)", "worker -> shop ChildFailed(worker)")
                .doesNotContain("FAILED");
    }

    @Test
    void aMessageToAnActorThatHasNotStartedShowsItsSender() {
        assertThat(report(simulation -> {
                    var system = ActorSystem.create("shop");
                    system.actorOf(Props.create(Child.class, Child::new), "child")
                            .tell("early", system.deadLetters());
                    simulation.run();
                }))
                .contains("the test -> child early");
    }

    @Test
    void runsWithDifferentSystemsAreComparedUnderTheSameNames() {
        var draws = new ArrayList<Long>();
        var failure = catchThrowable(() -> SimulationSweep.seeds(1)
                .delays(Delays.NONE)
                .run(simulation -> {
                    simulation.start("shop", Behaviors.setup(shop -> {
                        shop.spawn(Behaviors.ignore(), "till").tell("tea");
                        return Behaviors.empty();
                    }));
                    simulation.run();
                    draws.add(simulation.randomness().fork("test").nextLong());
                    assertThat(draws).last().as("only the first seed fails").isNotEqualTo(draws.get(0));
                    simulation.start("bank", Behaviors.ignore()).tell("pay");
                    simulation.run();
                }));

        assertThat(failure).hasMessageContaining("tea").hasMessageNotContaining("Diverges");
    }

    @Test
    void undeliveredMessagesAndExceptionsAreShownHoweverEarlyTheyAre() {
        assertThat(report(simulation -> typed(simulation, 20_000)))
                .contains(
                        "It fails with no delay or fault",
                        "shop -> picky unknown (UNHANDLED)",
                        "shop -> small second (DEAD LETTER)",
                        "shop -> cooks order (DROPPED, No routees",
                        "picky: throws java.lang.IllegalStateException: no bread at TimelineTest.java:",
                        "(SUPERVISED, resume)",
                        "Unprintable (toString throws IllegalStateException)",
                        "early messages were discarded")
                .containsPattern("\\.\\.\\. \\d+ omitted");
    }

    @Test
    void classicActorsShowTheirStashAndTheirSupervision() {
        assertThat(report(TimelineTest::classic))
                .containsSubsequence(
                        "-> parent/child work",
                        "-> parent/child open",
                        "work (unstashed)",
                        "(SUPERVISED)",
                        "parent/child: restarts");
    }

    @SimulationTest(seeds = 2, failOnFindings = true)
    void anExceptionThatAClassicSupervisorHandlesIsNoFailure(Simulation simulation) {
        classic(simulation);

        assertThat(simulation.failures()).isEmpty();
    }

    @Test
    void streamsShowDemandElementsCompletionAndFailure() {
        assertThat(report(TimelineTest::streams))
                .contains("numbers", " pull", "push(6)", " complete", "fail(java.lang.ArithmeticException");
    }

    @Test
    void aStreamShowsTheCallThatDrainsItAndTheProducerThatCameTooLate() {
        assertThat(report(simulation -> {
                    var system = simulation.start("hub", Behaviors.empty());
                    var hub = MergeHub.withDraining(Integer.class, 16)
                            .toMat(Sink.seq(), Keep.both())
                            .run(system);
                    hub.first().second().drainAndComplete();
                    simulation.await(hub.second(), Duration.ofSeconds(3));
                    Source.single(1).runWith(hub.first().first(), system);
                }))
                .containsSubsequence(
                        "the test: calls drainAndComplete at TimelineTest.java:", "the test: FAILS", " cancel");
    }

    @Test
    void aMissingValueIsFollowedIntoAkkasOwnActors() {
        assertThat(report(simulation -> {
                    cluster(simulation);
                    assertThat(List.of("sugar")).containsExactly("tea", "sugar");
                }))
                .contains("tea was last seen at")
                .containsPattern("-> shop@10.0.0.\\d/sharding/cart/\\d+ .*tea")
                .doesNotContain("sugar was", "Heartbeat");
    }

    @Test
    void entitiesShowTheirRealSenderAndFaultsButNoClusterTraffic() {
        assertThat(report(TimelineTest::cluster))
                .containsPattern("shop@10.0.0.1 -> shop@10.0.0.2/cart/\\w+ tea")
                .containsPattern("shop@10.0.0.2: CRASHES")
                .contains("milk) (NEVER ARRIVED)")
                .doesNotContain("Gossip", "Heartbeat", "Interest", "remote-");
    }

    @Tag("full")
    @Test
    void recordingDoesNotChangeTheRun() {
        List<Consumer<Simulation>> programs = List.of(
                simulation -> typed(simulation, 10),
                TimelineTest::classic,
                TimelineTest::streams,
                TimelineTest::cluster);
        var settings = SimulationSettings.defaults().seed(3).delays(Delays.MILD);

        assertThat(programs)
                .allSatisfy(program -> assertThat(hash(program, settings.recorder(Recorder.ofMessages())))
                        .isEqualTo(hash(program, settings)));
    }

    private static long hash(Consumer<Simulation> program, SimulationSettings settings) {
        var simulation = Simulation.with(settings);
        try {
            program.accept(simulation);
            return simulation.trace().hash();
        } finally {
            simulation.leave();
        }
    }

    private static String report(Consumer<Simulation> program) {
        var failure = catchThrowable(
                () -> SimulationSweep.seeds(1).delays(Delays.NONE).run(simulation -> {
                    program.accept(simulation);
                    throw new AssertionError("planned");
                }));
        return String.valueOf(failure.getMessage()).replaceAll(" +", " ");
    }

    private static void typed(Simulation simulation, int laterMessages) {
        var picky = Behaviors.receive(Object.class)
                .onMessageEquals("bread", () -> {
                    throw new IllegalStateException("no bread");
                })
                .build();
        var system = simulation.start("shop", Behaviors.<Integer>setup(shop -> {
            var supervised = shop.spawn(
                    Behaviors.supervise(picky)
                            .onFailure(SupervisorStrategy.resume().withLoggingEnabled(false)),
                    "picky");
            List.of("unknown", "bread", new Unprintable()).forEach(supervised::tell);
            List.of("first", "second")
                    .forEach(shop.spawn(Behaviors.ignore(), "small", MailboxSelector.bounded(1))::tell);
            shop.spawn(Routers.group(ServiceKey.create(String.class, "cooks")), "cooks")
                    .tell("order");
            return Behaviors.ignore();
        }));
        simulation.runFor(Duration.ofSeconds(1));
        for (int i = 0; i < laterMessages; i++) {
            system.tell(i);
        }
        simulation.runFor(Duration.ofSeconds(1));
    }

    private static void classic(Simulation simulation) {
        ActorSystem.create("family").actorOf(Props.create(Parent.class, Parent::new), "parent");
        simulation.runFor(Duration.ofMinutes(1));
    }

    private static void streams(Simulation simulation) {
        var system = simulation.start("maths", Behaviors.empty());
        Source.from(List.of(2, 0)).named("numbers").async().map(n -> 12 / n).runWith(Sink.ignore(), system);
        simulation.runFor(Duration.ofSeconds(1));
    }

    private static void cluster(Simulation simulation) {
        var config = ConfigFactory.parseString("""
                akka.loglevel = OFF
                akka.actor.provider = cluster
                akka.cluster.seed-nodes = ["akka://shop@10.0.0.1:25520"]
                """).withFallback(ConfigFactory.load());
        Behavior<String> shop = Behaviors.setup(context -> {
            var sharding = ClusterSharding.get(context.getSystem());
            sharding.init(Entity.of(CART, cart -> Behaviors.ignore()));
            return Behaviors.receiveMessage(item -> {
                List.of("alice", "bob")
                        .forEach(id -> sharding.entityRefFor(CART, id).tell(item));
                return Behaviors.same();
            });
        });
        var one = simulation.start("shop", shop, config);
        var other = simulation.start("shop", shop, config);
        simulation.runFor(Duration.ofSeconds(15));
        one.tell("tea");
        simulation.runFor(Duration.ofSeconds(3));
        simulation.crash(other);
        one.tell("milk");
        simulation.runFor(Duration.ofSeconds(1));
    }

    static final class Parent extends AbstractActor {
        @Override
        public void preStart() {
            var child = getContext().actorOf(Props.create(Child.class, Child::new), "child");
            child.tell("work", getSelf());
            child.tell("open", getSelf());
        }

        @Override
        public OneForOneStrategy supervisorStrategy() {
            return new OneForOneStrategy(
                    false,
                    DeciderBuilder.matchAny(any -> akka.actor.SupervisorStrategy.restart())
                            .build());
        }

        @Override
        public AbstractActor.Receive createReceive() {
            return emptyBehavior();
        }
    }

    static final class Child extends AbstractActorWithStash {
        @Override
        public AbstractActor.Receive createReceive() {
            var open = receiveBuilder()
                    .matchAny(work -> {
                        throw new IllegalStateException("too hard");
                    })
                    .build();
            return receiveBuilder()
                    .matchEquals("open", any -> {
                        unstashAll();
                        getContext().become(open);
                    })
                    .matchAny(any -> stash())
                    .build();
        }
    }
}
