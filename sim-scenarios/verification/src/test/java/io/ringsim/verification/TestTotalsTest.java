package io.ringsim.verification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestTotalsTest {
    @Test
    void theTotalCountsAllModulesAndNoEarlierBuild(@TempDir Path root) throws Exception {
        report(root.resolve("core/ring"), "TokenTest", 2, "<testcase/><testcase><skipped/></testcase>");
        report(root.resolve("storage"), "FlushTest", 7, "<testcase><error/></testcase><testcase><failure/></testcase>");
        var earlier = report(root.resolve("storage"), "OldTest", 9, "<testcase/>");
        Files.setLastModifiedTime(earlier, FileTime.from(Instant.EPOCH));

        assertThat(TestTotals.summary(root, Instant.EPOCH.plusSeconds(60))).isEqualTo("""
            Slowest test classes:
                 7s  storage: FlushTest
                 2s  ring: TokenTest
            Total of 4 tests: 1 passed, 2 failed, 1 skipped
            """);
    }

    private static Path report(Path module, String name, int seconds, String cases) throws IOException {
        var folder = Files.createDirectories(module.resolve("target/surefire-reports"));
        var text = "<testsuite name='io.ringsim." + name + "' time='" + seconds + "'>" + cases + "</testsuite>";
        return Files.writeString(folder.resolve("TEST-" + name + ".xml"), text);
    }
}
