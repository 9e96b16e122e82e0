package io.ringsim.runtime.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.runtime.commandline.SeedRange;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeedsTest {
    private static SeedRange seeds(Map<String, String> parameters) {
        return Seeds.of(200, name -> Optional.ofNullable(parameters.get(name)));
    }

    @Test
    void propertiesOverrideTheTestsSeedCount() {
        assertThat(seeds(Map.of())).isEqualTo(new SeedRange(1, 200));
        assertThat(seeds(Map.of("ringsim.seeds", "7"))).isEqualTo(new SeedRange(1, 7));
        assertThat(seeds(Map.of("ringsim.seeds", "-3..4")).stream()).hasSize(8).startsWith(-3L);
        assertThat(seeds(Map.of("ringsim.seed", "17"))).isEqualTo(new SeedRange(17, 17));
        assertThat(seeds(Map.of("ringsim.seed", "17", "ringsim.seeds", "1..5"))).isEqualTo(new SeedRange(17, 17));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "many", "1..", "1-5", "5..1", "0", "99999999999999999999"})
    void anInvalidPropertyIsRejectedWithItsName(String text) {
        assertThatThrownBy(() -> seeds(Map.of("ringsim.seeds", text)))
                .isInstanceOf(ExtensionConfigurationException.class)
                .hasMessageContaining("seed");
    }
}
