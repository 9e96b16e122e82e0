package io.ringsim.protocols;

import static io.ringsim.protocols.PaxosReplica.NO_VALUE;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.CallHistory;
import io.ringsim.runtime.ConcurrentClients;
import io.ringsim.runtime.KeyValueCall;
import io.ringsim.runtime.Model;
import io.ringsim.runtime.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The workload of the guide {@code test-a-protocol.md}, for three {@link PaxosReplica}s. */
final class PaxosWorkload {
    private static final List<String> KEYS = List.of("x", "y", "z");
    private static final List<String> REPLICAS = Stream.of(1, 2, 3)
            .map(n -> "akka://n" + n + "@10.0.0." + n + ":25520/user")
            .toList();
    private static final int MAX_FINAL_READS = 300;

    private final ActorSystem<?> clients;
    private final CallHistory<KeyValueCall, Object> history;

    private PaxosWorkload(Simulation simulation, PaxosReplica.Bug bug) {
        var config = remoting();
        for (int i = 0; i < REPLICAS.size(); i++) {
            var name = "n" + (i + 1);
            simulation.start(name, PaxosReplica.create(i, REPLICAS, simulation.directory(name), bug), config);
        }
        clients = simulation.start("clients", Behaviors.empty(), config);
        history = simulation.history(Model.map());
        simulation.faults().exclude(clients);
    }

    static Config remoting() {
        return ConfigFactory.parseString("""
                akka.actor.provider = remote
                akka.actor.allow-java-serialization = on
                akka.actor.warn-about-java-serializer-usage = off
                akka.loglevel = off
                akka.stdout-loglevel = off
                """).withFallback(ConfigFactory.load());
    }

    static void run(Simulation simulation, PaxosReplica.Bug bug) {
        var workload = new PaxosWorkload(simulation, bug);
        simulation.faults().start();
        ConcurrentClients.run(simulation, 4, 300, client -> {
            var replica = client.random().pick(REPLICAS);
            int value = client.random().nextBoolean() ? client.uniqueValue() : NO_VALUE;
            return workload.call(client.name(), replica, client.key(KEYS), value);
        });
        simulation.faults().heal();
        for (var key : KEYS) {
            boolean isAnswered = false;
            for (int attempt = 0; attempt < MAX_FINAL_READS && !isAnswered; attempt++) {
                var read = workload.call("reader", REPLICAS.get(attempt % REPLICAS.size()), key, NO_VALUE);
                isAnswered = simulation.await(read.handle((value, failure) -> failure == null), Duration.ofMinutes(1));
            }
            assertThat(isAnswered).as("the replicas answer after the faults").isTrue();
        }
        workload.history.assertLinearizable();
    }

    private CompletionStage<Object> call(String client, String replica, String key, int value) {
        var call = value == NO_VALUE ? KeyValueCall.get(key) : KeyValueCall.put(key, value);
        return history.record(
                client,
                call,
                () -> Patterns.askWithReplyTo(
                                clients.classicSystem().actorSelection(replica),
                                replyTo -> new PaxosReplica.Call(key, value, Adapter.toTyped(replyTo)),
                                Duration.ofSeconds(1))
                        .thenApply(PaxosWorkload::result));
    }

    private static Object result(Object reply) {
        return reply instanceof Integer read ? Optional.of(read).filter(value -> value != NO_VALUE) : reply;
    }
}
