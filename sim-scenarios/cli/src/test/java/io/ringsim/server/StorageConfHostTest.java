package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.ConfigFactory;
import io.ringsim.coordinator.HintSettings;
import io.ringsim.coordinator.ReadRepair;
import io.ringsim.cql.server.CqlAccessSettings;
import io.ringsim.cql.server.Permissions;
import io.ringsim.data.ComparatorType;
import io.ringsim.data.CompositeType;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problem;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.PrivateFiles;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.storage.table.MemtableLimits;
import io.ringsim.storage.table.ResourceLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that each element of {@code storage-conf.xml} has the same effect on a host as on a Cassandra 0.6 node. The
 * checks follow the order of the file.
 */
class StorageConfHostTest {
    private static final String FILE = """
        <Storage>
          <ClusterName>Old Ring</ClusterName>
          <AutoBootstrap>true</AutoBootstrap>
          <HintedHandoffEnabled>true</HintedHandoffEnabled>
          <Keyspaces>
            <Keyspace Name="Keyspace1">
              <ColumnFamily Name="Standard2" CompareWith="UTF8Type" KeysCached="10%" RowsCached="7"/>
              <ColumnFamily Name="Super1" ColumnType="Super" CompareWith="LongType" CompareSubcolumnsWith="AsciiType"/>
              <ReplicaPlacementStrategy>org.apache.cassandra.locator.RackAwareStrategy</ReplicaPlacementStrategy>
              <ReplicationFactor>2</ReplicationFactor>
              <EndPointSnitch>org.apache.cassandra.locator.EndPointSnitch</EndPointSnitch>
            </Keyspace>
          </Keyspaces>
          <Authenticator>org.apache.cassandra.auth.AllowAllAuthenticator</Authenticator>
          <Partitioner>org.apache.cassandra.dht.RandomPartitioner</Partitioner>
          <InitialToken>42</InitialToken>
          <CommitLogDirectory>/var/lib/cassandra/commitlog</CommitLogDirectory>
          <DataFileDirectories>
            <DataFileDirectory>/var/lib/cassandra/data</DataFileDirectory>
            <DataFileDirectory>/mnt/data</DataFileDirectory>
          </DataFileDirectories>
          <Seeds><Seed>127.8.9.1</Seed></Seeds>
          <RpcTimeoutInMillis>3000</RpcTimeoutInMillis>
          <CommitLogRotationThresholdInMB>64</CommitLogRotationThresholdInMB>
          <ListenAddress>127.8.9.2</ListenAddress>
          <StoragePort>7001</StoragePort>
          <ThriftAddress>127.8.9.3</ThriftAddress>
          <ThriftPort>9161</ThriftPort>
          <DiskAccessMode>auto</DiskAccessMode>
          <RowWarningThresholdInMB>9</RowWarningThresholdInMB>
          <SlicedBufferSizeInKB>2</SlicedBufferSizeInKB>
          <FlushDataBufferSizeInMB>1.5</FlushDataBufferSizeInMB>
          <FlushIndexBufferSizeInMB>0.25</FlushIndexBufferSizeInMB>
          <ColumnIndexSizeInKB>16</ColumnIndexSizeInKB>
          <MemtableThroughputInMB>32</MemtableThroughputInMB>
          <MemtableOperationsInMillions>0.5</MemtableOperationsInMillions>
          <MemtableFlushAfterMinutes>30</MemtableFlushAfterMinutes>
          <ConcurrentReads>3</ConcurrentReads>
          <ConcurrentWrites>5</ConcurrentWrites>
          <CommitLogSync>periodic</CommitLogSync>
          <CommitLogSyncPeriodInMS>5000</CommitLogSyncPeriodInMS>
          <GCGraceSeconds>3600</GCGraceSeconds>
          <PhiConvictThreshold>10</PhiConvictThreshold>
        </Storage>
        """;

    @TempDir
    private Path folder;

    private HostConfig read(String text) throws IOException {
        return StorageConfHost.of(Files.writeString(folder.resolve("storage-conf.xml"), text))
                .config();
    }

    @Test
    void everyElementHasItsEffect() throws IOException {
        var host = read(FILE);
        var settings = host.settings();

        assertThat(settings.ring().cluster()).isEqualTo("Old Ring");
        assertThat(settings.joining().bootstrap()).isTrue();
        assertThat(settings.tuning().requests().hints().window()).isEqualTo(HintSettings.NO_WINDOW);
        assertThat(settings.tuning().requests().readRepair()).isEqualTo(ReadRepair.ALWAYS);
        assertThat(settings.ring().schema())
                .extracting(TableMetadata::comparator)
                .containsExactly(
                        ComparatorType.UTF8, new CompositeType(List.of(ComparatorType.LONG, ComparatorType.ASCII)));
        assertThat(settings.ring().schema().get(1).subcomparator()).contains(ComparatorType.ASCII);
        var limits = settings.tuning().engine().limits();
        assertThat(limits.cacheFractions())
                .containsEntry(new TableId("Keyspace1", "Standard2"), new ResourceLimits.CacheFractions(0.1, 0));
        assertThat(limits)
                .isEqualTo(new ResourceLimits(3, 5, 2 << 10, 3 << 19, 1 << 18, 9 << 20, limits.cacheFractions()));
        assertThat(settings.ring().schema().get(0).options().rowsCached()).isEqualTo(7);
        assertThat(settings.ring().keyspaces())
                .singleElement()
                .satisfies(
                        keyspace -> assertThat(keyspace.replication().name()).isEqualTo("OldNetworkTopologyStrategy"));
        assertThat(settings.location()).isEqualTo(new Location("8", "9"));
        assertThat(settings.ring().partitioner()).isEqualTo(Partitioner.RANDOM);
        assertThat(settings.nodes()).containsEntry(new NodeId("127.8.9.2-1"), List.of(Partitioner.RANDOM.parse("42")));
        assertThat(settings.directory()).isEqualTo(Path.of("/var/lib/cassandra/data"));
        assertThat(host.directories().data()).containsExactly(settings.directory(), Path.of("/mnt/data"));
        assertThat(host.directories().commitLog()).contains(Path.of("/var/lib/cassandra/commitlog"));
        assertThat(host.akka().getStringList("ringsim.host.seeds")).containsExactly("127.8.9.1:7001");
        assertThat(settings.tuning().requests().writeRequestTimeout()).isEqualTo(Duration.ofSeconds(3));
        assertThat(settings.tuning().engine().commitLog().segmentSize()).isEqualTo(64 << 20);
        assertThat(host.akka().getString("akka.remote.artery.canonical.hostname"))
                .isEqualTo("127.8.9.2");
        assertThat(settings.clients()).contains(new ClientPorts("127.8.9.3", 9161));
        assertThat(settings.ring().schema().get(0).options().columnIndexSize()).isEqualTo(16 << 10);
        assertThat(settings.tuning().engine().memtables().bytes()).isEqualTo(32L << 20);
        assertThat(settings.tuning().engine().memtables().operations()).isEqualTo(512L << 10);
        assertThat(settings.tuning().engine().memtables().age()).isEqualTo(Duration.ofMinutes(30));
        assertThat(settings.tuning().engine().sync()).isEqualTo(new SyncMode.Periodic(Duration.ofSeconds(5)));
        assertThat(settings.ring().schema().get(0).gcGrace()).isEqualTo(Duration.ofHours(1));
        assertThat(host.akka().getDouble("akka.cluster.failure-detector.threshold"))
                .isEqualTo(10);
    }

    @Test
    void ignoredElementsAreReportedWithAReason() throws IOException {
        assertThat(read(FILE).warnings()).isEmpty();
        assertThat(read(FILE.replace(">auto<", ">standard<")).warnings())
                .extracting(Problem::what)
                .containsExactly("DiskAccessMode has no effect");
    }

    @Test
    void absentElementsHaveTheDefaultsOfCassandra() throws IOException {
        var optional =
                "ClusterName|AutoBootstrap|Rpc|CommitLogRotation|StoragePort|Thrift|DiskAccess|RowWarning|Sliced|Flush|ColumnIndex|Memtable|Concurrent|GCGrace|Phi";
        var host = read(FILE.replaceAll("(?m)^ *<(" + optional + ").*\n", ""));
        var settings = host.settings();
        var engine = settings.tuning().engine();

        assertThat(settings.ring().cluster()).isEqualTo("Test Cluster");
        assertThat(settings.joining().bootstrap()).isFalse();
        assertThat(settings.clients()).contains(new ClientPorts("127.8.9.2", 9160));
        assertThat(host.akka().getStringList("ringsim.host.seeds")).containsExactly("127.8.9.1:7000");
        assertThat(settings.tuning().requests().writeRequestTimeout()).isEqualTo(Duration.ofSeconds(2));
        assertThat(engine.commitLog().segmentSize()).isEqualTo(128 << 20);
        assertThat(engine.memtables()).isEqualTo(new MemtableLimits(64 << 20, 104_857, Duration.ofHours(1)));
        assertThat(engine.limits())
                .isEqualTo(new ResourceLimits(
                        8,
                        32,
                        64 << 10,
                        32 << 20,
                        8 << 20,
                        512 << 20,
                        engine.limits().cacheFractions()));
        var table = settings.ring().schema().get(1);
        assertThat(table.gcGrace()).isEqualTo(Duration.ofDays(10));
        assertThat(table.options().columnIndexSize()).isEqualTo(64 << 10);
        assertThat(table.options().keysCached()).isEqualTo(200_000);
        assertThat(table.options().rowsCached()).isZero();
        assertThat(host.akka().getDouble("akka.cluster.failure-detector.threshold"))
                .isEqualTo(8);
    }

    @Test
    void aLoopbackAddressWithRemoteSeedsGetsAWarning() throws IOException {
        var text = FILE.replace("127.8.9.2", "localhost").replace("127.8.9.1", "10.0.0.1");

        assertThat(read(text).warnings())
                .extracting(Problem::what)
                .containsExactly(
                        "ListenAddress resolves to the loopback address 127.0.0.1, which the remote seeds (10.0.0.1) cannot reach");
    }

    @Test
    void beyondLoopbackTheSecretIsRequiredAsASystemProperty() throws IOException {
        var file = Files.writeString(folder.resolve("remote.xml"), FILE.replace(">127.8.9.2<", ">10.8.9.2<"));
        var secret = PrivateFiles.write(folder.resolve("secret"), "only-for-this-test");
        var property = ConfigFactory.parseMap(Map.of("ringsim.host.internode-tls.secret-file", secret.toString()));

        assertThatThrownBy(() -> StorageConfHost.of(file))
                .hasMessageContaining("10.8.9.2 is not a loopback address")
                .hasMessageContaining("RINGSIM_JAVA_OPTS=-Dringsim.host.internode-tls.secret-file=");
        assertThat(new StorageConfHost(file, () -> property.withFallback(ConfigFactory.load()))
                        .config()
                        .internodeTls())
                .isPresent();
    }

    @Test
    void aClientAddressBeyondLoopbackNeedsAnAuthenticatorOrAnOptOut() throws IOException {
        var text = FILE.replaceFirst("<ThriftAddress>.*</ThriftAddress>", "")
                .replace("</Storage>", "<ThriftAddress>0.0.0.0</ThriftAddress></Storage>");
        var file = Files.writeString(folder.resolve("open.xml"), text);
        var property = ConfigFactory.parseMap(Map.of("ringsim.host.cql-login-required", "off"));

        assertThatThrownBy(() -> StorageConfHost.of(file))
                .hasMessageContainingAll(
                        "0.0.0.0", "SimpleAuthenticator", "RINGSIM_JAVA_OPTS=-Dringsim.host.cql-login-required=off");
        var waived = new StorageConfHost(file, () -> property.withFallback(ConfigFactory.load())).config();
        assertThat(waived.settings().clients().orElseThrow().bindAddress()).isEqualTo("0.0.0.0");
    }

    @Tag("full")
    @Test
    void beyondLoopbackALoginAndATokenNeedTlsFromSystemPropertiesOrTheirOptOuts() throws IOException {
        var text = FILE.replaceFirst("<ThriftAddress>.*</ThriftAddress>", "")
                .replace("</Storage>", "<ThriftAddress>0.0.0.0</ThriftAddress></Storage>")
                .replace(">127.8.9.2<", ">10.8.9.2<")
                .replace("AllowAllAuthenticator", "SimpleAuthenticator");
        var file = Files.writeString(folder.resolve("login.xml"), text);
        PrivateFiles.write(folder.resolve("passwd.properties"), "jsmith=havebadpass\n");
        Files.writeString(folder.resolve("access.properties"), "Keyspace1=jsmith\n");
        var keys = "{ key-store = %s, key-store-password = secret }"
                .formatted(HostConfig.quoted(
                        TestHosts.createKeyStore(folder, "secret").toString()));

        assertThatThrownBy(() -> withProperties(file, "admin.tls-required = off"))
                .hasMessageContainingAll("-Dringsim.host.cql-tls.key", "-Dringsim.host.cql-tls-required=off");
        assertThatThrownBy(() -> withProperties(file, "cql-tls-required = off"))
                .hasMessageContainingAll("-Dringsim.host.admin.tls.key", "-Dringsim.host.admin.tls-required=off");
        var waived = withProperties(file, "cql-tls-required = off, admin.tls-required = off");
        var secured = withProperties(file, "cql-tls " + keys + ", admin.tls " + keys);

        assertThat(List.of(waived, secured))
                .allMatch(admission -> admission.passwords().isLoginRequired());
        assertThat(secured.tls()).isPresent();
    }

    private static CqlAccessSettings withProperties(Path file, String keys) {
        var properties = ConfigFactory.parseString("internode-tls.required = off, admin.token-file = token, " + keys)
                .atPath("ringsim.host");
        var host = new StorageConfHost(file, () -> properties.withFallback(ConfigFactory.load()));
        return host.config().settings().clients().orElseThrow().admission();
    }

    /** Replaces each value of the file in turn. Any exception other than BadInputException would be exit code 70. */
    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "2147483647", "1e-9", "a.b $c"})
    void noValueCausesAnInternalError(String odd) throws IOException {
        var values = Pattern.compile("(?<=\\w>)[^<\n]+(?=</)|(?<==\")[^\"]+")
                .matcher(FILE)
                .results()
                .toList();
        assertThat(values).hasSizeGreaterThan(40);
        for (var value : values) {
            if (value.group().startsWith("127.")) {
                continue; // other names would be sent to a DNS server
            }
            var text = FILE.substring(0, value.start()) + odd + FILE.substring(value.end());
            var thrown = catchThrowable(() -> read(text));
            if (thrown != null) {
                assertThat(thrown)
                        .as(text)
                        .isInstanceOf(BadInputException.class)
                        .hasMessageFindingMatch("storage-conf.xml:\\d+:\\d+: ");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false,127.8.9.1,false", "true,127.8.9.2,true", "true,127.8.9.1,true"})
    void keepsAutoBootstrapWhetherOrNotTheHostIsASeed(String auto, String seed, boolean bootstraps) throws IOException {
        var text = FILE.replace("<AutoBootstrap>true", "<AutoBootstrap>" + auto)
                .replace("<Seed>127.8.9.1", "<Seed>" + seed);

        assertThat(read(text).settings().joining().bootstrap()).isEqualTo(bootstraps);
    }

    @Test
    void theSimpleAuthenticatorReadsItsFilesBesideTheConfiguration() throws IOException {
        var text = FILE.replace("AllowAllAuthenticator", "SimpleAuthenticator");
        PrivateFiles.write(folder.resolve("passwd.properties"), "jsmith=havebadpass\nElvis\\ Presley=graceland\n");
        Files.writeString(folder.resolve("access.properties"), "Keyspace1=jsmith,Elvis Presley\nOther.<ro>=jsmith\n");

        var admission = read(text).settings().clients().orElseThrow().admission();

        assertThat(admission.passwords().byUser()).containsOnlyKeys("Elvis Presley", "jsmith");
        assertThat(admission.permissions().orElseThrow().byKeyspace().get("Keyspace1"))
                .containsOnlyKeys("Elvis Presley", "jsmith");
        assertThat(admission.permissions().orElseThrow().byKeyspace().get("Other"))
                .containsEntry("jsmith", Permissions.Level.READ);
    }

    @Test
    void invalidSimpleAuthenticatorFilesAreRejectedWithTheLineNumber() throws IOException {
        var text = FILE.replace("AllowAllAuthenticator", "SimpleAuthenticator");
        PrivateFiles.write(folder.resolve("passwd.properties"), "# users\njsmith\n");

        assertThatThrownBy(() -> read(text))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("passwd.properties:2:1: the line has no password")
                .hasMessageContaining("access.properties: cannot be read");

        PrivateFiles.write(folder.resolve("passwd.properties"), "jsmith=havebadpass\n");
        Files.writeString(folder.resolve("access.properties"), "<modify-keyspaces>=jsmith\nKeyspace1=jsmiht\n");

        assertThatThrownBy(() -> read(text))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("access.properties:1:1: '<modify-keyspaces>' is not a keyspace name")
                .hasMessageContaining("access.properties:2:1: unknown user 'jsmiht'");
    }

    @Test
    void anotherAuthenticatorIsRejected() {
        assertThatThrownBy(() -> read(FILE.replace("org.apache.cassandra.auth.AllowAll", "com.example.AllowAll")))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("Authenticator: the class 'com.example.AllowAllAuthenticator' is not known");
    }

    @Test
    void aSnitchThatNeedsOtherFilesIsRejected() {
        var text = FILE.replaceAll(Pattern.quote("locator.EndPointSnitch"), "locator.DatacenterEndPointSnitch");

        assertThatThrownBy(() -> read(text))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("the snitch org.apache.cassandra.locator.DatacenterEndPointSnitch");
    }
}
