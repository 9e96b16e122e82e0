package io.ringsim.network.simulated;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class LatencyTest {
    private static final Latency LOG_NORMAL = new Latency.LogNormal(Duration.ofNanos(300_000), ofMillis(4));
    private static final Latency UNIFORM = new Latency.Uniform(ofMillis(1), ofMillis(3));

    @Test
    void isPrintedAsInScenarioFiles() {
        assertThat(new Latency.Constant(Duration.ZERO)).hasToString("0s");
        assertThat(new Latency.Constant(Duration.ofNanos(1_500_000))).hasToString("1.5ms");
        assertThat(new Latency.Constant(Duration.ofSeconds(2))).hasToString("2s");
        assertThat(new Latency.Constant(Duration.ofHours(3))).hasToString("3h");
        assertThat(new Latency.Uniform(Duration.ZERO, Duration.ofMinutes(1))).hasToString("uniform(0s, 1m)");
        assertThat(LOG_NORMAL).hasToString("lognormal(p50=300us, p99=4ms)");
    }

    @Test
    void impossibleBoundsAreRejected() {
        assertThatThrownBy(() -> new Latency.Constant(ofMillis(-1))).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Latency.Uniform(ofMillis(2), ofMillis(1)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Latency.LogNormal(Duration.ZERO, ofMillis(4)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Latency.LogNormal(ofMillis(4), ofMillis(1)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void samplesHaveTheConfiguredQuantiles() {
        var sorted = draws(LOG_NORMAL, 200_000);

        assertThat((double) sorted[100_000]).isCloseTo(300_000, within(6_000.0));
        assertThat((double) sorted[198_000]).isCloseTo(4_000_000, within(250_000.0));
        assertThat(sorted[199_999]).isGreaterThan(10_000_000L);
        assertThat(sorted[0]).isPositive();
    }

    @Test
    void uniformSamplesFillTheirInterval() {
        var sorted = draws(UNIFORM, 100_000);

        assertThat(sorted[0]).isBetween(1_000_000L, 1_001_000L);
        assertThat((double) sorted[50_000]).isCloseTo(2_000_000, within(20_000.0));
        assertThat(sorted[99_999]).isBetween(2_999_000L, 3_000_000L);
    }

    @Test
    void constantSamplesAreConstant() {
        var sorted = draws(new Latency.Constant(ofMillis(1)), 1_000);

        assertThat(sorted[0]).isEqualTo(1_000_000);
        assertThat(sorted[999]).isEqualTo(1_000_000);
    }

    @Test
    void theMedianIsKnownWithoutSampling() {
        assertThat(UNIFORM.median()).isEqualTo(Duration.ofMillis(2));
    }

    private static long[] draws(Latency latency, int count) {
        var sampler = LatencySampler.of(latency);
        var random = Randomness.of(11);
        var draws = new long[count];
        for (int i = 0; i < count; i++) {
            draws[i] = sampler.sample(random.nextLong());
        }
        Arrays.sort(draws);
        return draws;
    }
}
