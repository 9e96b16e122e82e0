package io.ringsim.scenario.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Units;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FormTest {
    private record Burst(Duration at, int files, Optional<Long> size, double share) {}

    private static final Form<Burst> FORM = Form.of(
            Burst::new,
            FormKey.required("at", KeyType.TIME, "use at: 1s").asField(Burst::at),
            FormKey.withDefault("files", KeyType.count(1, 9), 2).asField(Burst::files),
            FormKey.optional("size", KeyType.of("size", Units::size, Units::formatSize))
                    .asField(Burst::size),
            FormKey.optional("share", KeyType.SHARE, 1.0).asField(Burst::share));

    private final Problems problems = new Problems();

    @Test
    void readsWhatItWrites() {
        var burst = new Burst(Duration.ofSeconds(90), 7, Optional.of(2048L), 0.5);

        assertThat(read(FORM.write(burst).toString())).contains(burst);
    }

    @Test
    void writesDefaultsButNoAbsentOptionalKeys() {
        assertThat(FORM.write(read("{ at: 1s }").orElseThrow())).hasToString("{ at: 1s, files: 2 }");
    }

    @Test
    void theSchemaHasEveryKeyAndRequiresThoseWithoutADefault() {
        assertThat(FORM.schema().keys().keySet()).containsExactly("at", "files", "size", "share");
        assertThat(FORM.schema().required()).containsExactly("at");
    }

    @Test
    void reportsTheErrorsOfAllKeysAtTheirPositions() {
        assertThat(read("{ files: 10, size: 3, other: 1 }")).isEmpty();

        assertThat(problems.errors()).extracting(Problem::column).containsExactly(1, 10, 20, 23);
    }

    private Optional<Burst> read(String text) {
        return Yaml.read(Source.of("burst", text), problems)
                .flatMap(yaml -> Keys.of(yaml, "burst", problems))
                .flatMap(keys -> FORM.readAll(keys, new ScenarioSymbols(problems)));
    }
}
