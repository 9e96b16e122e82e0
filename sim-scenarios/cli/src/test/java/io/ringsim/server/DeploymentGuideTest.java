package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Executes the commands of the deployment guide verbatim. */
@ExtendWith(HostLogs.class)
class DeploymentGuideTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    @Tag("processes")
    @Tag("nightly")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere there is one loopback address, and the guide uses five")
    void theGuidesCommandsCreateOperateAndShutDownARing() throws IOException {
        var output = Guide.read("docs/guides/deploy.md", "docs/guides/operate.md")
                .run(
                        folder,
                        "RINGSIM_JAVA_OPTS=\"$RINGSIM_JAVA_OPTS " + TestHosts.DETECT_FAILURES + "\"\n",
                        block -> true,
                        "echo 'all done'\n");

        assertThat(output)
                .contains(
                        "all done\n",
                        "refused, exit code 5",
                        "has locked the data directory",
                        "alive\nready\n",
                        "ringsim_ring_nodes_up 6")
                .contains("host3-2: DECOMMISSIONED");
        assertThat(Files.size(folder.resolve("monday.tgz"))).isPositive();
        assertThat(folder.resolve("host3.log")).content().doesNotContain("ERROR");
    }
}
