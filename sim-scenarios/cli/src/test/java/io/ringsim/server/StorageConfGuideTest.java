package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Starts processes from the {@code storage-conf.xml} in its reference page. */
@Tag("processes")
@Tag("nightly")
@ExtendWith(HostLogs.class)
class StorageConfGuideTest {

    private static final String SECTION = "From Cassandra 0.6";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere there is one loopback address, and the guide uses three")
    void theyFormARingThatServesClients() throws IOException {
        var output = Guide.read("docs/guides/deploy.md", "docs/reference/storage-conf.md")
                .run(folder, "", block -> block.section().equals(SECTION) || block.definesAwaitNodes(), "");

        assertThat(output).contains("0x746561").doesNotContain("token map");
        assertThat(output.lines().map(line -> line.replace(" ", "")).filter(line -> line.endsWith("|0x02")))
                .as("the super column family, ordered by LongType and then by UTF8Type")
                .containsExactly("0x01|9|rice|0x02", "0x01|9|tea|0x02", "0x01|10|rice|0x02", "0x01|10|tea|0x02");
    }
}
