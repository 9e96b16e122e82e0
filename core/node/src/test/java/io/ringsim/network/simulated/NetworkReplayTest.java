package io.ringsim.network.simulated;

import static io.ringsim.network.simulated.NetworkWorld.N1;
import static io.ringsim.network.simulated.NetworkWorld.N2;
import static io.ringsim.network.simulated.NetworkWorld.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.network.Letter;
import io.ringsim.network.Traffic;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkReplayTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void theSameSeedGivesTheSameHistory(long seed) {
        assertThat(history(seed).calls).isEqualTo(history(seed).calls);
        assertThat(history(seed).calls).isNotEqualTo(history(seed + 100).calls);
    }

    @Test
    void anExtraMessageDoesNotAffectOtherLinks() {
        var without = busy(5);
        var with = busy(5);
        with.at(Duration.ofMillis(3), () -> with.sendDatagram(N3, N1, "one more"));
        without.run();
        with.run();

        assertThat(with.calls.stream().filter(reported -> !reported.peer().equals(N3)))
                .containsExactlyElementsOf(without.calls.stream()
                        .filter(reported -> !reported.peer().equals(N3))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void trafficCountsMatchTheMessagesSent(long seed) {
        var random = Randomness.of(seed);
        var world = NetworkWorld.steady().attach(N1, N2, N3);
        long messages = 0;
        long bytes = 0;
        for (int i = 0; i < 2_000; i++) {
            var from = random.pick(List.of(N1, N2, N3));
            var to = random.pick(List.of(N1, N2, N3));
            var letter = new Letter("x", 1 + random.nextInt(1_000));
            world.network.send(from, to, random.withProbability(0.5) ? Letter.POST : Letter.RADIO, letter);
            if (!from.equals(to)) {
                messages++;
                bytes += letter.wireBytes();
            }
        }
        world.run();

        assertThat(world.network.traffic().total()).isEqualTo(Map.of("Letter", new Traffic.Amount(messages, bytes)));
    }

    private static NetworkWorld busy(long seed) {
        var world = new NetworkWorld(seed, NetworkSettings.defaults()).attach(N1, N2, N3);
        world.network.impair(LinkSet.all(), 0.1, 0.1, 0.1);
        for (int i = 0; i < 200; i++) {
            world.at(Duration.ofNanos(77_000L * i), () -> world.sendDatagram(N1, N2, "d"));
        }
        return world;
    }

    private static NetworkWorld history(long seed) {
        var random = Randomness.of(9);
        var world = new NetworkWorld(seed, NetworkSettings.defaults()).attach(N1, N2, N3);
        world.network.impair(LinkSet.all(), 0.1, 0.1, 0.1);
        List<NodeId> nodes = List.of(N1, N2, N3);
        for (int i = 0; i < 500; i++) {
            var from = random.pick(nodes);
            var to = random.pick(nodes);
            boolean reliable = random.withProbability(0.5);
            world.at(Duration.ofMillis(random.nextInt(5_000)), () -> {
                if (reliable) {
                    world.sendReliable(from, to, "p");
                } else {
                    world.sendDatagram(from, to, "d");
                }
            });
        }
        world.run();
        return world;
    }
}
