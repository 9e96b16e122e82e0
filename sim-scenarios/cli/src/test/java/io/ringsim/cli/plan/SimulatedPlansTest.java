package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.cli.CommandResult;
import io.ringsim.cli.run.CountingRunner;
import io.ringsim.file.ScenarioReader;
import io.ringsim.fixtures.Golden;
import io.ringsim.history.RunResult;
import io.ringsim.report.RunFolder;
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

/** Checks that a plan is the answer of a run, and that its runbook is safe. */
@Tag("full")
class SimulatedPlansTest {
    private static final String RING = """
        ringsim: 1
        profile: "%s"
        ring: { datacenters: { dc1: { racks: [r1, r2], nodes: 4, num_tokens: 4 } } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 2 }
            tables: { orders: { data_per_node: 1GiB, sstables: 2 } }
        """;

    @TempDir
    private Path folder = Path.of("");

    private static CommandResult plan(String scenario, String line) {
        return CommandResult.piped(scenario, withDisks(scenario, "plan " + line));
    }

    /** Splits a command line. A plan gets large disks, unless the line or the scenario gives their sizes. */
    private static String[] withDisks(String scenario, String line) {
        boolean needsDisks = line.startsWith("plan ") && !line.contains("--free") && !scenario.contains("capacity");
        return (line + (needsDisks ? " --free 1TiB" : "")).split(" ", -1);
    }

    private static JsonNode json(String scenario, String line) {
        var ran = plan(scenario, line + " -F json");
        assertThat(ran.exitCode()).as(ran.err()).isIn(0, 1);
        return ran.json();
    }

    private static String ring(String more) {
        return RING.formatted("ringsim") + more + "\n";
    }

    /** Returns a ring in which a change of replication streams nothing. */
    private static String cassandraRing(String more) {
        return RING.formatted("5.0") + more + "\n";
    }

    private static Duration duration(JsonNode plan, String estimate) {
        return Duration.parse(plan.get("duration").get(estimate).asText());
    }

    @Test
    void theReportIsThatOfTheWrittenScenario() {
        Path scenario = folder.resolve("add.yaml");
        var plan = json(ring(""), "add --ring - --out " + folder.resolve("planned") + " -o " + scenario);

        var run = CommandResult.with("run", scenario.toString(), "--out", folder.toString(), "-F", "json")
                .json();

        var reported = RunFolder.read(folder.resolve("planned/latest")).result();
        assertThat(Path.of(plan.get("report").asText())).content().contains("bootstrap");
        assertThat(reported.traceHash()).isEqualTo(run.get("traceHash").asText());
        var bootstrap = reported.operations().get(0);
        assertThat(duration(plan, "likely"))
                .isCloseTo(bootstrap.ended().minus(bootstrap.started()), Duration.ofMillis(1));
        assertThat(duration(plan, "likely")).isBetween(duration(plan, "low"), duration(plan, "high"));
    }

    private static List<RunResult> simulations(String input, String line) {
        var runner = new CountingRunner();
        var ran = CommandResult.with(runner, input, withDisks(input, line));
        assertThat(ran.exitCode()).as(ran.err()).isIn(0, 1);
        return runner.results();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "add --count 2 --allocation random --ring - | true | []",
                "add --count 3 --free new=1MiB --ring - | false | []",
                "shrink --ring - | false | []",
                "add --reads 1k/s --ring - | true | []",
                "- | false | [{ at: 1s, do: bootstrap, node: n5, auto_bootstrap: false }]",
                "- | true | [{ at: 1s, do: bootstrap, node: n5 }, { at: 1h, fault: pause, node: n1, for: 1s }]",
                "bootstrap --node n5 --ring - | true | [{ at: 1s, do: bootstrap, node: n5 }, { after: previous, do: decommission, node: n1 }, { at: 1h, do: flush, node: n2 }]"
            })
    void aPlanIsOneSimulationThatItsLockFileReplays(String change, boolean cleansUp, String timeline) {
        var runs = simulations(ring("timeline: " + timeline), "plan " + change + " --out " + folder);

        var replay = CommandResult.with("replay", folder.resolve("latest").toString());
        assertThat(runs).hasSize(1);
        assertThat(runs.get(0).operations().stream()
                        .anyMatch(run -> run.operation().equals("cleanup")))
                .isEqualTo(cleansUp);
        assertThat(replay.exitCode()).as("%s", replay).isZero();
    }

    @Test
    void theSummaryOfARingSimulatesAJoinOnceAndNoCleanup() throws IOException {
        var status = Files.readString(Golden.resource("operators/11-status-r-fqdn-joining-4.0.txt"));

        var runs = simulations(status, "ring -");

        assertThat(runs).hasSize(1);
        assertThat(runs.get(0).operations())
                .extracting(RunResult.OperationRun::operation)
                .containsExactly("bootstrap");
    }

    @ParameterizedTest
    @ValueSource(strings = {"add --count 2", "decommission --node n4"})
    void lowAndHighAgreeWithSimulationsOfOtherCostsOfStreaming(String change) {
        var ring = RING.formatted("5.0");
        var line = change + " --ring - --throughput 200MiB/s --set model.stream_entire_sstables=false";

        var plan = json(ring.replace("1GiB", "10GiB"), line);

        var less = json(ring.replace("1GiB", "10GiB, per_rewritten_mib: 9800us"), line);
        var more = json(ring.replace("1GiB", "10GiB, per_rewritten_mib: 125ms"), line);
        assertThat(duration(plan, "low").toMillis())
                .isCloseTo(duration(less, "likely").toMillis(), withinPercentage(2));
        assertThat(duration(plan, "high").toMillis())
                .isCloseTo(duration(more, "likely").toMillis(), withinPercentage(2));
    }

    @Test
    void aPlanSaysWhenVariationsCouldChangeItsVerdict() {
        assertThat(plan(ring(""), "add --count 2 --ring -").out()).doesNotContain("--variations");
        assertThat(plan(ring(""), "remove --node n4 --ring -").out())
                .startsWith("Verdict: will work")
                .doesNotContain("--variations");
        assertThat(plan(ring(""), "add --allocation random --ring -").out()).contains("whether other tokens");
        assertThat(plan(ring(""), "add --reads 1k/s --ring -").out()).contains("whether slower or faster steps");
    }

    @Test
    void variationsFindAStepThatMustEndBeforeTheNextBegins() {
        var text = RING.formatted("5.0") + """
            model: { cpu: { cores: 1, per_rewritten_mib: 1s }, stream_entire_sstables: false }
            timeline: [{ at: 1s, do: decommission, node: n4 }, { at: 25m, fault: crash, node: n2 }]
            """;

        assertThat(plan(text, "-").out())
                .contains("whether slower or faster steps")
                .doesNotContain("depends on the timing");
        assertThat(plan(text, "- --variations").out())
                .contains("the outcome depends on the timing: with the highest cost of streaming, decommission n4")
                .doesNotContain("whether slower");
        assertThat(plan(text.replace("25m", "9m"), "- --variations").out())
                .contains("Verdict: will fail", "the change works with the lowest cost of streaming");
    }

    @Test
    void aPlanAndARunWarnOfTheSameRisks() throws IOException {
        String text = ring("model: { disk: { capacity: 3GiB } }\ntimeline: [{ at: 1s, do: decommission, node: n4 }]");
        Path file = Files.writeString(folder.resolve("shrink.yaml"), text);

        var warnings = json(text, "-").get("warnings");
        var run = CommandResult.with("run", file.toString(), "--out", folder.toString());

        assertThat(warnings.toString()).contains("but a major compaction may need");
        assertThat(warnings)
                .allSatisfy(warning -> assertThat(run.out())
                        .containsIgnoringWhitespaces(
                                "Warning: " + warning.get("message").asText()));
        assertThat(folder.resolve("latest/report.html")).content().contains("but a major compaction may need");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "decommission --node n4 --ring - --reads 25k/s --set model.disk.read_size=16KiB --set model.disk.iops=50k --disk-read 400MiB/s | of the requests fail after the change",
                "- --reads 1k/s | of the requests failed in the minute"
            })
    void aChangeWithAnOutageWillFail(String line, String reason) {
        var steps = "timeline: [{ at: 1s, fault: pause, node: [n1, n3], for: 50s }, { at: 2m, do: flush, node: n2 }]";
        var ran = plan(ring(line.startsWith("-") ? steps : ""), line);

        assertThat(ran.out()).startsWith("Verdict: will fail").containsIgnoringWhitespaces(reason);
        assertThat(ran.exitCode()).isEqualTo(1);
    }

    @Test
    void writesMakeTheDisksGrowAndCanFillThem() {
        var idle = json(ring(""), "add --ring -");
        var busy = json(ring(""), "add --ring - --reads 1k/s --writes 2k/s");
        var full = plan(ring(""), "add --ring - --writes 2k/s --row 4KiB --free 100MiB,new=1TiB");

        assertThat(busy.at("/steps/0/fullestDisk/bytes").asLong())
                .isGreaterThan(idle.at("/steps/0/fullestDisk/bytes").asLong());
        assertThat(busy.get("totalBytes").asLong())
                .isGreaterThan(idle.get("totalBytes").asLong());
        assertThat(full.out()).startsWith("Verdict: will fail").doesNotContain("Runbook");
    }

    @Test
    void aRebuildFromAnEmptyDatacenterFailsAndItsRunbookNamesTheOldOne() {
        var ran = CommandResult.with(
                "plan",
                "rebuild",
                "--node",
                "10.8.3.21",
                "--replication",
                "NetworkTopologyStrategy:3",
                "--ring",
                Golden.resource("operators/37-new-dc-still-empty-4.0.txt").toString());

        assertThat(ran.exitCode()).isEqualTo(1);
        assertThat(ran.out())
                .startsWith("Verdict: will fail\n! rebuild 10.8.3.21: its sources are empty")
                .contains("the system keyspaces have replicas in every datacenter")
                .contains("10.2 GiB is missed", "     nodetool rebuild -- us-west-2\n")
                .doesNotContain("nodetool rebuild\n");
    }

    @Test
    void aRebuildFromNodesThatJoinedEmptyFails() {
        var plan = json(cassandraRing("""
            timeline:
              - { at: 1s, do: bootstrap, node: n5, dc: dc2, auto_bootstrap: false }
              - { after: previous, do: bootstrap, node: n6, dc: dc2, auto_bootstrap: false }
              - { after: previous, do: alter, node: n1, dc: dc2, replication_factor: 2 }
              - { after: previous, do: rebuild, node: n5 }
            """).replace("num_tokens: 4 }", "num_tokens: 4 }, dc2: { nodes: 0 }"), "-");

        assertThat(plan.at("/steps/3/verdict").asText()).isEqualTo("will fail");
        assertThat(plan.get("runbook")).isEmpty();
    }

    @Test
    void noCleanupFollowsAChangeThatLeavesReplicasEmpty() {
        var ran = plan(ring("timeline: [{ at: 1s, do: bootstrap, node: n5, auto_bootstrap: false }]"), "-");

        assertThat(ran.out())
                .startsWith("Verdict: will work, with risks")
                .contains("until rebuild or repair has run on n5", "nodetool repair -full")
                .doesNotContain("nodetool cleanup");
    }

    @Test
    void aTimelineThatCleansUpWhileAReplicaIsEmptyFails() {
        var ran = plan(
                ring(
                        "timeline: [{ at: 1s, do: bootstrap, node: n5, auto_bootstrap: false }, { after: previous, do: cleanup, node: all }]"),
                "-");

        assertThat(ran.out())
                .startsWith("Verdict: will fail")
                .contains("while n5 never got the data")
                .doesNotContain("Runbook");
    }

    @ParameterizedTest
    @CsvSource({
        "remove-datacenter --dc us-west-2, only empty replicas remain",
        "rebuild --node 10.8.3.21 --from k8s-1, its sources are empty"
    })
    void aChangeThatReliesOnAnEmptyDatacenterFailsInAPlanAndInARun(String change, String reason) throws IOException {
        Path scenario = folder.resolve("change.yaml");
        String status = Files.readString(Golden.resource("operators/37-new-dc-still-empty-4.0.txt"));

        var plan = json(status, change + " --ring - --replication NetworkTopologyStrategy:3 -o " + scenario);
        var run = CommandResult.with("run", scenario.toString(), "--out", folder.toString());

        assertThat(plan.get("reason").asText()).contains(reason);
        assertThat(run.exitCode()).as(run.out()).isEqualTo(1);
        assertThat(run.out()).contains("lacks data after");
    }

    @Test
    void aRetriedStepIsARiskAndIncludesItsFailedAttempts() {
        var plan = json(RING.formatted("4.1") + """
            timeline:
              - { at: 1s, do: decommission, node: n4, retry: 2m }
              - { at: 35s, fault: crash, node: n2, restart_after: 5m }
            """, "-");

        assertThat(plan.get("verdict").asText()).isEqualTo("will work, with risks");
        assertThat(plan.get("warnings").toString()).contains("decommission n4 needs ");
        assertThat(duration(plan, "likely")).isGreaterThan(Duration.ofMinutes(5));
    }

    @Test
    void aCleanupIsNotBlamedForALaterGap() {
        var plan = json(cassandraRing("""
            timeline:
              - { at: 1s, do: alter, node: n1, replication_factor: 1 }
              - { after: previous, do: cleanup, node: all }
              - { after: previous, do: alter, node: n1, replication_factor: 2 }
            """), "-");

        assertThat(plan.get("verdict").asText()).isEqualTo("will work, with risks");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-", "remove --ring - --node n3 --force"})
    void aForcedRemovalHasBothCommandsAndNamesTheMissingData(String arguments) {
        var ran = plan(RING.formatted("4.1") + """
            timeline:
              - { at: 0s, fault: crash, node: n3 }
              - { at: 2m, do: remove, node: n3 }
              - { at: 2m35s, do: remove, node: n3, force: true }
            """, arguments);

        assertThat(ran.out())
                .containsSubsequence("will lack data", "nodetool removenode HOST_ID", "nodetool removenode force")
                .doesNotContain("No nodes to force removal on");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.1", "ringsim"})
    void theOptionForcePlansAForcedRemoval(String profile) {
        var scenario = RING.formatted(profile) + "timeline: [{ at: 0s, fault: crash, node: n3 }]";

        var forced = plan(scenario, "remove --ring - --node n3 --force");
        var unforced = plan(scenario, "remove --ring - --node n3");

        assertThat(forced.out()).containsSubsequence("nodetool removenode HOST_ID", "nodetool removenode force");
        assertThat(unforced.out()).contains("nodetool removenode HOST_ID").doesNotContain("removenode force");
    }

    @Test
    void aPlanIsPrintedEvenIfItsReportCannotBeWritten() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));

        var ran = plan(ring(""), "add --ring - --out " + file.resolve("out"));

        assertThat(ran.out()).startsWith("Verdict: will work").doesNotContain("Report");
        assertThat(ran.err()).contains("there is no report");
    }

    @Test
    void theRunbookLeavesOutACleanupThatHasNoRoom() {
        var plan = json(ring(""), "bootstrap --ring - --node n5 --rack r1 --free n3=1MiB");

        assertThat(plan.get("warnings").toString()).contains("cleanup n3: No space left on device");
        assertThat(plan.get("runbook").findValues("nodes").toString())
                .contains("n5")
                .doesNotContain("n3");
    }

    @ParameterizedTest
    @CsvSource({"1MiB, will fail, free some space", "1700MiB, 'will work, with risks', repair a few ranges at a time"})
    void aHigherReplicationFactorNeedsRoomForItsRepair(String free, String verdict, String advice) {
        var plan = plan(cassandraRing(""), "alter --ring - --node n1 --replication-factor 4 --free " + free);

        assertThat(plan.out()).contains("Verdict: " + verdict, advice);
    }

    @Test
    void aReplicationFactorForAnEmptyDatacenterNeedsRoomForTheCopiesOfAllReplicas() {
        String ring = cassandraRing("").replace("num_tokens: 4 }", "num_tokens: 4 }, dc2: { nodes: 1, num_tokens: 4 }");

        var plan = plan(ring, "alter --ring - --node n1 --dc dc2 --replication-factor 1 --free 3GiB");

        assertThat(plan.out()).contains("will work, with risks", "repair a few ranges at a time");
    }

    @Test
    void aNewNameThatDiffersOnlyInCaseIsRejected() {
        assertThat(plan(ring(""), "add-datacenter --ring - --dc DC1").err()).contains("dc1 already has nodes");
        assertThat(plan(ring(""), "add --ring - --rack R1").err()).contains("'R1' differs from r1 only in case");
    }

    @Test
    void reusedRackNamesAreAnAssumptionOnlyIfADatacenterHasSeveralRacks() {
        String line = "add-datacenter --ring - --dc dc3 --from dc1 --rack r1";
        String oneRackEach = ring("").replace(
                        "[r1, r2], nodes: 4, num_tokens: 4 }", "[r1], nodes: 2 }, dc2: { racks: [r2], nodes: 1 }");

        assertThat(json(ring(""), line).toString()).contains("reuses rack names");
        assertThat(json(oneRackEach, line).toString()).doesNotContain("reuses rack names");
    }

    @Test
    void theFullestDiskOfAFailedBootstrapCanBeThatOfTheNewNode() {
        var plan = json(RING.formatted("3.11"), "bootstrap --ring - --node n5 --rack r1 --free 1TiB,new=300MiB");

        assertThat(plan.get("verdict").asText()).contains("fail");
        assertThat(plan.findValue("fullestDisk").get("node").asText()).isEqualTo("n5");
    }

    @Test
    void aSequenceStopsAtItsFirstFailure() {
        Path scenario = folder.resolve("add.yaml");

        var plan = json(ring(""), "add --count 3 --ring - --free new=1MiB -o " + scenario);

        assertThat(plan.get("steps")).hasSize(1);
        assertThat(plan.get("warnings").toString()).contains("new1 has no room for");
        assertThat(ScenarioReader.read(scenario).timeline()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"2s, refused", "5m, will work"})
    void aDeadJoinerBlocksTheNextJoinUntilItIsEvicted(String wait, String verdict) {
        var plan = json(RING.formatted("4.1") + """
            timeline:
              - { at: 1s, do: bootstrap, node: n5, tokens: [5] }
              - { at: 20s, fault: crash, node: n5 }
              - { after: previous, wait: %s, do: bootstrap, node: n6, tokens: [4611686018427387904] }
            """.formatted(wait), "-");

        assertThat(plan.at("/steps/1/verdict").asText()).isEqualTo(verdict);
    }

    @Test
    void aTimelineIncludesTheDowntimeOfARestartAndSkipsANodeThatHasLeft() {
        var plan = json(ring("""
            timeline:
              - { at: 1s, do: restart, node: n1, down: 5m }
              - { after: previous, do: decommission, node: n2 }
              - { after: previous, do: cleanup, node: all }
            """), "-");

        assertThat(duration(plan.at("/steps/0"), "likely")).isGreaterThan(Duration.ofMinutes(5));
        assertThat(plan.get("steps").findValuesAsText("operation"))
                .containsExactly("restart", "decommission", "cleanup", "cleanup", "cleanup");
        assertThat(plan.at("/runbook/1/commands/0").asText()).isEqualTo("nodetool drain");
    }

    @Test
    void aFaultSlowsAPlannedStep() {
        String join = "timeline: [{ at: 1s, do: bootstrap, node: n5 }%s]";

        var healthy = json(ring(join.formatted("")), "-");
        var slow = json(ring(join.formatted(", { at: 2s, fault: slow-disk, node: n5, factor: 100, for: 2m }")), "-");

        assertThat(duration(slow, "likely")).isGreaterThan(duration(healthy, "high"));
    }

    @Test
    void aLargeRingSaysWhatItsSimulationSimplifies() {
        var plan = json(RING.formatted("5.0").replace("racks: [r1, r2], nodes: 4", "nodes: 30"), "add --ring -");

        assertThat(plan.get("verdict").asText()).startsWith("will work");
        assertThat(plan.get("notes").toString()).contains("stands in for gossip", "all nodes at once");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "add --ring - --row 1KiB | add --reads or --writes",
                "add --ring - --writes 5 | is not a request rate",
                "add --ring - --out x --no-report | omit one of them",
                "- | raise limits"
            })
    void anOptionOrALimitThatPreventsThePlanIsAnError(String line, String remedy) {
        var ran = plan(ring("limits: { virtual: 5s }\ntimeline: [{ at: 1s, do: bootstrap, node: n5 }]"), line);

        assertThat(ran.exitCode()).as(ran.out()).isEqualTo(2);
        assertThat(ran.err()).contains(remedy);
    }
}
