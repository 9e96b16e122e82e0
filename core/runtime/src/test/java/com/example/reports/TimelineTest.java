package com.example.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.ActorSystem;
import akka.actor.OneForOneStrategy;
import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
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
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.SimulationSweep;
import io.ringsim.runtime.junit.SimulationTest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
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

    @Tag("full")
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
                        "early messages were discarded");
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

    @Tag("full")
    @Test
    void akkasOwnMessagesAreInTheFileButNotInTheReport() throws IOException {
        var report = report(TimelineTest::cluster);

        assertThat(report).doesNotContain("HostShard");
        assertThat(DocumentedReports.wholeTimeline(report))
                .containsPattern("coordinator +-> shop@10.0.0.\\d/sharding/cart +HostShard")
                .containsPattern("-> shop@10.0.0.\\d/sharding/cart/\\d+ .*tea")
                .doesNotContain("Heartbeat", "IO-TCP", " until ");
    }

    @Tag("full")
    @SimulationTest(seeds = 1, delays = Delays.NONE)
    void aRecorderListsAkkasOwnMessagesOnRequest(Simulation simulation, Recorder recorder) {
        var shops = shops(simulation);
        assertThat(recorder.messages()).noneMatch(message -> message.mark() == Recorder.Mark.INTERNAL);

        simulation.includeInternalMessages();
        simulation.stop(shops.get(1));
        shops.get(0).tell("milk");
        simulation.runFor(Duration.ofSeconds(5));

        assertThat(recorder.messages())
                .extracting(Recorder.Message::kind)
                .containsSubsequence("BeginHandOff", "HandOff", "HostShard");
    }

    @Tag("full")
    @Test
    void aReportListsAkkasOwnMessagesOnRequest() {
        assertThat(report(simulation -> {
                    simulation.includeInternalMessages();
                    shops(simulation);
                }))
                .contains("HostShard");
    }

    @Tag("full")
    @Test
    void cyclesOfThreeHostsAreFoldedSoThatTheCauseRemains() throws IOException {
        var report = report(TimelineTest::heartbeats);

        assertThat(report)
                .containsSubsequence(
                        "repeats are folded",
                        "the test -> log@10.0.0.1 put tea",
                        "log@10.0.0.1 -> log@10.0.0.2 append tea, attempt 1",
                        "log@10.0.0.3: CRASHES",
                        "the test -> log@10.0.0.1 put milk",
                        "log@10.0.0.1 -> log@10.0.0.3 append milk, attempt 1 (NEVER ARRIVED, ")
                .containsPattern("log@10.0.0.1 -> log@10.0.0.2 heartbeat 1 \\(.*\\d{3} similar until 59\\.")
                .doesNotContain("omitted", "heartbeat 1 (NEVER ARRIVED", "remote-");
        assertThat(report.lines()).hasSizeLessThan(70);
        assertThat(DocumentedReports.wholeTimeline(report)).contains("heartbeat 100", "append milk, attempt 50");
    }

    @Test
    void aCycleShowsWhereItStopsAndResumes() {
        assertThat(report(simulation -> {
                    var clock = simulation.start("clock", Behaviors.<String>ignore());
                    for (int second = 0; second < 200; second++) {
                        if (second < 100 || second >= 150) {
                            clock.tell("tick");
                        }
                        simulation.runFor(Duration.ofSeconds(1));
                    }
                }))
                .containsSubsequence(
                        " 0.000000 the test -> clock tick (99 times until 98.000000)",
                        " 99.000000 the test -> clock tick\n",
                        " 150.000000 the test -> clock tick (49 times until 198.000000)",
                        " 199.000000 the test -> clock tick\n");
    }

    @Test
    void anActorForEachRequestIsFoldedToo() {
        assertThat(report(simulation -> {
                    var desk = simulation.start("desk", Behaviors.<Integer>receive((context, number) -> {
                        context.spawnAnonymous(Behaviors.ignore()).tell("request " + number);
                        return Behaviors.same();
                    }));
                    for (int number = 0; number < 100; number++) {
                        desk.tell(number);
                        simulation.runFor(Duration.ofSeconds(1));
                    }
                }))
                .contains("desk -> $a request 0 (99 similar until 98.000000)", "request 99");
    }

    @Test
    void aTimelineThatDoesNotRepeatCountsWhatItOmits() {
        assertThat(report(simulation -> {
                    var reader = simulation.start("reader", Behaviors.<String>ignore());
                    for (int length = 1; length <= 90; length++) {
                        reader.tell("a".repeat(length));
                    }
                    simulation.run();
                }))
                .contains("... 30 omitted");
    }

    @Tag("full")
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

        assertThat(programs).allSatisfy(program -> {
            Consumer<Simulation> withInternal = Simulation::includeInternalMessages;
            assertThat(hash(program, settings))
                    .isEqualTo(hash(program, settings.recorder(Recorder.ofMessages())))
                    .isEqualTo(hash(withInternal.andThen(program), settings.recorder(Recorder.ofMessages())));
        });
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

    /** Runs three hosts that exchange heartbeats at random intervals. The first retries each put until it is stored. */
    private static void heartbeats(Simulation simulation) {
        var config = ConfigFactory.parseString("akka.loglevel = OFF, akka.actor.provider = remote")
                .withFallback(ConfigFactory.load());
        var hosts = new ArrayList<akka.actor.typed.ActorSystem<String>>();
        for (int i = 0; i < 3; i++) {
            hosts.add(simulation.start(
                    "log", replica(i, hosts, simulation.randomness().fork("host " + i)), config));
        }
        simulation.runFor(Duration.ofSeconds(10));
        hosts.get(0).tell("put tea");
        simulation.runFor(Duration.ofSeconds(10));
        simulation.crash(hosts.get(2));
        simulation.runFor(Duration.ofSeconds(10));
        hosts.get(0).tell("put milk");
        simulation.runFor(Duration.ofSeconds(30));
    }

    private static Behavior<String> replica(
            int self, List<akka.actor.typed.ActorSystem<String>> hosts, Randomness random) {
        var rounds = new AtomicInteger();
        var attempts = new AtomicInteger();
        var unstored = new TreeMap<Integer, String>();
        return Behaviors.setup(context -> {
            IntFunction<ActorRef<String>> peer = number -> ActorRefResolver.get(context.getSystem())
                    .resolveActorRef(hosts.get(number).address() + "/user");
            context.scheduleOnce(Duration.ofSeconds(1), context.getSelf(), "tick");
            return Behaviors.receiveMessage(message -> {
                var words = message.split(" ", -1);
                switch (words[0]) {
                    case "tick" -> {
                        var heartbeat = "heartbeat " + rounds.incrementAndGet();
                        List.of(1, 2)
                                .forEach(next -> peer.apply((self + next) % 3).tell(heartbeat));
                        int attempt = attempts.incrementAndGet();
                        unstored.forEach((to, item) -> peer.apply(to).tell("append " + item + ", attempt " + attempt));
                        context.scheduleOnce(Duration.ofMillis(200 + random.nextInt(200)), context.getSelf(), "tick");
                    }
                    case "put" -> {
                        attempts.set(0);
                        List.of(1, 2).forEach(to -> unstored.put(to, words[1]));
                    }
                    case "append" -> peer.apply(0).tell("stored " + self);
                    case "stored" -> unstored.remove(Integer.valueOf(words[1]));
                    default -> {}
                }
                return Behaviors.same();
            });
        });
    }

    private static void cluster(Simulation simulation) {
        var shops = shops(simulation);
        simulation.crash(shops.get(1));
        shops.get(0).tell("milk");
        simulation.runFor(Duration.ofSeconds(1));
    }

    /** Starts two shops, each of which hosts one cart. */
    private static List<akka.actor.typed.ActorSystem<String>> shops(Simulation simulation) {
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
        simulation.runFor(Duration.ofMillis(100));
        return List.of(one, other);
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
