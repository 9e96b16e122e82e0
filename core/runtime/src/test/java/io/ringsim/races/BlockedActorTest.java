package io.ringsim.races;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.junit.SimulationTest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Correct tests in which an actor blocks until the test does something. */
@Tag("agent")
class BlockedActorTest {
    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<String> probe = kit.createTestProbe();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    /** Starts an actor that tells the probe "started", and then the result of its work. */
    private void work(Callable<String> work) {
        kit.spawn(Behaviors.<String>receiveMessage(job -> {
                    probe.ref().tell("started");
                    probe.ref().tell(work.call());
                    return Behaviors.same();
                }))
                .tell("job");
        probe.expectMessage("started");
    }

    @SimulationTest(seeds = 5, failOnFindings = true)
    void theTestOpensALatch() {
        var gate = new CountDownLatch(1);
        work(() -> gate.await(10, TimeUnit.SECONDS) ? "done" : "gave up");

        gate.countDown();

        probe.expectMessage("done");
    }

    @SimulationTest(seeds = 5, failOnFindings = true)
    void theTestReleasesTwoActorsInEitherOrderAfterAnyKindOfRunCall(Simulation simulation) {
        var first = new CompletableFuture<String>();
        var second = new CompletableFuture<String>();
        work(first::join);
        work(second::join);
        simulation.run();
        simulation.runFor(ofSeconds(5));
        assertThat(simulation.step()).isFalse();

        first.complete("first");
        probe.expectMessage("first");
        second.complete("second");
        probe.expectMessage("second");
    }

    @SimulationTest(seeds = 5, failOnFindings = true)
    void anActorWaitsForAMonitorThatTheTestHolds() {
        var monitor = new Object();
        synchronized (monitor) {
            work(() -> {
                synchronized (monitor) {
                    return "done";
                }
            });
            probe.expectNoMessage();
        }

        probe.expectMessage("done");
    }

    @SimulationTest(seeds = 5, failOnFindings = true)
    void aProbeAnswersABlockedOperator() {
        var store = kit.<ActorRef<String>>createTestProbe();
        var read = Source.single("key")
                .map(key -> AskPattern.<ActorRef<String>, String>ask(
                                store.ref(), self -> self, ofSeconds(10), kit.scheduler())
                        .toCompletableFuture()
                        .join())
                .runWith(Sink.head(), kit.system());

        store.receiveMessage().tell("value");

        assertThat(read.toCompletableFuture().join()).isEqualTo("value");
    }

    @SimulationTest(seeds = 5, failOnFindings = true)
    void anActorInterruptsTheWaitingTest() {
        var test = Thread.currentThread();
        work(() -> {
            Thread.sleep(1_000);
            test.interrupt();
            return "done";
        });

        assertThatThrownBy(() -> Thread.sleep(60_000)).isInstanceOf(InterruptedException.class);
    }

    @Tag("full")
    @Test
    void anActorThatNeedsAMonitorInsideTheJdkFailsTheTestInsteadOfHanging() {
        var simulation = Simulation.with(SimulationSettings.defaults().turnTimeout(ofSeconds(10)));
        var list = Collections.synchronizedList(new ArrayList<String>());
        simulation
                .start("shop", Behaviors.<String>receiveMessage(item -> {
                    list.add(item);
                    return Behaviors.same();
                }))
                .tell("tea");

        synchronized (list) {
            assertThatThrownBy(simulation::run).hasMessageContaining("shop/user has not finished its turn");
        }
        simulation.leave();
    }
}
