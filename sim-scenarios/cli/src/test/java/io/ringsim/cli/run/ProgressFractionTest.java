package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressFractionTest {
    @Test
    void progressWaitsForTheClients() {
        var minute = Duration.ofMinutes(1);
        assertThat(ProgressLine.fraction(2, 2, Duration.ofSeconds(30), minute)).isEqualTo(0.5);
        assertThat(ProgressLine.fraction(0, 0, Duration.ofSeconds(30), minute)).isEqualTo(0.5);
        assertThat(ProgressLine.fraction(1, 4, minute, minute)).isEqualTo(0.25);
        assertThat(ProgressLine.fraction(2, 2, minute, Duration.ZERO)).isLessThan(1);
    }
}
