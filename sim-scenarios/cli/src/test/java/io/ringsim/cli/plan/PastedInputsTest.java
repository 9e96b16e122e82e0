package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.fixtures.Golden;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers of {@code ring} and {@code import} to text that operators pasted. */
class PastedInputsTest {
    private static final String ELEVEN = "11-status-r-fqdn-joining-4.0";
    private static final String ONE_DOWN = "36-kubectl-one-down-masked-ids";

    private static String input(String name) {
        return Golden.resource("operators").resolve(name + ".txt").toString();
    }

    private static String text(CommandResult ran) {
        return (ran.out() + ran.err()).replaceAll("\\s+", " ");
    }

    private static String status(String... rows) {
        return "Datacenter: dc1\n--  Address  Load  Tokens  Owns (effective)  Host ID  Rack\n"
                + String.join("\n", rows);
    }

    private static String importedWith(String paste) {
        return text(CommandResult.piped(paste, "import", "status", input(ELEVEN), "--with", "-"));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ring | 01-byteordered-1.2 | 0 | implies ByteOrderedPartitioner
            ring | 02-quoted-bold-1.0 | 0 | 50.0% 50.0% 50.0%
            ring | 03-masked-truncated-1.1 | 2 | truncated
            ring | 05-two-dc-one-down-1.0 | 0 | 16.7% & LOCAL_QUORUM in DC1 survives & LOCAL_QUORUM in DC2 works, but
            ring | 07-joining-prompt-5.0 | 0 | 1 joining
            ring | 09-elided-dots | 2 | rows were omitted
            ring | 11-status-r-fqdn-joining-4.0 | 0 | 109 TiB, RF 3, balanced. 1 warning. & all 11 shares match & 11% more data & 54 of 55 two-node failures break it for 0.6% to 10.5% & TiB from 11 peers
            ring | 14-scylla-decommission-900g-1.3 | 0 | Cassandra 2.1 & RF 3 (a guess & to 5 peers
            ring | 15-scylla-joining-unknown-load | 0 | 3 nodes up, 1 joining
            ring | 17-ci-log-prefix-wrapped | 0 | nodes up
            ring | 19-dse-status-token-column-6.8 | 0 | 1 node up
            ring | 20-describering-partial-3.11 | 2 | complete output
            ring | 21-describering-whole-small | 0 | 1 node & 100.0%
            ring | 22-scylla-describering-json-empty | 2 | the end token is empty & Scylla
            ring | 26-two-outputs-in-one-paste | 2 | a second output
            ring | 27-mixed-tokens-1-and-32 | 0 | MiB 1 100 & MiB 32 100
            ring | 30-scylla-negative-load | 0 | the load is treated as unknown
            ring | 31-scylla-down-no-underline-1.6 | 0 | 2 nodes up, 1 down & the load of 10.198.3.62 is unknown
            ring | 32-two-racks-16-vnodes-5.0 | 0 | 48.8% & 51.2%
            ring | 33-status-dots-no-datacenter | 0 | 1 node up
            ring | 35-effective-rf2-1.1 | 0 | RF 2 (from Owns) & 66.7%
            ring | 36-kubectl-one-down-masked-ids | 0 | RF 3 (from Owns) & any of its 2 live nodes & plan replace & % eu-central-1b
            ring | 37-new-dc-still-empty-4.0 | 0 | 6 nodes up & RF 0 in k8s-1, 3 in us-west-2
            ring | 39-restored-node-owns-0 | 0 | holds 23.6 GiB but owns 0%
            ring | 47-three-zones-before-a-join-5.0 | 0 | The load of 127.0.0.3 is 125 KiB & stale
            import status | 39-restored-node-owns-0 | 0 | AwsPune: 0 & capacity: unknown
            ring | 51-status-one-node-emptier | 0 | than 10.8.0.1. Old data cannot explain & repair or rebuild
            ring | 52-status-without-keyspace | 0 | RF 3 (a guess & may describe a system keyspace & nodetool status KEYSPACE
            """)
    void answersTheOperatorsQuestion(String command, String name, int exitCode, String phrases) {
        var ran = CommandResult.with(Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(input(name)))
                .toArray(String[]::new));

        assertThat(text(ran)).contains(phrases.split(" & ", -1));
        assertThat(ran.exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"2.1, 250MiB/s", "3.11, 2Gbit/s", "4.0, 2Gbit/s", "5.0, 2Gbit/s"})
    void aMegabitHasTheSizeThatItHasInTheProfile(String profile, String rate) {
        var yaml = "cluster_name: shop\nstream_throughput_outbound_megabits_per_sec: 2000\n";

        var ran = CommandResult.piped(yaml, "import", "cassandra.yaml", "-", "--profile", profile);

        assertThat(text(ran)).contains(" stream_throughput_outbound: " + rate);
    }

    @Test
    void importsTheKeepAlivePeriodUnderItsOldName() {
        var ran = CommandResult.piped("streaming_keep_alive_period_in_secs: 60\n", "import", "cassandra.yaml", "-");

        assertThat(text(ran)).contains("streaming_keep_alive_period: 1m");
    }

    @Test
    void recognizesAllocatedTokensInSeveralRacksAndDatacenters() {
        String printed = CommandResult.piped("""
                ringsim: 1
                name: grown
                profile: "5.0"
                seed: 7
                ring: { datacenters: { east: { nodes: 10, racks: [c, a, b] }, west: { nodes: 9, racks: [a, b, c, d] } } }
                keyspaces:
                  shop: { replication: { class: NetworkTopologyStrategy, east: 3, west: 2 }, tables: { t: { data_per_node: 1GiB } } }
                """, "ring", "-").out();
        String status = printed.substring(printed.indexOf("Datacenter:"), printed.indexOf("Balance\n"))
                .replaceAll("(?m) +\\S+%$", "");

        assertThat(text(CommandResult.piped(status, "ring", "-")))
                .contains("RF 3 in east, 2 in west (from Owns)", "all 19 shares match");
    }

    @Test
    void fitsTokensToSharesThatTheAllocatorDoesNotProduce() {
        var ring = CommandResult.with("ring", CommandResult.captured("status-before.txt"), "-F", "json")
                .json();

        assertThat(ring.at("/summary/assumptions").toString()).contains("fitted to Owns");
        assertThat(ring.at("/nodes/0/owns").asDouble()).isCloseTo(0.614, Offset.offset(0.001));
    }

    @Test
    void warnsOfAReplicationOrAMissingRowThatContradictsOwns() {
        assertThat(text(CommandResult.with(
                        "ring",
                        input(ONE_DOWN),
                        "--replication",
                        "{'class': 'SimpleStrategy', 'replication_factor': '2'}")))
                .contains("contradicts Owns, which shows RF 3");
        assertThat(text(CommandResult.piped(status("UN a 1 GiB 16 70.0% ? r", "UN b 1 GiB 16 65.0% ? r"), "ring", "-")))
                .contains("Owns adds up to 135.0%");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.x.x", "10.**.**.**", "***", "<ip address>", "[REDACTED]", ""})
    void namesMaskedAddressesAsTheCause(String address) {
        String row = "UN " + address + " 1 GiB 16 100.0% ? r";

        assertThat(CommandResult.piped(status(row, row), "ring", "-").err()).contains("masked", "distinct name");
    }

    @Test
    void reportsThatRingAndStatusDisagreeOnLiveness() {
        var ran = CommandResult.with(
                "replicas",
                "--ring",
                input("08-three-vnodes-down-3.11"),
                "--with",
                input("08-three-vnodes-down-3.11.status"),
                "--replication",
                "SimpleStrategy:3",
                "-F",
                "json",
                "alice");

        assertThat(ran.err()).contains("the former is used");
        assertThat(ran.json().at("/0/natural")).hasSize(3);
    }

    @Test
    void rejectsTablets() {
        assertThat(CommandResult.with("ring", input(ONE_DOWN), "--with", input("44-describe-keyspace-tablets-scylla"))
                        .err())
                .contains(":3:1: keyspace shop uses ScyllaDB tablets");
    }

    @Test
    void importsTheSchemaAndTheSettings() {
        assertThat(text(CommandResult.with(
                        "import",
                        "status",
                        input("37-new-dc-still-empty-4.0"),
                        "--with",
                        input("43-describe-keyspace-4.0"),
                        "--with",
                        input("46-cassandra-yaml-5.0"))))
                .contains(
                        "k8s-1: 3",
                        " stream_throughput_outbound: 200MiB/s",
                        "entire_sstable_stream_throughput_outbound: 24MiB/s",
                        "run nodetool rebuild")
                .doesNotContain("compaction: UCS"); // default_compaction applies only to new tables
        assertThat(importedWith(
                        "```yaml\n$ grep stream cassandra.yaml\nstream_throughput_outbound_megabits_per_sec: 400\n```"))
                .contains("stream_throughput_outbound: 400Mbit/s", "all 11 shares match");
    }

    @Test
    void namesTheCompactionOptionsThatAreNotModelledUnlessTheyHaveTheirDefaults() {
        var schema = """
                CREATE KEYSPACE app WITH replication = {'class': 'NetworkTopologyStrategy', 'archive_south_001': 3};
                CREATE TABLE app.t (k int PRIMARY KEY) WITH compaction = {'class': 'UnifiedCompactionStrategy',
                  'scaling_parameters': 'T4', 'sstable_growth': '0.3333333333333333', 'target_sstable_size': '%s'};
                """;

        assertThat(importedWith(schema.formatted("200MiB"))).contains("target_sstable_size");
        assertThat(importedWith(schema.formatted("1GiB")))
                .doesNotContain("target_sstable_size", "scaling_parameters", "sstable_growth");
    }

    @Test
    void readsSeveralOutputsFromOnePaste() {
        assertThat(importedWith("""
                CREATE KEYSPACE system WITH replication = {'class': 'LocalStrategy'};
                CREATE KEYSPACE system_auth WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 5};
                create keyspace "App" with replication = {
                  'class': 'NetworkTopologyStrategy', 'archive_south_001': 3, 'Old': 1};
                CREATE TABLE "App".t (k int PRIMARY KEY) WITH comment = 'create table x' AND compaction = {'class': 'LeveledCompactionStrategy'};
                > Keyspace : App
                >   Table: t
                >   SSTable count: 7
                >   Space used (live): 9,5 TiB
                root@cassandra03:~# df
                Filesystem 1K-blocks Used Available Use% Mounted on
                /dev/sda1 99999999999 1 99999999998 1% /
                /dev/mapper/a-long-name
                     17179869184 10737418240 6442450944 63% /srv/cassandra
                ReleaseVersion: 4.1.3
                """))
                .contains(
                        "profile: \"4.1\"",
                        "system_auth:",
                        "compaction: LCS",
                        "names datacenter 'Old'",
                        "SSTable counts of 1 table",
                        "6 TiB free of 16 TiB on /srv/cassandra; unknown for 11 unlisted nodes")
                .doesNotContain("nothing was done");
    }

    @Test
    void warnsOfTablestatsThatCoverPartOfTheLoad() {
        assertThat(importedWith(
                        "CREATE TABLE a.u (k int PRIMARY KEY);\nKeyspace: a\nTable: t\nSpace used (live): 1024"))
                .contains("omits 1 table, such as a.u", "tablestats lists 1 KiB");
    }

    @Test
    void aScenarioImportsStatusAlone() {
        String scenario = "ringsim: 1\nname: real\nprofile: '5.0'\nimport: { nodetool_status: '" + input(ELEVEN)
                + "' }\nkeyspaces: {}";

        assertThat(text(CommandResult.piped(scenario, "ring", "-"))).contains("11 nodes.", "all 11 shares match");
    }
}
