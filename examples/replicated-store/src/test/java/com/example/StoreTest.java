package com.example;

import static io.ringsim.runtime.RandomFault.CRASH;
import static io.ringsim.runtime.RandomFault.DISK_FAILURE;
import static io.ringsim.runtime.RandomFault.DISK_FULL;
import static io.ringsim.runtime.RandomFault.DISK_SLOW;
import static io.ringsim.runtime.RandomFault.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.runtime.ConcurrentClients;
import io.ringsim.runtime.KeyValueCall;
import io.ringsim.runtime.Model;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class StoreTest {
    private static final List<String> KEYS = List.of("x", "y", "z");

    /** The simulation gives its systems the addresses 10.0.0.1, 10.0.0.2 and so on. */
    private static final List<String> REPLICAS =
            Stream.of(1, 2, 3).map(n -> "akka://n" + n + "@10.0.0." + n + ":25520/user").toList();

    @SimulationTest(seeds = 20, failOnFindings = true, faults = {CRASH, PARTITION, DISK_FULL, DISK_SLOW, DISK_FAILURE})
    void theStoreIsLinearizableAndRecovers(Simulation simulation) {
        exercise(simulation, Replica.Bug.NONE);
    }

    static void exercise(Simulation simulation, Replica.Bug bug) {
        for (int i = 0; i < REPLICAS.size(); i++) {
            var name = "n" + (i + 1);
            simulation.start(name, Replica.create(i, REPLICAS, simulation.directory(name), bug));
        }
        var clients = simulation.start("clients", Behaviors.empty());
        simulation.faults().exclude(clients);
        var stores = IntStream.range(0, REPLICAS.size()).mapToObj(first -> new Client(clients, REPLICAS, first)).toList();
        var history = simulation.history(Model.map());

        simulation.faults().start();
        ConcurrentClients.run(simulation, 4, 300, client -> {
            var store = client.random().pick(stores);
            var key = client.key(KEYS);
            int value = client.uniqueValue();
            return client.random().nextBoolean()
                    ? history.record(client.name(), KeyValueCall.put(key, value), () -> store.put(key, value))
                    : history.record(client.name(), KeyValueCall.get(key), () -> store.get(key));
        });
        simulation.faults().heal();

        var reader = stores.get(0);
        for (var key : KEYS) { // a store that never answers would be linearizable too
            var deadline = simulation.now().plusMinutes(5);
            boolean isAnswered = false;
            while (!isAnswered && simulation.now().compareTo(deadline) < 0) {
                var read = history.record("reader", KeyValueCall.get(key), () -> reader.get(key));
                isAnswered = simulation.await(read.handle((value, failure) -> failure == null), Duration.ofMinutes(1));
            }
            assertThat(isAnswered).as("the store answers after the faults").isTrue();
        }
        history.assertLinearizable();
    }
}
