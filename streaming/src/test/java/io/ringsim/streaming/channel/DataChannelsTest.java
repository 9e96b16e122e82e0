package io.ringsim.streaming.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.Bytes;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.streaming.channel.DataChannels.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Authentication, encryption and shutdown of data channels. */
class DataChannelsTest {
    private static final char[] PASSWORD = "changeit".toCharArray();
    private static final DataChannelSettings PLAIN = DataChannelSettings.at("localhost");

    @TempDir
    private static Path directory;

    private static String send(DataChannels from, DataChannels to, String text) throws IOException {
        var arrived = new CompletableFuture<InboundChannel>();
        var landing = to.expect(arrived::complete);
        try (var opening = from.newConnector()) {
            var out = opening.connect(landing.address(), landing.key());
            var in = arrived.join();
            out.write(ByteBuffer.wrap(Bytes.utf8(text).toArray()));
            var read = in.read(text.length());
            var received = new byte[read.remaining()];
            read.get(received);
            out.close();
            assertThat(in.read(1).hasRemaining()).isFalse();
            in.close();
            return Bytes.wrap(received).toUtf8();
        }
    }

    /** Returns a key pair with a self-signed certificate. The tests share it, because keytool starts a JVM. */
    private static Path keyStore(String name) throws Exception {
        return keyStore(name, "-1d");
    }

    /** Returns a key pair whose certificate is valid for 90 days from the start date, in the notation of keytool. */
    private static Path keyStore(String name, String startDate) throws Exception {
        var path = directory.resolve(name + ".p12");
        if (Files.exists(path)) {
            return path;
        }
        var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        var command = List.of(
                keytool,
                "-J-XX:TieredStopAtLevel=1",
                "-genkeypair",
                "-alias",
                "host",
                "-keyalg",
                "EC",
                "-dname",
                "CN=localhost",
                "-ext",
                "san=dns:localhost",
                "-startdate",
                startDate,
                "-keystore",
                path.toString(),
                "-storepass",
                new String(PASSWORD),
                "-storetype",
                "PKCS12");
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return path;
    }

    private static Path pem(Path store, boolean key) throws Exception {
        var keys = KeyStore.getInstance(store.toFile(), PASSWORD);
        var content = key
                ? keys.getKey("host", PASSWORD).getEncoded()
                : keys.getCertificate("host").getEncoded();
        var title = key ? "PRIVATE KEY" : "CERTIFICATE";
        var text = "-----BEGIN " + title + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END "
                + title + "-----\n";
        return Files.writeString(Path.of(store + (key ? ".key" : ".pem")), text);
    }

    private static SSLContext trusting(Path own, Path other) throws Exception {
        return Tls.ofPem(pem(own, false), pem(own, true), pem(other, false));
    }

    @Test
    void closingFreesThePortImmediatelyAndAbortsHandshakes() throws IOException {
        var settings = plainWithTimeout(Duration.ofHours(1));
        try (var sender = DataChannels.open(PLAIN)) {
            for (int i = 0; i < 20; i++) {
                var channels = DataChannels.open(settings);
                settings = settings.withPort(channels.port());
                try (var silent = new Socket(InetAddress.getLoopbackAddress(), channels.port())) {
                    assertThat(send(sender, channels, "hello")).isEqualTo("hello");

                    channels.close();

                    silent.setSoTimeout(60_000);
                    assertThat(silent.getInputStream().read()).isNegative();
                }
            }
        }
    }

    @Test
    void bytesArriveInTheOrderInWhichTheyWereSent() throws IOException {
        try (var here = DataChannels.open(PLAIN);
                var there = DataChannels.open(PLAIN)) {
            assertThat(send(here, there, "content")).isEqualTo("content");
        }
    }

    @Test
    void aKeyOpensOnlyOneChannel() throws IOException {
        try (var here = DataChannels.open(PLAIN);
                var there = DataChannels.open(PLAIN)) {
            var landing = there.expect(lane -> {});
            try (var first = here.newConnector();
                    var second = here.newConnector();
                    var guess = here.newConnector()) {
                first.connect(landing.address(), landing.key());
                assertThatThrownBy(() -> second.connect(landing.address(), landing.key()))
                        .hasMessageContaining("no longer expects this transfer");
                assertThatThrownBy(() -> guess.connect(landing.address(), Bytes.wrap(new byte[16])))
                        .hasMessageContaining("no longer expects this transfer");
            }
        }
    }

    @Test
    void aCancelledKeyIsRejected() throws IOException {
        try (var here = DataChannels.open(PLAIN);
                var there = DataChannels.open(PLAIN)) {
            var landing = there.expect(lane -> {});
            landing.close();
            try (var late = here.newConnector();
                    var own = there.newConnector()) {
                assertThatThrownBy(() -> late.connect(landing.address(), landing.key()))
                        .isInstanceOf(IOException.class);
                assertThatThrownBy(() -> own.connect(landing.address(), landing.key()))
                        .hasMessageContaining("no longer");
            }
        }
    }

    @Test
    void theErrorNamesAnUnreachableHost() throws IOException {
        Address gone;
        try (var there = DataChannels.open(PLAIN)) {
            gone = there.address();
        }
        try (var here = DataChannels.open(PLAIN);
                var opening = here.newConnector()) {
            assertThatThrownBy(() -> opening.connect(gone, Bytes.wrap(new byte[16])))
                    .hasMessageContaining(gone.toString());
        }
    }

    @Test
    void garbageClosesOnlyItsOwnConnection() throws IOException {
        try (var here = DataChannels.open(PLAIN);
                var there = DataChannels.open(plainWithTimeout(Duration.ofMinutes(1)))) {
            var random = Randomness.of(5);
            for (int i = 0; i < 200; i++) {
                var garbage = new byte[24 + random.nextInt(40)];
                random.nextBytes(garbage);
                var address = new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), there.address().port());
                try (var socket = new Socket()) {
                    socket.connect(address);
                    socket.getOutputStream().write(garbage);
                    assertThat(closes(socket)).as("case %d", i).isTrue();
                }
            }
            assertThat(send(here, there, "content")).isEqualTo("content");
        }
    }

    /** Returns true if the peer closes the connection, either normally or with a reset. */
    private static boolean closes(Socket socket) {
        try {
            return socket.getInputStream().read() != 1;
        } catch (IOException reset) {
            return true;
        }
    }

    @Tag("full")
    @Test
    void hostsThatTrustEachOtherEncrypt() throws Exception {
        var one = keyStore("one");
        var two = keyStore("two");
        try (var here = DataChannels.open(PLAIN.withTls(trusting(one, two)));
                var there = DataChannels.open(PLAIN.withTls(trusting(two, one)))) {
            assertThat(send(here, there, "secret")).isEqualTo("secret");
            assertThat(send(there, here, "secret")).isEqualTo("secret");
        }
    }

    @Tag("full")
    @Test
    void aReadOfASlowSenderReturnsBeforeItsBufferIsFull() throws Exception {
        for (boolean hasTls : List.of(false, true)) {
            try (var here = hasTls ? withSecret("a secret that is long enough for TLS") : DataChannels.open(PLAIN);
                    var there = hasTls ? withSecret("a secret that is long enough for TLS") : DataChannels.open(PLAIN);
                    var opening = here.newConnector()) {
                var arrived = new CompletableFuture<InboundChannel>();
                var landing = there.expect(arrived::complete);
                var out = opening.connect(landing.address(), landing.key());
                try (var in = arrived.get(1, TimeUnit.MINUTES)) {
                    var read = new FutureTask<>(() -> in.read(1 << 20).remaining());
                    Thread.ofPlatform().daemon().start(read);
                    for (int sent = 0; sent < 600 && !read.isDone(); sent++) {
                        out.write(ByteBuffer.allocate(1));
                        Thread.sleep(50);
                    }

                    assertThat(read.get(1, TimeUnit.SECONDS)).isPositive();
                }
            }
        }
    }

    /** A TLS receiver must not fail if the sender closes the connection before all content is read. */
    @Test
    void theReceiverSeesEndOfStreamWithAndWithoutTls() throws Exception {
        var key = keyStore("one");
        for (var settings : List.of(PLAIN, PLAIN.withTls(trusting(key, key)))) {
            try (var here = DataChannels.open(settings);
                    var there = DataChannels.open(settings)) {
                var arrived = new CompletableFuture<InboundChannel>();
                var landing = there.expect(arrived::complete);
                try (var opening = here.newConnector()) {
                    opening.connect(landing.address(), landing.key()).write(ByteBuffer.allocate(7));
                }
                try (var in = arrived.get(1, TimeUnit.MINUTES)) {
                    assertThat(in.read(7).remaining()).isEqualTo(7);
                    assertThat(in.read(1).remaining()).isZero();
                    assertThat(in.read(1).remaining()).isZero();
                }
            }
        }
    }

    @Tag("full")
    @Test
    void aHostWithoutATrustedCertificateIsRejected() throws Exception {
        var one = keyStore("one");
        var two = keyStore("two");
        var stranger = keyStore("stranger");
        try (var there = DataChannels.open(PLAIN.withTls(trusting(two, one)));
                var unknown = DataChannels.open(PLAIN.withTls(trusting(stranger, two)));
                var plain = DataChannels.open(plainWithTimeout(Duration.ofMinutes(1)))) {
            for (var from : List.of(unknown, plain)) {
                var arrived = new CompletableFuture<InboundChannel>();
                var landing = there.expect(arrived::complete);
                try (var opening = from.newConnector()) {
                    assertThatThrownBy(() -> opening.connect(landing.address(), landing.key()))
                            .isInstanceOf(IOException.class);
                }
                assertThat(arrived).isNotDone();
            }
        }
    }

    private static DataChannels withSecret(String text) throws IOException {
        return DataChannels.open(PLAIN.withTls(new SharedSecret(text).context()));
    }

    @Tag("full")
    @Test
    void onlyAHostWithTheSharedSecretCanStreamEvenWithTheOneTimeKey() throws Exception {
        var secret = "the-secret-of-the-ring";
        try (var there = withSecret(secret);
                var member = withSecret(secret + "\n");
                var other = withSecret("the-secret-of-another-ring");
                var trustsTheRing = withSecret("the-secret-of-another-ring\n" + secret);
                var plain = DataChannels.open(PLAIN)) {
            assertThat(send(member, there, "rows")).isEqualTo("rows");
            for (var stranger : List.of(other, trustsTheRing, plain)) {
                var arrived = new CompletableFuture<InboundChannel>();
                var landing = there.expect(arrived::complete);
                try (var opening = stranger.newConnector()) {
                    assertThatThrownBy(() -> opening.connect(landing.address(), landing.key()))
                            .isInstanceOf(IOException.class);
                }
                assertThat(arrived).isNotDone();
            }
            assertThatThrownBy(() -> send(member, trustsTheRing, "rows")).hasMessageContaining("different secret");
        }
    }

    @Tag("full")
    @Test
    void hostsThatAreOneStepApartInReplacingTheSecretCanStream() throws Exception {
        var old = "the-old-secret-of-the-ring";
        var next = "the-new-secret-of-the-ring";
        var steps = List.of(old, old + "\n" + next, next + "\r\n" + old, next);
        for (int step = 1; step < steps.size(); step++) {
            try (var behind = withSecret(steps.get(step - 1));
                    var ahead = withSecret(steps.get(step))) {
                assertThat(send(behind, ahead, "rows")).isEqualTo("rows");
                assertThat(send(ahead, behind, "rows")).isEqualTo("rows");
            }
        }
    }

    @Test
    void onePemFileMayHoldTheKeyAndTheCertificates() throws Exception {
        var store = keyStore("one");
        var key = Files.readString(pem(store, true));
        var certificate = Files.readString(pem(store, false));
        for (var text : List.of(key + certificate, certificate + key)) {
            var both = Files.writeString(directory.resolve("both.pem"), text);

            assertThat(Tls.ofPem(both, both, both)).isNotNull();
            assertThat(Tls.expiryOfPem(both)).isEqualTo(Tls.expiryOfKeyStore(store, PASSWORD));
        }
    }

    @Test
    void theErrorNamesAnInvalidKeyFile() throws Exception {
        var store = keyStore("one");
        var wrong = Files.writeString(directory.resolve("wrong.pem"), "no key\n");
        assertThatThrownBy(() -> Tls.ofPem(pem(store, false), wrong, pem(store, false)))
                .hasMessageContaining("wrong.pem");
        assertThatThrownBy(() -> Tls.ofPem(wrong, pem(store, true), pem(store, false)))
                .hasMessageContaining("wrong.pem");
        assertThatThrownBy(() -> Tls.ofKeyStores(store, "other".toCharArray(), store, PASSWORD))
                .hasMessageContaining("one.p12");
        assertThat(Tls.ofKeyStores(store, PASSWORD, store, PASSWORD)).isNotNull();
    }

    /** A sending thread that stayed blocked in the kernel would leak its file and connection. */
    @Test
    void abortingAConnectionUnblocksASenderWhosePeerIsStalled() throws Exception {
        long bytes = 64L << 20; // more than the kernel's socket buffers can hold
        var disk = RealDisk.at(directory);
        try (var empty = disk.create("file")) {
            empty.write(ByteBuffer.allocate(1), bytes - 1);
        }
        try (var here = DataChannels.open(PLAIN);
                var there = DataChannels.open(PLAIN);
                var file = disk.openRead("file")) {
            var arrived = new CompletableFuture<InboundChannel>();
            var landing = there.expect(arrived::complete);
            var opening = here.newConnector();
            var out = opening.connect(landing.address(), landing.key());
            var sent = new CompletableFuture<IOException>();
            var sender = new Thread(() -> {
                try {
                    out.write(file, 0, bytes);
                    sent.completeExceptionally(new AssertionError("nobody took it"));
                } catch (IOException cut) {
                    sent.complete(cut);
                }
            });
            sender.setDaemon(true);
            sender.start();
            var in = arrived.get(1, TimeUnit.MINUTES);
            assertThat(in.read(1).remaining()).isEqualTo(1); // the sender has started writing

            opening.close();

            assertThat(sent.get(1, TimeUnit.MINUTES)).isInstanceOf(IOException.class);
            in.close();
        }
    }

    @Tag("full")
    @Test
    void anExpiredCertificateIsRejectedWithItsFile() throws Exception {
        var store = keyStore("expired", "2020/01/01");
        var certificate = pem(store, false);
        var key = pem(store, true);

        assertThatThrownBy(() -> Tls.ofPem(certificate, key, certificate))
                .hasMessageContainingAll(certificate.toString(), "the certificate has expired");
        assertThatThrownBy(() -> Tls.ofPem(certificate, key)).hasMessageContaining("the certificate has expired");
        assertThatThrownBy(() -> Tls.ofKeyStore(store, PASSWORD))
                .hasMessageContainingAll(store.toString(), "the certificate has expired");
        assertThatThrownBy(() -> Tls.ofKeyStores(store, PASSWORD, store, PASSWORD))
                .hasMessageContaining("the certificate has expired");
    }

    private static DataChannelSettings plainWithTimeout(Duration handshakeTimeout) {
        return new DataChannelSettings(
                PLAIN.bind(), 0, PLAIN.advertised(), 0, PLAIN.tls(), handshakeTimeout, PLAIN.maxHandshakes());
    }
}
