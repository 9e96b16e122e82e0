package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.verdict.WarningKind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A headline names the first true finding, and a run passes once its remedy has been applied. */
@Tag("full")
class HeadlinesTest {
    private static final String RING = """
            ringsim: 1
            profile: "%s"
            ring: { datacenters: { dc1: { nodes: %d, num_tokens: 1 } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 10, row: 10B } } }
            """;
    private static final String KILL_TWO = "{ at: 1s, fault: kill, node: [n2, n3] }";
    private static final String KILL_N3 = "{ at: 1s, fault: kill, node: n3 }";
    private static final String REPLACE = "{ at: 1m, do: replace, node: n4, dead: n2 }";
    private static final String THEN_START = "{ after: previous, do: start, node: n3 }";
    private static final String WORKLOAD = "workload: { rate: 1/s, for: 2m }\n";

    private static String ring(String profile, int nodes) {
        return RING.formatted(profile, nodes);
    }

    private static RunResult run(String ring, String... steps) {
        var text = ring + "timeline: [" + String.join(", ", steps) + "]\n";
        var scenario = ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(), new Problems());
        return new RingRunner().run(scenario, 42, RunListener.SILENT);
    }

    private static void assertPasses(RunResult run) {
        assertThat(run.outcome()).as(run.summary()).isEqualTo(RunResult.Verdict.PASSED);
    }

    private static String withRetry(String step) {
        return step.replace(" }", ", retry: 30s }");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.11", "5.0"})
    void theKeyspaceWithoutASourceIsNamedAndBothRemediesWork(String profile) {
        var ring = ring(profile, 3);
        var moreReplicas = "  system_traces: { replication: { class: SimpleStrategy, replication_factor: 3 } }\n";

        var failed = run(ring, KILL_TWO, REPLACE, THEN_START);

        assertThat(failed.summary())
                .isEqualTo("replace n4 failed: kill at 1s ended the process of n3;"
                        + " a range of keyspace system_traces has no source that is up");
        assertThat(failed.remedy())
                .contains("start n3 before replace n4, or raise the replication factor of system_traces");
        assertPasses(run(ring, KILL_TWO, THEN_START, REPLACE));
        assertPasses(run(ring + moreReplicas, KILL_TWO, REPLACE, THEN_START));
    }

    @Test
    void noRemedyRestartsTheNodeThatIsToBeReplaced() {
        var restarted = KILL_TWO.replace(" }", ", restart_after: 5m }");

        assertThat(List.of(
                        run(ring("5.0", 3), KILL_TWO, REPLACE),
                        run(ring("5.0", 3), restarted, REPLACE),
                        run(ring("5.0", 3), KILL_TWO, withRetry(REPLACE), THEN_START)))
                .allSatisfy(
                        failed -> assertThat(failed.remedy().orElseThrow()).startsWith("start n3 before replace n4"));
    }

    @Test
    void aSourceThatRestartsByItselfNeedsOnlyARetry() {
        var killN2 = "{ at: 2s, fault: kill, node: n2 }";
        var restarted = KILL_N3.replace(" }", ", restart_after: 5m }");

        assertThat(run(ring("4.1", 3), restarted, killN2, REPLACE).remedy()).contains("add retry: 30s to replace n4");
        assertPasses(run(ring("4.1", 3), restarted, killN2, withRetry(REPLACE)));
    }

    @Test
    void aRemovalThatWaitsForTheFailedJoinMustPrecedeIt() {
        var ring = ring("5.0", 4).replace("num_tokens: 1", "num_tokens: 8");

        var failed =
                run(ring, KILL_N3, "{ at: 1m, do: bootstrap, node: n5 }", "{ after: previous, do: remove, node: n3 }");

        assertThat(failed.summary()).containsPattern("a range of keyspace \\w+ must come from n3, which was down");
        assertThat(failed.remedy()).contains("remove n3 before bootstrap n5");
        assertPasses(
                run(ring, KILL_N3, "{ at: 1m, do: remove, node: n3 }", "{ after: previous, do: bootstrap, node: n5 }"));
    }

    @Test
    void aNodeThatStopsDuringTheOperationMustStartAtAFixedTime() {
        var ring = ring("5.0", 4).replace("num_tokens: 1", "num_tokens: 8");
        var kill = "{ at: 5s, fault: kill, node: n3 }";
        var leave = "{ at: 1s, do: decommission, node: n4 }";

        assertThat(run(ring, kill, leave, THEN_START).remedy())
                .contains("start n3 at a fixed time (at:) after the fault, and add retry: 30s to decommission n4");
        assertPasses(run(ring, kill, withRetry(leave), "{ at: 2m, do: start, node: n3 }"));
    }

    @Test
    void aPartitionThatIsHealedAfterTheOperationNeedsADuration() {
        var ring = ring("5.0", 4).replace("num_tokens: 1", "num_tokens: 8");
        var partition = "{ at: 5s, fault: partition, between: [n3, n4]%s }";
        var leave = "{ at: 1s, do: decommission, node: n4 }";
        var heal = "{ after: previous, fault: heal }";

        assertThat(run(ring, partition.formatted(""), leave, heal).remedy())
                .contains("add for: 1m to partition at 5s, and retry: 30s to decommission n4");
        assertPasses(run(ring, partition.formatted(", for: 1m"), withRetry(leave), heal));
    }

    @Test
    void aChangeThatNeverEndsIsNotOvercomeByARetry() {
        var survey = "{ at: 1s, do: bootstrap, node: n5, write_survey: true }";
        var join = "{ at: 3m, do: bootstrap, node: n6 }";

        var failed = run(ring("4.1", 4), survey, join);

        assertThat(failed.remedy().orElseThrow()).startsWith("n5 stays JOINING; complete that change first, or add");
        assertPasses(run(ring("4.1", 4), survey, "{ after: previous, do: join, node: n5 }", join));
    }

    @ParameterizedTest
    @CsvSource({"'n1, n3, n4, n5', false", "n4, true"})
    void replicasLackDataUntilAllOfThemAreRepaired(String repaired, boolean lacksData) {
        var run = run(
                ring("ringsim", 5).replace("num_tokens: 1", "num_tokens: 2")
                        + "expect: [{ operation: remove n2, outcome: incomplete }]\n",
                KILL_TWO,
                "{ at: 1m, do: remove, node: n2, force: true }",
                THEN_START,
                "{ after: previous, wait: 1m, do: repair, node: [" + repaired + "] }");

        assertThat(run.warningOf(WarningKind.MISSING_DATA).isPresent()).isEqualTo(lacksData);
        assertThat(run.summary().isEmpty()).as(run.summary()).isEqualTo(!lacksData);
    }

    @Test
    void aRepairDoesNotHideTheLossOfTheOnlyReplica() {
        var run = run(
                ring("4.1", 3).replace("factor: 3", "factor: 1")
                        + "expect: [{ operation: remove n3, outcome: incomplete }, { documented_data_loss: true }]\n",
                KILL_N3,
                "{ at: 1m, do: remove, node: n3 }",
                "{ after: previous, do: repair, node: [n1, n2] }");

        assertThat(run.warningOf(WarningKind.MISSING_DATA)).isPresent();
    }

    @Test
    void aNodeCannotCoordinateItsOwnRemoval() {
        var failed = run(ring("5.0", 4), KILL_N3, "{ at: 1m, do: remove, node: n3, by: n3 }");

        assertThat(failed.summary())
                .isEqualTo("remove n3 refused: by names n3, the node to remove; name a live member");
        assertThat(failed.remedy()).isEmpty();
    }

    @Test
    void aDepartureThatNoPeerHearsOfPrecedesTheWritesThatItsNodeMisses() {
        var failed = run(
                ring("5.0", 4) + WORKLOAD,
                "{ at: 1s, do: decommission, node: n4 }",
                "{ at: 30s, fault: loss, message: GOSSIP_DIGEST_SYN, for: 1m }");

        assertThat(failed.summary()).endsWith("n4 has left, but its peers [n1, n2, n3] still count it as a member");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bootstrap, node: n5        | when: n5 streams | n5 has joined, but its peers [n1, n2, n3, n4] do not count it as a member",
                "move, node: n1, token: 123 | at: 25s               | n1 has moved, but its peers [n2, n3, n4] still use its old token"
            })
    void anotherChangeThatNoPeerHearsOfIsNamedToo(String operation, String lossAt, String headline) {
        var failed = run(
                ring("5.0", 4),
                "{ at: 1s, do: " + operation + " }",
                "{ " + lossAt + ", fault: loss, message: GOSSIP_DIGEST_SYN }");

        assertThat(failed.summary()).endsWith(headline);
        assertThat(failed.remedy().orElseThrow()).contains("end loss at ").doesNotContain("do: remove");
        assertPasses(run(
                ring("5.0", 4),
                "{ at: 1s, do: " + operation + " }",
                "{ " + lossAt + ", fault: loss, message: GOSSIP_DIGEST_SYN, for: 10ms }"));
    }

    private static String stepsOf(RunResult failed) {
        return failed.remedy().orElseThrow().replaceFirst("[^{]*(\\{.*}).*", "$1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.1", "4.0"})
    void bothRemediesOfADepartureThatNoPeerHearsOfWork(String profile) {
        var decommission = "{ at: 2s, do: decommission, node: n4 }";
        var loss = "{ at: 20s, fault: loss, message: GOSSIP_DIGEST_SYN }";

        var failed = run(ring(profile, 4), loss, decommission);

        assertThat(failed.remedy().orElseThrow()).contains("end loss at 20s (for:) well before decommission n4 ends");
        assertPasses(run(ring(profile, 4), loss.replace(" }", ", for: 20s }"), decommission));
        assertPasses(run(ring(profile, 4), loss.replace(" }", ", for: 1m }"), decommission, stepsOf(failed)));
    }

    @ParameterizedTest
    @CsvSource({"start, n3", "bootstrap, n5"})
    void aNodeInWriteSurveyModeMustJoinBeforeItLeaves(String operation, String node) {
        var restart = operation.equals("start") ? KILL_N3 + ", " : "";
        var survey = restart + "{ at: 40s, do: " + operation + ", node: " + node + ", write_survey: true }";
        var decommission = "{ after: previous, do: decommission, node: " + node + " }";

        var failed = run(ring("5.0", 4), survey, decommission);

        assertThat(failed.remedy().orElseThrow()).startsWith(node + " runs with write_survey");
        assertThat(run(ring("5.0", 4), survey, decommission, stepsOf(failed)).remedy())
                .isEqualTo(failed.remedy());
        assertPasses(run(ring("5.0", 4), survey, stepsOf(failed), decommission));
    }

    @Test
    void anExpectedStartThatNoSeedAnswersNeedsASeedFirst() {
        var ring = ring("ringsim", 5) + "expect: [{ operation: start n5, outcome: completed, within: 4m }]\n";
        var kill = "{ at: 1s, fault: kill, node: [n1, n2, n3, n5] }";
        var start = "{ at: 1m, do: start, node: n5 }";
        var seeds =
                "{ at: %1$s, do: start, node: n1 }, { at: %1$s, do: start, node: n2 }, { at: %1$s, do: start, node: n3 }";

        assertThat(run(ring, kill, start, seeds.formatted("5m")).remedy().orElseThrow())
                .startsWith("no seed answered n5; start a seed");
        assertPasses(run(ring, kill, seeds.formatted("30s"), start));
    }

    @Test
    void anAlterThatStreamsNothingWarnsOfTheRepairThatADeadReplicaFails() {
        var alter = "{ at: 1m, do: alter, keyspace: system_traces, replication_factor: 3, node: n1 }";

        assertThat(run(ring("4.1", 4), KILL_N3, alter).warnings().toString())
                .contains("the repair afterwards will fail while it is down. Start, replace or remove n3 first")
                .doesNotContain("streaming to it");
        assertThat(run(ring("4.1", 4), KILL_N3, "{ at: 40s, do: start, node: n3 }", alter)
                        .warnings()
                        .toString())
                .doesNotContain("n3 is down");
    }

    @Test
    void anEarlierFailurePrecedesADepartureThatNoPeerHearsOf() {
        var failed = run(
                ring("5.0", 4) + WORKLOAD,
                "{ at: 500ms, do: remove, node: n2 }",
                "{ at: 1s, do: decommission, node: n4 }",
                "{ at: 30s, fault: loss, message: GOSSIP_DIGEST_SYN, for: 1m }");

        assertThat(failed.summary()).startsWith("remove n2 refused");
    }
}
