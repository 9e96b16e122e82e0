package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.host.HostedNode;
import io.ringsim.host.RingHost;
import io.ringsim.operation.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests how real hosts find each other before there is a ring. */
@ExtendWith(HostLogs.class)
class SeedNamesTest {
    @TempDir
    private Path folder;

    private final int firstPort = TestPorts.reserve();
    private final int secondPort = TestPorts.reserve();

    @Test
    void seedsByNameReachHostsByNumberAndViceVersaAndInitFoundsTheirRing() throws IOException {
        try (var one = start("h1", "127.0.0.1", firstPort);
                var two = start("h2", "localhost", secondPort)) {
            var first = one.host();
            var second = two.host();
            Wait.until("the hosts have met", () -> reason(second).contains("have met: h1, h2"));

            assertThat(second.foundRing().outcome().toCompletableFuture().join())
                    .isInstanceOf(Operation.Completed.class);

            Wait.until(
                    "both nodes serve",
                    () -> state(first).nodes().stream().allMatch(HostedNode::isSettled)
                            && state(second).nodes().stream().allMatch(HostedNode::isSettled));
            Wait.until(
                    "the first host knows both nodes",
                    () -> state(first).endpoints().size() == 2);
            assertThat(first.foundRing().outcome().toCompletableFuture().join()).isInstanceOf(Operation.Refused.class);
        }
    }

    private static RingHost.State state(RingHost host) {
        return host.state().toCompletableFuture().join();
    }

    private static String reason(RingHost host) {
        return state(host).nodes().get(0).problem().orElse("");
    }

    private HostProcess start(String name, String address, int port) throws IOException {
        var text = """
            ringsim.host {
              name = %s, listen-address = "%s", port = %d, data-directory = "%s", admin.port = 0
              seeds = ["localhost:%d", "127.0.0.1:%d"], initial-hosts = manual
            }
            """.formatted(name, address, port, folder.resolve(name), firstPort, secondPort);
        return TestHosts.start(Files.writeString(folder.resolve(name + ".conf"), text));
    }
}
