package io.ringsim.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RingBuilderTest {
    private static Duration timeOfABootstrap(RingBuilder builder) {
        try (var ring = builder.start()) {
            ring.add("n4").bootstrap().await();
            return ring.now();
        }
    }

    @Test
    void aKeyThatIsSetBeforeTheProfileTakesEffect() {
        var usual = timeOfABootstrap(RunningRing.of(3).profile("4.1"));
        var delayed =
                timeOfABootstrap(RunningRing.of(3).set("model.ring_delay", "5m").profile("4.1"));

        assertThat(delayed).isGreaterThan(usual.plusMinutes(4));
    }

    @Test
    void anInvalidSettingIsRejectedWithItsKey() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RunningRing.of(3).set("model.ring_dilay", "10s"))
                .withMessageContaining("did you mean model.ring_delay?");
        assertThatIllegalArgumentException()
                .isThrownBy(RunningRing.of(3).set("model.ring_delay", "soon")::start)
                .withMessageStartingWith("model.ring_delay: ");
        assertThatIllegalArgumentException()
                .isThrownBy(RunningRing.of(3).profile("4.1").set("model.max_streaming_retries", "2")::start)
                .withMessageStartingWith("model.max_streaming_retries has no effect");
    }
}
