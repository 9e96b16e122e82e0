package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.report.RunFolder;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.StepOrder;
import io.ringsim.verdict.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests group targets, restarts, and the order of steps. */
class TimelineTest {
    private static final String RING = """
            ringsim: 1
            ring:
              datacenters:
                dc1: { racks: [r1, r2], nodes: 3, num_tokens: 1 }
                dc2: { racks: [r1], nodes: 2, num_tokens: 1 }
            keyspaces:
              shop:
                replication: { class: SimpleStrategy, replication_factor: 3 }
                tables: { orders: { rows: 10, row: 20B } }
            """;

    private static final String SIZED = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 4, num_tokens: 16 } } }
            keyspaces:
              shop:
                replication: { class: SimpleStrategy, replication_factor: 3 }
                tables: { orders: { data_per_node: 100MiB } }
            """;

    private static Scenario read(String text, String... overrides) {
        return ScenarioReader.read(Source.of("steps.yaml", text), Path.of("."), List.of(overrides), new Problems());
    }

    private static RunResult pass(String rest) {
        var scenario = read(RING + rest);
        assertThat(read(ScenarioWriter.write(scenario)).timeline()).isEqualTo(scenario.timeline());
        var result = new RingRunner().run(scenario, 1, RunListener.SILENT);
        assertThat(result.reason()).isEmpty();
        return result;
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"ringsim", "0.6", "2.1", "4.1"})
    void aRollingRestartFailsNoRequestAndNeedsNoExemption(String profile) {
        var result = pass("""
                profile: "%s"
                workload: { clients: 2, rate: 1/s, for: 2m, consistency: { write: QUORUM, read: QUORUM } }
                timeline: [{ at: 5s, do: rolling-restart, node: dc1 }]
                expect: [{ failed_requests: 0 }, { operation: restart dc1, outcome: completed }]
                """.formatted(profile));

        assertThat(result.faults()).isEmpty();
        assertThat(result.steps()).hasSize(1);
        assertThat(result.invariants())
                .flatExtracting(RunResult.InvariantRun::tolerated)
                .isEmpty();
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"ringsim, true", "5.0, true", "5.0, false"})
    void aStepAfterATopologyChangeWaitsForTheRingUnlessItWantsTheRace(String profile, boolean waits) {
        var result = new RingRunner().run(read(SIZED + """
        profile: "%s"
        timeline:
          - { at: 1s, do: bootstrap, node: n5 }
          - { after: previous, wait_for_ring: %s, do: cleanup, node: all }
        expect: [{ node: all, state: NORMAL }]
        """.formatted(profile, waits)), 1, RunListener.SILENT);

        assertThat(result.steps().get(1).started().equals(result.steps().get(0).ended()))
                .isEqualTo(!waits);
        if (waits) {
            assertThat(result.reason()).isEmpty();
            assertThat(result.nodes()).allMatch(node -> node.load() < 100L << 20);
        }
    }

    @Test
    void aStepStopsWaitingForARingThatAPartitionKeepsApart() {
        var result = pass("""
        timeline:
          - { at: 1s, fault: partition, between: [dc1, dc2] }
          - { at: 1m, do: assassinate, node: n5, by: n1 }
          - { name: heal it, after: previous, fault: heal }
          - { at: 1s, fault: crash, node: n5 }
          - { after: heal it, wait: 1m, do: repair, node: all }
        profile: "4.1"
        expect: [{ operation: assassinate n5, outcome: incomplete }]
        """);

        assertThat(result.steps())
                .filteredOn(step -> step.label().equals("heal it"))
                .singleElement()
                .matches(heal -> heal.started().toMinutes() >= 6);
    }

    @Test
    void aStepWaitsForANewMemberThatCrashedBeforeItsPeersHeardOfIt() {
        var result = new RingRunner().run(read(SIZED + """
        profile: "5.0"
        timeline:
          - { name: join, at: 1s, do: bootstrap, node: n5 }
          - { after: join, wait_for_ring: false, fault: crash, node: n5, restart_after: 10s }
          - { after: join, do: cleanup, node: n1 }
        """), 1, RunListener.SILENT);

        assertThat(result.reason()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        do: bootstrap, node: n5                    | do: cleanup, node: n1
        do: alter, node: n2, replication_factor: 4 | do: repair, node: all
        do: alter, node: n2, replication_factor: 2 | do: cleanup, node: n1
        """)
    void anOperationThatIsCutShortFailsWithoutAnAlarmAboutData(String change, String remedy) {
        var result = new RingRunner().run(read(SIZED + """
        model: { disk: { read: 5MiB/s } }
        timeline:
          - { at: 1s, %s }
          - { after: previous, %s }
          - { with: previous, wait: 10s, fault: crash, node: n1, restart_after: 10s }
        """.formatted(change, remedy)), 1, RunListener.SILENT);

        assertThat(result.invariants())
                .filteredOn(RunResult.InvariantRun::failsRun)
                .map(RunResult.InvariantRun::name)
                .containsExactly(Check.OPERATIONS_COMPLETE.title());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ringsim", "4.1"})
    void seedsThatRestartTogetherRejoinTheOtherMembers(String profile) {
        pass("""
                profile: "%s"
                timeline: [{ at: 5s, do: restart, node: dc1 }]
                expect: [{ operation: restart dc1, outcome: completed, within: 2m }]
                """.formatted(profile));
    }

    @Test
    void aGroupHasTheNodesThatAreInTheRingWhenTheStepRuns() {
        var result = pass("""
                timeline:
                  - { at: 1s, do: cleanup, node: dc2 }
                  - { after: previous, do: bootstrap, node: n6, dc: dc2 }
                  - { after: previous, wait: 10s, do: decommission, node: n4 }
                  - { after: previous, do: rolling-restart, node: dc2, by: rack }
                expect: [{ operation: restart dc2, outcome: completed }]
                """);

        assertThat(result.operations())
                .extracting(one -> one.operation() + " " + one.node())
                .containsExactly(
                        "cleanup n4", "cleanup n5", "bootstrap n6", "decommission n4", "restart n5", "restart n6");
        assertThat(result.operations().get(4).started())
                .isEqualTo(result.operations().get(5).started());
    }

    @Test
    void stepsWaitForOtherStepsAndForMarks() {
        var result = pass("""
                timeline:
                  - { after: flap, wait: 5s, fault: partition, between: [dc2, all] }
                  - { name: flap, at: 10s, fault: pause, node: dc1/r1, for: 1s, repeat: 2, every: 10s }
                  - { when: dc2 is down, fault: heal }
                  - { when: dc2 is up, do: cleanup, node: n1 }
                """);

        assertThat(result.steps())
                .extracting(RunResult.StepRun::label)
                .containsExactly("flap", "partition", "heal", "cleanup n1");
        assertThat(result.steps().get(1).started()).hasSeconds(26);
        assertThat(result.steps().get(1).ended())
                .isEqualTo(result.steps().get(2).started());
    }

    @Test
    void aStepInheritsTheTriggerOfTheStepsThatShrinkingOmits() {
        var steps = read(RING + "timeline: [{ at: 7s, do: rolling-restart }]").timeline();

        assertThat(new StepOrder(steps).retainSteps(List.of(2, 4)))
                .containsExactly(steps.get(2).with(steps.get(0).start()), steps.get(4));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { at: 1s, do: cleanup, node: r1 } | several datacenters have a rack r1
            { at: 1s, do: cleanup, node: dc3 } | unknown node dc3
            { after: previous, fault: heal } | no previous step
            { after: x, fault: heal } | no step is named x
            { name: a, after: b, fault: heal }, { name: b, after: a, fault: heal } | a -> b -> a
            { name: a, at: 1s, fault: heal }, { name: a, at: 2s, fault: heal } | already defined
            { at: 1s, every: 2s, fault: heal } | every needs repeat
            """)
    void anInvalidStepIsAnInputError(String steps, String message) {
        assertThatThrownBy(() -> read(RING + "timeline: [" + steps + "]")).hasMessageContaining(message);
    }

    @Tag("full")
    @Test
    void theRollingRestartExamplePassesAndLogsEachMarkOnce(@TempDir Path out) throws IOException {
        var text = Files.readString(Path.of("../../examples/experiments/rolling-restart.yaml"));
        var scenario = read(text, "ring.datacenters.dc1.nodes=9", "workload.for=5m", "workload.rate=2/s");

        try (var folder = RunFolder.open(out, scenario.name(), 1, text)) {
            var result = new RingRunner().run(scenario, 1, folder);
            folder.finish(result);

            assertThat(result.reason()).isEmpty();
            assertThat(Files.readAllLines(folder.path().resolve("log.txt")))
                    .filteredOn(line -> line.contains("is marked down by 8 nodes"))
                    .hasSize(9);
        }
    }
}
