package io.ringsim.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationTextTest {
    @ParameterizedTest
    @CsvSource({
        "PT0S, 0s",
        "PT0.000000007S, 7ns",
        "PT0.0003S, 300us",
        "PT0.25S, 250ms",
        "PT89S, 1m29s",
        "PT1M0.5S, 1m0.5s",
        "PT51H, 2d3h",
        "PT11H21S, 11h0m21s",
        "PT48H53M, 2d0h53m",
        "P200000D, 200000d",
        "-PT5S, -5s"
    })
    void aDurationIsExactAndSkipsNoUnit(Duration duration, String text) {
        assertThat(DurationText.of(duration)).isEqualTo(text);
    }
}
