package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a ring from the jar of commit 65a413625 to this build, while a driver writes and reads at QUORUM. */
@Tag("processes")
@Tag("nightly")
@EnabledOnOs(value = OS.LINUX, disabledReason = "each host needs its own loopback address")
@EnabledIfSystemProperty(named = "ringsim.released.jar", matches = ".*", disabledReason = "run .ci/nightly upgrade")
@ExtendWith(HostLogs.class)
class UpgradeFromReleaseTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void noRequestFailsAndNoWriteIsLostWhileHostsAreUpgradedAndOneJoins() throws Exception {
        var jar = Path.of(System.getProperty("ringsim.released.jar"));
        assertThat(jar).isRegularFile();
        Consumer<TestHost> released = host -> host.useOnly(jar);
        Consumer<TestHost> current = host -> host.useClasses(Optional.empty());
        var ring = new RingUnderClients(folder, released);

        ring.run(session -> {
            ring.restart(1, current, session);
            ring.restart(1, released, session); // a rollback reads what this build has stored
            ring.restart(2, current, session);
            ring.join(current, session);
            ring.host(1).operate("repair?node=h1-1");
            ring.host(4).operate("repair?node=h4-1");
            ring.restart(3, current, session);
            ring.awaitFormat(1);
            ring.restart(1, current, session);
            ring.awaitFormat(io.ringsim.host.disk.DataFormat.VERSION);
        });
    }
}
