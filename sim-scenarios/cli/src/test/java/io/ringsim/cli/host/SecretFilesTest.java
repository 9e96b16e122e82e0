package io.ringsim.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.server.TestHosts;
import io.ringsim.server.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the modes that commands accept for files with secrets. Configuration files and certificates are world-readable here. */
@Tag("full")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "there are no POSIX permissions")
class SecretFilesTest {
    private static final String PUBLIC = "rw-r--r--";

    @TempDir
    private static Path folder;

    @BeforeAll
    static void writeFiles() throws Exception {
        var file = TestHosts.createKeyStore(folder, "secret");
        var store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        chmod(Files.copy(file, folder.resolve("trust.p12")), PUBLIC);
        writePem("host.pem", "CERTIFICATE", store.getCertificate("host").getEncoded());
        writePem(
                "host.key",
                "PRIVATE KEY",
                store.getKey("host", "secret".toCharArray()).getEncoded());
        write("secret", "admin=only-for-this-test\n");
        Files.createSymbolicLink(folder.resolve("link"), folder.resolve("secret"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        secret   | admin.token-file = "DIR/secret"
        link     | admin.token-file = "DIR/link"
        secret   | cql-users = "DIR/secret"
        secret   | internode-tls.secret-file = "DIR/secret"
        host.key | internode-tls { certificates = "DIR/host.pem", key = "DIR/host.key", trusted = "DIR/host.pem" }
        host.key | cql-tls { certificates = "DIR/host.pem", key = "DIR/host.key" }
        host.key | admin.tls { certificates = "DIR/host.pem", key = "DIR/host.key" }
        host.p12 | cql-tls { key-store = "DIR/host.p12", key-store-password = secret, \
        trust-store = "DIR/trust.p12", trust-store-password = secret }
        """)
    void aHostRefusesAWorldReadableSecretButNotAGroupReadableOne(String secret, String keys) throws IOException {
        var config = write("host.conf", """
            ringsim.host { name = h1, seeds = ["127.0.0.1:25520"], data-directory = "DIR/data", %s }
            """.formatted(keys).replace("DIR", folder.toString()));

        assertRefuses(secret, "node --check --config " + config);
        assertRefuses(secret, "node --config " + config);
        for (var mode : List.of("r--r-----", "rw-------")) {
            chmod(folder.resolve(secret), mode);
            var result = CommandResult.with("node", "--check", "--config", config.toString());
            assertThat(result.exitCode()).as(result.err()).isZero();
        }
    }

    @Test
    void theTokensModeIsReportedTogetherWithOtherErrors() throws IOException {
        var config = write("host.conf", """
            ringsim.host { name = h1, seeds = ["127.0.0.1:25520"], nodes = many, admin.token-file = "%s" }
            """.formatted(folder.resolve("secret")));
        chmod(folder.resolve("secret"), "rw-r--r--");

        assertThat(CommandResult.with("node", "--check", "--config", config.toString())
                        .err())
                .contains("nodes", "chmod o-rwx");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up --port 0 --directory DIR/data --users",
                "up --port 0 --directory DIR/data --token-file",
                "admin drain --live ADDRESS --token-file",
                "node --worker ADDRESS --secret-file",
                "run bootstrap --seeds 1..2 --out DIR/out --listen ADDRESS --secret-file"
            })
    void everyOtherCommandRefusesAWorldReadableSecret(String command) throws IOException {
        var address = "127.0.0.1:" + TestPorts.reserve();

        assertRefuses(
                "secret", (command + " DIR/secret").replace("ADDRESS", address).replace("DIR", folder.toString()));
    }

    @Test
    void theSimpleAuthenticatorRefusesWorldReadablePasswordsButNotPermissions() throws IOException {
        write("passwd.properties", "bob=tea\n");
        write("access.properties", "shop=bob\n");
        var config = write("storage-conf.xml", """
            <Storage>
              <ClusterName>Old</ClusterName>
              <Authenticator>org.apache.cassandra.auth.SimpleAuthenticator</Authenticator>
              <Keyspaces><Keyspace Name="shop">
                <ColumnFamily Name="orders"/>
                <ReplicaPlacementStrategy>org.apache.cassandra.locator.RackUnawareStrategy</ReplicaPlacementStrategy>
                <ReplicationFactor>1</ReplicationFactor>
                <EndPointSnitch>org.apache.cassandra.locator.EndPointSnitch</EndPointSnitch>
              </Keyspace></Keyspaces>
              <Partitioner>org.apache.cassandra.dht.RandomPartitioner</Partitioner>
              <CommitLogDirectory>%1$s/data/log</CommitLogDirectory>
              <DataFileDirectories><DataFileDirectory>%1$s/data/tables</DataFileDirectory></DataFileDirectories>
              <Seeds><Seed>127.0.0.1</Seed></Seeds>
              <ListenAddress>127.0.0.1</ListenAddress>
              <CommitLogSync>batch</CommitLogSync>
              <CommitLogSyncBatchWindowInMS>1</CommitLogSyncBatchWindowInMS>
            </Storage>
            """.formatted(folder));

        assertRefuses("passwd.properties", "node --check --storage-conf " + config);
        chmod(folder.resolve("passwd.properties"), "rw-r-----");
        var result = CommandResult.with("node", "--check", "--storage-conf", config.toString());
        assertThat(result.exitCode()).as(result.err()).isZero();
    }

    private static void assertRefuses(String secret, String command) throws IOException {
        var file = chmod(folder.resolve(secret), PUBLIC);

        var result = CommandResult.with(command.split(" ", -1));

        assertThat(result.err()).contains("run chmod o-rwx " + file).doesNotContain("only-for-this-test");
        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(folder.resolve("data")).doesNotExist();
    }

    private static void writePem(String name, String title, byte[] content) throws IOException {
        var base64 = Base64.getMimeEncoder().encodeToString(content);
        write(name, "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(title, base64));
    }

    private static Path write(String name, String text) throws IOException {
        return chmod(Files.writeString(folder.resolve(name), text), PUBLIC);
    }

    private static Path chmod(Path file, String mode) throws IOException {
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }
}
