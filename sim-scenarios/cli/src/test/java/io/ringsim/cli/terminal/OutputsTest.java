package io.ringsim.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputsTest {
    @Test
    void aFailedWriteLeavesNoNewFile(@TempDir Path folder) {
        var file = folder.resolve("a.yaml");
        // Like a full disk, text that cannot be encoded fails after the file is created.
        var text = "a" + Character.MIN_LOW_SURROGATE;

        assertThatThrownBy(() -> Outputs.write(file, text, false)).isInstanceOf(UncheckedIOException.class);
        assertThat(file).doesNotExist();
    }

    @Test
    void aScenarioIsNotWrittenUnderTheExtensionOfAnotherFormat() {
        List.of("", "-", "a.html/plan", "ring-5.0", "a.YML", "a.yaml").forEach(file -> Outputs.requireYaml("-o", file));

        assertThatThrownBy(() -> Outputs.requireYaml("-o", "plan.html")).hasMessageContaining("use .yaml");
    }
}
