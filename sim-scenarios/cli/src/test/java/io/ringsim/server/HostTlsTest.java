package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.ringsim.host.config.HostConfig;
import io.ringsim.runtime.PrivateFiles;
import io.ringsim.streaming.channel.Tls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests which peers running hosts accept, and the renewal of their keys. */
@ExtendWith(HostLogs.class)
@Tag("full")
class HostTlsTest {
    private static final String PASSWORD = "only-for-this-test";
    private static final String SECRET = "the-secret-of-the-ring";

    @TempDir
    private Path folder;

    private final int seed = TestPorts.reserve();
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Queue<String> log = new ConcurrentLinkedQueue<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            log.add(event.getFormattedMessage());
        }
    };

    @BeforeEach
    void collectTheLog() {
        appender.start();
        root.addAppender(appender);
    }

    @AfterEach
    void detach() {
        root.detachAppender(appender);
    }

    @Test
    void onlyAHostWithThePresentSecretJoins() throws IOException {
        var next = "the-new-secret-of-the-ring";
        try (var first = start("h1", seed, secret("h1", SECRET))) {
            awaitAlone(first);
            // This stranger accepts the ring's certificate, so it is the ring that must reject it.
            try (var stranger = start("h2", TestPorts.reserve(), secret("h2", next + "\n" + SECRET))) {
                awaitLog("failed the TLS handshake (the peer has a different secret");
                assertThat(nodes(first)).isEqualTo(1);
                assertThat(nodes(stranger)).isZero();

                secret("h1", next);

                Wait.until("the second host has joined", () -> nodes(first) == 2 && nodes(stranger) == 2);
            }
        }
    }

    @Test
    void aHostWithoutTlsDoesNotJoin() throws IOException {
        try (var first = start("h1", seed, secret("h1", SECRET))) {
            awaitAlone(first);
            try (var stranger = start("h2", TestPorts.reserve(), "")) {
                awaitLog("failed the TLS handshake");

                assertThat(nodes(first)).isEqualTo(1);
                assertThat(nodes(stranger)).isZero();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void allPortsRenewTheirKeysAndTrustAndOutliveBrokenOrWorldReadableFiles(boolean isPem) throws Exception {
        var old = new Keys(folder.resolve("old"));
        var next = new Keys(folder.resolve("next"));
        var live = Files.createDirectory(folder.resolve("live"));
        var files = isPem ? List.of("host.pem", "host.key", "trusted.pem") : List.of("host.p12", "trusted.p12");
        for (var file : files) {
            old.copy(file, live);
        }
        var section = (isPem
                        ? "{ certificates = \"DIR/host.pem\", key = \"DIR/host.key\", trusted = \"DIR/trusted.pem\" }"
                        : "{ key-store = \"DIR/host.p12\", trust-store = \"DIR/trusted.p12\", key-store-password = "
                                + PASSWORD + ", trust-store-password = " + PASSWORD + " }")
                .replace("DIR", live.toString().replace('\\', '/'));
        int stream = TestPorts.reserve();
        int cql = TestPorts.reserve();
        var keys = "stream-port = %d, cql-port = %d, internode-tls %3$s, cql-tls %3$s, admin.tls %3$s"
                .formatted(stream, cql, section);

        try (var host = start("h1", seed, keys)) {
            TestHosts.awaitReady(host);
            var ports = List.of(seed, stream, cql, host.admin().getPort());
            var oldClient = old.client(old, next);
            assertServe(ports, oldClient, old);

            for (var file : files) {
                var whole = Files.readAllBytes(next.directory.resolve(file));
                Files.write(live.resolve(file), Arrays.copyOf(whole, whole.length / 2));
                log.clear();
                assertServe(ports, old.client(old), old);
                assertThat(log)
                        .filteredOn(line -> line.contains("keeping the previous keys"))
                        .hasSize(3)
                        .allMatch(line -> line.contains(file));
                Files.delete(live.resolve(file));
                assertServe(ports, old.client(old), old);
                old.copy(file, live);
            }
            if (isPem) {
                next.copy("host.pem", live);
                assertServe(ports, old.client(old), old);
                awaitLog("the key does not belong to the first certificate");
            }

            for (var file : files) {
                next.copy(file, live);
            }
            var key = live.resolve(isPem ? "host.key" : "host.p12");
            if (key.toFile().setReadable(true, /* ownerOnly= */ false) && !OS.WINDOWS.isCurrentOs()) {
                assertServe(ports, old.client(old), old);
                awaitLog("run chmod o-rwx " + key);
                PrivateFiles.restrict(key);
            }
            assertServe(ports, next.client(next), next);
            assertThat(certificateBeforeRejection(oldClient)).isEqualTo(next.certificate);
            var expiry = ((X509Certificate) next.certificate).getNotAfter().toInstant();
            assertThat(HostConfig.read(folder.resolve("h1.conf")).certificateExpiries())
                    .containsOnlyKeys("internode-tls", "cql-tls", "admin.tls")
                    .allSatisfy((name, time) -> assertThat(time).isEqualTo(expiry));
            for (int port : ports.subList(1, ports.size())) {
                // The old client trusts the new certificate, and has sessions that it could resume.
                assertThatThrownBy(() -> certificateAt(port, oldClient))
                        .as("port %d", port)
                        .isInstanceOf(IOException.class);
            }
        }
    }

    private void assertServe(List<Integer> ports, SSLContext client, Keys expected) throws IOException {
        for (int port : ports) {
            assertThat(certificateAt(port, client)).as("port %d", port).isEqualTo(expected.certificate);
        }
    }

    /**
     * Returns the certificate of a server. Except with Artery, the client uses TLS 1.2, whose handshake fails if the
     * server rejects the client. In TLS 1.3, the rejection follows the handshake.
     */
    private Certificate certificateAt(int port, SSLContext client) throws IOException {
        try (var socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout((int) Wait.LIMIT.toMillis());
            socket.setEnabledProtocols(new String[] {port == seed ? "TLSv1.3" : "TLSv1.2"});
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    /** Returns the certificate that Artery shows to a client that it rejects. Retries if the rejection overtakes the client's last write. */
    private Certificate certificateBeforeRejection(SSLContext client) {
        var shown = new ArrayList<Certificate>();
        Wait.untilAsserted("the client completes its handshake", () -> shown.add(certificateAt(seed, client)));
        return shown.get(0);
    }

    /** A self-signed certificate that also serves as the trusted one, as key stores and as PEM files. */
    private static final class Keys {
        private final Path directory;
        private final Certificate certificate;

        Keys(Path directory) throws IOException, GeneralSecurityException {
            this.directory = Files.createDirectory(directory);
            var file = TestHosts.createKeyStore(directory, PASSWORD);
            var store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
            this.certificate = store.getCertificate("host");
            Files.copy(file, directory.resolve("trusted.p12"));
            pem("host.pem", "CERTIFICATE", certificate.getEncoded());
            pem("trusted.pem", "CERTIFICATE", certificate.getEncoded());
            pem(
                    "host.key",
                    "PRIVATE KEY",
                    store.getKey("host", PASSWORD.toCharArray()).getEncoded());
        }

        private void pem(String file, String title, byte[] content) throws IOException {
            Files.writeString(
                    directory.resolve(file),
                    "-----BEGIN " + title + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END "
                            + title + "-----\n");
        }

        void copy(String file, Path target) throws IOException {
            PrivateFiles.restrict(Files.write(target.resolve(file), Files.readAllBytes(directory.resolve(file))));
        }

        SSLContext client(Keys... trusted) throws IOException {
            var all = new StringBuilder();
            for (var keys : trusted) {
                all.append(Files.readString(keys.directory.resolve("host.pem")));
            }
            return Tls.ofPem(
                    directory.resolve("host.pem"),
                    directory.resolve("host.key"),
                    Files.writeString(directory.resolve("client.pem"), all));
        }
    }

    /** Readiness follows the metadata log, and gossip can lag behind it. */
    private static void awaitAlone(HostProcess host) {
        TestHosts.awaitReady(host);
        Wait.until("gossip has the host's node", () -> nodes(host) == 1);
    }

    private void awaitLog(String text) {
        Wait.until("a host logs " + text, () -> log.stream().anyMatch(line -> line.contains(text)));
    }

    private String secret(String host, String text) throws IOException {
        return "internode-tls.secret-file = "
                + HostConfig.quoted(PrivateFiles.write(folder.resolve(host + ".secret"), text)
                        .toString());
    }

    private HostProcess start(String name, int port, String keys) throws IOException {
        return TestHosts.start(Files.writeString(folder.resolve(name + ".conf"), """
                ringsim.host {
                  name = %s, port = %d, seeds = ["127.0.0.1:%d"], data-directory = %s, admin.port = 0
                  auto-bootstrap = off, ring-delay = 100ms
                  %s
                }
                """.formatted(
                        name, port, seed, HostConfig.quoted(folder.resolve(name).toString()), keys)));
    }

    private static int nodes(HostProcess host) {
        return host.host().state().toCompletableFuture().join().endpoints().size();
    }
}
