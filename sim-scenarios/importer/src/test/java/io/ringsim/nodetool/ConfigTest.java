package io.ringsim.nodetool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.ringsim.fixtures.Golden;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Units;
import io.ringsim.storageconf.StorageConf;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigTest {
    private static Source file(String name) {
        return Source.read(Golden.resource("config").resolve(name));
    }

    private static NodeConfig cassandraYaml(Source source) {
        return CassandraYaml.read(
                source,
                Map.of(
                        "stream_throughput_outbound",
                        Units::rate,
                        "inter_dc_stream_throughput_outbound",
                        Units::rate,
                        "streaming_socket_timeout",
                        Units::time));
    }

    @Test
    void readsCassandraYamlBeforeUnits() {
        NodeConfig config = cassandraYaml(file("cassandra-2.1.yaml"));

        assertThat(config.clusterName()).isEqualTo("Test Cluster");
        assertThat(config.numTokens()).hasValue(256);
        assertThat(config.initialTokens()).isEmpty();
        assertThat(config.seeds()).containsExactly("10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4");
        assertThat(config.setting("stream_throughput_outbound", 131_072)).contains("25MiB/s");
        assertThat(config.setting("stream_throughput_outbound", 125_000)).contains("200Mbit/s");
        assertThat(config.settings()).containsEntry("inter_dc_stream_throughput_outbound", "unlimited");
        assertThat(config.phiConvictThreshold()).hasValue(12);
        assertThat(config.settings()).containsEntry("streaming_socket_timeout", "3600000ms");
        assertThat(CassandraVersion.of(config).profile()).isEqualTo("2.1");
    }

    @Test
    void readsCassandraYamlWithUnits() {
        NodeConfig config = cassandraYaml(file("cassandra-4.1.yaml"));

        assertThat(config.settings()).containsEntry("stream_throughput_outbound", "24MiB/s");
        assertThat(config.settings()).containsEntry("inter_dc_stream_throughput_outbound", "unlimited");
        assertThat(config.numTokens()).hasValue(16);
        assertThat(CassandraVersion.of(config).profile()).isEqualTo("4.1");
    }

    @Test
    void reportsErrorsInCassandraYaml() {
        assertThatThrownBy(() -> cassandraYaml(Source.of(
                        "cassandra.yaml",
                        "num_tokens: lots\nphi_convict_threshold: 50\nstream_throughput_outbound: fast\n")))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("cassandra.yaml:1:13: num_tokens: 'lots' is not a valid number")
                .hasMessageContaining("cassandra.yaml:2:24: phi_convict_threshold: '50' is out of range")
                .hasMessageContaining("cassandra.yaml:3:29: stream_throughput_outbound: 'fast' is not a valid rate");
        assertThatThrownBy(() -> cassandraYaml(Source.of("cassandra.yaml", "- a\n- b\n")))
                .isInstanceOf(BadInputException.class);
        assertThatThrownBy(() -> cassandraYaml(Source.of("cassandra.yaml", "a: [")))
                .isInstanceOf(BadInputException.class);
    }

    @Test
    void readsStorageConf() {
        NodeConfig config = storageConf(file("storage-conf.xml").text());

        assertThat(config.partitioner()).isEqualTo("org.apache.cassandra.dht.RandomPartitioner");
        assertThat(config.seeds()).containsExactly("127.0.0.1");
        assertThat(config.phiConvictThreshold()).hasValue(10);
        assertThat(config.initialTokens()).isEmpty();
        assertThat(config.keyspaces())
                .extracting(
                        NodeConfig.KeyspaceConfig::name,
                        NodeConfig.KeyspaceConfig::strategy,
                        NodeConfig.KeyspaceConfig::replicationFactor,
                        NodeConfig.KeyspaceConfig::tables)
                .containsExactly(
                        tuple(
                                "Keyspace1",
                                "org.apache.cassandra.locator.RackUnawareStrategy",
                                "2",
                                List.of("Standard1")),
                        tuple("Keyspace2", "org.apache.cassandra.locator.RackAwareStrategy", "3", List.of()));
    }

    private static NodeConfig storageConf(String text) {
        return StorageConf.read("s.xml", text.getBytes(StandardCharsets.UTF_8), new Problems());
    }

    /** Reads the default file of Cassandra 0.6, with its comments removed. */
    private static String shipped() {
        return file("storage-conf-shipped.xml").text();
    }

    @Test
    void readsEveryElementOfStorageConf() {
        NodeConfig config = storageConf(shipped());

        assertThat(config.keyspaces())
                .singleElement()
                .satisfies(keyspace -> assertThat(keyspace.tables())
                        .containsExactly("Standard1", "Standard2", "StandardByUUID1", "Super1", "Super2"));
        assertThat(config.withoutEffect())
                .contains("ThriftPort", "StoragePort", "ConcurrentReads", "Seeds")
                .doesNotContain("MemtableThroughputInMB", "CommitLogSync", "GCGraceSeconds");
    }

    /** Each case is an edit to the default file and the expected error. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        <AutoBootstrap>false            | <AutoBootstrap>no              | 'no' is neither true nor false
        Name="Keyspace1"                | Name="System"                  | 'System' is reserved for Cassandra's system keyspace
        Name="Keyspace1"                | ``                             | a keyspace has no name
        Name="Standard1"                | ``                             | a column family has no name
        Name="Standard1"                | Name="S" ColumnSort="Name"     | has ColumnSort
        Name="Standard1"                | Name="S" CompareSubcolumnsWith="LongType" | S has no subcolumns
        <ReplicationFactor>1            | <ReplicationFactor>            | <Keyspace> has no <ReplicationFactor>
        <CommitLogSync>periodic         | <CommitLogSync>                | <Storage> has no <CommitLogSync>
        /var/lib/cassandra/commitlog    | ``                             | <Storage> has no <CommitLogDirectory>
        <IndexInterval>128              | <IndexInterval>0               | '0' is too small
        </Storage>                      | <CommitLogSyncBatchWindowInMS>1</CommitLogSyncBatchWindowInMS></Storage> | periodic does not allow
        Name="Standard1"                | Name="Standard-1"              | 'Standard-1' is not a valid column family name
        Name="Standard1"                | Name="Standard2"               | column family Standard2 is defined twice
        CompareWith="TimeUUIDType"      | CompareWith="TimeType"         | comparator 'TimeType' of StandardByUUID1 is not known
        ColumnType="Super"              | ColumnType="Supper"            | ColumnType 'Supper' of Super1 is not known
        <Seed>127.0.0.1</Seed>          | ``                             | has no <Seed>
        <ListenAddress>localhost        | <ListenAddress>0.0.0.0         | other nodes cannot reach 0.0.0.0
        <StoragePort>7000               | <StoragePort>70000             | '70000' is not a valid port
        <DiskAccessMode>auto            | <DiskAccessMode>fast           | 'fast' is not known; use one of auto, mmap
        <ConcurrentReads>8              | <ConcurrentReads>1             | '1' is too small; use 2 or more
        <CommitLogSync>periodic         | <CommitLogSync>batch           | batch needs <CommitLogSyncBatchWindowInMS>
        <MemtableOperationsInMillions>0.3 | <MemtableOperationsInMillions>0 | '0' is not a positive number
        /cassandra/data                 | /cassandra/commitlog           | is also the commit log directory
        """)
    void rejectsWhatCassandraRejects(String written, String changed, String expectedError) {
        String text = shipped();
        assertThat(text).contains(written);

        assertThatThrownBy(() -> storageConf(text.replaceFirst(Pattern.quote(written), changed)))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining(expectedError);
    }

    @Test
    void rejectsMalformedXmlAndExternalEntities() {
        String good = file("storage-conf.xml").text();

        assertThatThrownBy(() -> storageConf(good.substring(0, 600)))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("invalid XML");
        assertThatThrownBy(() -> storageConf("<Config/>")).hasMessageContaining("<Config> is not the root");
        assertThatThrownBy(() -> storageConf(good.replace(">3<", ">three<")))
                .hasMessageContaining("s.xml:15:")
                .hasMessageContaining("'three' is not a valid replication factor");
        assertThatThrownBy(() -> storageConf(good.replaceFirst("<Partitioner>.*</Partitioner>", "")))
                .hasMessageContaining("has no <Partitioner>");
        assertThatThrownBy(() -> storageConf("<!DOCTYPE Storage [<!ENTITY x SYSTEM \"file:///etc/hostname\">]>\n"
                        + "<Storage><ClusterName>&x;</ClusterName></Storage>"))
                .isInstanceOf(BadInputException.class);
    }
}
