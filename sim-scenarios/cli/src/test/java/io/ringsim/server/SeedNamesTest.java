package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.host.HostedNode;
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
            var first = new RingHostFacade(one.system());
            var second = new RingHostFacade(two.system());
            Wait.until("the hosts have met", () -> reason(second).contains("have met: h1, h2"));

            assertThat(second.init().join()).isInstanceOf(Operation.Completed.class);

            Wait.until(
                    "both nodes serve",
                    () -> first.state().nodes().stream().allMatch(HostedNode::isSettled)
                            && second.state().nodes().stream().allMatch(HostedNode::isSettled));
            Wait.until(
                    "the first host knows both nodes",
                    () -> first.state().endpoints().size() == 2);
            assertThat(first.init().join()).isInstanceOf(Operation.Refused.class);
        }
    }

    private static String reason(RingHostFacade host) {
        return host.state().nodes().get(0).problem().orElse("");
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
