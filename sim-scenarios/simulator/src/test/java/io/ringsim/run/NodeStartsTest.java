package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioLock;
import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.node.Mode;
import io.ringsim.scenario.Scenario;
import io.ringsim.sim.SimulatedRing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the outcome and the options of a node's start, and the return of a node under its name. */
class NodeStartsTest {
    private static final String RING = """
        ringsim: 1
        profile: "%s"
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { orders: { data: 1MiB } } }
        model: { ring_delay: 10s }
        """;

    private static Scenario read(String text) {
        return ScenarioReader.read(Source.of("start.yaml", text), Path.of("."), List.of(), new Problems());
    }

    private static String withRows(String profile) {
        return RING.formatted(profile)
                .replace("data: 1MiB", "rows: 20, row: 200B")
                .replace("factor: 2", "factor: 3");
    }

    private static RunResult run(Scenario scenario) {
        return new RingRunner().run(scenario, 42, RunListener.SILENT);
    }

    private static void assertPasses(Scenario scenario) {
        var run = run(scenario);
        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    @ParameterizedTest
    @CsvSource({"ringsim, bootstrap", "ringsim, start", "0.6, bootstrap", "2.1, start", "5.0, bootstrap"})
    void aNodeThatHasLeftJoinsAgainOnAnEmptyDisk(String profile, String step) {
        var scenario = read(RING.formatted(profile) + """
            timeline:
              - { at: 1s, do: bootstrap, node: n5 }
              - { after: previous, do: decommission, node: n5 }
              - { after: previous, fault: lose-disk, node: n5 }
              - { after: previous, wait: 1m, do: %s, node: n5 }
            expect: [{ node: n5, state: NORMAL }]
            """.formatted(step));

        assertPasses(read(ScenarioLock.text(scenario, 42)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ringsim", "4.1"})
    void aRemovedNodeJoinsAgainInJava(String profile) {
        try (var ring = SimulatedRing.ofNodes(4).profile(profile).start()) {
            var node = ring.node("n4");
            node.crash();
            ring.runFor(Duration.ofMinutes(1));
            node.remove().await();
            ring.runFor(Duration.ofMinutes(2));
            node.loseDisk();

            node.bootstrap().await();
            ring.settle();

            assertThat(node.mode()).isEqualTo(Mode.NORMAL);
            assertThat(ring.members()).contains("n4");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0.6  | do: remove, node: n4            | after: previous
        2.1  | do: remove, node: n4            | after: previous, wait: 1m
        3.11 | do: assassinate, node: n4       | after: previous, wait: 1m
        4.0  | do: remove, node: n4            | when: n4 is LEFT
        4.1  | do: remove, node: n4            | after: previous, wait: 4d
        5.0  | do: replace, dead: n4, node: n5 | after: previous, wait: 1m
        """)
    void anEvictedNodeRejoinsWithItsDataInACassandraProfile(String profile, String eviction, String start) {
        var outcome = eviction.contains("assassinate") ? "incomplete" : "completed";
        assertPasses(read(RING.formatted(profile) + """
            timeline:
              - { at: 1s, fault: kill, node: n4 }
              - { when: n4 is down, name: eviction, %s }
              - { %s, do: start, node: n4 }
            expect:
              - { operation: eviction, outcome: %s }
              - { operation: start n4, outcome: completed, warning: rejoined with its old data }
              - { node: n4, state: NORMAL }
            limits: { virtual: 5d }
            """.formatted(eviction, start, outcome)));
    }

    @ParameterizedTest
    @CsvSource({"ringsim, refused, LEFT", "5.0, completed, NORMAL"})
    void aNodeThatHasLearnedOfItsRemovalStaysOutOnlyInRingSim(String profile, String outcome, String state) {
        assertPasses(read(RING.formatted(profile) + """
            timeline:
              - { at: 1s, fault: partition, between: [n4, [n1, n2, n3]], for: 2m }
              - { at: 1m, do: remove, node: n4, by: n1 }
              - { at: 3m, fault: kill, node: n4 }
              - { after: previous, do: start, node: n4 }
            expect: [{ operation: start n4, outcome: %s }, { node: n4, state: %s }]
            """.formatted(outcome, state)));
    }

    @Test
    void aWipedMemberCanReplaceItselfRightAfterItsStart() {
        try (var ring = SimulatedRing.ofNodes(4).profile("4.1").start()) {
            var node = ring.node("n4");
            node.crash();
            ring.runFor(Duration.ofMinutes(1));
            node.loseDisk();
            node.start();

            node.replace("n4").await();

            assertThat(node.mode()).isEqualTo(Mode.NORMAL);
        }
    }

    @Test
    void aRetryStartsAJoinerThatHasExited() {
        assertPasses(read(RING.formatted("4.1") + """
            timeline:
              - { at: 2s, do: bootstrap, node: n5, retry: 20s }
              - { at: 10s, do: decommission, node: n4 }
              - { when: "n5 has exited", do: wait }
            expect: [{ node: n5, state: NORMAL }]
            """));
    }

    @ParameterizedTest
    @CsvSource({"2.1, 1s", "3.11, 6s", "4.1, 6s", "5.0, 6s"})
    void aMemberStartsWhileAllSeedsAreDown(String profile, String time) {
        assertPasses(read(RING.formatted(profile).replace("nodes: 4", "nodes: 5") + """
            timeline:
              - { at: 1s, fault: kill, node: [n1, n2, n3], restart_after: 2m }
              - { at: 1s, fault: kill, node: n5 }
              - { at: 30s, do: start, node: n5 }
            expect: [{ operation: start n5, outcome: completed, within: %s }]
            """.formatted(time)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.1", "5.0"})
    void aMemberInWriteSurveyStaysStartingUntilItJoins(String profile) {
        assertPasses(read(RING.formatted(profile) + """
            timeline:
              - { at: 1s, fault: kill, node: n4 }
              - { when: n4 is down, do: start, node: n4, write_survey: true }
              - { after: previous, name: first, do: join, node: n4 }
              - { after: previous, name: again, do: join, node: n4 }
              - { after: previous, do: restart, node: n4 }
              - { after: previous, wait: 1m, name: second, do: join, node: n4 }
              - { after: previous, fault: kill, node: n4, restart_after: 1s }
            expect:
              - { operation: start n4, outcome: completed }
              - { operation: first, outcome: completed }
              - { operation: again, outcome: refused }
              - { operation: second, outcome: completed }
            """));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", ", { after: previous, do: join, node: n4 }, { after: previous, do: restart, node: n4 }"})
    void aMemberInWriteSurveyIsNotNormal(String laterSteps) {
        var run = run(read(RING.formatted("4.1") + """
            timeline: [{ at: 1s, fault: kill, node: n4 }, { at: 40s, do: start, node: n4, write_survey: true }%s]
            expect: [{ node: n4, state: NORMAL }]
            """.formatted(laterSteps)));

        assertThat(run.reason()).contains("has been STARTING since", "add a join step");
    }

    @ParameterizedTest
    @ValueSource(strings = {"do: wait", "do: join, node: n2"})
    void aRemovedNodeAlsoRejoinsInWriteSurvey(String lastStep) {
        var run = run(read(RING.formatted("5.0") + """
            timeline:
              - { at: 1s, fault: kill, node: n2 }
              - { at: 40s, do: remove, node: n2 }
              - { at: 3m, do: start, node: n2, write_survey: true }
              - { at: 10m, %s }
            """.formatted(lastStep)));

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(run.warnings()).anyMatch(warning -> warning.message().contains("has rejoined with its old data"));
    }

    @Test
    void aRemovedNodeIsNotNormal() {
        var run = run(read(RING.formatted("5.0") + """
            timeline: [{ at: 1s, fault: kill, node: n4 }, { at: 40s, do: remove, node: n4 }]
            expect: [{ node: n4, state: NORMAL }]
            """));

        assertThat(run.reason()).contains("the node was removed or replaced");
    }

    @Test
    void aMemberInWriteSurveyServesNoClientsUntilItJoins() {
        var run = run(read(withRows("5.0") + """
            timeline:
              - { at: 1s, fault: kill, node: n4 }
              - { at: 40s, do: start, node: n4, write_survey: true }
              - { at: 60s, do: write, node: n1, key: a, value: kept, consistency: ALL }
              - { at: 61s, do: write, node: n4, key: a, value: refused, consistency: ALL }
              - { at: 62s, do: read, node: n4, key: a, expect: kept }
              - { at: 63s, do: join, node: n4 }
              - { at: 64s, do: read, node: n4, key: a, expect: kept }
            """));

        assertThat(run.expectations())
                .extracting(RunResult.ExpectationRun::passed)
                .containsExactly(false, true);
        assertThat(run.reason()).contains("n4 serves no clients");
    }

    @Tag("full")
    @Test
    void clientsLeaveAReplacementThatHasLostItsTokensAndARepairHealsTheReturnedNode() {
        var run = run(read(withRows("5.0") + """
            timeline:
              - { at: 1s, fault: kill, node: n3 }
              - { at: 30s, do: replace, dead: n3, node: n9 }
              - { at: 3m, do: start, node: n3 }
              - { after: previous, do: repair, node: n3, retry: 30s }
            workload: { for: 4m, rate: 1/s, routing: random, consistency: QUORUM }
            """));

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(run.warnings()).anyMatch(warning -> warning.message().contains("n9 has lost its tokens to n3"));
    }

    @Test
    void aStartFailsIfNoNodeAnswers() {
        assertPasses(read(RING.formatted("5.0") + """
            timeline:
              - { at: 1s, fault: kill, node: all }
              - { after: previous, do: start, node: n4 }
              - { after: previous, do: start, node: [n1, n2, n3] }
            expect: [{ operation: start n4, outcome: failed }, { node: n4, state: NORMAL }]
            """));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        do: bootstrap, node: n1 | bootstrap n1 | n1 is already a member
        do: replace, node: n5, dead: n1 | replace n5 | no step crashes n1
        do: start, node: n1 | start n1 | no step crashes n1
        do: join, node: n1 | join n1 | no step starts n1 with write_survey
        """)
    void anImpossibleStepIsValidOnlyIfItsRefusalIsExpected(String step, String operation, String problem) {
        var text = RING.formatted("5.0") + "timeline: [{ at: 1s, " + step + " }]\n";

        assertThatThrownBy(() -> read(text)).hasMessageContaining(problem);
        assertPasses(read(text + "expect: [{ operation: " + operation + ", outcome: refused }]"));
    }

    @ParameterizedTest
    @CsvSource({
        "ringsim, seed",
        "ringsim, write_survey",
        "0.6, write_survey",
        "2.1, allow_unsafe_replace",
        "2.1, reset_bootstrap_progress"
    })
    void aProfileRejectsAnOptionThatItLacks(String profile, String option) {
        var steps = "timeline: [{ at: 1s, do: bootstrap, node: n5, " + option + ": true }]";
        var accepted = read(RING.formatted("5.0") + steps);

        assertThat(read(ScenarioWriter.write(accepted)).timeline()).isEqualTo(accepted.timeline());
        assertThatThrownBy(() -> read(RING.formatted(profile) + steps)).hasMessageContaining("has no " + option);
    }
}
