package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.config.HostConfig;
import io.ringsim.runtime.PrivateFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for a host that other machines can reach. */
class ExposureTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String EXPOSED = "bind-address = \"0.0.0.0\", internode-tls.required = off\n";
    private static final String ARTERY = """
        akka.actor.provider = cluster
        akka.remote.artery { canonical { hostname = "127.0.0.1", port = 0 }, bind.bind-timeout = 60s }
        ringsim.host { name = a, initial-hosts = 1, keyspaces.shop.replication.replication_factor = 1 }
        """;
    private static final String EXPOSED_ARTERY = ARTERY + """
        akka.remote.artery.bind.hostname = "0.0.0.0"
        ringsim.host.internode-tls.required = off
        """;

    @TempDir
    private Path folder;

    private final List<ActorTestKit> kits = new ArrayList<>();

    @AfterEach
    void stopMembers() {
        kits.forEach(ActorTestKit::shutdownTestKit);
        kits.clear();
    }

    @Test
    void aCqlPortBeyondLoopbackNeedsALoginOrAnOptOut() throws IOException {
        var open = EXPOSED + "cql-port = 9042\n";
        var users = PrivateFiles.write(folder.resolve("users"), "alice=tea\n");

        assertThatThrownBy(() -> deployed(open))
                .hasMessageContainingAll("host.conf:4:1: cql-port", "0.0.0.0", "cql-users", "cql-login-required=off");
        assertThat(allowsAnonymous(deployed(open + "cql-tls-required = off, cql-users = " + quoted(users))))
                .isFalse();
        assertThat(allowsAnonymous(deployed(open + "cql-login-required = off"))).isTrue();
        assertThat(allowsAnonymous(deployed("cql-port = 9042"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::", "10.0.0.1"})
    void aLoginBeyondLoopbackNeedsTlsOrItsOwnOptOut(String address) throws IOException {
        var users = PrivateFiles.write(folder.resolve("users"), "alice=tea\n");
        var login = "cql-port = 9042, cql-users = " + quoted(users) + "\n";
        var exposed = login + "bind-address = \"" + address + "\", internode-tls.required = off\n";

        assertThatThrownBy(() -> deployed(exposed + "cql-login-required = off, admin.tls-required = off"))
                .hasMessageContainingAll(address, "cql-tls.certificates", "cql-tls-required=off");
        assertThat(allowsAnonymous(deployed(exposed + "cql-tls-required = off")))
                .isFalse();
        assertThat(allowsAnonymous(deployed(login))).isFalse();
        assertThatThrownBy(() -> deployed(EXPOSED + "cql-port = 9042, cql-tls-required = off"))
                .hasMessageContaining("cql-login-required=off");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::", "10.0.0.1"})
    void anAdminTokenBeyondLoopbackNeedsTlsOrItsOwnOptOut(String address) throws IOException {
        var exposed = "admin.address = \"" + address + "\"\n";
        var token = "admin.token-file = token\n";

        assertThatThrownBy(() -> deployed(exposed + token + "cql-tls-required = off, internode-tls.required = off"))
                .hasMessageContainingAll(address, "admin.tls.certificates", "admin.tls-required=off");
        assertThat(deployed(exposed + token + "admin.tls-required = off")
                        .admin()
                        .tokenFile())
                .isPresent();
        assertThat(deployed(EXPOSED + token).admin().tokenFile()).isPresent();
        assertThat(deployed(exposed).admin().tokenFile()).isEmpty();
    }

    @Test
    void anOptOutIsOnOrOff() {
        assertThatThrownBy(() -> deployed("cql-port = 9042, cql-tls-required = never, admin.tls-required = never"))
                .hasMessageContainingAll("cql-tls-required: has the wrong", "admin.tls-required: has the wrong");
    }

    @Tag("full")
    @Test
    void anEmbeddedStreamPortOrLoginBeyondLoopbackNeedsTlsOrItsOptOut() throws IOException {
        var system = start("ringsim.host.bind-address = \"0.0.0.0\"").system();
        var secret = quoted(PrivateFiles.write(folder.resolve("secret"), "alice=only-for-this-test"));
        var login = "cql-port = 9042, cql-users = " + secret;
        Function<String, HostSettings> create = keys -> HostSettings.create(system, ConfigFactory.parseString(keys));

        assertThatThrownBy(() -> create.apply("stream-port = 25521")).hasMessageContaining("0.0.0.0 is not a loopback");
        assertThat(create.apply("internode-tls.secret-file = " + secret)
                        .channels()
                        .orElseThrow()
                        .tls())
                .isPresent();
        assertThat(create.apply("stream-port = 25521, internode-tls.required = off")
                        .channels())
                .isPresent();
        assertThat(create.apply("internode-tls.required = off").channels()).isEmpty();
        assertThatThrownBy(() -> create.apply(login)).hasMessageContaining("cql-tls-required=off");
        assertThat(create.apply(login + ", cql-tls-required = off").clients()).isPresent();
    }

    @Test
    void aUsersFileWithoutUsersOpensNoPort() throws IOException {
        var users = PrivateFiles.write(folder.resolve("users"), "# nobody yet\n");

        assertThatThrownBy(() -> deployed(EXPOSED + "cql-port = 9042, cql-users = " + quoted(users)))
                .hasMessageContaining(users.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"data-directory = %s", "commitlog-directory = %s", "more-data-directories = [%s]"})
    void aNewHostBeyondLoopbackRefusesARelativeDirectory(String key) throws IOException {
        var absolute = "data-directory = " + quoted(folder.resolve("first")) + "\n";
        var relative = absolute + key.formatted(quoted(relative("other")));

        assertThatThrownBy(deployed(EXPOSED + relative)::checkDirectories)
                .hasMessageContainingAll(key.split(" ", -1)[0], folder.resolve("other") + " holds no data of a ring");
        deployed(EXPOSED + absolute).checkDirectories();
        deployed(relative).checkDirectories();
        assertThat(folder.resolve("other")).doesNotExist();
    }

    @Tag("full")
    @Test
    void anEmbeddedCqlPortBeyondLoopbackNeedsALogin() {
        var member = start("ringsim.host { in-memory = on, bind-address = \"0.0.0.0\", cql-port = 9042 }");

        assertThatThrownBy(Ring.get(member.system())::init).hasMessageContainingAll("cql-port", "cql-users");
    }

    @Tag("full")
    @Test
    void anEmbeddedHostBeyondLoopbackKeepsARelativeDirectoryOnlyIfItHoldsRingData() throws Exception {
        var directory = "ringsim.host.data-directory = " + quoted(relative("data"));

        assertThatThrownBy(() -> awaitReady(EXPOSED_ARTERY + directory))
                .hasMessageContaining(folder.resolve("data") + " holds no data of a ring");
        assertThat(folder).isEmptyDirectory();
        stopMembers();
        await(Members.orders(awaitReady(ARTERY + directory).system()).put("alice", "tea"));
        stopMembers();

        var member = awaitReady(EXPOSED_ARTERY + directory);
        assertThat(await(Members.orders(member.system()).get("alice"))).contains("tea");
    }

    @Tag("full")
    @Test
    void aHostInMemoryNeedsNoAbsoluteDirectory() throws Exception {
        var member = awaitReady(EXPOSED_ARTERY + "ringsim.host.in-memory = on");

        assertThat(Ring.get(member.system()).notReadyReason()).isEmpty();
    }

    @Tag("full")
    @Test
    void aSoleSeedBeyondLoopbackWithTooFewNodesFoundsNoRingAlone() throws Exception {
        int port;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        var member = start(EXPOSED_ARTERY + """
            akka.remote.artery.canonical.port = %1$d
            akka.cluster.seed-nodes = ["akka://shop@127.0.0.1:%1$d"]
            ringsim.host { in-memory = on, initial-hosts = all-seeds, keyspaces.shop.replication.replication_factor = 3 }
            """.formatted(port));
        var ring = Ring.get(member.system());
        var host = ring.init();

        member.createTestProbe()
                .awaitAssert(
                        TIMEOUT,
                        () -> assertThat(ring.notReadyReason().orElseThrow())
                                .contains("1 of 2 hosts have met", "foundRing()"));
        await(host.foundRing().result());
    }

    private HostConfig deployed(String keys) throws IOException {
        var text = "ringsim.host {\n name = h1, seeds = [\"127.0.0.1:1\"]\n" + keys + "\n}";
        return HostConfig.read(Files.writeString(folder.resolve("host.conf"), text));
    }

    private static boolean allowsAnonymous(HostConfig config) {
        return config.settings().clients().orElseThrow().admission().allowsAnonymous();
    }

    private Path relative(String name) {
        return Path.of("").toAbsolutePath().relativize(folder.resolve(name));
    }

    private static String quoted(Path path) {
        return HostConfig.quoted(path.toString());
    }

    private ActorTestKit start(String settings) {
        var config = ConfigFactory.parseString(Members.SHOP + settings);
        var kit = ActorTestKit.create("shop", config.withFallback(ConfigFactory.load("application-test")));
        kits.add(kit);
        return kit;
    }

    private ActorTestKit awaitReady(String settings) throws Exception {
        var kit = start(settings);
        Cluster.get(kit.system()).manager().tell(Join.create(kit.system().address()));
        Ring.get(kit.system()).init();
        await(Ring.get(kit.system()).ready());
        return kit;
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
}
