package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.verdict.WarningKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the retries of a damaged file, and of an operation. */
class RetriesTest {
    private static final String SIZE_ONLY = "keyspaces.shop.tables.orders={ data_per_node: 20MiB }";
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 4 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 60, row: 100B } } }
        limits: { virtual: 1h }
        timeline:
        """;

    private static RunResult run(String rest, String... settings) {
        var source = Source.of("retries.yaml", RING + rest);
        var scenario = ScenarioReader.read(source, Path.of("."), List.of(settings), new Problems());
        return new RingRunner().run(scenario, 42, RunListener.SILENT);
    }

    private static void assertPasses(RunResult result) {
        assertThat(result.outcome()).as(result.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    @Tag("agent")
    @Tag("full")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "membership=cluster",
                "membership=akka-cluster",
                "keyspaces.shop.tables.orders={ data_per_node: 20MiB, sstables: 3 }"
            })
    void corruptFileDamagesASentFileOnce(String setting) {
        var result = run("""
              - { at: 5s, fault: corrupt-file, node: n1, files: 3 }
              - { at: 10s, do: bootstrap, node: n5 }
            """, setting);

        assertPasses(result);
        assertThat(result.warnings()).noneMatch(warning -> warning.kind() == WarningKind.UNMATCHED_FAULT);
        assertThat(result.operations().get(0).sessions())
                .anyMatch(session -> session.retries() > 0)
                .allMatch(session -> session.retries() <= session.filesReceived());
    }

    @ParameterizedTest
    @ValueSource(strings = {"1m, fault: corrupt-file, node: n1", "1s, fault: corrupt-file, node: n5"})
    void aFaultThatMeetsNoFileCausesAWarning(String fault) {
        var result = run("""
              - { at: %s }
              - { at: 2s, do: bootstrap, node: n5 }
            """.formatted(fault));

        assertThat(result.warnings()).anyMatch(warning -> warning.kind() == WarningKind.UNMATCHED_FAULT);
    }

    @Test
    void eachOfTwoEqualStepsIsRetriedUntilItCompletes() {
        var result = run("""
              - { at: 1s, fault: crash, node: n1, restart_after: 20s }
              - { at: 5s, do: compact, node: n1, retry: 30s }
              - { at: 5s, do: compact, node: n1, retry: 30s }
            """);

        assertPasses(result);
        assertThat(result.operations())
                .map(RunResult.OperationRun::outcome)
                .containsExactly(Outcome.REFUSED, Outcome.REFUSED, Outcome.COMPLETED, Outcome.COMPLETED);
    }

    @Test
    void healEndsCorruptFile() {
        var result = run("""
              - { at: 1s, fault: corrupt-file, node: n1, files: 100 }
              - { at: 2s, fault: heal }
              - { at: 3s, do: decommission, node: n1 }
            expect: [ { retries: { max: 0 } } ]
            """, SIZE_ONLY);

        assertPasses(result);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"PREPARE", "FILE", "RECEIVED", "COMPLETE"})
    void aSessionThatHasLostAMessageTimesOut(String message) {
        assertPasses(run("""
              - { at: 5s, fault: loss, message: %s, for: 1m }
              - { at: 10s, do: bootstrap, node: n5, retry: 30s }
            """.formatted(message), SIZE_ONLY));
    }

    @Tag("full")
    @Test
    void theOperatorForcesARepairOnlyIfTheScenarioAcceptsLosses() {
        var steps = """
              - { at: 5s, fault: bit-rot, node: n1, files: 100 }
              - { at: 10s, do: decommission, node: n1, retry: 1m }
            """;
        var oneReplica = "keyspaces.shop.replication.replication_factor=1";

        var refused = run(steps, oneReplica);
        var accepted = run(steps + "expect: [ { documented_data_loss: true } ]", oneReplica);

        var failure = refused.failedOperation().orElseThrow().failure();
        assertThat(failure.cause()).isEqualTo(Cause.NO_HEALTHY_REPLICA);
        assertThat(refused.warnings()).noneMatch(warning -> warning.toString().contains("writes may be lost"));
        assertPasses(accepted);
        assertThat(accepted.warnings()).anyMatch(warning -> warning.toString().contains("writes may be lost"));
    }

    @Tag("full")
    @Test
    void theOperatorForcesARemovalThatWaitsForADeadNodeOnlyIfTheScenarioAcceptsLosses() {
        var steps = """
              - { at: 0s, fault: crash, node: n2 }
              - { at: 1m, do: remove, node: n2, by: n1, retry: 1m }
              - { at: 89s, fault: crash, node: n3 }
            """;

        var hung = run(steps, "profile=5.0", SIZE_ONLY);
        var forced = run(steps + "expect: [ { documented_data_loss: true } ]", "profile=5.0", SIZE_ONLY);

        assertThat(hung.reason()).contains("remove n2 hangs", "confirmation from [n3]");
        assertThat(forced.operations().getFirst().outcome()).isEqualTo(Outcome.INCOMPLETE);
    }

    @Tag("full")
    @Test
    void theOperatorDoesNotForceARemovalThatWaitsForALiveNode() {
        var run = run("""
              - { at: 0s, fault: crash, node: n2 }
              - { at: 0s, fault: loss, message: REPLICATION_DONE, from: n4 }
              - { at: 1m, do: remove, node: n2, by: n1, retry: 1m }
              - { at: 89s, fault: crash, node: n3 }
            expect: [ { documented_data_loss: true } ]
            """, "profile=5.0", SIZE_ONLY);

        assertThat(run.reason()).contains("remove n2 hangs", "confirmation from [n3, n4]");
    }

    @Tag("full")
    @Test
    void theRowsThatAForcedRepairHasGivenUpFailARunThatAcceptsNoLoss() {
        var result = run("""
              - { at: 5s, fault: bit-rot, node: n1, files: 100 }
              - { at: 10s, do: repair, node: n1, force: true }
            expect: [ { operation: repair n1, outcome: incomplete } ]
            """, "keyspaces.shop.replication.replication_factor=1");

        assertThat(result.reason()).contains("every replica holds its ranges: n1 lacks");
    }

    @Test
    void bitRotWithoutRowsIsAnInputError() {
        assertThatExceptionOfType(BadInputException.class)
                .isThrownBy(() -> run("  - { at: 1s, fault: bit-rot, node: n1 }", SIZE_ONLY));
    }

    /** In 5.0, the operator restarts the node before each attempt, which must not count as a new fault. */
    @Tag("agent")
    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"profile=ringsim", "profile=5.0", "membership=akka-cluster"})
    void theOperatorGivesUpOnALastingCause(String setting) {
        var result = run("""
              - { at: 5s, fault: corrupt-message, rate: 100% }
              - { at: 10s, do: bootstrap, node: n5, retry: 30s }
              - { after: previous, do: flush, node: n1 }
            """, setting);

        var failed = result.failure().orElseThrow().operation().orElseThrow();
        assertThat(failed.attempts()).isGreaterThan(2);
        assertThat(failed.failure().cause()).isIn(Cause.CORRUPT_TRANSFER, Cause.UNREACHABLE); // a channel breaks
        assertThat(result.steps().get(1).ended()).isBetween(Duration.ofMinutes(7), Duration.ofMinutes(10));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{ at: 5s, fault: corrupt-message, rate: 100%, for: 9m }, { at: 9s, do: bootstrap, node: n5, retry: 1m }]",
                "[{ at: 5s, fault: corrupt-message, rate: 100%, for: 9s }, { at: 9s, do: bootstrap, node: n5, retry: 9m }]",
                "[{ at: 5s, do: set, stream_throughput_outbound: 20KiB/s }, { at: 9s, do: decommission, node: n4 },"
                        + " { at: 10s, do: bootstrap, node: n5, retry: 1m }]"
            })
    void theOperatorOutlastsAFaultAndAnotherOperation(String timeline) {
        var result = run("", SIZE_ONLY, "timeline=" + timeline);

        assertPasses(result);
        assertThat(result.virtualTime()).isGreaterThan(Duration.ofMinutes(9));
    }
}
