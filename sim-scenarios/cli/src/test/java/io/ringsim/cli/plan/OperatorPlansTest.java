package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.cli.CommandResult;
import io.ringsim.file.ScenarioReader;
import io.ringsim.fixtures.Golden;
import io.ringsim.history.RunListener;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Expectation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks plans against the questions of real operators, and against what their clusters did. */
@Tag("nightly")
class OperatorPlansTest {
    private static final double GIB = 1 << 30;
    private static final String SIX = " --ring @troubles/six.txt --replication NetworkTopologyStrategy:3";
    private static final String TWO_RACKS =
            " --ring @troubles/t16-two-racks-for-rf3.txt --replication NetworkTopologyStrategy:2";
    private static final String ZONES = " --ring @47-three-zones-before-a-join-5.0.txt";
    private static final String ONE_DOWN = " --ring @36-kubectl-one-down-masked-ids.txt";
    private static final String NEW_DC = " --ring @37-new-dc-still-empty-4.0.txt";
    private static final String SHOP = " --with @43-describe-keyspace-4.0.txt";

    /** Runs {@code plan}. An argument that starts with @ names a sample input. */
    private static CommandResult plan(String line, String... more) {
        var words = Stream.of(("plan " + line).split(" ", -1))
                .map(word -> word.startsWith("@")
                        ? Golden.resource((word.contains("/") ? "" : "operators/") + word.substring(1))
                                .toString()
                        : word);
        return CommandResult.with(Stream.concat(words, Stream.of(more)).toArray(String[]::new));
    }

    /** Returns a plan whose verdict is certain. Its disks are large, unless the line gives their sizes. */
    private static JsonNode json(String line, String... more) {
        var ran =
                plan(line + (line.matches(".*(--free|df.txt|no-space).*") ? "" : " --free 900TiB") + " -F json", more);
        assertThat(ran.exitCode()).as(ran.err()).isIn(0, 1);
        return ran.json();
    }

    private static double hours(JsonNode plan, String estimate) {
        return Duration.parse(plan.get("duration").get(estimate).asText()).toSeconds() / 3600.0;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "@troubles/t1-two-join.yaml | refused | bootstrap n5: Other bootstrapping/leaving/moving nodes detected",
                "@troubles/t1b-two-join-unsafe.yaml | will work, with risks | without consistent range movement",
                "@troubles/t2-decommission-to-a-dead-node.yaml | will fail | 10.9.247.32 is down but must receive",
                "@troubles/t3-no-space.yaml | will fail | n1 has no room for the 687 GiB",
                "@troubles/t6-remove-hangs.yaml | will fail | nodetool removenode force",
                "@troubles/t11-second-replace.yaml | will fail | replace n7: Other bootstrapping/leaving/moving nodes detected",
                "@troubles/t12-joiner-pauses.yaml | refused | bootstrap n4: ",
                "add --ring @troubles/t14-twelfth-node.yaml | will work, with risks | initial_token: ",
                "add --rack r2" + TWO_RACKS
                        + " | refused | the number of racks 2 in datacenter dc1 is lower than its replication factor 3",
                "shrink" + TWO_RACKS + " | refused | keyspace system_distributed (RF = 3, N = 3)",
                "add --rack eu-central-1a --ring @troubles/t18-join-while-another-rack-is-down.txt | will fail | Necessary replicas for strict consistency",
                "remove --node 172.9.ABC.DEF" + ONE_DOWN
                        + " | will work, with risks | is left with 2 of its 3 replicas",
                "replace --node n --dead 10.198.3.62 --ring @31-scylla-down-no-underline-1.6.txt --replication SimpleStrategy:3 | will work, with risks | replace_address_first_boot=10.198.3.62",
                "remove --node 10.9.247.32 --ring @05-two-dc-one-down-1.0.txt --replication NetworkTopologyStrategy:3 | will work, with risks | LOCAL_QUORUM in DC2 works, but",
                "shrink --free 10GiB" + SIX + " | will fail | Not enough disk space for stream",
                "shrink --free 80GiB" + SIX + " | depends | but a major compaction may need",
                "add --free 1GiB,new=1TiB" + SIX + " | depends | in the worst, on a disk of 101 GiB",
                "add --profile 4.0 --free 1TiB" + SIX + " | will work | nodetool setstreamthroughput 839"
            })
    void theVerdictComesFirstWithItsCause(String line, String verdict, String cause) {
        var ran = plan(line);

        assertThat(ran.out())
                .as(ran.err())
                .startsWith("Verdict: " + verdict + "\n")
                .contains(cause);
        int otherExitCode = verdict.equals("depends") ? 3 : 1;
        assertThat(ran.exitCode()).isEqualTo(verdict.startsWith("will work") ? 0 : otherExitCode);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bootstrap --node cassandra12.internal.example-storage2.org --ring @11-status-r-fqdn-joining-4.0.txt | 9011 | 12",
                "decommission --node 10.238.43.120 --ring @14-scylla-decommission-900g-1.3.txt --replication SimpleStrategy:3 | 742 |",
                "replace --node n --dead 172.9.ABC.DEF" + ONE_DOWN + " | 45 | 0.53",
                "rebuild --node 10.8.3.21 --from us-west-2" + NEW_DC + " | 10.2 |",
                "rebuild --node 10.8.3.21 --from us-west-2" + NEW_DC + SHOP + " | 10.2 |",
                "rebuild --node n6 --ring @troubles/t17-bigger-datacenter.yaml | 1000 |",
                "cleanup --node n1 --ring @troubles/t3-no-space.yaml --free 1TiB | 0 |"
            })
    void predictsBytesAndTime(String line, double gibibytes, @Nullable Double hours) {
        var plan = json(line);

        assertThat(plan.get("totalBytes").asLong() / GIB).isCloseTo(gibibytes, withinPercentage(3));
        if (hours != null) {
            assertThat(hours).isBetween(hours(plan, "low"), hours(plan, "high"));
        }
    }

    @Test
    void theYamlSelectsTheMountsAndCannotDisableStreaming(@TempDir Path folder) throws IOException {
        String df = Files.writeString(
                        folder.resolve("df.txt"), "a 7G 1G 6G 15% /srv\nb 9G 1G 8G 11% /data1\nc 9G 1G 8G 11% /data2\n")
                .toString();
        String yaml = Files.writeString(
                        folder.resolve("c.yaml"),
                        "num_tokens: 16\nauto_bootstrap: false\ndata_file_directories: [/srv/db]\n")
                .toString();

        assertThat(plan("add" + ZONES, "--with", df).out()).contains("/data1 and /data2 together");
        assertThat(plan("add" + ZONES, "--with", df, "--with", yaml).out()).contains("on /srv", "auto_bootstrap: true");
    }

    @Test
    void aReplacementInAnotherRackIsARisk() {
        assertThat(plan("replace --node n --dead 10.0.0.2 --down 10.0.0.2 --rack other" + SIX)
                        .out())
                .contains("without a stream", "take 10.0.0.2 out of all seed lists");
    }

    @Test
    void aRackThatDiffersOnlyInCaseIsRejected() {
        assertThat(plan("add --rack EU-central-1a" + ZONES).err()).contains("use eu-central-1a");
    }

    @Test
    void aPlanWarnsOfANewRack() {
        assertThat(plan("add --rack eu-centrl-1a" + ZONES).out()).contains("! eu-centrl-1a is a new rack; ");
        assertThat(plan("add --rack eu-central-1a" + ZONES).out()).doesNotContain("new rack");
    }

    @Test
    void aDeadDatacenterWithHalfOfTheNodesCanBeRemoved(@TempDir Path folder) throws IOException {
        var status = new StringBuilder();
        for (int i = 0; i < 6; i++) {
            status.append(
                            i % 3 == 0
                                    ? "Datacenter: dc" + i + "\n--  Address Load Tokens Owns (effective) Host ID Rack\n"
                                    : "")
                    .append((i < 3 ? "UN" : "DN") + "  10.0.0.1" + i
                            + "  1 GiB  16  100.0%  440985c9-e1b2-407f-8e0a-6eb41fec02f" + i + "  r1\n");
        }
        Path file = Files.writeString(folder.resolve("status.txt"), status);

        assertThat(plan("remove-datacenter --dc dc3 --ring", file.toString()).out())
                .startsWith("Verdict: will work")
                .contains("DESCRIBE FULL SCHEMA", "out of all seed lists", "recreate the lost roles");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --down 10.0.2.11,10.0.2.12,10.0.2.13,10.0.2.14"})
    void theClientsLeaveADatacenterBeforeItIsRemoved(String down, @TempDir Path folder) {
        Path file = folder.resolve("plan.yaml");
        Path ring = Path.of(System.getProperty("ringsim.root"), "examples/rings/two-datacenters.txt");

        var plan = json(
                "remove-datacenter --dc dc2 --reads 1k/s --cpu-utilization 20% --disk-utilization 20%" + down,
                "--ring",
                ring.toString(),
                "-o",
                file.toString());

        var scenario = ScenarioReader.read(file);
        assertThat(plan.get("verdict").asText()).doesNotStartWith("will fail");
        assertThat(scenario.timeline().get(0).action().name()).isEqualTo("move-clients");
        assertThat(new RingRunner().run(scenario, 42, RunListener.SILENT).metrics())
                .containsEntry("clients.failed", 0.0);
    }

    @Test
    void aSecondNodeInOneZoneTakesHalfOfThatZoneWithoutAnAlarm() {
        var plan = json("bootstrap --node n4 --rack eu-central-1a" + ZONES);

        assertThat(plan.get("verdict").asText()).isEqualTo("will work");
        assertThat(plan.get("peers").findValuesAsText("from")).containsExactly("127.0.0.1");
        assertThat(plan.get("totalBytes").asDouble() / (1 << 20)).isCloseTo(58.46, withinPercentage(3));
        assertThat(plan.at("/ownershipAfter/n4").asDouble()).isCloseTo(0.485, withinPercentage(0.2));
        assertThat(plan.get("warnings").toString()).contains("127.0.0.3");
    }

    @Test
    void entireSSTablesKeepTheirOwnLimit(@TempDir Path folder) throws IOException {
        // The table gets the default compaction strategy of the yaml, whose shards stream entirely.
        Path schema = Files.writeString(folder.resolve("schema.cql"), """
            CREATE KEYSPACE ks WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '3'};
            CREATE TABLE ks.t (id int PRIMARY KEY);
            """);
        String line = "decommission --node 10.0.0.1 --ring @troubles/six.txt --with @46-cassandra-yaml-5.0.txt --with "
                + schema;
        var plan = json(line);

        assertThat(plan.at("/limitingSettings/0").asText()).isEqualTo("entire_sstable_stream_throughput_outbound");
        assertThat(plan.get("raiseWith").asText()).isEqualTo("nodetool setstreamthroughput -e 100");
        assertThat(hours(json(line + " --entire-sstable-throughput 200MiB/s"), "low"))
                .isLessThan(hours(plan, "low") / 2);
    }

    @Test
    void tabletsCannotBePlanned() {
        var ran = plan(
                "replace --node n --dead 172.9.ABC.DEF --with @44-describe-keyspace-tablets-scylla.txt" + ONE_DOWN);

        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.err()).contains("tablets");
    }

    @Test
    void aRunbookWaitsForARunningJoinAndNeverPinsReplayedTokens() {
        assertThat(plan("add --count 2 --ring @11-status-r-fqdn-joining-4.0.txt")
                        .out())
                .containsSubsequence(
                        "is already running", "On new1", "allocate_tokens_for_local_replication_factor: 3", "On new2")
                .containsOnlyOnce("     nodetool cleanup")
                .doesNotContain("initial_token:");
    }

    @Test
    void aNewDatacenterGetsTheSystemKeyspacesBeforeItsRebuilds() {
        assertThat(plan("add-datacenter --dc dc2" + ZONES).out())
                .startsWith("Verdict: will work\n")
                .containsSubsequence(
                        "ALTER KEYSPACE system_auth",
                        "repair -full system_auth",
                        "auto_bootstrap: false",
                        "ALTER KEYSPACE system_auth",
                        "'dc1': 3, 'dc2': 3",
                        "ALTER KEYSPACE ks",
                        "nodetool rebuild -- dc1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "add --count 3 --free 1GiB" + ZONES,
                "shrink --count 2 --down 10.0.0.2" + SIX,
                "add-datacenter --dc dc2 --rack a,b,c" + ZONES,
                "remove-datacenter --dc us-west-2" + NEW_DC + SHOP,
                "replace --node n --dead 10.0.0.2 --down 10.0.0.2" + SIX
            })
    void theWrittenScenarioRunsAsPlanned(String line, @TempDir Path folder) {
        Path file = folder.resolve("plan.yaml");
        var plan = json(line + " --load 40MiB", "-o", file.toString());
        var scenario = ScenarioReader.read(file);

        var run = new RingRunner().run(scenario, scenario.seed(), RunListener.SILENT);

        assertThat(plan.get("verdict").asText()).startsWith("will work");
        assertThat(run.operations())
                .hasSizeGreaterThanOrEqualTo(plan.get("steps").size())
                .allSatisfy(operation -> assertThat(operation.outcome())
                        .as(operation.reason())
                        .isEqualTo(Expectation.Outcome.COMPLETED));
        assertThat(run.operations().stream()
                        .flatMap(operation -> operation.sessions().stream())
                        .mapToLong(session -> session.bytesReceived() + session.bytesSent())
                        .sum())
                .isCloseTo(plan.get("totalBytes").asLong(), withinPercentage(3));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.1 | repair, node: n1, sequential: true | nodetool repair | --sequential
            3.11 | repair, node: n1, preview: true | cannot preview | nodetool repair
            0.6 | flush, node: n1 | nodetool -h localhost flush shop | nodetool status
            0.6 | rebuild, node: n1 | nodetool -h localhost repair shop | localhost rebuild
            0.6 | alter, node: n1, replication_factor: 3 | change the replication | cqlsh
            """)
    void aRunbookHasOnlyTheCommandsOfItsVersion(String profile, String step, String present, String absent) {

        String scenario = """
            ringsim: 1
            profile: "%s"
            ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1 } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { data_per_node: 9GiB } } }
            timeline: [{ at: 1s, do: %s }]
            """.formatted(profile, step);

        var ran = CommandResult.piped(scenario, "plan", "-", "-F", "json");

        assertThat(ran.json().get("runbook").toString())
                .as(ran.json().path("reason").asText())
                .contains(present)
                .doesNotContain(absent);
    }

    @Test
    void aRebuildMentionsNoLostReplica() {
        assertThat(plan("rebuild" + SIX + " --node "
                                + json("add" + SIX).at("/peers/0/from").asText())
                        .out())
                .contains("one replica")
                .doesNotContain("lost replica");
    }

    /** A throttle limits both, so their plans have no range. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "decommission --node 10.238.43.120 --ring @14-scylla-decommission-900g-1.3.txt --replication SimpleStrategy:3 | 10 | 20",
                "cleanup --node n1 --ring @troubles/t3-no-space.yaml --free 1TiB | 12.44 | 1"
            })
    void aThrottledOperationTakesAboutTheExpectedHours(String line, double hours, int percent) {
        assertThat(hours(json(line), "likely")).isCloseTo(hours, withinPercentage(percent));
    }
}
