package io.ringsim.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.EndPoint;
import com.datastax.oss.driver.api.core.ssl.ProgrammaticSslEngineFactory;
import io.ringsim.streaming.channel.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * Stands in for the network of a deployment: loopback addresses for those of containers and machines, and a hosts file
 * for DNS. It also has the operator's copy of {@code examples/deployment}. Works on Linux only.
 */
final class StandInNetwork {
    private final Path folder;
    private final String subnet;

    /** The names of each address. A reverse lookup returns the first. */
    private final Map<String, List<String>> names = new ConcurrentSkipListMap<>();

    StandInNetwork(Path folder) throws IOException {
        int id = TestPorts.reserve(); // unique among concurrent tests
        this.folder = folder;
        this.subnet = "127." + id / 256 + "." + id % 256 + ".";
        Files.createDirectories(directory());
        for (var file : List.of("create-secrets.sh", "host.conf", "host.env", "ringsim", "ringsim.service")) {
            Files.copy(
                    DeploymentFiles.DIRECTORY.resolve(file),
                    directory().resolve(file),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        name(
                "127.0.0.1",
                "localhost",
                Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
    }

    /** Returns the directory in which the commands of the guide run. */
    Path directory() {
        return folder.resolve("deployment");
    }

    Path hostsFile() {
        return folder.resolve("hosts");
    }

    String address(int number) {
        return subnet + number;
    }

    /** Replaces the addresses of the Compose file and those of {@code host.env}, both with 11 to 13. */
    String withStandInAddresses(String text) {
        return text.replace("172.28.0.", subnet).replace("10.0.0.", subnet + "1");
    }

    /** Sets the names of an address. */
    void name(String address, String... given) throws IOException {
        names.put(address, List.of(given));
        var lines = names.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> entry.getKey() + " " + String.join(" ", entry.getValue()))
                .toList();
        Files.move(Files.write(folder.resolve("hosts.new"), lines), hostsFile(), StandardCopyOption.ATOMIC_MOVE);
    }

    StandInMachine machine(String name, String address) throws IOException {
        return new StandInMachine(this, folder.resolve(name), address);
    }

    /** Runs the guide's command that creates the secrets. */
    void createSecrets(String section) throws IOException {
        machine("operator", "127.0.0.1")
                .shell(DeploymentFiles.commands(section, "./create-secrets.sh").get(0));
    }

    SSLContext tls() throws IOException {
        return Tls.ofTrustedPem(directory().resolve("secrets/ca.pem"));
    }

    /** Returns a driver without credentials that verifies each node by its reverse DNS name, as the default one does. */
    CqlSessionBuilder anonymousDriver(String address, int port) throws IOException {
        var context = tls();
        return TestHosts.driver(address, port).withSslEngineFactory(new ProgrammaticSslEngineFactory(context) {
            @Override
            public SSLEngine newSslEngine(EndPoint node) {
                var known = names.getOrDefault(addressOf(node), List.of());
                var engine = context.createSSLEngine(known.isEmpty() ? addressOf(node) : known.get(0), port);
                engine.setUseClientMode(true);
                var parameters = engine.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                engine.setSSLParameters(parameters);
                return engine;
            }
        });
    }

    /** Connects a driver as the user that {@code create-secrets.sh} created. */
    CqlSession connect(String address, int port) throws IOException {
        var users = DeploymentFiles.assignments(Files.readString(directory().resolve("secrets/host/users.properties")));
        return anonymousDriver(address, port)
                .withAuthCredentials("admin", requireNonNull(users.get("admin")))
                .build();
    }

    /** Waits until the driver is connected to exactly these addresses, and writes and reads through each of them. */
    static void assertUses(CqlSession session, List<String> addresses) {
        Wait.until(
                "the driver is connected to " + addresses,
                () -> session.getMetadata().getNodes().values().stream()
                        .filter(node -> node.getOpenConnections() > 0)
                        .map(node -> addressOf(node.getEndPoint()))
                        .sorted()
                        .toList()
                        .equals(addresses));
        for (var node : session.getMetadata().getNodes().values()) {
            var address = addressOf(node.getEndPoint());
            if (addresses.contains(address)) {
                var key = "textAsBlob('" + address + "')";
                var write = SimpleStatement.newInstance(
                                "INSERT INTO shop.orders (key, column1, value) VALUES (" + key + ", 0x01, 0x02)")
                        .setConsistencyLevel(DefaultConsistencyLevel.QUORUM)
                        .setNode(node);
                session.execute(write);
                assertThat(session.execute(write.setQuery("SELECT value FROM shop.orders WHERE key = " + key)))
                        .hasSize(1);
            }
        }
    }

    static String addressOf(EndPoint node) {
        return ((InetSocketAddress) node.resolve()).getAddress().getHostAddress();
    }
}
