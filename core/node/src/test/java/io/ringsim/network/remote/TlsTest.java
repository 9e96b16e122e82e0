package io.ringsim.network.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.network.Inbox;
import io.ringsim.network.Letter;
import io.ringsim.ring.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class TlsTest {
    private static final String PASSWORD = "only-for-this-test";

    @Test
    void hostsTalkOverTlsByConfigurationAlone(@TempDir Path folder) throws IOException, InterruptedException {
        var a = new NodeId("a");
        var b = new NodeId("b");
        var settings = tls(keyStore(folder));

        try (var first = ArteryHost.start(settings);
                var second = ArteryHost.start(settings)) {
            Hosts hosts = node -> Optional.of(node.equals(a) ? first.address() : second.address());
            var reported = new LinkedBlockingQueue<String>();
            HostNetwork.create(second.system(), hosts, HostNetworkSettings.defaults())
                    .attach(b, Letter.RADIO, Inbox.ofDatagrams((from, letter) -> reported.add(letter.text())));
            var network = HostNetwork.create(first.system(), hosts, HostNetworkSettings.defaults());

            network.send(a, b, Letter.RADIO, Letter.of("in secret"));
            var text = reported.poll(20, TimeUnit.SECONDS);
            if (text == null) { // the first handshake can exceed the timeout, and a datagram can be lost
                network.send(a, b, Letter.RADIO, Letter.of("in secret"));
                text = reported.poll(40, TimeUnit.SECONDS);
            }

            assertThat(text).isEqualTo("in secret");
            // With TLS, an ActorSystem sometimes terminates only when its peer does (Akka 2.6.21)
            first.system().terminate();
        }
    }

    private static Path keyStore(Path folder) throws IOException, InterruptedException {
        var store = folder.resolve("host.p12");
        var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        var made = new ProcessBuilder(
                        keytool,
                        "-J-XX:TieredStopAtLevel=1",
                        "-genkeypair",
                        "-alias",
                        "host",
                        "-keyalg",
                        "RSA",
                        "-keysize",
                        "2048",
                        "-dname",
                        "CN=127.0.0.1",
                        "-validity",
                        "2",
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        store.toString(),
                        "-storepass",
                        PASSWORD)
                .redirectErrorStream(true)
                .start();
        var output = made.inputReader().lines().toList();
        assertThat(made.waitFor()).as("%s", output).isZero();
        return store;
    }

    private static String tls(Path store) {
        return "akka.remote.artery { transport = tls-tcp, ssl.config-ssl-engine { key-store = \"" + store
                + "\", trust-store = \"" + store + "\", key-password = " + PASSWORD + ", key-store-password = "
                + PASSWORD + ", trust-store-password = " + PASSWORD + ", protocol = \"TLSv1.3\","
                + " enabled-algorithms = [TLS_AES_256_GCM_SHA384] } }";
    }
}
