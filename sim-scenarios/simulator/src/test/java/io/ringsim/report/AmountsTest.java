package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Amounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmountsTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0 B",
        "1023, 1023 B",
        "1024, 1 KiB",
        "1536, 1.5 KiB",
        "1048575, 1 MiB",
        "13172736, 12.6 MiB",
        "227633266688, 212 GiB",
        "9223372036854775807, 8 EiB"
    })
    void bytesHaveThreeDigits(long bytes, String text) {
        assertThat(Amounts.bytes(bytes)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "PT0S, 0s",
        "PT0.000000007S, 7ns",
        "PT0.0003S, 300us",
        "PT0.25S, 250ms",
        "PT12.5S, 12.5s",
        "PT59.999S, 60s",
        "PT4M32S, 4m32s",
        "PT3H, 3h",
        "PT3H12M59S, 3h12m59s",
        "PT11H21.442S, 11h0m21s",
        "PT48H53M55.42S, 2d0h53m55s",
        "PT51H, 2d3h",
        "-PT5S, -5s"
    })
    void durationsHaveThreeDigitsOrWholeSeconds(Duration duration, String text) {
        assertThat(Amounts.duration(duration)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "PT0S, 0s",
        "PT12.5S, 12.5s",
        "PT1M2.005S, 1m2.005s",
        "PT3H2M5.25S, 3h2m5.25s",
        "PT100H, 4d4h",
        "PT11H21.442S, 11h0m21.442s",
        "PT48H53M55.42S, 2d0h53m55.42s"
    })
    void timestampsAreExactToTheMillisecond(Duration at, String text) {
        assertThat(Amounts.timestamp(at)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"PT4M32S, 4m32s", "PT3H12M59S, 3h12m", "PT48H53M55S, 2d0h53m"})
    void longEstimatesHaveWholeMinutes(Duration duration, String text) {
        assertThat(Amounts.estimate(duration)).isEqualTo(text);
    }

    @Test
    void namesSortInNaturalOrder() {
        var names = new ArrayList<>(List.of("n10", "n2", "n1", "m", "10.0.0.10", "10.0.0.9", "n", "n02"));

        names.sort(NaturalOrder.INSTANCE);

        assertThat(names).containsExactly("10.0.0.9", "10.0.0.10", "m", "n", "n1", "n02", "n2", "n10");
    }
}
