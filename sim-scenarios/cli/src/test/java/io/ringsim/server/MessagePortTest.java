package io.ringsim.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.ringsim.streaming.channel.Tls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests connections to a host's Akka remoting port that do not come from another host. */
@ExtendWith(HostLogs.class)
@Tag("full")
class MessagePortTest {
    private static final int TIMEOUT_MILLIS = (int) Wait.LIMIT.toMillis();

    @TempDir
    private Path folder;

    /** Collects Artery's log lines. */
    private static final class Lines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
        private final AtomicInteger count = new AtomicInteger();
        private final Logger artery = (Logger) LoggerFactory.getLogger("akka.remote.artery");

        private Lines() {
            artery.setLevel(Level.WARN);
            artery.setAdditive(false);
            artery.addAppender(this);
            start();
        }

        @Override
        protected void append(ILoggingEvent line) {
            count.incrementAndGet();
        }

        @Override
        public void close() {
            artery.detachAppender(this);
            artery.setAdditive(true);
            artery.setLevel(null);
        }
    }

    @Test
    void foreignConnectionsAreClosedAndLoggedOnceAndHostsKeepRunning() throws IOException {
        int port = TestPorts.reserve();
        try (var lines = new Lines();
                var first = start("h1", port, port)) {
            Wait.until("the first host runs", () -> nodes(first) == 1);

            assertThat(closes(port, frame(Integer.MAX_VALUE))).isTrue();
            assertThat(closes(port, frame(-4))).isTrue();
            assertThat(closes(port, frame(1 << 30))).isTrue();
            assertThat(closes(port, noise())).isTrue();
            Wait.untilAsserted(
                    "one line is logged", () -> assertThat(lines.count).hasValue(1));

            var idle = new ArrayList<Socket>();
            for (int i = 0; i < 200; i++) {
                idle.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            try (var second = start("h2", TestPorts.reserve(), port)) {
                Wait.until("the hosts talk", () -> nodes(first) == 2 && nodes(second) == 2);
            }
            for (var socket : idle) {
                socket.close();
            }
        }
    }

    @Test
    void anOversizedFrameClosesATlsConnectionToo() throws IOException {
        int port = TestPorts.reserve();
        var keys = TestHosts.createKeyStore(folder, "secret");
        var tls = """
                ringsim.host.internode-tls {
                  key-store = "%1$s", trust-store = "%1$s", key-store-password = secret, trust-store-password = secret
                }
                """.formatted(keys);
        var sockets = Tls.ofKeyStores(keys, "secret".toCharArray(), keys, "secret".toCharArray())
                .getSocketFactory();
        try (var lines = new Lines();
                var host = start("h1", port, port, tls)) {
            Wait.until("the host runs", () -> nodes(host) == 1);

            assertThat(closes(sockets.createSocket(InetAddress.getLoopbackAddress(), port), frame(Integer.MAX_VALUE)))
                    .isTrue();
            Wait.untilAsserted(
                    "one line is logged", () -> assertThat(lines.count).hasValue(1));
        }
    }

    /**
     * Returns the start of an Artery connection (magic bytes, stream ID and frame length), followed by arbitrary bytes.
     */
    private static byte[] frame(int length) throws IOException {
        var bytes = new ByteArrayOutputStream();
        bytes.write("AKKA".getBytes(US_ASCII));
        bytes.write(1);
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
            bytes.write(length >> shift);
        }
        bytes.write(noise());
        return bytes.toByteArray();
    }

    private static byte[] noise() {
        var bytes = new byte[100];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    /** Sends the bytes and returns true if the host closes the connection. */
    private static boolean closes(int port, byte[] bytes) throws IOException {
        return closes(new Socket(InetAddress.getLoopbackAddress(), port), bytes);
    }

    private static boolean closes(Socket connection, byte[] bytes) throws IOException {
        try (var socket = connection) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(bytes);
            return socket.getInputStream().read() == -1;
        } catch (SocketException reset) {
            return true;
        }
    }

    private HostProcess start(String name, int port, int seed) throws IOException {
        return start(name, port, seed, "");
    }

    private HostProcess start(String name, int port, int seed, String more) throws IOException {
        var file = folder.resolve(name + ".conf");
        Files.writeString(file, """
                ringsim.host {
                  name = %s, port = %d, seeds = ["127.0.0.1:%d"], data-directory = "%s"
                  auto-bootstrap = off, ring-delay = 100ms, admin.port = 0
                  keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 1 }, tables = [orders] }
                }
                %s
                """.formatted(name, port, seed, folder.resolve(name), more));
        return TestHosts.start(file);
    }

    private static int nodes(HostProcess host) {
        return host.host().state().toCompletableFuture().join().endpoints().size();
    }
}
