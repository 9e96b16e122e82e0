package io.ringsim.verification;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the patches in {@code sim-scenarios/bench/planted-bugs} against the sources. */
@Tag("full")
class PlantedBugPatchesTest {
    private static List<String> patches() {
        return Repository.files()
                .filter(file -> file.matches("sim-scenarios/bench/planted-bugs/.*\\.patch"))
                .toList();
    }

    @Test
    void allPatchesApplyTogether() throws IOException, InterruptedException {
        var git = new ProcessBuilder("git", "apply", "--check", "-")
                .directory(Repository.ROOT.toFile())
                .redirectErrorStream(true)
                .start();
        try (var input = git.getOutputStream()) {
            for (var patch : patches()) {
                input.write(Repository.read(patch).getBytes(UTF_8));
            }
        }
        var output = new String(git.getInputStream().readAllBytes(), UTF_8);

        assertThat(git.waitFor()).as("git apply --check: %s", output).isZero();
    }

    @Test
    void theDriverCompiles(@TempDir Path classes) {
        var folder = Repository.ROOT.resolve("sim-scenarios/bench/planted-bugs");
        var errors = new ByteArrayOutputStream();

        int status = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        errors,
                        errors,
                        "-proc:none",
                        "-d",
                        classes.toString(),
                        folder.resolve("Planted.java").toString(),
                        folder.resolve("PlantedBugs.java").toString());

        assertThat(status).as(errors.toString(UTF_8)).isZero();
    }

    @Test
    void everyPatchGuardsItsSlipWithItsOwnSwitch() {
        for (var patch : patches()) {
            var name = patch.replaceAll(".*/|\\.patch$", "");

            assertThat(Repository.read(patch)).as(patch).contains("io.ringsim.probe.Planted.is(\"" + name + "\")");
        }
    }

    @Test
    void noShippedCodeHasTheSwitch() {
        var patched = Repository.files()
                .filter(file -> file.matches(".*/src/main/java/.*\\.java"))
                .filter(file -> Repository.read(file).matches("(?s).*(class Planted\\b|\\bPlanted\\s*\\.is\\().*"));

        assertThat(patched).isEmpty();
    }
}
