package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what clients of healthy coordinators see while one replica of three is faulty. */
class SpeculativeRetryTest {
    private static final String RING = """
        ringsim: 1
        profile: "5.0"
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables: { probe: { rows: 20, row: 100B } }
        workload: { rate: 10/s, mix: { writes: 50% }, keys: { count: 20 }, consistency: QUORUM, retries: 0, for: 40s, equal_timestamps: 1% }
        """;

    /** n3 responds to no read, but is never marked down. */
    private static final String SILENT = "timeline: [{ at: 12s, fault: loss, message: READ, to: n3, for: 20s }]";

    private static RunResult run(RingRunner runner, String rest, String... overrides) {
        var scenario = ScenarioReader.read(
                Source.of("reads.yaml", RING + rest), Path.of("."), List.of(overrides), new Problems());
        return runner.run(scenario, 1, RunListener.SILENT);
    }

    private static RunResult passed(String rest, String... overrides) {
        var run = run(new RingRunner(), rest, overrides);
        assertThat(run.outcome()).as(run.reason()).isEqualTo(Verdict.PASSED);
        return run;
    }

    private static long failedReads(RunResult run) {
        return run.clients().orElseThrow().requests().stream()
                .filter(counts -> counts.kind().equals("read"))
                .mapToLong(counts -> counts.sent() - counts.succeeded())
                .sum();
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "profile=ringsim",
                "profile=2.1",
                "model.speculative_retry=50ms",
                "model.speculative_retry=ALWAYS",
                "workload.consistency=ONE"
            })
    void aSilentReplicaFailsNoRead(String setting) {
        assertThat(failedReads(passed(SILENT, setting))).isZero();
    }

    @Test
    void onlyRequestsInFlightOnACrashedCoordinatorFail() {
        passed("""
            timeline: [{ at: 12s, fault: crash, node: n2, restart_after: 25s }]
            expect: [{ failed_requests: 1 }]
            """);
    }

    @Tag("full")
    @Test
    void withoutSpeculationReadsFailUntilTheSnitchAvoidsTheReplica() {
        long withSnitch = failedReads(passed(SILENT, "model.speculative_retry=NONE"));
        long withNeither = failedReads(passed(SILENT, "model.speculative_retry=NONE", "model.dynamic_snitch=false"));

        assertThat(withSnitch).isPositive().isLessThan(withNeither / 2);
    }

    @Tag("full")
    @Test
    void versionZeroSixHasNeitherMechanism() {
        assertThat(failedReads(passed(SILENT, "profile=0.6", "ring.datacenters.dc1.num_tokens=1")))
                .isPositive();
        assertThatThrownBy(() ->
                        passed("model: { speculative_retry: 99p }", "profile=0.6", "ring.datacenters.dc1.num_tokens=1"))
                .hasMessageContaining("has no speculative retry");
    }

    @Test
    void aReadWhoseRepairIsLostContinuesWithAnotherReplica() {
        var run = passed("""
            model: { max_hint_window: 0s, dynamic_snitch: false }
            timeline: [{ at: 0s, fault: loss, message: MUTATION, to: n3, for: 40s }]
            """);

        assertThat(failedReads(run)).isZero();
    }

    @Test
    void aLostRequestToAHealthyReplicaFailsTheRunAlthoughNoReadFails() {
        var run = run(new RingRunner(parts -> new BuggySubsystems(Bug.FORGETS_ONE_READ_IN_TEN, parts)), "");

        assertThat(failedReads(run)).isZero();
        assertThat(run.reason()).matches("requests succeed on healthy replicas: n. did not respond to a read of n. .*");
    }

    @Test
    void readsMoveAwayFromASlowDisk() {
        passed("""
            timeline: [{ name: slow, at: 10s, fault: slow-disk, node: n3, factor: 10, for: 20s }]
            expect: [{ error_rate: 1%, during: slow }]
            """, "keyspaces.shop.tables.orders={ data_per_node: 300GiB, reads: 10k/s }", "workload.mix.writes=0%");
    }
}
