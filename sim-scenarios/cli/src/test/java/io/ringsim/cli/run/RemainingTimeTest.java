package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;

class RemainingTimeTest {
    /** Returns the estimate after some seconds, for a fraction that depends on the elapsed seconds. */
    private static Optional<Duration> after(int seconds, DoubleUnaryOperator fraction) {
        var remaining = new RemainingTime();
        Optional<Duration> estimate = Optional.empty();
        for (int tenths = 1; tenths <= 10 * seconds; tenths++) {
            estimate = remaining.update(Duration.ofMillis(100L * tenths), fraction.applyAsDouble(tenths / 10.0));
        }
        return estimate;
    }

    @Test
    void aSlowStartDoesNotCount() {
        var estimate = after(30, seconds -> Math.max(0, seconds - 8) / 100);

        assertThat(estimate.orElseThrow()).isCloseTo(Duration.ofSeconds(78), Duration.ofSeconds(1));
    }

    @Test
    void aJobThatSpeedsUpOrStallsHasNoEstimate() {
        assertThat(after(30, seconds -> seconds * seconds / 3_600)).isEmpty();
        assertThat(after(30, seconds -> Math.min(seconds, 22) / 100)).isEmpty();
    }
}
