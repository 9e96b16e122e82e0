package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import io.ringsim.metadata.RingFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades three {@code ringsim node} processes to a {@link NextRelease}, while a driver writes and reads at QUORUM. */
@Tag("processes")
@EnabledOnOs(value = OS.LINUX, disabledReason = "each host needs its own loopback address")
@ExtendWith(HostLogs.class)
class RollingUpgradeTest {
    private static final int FORMAT = RingFormat.supported();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void noRequestFailsWhileHostsAreUpgradedOneAtATime() throws Exception {
        var next = Optional.of(NextRelease.build(folder.resolve("next")));
        var ring = new RingUnderClients(folder, release(Optional.empty()));

        ring.run(session -> {
            restart(ring, 1, next, FORMAT, session);
            restart(ring, 1, Optional.empty(), FORMAT, session);
            restart(ring, 2, next, FORMAT, session);
            restart(ring, 3, next, FORMAT, session);
            restart(ring, 1, next, FORMAT + 1, session);
        });

        assertThatTheEarlierReleaseIsRefused(ring);
    }

    private static Consumer<TestHost> release(Optional<Path> classes) {
        return host -> host.useClasses(classes);
    }

    private static void restart(
            RingUnderClients ring, int host, Optional<Path> classes, int ringFormat, CqlSession session)
            throws IOException {
        ring.restart(host, release(classes), session);

        assertThat(RingUnderClients.gauge(ring.host(host), "supported_format"))
                .isEqualTo(classes.isPresent() ? FORMAT + 1 : FORMAT);
        ring.awaitFormat(ringFormat);
    }

    private void assertThatTheEarlierReleaseIsRefused(RingUnderClients ring) throws IOException {
        var refusal = RingFormat.refusalMessage(FORMAT + 1, FORMAT);
        ring.start(4, release(Optional.empty()));
        Wait.untilAsserted(
                "a new host reports that it is too old",
                () -> assertThat(folder.resolve("h4.log")).content().contains("this host cannot join", refusal));

        var member = ring.host(1);
        assertThat(member.terminate()).isZero();
        member.useClasses(Optional.empty());
        member.startCommand();
        assertThat(member.awaitEnd().code()).isEqualTo(5);
        assertThat(folder.resolve("h1.log")).content().contains(refusal + ". Nothing was changed");
    }
}
