package io.ringsim.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ringsim.ring.Partitioner;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RingBuilderTest {
    private static Duration timeOfABootstrap(RingBuilder builder) {
        try (var ring = builder.start()) {
            ring.add("n4").bootstrap().await();
            return ring.now();
        }
    }

    @Test
    void aKeyThatIsSetBeforeTheProfileTakesEffect() {
        var usual = timeOfABootstrap(SimulatedRing.ofNodes(3).profile("4.1"));
        var delayed = timeOfABootstrap(
                SimulatedRing.ofNodes(3).set("model.ring_delay", "5m").profile("4.1"));

        assertThat(delayed).isGreaterThan(usual.plusMinutes(4));
    }

    @Test
    void anInvalidSettingIsRejectedWithItsKey() {
        assertThatIllegalArgumentException()
                .isThrownBy(SimulatedRing.ofNodes(3).set("model.ring_dilay", "10s")::start)
                .withMessageContainingAll("ring_dilay", "did you mean ring_delay?");
        assertThatIllegalArgumentException()
                .isThrownBy(SimulatedRing.ofNodes(3).set("model.ring_delay", "soon")::start)
                .withMessageContaining("model.ring_delay");
        assertThatIllegalArgumentException()
                .isThrownBy(SimulatedRing.ofNodes(3).profile("4.1").set("model.max_streaming_retries", "2")::start)
                .withMessageContaining("max_streaming_retries has no effect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ringsim", "0.6", "2.1", "5.0"})
    void ringsOfOneOrTwoNodesStartInEachProfile(String profile) {
        for (int nodes = 1; nodes <= 2; nodes++) {
            try (var ring = SimulatedRing.ofNodes(nodes)
                    .profile(profile)
                    .dataPerNode("0B")
                    .start()) {
                assertThat(ring.members()).hasSize(nodes);
            }
        }
    }

    @Test
    void theRingHasTheRequestedTokensAndRacks() {
        var random = Partitioner.forName("RandomPartitioner");
        try (var ring = SimulatedRing.ofNodes(4)
                .racks(3)
                .set("ring.partitioner", random.name())
                .set("model.token_allocator", "random")
                .numTokens(2)
                .start()) {
            var added = ring.add("n5");

            assertThat(added.tokens())
                    .hasSize(2)
                    .allMatch(token -> Partitioner.of(token).equals(random));
            assertThat(ring.nodes()).map(node -> node.location().rack()).containsExactly("r1", "r2", "r3", "r1", "r2");
        }
    }
}
