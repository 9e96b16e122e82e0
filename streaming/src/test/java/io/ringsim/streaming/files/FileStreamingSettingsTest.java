package io.ringsim.streaming.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileStreamingSettingsTest {
    private static FileStreamingSettings parse(String settings) {
        return FileStreamingSettings.from(ConfigFactory.parseString("ringsim.file-streaming {" + settings + "}")
                .withFallback(ConfigFactory.defaultReference()));
    }

    @Test
    void everyKeyIsRead() {
        assertThat(parse("throughput = 0, window = 2 MiB, max-retries = 7, resume-timeout = 0, idle-timeout = 5s"))
                .isEqualTo(new FileStreamingSettings(0, 2 << 20, 7, Duration.ZERO, Duration.ofSeconds(5)));
    }

    @Test
    void anUnknownKeyIsRejectedWithASuggestion() {
        assertThatThrownBy(() -> parse("thruoghput = 0"))
                .hasMessageContainingAll("ringsim.file-streaming.thruoghput", "did you mean throughput?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"throughput", "window", "max-retries", "resume-timeout", "idle-timeout"})
    void aNegativeValueIsRejectedByName(String key) {
        assertThatThrownBy(() -> parse(key + " = -1")).hasMessageContaining(key);
    }
}
