package io.ringsim.verification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the parts of {@code .ci/nightly}. Each part also fails if Surefire has left out one of its classes. */
@Tag("full")
class NightlyPartsTest {
    @Test
    void theWorkflowRunsEveryPartAndEveryTestBelongsToOne() throws IOException {
        var script = new ProcessBuilder("bash", Repository.ROOT + "/.ci/nightly", "--list").start();
        List<String> lines = script.inputReader().lines().toList();
        var parts = lines.stream().filter(line -> !line.contains(" ")).toList();

        assertThat(Repository.read(".github/workflows/nightly.yml")).contains("part: " + parts);
        var tests = Repository.files().filter(NightlyPartsTest::hasTests).toList();
        assertThat(tests).hasSizeGreaterThan(400);
        for (String test : tests) {
            assertThat(parts)
                    .as("the parts that run %s, whose name must end with Test", test)
                    .satisfiesOnlyOnce(part ->
                            assertThat(lines.contains(part + " " + test)).isTrue());
        }
    }

    private static boolean hasTests(String file) {
        // These reproduce bugs of Akka, and fail. PublicBugsTest and UnconfirmedRacesTest run them.
        boolean isMeantToFail = file.endsWith("/PublicBugs.java") || file.endsWith("/UnconfirmedRaces.java");
        if (file.startsWith("examples/") || !file.matches(".*/src/test/java/.*\\.java") || isMeantToFail) {
            return false;
        }
        String source = Repository.read(file);
        boolean isInherited = source.matches("(?sm).*^(public )?(abstract class|interface) .*");
        return !isInherited && source.matches("(?sm).*^ *@(Tag|\\w*Test|TestFactory)\\b.*");
    }
}
