package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests move, drain, remove and assassinate on real processes under continuous QUORUM writes. {@link DeployedRingTest}
 * covers the other operations.
 */
@Tag("processes")
@Tag("nightly")
@ExtendWith(HostLogs.class)
class DeployedOperationsTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final TestLan lan = new TestLan();
    private final List<TestHost> hosts = new ArrayList<>();

    @AfterEach
    void end() {
        lan.close();
    }

    @Test
    void noAcknowledgedWriteIsLost() throws Exception {
        startFourHostsOfOneToken();
        var first = hosts.get(0);
        var second = hosts.get(1);
        first.startWriting();

        second.operate("move?node=h2-1&token=42");
        awaitUp(4);
        second.operate("drain?node=h2-1");
        second.kill();
        second.start();
        awaitUp(4);

        hosts.get(3).kill();
        awaitUp(3);
        first.operate("remove?node=h4-1");
        awaitForgotten("h4-1", 3);
        first.operate("repair?node=h1-1");

        hosts.get(2).kill();
        awaitUp(2);
        first.operate("assassinate?node=h3-1");
        awaitForgotten("h3-1", 2);

        assertThat(first.tell("pause")).startsWith("paused");
        int written = Files.readAllLines(first.acknowledged()).size();
        assertThat(written).isPositive();
        assertThat(second.tell("verify " + first.acknowledged())).isEqualTo("verified " + written + " of " + written);
        assertThat(first.page("/ring")).contains("\"42\"").doesNotContain("h3-1", "h4-1");
    }

    private void startFourHostsOfOneToken() throws IOException {
        var places = new ArrayList<TestLan.Place>();
        for (int i = 1; i <= 4; i++) {
            places.add(lan.place("h" + i));
        }
        for (int i = 1; i <= 4; i++) {
            var host = TestHost.of(folder, "h" + i, "r1", places.get(i - 1), places, 1);
            hosts.add(host);
            host.option("-Dringsim.host.num-tokens=1");
            host.start();
        }
        awaitUp(4);
    }

    private void awaitForgotten(String node, int count) {
        for (var host : hosts.subList(0, count)) {
            Wait.until(
                    host.name() + " has removed " + node,
                    () -> !host.page("/ring").contains(node));
        }
    }

    private void awaitUp(int count) {
        TestHost.awaitUp(hosts.subList(0, count), count);
    }
}
