package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.cli.CommandResult;
import io.ringsim.fixtures.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanCommandTest {
    private static final List<String> BENCH = List.of("--keyspace", "bench", "--replication", "SimpleStrategy:2");

    private static CommandResult plan(String operation, String moment, String... more) {
        var args = new ArrayList<>(List.of(
                "plan",
                operation,
                "--ring",
                CommandResult.captured("ring-" + moment + ".txt"),
                "--status",
                CommandResult.captured("status-" + moment + ".txt")));
        args.addAll(BENCH);
        args.addAll(List.of(more));
        return CommandResult.with(args.toArray(String[]::new));
    }

    private static JsonNode measured(String name) throws IOException {
        return new ObjectMapper()
                .readTree(Golden.resource("cassandra-5.0.5/" + name + "-measured.json")
                        .toFile())
                .get("by_peer");
    }

    @Test
    void matchesAMeasuredBootstrap() throws IOException {
        CommandResult ran =
                plan("bootstrap", "joining", "--node", "127.0.9.4", "--throughput", "2MiB/s", "--format", "json");
        JsonNode measured = measured("bootstrap");

        assertThat(ran.exitCode()).as(ran.err()).isZero();
        assertThat(ran.json().get("peers")).hasSize(3).allSatisfy(peer -> {
            double real = measured.get(peer.get("from").asText())
                    .get("bench.t")
                    .get("bytes")
                    .asDouble();
            assertThat(peer.get("bytes").asDouble()).isCloseTo(real, within(real * 0.03));
        });
        // The real node took 55.7 s from JOINING to NORMAL. The plan also counts 13 s of waits before JOINING.
        assertThat(Duration.parse(ran.json().get("duration").get("likely").asText())
                        .minusSeconds(13))
                .isBetween(Duration.ofSeconds(53), Duration.ofSeconds(58));
        assertThat(ran.json().get("limitedBy").asText()).contains("stream throttle of 127.0.9.1 at 2 MiB/s");
    }

    @Test
    void theHeadlineCountsALastNodeInTheSingular(@TempDir Path folder) throws IOException {
        var ring = Files.writeString(folder.resolve("pair.yaml"), """
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 2, num_tokens: 4 } } }
                keyspaces:
                  shop:
                    replication: { class: SimpleStrategy, replication_factor: 1 }
                    tables: { orders: { data_per_node: 1MiB } }
                """);

        var ran = CommandResult.with("plan", "decommission", "--ring", ring.toString(), "--node", "n2");

        assertThat(ran.out()).as(ran.err()).contains("ring: 2 -> 1 node, shop");
    }

    @Test
    void matchesAMeasuredDecommission() throws IOException {
        CommandResult ran = CommandResult.with(
                "plan",
                "decommission",
                "--ring",
                CommandResult.captured("describering-after.txt"),
                "--status",
                CommandResult.captured("status-after.txt"),
                "--node",
                "127.0.9.4",
                "--sstables",
                "22",
                "--free",
                "1GiB",
                "--format",
                "json");
        JsonNode measured = measured("decommission");

        assertThat(ran.exitCode()).as(ran.err()).isZero();
        assertThat(ran.json().get("peers")).hasSize(3).allSatisfy(peer -> {
            double real = measured.get(peer.get("to").asText())
                    .get("bench.t")
                    .get("bytes")
                    .asDouble();
            assertThat(peer.get("bytes").asDouble()).isCloseTo(real, within(real * 0.03));
        });
    }

    @Test
    void printsAPlanAsText() {
        Golden.check(
                CommandResult.golden("plan-bootstrap.txt"),
                plan("bootstrap", "joining", "--node", "127.0.9.4", "--throughput", "2MiB/s")
                        .out());
    }

    @Test
    void rangesAddUpToPeers() {
        JsonNode json = plan("bootstrap", "joining", "--node", "127.0.9.4", "--format", "json")
                .json();
        var byPeer = new TreeMap<String, Long>();
        json.get("keyspaces")
                .get(0)
                .get("fetch")
                .forEach(range -> byPeer.merge(
                        range.get("from").asText(), range.get("bytes").asLong(), Long::sum));

        json.get("peers")
                .forEach(peer -> assertThat(byPeer)
                        .containsEntry(
                                peer.get("from").asText(), peer.get("bytes").asLong()));
        assertThat(json.get("totalBytes").asLong())
                .isEqualTo(byPeer.values().stream().mapToLong(Long::longValue).sum());
        assertThat(json.get("tokens")).hasSize(16).allMatch(JsonNode::isTextual);
        assertThat(json.get("ownershipAfter").get("127.0.9.4").asDouble()).isCloseTo(0.429, within(0.001));
        assertThat(json.get("keyspaces").get(0).get("name").asText()).isEqualTo("bench");
    }

    @Test
    void printsRangesAsLines() {
        CommandResult csv = plan("bootstrap", "joining", "--node", "127.0.9.4", "--format", "csv");
        CommandResult lines = plan("bootstrap", "joining", "--node", "127.0.9.4", "--format", "ndjson");

        assertThat(csv.out().lines()).first().isEqualTo("keyspace,left,right,from,to,bytes");
        assertThat(lines.out().lines().count()).isEqualTo(csv.out().lines().count());
    }

    @Test
    void reportsOperationsThatCassandraWouldReject() {
        CommandResult others =
                plan("bootstrap", "joining", "--node", "127.0.9.5", "--num-tokens", "4", "--format", "json");
        CommandResult tooFew = CommandResult.with(
                "plan",
                "decommission",
                "--ring",
                CommandResult.captured("ring-before.txt"),
                "--replication",
                "SimpleStrategy:3",
                "--node",
                "127.0.9.1",
                "--format",
                "json");
        CommandResult taken =
                plan("bootstrap", "before", "--node", "127.0.9.5", "--tokens", "-7912908803613548926", "-F", "json");
        CommandResult alive = plan("remove", "before", "--node", "127.0.9.1", "-F", "json");
        CommandResult sourceDown =
                plan("bootstrap", "joining", "--node", "127.0.9.4", "--down", "127.0.9.2", "-F", "json");

        assertThat(List.of(others, tooFew, taken, alive)).allSatisfy(ran -> {
            assertThat(ran.exitCode()).as(ran.err()).isEqualTo(1);
            assertThat(ran.json().get("schema").asText()).isEqualTo("ringsim/plan/1");
            assertThat(ran.json().get("refused").asText()).isNotBlank();
            assertThat(ran.json().get("verdict").asText()).isEqualTo("refused");
        });
        assertThat(plan("remove", "before", "--node", "127.0.9.1").out())
                .startsWith("Verdict: refused\n! remove 127.0.9.1: ");
        assertThat(sourceDown.exitCode()).isEqualTo(1);
        assertThat(sourceDown.json().get("verdict").asText()).isEqualTo("will fail");
    }

    /** One of four nodes leaves, and the only other node in its rack has to receive all of its data. */
    @Test
    void predictsThatAReceiversDiskFillsUp() {
        String text = """
                ringsim: 1
                ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 4, num_tokens: 4 } } }
                keyspaces:
                  shop:
                    replication: { class: NetworkTopologyStrategy, dc1: 3 }
                    tables: { orders: { data_per_node: { n1: 700MiB, n4: 700MiB, others: 700MiB }, sstables: 4 } }
                model: { disk: { capacity: 1GiB } }
                timeline:
                  - { at: 10s, do: decommission, node: n4 }
                """;

        var plan = CommandResult.piped(text, "plan", "decommission", "--ring", "-", "--node", "n4", "-F", "json")
                .json();

        assertThat(plan.get("reason").asText())
                .contains("cannot receive on n1: Not enough disk space for 700 MiB", "with 324 MiB free");
        assertThat(plan.get("warnings").toString()).contains("n1 has no room for the ", ", on a disk of 1 GiB");
    }

    @Test
    void plansEveryOperation() {
        assertThat(List.of(
                        plan("bootstrap", "before", "--node", "n9", "--num-tokens", "8"),
                        plan("bootstrap", "before", "--node", "n9", "--num-tokens", "8", "--allocation", "even"),
                        plan(
                                "bootstrap",
                                "before",
                                "--node",
                                "n9",
                                "--tokens",
                                "5,-5",
                                "--rack",
                                "r9",
                                "--no-strict",
                                "--free",
                                "9GiB"),
                        plan("decommission", "after", "--node", "127.0.9.4", "--free", "9GiB"),
                        plan("remove", "before", "--node", "127.0.9.1", "--down", "127.0.9.1", "--free", "9GiB"),
                        plan(
                                "replace",
                                "before",
                                "--node",
                                "n9",
                                "--dead",
                                "127.0.9.1",
                                "--down",
                                "127.0.9.1",
                                "--free",
                                "9GiB"),
                        plan("rebuild", "before", "--node", "127.0.9.1", "--free", "9GiB"),
                        CommandResult.with(
                                "plan",
                                "move",
                                "--ring",
                                CommandResult.golden("one-token-ring.txt").toString(),
                                "--replication",
                                "SimpleStrategy:2",
                                "--node",
                                "10.0.0.2",
                                "--token",
                                "42",
                                "--free",
                                "9TiB")))
                .allSatisfy(ran -> {
                    assertThat(ran.exitCode()).as(ran.err()).isZero();
                    assertThat(ran.out())
                            .startsWith("Verdict: will work")
                            .contains("Duration")
                            .contains("Ownership");
                });
    }

    @Tag("full")
    @Test
    void allocatesTokensThatBalanceTheRing() {
        JsonNode samples = plan(
                        "bootstrap", "before", "--node", "n9", "--allocation", "random", "--variations", "-F", "json")
                .json()
                .get("samples");
        double random = samples.at("/balance/median").asDouble();
        JsonNode even = plan(
                        "bootstrap",
                        "before",
                        "--node",
                        "n9",
                        "--num-tokens",
                        "16",
                        "--allocation",
                        "even",
                        "--variations",
                        "-F",
                        "json")
                .json();

        assertThat(even.get("balanceAfter").get(0).get("skew").asDouble()).isLessThan(random);
        assertThat(even.has("samples")).isFalse();
        assertThat(samples.at("/totalBytes/median").asLong())
                .isStrictlyBetween(
                        samples.at("/totalBytes/lowest").asLong(),
                        samples.at("/totalBytes/highest").asLong());
    }

    @Test
    void rejectsInvalidArguments() {
        assertThat(List.of(
                        plan("bootstrap", "before", "--node", "127.0.9.1"),
                        plan("bootstrap", "before", "--node", "n 9"),
                        plan("bootstrap", "before", "--node", "n9", "--tokens", "1,1"),
                        plan("bootstrap", "before", "--node", "n9", "--tokens", "1,x"),
                        plan("bootstrap", "before", "--node", "n9", "--tokens", "9223372036854775808"),
                        plan("bootstrap", "before", "--node", "n9", "--tokens", "1", "--num-tokens", "2"),
                        plan("bootstrap", "before", "--node", "n9", "--num-tokens", "-1"),
                        plan("bootstrap", "before", "--node", "n9", "--allocation", "clever"),
                        plan("bootstrap", "joining", "--node", "127.0.9.4", "--num-tokens", "2"),
                        plan("decommission", "before", "--node", "127.0.9.9"),
                        plan("decommission", "joining", "--node", "127.0.9.4"),
                        plan("replace", "before", "--node", "n9", "--dead", "n8"),
                        plan("rebuild", "before", "--node", "127.0.9.1", "--from", "dc7"),
                        plan("decommission", "before", "--node", "127.0.9.1", "--down", "127.0.9.7"),
                        plan("decommission", "before", "--node", "127.0.9.1", "--throughput", "24"),
                        plan("decommission", "before", "--node", "127.0.9.1", "--ring-delay", "30"),
                        plan("decommission", "before", "--node", "127.0.9.1", "--profile", "9"),
                        plan("decommission", "before", "--node", "127.0.9.1", "--load", "lots"),
                        plan("decommission", "before", "--node", "127.0.9.1", "--load", "1GiB", "--load", "2GiB"),
                        plan("decommission", "before", "--node", "127.0.9.1", "--sstables", "-4"),
                        plan("add", "before", "--count", "0"),
                        plan("add", "before", "--node", "a,a"),
                        plan("add", "before", "--free", "n7=1GiB"),
                        plan("add", "before", "--compaction", "fast"),
                        plan("add", "before", "--profile", "4.0", "--entire-sstable-throughput", "1MiB/s"),
                        plan("shrink", "before", "--count", "3"),
                        plan("add-datacenter", "before", "--dc", "dc2"),
                        plan("remove-datacenter", "before", "--dc", "datacenter1"),
                        CommandResult.with(
                                "plan", "-F", "json", "add", "--ring", CommandResult.captured("ring-before.txt")),
                        CommandResult.with("plan"),
                        CommandResult.with("plan", "explode")))
                .allSatisfy(ran -> {
                    assertThat(ran.exitCode()).as(ran.out() + ran.err()).isEqualTo(2);
                    assertThat(ran.out()).isEmpty();
                    assertThat(ran.err()).isNotBlank().doesNotContain("\tat ");
                });
    }

    @Test
    void listsItsAssumptions() {
        JsonNode unknown = CommandResult.with(
                        "plan",
                        "decommission",
                        "--ring",
                        CommandResult.captured("describering-before.txt"),
                        "--node",
                        "127.0.9.1",
                        "--force",
                        "--format",
                        "json")
                .json();
        JsonNode given = CommandResult.with(
                        "plan",
                        "decommission",
                        "--ring",
                        CommandResult.captured("describering-before.txt"),
                        "--node",
                        "127.0.9.1",
                        "--force",
                        "--load",
                        "1GiB",
                        "--format",
                        "json")
                .json();

        assertThat(unknown.get("totalBytes").asLong()).isZero();
        assertThat(unknown.get("notes").toString()).contains("no load is known");
        assertThat(given.get("totalBytes").asLong()).isGreaterThan(1L << 29);
        assertThat(given.get("notes").toString()).contains("SSTables");
    }

    @Test
    void aTimelineWithUnsafeRecoverIsPlannedOnlyForARingSimRing() {
        var scenario = """
                ringsim: 1
                profile: "%s"
                ring: { datacenters: { dc1: { nodes: 2, num_tokens: 1 } } }
                keyspaces:
                  shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { data_per_node: 1GiB } } }
                timeline: [{ at: 0s, fault: crash, node: n2 }, { at: 2m, do: unsafe-recover, node: n1, force: true }]
                """;

        assertThat(CommandResult.piped(scenario.formatted("5.0"), "plan", "-").err())
                .contains("Cassandra 5.0 has no unsafe-recover; use replace");
        assertThat(CommandResult.piped(scenario.formatted("ringsim"), "plan", "-")
                        .out())
                .contains("every node except n2 is up", "ringsim admin unsafe-recover");
    }

    @Test
    void aScenarioThatExtendsABaseIsPlanned() {
        assertThat(CommandResult.with("plan", "../../examples/recipes/scale-out.yaml")
                        .out())
                .startsWith("Verdict:")
                .contains("bootstrap");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"flush", "drain --ring x --node n1", "assassinate --help", "unsafe-recover --force", "snapshot"})
    void anOperationWithoutASubcommandPointsToScenariosAndAdmin(String line) {
        var ran = CommandResult.with(("plan " + line).split(" "));

        assertThat(ran.err()).contains("is not an operation of plan", "ringsim admin " + line.replaceFirst(" .*", ""));
        assertThat(ran.exitCode()).isEqualTo(2);
    }
}
