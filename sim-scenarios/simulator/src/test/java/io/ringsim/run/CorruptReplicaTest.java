package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.WarningKind;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the operations of a ring in which n1 has a corrupt SSTable, and the other waits for a replica. */
class CorruptReplicaTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 60, row: 100B } } }
        timeline:
          - { at: 5s, fault: bit-rot, node: n1, files: 100 }
        """;

    /** Runs the ring with further steps and expectations, and asserts that the run passes. */
    private static RunResult run(String rest, String... settings) {
        var scenario = ScenarioReader.read(
                Source.of("corrupt.yaml", RING + rest), Path.of("."), List.of(settings), new Problems());
        var result = new RingRunner().run(scenario, 42, RunListener.SILENT);
        assertThat(result.outcome()).as(result.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return result;
    }

    private static void assertFailure(RunResult.OperationRun operation, Cause cause, String node) {
        var failure = operation.failure().orElseThrow();
        assertThat(failure.cause()).isEqualTo(cause);
        assertThat(failure.nodes()).contains(new NodeId(node));
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2 n3"})
    void repairsThatCoverTheRangesOfTheReplicaFillThem(String coordinators) {
        var repairs = Stream.of(coordinators.split(" ", -1))
                .map(node -> "  - { after: previous, do: repair, node: " + node + " }\n");
        run(repairs.collect(Collectors.joining()) + """
              - { after: previous, do: decommission, node: n1 }
            expect: [ { replicas_agree: true } ]
            """);
    }

    @Test
    void anIncompleteReplicaReceivesNewRanges() {
        run("""
              - { at: 10s, do: cleanup, node: n1 }
              - { at: 20s, do: decommission, node: n2 }
              - { after: previous, do: repair, node: n3 }
            expect: [ { operation: cleanup n1, outcome: failed }, { node: n2, state: LEFT }, { replicas_agree: true } ]
            """);
    }

    @Test
    void anIncompleteReplicaIsNoSourceOfAStreamUntilARepair() {
        var result = run("""
              - { at: 10s, do: cleanup, node: n1 }
              - { at: 20s, do: decommission, node: n1 }
              - { after: previous, do: repair, node: n1 }
              - { after: previous, do: decommission, node: n1 }
            expect:
              - { operation: cleanup n1, outcome: failed }
              - { operation: decommission n1, outcome: failed, within: 10s }
              - { node: n1, state: LEFT }
            """);

        assertFailure(result.operations().get(1), Cause.CORRUPT_REPLICA, "n1");
    }

    @Test
    void aRepairWithoutEnoughCompleteReplicasFails() {
        var result = run("""
              - { at: 10s, do: repair, node: n1, hosts: 'n1,n2' }
            expect: [ { operation: repair n1, outcome: failed } ]
            """);

        assertFailure(result.operations().get(0), Cause.NO_HEALTHY_REPLICA, "n1");
        assertThat(result.warnings()).anyMatch(warning -> warning.kind() == WarningKind.CORRUPT_TABLE);
    }

    @Test
    void onlyAForcedRepairCompletesWhatTwoReplicasHaveLost() {
        var result = run("""
              - { at: 5s, fault: bit-rot, node: n2, files: 100 }
              - { at: 10s, do: repair, node: n1 }
              - { after: previous, do: repair, node: n2, force: true }
              - { after: previous, do: repair, node: n3 }
              - { after: previous, do: repair, node: n4 }
            expect:
              - { operation: repair n1, outcome: failed }
              - { operation: repair n2, outcome: incomplete }
              - { replicas_agree: true }
            """);

        assertFailure(result.operations().get(0), Cause.NO_HEALTHY_REPLICA, "n2");
    }

    @ParameterizedTest
    @CsvSource({"ringsim, true", "5.0, false"})
    void forceIsRefusedWhereItCouldCompleteNothing(String profile, boolean isPreview) {
        run("""
              - { at: 10s, do: repair, node: n1, force: true, preview: %s }
            expect: [ { operation: repair n1, outcome: refused } ]
            """.formatted(isPreview), "profile='" + profile + "'");
    }

    @ParameterizedTest
    @CsvSource({"ringsim, true", "5.0, false"})
    void aPreviewAndCassandraLeaveTheTableCorrupt(String profile, boolean isPreview) {
        var result = run("""
              - { at: 10s, do: repair, node: n1, preview: %s }
            expect: [ { operation: repair n1, outcome: failed } ]
            """.formatted(isPreview), "profile='" + profile + "'");

        assertThat(result.warnings()).anyMatch(warning -> warning.kind() == WarningKind.CORRUPT_TABLE);

        assertFailure(result.operations().get(0), Cause.CORRUPT_REPLICA, "n1");
    }

    @Tag("full")
    @Test
    void aReplicaThatCrashesInTheMiddleAnswersNoReadUntilTheNextRepair() {
        run("""
              - { at: 10s, do: repair, node: n2 }
              - { when: "n1 reaches sstable-salvaged", fault: crash, node: n1, restart_after: 2s }
              - { at: 40s, do: bootstrap, node: n5, retry: 10s }
            workload: { clients: 2, rate: 10/s, mix: { writes: 50%, adds: 30% }, keys: { count: 10 }, for: 90s }
            expect:
              - { operation: repair n2, outcome: failed }
              - { operation: bootstrap n5, outcome: failed, at_fault: n1 }
              - { node: n5, state: NORMAL }
              - { acknowledged_writes_lost: 0 }
            """);
    }

    @Test
    void aRepairFillsAReplicaWhileAFailedChangeIsPending() {
        run("""
              - { at: 10s, do: decommission, node: n2 }
              - { when: "n2 reaches change-streamed", fault: partition, between: [n2, all], for: 2m }
              - { after: previous, do: repair, node: n1, retry: 10s }
              - { after: previous, do: decommission, node: n2, retry: 10s }
            expect: [ { operation: decommission n2, outcome: failed }, { node: n2, state: LEFT }, { replicas_agree: true } ]
            """);
    }

    @Test
    void aNodeThatLosesDataWhileItJoinsIsFilledAfterwards() {
        var result = run("""
              - { at: 6s, do: repair, node: n1 }
              - { at: 40s, do: bootstrap, node: n5, retry: 20s }
              - { when: "n5 reaches files-added", fault: bit-rot, node: n5, files: 100 }
              - { at: 3m, do: repair, node: n5 }
            model: { stream_throughput_outbound: 1KiB/s }
            expect: [ { node: n5, state: NORMAL }, { replicas_agree: true } ]
            """);

        assertThat(result.warnings()).noneMatch(warning -> warning.kind() == WarningKind.CORRUPT_TABLE);
    }

    @Test
    void aRepairFailsIfItsResponsesNeverArrive() {
        var result = run("""
              - { at: 6s, do: repair, node: n1 }
              - { at: 20s, fault: loss, message: VALIDATION_RSP, from: n3 }
              - { at: 30s, do: repair, node: n2, hosts: 'n2,n3' }
            expect: [ { operation: repair n2, outcome: failed } ]
            """);

        assertFailure(result.operations().get(1), Cause.UNREACHABLE, "n3");
    }

    @Tag("full")
    @Test
    void aRepairFailsIfTheDiskOfAReplicaStaysStuck() {
        var result = run("""
              - { at: 6s, do: repair, node: n1 }
              - { at: 20s, fault: stuck-disk, node: n3, for: 4h }
              - { at: 30s, do: repair, node: n2 }
            expect: [ { operation: repair n2, outcome: failed } ]
            limits: { virtual: 5h }
            """);

        assertFailure(result.operations().get(1), Cause.DISK_FAILED, "n3");
    }

    @Test
    void aRemovalFailsIfANewReplicaStaysDown() {
        var result = run("""
              - { at: 6s, do: repair, node: n1 }
              - { at: 20s, fault: crash, node: n4 }
              - { at: 1m, do: remove, node: n4, by: n1 }
              - { when: "n2 reaches file-received after 1m", fault: crash, node: n2 }
            expect: [ { operation: remove n4, outcome: failed } ]
            """);

        assertFailure(result.operations().get(1), Cause.NODE_DOWN, "n2");
    }
}
