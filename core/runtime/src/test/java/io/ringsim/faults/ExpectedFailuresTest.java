package io.ringsim.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.singleton.ClusterSingletonManagerIsStuck;
import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSweep;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class ExpectedFailuresTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @SimulationTest(seeds = 2, failOnFindings = true)
    void aStopStrategyIsSupervision(Simulation simulation) {
        runChild(simulation, Behaviors.supervise(throwing()).onFailure(SupervisorStrategy.stop()));

        assertThat(simulation.failures()).isEmpty();
    }

    @SimulationTest(seeds = 2, failOnFindings = true)
    void allowedFailuresAreOnlyListed(Simulation simulation) {
        simulation.allowFailures(IllegalStateException.class);
        simulation.start("guardian", throwing()).tell("work");
        runChild(simulation, throwing());

        assertThat(simulation.failures()).hasSize(2);
    }

    @SimulationTest(seeds = 1, failOnFindings = true)
    void theExceptionByWhichASingletonManagerRestartsIsNoFailure(Simulation simulation, Recorder recorder) {
        var system = ActorSystem.create("cluster");
        system.actorOf(Props.create(StuckManager.class, StuckManager::new), "manager")
                .tell("hand over", system.deadLetters());
        simulation.run();

        assertThat(simulation.failures()).isEmpty();
        assertThat(recorder.messages())
                .filteredOn(message -> message.content().contains("ClusterSingletonManagerIsStuck"))
                .extracting(Recorder.Message::mark)
                .containsExactly(Recorder.Mark.SUPERVISED);
    }

    static final class StuckManager extends AbstractActor {
        @Override
        public AbstractActor.Receive createReceive() {
            return receiveBuilder()
                    .matchAny(any -> {
                        throw new ClusterSingletonManagerIsStuck("planned");
                    })
                    .build();
        }
    }

    @Test
    void anyOtherFailureSaysHowToAllowIt() {
        assertThatThrownBy(() -> SimulationSweep.seeds(1).run(simulation -> {
                    simulation.allowFailures(ArithmeticException.class);
                    runChild(simulation, throwing());
                }))
                .hasMessageContaining("simulation.allowFailures(IllegalStateException.class)");
    }

    @Test
    void anExceptionFromPostStopIsAFailure() {
        Behavior<String> child = Behaviors.receive(String.class)
                .onAnyMessage(work -> Behaviors.stopped())
                .onSignal(PostStop.class, stop -> {
                    throw new IllegalStateException("cannot close");
                })
                .build();

        assertThatThrownBy(() -> SimulationSweep.seeds(1).run(simulation -> runChild(simulation, child)))
                .hasMessageContaining("cannot close");
    }

    @SimulationTest(seeds = 3, failOnFindings = true)
    void asksBeforeAndAfterTheRecipientsCrashTimeOut(Simulation simulation) {
        var failures = new ArrayList<Throwable>();
        var server = simulation.start("server", Behaviors.ignore());
        var client = simulation.start("client", Behaviors.receive((context, message) -> {
            if (message instanceof Throwable failure) {
                failures.add(failure);
            } else {
                context.ask(Object.class, server, TIMEOUT, replyTo -> replyTo, (reply, failure) -> failure);
            }
            return Behaviors.same();
        }));
        client.tell("before");
        var before = AskPattern.ask(server, replyTo -> replyTo, TIMEOUT, server.scheduler());
        simulation.runFor(Duration.ofSeconds(1));
        simulation.crash(server);
        client.tell("after");
        var after = AskPattern.ask(server, replyTo -> replyTo, TIMEOUT, client.scheduler());

        assertThatThrownBy(() -> before.toCompletableFuture().join()).hasCauseInstanceOf(TimeoutException.class);
        assertThatThrownBy(() -> after.toCompletableFuture().join()).hasCauseInstanceOf(TimeoutException.class);
        simulation.run();
        assertThat(failures).hasSize(2).hasOnlyElementsOfType(TimeoutException.class);
    }

    private static Behavior<String> throwing() {
        return Behaviors.receiveMessage(any -> {
            throw new IllegalStateException("planned");
        });
    }

    private static void runChild(Simulation simulation, Behavior<String> child) {
        simulation.start("parent", Behaviors.setup(parent -> {
            parent.spawn(child, "child").tell("work");
            return Behaviors.empty();
        }));
        simulation.run();
    }
}
