package io.ringsim.verification;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the patches in {@code sim-scenarios/bench/planted-bugs} against the sources. */
@Tag("full")
class PlantedBugPatchesTest {
    static Stream<String> patches() {
        return Repository.files().filter(file -> file.matches("sim-scenarios/bench/planted-bugs/.*\\.patch"));
    }

    @ParameterizedTest
    @MethodSource("patches")
    void everyPatchStillApplies(String patch) throws IOException, InterruptedException {
        var git = new ProcessBuilder("git", "apply", "--check", patch)
                .directory(Repository.ROOT.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(git.getInputStream().readAllBytes(), UTF_8);

        assertThat(git.waitFor()).as("git apply --check %s: %s", patch, output).isZero();
    }
}
