package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.TestTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Counters that move between members whose clocks differ. {@code -Dringsim.seeds=100} runs the long sweep. */
@Tag("agent")
@Tag("full")
class ShardedEntitiesTest {
    private static final String SETTINGS =
            Members.CLUSTER + Counters.PLUGINS + "akka.cluster.split-brain-resolver.stable-after = 7s\n";
    private static final List<String> IDS = Counters.KINDS.stream()
            .flatMap(kind -> Stream.of(kind + "-a", kind + "-b"))
            .toList();

    private final Map<String, List<Long>> acknowledged = new TreeMap<>();

    static LongStream seeds() {
        return TestTier.seedStream(4);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noAcknowledgedValueIsLostInRebalancesCrashesAndPartitions(long seed) {
        var members = new Members(Simulation.seeded(seed));
        try (var simulation = members.simulation) {
            simulation.allowFailures(RuntimeException.class); // entities restart when the ring is unavailable
            var random = new Random(seed);
            Consumer<ActorSystem<?>> prepare = member -> {
                simulation.setClock(member, Duration.ofMillis(random.nextBoolean() ? 2_500 : -2_500));
                Counters.init(member);
            };
            var all = members.hosts(3, SETTINGS);
            all.forEach(prepare);
            var client = all.get(0);
            count(members, client, 4);

            all.add(members.start(SETTINGS)); // its plugins start its host
            prepare.accept(all.get(3));
            count(members, client, 10);
            for (int fault = 0; fault < 2; fault++) {
                var target = simulation.current(all.get(1 + random.nextInt(3)));
                switch (random.nextInt(3)) {
                    case 0 -> simulation.crash(target);
                    case 1 -> target.terminate();
                    default ->
                        simulation
                                .network()
                                .partition(
                                        List.of(simulation.host(target)),
                                        all.stream()
                                                .map(simulation::host)
                                                .filter(host -> !host.equals(simulation.host(target)))
                                                .toList());
                }
                count(members, client, 3 + random.nextInt(20));
                simulation.network().heal();
                count(members, client, 5);
                all.stream()
                        .map(simulation::current)
                        .filter(member -> !simulation.isRunning(member))
                        .map(simulation::restart)
                        .forEach(prepare);
                count(members, client, 10);
            }
            all.stream()
                    .map(simulation::current)
                    .filter(member -> !simulation.isRunning(member))
                    .map(simulation::restart)
                    .forEach(prepare);
            members.runFor(75); // Akka waits a minute for the hand-off of a shard whose member has died
            members.await(Ring.get(client).ready());

            for (var id : IDS) {
                var values = acknowledged.getOrDefault(id, List.of());
                assertThat(values).as(id).hasSizeGreaterThan(3).doesNotHaveDuplicates();
                assertThat(members.await(Counters.increment(client, id))).as(id).isGreaterThan(Collections.max(values));
            }
        }
    }

    /** Increments each counter once per second.  */
    private void count(Members members, ActorSystem<?> client, int seconds) {
        for (int second = 0; second < seconds; second++) {
            IDS.forEach(id -> Counters.increment(client, id)
                    .thenAccept(acknowledged.computeIfAbsent(id, any -> new ArrayList<>())::add));
            members.runFor(1);
        }
    }

    @Test
    void entitiesSurviveAPowerLossOfAllMembers() {
        try (var members = new Members()) {
            var all = members.hosts(3, SETTINGS);
            all.forEach(Counters::init);
            for (int round = 0; round < 10; round++) {
                IDS.forEach(id -> members.await(Counters.increment(all.get(0), id)));
            }

            all.forEach(members.simulation::crash);
            var restarted = all.stream().map(members.simulation::restart).toList();
            restarted.forEach(Counters::init);

            assertThat(IDS)
                    .allSatisfy(id -> assertThat(members.await(Counters.increment(restarted.get(1), id)))
                            .isEqualTo(11));
        }
    }
}
