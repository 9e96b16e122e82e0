package io.ringsim.run;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.sized.SizedSSTable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rules of each Cassandra version, and incidents that operators have reported, with scaled-down data. */
class CassandraRulesTest {
    /** Rack r1 has n1 and n4, so n1 receives all the data of n4. */
    private static final String RING = """
        ringsim: 1
        profile: "5.0"
        ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 4, num_tokens: 16 } } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables: { orders: { data_per_node: { n1: 60MiB, n2: 60MiB, n3: 60MiB, others: 60MiB } } }
        """;

    private static final String DC = "ring.datacenters.dc1.";
    private static final String TABLE = "keyspaces.shop.tables.orders.";
    private static final String DECOMMISSION = "timeline: [{ at: 1s, do: decommission, node: n4 }]\n";
    private static final String JOIN_AND_CLEANUP = """
        timeline:
          - { at: 1s, do: bootstrap, node: n5, rack: r2 }
          - { after: previous, wait: 30s, do: cleanup, node: n2 }
        """;

    private static Scenario read(String text, String... overrides) {
        return ScenarioReader.read(Source.of("rules.yaml", text), Path.of("."), List.of(overrides), new Problems());
    }

    private static RunResult run(String rest, String... overrides) {
        return new RingRunner().run(read(RING + rest, overrides), 42, RunListener.SILENT);
    }

    private static OperationRun last(RunResult run) {
        return run.operations().get(run.operations().size() - 1);
    }

    private static long secondsOfLast(RunResult run) {
        assertPassed(run);
        return last(run).ended().minus(last(run).started()).toSeconds();
    }

    private static void assertPassed(RunResult run) {
        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "5.0, entire_sstable_stream_throughput_outbound, true, 60",
        "5.0, stream_throughput_outbound, true, 2",
        "5.0, stream_throughput_outbound, false, 59",
        "4.0, stream_throughput_outbound, true, 60",
        "ringsim, stream_throughput_outbound, true, 60",
        "ringsim, entire_sstable_stream_throughput_outbound, true, 60"
    })
    void aDecommissionTakesItsDelaysAndTheTimeOfTheLimitThatApplies(
            String profile, String limit, boolean entire, long seconds) {
        var run = run(
                DECOMMISSION,
                "profile=" + profile,
                "model." + limit + "=1MiB/s",
                "model.stream_entire_sstables=" + entire);

        long delays = profile.equals("ringsim") ? 4 : 60; // ringsim waits only for the batchlog timeout

        assertThat(secondsOfLast(run) - delays).isBetween(seconds - 1, seconds + 1);
    }

    @ParameterizedTest
    @CsvSource({"STCS, false", "LCS, true", "UCS, true"})
    void theCompactionStrategyDecidesWhetherAJoinStreamsEntireSSTables(String compaction, boolean entire) {
        var ring = ScenarioRing.of(read(RING, TABLE + "compaction=" + compaction, TABLE + "data_per_node=1TiB"), 42);
        var store = requireNonNull(ring.design().createStores(0).get(new NodeId("n2")));
        var ranges = ring.design()
                .keyspaces()
                .get(0)
                .replication()
                .rangesOf(ring.design().ring(), new NodeId("n4"));

        var files = store.tablesOf("shop").get(0).sstables().stream()
                .map(SizedSSTable::data)
                .filter(data -> !data.within(Coverage.of(ranges)).isEmpty())
                .toList();

        assertThat(store.bytes()).isCloseTo(ring.design().initialBytes(new NodeId("n2")), within(4096L));
        assertThat(files.stream()
                                        .filter(data -> data.outside(Coverage.of(ranges))
                                                .isEmpty())
                                        .count()
                                * 2
                        > files.size())
                .isEqualTo(entire);
    }

    @Test
    void threeNodesRefuseADecommissionSince40UntilSystemDistributedIsAltered() {
        var steps = """
            timeline:
              - { at: 1s, do: decommission, node: n3 }
              - { at: 2m, do: alter, node: n1, keyspace: system_distributed, dc: dc1, replication_factor: 2 }
              - { at: 3m, do: decommission, node: n3 }
            """;

        var run = run(steps, DC + "nodes=3", "keyspaces.shop.replication.dc1=1");

        assertThat(run.operations().get(0).reason()).contains("keyspace system_distributed (RF = 3, N = 3)");
        assertThat(run.operations())
                .extracting(OperationRun::outcome)
                .containsExactly(Outcome.REFUSED, Outcome.COMPLETED, Outcome.COMPLETED);
        assertPassed(run(DECOMMISSION.replace("n4", "n3"), DC + "nodes=3", "profile=3.11"));
    }

    @ParameterizedTest
    @CsvSource({
        "5.0, FAILED, Necessary replicas for strict consistency were removed by source filters",
        "3.11, FAILED, A node required to move the data consistently is down",
        "ringsim, COMPLETED, ''"
    })
    void systemKeyspacesFailAJoinWhileANodeOfAnotherRackIsDown(String profile, Outcome outcome, String reason) {
        var run = run(
                "timeline: [{ at: 0s, fault: crash, node: n2 }, { at: 1m, do: bootstrap, node: n5, rack: r1 }]",
                "profile=" + profile);

        assertThat(last(run).outcome()).isEqualTo(outcome);
        assertThat(last(run).reason()).contains(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "5.0, 122MiB, failed, Not enough disk space for stream",
        "5.0, 124MiB, completed, ''",
        "4.1, 122MiB, completed, ''",
        "2.1, 90MiB, failed, No space left on device"
    })
    void aReceiverNeedsRoomForTheStream(String profile, String capacity, String outcome, String reason) {
        var run = run(
                DECOMMISSION + "expect: [{ operation: decommission n4, outcome: " + outcome + " }]",
                "profile=" + profile,
                "model.disk.capacity={ n1: " + capacity + ", others: unknown }");

        assertPassed(run);
        assertThat(last(run).reason()).contains(reason);
    }

    @Test
    void aThrottledCleanupTakesTimeAndIsNoHang() {
        var run = run(JOIN_AND_CLEANUP, "model.compaction_throughput=32KiB/s");

        assertThat(secondsOfLast(run)).isEqualTo(run.nodes().get(1).load() / (32 << 10));
    }

    @Test
    void aCleanupNeedsRoomForOneCopy() {
        assertThat(run(JOIN_AND_CLEANUP, TABLE + "sstables=8", "model.disk.capacity=61MiB")
                        .reason())
                .contains("cleanup needs");
        assertPassed(run(JOIN_AND_CLEANUP, TABLE + "sstables=8", "model.disk.capacity=68MiB"));
    }

    @Test
    void aCleanupIsRefusedOnANodeWithPendingRanges() {
        var run = run("timeline: [{ at: 1s, do: decommission, node: n4 }, { at: 20s, do: cleanup, node: n1 }]");

        assertThat(last(run).reason()).contains("Not safe to run cleanup");
    }

    @ParameterizedTest
    @CsvSource({"'operation: remove n2, outcome: completed'", "'node: n2, state: LEFT'"})
    void aRemovalThatWaitsForADeadNodeEndsTheRunAtItsDeadline(String expectation) {
        var run = run("""
            model: { stream_throughput_outbound: 100KiB/s }
            timeline:
              - { at: 10s, fault: crash, node: n2 }
              - { at: 1m, do: remove, node: n2, by: n1 }
              - { at: 100s, fault: crash, node: n4 }
            expect: [{ %s, within: 3m }]
            """.formatted(expectation), "profile=2.1", DC + "racks=[r1]", DC + "nodes=5");

        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.FAILED);
        assertThat(run.reason()).contains("within 3m");
        assertThat(run.virtualTime()).isLessThan(Duration.ofMinutes(5));
    }

    @ParameterizedTest
    @CsvSource({"true, REFUSED", "false, COMPLETED"})
    void aSecondJoinerIsRefusedOnlyWithConsistentRangeMovement(boolean consistent, Outcome outcome) {
        var run = run(
                "timeline: [{ at: 10s, do: bootstrap, node: n5, rack: r1 }, { at: 20s, do: bootstrap, node: n6, rack: r2 }]",
                "profile=2.1",
                "model.consistent_range_movement=" + consistent);

        assertThat(run.operations()).extracting(OperationRun::outcome).containsExactly(Outcome.COMPLETED, outcome);
    }

    @Test
    void aSecondReplacementIsRefused() {
        var run = run("""
            timeline:
              - { at: 5s, fault: crash, node: n2 }
              - { at: 5s, fault: crash, node: n3 }
              - { at: 1m, do: replace, node: n6, dead: n2 }
              - { at: 2m10s, do: replace, node: n7, dead: n3 }
            """, "profile=4.1", DC + "nodes=5");

        assertThat(last(run).reason()).contains("Other bootstrapping/leaving/moving nodes detected");
    }

    @Test
    void aJoinerSurvivesAPauseOf90Seconds() {
        assertPassed(run("""
            model: { stream_throughput_outbound: 200KiB/s }
            timeline:
              - { at: 10s, do: bootstrap, node: n5, rack: r2 }
              - { at: 90s, fault: hold, between: [[n5], [n1, n2, n3, n4]], for: 90s }
            """, "profile=2.1"));
    }

    @Test
    void aRebuildAfterAnAlterFillsANewDatacenter() {
        var run = run("""
            timeline:
              - { at: 1s, do: bootstrap, node: n5, dc: dc2, auto_bootstrap: false }
              - { at: 2m, do: alter, node: n1, dc: dc2, replication_factor: 1 }
              - { at: 3m, do: rebuild, node: n5, from: dc1 }
            """, "ring.datacenters.dc2={ nodes: {} }", TABLE + "compaction=UCS");

        assertPassed(run);
        assertThat(run.nodes().get(4).load()).isGreaterThan(50 << 20);
    }

    @Test
    void capacitiesAndCompactionSurviveTheLockFile() {
        var scenario = read(
                RING + JOIN_AND_CLEANUP, TABLE + "compaction=LCS", "model.disk.capacity={ n5: 1GiB, others: unknown }");

        assertThat(read(ScenarioWriter.write(scenario))).isEqualTo(scenario);
    }

    @ParameterizedTest
    @CsvSource({
        "4.0, model.entire_sstable_stream_throughput_outbound=1MiB/s, has no separate limit",
        "3.11, model.stream_entire_sstables=true, streams only sections",
        "5.0, model.disk.capacity.n9=1GiB, unknown node",
        "5.0, model.disk.capacity.n2=1MiB, n2 holds 60MiB",
        "5.0, keyspaces.shop.tables.orders.compaction=XCS, not a known compaction strategy"
    })
    void aSettingThatCannotApplyIsRejected(String profile, String setting, String message) {
        assertThatThrownBy(() -> read(RING, "profile=" + profile, setting)).hasMessageContaining(message);
    }
}
