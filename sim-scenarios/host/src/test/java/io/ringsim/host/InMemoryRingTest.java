package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An embedded host with real threads, and without files. */
@Tag("full")
class InMemoryRingTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static ActorTestKit start(Path directory, String settings) {
        return ActorTestKit.create(
                "memory",
                ConfigFactory.parseString(Members.SHOP + "ringsim.host.in-memory = on\n" + settings)
                        .withValue("ringsim.host.data-directory", ConfigValueFactory.fromAnyRef(directory.toString()))
                        .withFallback(ConfigFactory.load("application-test")));
    }

    @Test
    void theDataSurvivesARestartOfTheHostAndNoFileIsWritten(@TempDir Path directory) throws Exception {
        var kit = start(directory, "ringsim.host.nodes = 3");
        try {
            var ring = Ring.get(kit.system());
            var host = ring.init();
            await(ring.ready());
            await(Members.orders(kit.system()).put("alice", "tea"));

            await(host.stop());
            ring.init();
            await(ring.ready());

            assertThat(await(Members.orders(kit.system()).get("alice"))).contains("tea");
        } finally {
            kit.shutdownTestKit();
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aMemberIsNotReadyWhileItsCqlPortIsTaken(@TempDir Path directory) throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var kit = start(
                    directory,
                    "ringsim.host.keyspaces.shop.replication.replication_factor = 1, ringsim.host.cql-port = "
                            + taken.getLocalPort());
            try {
                var ring = Ring.get(kit.system());
                ring.init();

                kit.createTestProbe()
                        .awaitAssert(
                                TIMEOUT,
                                () -> assertThat(ring.notReadyReason().orElseThrow())
                                        .contains("clients cannot reach it"));
            } finally {
                kit.shutdownTestKit();
            }
        }
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
}
