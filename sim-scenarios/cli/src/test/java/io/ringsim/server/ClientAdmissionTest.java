package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.DispatcherSelector;
import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.ringsim.cql.server.CqlAccessSettings;
import io.ringsim.host.HostSettings;
import io.ringsim.host.RingHost;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.input.Problems;
import io.ringsim.runtime.PrivateFiles;
import io.ringsim.streaming.channel.Tls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests clients of a host that requires authentication. */
@ExtendWith(HostLogs.class)
@Tag("full")
class ClientAdmissionTest {
    private static final String PASSWORD = "only-for-this-test";

    @TempDir
    private Path folder;

    private CqlSessionBuilder client(int port, String user, String password) {
        return TestHosts.driver("127.0.0.1", port).withAuthCredentials(user, password);
    }

    @Test
    void usersAreLimitedToTheirPermissionsOverTls() throws IOException {
        int port = TestPorts.reserve();
        var store = TestHosts.createKeyStore(folder, PASSWORD);
        var host = settings(port, store);
        var ports = new ClientPorts("127.0.0.1", port, admission(host));
        var kit = TestHosts.kit("shop");
        try {
            var ring = kit.spawn(RingHost.create(host.with(ports).withoutChannels()), DispatcherSelector.blocking());
            Wait.until("clients are served", () -> isOpen(port));
            var tls = Tls.ofKeyStores(store, PASSWORD.toCharArray(), store, PASSWORD.toCharArray());

            assertThatThrownBy(() -> client(port, "alice", "tea").build().close())
                    .isInstanceOf(AllNodesFailedException.class);
            assertThatThrownBy(() -> client(port, "alice", "coffee")
                            .withSslContext(tls)
                            .build()
                            .close())
                    .hasMessageContaining("Provided username alice and/or password are incorrect");
            try (var alice = client(port, "alice", "tea").withSslContext(tls).build();
                    var bob = client(port, "bob", "rum").withSslContext(tls).build()) {
                alice.execute("CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy',"
                        + " 'replication_factor': 1}");
                alice.execute("CREATE TABLE shop.teas (name text PRIMARY KEY, price int)");
                var insert = "INSERT INTO shop.teas (name, price) VALUES ('oolong', 7)";
                alice.execute(alice.prepare(insert).bind());

                assertThat(bob.execute("SELECT price FROM shop.teas").one().getInt(0))
                        .isEqualTo(7);
                for (var refused : new String[] {
                    insert,
                    "BEGIN BATCH " + insert + " APPLY BATCH",
                    "USE mine",
                    "TRUNCATE shop.teas",
                    "DROP TABLE shop.teas",
                    "DROP KEYSPACE shop"
                }) {
                    assertThatThrownBy(() -> bob.execute(refused))
                            .isInstanceOf(UnauthorizedException.class)
                            .hasMessageContaining("User bob may not");
                }
                assertThatThrownBy(() -> bob.prepare(insert)).isInstanceOf(UnauthorizedException.class);
            }
            kit.stop(ring, Wait.LIMIT);
        } finally {
            kit.shutdownTestKit();
        }
    }

    /**
     * Returns the admission settings from the host configuration, with users and permissions from Cassandra 0.6's
     * property files.
     */
    private CqlAccessSettings admission(HostSettings host) throws IOException {
        PrivateFiles.write(
                folder.resolve("passwd.properties"),
                "alice=7239ea2b5dc943f61f3c0a0276c20974\nbob=6845b7dc0f2f049ef0bd30a83292a969\n");
        Files.writeString(folder.resolve("access.properties"), "shop=alice\nshop.<ro>=bob\n");
        var system = new Properties();
        system.setProperty("passwd.mode", "MD5");
        var problems = new Problems();
        var users = new SimpleAuthenticator(folder.resolve("storage-conf.xml"), system, problems).read();
        problems.throwIfAny();
        return users.withTls(host.clients().orElseThrow().admission().tls());
    }

    private HostSettings settings(int port, Path store) throws IOException {
        var file = Files.writeString(
                folder.resolve("host.conf"), """
                    ringsim.host {
                      name = n, seeds = ["127.0.0.1:25520"], data-directory = "%s", cql-port = %d
                      write-request-timeout = 25s, read-request-timeout = 25s, range-request-timeout = 25s
                      cql-tls { key-store = "%s", key-store-password = "%s" }
                    }
                    """.formatted(folder.resolve("data"), port, store, PASSWORD));
        return HostConfig.read(file).settings();
    }

    private static boolean isOpen(int port) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException closed) {
            return false;
        }
    }
}
