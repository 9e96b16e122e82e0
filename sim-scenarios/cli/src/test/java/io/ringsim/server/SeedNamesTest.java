package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.ringsim.host.HostedNode;
import io.ringsim.host.config.HostConfig;
import io.ringsim.operation.Operation;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how real hosts find each other before there is a ring. */
class SeedNamesTest {
    @TempDir
    private Path folder;

    private final int firstPort = freePort();
    private final int secondPort = freePort();

    SeedNamesTest() throws IOException {}

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    @Test
    void seedsByNameReachHostsByNumberAndViceVersaAndInitFoundsTheirRing() throws IOException {
        try (var one = start("h1", "127.0.0.1", firstPort);
                var two = start("h2", "localhost", secondPort)) {
            var first = new RingHostFacade(one.system());
            var second = new RingHostFacade(two.system());
            TestHost.await("the hosts have met", () -> reason(second).contains("have met: h1, h2"));

            assertThat(second.init().join()).isInstanceOf(Operation.Completed.class);

            TestHost.await(
                    "both nodes serve",
                    () -> first.state().nodes().stream().allMatch(HostedNode::isSettled)
                            && second.state().nodes().stream().allMatch(HostedNode::isSettled));
            assertThat(first.state().endpoints()).hasSize(2);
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
            akka.cluster {
              seed-node-timeout = 500ms
              gossip-interval = 200ms, leader-actions-interval = 200ms, periodic-tasks-initial-delay = 100ms
            }
            """.formatted(name, address, port, folder.resolve(name), firstPort, secondPort);
        return HostProcess.start(HostConfig.of(Path.of(name + ".conf"), ConfigFactory.parseString(text)));
    }
}
