package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.report.Answer;
import io.ringsim.report.CalibrationCaveat;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.verdict.ViolationKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the Cassandra profiles fail where Cassandra does, and that a run leads with lost data. */
class CassandraHazardsTest {
    private static final Path PITFALLS = Path.of(
            System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/resources/suites/cassandra-pitfalls");

    private static final String RING = """
        ringsim: 1
        profile: "5.0"
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
        keyspaces:
          shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { t: { data_per_node: 1MiB } } }
        timeline:
        """;

    private static final String REPLACE_WITHOUT_REPAIR = """
        ringsim: 1
        profile: "4.1"
        ring: { datacenters: { dc1: { nodes: 3 } } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables: { orders: { rows: 300, row: 100B } }
        model: { max_hint_window: 0s }
        workload: { rate: 4/s, mix: { writes: 30% }, keys: { count: 200 }, for: 6m }
        timeline:
          - { at: 1s, fault: kill, node: n1, restart_after: 50s }
          - { at: 80s, fault: kill, node: n3 }
          - { when: "n3 is down", do: replace, dead: n3, node: n4 }
        """;

    private static final String POWER_LOSS = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 2, num_tokens: 1, tokens: even } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { t: { rows: 20, row: 20B } } }
        model: { commitlog_sync: periodic }
        workload: { rate: 10/s, mix: { writes: 100% }, keys: { count: 20 }, for: 3s }
        timeline: [{ at: 4s, fault: crash, node: n1, restart_after: 1s }]
        """;

    private static RunResult run(String text, String... overrides) {
        var scenario = ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(overrides), new Problems());
        return new RingRunner().run(scenario, 42, RunListener.SILENT);
    }

    /** Runs a pitfall with other expectations than its symptom. */
    private static RunResult pitfall(String name, String expectations, String... overrides) {
        var text = Source.read(PITFALLS.resolve(name + ".yaml")).text();
        return run(text.substring(0, text.indexOf("expect:")) + "expect: [" + expectations + "]", overrides);
    }

    private static List<Outcome> outcomes(RunResult run) {
        return run.operations().stream().map(RunResult.OperationRun::outcome).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "5.0, '', 59",
        "5.0, ', tokens: [1]', 43",
        "3.11, '', 43", // random tokens
        "2.1, '', 30"
    })
    void aJoinWaitsForGossipToSettleBeforeItsRingDelay(String profile, String tokens, int seconds) {
        var join = run(RING + "  - { at: 5s, do: bootstrap, node: n5" + tokens + " }", "profile=" + profile)
                .operations()
                .get(0);

        assertThat(join.ended().minus(join.started()))
                .isBetween(Duration.ofSeconds(seconds), Duration.ofSeconds(seconds + 5));
    }

    @Test
    void nodesThatStartTogetherTakeTheSameTokens() {
        var run = pitfall("same-tokens-5.0", "");

        assertThat(run.failure().orElseThrow().kind()).isEqualTo(ViolationKind.TOKEN_COLLISION);
        assertThat(outcomes(run)).containsExactly(Outcome.COMPLETED, Outcome.COMPLETED);
        assertThat(run.nodes()).filteredOn(node -> !node.tokens().isEmpty()).hasSize(5);
    }

    @Test
    void nodesThatJoinTogetherWithoutStreamingTakeTheSameTokensToo() {
        var run = run(RING + """
              - { at: 5s, do: bootstrap, node: n5, auto_bootstrap: false }
              - { at: 5s, do: bootstrap, node: n6, auto_bootstrap: false }
            """);

        assertThat(run.summary()).startsWith("two nodes own the same tokens");
    }

    @ParameterizedTest
    @CsvSource({"13s, existing token", "30s, Other bootstrapping", "80s, ''"})
    void aLaterNodeDecidesFromWhatItHasHeard(String start, String refusal) {
        var second = run(RING + """
                  - { at: 5s, do: bootstrap, node: n5 }
                  - { at: %s, do: bootstrap, node: n6 }
                """.formatted(start)).operations().get(1);

        assertThat(second.outcome()).isEqualTo(refusal.isEmpty() ? Outcome.COMPLETED : Outcome.REFUSED);
        assertThat(second.reason()).contains(refusal);
    }

    @Test
    void cassandra50AbortsASecondRebuildUntilItsProgressIsReset() {
        var run = run(RING + """
              - { at: 5s, do: rebuild, node: n1 }
              - { at: 20s, do: rebuild, node: n1, retry: 20s }
            """);

        assertThat(run.operations().get(1).reason()).startsWith("Discovered existing bootstrap data");
        assertThat(outcomes(run)).startsWith(Outcome.COMPLETED, Outcome.FAILED).endsWith(Outcome.COMPLETED);
    }

    @Test
    void aRebuildAfterABootstrapStreamsNothingBeforeCassandra50() {
        var timeline = RING + """
              - { at: 5s, do: bootstrap, node: n5 }
              - { after: previous, do: rebuild, node: n5 }
            """;

        assertThat(run(timeline, "profile=4.1").operations().get(1).sessions()).isEmpty();
        assertThat(run(timeline, "profile=ringsim").operations().get(1).sessions())
                .isNotEmpty();
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "repeated-decommission-5.0, '{ operation: decommission n2, outcome: failed }', CASSANDRA-16290",
        "resumed-bootstrap-4.1, '{ operation: bootstrap n5, outcome: failed }', CASSANDRA-17679",
        "evicted-joiner-4.1, '{ views_agree: true }', CASSANDRA-15439"
    })
    void aMissingCopyNamesItsHazardAndFailsUnlessItIsExpected(String name, String expectation, String ticket) {
        var unexpected = pitfall(name, expectation);
        var expected = pitfall(name, expectation + ", { documented_data_loss: true }");

        assertThat(unexpected.summary())
                .startsWith("a replica never received an acknowledged write")
                .contains(ticket);
        assertThat(expected.outcome()).as(expected.summary()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(Answer.of(expected))
                .anyMatch(
                        line -> line.label().equals("Stale data") && line.text().contains(ticket));
    }

    @Tag("full")
    @Test
    void theStaleReadsOfAReturnedNodeAreNotBlamedOnGossip() {
        var unexpected = pitfall("returning-node-5.0", "{ views_agree: true }");
        var readsExpected = pitfall("returning-node-5.0", "{ violated: client reads are consistent with writes }");

        assertThat(unexpected.outcome()).isEqualTo(RunResult.Verdict.FAILED);
        assertThat(readsExpected.summary())
                .startsWith("a replica never received an acknowledged write")
                .contains("n4 was removed or replaced, and has rejoined with its old data");
    }

    @Test
    void aLossThatARuleExplainsFailsTheRunUnlessItIsExpected() {
        var unexpected = run(POWER_LOSS);
        var expected = run(POWER_LOSS + "expect: [{ documented_data_loss: true }]");

        assertThat(unexpected.outcome()).isEqualTo(RunResult.Verdict.FAILED);
        assertThat(unexpected.summary())
                .matches("\\d+ acknowledged writes were lost; the first: .*\\[unsynced-write].*");
        assertThat(expected.outcome()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(expected.summary()).matches("but \\d+ acknowledged writes were lost");
    }

    @Test
    void aLossLeadsEvenIfSomethingElseFailedFirst() {
        var run = run(
                POWER_LOSS,
                "timeline=[{ at: 1s, do: remove, node: n2 }, { at: 4s, fault: crash, node: n1, restart_after: 1s }]");

        assertThat(run.summary()).matches("\\d+ acknowledged writes were lost; remove n2 refused.*");
    }

    @Test
    void aLostDiskIsALossAlthoughItsKeysCannotBeRead() {
        var run = run(POWER_LOSS, "timeline=[{ at: 30s, fault: lose-disk, node: n1 }]");

        assertThat(run.summary()).matches(".* acknowledged writes? w.* lost.*no replica or hint has.*");
    }

    @Test
    void aLostWriteOfOneKeyCounts() {
        var steps = POWER_LOSS.replaceAll("workload: .*|timeline: .*", "") + """
            timeline:
              - { at: 3s, do: write, table: shop.t, node: n1, key: a, value: b, consistency: ALL }
            """;

        assertThat(run(steps).summary()).isEmpty();
        assertThat(run(steps + "  - { at: 4s, fault: lose-disk, node: [n1, n2] }")
                        .summary())
                .startsWith("1 acknowledged write was lost");
    }

    @Test
    void aLostStatementCountsAlthoughAFaultLastsUntilTheEnd() {
        var run = run(POWER_LOSS.replaceAll("workload: .*|timeline: .*", "") + """
            timeline:
              - { at: 1s, do: create, table: late, node: n1 }
              - { at: 3s, do: write, table: late, node: n1, rows: 20 }
              - { at: 4s, fault: crash, node: n1, restart_after: 1s }
              - { at: 20s, fault: pause, node: n2 }
            """);

        assertThat(run.summary()).matches("\\d+ acknowledged writes were lost.*");
    }

    @Tag("full")
    @Test
    void theLostWritesOfStatementsCountToo() {
        assertThat(pitfall("single-source-replacement-5.0", "").summary())
                .matches("\\d+ acknowledged writes were lost; the first: no replica has INSERT.*");
    }

    @Tag("full")
    @Test
    void aWriteThatSurvivesOnAMinorityIsReportedAndDoesNotFail() {
        var run = run(REPLACE_WITHOUT_REPAIR);

        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(run.summary()).contains("lost on all but a minority of the replicas");
        assertThat(Answer.of(run))
                .anyMatch(line -> line.isWarning() && line.text().contains("[single-source]"));
        assertThat(run(REPLACE_WITHOUT_REPAIR, "workload.consistency=LOCAL_QUORUM")
                        .dataLoss())
                .isPresent();
        assertThat(run(REPLACE_WITHOUT_REPAIR, "profile=ringsim").summary()).isEmpty();
    }

    @Test
    void aResultSaysWhatWasNeverCalibrated() {
        assertThat(CalibrationCaveat.of(List.of("5.0", "ringsim"), false)).isEmpty();
        assertThat(CalibrationCaveat.of(run(RING + "  []", "profile=4.1")).orElseThrow())
                .contains("profile 4.1")
                .doesNotContain("latency");
        assertThat(CalibrationCaveat.of(run(POWER_LOSS)).orElseThrow())
                .contains("latency model")
                .doesNotContain("profile");
    }
}
