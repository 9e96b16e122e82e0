package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.disk.HostDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(HostLogs.class)
@Tag("full")
class HostProcessTest {
    @TempDir
    private Path folder;

    /**
     * Reproduces an occasional hang of Akka remoting over TLS: {@code leave} had completed, but the process did not
     * exit.
     */
    @Test
    void aHostTerminatesAfterItsNodesEvenIfTheActorSystemHangs() throws Exception {
        var file = Files.writeString(
                folder.resolve("alone.conf"), """
                ringsim.host {
                  name = alone, port = %1$d, seeds = ["127.0.0.1:%1$d"], data-directory = "%2$s", admin.port = 0
                }
                """.formatted(TestPorts.reserve(), folder.resolve("alone")));
        var release = new CompletableFuture<Void>();
        var host = TestHosts.start(file);
        host.system().systemActorOf(stopsOnlyAfter(release), "connections", Props.empty());

        host.stop();

        assertThat(host.awaitTermination()).isEqualTo(HostProcess.TerminationReason.STOPPED);
        assertThat(host.system().getWhenTerminated().toCompletableFuture()).isNotDone();
        takeDirectory(HostConfig.read(file)).close();

        release.complete(null);
        host.system().getWhenTerminated().toCompletableFuture().get(Wait.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private static Behavior<Void> stopsOnlyAfter(CompletableFuture<Void> release) {
        return Behaviors.receive(Void.class)
                .onSignal(PostStop.class, stop -> {
                    release.join();
                    return Behaviors.same();
                })
                .build();
    }

    private static HostDirectory takeDirectory(HostConfig config) throws IOException {
        return HostDirectory.acquire(config.settings().directorySettings());
    }
}
