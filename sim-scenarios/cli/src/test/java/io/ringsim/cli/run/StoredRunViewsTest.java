package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.spi.StartupLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code trace --startup}, and {@code status}, {@code gossipinfo} and {@code netstats} on stored runs. */
class StoredRunViewsTest {
    private static final List<String> PROFILES = List.of("0.6", "4.1", "ringsim");
    private static final String SCENARIO = """
        ringsim: 1
        name: views
        profile: "%s"
        ring: { datacenters: { dc1: { racks: [r1], nodes: 2, num_tokens: 1, tokens: even } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 2 }
            tables: { orders: { data_per_node: 60MiB, sstables: 3 } }
        model: { stream_throughput_outbound: 1MiB/s }
        timeline:
          - { at: 2s, fault: crash, node: n2 }
          - { at: 5s, do: start, node: n2 }
          - { at: 20s, do: bootstrap, node: n3, tokens: [4611686018427387904] }
        """;

    @TempDir
    private static Path out = Path.of("");

    @BeforeAll
    static void storeRuns() throws IOException {
        for (var profile : PROFILES) {
            var file = Files.writeString(out.resolve(profile + ".yaml"), SCENARIO.formatted(profile));
            var ran = CommandResult.with(
                    "run", file.toString(), "--out", out.resolve(profile).toString());
            assertThat(ran.exitCode()).as(ran.out() + ran.err()).isZero();
        }
    }

    @Test
    void firstStartsRestartsAndJoinsReportAllStepsInOrder() {
        var titles =
                Stream.of(StartupLog.Step.values()).map(StartupLog.Step::title).toList();
        for (var profile : PROFILES) {
            var shown = show(profile, "trace", "--startup", "-F", "json");

            assertThat(shown.json().findValuesAsText("step"))
                    .as(profile)
                    .isEqualTo(Stream.of(titles, titles, titles, titles)
                            .flatMap(List::stream)
                            .toList());
            assertThat(shown.out())
                    .contains("(configured)", "(stored), generation 1767225605 (was 1767225600)")
                    .contains("is a seed and founds the ring", "has joined before", "the node is not a seed");
        }
    }

    @Test
    void tokensThatTheLockFileListsAreStillReportedAsRandom() throws IOException {
        var file = Files.writeString(out.resolve("random.yaml"), """
            ringsim: 1
            name: views
            profile: "0.6"
            ring: { datacenters: { dc1: { nodes: 1, num_tokens: 1 } } }
            keyspaces:
              shop:
                replication: { class: SimpleStrategy, replication_factor: 1 }
                tables: { orders: { data_per_node: 1MiB } }
            timeline:
              - { at: 1s, do: bootstrap, node: n2, auto_bootstrap: false }
              - { at: 9s, do: bootstrap, node: n3, auto_bootstrap: false, tokens: [1000] }
            expect: [{ violated: every replica holds its ranges }]
            """);
        var ran = CommandResult.with(
                "run", file.toString(), "--out", out.resolve("random").toString());

        assertThat(ran.exitCode()).as(ran.out() + ran.err()).isZero();
        assertThat(show("random", "trace", "--startup").out())
                .containsPattern("n1 .* token \\d+ \\(random\\)")
                .containsPattern("n2 .* token \\d+ \\(random\\)")
                .containsPattern("n3 .* token 1000 \\(configured\\)");
    }

    @Tag("full")
    @Test
    void statusFollowsABootstrap() {
        for (var profile : List.of("4.1", "ringsim")) {
            assertThat(show(profile, "status", "--at", "1s").out())
                    .contains("UN  n2")
                    .doesNotContain("n3");
            assertThat(show(profile, "status", "--at", "40s").out()).contains("UJ  n3");
            assertThat(show(profile, "status", "--node", "n3").out()).contains("UN  n1", "UN  n2", "UN  n3");
        }
    }

    @Test
    void gossipinfoShowsTheCopyThatTheChosenNodeHas() {
        assertThat(show("4.1", "gossipinfo", "--at", "5s", "--node", "n1").out())
                .containsPattern("/n2\n  generation:1767225600\n  heartbeat:\\d+\n  STATUS:\\d+:NORMAL,");
        assertThat(show("4.1", "gossipinfo", "--at", "5s", "--node", "n2").out())
                .contains("/n2\n  generation:1767225605");
        assertThat(show("0.6", "gossipinfo").out())
                .contains("MOVE:", "LOAD-INFORMATION:")
                .doesNotContain("RACK");
        assertThat(show("ringsim", "gossipinfo").out()).contains("  version:", "TOKENS:4611686018427387904");
    }

    @Test
    void netstatsShowsOnlySessionsInProgress() {
        assertThat(show("4.1", "netstats", "--at", "65s").out())
                .contains("n3 Mode: JOINING")
                .containsPattern("Receiving \\d+ files, \\d+ bytes total");
        assertThat(show("4.1", "netstats").out()).contains("Not sending any streams.");
    }

    @Test
    void theJsonOfNetstatsHasTheNumbersOfItsTextLines() {
        var page = show("4.1", "netstats", "--at", "65s", "-F", "json").json();
        var transfer = page.at("/transfers/0");
        var file = transfer.at("/files/0");

        assertThat(transfer.get("node").asText()).isEqualTo("n3");
        assertThat(transfer.get("direction").asText()).isEqualTo("receiving");
        assertThat(page.at("/streams/0").asText())
                .isEqualTo("Streaming " + transfer.get("plan").asText());
        assertThat(page.at("/streams/2").asText())
                .contains(
                        "Receiving %s files, %s bytes total. Already received %s files"
                                .formatted(
                                        transfer.get("totalFiles"),
                                        transfer.get("totalBytes"),
                                        transfer.get("transferredFiles")),
                        "), " + transfer.get("transferredBytes") + " bytes total");
        assertThat(page.at("/streams/3").asText())
                .contains(file.get("name").asText() + " " + file.get("transferredBytes") + "/" + file.get("totalBytes"))
                .endsWith("/" + transfer.get("peer").asText());
    }

    @Test
    void aRoundNeedsTwoDifferentNodes() {
        assertRejected("a round is between two different nodes", "trace", "n3", "n3", "--round");
        assertRejected("a round is between two different nodes", "trace", "n1", "n2", "n3", "--round");
    }

    @Test
    void aTimeBeforeTheFirstRoundIsReported() {
        assertThat(show("4.1", "trace", "n1", "--round", "--until", "0s").err())
                .isEqualTo("No gossip round from n1 has happened by 0s; use a later --until, or omit it.\n");
    }

    @Test
    void rejectsWhatCannotBeShown() {
        assertRejected("is after the end of the run", "status", "--at", "9h");
        assertRejected("n2 is down at 3", "status", "--at", "3s", "--node", "n2");
        assertRejected("there is no node n3 at 3", "netstats", "--at", "3s", "--node", "n3");
        assertRejected("cannot be combined", "status", "--live", "127.0.0.1:1");
        assertRejected("does not apply to --startup", "trace", "--startup", "--last", "3");
        assertRejected("no node n9 starts", "trace", "n9", "--startup");
        assertThat(CommandResult.with("status", "--live", "127.0.0.1:1", "--at", "1s")
                        .err())
                .contains("applies only to a stored run");
    }

    private static void assertRejected(String problem, String command, String... options) {
        var ran = run("4.1", command, options);
        assertThat(ran.exitCode()).as(ran.err()).isEqualTo(2);
        assertThat(ran.err()).contains(problem);
    }

    private static CommandResult show(String profile, String command, String... options) {
        var ran = run(profile, command, options);
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        assertThat(ran.err()).doesNotContain("differs");
        return ran;
    }

    private static CommandResult run(String profile, String command, String... options) {
        var folder = out.resolve(profile).resolve("views/42").toString();
        return CommandResult.with(
                Stream.concat(Stream.of(command, folder), Stream.of(options)).toArray(String[]::new));
    }
}
