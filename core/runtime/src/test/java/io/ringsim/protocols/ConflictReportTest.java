package io.ringsim.protocols;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.runtime.Delays;
import io.ringsim.runtime.KeyValueCall;
import io.ringsim.runtime.Model;
import io.ringsim.runtime.RandomFault;
import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSweep;
import io.ringsim.runtime.junit.SimulationTest;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which messages the report of a history shows, and how it labels them. */
@Tag("agent")
@Tag("full")
class ConflictReportTest {
    /** Returns the report of a lost write. The messages 1000 and following are between the write and the read. */
    private static String reportOfLostWrite(int messagesBetween, int messagesAfter) {
        return catchThrowable(() -> SimulationSweep.seeds(1).delays(Delays.NONE).run(simulation -> {
                    var store = simulation.start("store", Behaviors.<String>ignore());
                    var history = simulation.history(Model.register(null));
                    send(simulation, store, 0, 200);
                    history.begin("ann", KeyValueCall.write(1)).returned(null);
                    send(simulation, store, 1000, messagesBetween);
                    history.begin("bob", KeyValueCall.read()).returned(Optional.empty());
                    simulation.runFor(ofSeconds(1));
                    send(simulation, store, 0, messagesAfter);
                }))
                .getMessage();
    }

    private static void send(Simulation simulation, ActorSystem<String> store, int first, int count) {
        for (int number = first; number < first + count; number++) {
            store.tell("store " + number);
            simulation.runFor(ofMillis(1));
        }
    }

    private static String[] lines(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(number -> "store " + number + "\n")
                .toArray(String[]::new);
    }

    @Test
    void everyMessageBetweenConflictingCallsHasItsOwnLine() {
        assertThat(reportOfLostWrite(300, 0))
                .containsSubsequence(lines(1000, 300))
                .contains("repeats are folded");
    }

    @Test
    void aVeryLongConflictShowsTheMessagesAroundItsCalls() {
        assertThat(reportOfLostWrite(2000, 0))
                .containsSubsequence(lines(1000, 90))
                .containsSubsequence(lines(2910, 90))
                .contains("similar until");
    }

    @Test
    void laterMessagesDoNotDisplaceThoseOfTheConflict() {
        assertThat(reportOfLostWrite(50, 25_000)).containsSubsequence(lines(1000, 50));
    }

    @Test
    void theReportIsAboutALaterSeedIfTheFirstHasTooManyInjectionsToShrink() {
        var isFirstRun = new AtomicBoolean(true);
        var thrown = catchThrowable(() -> SimulationSweep.seeds(3)
                .delays(Delays.NONE)
                .faults(RandomFault.PAUSE)
                .run(simulation -> {
                    var store = simulation.start("store", Behaviors.<String>ignore());
                    var history = simulation.history(Model.register(null));
                    var read = history.begin("bob", KeyValueCall.read());
                    send(simulation, store, 0, 1);
                    if (isFirstRun.getAndSet(false)) {
                        simulation.faults().start();
                        simulation.events().scheduleEvery(0, ofMillis(20).toNanos(), () -> {
                            history.begin("ann", KeyValueCall.read()).failed();
                            store.tell("work");
                        });
                        simulation.runUntil(() -> simulation.injections().size() > 20, ofHours(1));
                    }
                    read.returned(Optional.of(1));
                }));

        assertThat(thrown).hasMessageContaining("3 of 3 seeds failed, simplest with seed 2");
    }

    @SimulationTest(seeds = 1, delays = Delays.NONE)
    void aDeliveryIsNotMatchedWithAnEqualMessageThatWasLost(Simulation simulation, Recorder recorder) {
        var server = simulation.start("server", Behaviors.<String>ignore(), PaxosWorkload.remoting());
        var client = simulation.start("client", Behaviors.empty(), PaxosWorkload.remoting());
        var remote = client.classicSystem().actorSelection(server.address() + "/user");
        for (int second = 0; second < 40; second++) {
            if (second == 5) {
                simulation.crash(server);
            } else if (second == 10) {
                simulation.restart(server);
            }
            remote.tell("heartbeat", null);
            simulation.runFor(ofSeconds(1));
        }

        var heartbeats = recorder.messages().stream()
                .filter(message -> message.content().equals("heartbeat"))
                .toList();
        assertThat(heartbeats)
                .filteredOn(message -> message.mark() == Mark.LOST)
                .extracting(message -> message.sent().toSeconds())
                .contains(5L, 6L, 7L, 8L, 9L)
                .allMatch(second -> second < 20);
        assertThat(heartbeats)
                .filteredOn(message -> message.received().toSeconds() >= 20)
                .hasSize(20)
                .allMatch(message -> message.received().minus(message.sent()).toMillis() < 100);
    }

    @SimulationTest(seeds = 1, delays = Delays.NONE)
    void aDeadLetterDoesNotHideAnEarlierReplyWithTheSameConstant(Simulation simulation, Recorder recorder) {
        var server = simulation.start("server", Behaviors.<ActorRef<Done>>receiveMessage(replyTo -> {
            replyTo.tell(Done.getInstance());
            return Behaviors.same();
        }));
        AskPattern.<ActorRef<Done>, Done>ask(server, replyTo -> replyTo, ofSeconds(1), server.scheduler());
        simulation.runFor(ofSeconds(1));
        server.tell(server.deadLetters());
        simulation.runFor(ofSeconds(1));

        assertThat(recorder.messages())
                .filteredOn(message -> message.content().equals("Done"))
                .extracting(Recorder.Message::mark)
                .containsExactly(Mark.NONE, Mark.DEAD_LETTER);
    }
}
