package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.HostSettings;
import io.ringsim.host.Ring;
import io.ringsim.runtime.OtherJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Starts applications whose Artery binds beyond loopback, in a network namespace that no other machine reaches. */
@ExtendWith(HostLogs.class)
class EmbeddedArteryTest {
    private static final String ADDRESS = "192.0.2.1";
    private static final String WILDCARD = "canonical.hostname = \"127.0.0.1\", bind.hostname = \"0.0.0.0\"";

    @Tag("full")
    @Test
    void anEmbeddedHostBeyondLoopbackNeedsTlsOnArteryOrAnOptOut(@TempDir Path folder) throws IOException {
        assumeTrue(ShellScript.HAS_OWN_LOOPBACK, "network namespaces are unavailable");
        TestHosts.createKeyStore(folder, "secret");

        ShellScript.run(folder, "", """
            ip address add %s/32 dev lo
            '%s/bin/java' %s -cp '%s' '%s'
            """.formatted(
                        ADDRESS,
                        OtherJvm.thisJavaHome(),
                        String.join(" ", OtherJvm.QUICK),
                        OtherJvm.classPath(),
                        Applications.class.getName()));

        assertThat(folder.resolve("data")).doesNotExist();
    }

    /** The process in the namespace. It exits with 0 if all assertions pass. */
    static final class Applications {
        private Applications() {}

        static void main() {
            Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
                System.err.println(failure);
                Runtime.getRuntime().halt(1);
            });
            for (var artery : List.of(WILDCARD, "canonical.hostname = \"" + ADDRESS + "\"")) {
                var plain = start(artery, "");
                assertThatThrownBy(Ring.get(plain)::init)
                        .hasMessageContainingAll("transport = tls-tcp", "ringsim.host.internode-tls.required=off");
                assertThatThrownBy(() -> create(plain, "bind-address = \"127.0.0.1\", cql-tls-required = off"))
                        .hasMessageContaining("transport = tls-tcp");
                create(plain, "internode-tls.required = off");
            }
            assertThatThrownBy(() -> start(WILDCARD, "akka.persistence.journal.plugin = ringsim.persistence.journal"))
                    .hasStackTraceContaining("transport = tls-tcp");
            create(start("canonical.hostname = \"" + ADDRESS + "\", bind.hostname = \"127.0.0.1\"", ""), "");
            create(start(WILDCARD + ", transport = tls-tcp", ""), "");
            Runtime.getRuntime().halt(0);
        }

        private static void create(ActorSystem<?> system, String overrides) {
            assertThat(HostSettings.create(system, ConfigFactory.parseString(overrides)))
                    .isNotNull();
        }

        private static ActorSystem<Void> start(String artery, String settings) {
            return ActorSystem.create(
                    Behaviors.empty(), "shop", ConfigFactory.parseString("""
                akka.actor.provider = cluster
                akka.remote.artery { canonical.port = 0, bind.bind-timeout = 60s, %s }
                akka.remote.artery.ssl.config-ssl-engine {
                  key-store = host.p12, key-store-password = secret, key-password = secret
                  trust-store = host.p12, trust-store-password = secret
                }
                %s
                """.formatted(artery, settings)));
        }
    }
}
