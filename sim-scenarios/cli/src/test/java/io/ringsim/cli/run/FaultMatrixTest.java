package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.scenario.fault.Faults;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the suites that cross the operations with the faults. */
class FaultMatrixTest {
    @TempDir
    private Path folder;

    /** The generator rejects a cell of the axes that has neither an outcome nor a reason for its exclusion. */
    @Test
    void everyKindOfFaultIsInACellOrExcluded() throws IOException {
        try (var stream = Suites.class.getResourceAsStream("/io/ringsim/cli/operations-under-faults.yaml")) {
            var definition = new String(stream.readAllBytes(), StandardCharsets.UTF_8);

            assertThat(Faults.schemas().keySet())
                    .allSatisfy(kind -> assertThat(definition).contains("\n    " + kind + ": {"));
            assertThat(Suites.members("operations-under-faults")).hasSizeGreaterThan(100);
        }
    }

    @Tag("full")
    @Test
    void bootstrapAndDecommissionEndAsStatedUnderEveryFault() throws IOException {
        assertPasses("operations-under-faults");
    }

    @Tag("nightly")
    @Test
    void theOtherOperationsEndAsStatedUnderEveryFault() throws IOException {
        assertPasses("more-operations-under-faults");
    }

    /** The text of an expected failure is the headline that the run would have without that expectation. */
    private void assertPasses(String suite) throws IOException {
        var result = CommandResult.with("run", suite, "--out", folder.toString(), "--keep", "1000");

        assertThat(result.exitCode()).as(result.out()).isZero();
        int failingCells = 0;
        for (var cell : Suites.members(suite)) {
            var text = Suites.source(cell).orElseThrow().text();
            var fault = Pattern.compile("and the fault (\\S+) at").matcher(text);
            if (text.contains("outcome: failed") && fault.find()) {
                var name = cell.substring(cell.lastIndexOf('/') + 1);
                assertThat(Files.readString(folder.resolve(name + "/42/verdict.json")))
                        .as(cell)
                        .containsPattern("failed after [^:]+: " + fault.group(1) + " at ");
                failingCells++;
            }
        }
        assertThat(failingCells).isGreaterThan(30);
    }

    @Tag("nightly")
    @Test
    void everyCellFailsWithoutItsFault() {
        for (var suite : Suites.GENERATED_SUITES) {
            for (var cell : Suites.members(suite)) {
                var text = Suites.source(cell).orElseThrow().text().replaceFirst("(?m)^.*\nexpect:", "expect:");

                var result = CommandResult.piped(text, "run", "-", "--out", folder.toString());

                assertThat(result.exitCode()).as(cell).isOne();
            }
        }
    }
}
