package io.ringsim.races;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.runtime.Injection;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** Correct programs, awaited in each of the ways in which tests wait. No seed may fail them. */
@Tag("agent")
class NoFalseAlarmsTest {
    private static final int SEEDS = 12;

    private Simulation simulation;
    private ActorTestKit kit;
    private TestProbe<String> probe;

    @BeforeEach
    void start(Simulation started) {
        simulation = started;
        kit = ActorTestKit.create();
        probe = kit.createTestProbe();
    }

    /**
     * Starts again with short delays only, for a test of exact times. A pause is meant to make an actor and its timers
     * late, and {@code FindingsTest} expects the failures that follow.
     */
    private void startWithoutPauses(SimulationSettings settings) {
        start(Simulation.with(settings.injections(injection -> injection.kind() != Injection.Kind.PAUSE)));
    }

    @AfterEach
    void stop(Simulation ofTheSeed) {
        kit.shutdownTestKit();
        assertThat(simulation.failures()).isEmpty();
        assertThat(simulation.injections())
                .extracting(Injection::target)
                .noneMatch(target -> target.endsWith("/user") || target.contains("testProbe"));
        if (simulation != ofTheSeed) {
            simulation.close();
        }
    }

    private ActorRef<ActorRef<String>> echo(Duration after) {
        return kit.spawn(Behaviors.receive((context, asker) -> {
            context.scheduleOnce(after, asker, "pong");
            return Behaviors.same();
        }));
    }

    private CompletableFuture<String> ask(ActorRef<ActorRef<String>> echo) {
        return AskPattern.<ActorRef<String>, String>ask(echo, me -> me, ofSeconds(3), kit.scheduler())
                .toCompletableFuture();
    }

    @SimulationTest(seeds = SEEDS, failOnFindings = true)
    void anActorsAskDoesNotTimeOutInAShortWait() {
        var echo = echo(Duration.ZERO);
        kit.spawn(Behaviors.<String>setup(asker -> {
            asker.ask(String.class, echo, ofSeconds(1), me -> me, (pong, late) -> late == null ? pong : "late");
            return Behaviors.receiveMessage(answer -> {
                probe.ref().tell(answer);
                return Behaviors.same();
            });
        }));

        probe.expectMessage(ofSeconds(10), "pong");
        kit.stop(echo);
    }

    @Tag("full")
    @SimulationTest(seeds = SEEDS, failOnFindings = true)
    void theTestsAsksDoNotTimeOut(SimulationSettings settings) throws Exception {
        startWithoutPauses(settings);
        var echo = echo(ofMillis(2_990));

        assertThat(ask(echo).join()).isEqualTo("pong");
        assertThat(ask(echo).get(3, TimeUnit.SECONDS)).isEqualTo("pong");
        assertThat(simulation.await(ask(echo), ofMinutes(5))).isEqualTo("pong");
        var quick = echo(Duration.ZERO);
        assertThat(ask(quick).thenCompose(pong -> ask(quick)).join()).isEqualTo("pong");
        var answer = ask(echo);
        simulation.runFor(ofMinutes(1));
        assertThat(answer).isCompletedWithValue("pong");
    }

    @Tag("full")
    @SimulationTest(seeds = SEEDS, failOnFindings = true)
    void aTimerFiresInTheSameWaitAsWithoutDelays(SimulationSettings settings) {
        startWithoutPauses(settings);
        echo(ofSeconds(60)).tell(probe.ref());
        echo(ofSeconds(61)).tell(probe.ref());

        probe.expectNoMessage(ofMillis(59_990));
        probe.expectMessage(ofMillis(20), "pong");
        probe.expectNoMessage(ofMillis(990));
        probe.expectMessage(ofMillis(20), "pong");
    }

    @Tag("full")
    @SimulationTest(seeds = SEEDS, failOnFindings = true)
    void delaysDoNotAddUpBeyondARepeatedWait(SimulationSettings settings) {
        startWithoutPauses(settings);
        var echo = echo(ofSeconds(10));
        var heard = new ArrayList<String>();

        echo.tell(probe.ref());
        probe.fishForMessage(ofMillis(50_001), pong -> {
            heard.add(pong);
            echo.tell(probe.ref());
            return heard.size() == 5 ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore();
        });
        probe.within(ofSeconds(9), ofSeconds(11), () -> probe.expectMessage(ofMinutes(1), "pong"));
        var answer = ask(echo(ofSeconds(2)));
        probe.awaitAssert(ofMillis(2_200), () -> assertThat(answer).isDone());
    }

    @SimulationTest(seeds = SEEDS, failOnFindings = true)
    void aPauseFromAnEarlierWaitEndsInTime() throws InterruptedException {
        var latch = new CountDownLatch(1);
        var other = kit.spawn(Behaviors.<String>receiveMessage(any -> {
            latch.countDown();
            return Behaviors.same();
        }));
        echo(ofSeconds(9)).tell(kit.system().ignoreRef());
        echo(ofMillis(1)).tell(probe.ref());
        other.tell("go");
        probe.expectMessage(ofMinutes(5), "pong");

        assertThat(latch.await(10, TimeUnit.MILLISECONDS)).isTrue();
    }

    @Tag("full")
    @SimulationTest(seeds = 4 * SEEDS, failOnFindings = true)
    void aTimerThatTickedDuringAPauseStillSeesWhatTheTestDoesNext() {
        var batch = new ArrayList<String>();
        var batcher = kit.spawn(Behaviors.<String>withTimers(timers -> {
            timers.startTimerWithFixedDelay("flush", ofSeconds(1));
            return Behaviors.receiveMessage(item -> {
                if (item.equals("flush")) {
                    batch.forEach(probe.ref()::tell);
                    batch.clear();
                } else {
                    batch.add(item);
                }
                return Behaviors.same();
            });
        }));
        var echo = echo(ofMillis(1));

        for (var item : List.of("tea", "milk", "sugar")) {
            echo.tell(probe.ref());
            probe.expectMessage(ofMinutes(1), "pong");
            batcher.tell(item);
            if (item.equals("milk")) {
                simulation.runFor(ofSeconds(2));
            }
            probe.expectMessage(item.equals("milk") ? Duration.ZERO : ofSeconds(2), item);
        }
    }

    @Tag("full")
    @SimulationTest(seeds = 4 * SEEDS, failOnFindings = true)
    void aTimerThatAkkaCausesIsNotPostponedBehindTheTest() {
        var isRequested = new AtomicBoolean();
        var echo = echo(ofMillis(20));
        kit.spawn(
                Behaviors.<String>withTimers(timers -> {
                    timers.startTimerWithFixedDelay("poll", ofSeconds(1));
                    return Behaviors.receiveMessage(poll -> {
                        if (isRequested.getAndSet(false)) {
                            echo.tell(probe.ref());
                        }
                        return Behaviors.same();
                    });
                }),
                DispatcherSelector.fromConfig("akka.actor.internal-dispatcher"));

        for (int round = 0; round < 3; round++) {
            echo.tell(probe.ref());
            probe.expectMessage(ofMinutes(1), "pong");
            isRequested.set(true);
            probe.expectMessage(ofSeconds(2), "pong");
        }
    }

    @Tag("full")
    @SimulationTest(seeds = SEEDS, failOnFindings = true)
    void tickCountsAndTheTimeAreExactAfterEachRun(SimulationSettings settings) {
        startWithoutPauses(settings);
        var ticks = new ArrayList<String>();
        for (var name : List.of("left", "right")) {
            kit.spawn(
                    Behaviors.<String>withTimers(timers -> {
                        timers.startTimerAtFixedRate("periodic", ofSeconds(1));
                        timers.startSingleTimer("single", ofSeconds(1));
                        return Behaviors.receiveMessage(tick -> {
                            ticks.add(tick);
                            if (tick.equals("single")) {
                                timers.startSingleTimer(tick, ofSeconds(1));
                            }
                            return Behaviors.same();
                        });
                    }),
                    name);
        }

        for (int run = 1; run <= 3; run++) {
            simulation.runFor(ofSeconds(10));
            assertThat(ticks).hasSize(100 * run - 60);
            assertThat(simulation.now()).isEqualTo(ofSeconds(25L * run - 15));
            probe.expectNoMessage(ofSeconds(15));
            assertThat(ticks).hasSize(100 * run);
            assertThat(simulation.now()).isEqualTo(ofSeconds(25L * run));
        }
    }
}
