package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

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

/** Clients write to and read from five nodes with replication factor 3. */
class ClientsTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { racks: [r1], nodes: 5, num_tokens: 4 } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 3 }
            tables: { orders: { rows: 50, row: 100B } }
        """;

    private static RunResult run(String rest, long seed) {
        var scenario =
                ScenarioReader.read(Source.of("clients.yaml", RING + rest), Path.of("."), List.of(), new Problems());
        return new RingRunner().run(scenario, seed, RunListener.SILENT);
    }

    @Tag("full")
    @Test
    void periodicCommitLogSyncLosesWritesOnPowerLoss() {
        String steps = """
            workload: { rate: 50/s, mix: { writes: 100% }, requests: 200 }
            timeline:
              - { at: 5s, fault: crash, node: n1, restart_after: 10s }
              - { at: 5s, fault: crash, node: n2, restart_after: 10s }
              - { at: 5s, fault: crash, node: n3, restart_after: 10s }
              - { at: 5s, fault: crash, node: n4, restart_after: 10s }
              - { at: 5s, fault: crash, node: n5, restart_after: 10s }
            """;
        var allowed =
                run(steps + "model: { commitlog_sync: periodic(10s) }\nexpect: [{ documented_data_loss: true }]", 1);
        var notExpected = run(steps + """
            model: { commitlog_sync: periodic(10s) }
            expect: [{ acknowledged_writes_lost: 0 }]
            """, 1);
        var safe = run(steps + """
            model: { commitlog_sync: batch }
            expect: [{ acknowledged_writes_lost: 0 }]
            """, 1);

        assertThat(allowed.outcome()).as(allowed.reason()).isEqualTo(Verdict.PASSED);
        assertThat(notExpected.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(notExpected.summary())
                .contains("acknowledged writes were lost")
                .contains("before the periodic sync of its commit log");
        assertThat(safe.outcome()).as(safe.reason()).isEqualTo(Verdict.PASSED);
    }

    @Tag("full")
    @Test
    void aWriteAtAnyIsLostIfNeitherAReplicaNorAHintHasIt() {
        String steps = """
            workload: { rate: 50/s, mix: { writes: 100% }, requests: 200, consistency: { write: ANY } }
            timeline: [{ at: 5s, fault: crash, node: [n1, n2, n3, n4, n5], restart_after: 10s }]
            expect: [{ acknowledged_writes_lost: 0 }]
            """;

        var lossy = run(steps + "model: { commitlog_sync: periodic(10s) }\n", 1);
        var safe = run(steps + "model: { commitlog_sync: batch }\n", 1);

        assertThat(lossy.summary()).contains("acknowledged writes were lost").contains("acknowledged at ANY");
        assertThat(lossy.expectations().get(0).location()).isPresent();
        assertThat(safe.outcome()).as(safe.reason()).isEqualTo(Verdict.PASSED);
    }

    @Test
    void streamingRestartsTheTimeToSettleUnlessTheScenarioSetsAFixedDeadline() {
        String steps = """
            model: { ring_delay: 1s, stream_throughput_outbound: 128B/s, stream_entire_sstables: false }
            timeline: [{ at: 1s, do: bootstrap, node: n6 }, { at: 1s, do: bootstrap, node: n7, retry: 1s }]
            """;
        var unlimited = run(steps, 1);
        var limit = unlimited.virtualTime().multipliedBy(3).dividedBy(4).toSeconds() + "s";

        var fixed = run(steps + "expect: [{ settles_within: " + limit + ", after_streaming: false }]", 1);
        var restarted = run(steps + "expect: [{ settles_within: " + limit + " }]", 1);
        var late = run(steps + "expect: [{ settles_within: 1ms }]", 1);

        assertThat(fixed.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(restarted.outcome()).as(restarted.reason()).isEqualTo(Verdict.PASSED);
        assertThat(late.outcome()).isEqualTo(Verdict.FAILED);
    }
}
