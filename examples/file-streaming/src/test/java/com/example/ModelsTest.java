package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelsTest {
    @Test
    void copiesADirectoryToAnotherJvmAndRetriesACorruptedChunk(@TempDir Path root) throws Exception {
        var source = root.resolve("source");
        var target = root.resolve("target");
        var output = root.resolve("output.txt");
        var weights = new byte[4 << 20];
        new Random(1).nextBytes(weights);
        Files.write(Files.createDirectories(source.resolve("en/large")).resolve("weights.bin"), weights);
        Files.writeString(source.resolve("version.txt"), "7");
        Files.createFile(source.resolve("ready"));

        var config = ConfigFactory.parseString("akka { remote.artery.canonical.port = 0, cluster.seed-nodes = [] }");
        var system = ActorSystem.create(Behaviors.empty(), "models", config.withFallback(ConfigFactory.load()));
        Cluster.get(system).manager().tell(Join.create(system.address()));
        Models.offer(system, source);

        // The second JVM advertises the proxy's port, so everything that it receives passes through the proxy.
        int port = freePort();
        try (var proxy = new CorruptingProxy(port, 1_000_000)) {
            var command = List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "--class-path=" + System.getProperty("java.class.path"),
                    "-Dakka.remote.artery.canonical.port=" + proxy.port(),
                    "-Dakka.remote.artery.bind.port=" + port,
                    "-Dakka.cluster.seed-nodes.0=" + system.address(),
                    Models.class.getName(),
                    "fetch",
                    system.address().toString(),
                    target.toString());
            var builder = new ProcessBuilder(command).redirectErrorStream(true);
            var fetcher = builder.redirectOutput(output.toFile()).start();
            try {
                assertThat(fetcher.waitFor(2, TimeUnit.MINUTES)).isTrue();
            } finally {
                fetcher.destroyForcibly();
            }
        } finally {
            system.terminate();
        }

        assertThat(output).content().contains("'en/large/weights.bin' arrived corrupt", "files: 3, retries: 1");
        assertThat(target.resolve("en/large/weights.bin")).hasBinaryContent(weights);
        assertThat(target.resolve("version.txt")).hasContent("7");
        assertThat(target.resolve("ready")).isEmptyFile();
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
