package io.ringsim.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.cql.ddl.PasswordHashes;
import io.ringsim.runtime.PrivateFiles;
import io.ringsim.server.HostLogs;
import io.ringsim.server.TestHosts;
import io.ringsim.server.TestPorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that secure a host or a sweep, and that reach a host whose admin port has TLS. */
@ExtendWith(HostLogs.class)
class SecuredHostTest {
    private static final String PASSWORD = "only-for-this-test";

    @TempDir
    private Path folder;

    @Test
    void hashPasswordPrintsAHashOfTheLineThatItReads() {
        var hashed = CommandResult.piped("green tea\n", "hash-password");

        assertThat(PasswordHashes.matches(hashed.out().strip(), "green tea")).isTrue();
        assertThat(CommandResult.piped("\n", "hash-password").exitCode()).isEqualTo(2);
    }

    @Test
    void aSweepAndAWorkerRefuseToStartWithAWeakSecret() throws IOException {
        var weak = PrivateFiles.write(folder.resolve("secret"), "s3cret").toString();
        var out = folder.toString();

        var worker = CommandResult.with("node", "--worker", "127.0.0.1:1", "--secret-file", weak);
        var sweep = CommandResult.with(
                "run", "bootstrap", "--seeds", "1..2", "--out", out, "--listen", "127.0.0.1:1", "--secret-file", weak);

        assertThat(List.of(worker, sweep)).allSatisfy(result -> {
            assertThat(result.err()).contains("need a shared secret").doesNotContain("s3cret");
            assertThat(result.exitCode()).isEqualTo(2);
        });
    }

    @Tag("full")
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there are no POSIX permissions")
    void aHostClosesItsDirectoryAndServesItsAdminPortOnlyOverTls() throws Exception {
        var trusted = createKeyStore().toString();
        var token = PrivateFiles.write(folder.resolve("token"), "0123456789abcdef");
        var data = Files.createDirectory(folder.resolve("data"));
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
        var config = Files.writeString(folder.resolve("h1.conf"), """
                ringsim.host {
                  name = h1, port = %1$d, seeds = ["127.0.0.1:%1$d"], data-directory = "%2$s/data"
                  admin { port = 0, token-file = "%2$s/token" }
                  admin.tls { key-store = "%2$s/host.p12", key-store-password = "%3$s" }
                }
                """.formatted(TestPorts.reserve(), folder, PASSWORD));

        try (var host = TestHosts.start(config)) {
            TestHosts.awaitReady(host);
            var live = "127.0.0.1:" + host.admin().getPort();
            var flush = CommandResult.with(
                    "admin",
                    "flush",
                    "--node",
                    "none",
                    "--live",
                    live,
                    "--trust",
                    trusted,
                    "--token-file",
                    token.toString());

            assertThat(flush.exitCode()).as(flush.err()).isEqualTo(1);
            assertThat(flush.err()).contains("none");
            assertThat(CommandResult.with("info", "--live", "https://" + live, "--trust", trusted)
                            .exitCode())
                    .isZero();
            assertThat(CommandResult.with("info", "--live", live).err()).contains("use --trust if it has admin.tls");
            assertThat(CommandResult.with("info", "--live", "https://" + live).err())
                    .contains("that --trust covers");
            assertThat(Files.getPosixFilePermissions(data)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
    }

    /** Creates {@code host.p12} with a self-signed certificate, and returns that certificate as a PEM file. */
    private Path createKeyStore() throws IOException, GeneralSecurityException {
        var store = TestHosts.createKeyStore(folder, PASSWORD);
        var certificate =
                KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()).getCertificate("host");
        return Files.writeString(
                folder.resolve("host.pem"),
                "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
                        + "\n-----END CERTIFICATE-----\n",
                StandardCharsets.US_ASCII);
    }
}
