package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.host.disk.DataFormat;
import io.ringsim.network.wire.FormatVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Restarts three {@code ringsim node} processes one at a time, and then upgrades them to a {@link NextRelease}. */
@Tag("processes")
@Tag("nightly")
@EnabledOnOs(value = OS.LINUX, disabledReason = "each host needs its own loopback address")
@ExtendWith(HostLogs.class)
class RollingUpgradeTest {
    private static final int FORMAT = FormatVersion.current();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void hostsOfOneFormatRollWithoutAFailedRequestAndTheNextFormatWaitsForAllToStop() throws Exception {
        var next = Optional.of(NextRelease.build(folder.resolve("next")));
        var ring = new RingUnderClients(folder);
        var first = ring.host(1);

        ring.run(session -> {
            ring.restart(2, host -> {}, session);
            ring.restart(3, host -> {}, session);

            restart(first, next);
            awaitWaitingFor("h1", FORMAT);
            assertThat(versionFileOf("h1")).hasContent(Integer.toString(FORMAT));
            ring.restart(1, host -> host.useClasses(Optional.empty()), session);
        });

        assertThat(ring.host(3).terminate()).isZero();
        restart(first, next);
        restart(ring.host(2), next);
        Wait.untilAsserted(
                "both hosts are migrated without the third",
                () -> assertThat(List.of("h1", "h2"))
                        .allSatisfy(name -> assertThat(versionFileOf(name)).hasContent(Integer.toString(FORMAT + 1))));
        ring.host(3).startCommand();
        awaitWaitingFor("h3", FORMAT + 1);
        restart(ring.host(3), next);
        TestHost.awaitUp(List.of(first, ring.host(2), ring.host(3)), 3);

        restart(first, Optional.empty());
        assertThat(first.awaitEnd().code()).isEqualTo(5);
        assertThat(folder.resolve("h1.log"))
                .content()
                .contains("has data format version " + (FORMAT + 1), "Nothing was changed");
    }

    private static void restart(TestHost host, Optional<Path> classes) throws IOException {
        assertThat(host.terminate()).isZero();
        host.useClasses(classes);
        host.startCommand();
    }

    private Path versionFileOf(String host) {
        return folder.resolve(host).resolve(DataFormat.FILE);
    }

    private void awaitWaitingFor(String host, int otherFormat) {
        Wait.untilAsserted(
                host + " waits because of a host of format " + otherFormat,
                () -> assertThat(folder.resolve(host + ".log"))
                        .content()
                        .containsPattern("waiting: \\S+ runs format " + otherFormat + ".* stop all hosts"));
    }
}
