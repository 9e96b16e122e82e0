package io.ringsim.host.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.ringsim.host.HostKeys;
import io.ringsim.host.disk.HostDirectory;
import io.ringsim.host.setting.Tuning;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problem;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.runtime.PrivateFiles;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.NodeRecordFile;
import io.ringsim.storage.commitlog.ReplayPolicy;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.streaming.Throughput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid and invalid host configurations. */
class HostConfigTest {
    @TempDir
    private Path folder;

    private HostConfig read(String text) throws IOException {
        var file = folder.resolve("host.conf");
        Files.writeString(file, text);
        return HostConfig.read(file);
    }

    @Test
    void aHostNeedsANameAndSeedsAndHasCassandrasDefaults() throws IOException {
        var config = read("""
            ringsim.host {
              name = h1
              seeds = ["127.0.0.1:25520"]
              keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 3 }, tables = [orders, items] }
            }
            """);

        assertThat(config.warnings()).isEmpty();
        assertThat(config.settings().nodes().keySet()).hasToString("[h1-1]");
        assertThat(config.settings().joining().tokens()).isEqualTo(16);
        assertThat(config.settings().joining().seed()).isTrue();
        assertThat(config.settings().tuning().operations().ringDelay()).isEqualTo(Duration.ofSeconds(30));
        assertThat(config.settings().tuning().engine().sync()).isEqualTo(SyncMode.batch());
        assertThat(config.settings().ring().schema()).hasSize(2);
        assertThat(config.settings().joining().initialHosts()).isEmpty();
        assertThat(config.akka().getStringList("akka.cluster.seed-nodes")).isEmpty();
    }

    @Test
    void aConfigurationWithoutTheEnvironmentSubstitutesNoVariable() {
        var file = Path.of("host.conf");
        var parsed = ConfigFactory.parseString("""
            ringsim.host { name = h1, seeds = ["127.0.0.1:25520"] }
            search-path = ${?PATH}${?Path}
            """);

        assertThat(HostConfig.of(file, parsed).akka().hasPath("search-path")).isTrue();
        assertThat(HostConfig.withoutEnvironment(file, parsed, ConfigFactory::load)
                        .akka()
                        .hasPath("search-path"))
                .isFalse();
    }

    @Test
    void initialHostsIsManualOrAMajorityOfTheSeeds() throws IOException {
        var text = "ringsim.host { name = h1, seeds = [\"10.0.0.1:1\", \"10.0.0.2:1\"], initial-hosts = %s }";

        assertThat(read(text.formatted("3")).settings().joining().initialHosts())
                .hasValue(3);
        assertThat(read(text.formatted("manual")).settings().joining().initialHosts())
                .hasValue(0);
        assertThatThrownBy(() -> read(text.formatted("1"))).hasMessageContaining("use 2 or more");
        assertThatThrownBy(() -> read(text.formatted("0"))).hasMessageContaining("initial-hosts: '0' is not");
    }

    @Test
    void allErrorsAreReportedAtOnceWithTheirLines() {
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> read("""
                    ringsim.host {
                      name = "not a name"
                      nodes = 0
                      commitlog-sync = sometimes
                      partitioner = Murmur4Partitioner
                    }
                    """))
                .satisfies(bad ->
                        assertThat(bad.problems()).extracting(Problem::line).contains(2, 3, 4, 5))
                .withMessageContaining("seeds: the list is empty")
                .withMessageContaining("host.conf:4:1: commitlog-sync: 'sometimes' is not a valid sync mode")
                .withMessageContaining("use batch, group or periodic");
    }

    @Test
    void theCommitLogCorruptionPolicyIsConfigurable() throws IOException {
        var text =
                "ringsim.host { name = h1, seeds = [\"127.0.0.1:1\"], commitlog-damage = %s, disk-warnings.free = 5GiB"
                        + " }";

        var settings = read(text.formatted("skip")).settings();

        assertThat(settings.tuning().engine().commitLog().onCorruption()).isEqualTo(ReplayPolicy.SKIP);
        assertThat(settings.warnings().freeBytes()).isEqualTo(5L << 30);
        assertThat(read(text.formatted("skip")).render()).contains("\"commitlog-damage\" : \"skip\"");
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> read(text.formatted("ignore")))
                .withMessageContaining("commitlog-damage: 'ignore' is not a valid policy")
                .withMessageContaining("use stop or skip");
    }

    @Test
    void anUnknownKeyOrSectionIsAnErrorWithASuggestion() {
        assertThatThrownBy(() -> read("""
            ringsim.host {
              name = h1
              seeds = ["127.0.0.1:25520"]
              num_tokens = 4
              admin.prot = 80
            }
            ringsim.streamin.window = 1MiB
            """))
                .hasMessageContainingAll(
                        "host.conf:4:1: unknown key ringsim.host.num_tokens",
                        "num-tokens",
                        "host.conf:5:1: unknown key ringsim.host.admin.prot",
                        "port",
                        "unknown key ringsim.streamin");
    }

    @Test
    void includesAreResolvedRelativeToTheFile() throws IOException {
        Files.writeString(folder.resolve("ring.conf"), "ringsim.host.seeds = [\"127.0.0.1:25520\"]\n");
        var relative = Path.of("").toAbsolutePath().relativize(folder.toAbsolutePath());

        read("""
            include "ring.conf"
            ringsim.host { name = h1, listen-address = "10.0.0.1", bind-address = "0.0.0.0" }
            ringsim.host.internode-tls.required = off
            """);
        var config = HostConfig.read(relative.resolve("host.conf"));

        assertThat(config.settings().joining().seed()).isFalse();
        assertThat(config.akka().getString("akka.remote.artery.canonical.hostname"))
                .isEqualTo("10.0.0.1");
        assertThat(config.akka().getString("akka.remote.artery.bind.hostname")).isEqualTo("0.0.0.0");
        assertThat(config.settings().channels().orElseThrow().bind()).isEqualTo("0.0.0.0");
        assertThat(config.settings().channels().orElseThrow().advertised()).isEqualTo("10.0.0.1");
    }

    @Test
    void aHostNamesTheNodesThatItReplaces() throws IOException {
        var text = "ringsim.host { name = h4, seeds = [\"127.0.0.1:1\"], replace { %s = h3-1 }, replace-delay = 5s }";

        var settings = read(text.formatted("h4-1")).settings();

        assertThat(settings.joining().replaced(new NodeId("h4-1"))).contains(new NodeId("h3-1"));
        assertThat(settings.tuning().operations().replaceDelay()).isEqualTo(Duration.ofSeconds(5));
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> read(text.formatted("h4-2")))
                .withMessageContaining("replace: this host has no node h4-2")
                .withMessageContaining("use one of [h4-1]");

        var other = read(text.formatted("h3-1"));

        assertThat(other.settings().joining().replaced()).isEmpty();
        assertThat(other.warnings()).singleElement().asString().contains("ignoring h3-1, a node of another host");
    }

    @Test
    void theTimeoutsOfACoordinatorAreConfigurable() throws IOException {
        var text = "ringsim.host { name = h1, seeds = [\"127.0.0.1:1\"], %s }";

        var changed = read(
                text.formatted("write-request-timeout = 1m, read-request-timeout = 1m, range-request-timeout = 1m"));

        var defaults = Tuning.defaults().requests();
        assertThat(read(text.formatted("")).settings().tuning().requests()).isEqualTo(defaults);
        assertThat(changed.settings().tuning().requests()).isEqualTo(defaults.withTimeout(Duration.ofMinutes(1)));
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> read(text.formatted("read-request-timeout = 0s")))
                .withMessageContaining("read-request-timeout: is not positive");
    }

    private HostConfig withKeys(String keys) throws IOException {
        return read("ringsim.host {\n name = h1, seeds = [\"127.0.0.1:1\"]\n" + keys + "\n}");
    }

    @Test
    void aHostHasTheSettingsOfScenarios() throws IOException {
        var config = withKeys("compaction-throughput = 16MiB, max-hint-window = 1h, max-streaming-retries = 5");

        var tuning = config.settings().tuning();
        assertThat(config.warnings()).isEmpty();
        assertThat(tuning.engine().compaction().throughput()).isEqualTo(16 << 20);
        assertThat(tuning.requests().hints().window()).isEqualTo(Duration.ofHours(1));
        assertThat(tuning.streaming().maxStreamingRetries()).isEqualTo(5);
        assertThat(config.render()).contains("\"max-hint-window\" : \"1h\"", "\"ring-delay\" : \"30s\"");
    }

    @Test
    void aValueMayHaveTheSyntaxOfHoconOrOfScenarios() throws IOException {
        var hocon = withKeys(
                "ring-delay = 90 seconds, compaction-throughput = 0, stream-entire-sstables = off, storage.memtable = 1M");
        var scenario = withKeys(
                "ring-delay = 1m30s, compaction-throughput = unlimited, stream-entire-sstables = false, storage.memtable = 1MiB");

        assertThat(hocon.settings().tuning())
                .isEqualTo(scenario.settings().tuning())
                .isNotEqualTo(withKeys("").settings().tuning());
    }

    @Test
    void theThrottleBetweenDatacentersFollowsTheStreamingThrottleUnlessItIsSet() throws IOException {
        var keys = "stream-throughput-outbound = 100MiB";

        assertThat(withKeys(keys).settings().tuning().streaming().throughput())
                .isEqualTo(Throughput.of(100 << 20, 100 << 20));
        assertThat(withKeys(keys + ", inter-dc-stream-throughput-outbound = 24MiB")
                        .settings()
                        .tuning()
                        .streaming()
                        .throughput())
                .isEqualTo(Throughput.of(100 << 20, 24 << 20));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        max-streaming-retries = 5000               | max-streaming-retries: '5000' is out of range; use a number from 0 to 1000
        ring-delay = -5s                           | ring-delay: '-5s' is not a valid duration; use a value such as
        compaction-throughput = -1                 | compaction-throughput: '-1' is not a valid rate; use a value such as
        ring-delay = [5s]                          | ring-delay: has the wrong type or format; use a value such as 30s
        storage = 5                                | ringsim.host.storage is not a section; use the form
        profile = "4.1", max-streaming-retries = 5 | max-streaming-retries has no effect with profile 4.1
        """)
    void anInvalidSettingIsRejectedWithItsLineAndARemedy(String keys, String error) {
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> withKeys(keys))
                .withMessageContaining("host.conf:3:1: " + error);
    }

    @Test
    void passwordsAreNotPrinted() throws IOException {
        var printed = read("""
            ringsim.host {
              name = h1
              seeds = ["127.0.0.1:25520"]
              internode-tls.key-store-password = "s3cret"
            }
            """).render();

        assertThat(printed)
                .doesNotContain("s3cret")
                .contains("\"key-store-password\" : \"***\"")
                .contains("\"trust-store-password\" : \"\"");
    }

    @Test
    void errorsAndDescriptionsQuoteNoPassword() throws IOException {
        var host = "ringsim.host { name = h1, seeds = [\"127.0.0.1:1\"], cql-tls.key-store-password%s\n}";
        for (var malformed :
                List.of(" s3cret", " = a:s3cret", " = s3cret@b", " = s3cret[1]", " = s3cret{a:b}", "s = s3cret")) {
            assertThatExceptionOfType(BadInputException.class)
                    .isThrownBy(() -> read(host.formatted(malformed)))
                    .withMessageContaining("host.conf:")
                    .withMessageNotContaining("s3cret");
        }
        assertThat(read(host.formatted(" = s3cret")).toString()).doesNotContain("s3cret");
    }

    @Tag("full")
    @Test
    void authenticationWithoutMutualTlsBetweenHostsIsWarnedOf() throws IOException {
        var users = PrivateFiles.write(folder.resolve("users"), "alice=tea\n");
        var keys = "cql-port = 9042, cql-users = " + HostConfig.quoted(users.toString());

        assertThat(withKeys(keys).warnings().toString()).contains("the ports between hosts are open and unencrypted");
        assertThat(withKeys(keys + ", " + secret("only-for-this-test")).warnings())
                .isEmpty();
    }

    private String secret(String text) throws IOException {
        return "internode-tls.secret-file = "
                + HostConfig.quoted(
                        PrivateFiles.write(folder.resolve("secret"), text).toString());
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"listen-address = \"10.0.0.1\"", "bind-address = \"0.0.0.0\"", "bind-address = \"::\""})
    void beyondLoopbackAHostNeedsTlsOrAnOptOut(String address) throws IOException {
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> withKeys(address))
                .withMessageContaining("host.conf:3:1: " + address.substring(0, address.indexOf(' ')))
                .withMessageContaining("is not a loopback address")
                .withMessageContaining("internode-tls.secret-file=")
                .withMessageContaining("internode-tls.required=off");

        var secured = withKeys(address + ", " + secret("only-for-this-test\n"));
        var waived = withKeys(address + ", internode-tls.required = off");

        assertThat(secured.akka().getString(HostKeys.TRANSPORT)).isEqualTo("tls-tcp");
        assertThat(secured.internodeTls()).isPresent();
        assertThat(secured.render()).doesNotContain("only-for-this-test");
        assertThat(waived.internodeTls()).isEmpty();
        assertThat(waived.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "s3cret", "# a comment about the secret\ns3cret-of-this-test", "s3cret-of-this-test\nshort"})
    void aWeakSecretIsOneErrorThatDoesNotQuoteIt(String text) {
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> withKeys("bind-address = \"0.0.0.0\", " + secret(text)))
                .withMessageContaining("expected a secret of at least 16 characters")
                .withMessageNotContaining("loopback")
                .withMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"#################", "-=-=-=-=-=-=-=-=-=\nonly-for-this-test"})
    void aSeparatorLineIsNoSecret(String text) {
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> withKeys(secret(text)))
                .withMessageContaining("fewer than 5 different characters");
    }

    @ParameterizedTest
    @ValueSource(strings = {"transport = tls-tcp", "ssl.config-ssl-engine.require-mutual-authentication = off"})
    void akkasOwnTlsSettingsAreRejected(String key) {
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(
                        () -> read("ringsim.host { name = h1, seeds = [\"127.0.0.1:1\"] }\nakka.remote.artery." + key))
                .withMessageContaining("set ringsim.host.internode-tls");
    }

    @Test
    void incompleteTlsSettingsAreRejected() {
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> read("""
                    ringsim.host { name = h1, seeds = ["127.0.0.1:25520"], internode-tls.key-store = "h1.p12" }
                    """))
                .withMessageContaining("internode-tls: has a key-store, but no trust-store");
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> read("""
                    ringsim.host {
                      name = h1, seeds = ["127.0.0.1:25520"]
                      internode-tls { key-store = "h1.p12", certificates = "h1.pem" }
                    }
                    """))
                .withMessageContaining("specify PEM files or key stores, not both");
    }

    @Test
    void aUsersFileWithoutUsersOrPasswordsIsRejected() throws IOException {
        var users = folder.resolve("users");
        var text =
                "ringsim.host { name = h1, seeds = [\"127.0.0.1:1\"], cql-port = 9042, cql-users = \"" + users + "\" }";

        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> read(text))
                .withMessageContaining("users: cannot be read");
        PrivateFiles.write(users, "# nobody yet\n");
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> read(text))
                .withMessageContaining("users: has no users");
        PrivateFiles.write(users, "alice = first \\\n  second\nbob\nalice=third\ncarol=\\u12\ndan=$6$salt$hash\n");
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> read(text))
                .withMessageContaining("users:3:1: the line has no password")
                .withMessageContaining("users:6:1: the password hash of dan is not a bcrypt hash")
                .withMessageContaining("users:4:1: user alice is listed twice")
                .withMessageContaining("users:5:1: \\u must be followed by four hexadecimal digits")
                .satisfies(bad -> assertThat(bad).message().doesNotContain("third"));
        PrivateFiles.write(users, "alice=tea\n");
        assertThat(read(text).settings().clients().orElseThrow().toString())
                .contains("alice")
                .doesNotContain("tea");
    }

    @Test
    void aSyntaxErrorNamesItsLine() {
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> read("ringsim.host {\n  name = \n}}\n"))
                .withMessageContaining("host.conf:");
    }

    @Test
    void aKeyWithoutItsValueNamesItsLine() {
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> read("ringsim.host {\n  nodes =\n  keyspaces.shop { tables = [orders] }\n}\n"))
                .withMessageContaining("host.conf:3:1: Cannot concatenate");
    }

    @Test
    void aDirectoryBelongsToOneRing() throws IOException {
        var text = "ringsim.host { name = h1, seeds = [\"127.0.0.1:1\"], cluster-name = %s, data-directory = \"%s\" }";
        var mine = read(text.formatted("Mine", folder.resolve("data"))).settings();
        var yours = read(text.formatted("Yours", folder.resolve("data"))).settings();

        HostDirectory.acquire(mine.directorySettings()).close();

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> HostDirectory.acquire(yours.directorySettings()))
                .withMessageContaining("belongs to the ring [Mine, Murmur3Partitioner]");
        try (var taken = HostDirectory.acquire(mine.directorySettings())) {
            assertThatExceptionOfType(IOException.class)
                    .isThrownBy(() -> HostDirectory.acquire(mine.directorySettings()))
                    .withMessageContaining("is already locked by this process");
            assertThat(taken).isNotNull();
        }
    }

    @Test
    void aDirectoryRefusesAConfigurationThatMovesOrOmitsOneOfItsMembers() throws IOException {
        var text = "ringsim.host { name = h1, nodes = 2, rack = r1, seeds = [\"127.0.0.1:1\"], data-directory = \""
                + folder.resolve("data") + "\" }\nringsim.host.";
        var settings = read(text + "rack = r1").settings();
        HostDirectory.acquire(settings.directorySettings()).close();
        var member =
                new Endpoint(new NodeId("h1-2"), settings.location(), 1, 0, Status.NORMAL, List.of(), List.of(), "", 0);
        new NodeRecordFile(
                        RealDisk.at(settings.directory().resolve("h1-2")),
                        settings.ring().partitioner())
                .write(NodeRecord.NEW.with(NodeRecord.Stage.COMPLETED).withPeers(List.of(member)));

        HostDirectory.check(settings.directorySettings());
        for (var change : List.of("rack = r2", "datacenter = other", "nodes = 1", "name = h2")) {
            var changed = read(text + change).settings();
            assertThatExceptionOfType(IOException.class)
                    .as(change)
                    .isThrownBy(() -> HostDirectory.acquire(changed.directorySettings()))
                    .withMessageContainingAll("h1-2", "Restore the previous");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listen-address = \"::1\"",
                "listen-address = \"[2001:db8::1]\"",
                "listen-address = \"fe80::1%eth0\"",
                "seeds = [\"[::1]:25520\"]",
                "seeds = [\"2001:db8::1:25520\"]"
            })
    void theErrorForAnIpv6AddressSaysThatOnlyIpv4IsSupported(String setting) {
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> read("ringsim.host { name = h1, seeds = [\"127.0.0.1:25520\"], " + setting + " }"))
                .withMessageContainingAll(setting.split(" ", -1)[0], "only IPv4 is supported");
    }
}
