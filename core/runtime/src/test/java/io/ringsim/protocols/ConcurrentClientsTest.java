package io.ringsim.protocols;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.runtime.CallHistory;
import io.ringsim.runtime.ConcurrentClients;
import io.ringsim.runtime.Injection;
import io.ringsim.runtime.Model;
import io.ringsim.runtime.RandomFault;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.SimulationSweep;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the workload, the faults during its calls, and the warning for a history without contention. */
@Tag("agent")
class ConcurrentClientsTest {
    private static final SimulationSweep SWEEP = SimulationSweep.seeds(2).failOnFindings(true);

    private record Echo(String key, ActorRef<String> replyTo) {}

    private static final Model<Integer, String, String> ECHO = Model.<Integer, String, String>of(
                    0, (state, key) -> state, (state, key) -> key)
            .partitionedBy(key -> key);
    private static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f", "g", "h", "i", "j");
    private static final String WARNING = "has too little overlap";

    private static ActorSystem<Echo> server(Simulation simulation) {
        return simulation.start("server", Behaviors.receive((context, echo) -> {
            context.scheduleOnce(ofMillis(20), echo.replyTo, echo.key);
            return Behaviors.same();
        }));
    }

    private static CompletionStage<String> echo(
            CallHistory<String, String> history, ActorSystem<Echo> server, String client, String key) {
        return history.record(
                client,
                key,
                () -> AskPattern.<Echo, String>ask(
                        server, replyTo -> new Echo(key, replyTo), ofSeconds(30), server.scheduler()));
    }

    private static String standardErrorOf(Runnable action) {
        var original = System.err;
        var captured = new ByteArrayOutputStream();
        System.setErr(new PrintStream(captured, true, StandardCharsets.UTF_8));
        try {
            action.run();
        } finally {
            System.setErr(original);
        }
        return captured.toString(StandardCharsets.UTF_8);
    }

    @Test
    void anAssertionOnTheResultOfACallFailsTheRun() {
        try (var simulation = Simulation.seeded(1)) {
            var server = server(simulation);
            var history = simulation.history(ECHO);

            assertThatThrownBy(() -> ConcurrentClients.run(
                            simulation,
                            2,
                            10,
                            client -> echo(history, server, client.name(), "a")
                                    .thenAccept(reply -> assertThat(reply).isEqualTo("b"))))
                    .hasMessageContainingAll("a call of c", "but was: \"a\"");
        }
    }

    @Test
    void clientsContendEvenWithManyKeys() {
        var output = standardErrorOf(() -> SWEEP.run(simulation -> {
            var server = server(simulation);
            var history = simulation.history(ECHO);
            ConcurrentClients.run(simulation, 2, 100, client -> echo(history, server, client.name(), client.key(KEYS)));
        }));

        assertThat(output).doesNotContain(WARNING);
    }

    @Test
    void aSweepWarnsOnceIfOnlyCallsOnDifferentKeysOverlap() {
        var output = standardErrorOf(() -> SWEEP.run(simulation -> {
            var server = server(simulation);
            var history = simulation.history(ECHO);
            for (int round = 0; round < 10; round++) {
                echo(history, server, "ann", "a");
                echo(history, server, "bob", "b");
                simulation.runFor(ofSeconds(20));
            }
        }));

        assertThat(output).containsOnlyOnce(WARNING).contains("only 0 of 40 calls", "ConcurrentClients.run");
    }

    @Test
    void everyCallIsMadeWithAUniqueValueEvenIfNoneCompletes() {
        var values = new ArrayList<Integer>();
        try (var simulation = Simulation.seeded(1)) {
            for (int phase = 0; phase < 2; phase++) {
                ConcurrentClients.run(simulation, 3, 10, client -> {
                    values.add(client.uniqueValue());
                    return new CompletableFuture<>();
                });
            }
        }

        assertThat(values).hasSize(20).doesNotHaveDuplicates().doesNotContain(0);
    }

    @Test
    void aClientBacksOffAfterEachFailure() {
        try (var simulation = Simulation.seeded(1)) {
            ConcurrentClients.run(
                    simulation, 1, 20, client -> CompletableFuture.failedFuture(new IllegalStateException("down")));

            assertThat(simulation.now()).isGreaterThan(ofSeconds(14 * 8));
        }
    }

    @Test
    void anExceptionOfTheCallEndsTheRun() {
        try (var simulation = Simulation.seeded(1)) {
            assertThatThrownBy(() -> ConcurrentClients.run(simulation, 1, 1, client -> {
                        throw new IllegalStateException("no store");
                    }))
                    .hasMessageContaining("no store");
        }
    }

    @Tag("full")
    @Test
    void briefCrashesHitOnlyWhileARecordedCallIsInFlight() {
        try (var simulation = Simulation.with(SimulationSettings.defaults().faults(RandomFault.CRASH))) {
            var server = simulation.start("server", Behaviors.<String>ignore());
            var history = simulation.history(ECHO);
            simulation.faults().start();
            for (int second = 0; second < 200; second++) {
                var call = history.begin("ann", "a");
                sendFor(simulation, server, ofMillis(500));
                call.returned("a");
                sendFor(simulation, server, ofMillis(500));
            }

            var briefCrashes = simulation.injections().stream()
                    .filter(crash -> crash.duration().toMillis() < 100) // no other crash is that short
                    .map(Injection::at);
            assertThat(briefCrashes).hasSizeGreaterThan(5).allMatch(time -> time.toMillisPart() <= 500);
        }
    }

    private static void sendFor(Simulation simulation, ActorSystem<String> server, Duration duration) {
        for (int millis = 0; millis < duration.toMillis(); millis += 10) {
            simulation.events().schedule(0, () -> simulation.current(server).tell("work"));
            simulation.runFor(ofMillis(10));
        }
    }
}
