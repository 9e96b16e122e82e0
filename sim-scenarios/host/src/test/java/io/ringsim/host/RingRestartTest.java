package io.ringsim.host;

import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.stream.javadsl.Sink;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.disk.HostDirectory;
import io.ringsim.streaming.channel.DataChannelSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An embedded host with real threads, files and ports. */
@Tag("full")
class RingRestartTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void tenRestartsLeaveNoActorThreadOrLockBehind(@TempDir Path directory) throws Exception {
        var others = Thread.getAllStackTraces().keySet();
        var kit = ActorTestKit.create("restarts", ConfigFactory.parseString(Members.SHOP + """
        akka.actor.provider = cluster
        akka.remote.artery { canonical { hostname = 127.0.0.1, port = 0 }, bind.bind-timeout = 60s }
        akka.cluster { seed-node-timeout = 100ms, jmx.enabled = off }
        ringsim.host { initial-hosts = 1, nodes = 2, rack = a }
        ringsim.blocking-io-dispatcher.thread-pool-executor.keep-alive-time = 200ms
        ringsim.statement-dispatcher.thread-pool-executor.keep-alive-time = 200ms
        ringsim.paxos-dispatcher.thread-pool-executor.keep-alive-time = 200ms
        """));
        try {
            var system = kit.system();
            Cluster.get(system).manager().tell(Join.create(system.address()));
            var settings = HostSettings.create(system)
                    .withDirectory(directory)
                    .withChannels(DataChannelSettings.at("127.0.0.1"));
            var orders = Members.orders(system);
            for (int round = 0; round < 10; round++) {
                var host = Ring.get(system).init(settings);
                await(Ring.get(system).ready());
                await(orders.put("key " + round, "tea", QUORUM));
                assertThat(await(orders.scan(QUORUM).runWith(Sink.seq(), system)))
                        .hasSize(round + 1);
                assertThatThrownBy(() -> HostDirectory.acquire(settings.directorySettings()))
                        .hasMessageContaining("locked");
                await(host.stop());
            }

            HostDirectory.acquire(settings.directorySettings()).close();
            kit.createTestProbe().awaitAssert(TIMEOUT, () -> {
                assertThat(Pattern.compile("-> (ring\\S*|flow-\\S*(?i:unfold)\\S*)")
                                .matcher(system.printTree())
                                .results()
                                .map(actor -> actor.group(1)))
                        .as("the actors of the extension")
                        .containsExactlyInAnyOrder(
                                "ringsim-gateway",
                                "ringsim-dead-letters",
                                "ringsim-messaging-gateway.1",
                                "ringsim-ring-states");
                return assertThat(Thread.getAllStackTraces().keySet())
                        .filteredOn(thread -> !others.contains(thread))
                        .extracting(Thread::getName)
                        .noneMatch(name -> name.contains("ringsim"));
            });
        } finally {
            kit.shutdownTestKit();
        }
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
}
