package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests hosts that use TLS with the keys and configuration from the deployment guide, and hosts without a trusted key.
 */
@Tag("processes")
@ExtendWith(HostLogs.class)
class TlsGuideTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    /**
     * Starts the third host without TLS and then with an untrusted key, each time until it reports that it cannot join.
     */
    private static final String INTRUDERS = """
        ringsim node --config host3.conf 2> plain.log & echo $! > plain.pid
        until grep -qs "1 of 3 hosts have met" plain.log; do sleep 1; done
        until grep -qs "Rejected traffic on the Artery port" plain.log; do sleep 1; done
        kill -9 "$(cat plain.pid)"; wait "$(cat plain.pid)" || :
        keytool -genkeypair -alias host -keystore foreign.p12 -storetype PKCS12 -storepass:env RINGSIM_KEY_PASSWORD \\
          -dname "CN=foreign" -keyalg EC -groupname secp256r1 -validity 2 -ext san=ip:127.0.0.3
        mv foreign.p12 host3.p12
        printf 'include "host3.conf"\\ninclude "tls.conf"\\n' > foreign.conf
        ringsim node --config foreign.conf 2> foreign.log & echo $! > foreign.pid
        until grep -qs "certificate_required" foreign.log; do sleep 1; done
        ringsim status --live 127.0.0.1:7180
        """;

    /** Halves the CPU time of each of the 16 calls. */
    private static final String QUICK_KEYTOOL =
            "keytool() { command keytool -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC \"$@\"; }\n";

    @Tag("nightly")
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere there is one loopback address, and the guide uses three")
    void hostsWithTrustedKeysFormARingAndOthersAreRejected() throws IOException {
        var guide = Guide.read("docs/guides/deploy.md", "docs/guides/secure.md");

        var output = guide.run(
                folder,
                QUICK_KEYTOOL,
                block -> !block.file().isEmpty()
                        || block.section().equals("Certificates")
                        || block.definesAwaitNodes()
                        || block.text().contains("> token"),
                INTRUDERS);

        assertThat(output.lines().filter(line -> line.startsWith("UN")))
                .as("nodes of the ring")
                .hasSize(4)
                .noneMatch(line -> line.contains("host3"));
        assertThat(folder.resolve("foreign.log")).content().contains("SSLHandshakeException", "certificate_required");
        assertThat(guide.page()).contains("1 of 3 hosts have met", "SSLHandshakeException");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere there is one loopback address, and the guide uses three")
    void hostsWithTheSharedSecretFormARingAndOneWithAnotherSaysWhyItCannotJoin() throws IOException {
        var guide = Guide.read("docs/guides/deploy.md", "docs/guides/secure.md");

        var output = guide.run(
                folder,
                "",
                block -> !block.file().isEmpty()
                        || block.section().equals("Share a secret")
                        || block.definesAwaitNodes()
                        || block.text().contains("> token"),
                """
                sed 's/host3/host4/; s/127.0.0.3/127.0.0.4/' host3.conf > host4.conf
                echo 'ringsim.host.internode-tls.secret-file = token' >> host4.conf
                ringsim node --config host4.conf 2> host4.log & echo $! > host4.pid
                until grep -qs "the peer has a different secret" host4.log; do sleep 1; done
                ringsim status --live 127.0.0.1:7180
                """);

        assertThat(output.lines().filter(line -> line.startsWith("UN"))).hasSize(6);
        assertThat(output).doesNotContain("host4");
        assertThat(guide.page()).contains("the peer has a different secret");
    }
}
