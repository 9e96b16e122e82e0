package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.cli.CommandResult;
import io.ringsim.report.RunFolder;
import io.ringsim.report.player.Recording.RequestInterval;
import io.ringsim.ring.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplainCommandTest {
    /** A short version of {@code cassandra-pitfalls/gc-grace-passed}. */
    private static final String SCENARIO = """
            ringsim: 1
            profile: "4.1"
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1, tokens: even } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 3, row: 20B } } }
            model: { commitlog_sync: batch, max_hint_window: 0s, storage: { gc_grace: 1s } }
            workload: { clients: 1, rate: 6/s, mix: { writes: 50%, deletes: 50% }, keys: { count: 10 }, for: 8s, equal_timestamps: 1%, clock_skew: 2s }
            timeline: [{ at: 4s, fault: crash, node: n3, restart_after: 8s }]
            expect: [{ violated: client reads are consistent with writes }]
            """;

    @TempDir
    private static Path out = Path.of("");

    private static String printed = "";

    @BeforeAll
    static void storeARunThatFailsAsExpected() throws IOException {
        Path file = Files.writeString(out.resolve("returns.yaml"), SCENARIO);
        CommandResult ran = CommandResult.with("run", file.toString(), "--out", out.toString());

        assertThat(ran.exitCode()).as(ran.out() + ran.err()).isZero();
        printed = ran.out();
    }

    private static Path run() {
        return out.resolve("returns").resolve("42");
    }

    @Test
    void theRunPrintsTheCommandAndItsReportOpensWithTheHistory() throws IOException {
        assertThat(printed).contains("./ringsim explain " + run());
        // AssertJ's containsSubsequence takes quadratic time.
        assertThat(Files.readString(run().resolve("report.html")))
                .containsPattern("(?s)History of key k.*?Fails as expected.*?<svg.*?tombstone.*?id=\"player\"");
    }

    @Tag("full")
    @Test
    void aReportHasTheMessageOfAViolationOnce(@TempDir Path other) throws IOException {
        Path file = Files.writeString(other.resolve("returns.yaml"), SCENARIO.replaceAll("expect:.*", ""));
        CommandResult.with("run", file.toString(), "--out", other.toString());

        for (var folder : List.of(run(), other.resolve("returns").resolve("42"))) {
            var failed =
                    RunFolder.read(folder).result().invariants().stream().flatMap(check -> check.violations().stream());
            assertThat(Files.readString(folder.resolve("report.html")))
                    .contains("a deleted value returned")
                    .containsOnlyOnce(failed.findFirst().orElseThrow());
        }
    }

    @Test
    void explainsTheOffendingKeyOfTheVerdict() {
        var offending = CommandResult.with("report", run().toString(), "--format", "json")
                .json()
                .get("offending");

        var history = CommandResult.with("explain", run().toString(), "--format", "json")
                .json();

        assertThat(offending.get("check").asText()).isEqualTo("client reads are consistent with writes");
        assertThat(history.get("location").get("key")).isEqualTo(offending.get("key"));
        assertThat(history.get("events").findValuesAsText("event"))
                .containsSubsequence("logged", "fault", "read", "repaired", "failed");
        assertThat(history.get("events").findValuesAsText("focus")).containsOnlyOnce("decisive");
        assertThat(history.get("events").findValuesAsText("detail"))
                .contains("omits a tombstone that is older than gc_grace");
    }

    @Test
    void theTextFitsAScreenEndsAtTheFailureAndMarksTheReadThatOmitsTheTombstone() {
        String text = CommandResult.with("explain", run().toString()).out();
        String all = CommandResult.with("explain", run().toString(), "--all").out();

        assertThat(text.lines()).hasSizeLessThanOrEqualTo(25);
        assertThat(text)
                .containsPattern("(?m)^>.* read .*omits a tombstone")
                .containsPattern(" failed .*\n\n> the decisive event.*\nNot shown: \\d+ events. Add --all");
        assertThat(all).hasSizeGreaterThan(text.length()).contains(" synced ").doesNotContain("Not shown");
    }

    /** The ring has changed before the failure, and the read that fails also reaches a replica that does not respond. */
    @Tag("full")
    @Test
    void aRunThatEndsAtItsFailureIsReportedUpToThatMoment(@TempDir Path other) throws IOException {
        var file = Path.of(System.getProperty("ringsim.root"), "examples/tutorial/6-bug.yaml");
        CommandResult.with("run", file.toString(), "--out", other.toString());
        var folder = other.resolve("6-bug/42");
        var stored = RunFolder.read(folder);
        var history = new ObjectMapper().readTree(folder.resolve("explain.json").toFile());

        long requests = stored.result().clients().orElseThrow().total().count();
        var intervals = stored.recording().clients().get(0).intervals();
        assertThat(intervals.stream().mapToLong(RequestInterval::succeeded).sum())
                .isEqualTo(requests);
        assertThat(stored.result().metrics()).containsEntry("clients.requests", (double) requests);

        var failed = stored.result().failure().orElseThrow().location().orElseThrow();
        assertThat(history.at("/location/range")).map(JsonNode::asText).isEqualTo(failed.range());
        assertThat(history.at("/location/replicas"))
                .map(node -> new NodeId(node.asText()))
                .isEqualTo(failed.replicas());
        assertThat(failed.replicas()).doesNotContain(new NodeId("n1"));
        assertThat(CommandResult.with("explain", folder.toString(), "--key", "k1")
                        .out()
                        .lines()
                        .findFirst())
                .hasValueSatisfying(
                        title -> assertThat(title).contains("replicas").doesNotContain("n1"));
        assertThat(history.get("events"))
                .filteredOn(event -> event.path("focus").asText().equals("decisive"))
                .map(event ->
                        event.get("node").asText() + " " + event.get("mark").asText())
                .containsExactly("n4 tombstone_omitted");
        assertThat(history.get("events"))
                .filteredOn(event -> event.path("mark").asText().equals("tombstone_omitted"))
                .isNotEmpty()
                .noneMatch(event -> event.get("value").asText().equals("tombstone"));
    }

    @Test
    void aFailureThatNamesNoKeyIsExplainedByTheFaultsAndOperations() throws IOException {
        Path file = Files.writeString(out.resolve("refused.yaml"), """
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
                keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 } } }
                timeline: [{ at: 1s, fault: pause, node: n3, for: 1s }, { at: 5s, do: decommission, node: n2 }]
                """);
        CommandResult.with("run", file.toString(), "--out", out.toString());

        var ran = CommandResult.with(
                "explain", out.resolve("refused").resolve("42").toString());

        assertThat(ran.out()).as(ran.err()).containsSubsequence("pause n3", "decommission refused", " failed ");
    }

    @Test
    void explainsAnyOtherKey() {
        CommandResult ran = CommandResult.with("explain", run().toString(), "--key", "0x6b31", "--format", "csv");

        assertThat(ran.out())
                .startsWith("at,node,event,value,timestamp,holds,detail,until,focus\n")
                .contains(",read,");
    }

    @Test
    void listsTheEntriesOfTheMetadataLog() {
        var ran = CommandResult.with("explain", run().toString(), "--metadata");

        assertThat(ran.out()).containsPattern("0s +n. +chosen +epoch 0 +voters \\[n1, .*; hash \\w+");
    }

    @Test
    void explainsKeysAndRangesOfARingWithBothKindsOfTable() throws IOException {
        Path file = Files.writeString(out.resolve("mixed.yaml"), """
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
                keyspaces:
                  shop:
                    replication: { class: SimpleStrategy, replication_factor: 3 }
                    tables: { orders: { rows: 3, row: 20B }, events: { data_per_node: 1GiB, writes: 100/s } }
                workload: { rate: 5/s, keys: { count: 2 }, for: 3s }
                """);
        CommandResult.with("run", file.toString(), "--out", out.toString());
        String run = out.resolve("mixed").resolve("42").toString();

        var key = CommandResult.with("explain", run, "--key", "k0");
        var range = CommandResult.with("explain", run, "--key", "(0,4000000000000000000]");

        assertThat(key.out()).as(key.err()).contains("shop.orders");
        assertThat(range.out()).as(range.err()).contains("shop.events", "initial data");
    }

    @Test
    void rejectsAnUnknownKey() {
        CommandResult ran = CommandResult.with("explain", run().toString(), "--key", "k77");

        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.out()).isEmpty();
        assertThat(ran.err()).contains("this run has no such key");
    }
}
