package io.ringsim.host;

import static io.ringsim.host.Members.orders;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.ringsim.operation.Operation;
import io.ringsim.operation.StreamRanges;
import io.ringsim.plugin.InstalledPlugin;
import io.ringsim.plugin.PluginOptions;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.SessionRecord;
import io.ringsim.streaming.StreamPolicy;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A host on real threads, whose stream policy works at first and then hangs. */
@Tag("full")
public class HungStreamPolicyTest {
    private static final Semaphore ORDERS = new Semaphore(0);
    private static final Set<Thread> THREADS = ConcurrentHashMap.newKeySet();

    /** Blocks until the test permits an answer. */
    public static final class Gated implements StreamPolicy {
        @Override
        public String name() {
            return "gated";
        }

        @Override
        public void configure(PluginOptions options) {
            options.text("note", "");
        }

        @Override
        public List<SessionRecord.File> order(
                List<SessionRecord.File> files, SessionRecord session, Measurements node) {
            THREADS.add(Thread.currentThread());
            ORDERS.acquireUninterruptibly();
            return files;
        }

        @Override
        public long rate(List<SessionRecord> sessions, Measurements node) {
            THREADS.add(Thread.currentThread());
            return Long.MAX_VALUE;
        }
    }

    private final ClassLoader before = Thread.currentThread().getContextClassLoader();
    private final Logger logger = (Logger) LoggerFactory.getLogger(RingHost.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private ActorSystem<Void> system;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        var services = folder.resolve(InstalledPlugin.SERVICE_FILE);
        Files.createDirectories(services.getParent());
        Files.writeString(services, Gated.class.getName());
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {folder.toUri().toURL()}, before));
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.INFO);
        var config = ConfigFactory.parseString("""
                ringsim.host {
                  name = h, nodes = 3, streaming-socket-timeout = 4s, stream-policy { name = gated, note = hello }
                  keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 3 }, tables = [orders] }
                }
                """)
                .withValue(
                        "ringsim.host.data-directory",
                        ConfigValueFactory.fromAnyRef(folder.resolve("data").toString()));
        system = ActorSystem.create(Behaviors.empty(), "shop", config);
    }

    @AfterEach
    void stop() {
        ORDERS.release(100);
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
        logger.setLevel(null);
        logger.detachAppender(log);
        Thread.currentThread().setContextClassLoader(before);
    }

    private static CompletableFuture<Operation.Outcome> stream(RingHost host, String from) {
        return host.operate(StreamRanges.of(from, "h-3", "shop")).outcome().toCompletableFuture();
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void theSessionsFailWithItsNameWhileTheHostServesAndStops() {
        var host = Ring.get(system).init();
        Ring.get(system).ready().toCompletableFuture().join();
        orders(system).put("alice", "tea").toCompletableFuture().join();
        ORDERS.release();
        assertThat(stream(host, "h-1").join()).isInstanceOf(Operation.Completed.class);

        var hung = List.of(stream(host, "h-1"), stream(host, "h-2"));

        for (var outcome : hung) {
            assertThat(outcome.join().reason())
                    .containsPattern(
                            "stream policy plug-in 'gated' is blocked at HungStreamPolicyTest.java:\\d+ after 2s");
        }
        assertThat(THREADS).singleElement().matches(Thread::isDaemon);
        orders(system).put("bob", "tea").toCompletableFuture().join();
        assertThat(orders(system).get("bob").toCompletableFuture().join()).contains("tea");
        var streams = host.state().toCompletableFuture().join().metrics().streams();
        assertThat(streams.failed()).isGreaterThanOrEqualTo(2);
        assertThat(streams.rateLimits()).hasSize(3).containsEntry(new NodeId("h-1"), 24L << 20);
        host.stop().toCompletableFuture().join();
        assertThat(log.list)
                .map(ILoggingEvent::getFormattedMessage)
                .contains("stream policy: gated {note=hello}")
                .anyMatch(
                        line -> line.matches("h-1: stream session .* with h-3 has started: .* to send, 0 B to receive"))
                .anyMatch(line -> line.matches("h-3: stream session .* with h-1 has completed: .* received, 0 retries"))
                .anyMatch(line -> line.matches("h-2: stream session .* with h-3 has failed: .*'gated' is blocked.*"));
    }
}
