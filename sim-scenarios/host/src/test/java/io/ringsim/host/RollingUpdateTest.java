package io.ringsim.host;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.host.Members.orders;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import io.ringsim.ring.RingEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A rolling update of real processes without volumes, which are stopped with SIGTERM. The test's own member stores no data. */
@Tag("nightly")
class RollingUpdateTest {
    private static final String SETTINGS = Members.SHOP + """
        akka.actor.provider = cluster
        akka.remote.artery { canonical { hostname = 127.0.0.1, port = 0 }, bind.bind-timeout = 60s }
        akka.cluster { jmx.enabled = off, failure-detector.acceptable-heartbeat-pause = 30s }
        ringsim.host { role = store, initial-hosts = 3, follow-cluster = ephemeral-volumes, ring-delay = 2s }
        ringsim.host { request-timeout = 2m, read-request-timeout = 20s, write-request-timeout = 20s }
        """;

    /** A member that stores data. Its arguments are the seed, the data directory and the name. */
    static final class Store {
        private Store() {}

        public static void main(String[] arguments) {
            var own = Map.of(
                    "akka.cluster.seed-nodes",
                    List.of(arguments[0]),
                    "akka.cluster.roles",
                    List.of("store"),
                    "ringsim.host.data-directory",
                    arguments[1],
                    "ringsim.host.name",
                    arguments[2]);
            var config = ConfigFactory.parseMap(own).withFallback(ConfigFactory.parseString(SETTINGS));
            Ring.get(ActorSystem.create(Behaviors.empty(), "shop", config)).init();
        }
    }

    private final ActorTestKit web = ActorTestKit.create(
            "shop", ConfigFactory.parseString(SETTINGS).withFallback(ConfigFactory.load("application-test")));
    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(Process::destroyForcibly);
        web.shutdownTestKit();
    }

    private void startStore(Path directory, String name) throws IOException {
        var own = directory.resolve("store-" + processes.size());
        processes.add(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Store.class.getName(),
                        web.system().address().toString(),
                        own.toString(),
                        name)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(own.getFileName() + ".log").toFile())
                .start());
    }

    private void write(String prefix) {
        Source.range(1, 20)
                .mapAsync(4, i -> orders(web.system()).put(prefix + " " + i, "tea"))
                .run(web.system())
                .toCompletableFuture()
                .join();
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void everyKeySurvivesARollingStepAndTheEvictionOfTwoOfThreeProcesses(@TempDir Path directory) throws Exception {
        var system = web.system();
        Cluster.get(system).manager().tell(Join.create(system.address()));
        var joined = new Semaphore(0);
        var left = new Semaphore(0);
        Ring.get(system)
                .events()
                .runForeach(
                        event -> {
                            joined.release(event instanceof RingEvent.NodeJoined ? 1 : 0);
                            left.release(event instanceof RingEvent.NodeLeft ? 1 : 0);
                        },
                        system);
        for (int i = 0; i < 3; i++) {
            startStore(directory, "pod" + i);
        }
        joined.acquire(3);

        write("before the rolling step");
        startStore(directory, "pod3");
        joined.acquire();
        processes.get(0).destroy();
        processes.get(0).waitFor();
        left.acquire();

        write("before the eviction");
        processes.get(1).destroy();
        processes.get(2).destroy();
        CompletableFuture.anyOf(processes.get(1).onExit(), processes.get(2).onExit())
                .join();
        write("during the eviction");
        startStore(directory, "pod0"); // the decommissioned name returns at another port
        startStore(directory, "pod4");
        processes.get(1).waitFor();
        processes.get(2).waitFor();
        joined.acquire(2);
        left.acquire(2);

        assertThat(orders(system)
                        .scan(ALL)
                        .runWith(Sink.seq(), system)
                        .toCompletableFuture()
                        .join())
                .hasSize(60);
    }
}
