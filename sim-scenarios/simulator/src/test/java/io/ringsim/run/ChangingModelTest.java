package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioLock;
import io.ringsim.file.ScenarioReader;
import io.ringsim.hardware.NodeResource;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parts of a model that vary: settings over time, hardware between nodes, and request rates. */
@Tag("full")
class ChangingModelTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 2, num_tokens: 4 }, dc2: { nodes: 1, num_tokens: 4 } } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 2, dc2: 1 }
            tables: { orders: { data_per_node: 60MiB }, probe: { rows: 10, row: 10B } }
        model: { ring_delay: 5s, stream_throughput_outbound: 1MiB/s, commitlog_sync: batch }
        timeline: []
        """;
    private static final String ORDERS = "keyspaces.shop.tables.orders.";
    private static final String UNTHROTTLED = "model.stream_throughput_outbound=unlimited";
    private static final String REBUILD = "{ at: 20s, do: rebuild, node: n3, from: dc1 }";
    private static final String RAISE = "do: set, stream_throughput_outbound: 10MiB/s";

    private static Scenario read(String text, String... settings) {
        return ScenarioReader.read(Source.of("model.yaml", text), Path.of("."), List.of(settings), new Problems());
    }

    /** Runs the lock file, which must have lost nothing. */
    private static RunResult run(String... settings) {
        var scenario = ScenarioLock.resolve(read(RING, settings), 1);
        assertThat(read(ScenarioLock.text(scenario, 1))).isEqualTo(scenario);
        var run = new RingRunner().run(scenario, 1, RunListener.SILENT);
        assertThat(run.reason()).isEmpty();
        return run;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{ at: 25s, " + RAISE + " } | 7 | 12",
                "{ at: 25s, node: dc2, " + RAISE + " } | 30 | 65",
                "{ at: 1s, " + RAISE + " }, { at: 2s, fault: crash, node: dc1, restart_after: 1s } | 30 | 65"
            })
    void aNewThrottleAppliesToASendersRunningStreamsUntilItRestarts(String steps, long min, long max) {
        var rebuild =
                run("timeline=[" + REBUILD + ", " + steps + "]").operations().get(0);

        assertThat(rebuild.ended().minus(rebuild.started()).toSeconds()).isBetween(min, max);
    }

    @ParameterizedTest
    @CsvSource({"3h, 0s, false", "0s, 3h, true"})
    void hintsFollowTheWindowThatWasSet(String configured, String window, boolean hasHints) {
        var run = run(
                "model.max_hint_window=" + configured,
                "workload={ for: 15s }",
                "timeline=[{ at: 1s, do: set, max_hint_window: " + window
                        + " }, { at: 2s, fault: crash, node: n3, restart_after: 9s }]");

        assertThat(run.backlogs().stream().anyMatch(hints -> hints.peak() > 0)).isEqualTo(hasHints);
    }

    @Test
    void writesDoNotWaitForAnIdleDiskAfterASpikeOfLoad() {
        run(
                "model.commitlog_sync=periodic(10s)",
                "workload={ rate: 4/s, for: 45s }",
                ORDERS + "reads=[\"hold(100k/s, 10s)\", 0/s]",
                "expect=[{ failed_requests: 0, after: calm }]",
                "timeline=[{ name: calm, at: 24s, do: wait }]");
    }

    @Test
    void aClientThatGivesUpBeforeARaisedTimeoutIsNoViolation() {
        run(
                "workload={ rate: 2/s, for: 5s }",
                "timeline=[{ at: 1s, do: set, write_request_timeout: 20s }, { at: 2s, fault: loss, message: MUTATION, for: 2s }]");
    }

    @Test
    void aLowerTimeoutFailsRemoteReadsWithoutAFalseAlarm() {
        run(
                "workload={ for: 3s, consistency: ALL, mix: { reads: 100% } }",
                "timeline=[{ at: 0s, do: set, read_request_timeout: 5ms }, { at: 3s, do: set, read_request_timeout: 5s }]",
                "expect=[{ error_rate: { min: 90% } }]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{ node: n4, disk: { write: 4MiB/s } } | disk of n4, writing",
                "{ node: dc2, cpu: { cores: 1, per_rewritten_mib: 250ms } } | n4",
                "{ node: all, network: { bandwidth: 1MiB/s } }, { node: all, network: { bandwidth: 4MiB/s } } | network interface",
                "{ between: [dc2, dc1], network: { latency: 5ms, bandwidth: 4MiB/s } } | bandwidth of the link"
            })
    void anOverrideLimitsALaterNode(String overrides, String bottleneck) {
        var steps =
                "timeline=[{ at: 1s, do: bootstrap, node: n4, dc: dc2 }, { after: previous, wait: 5s, do: rebuild, node: n4, from: dc1 }]";
        // With more SSTables, their compaction would share the disk and the CPU with the stream.
        String[] settings = {UNTHROTTLED, ORDERS + "sstables=1", "model.overrides=[" + overrides + "]", steps};

        var rebuild = run(settings).operations().get(1);

        long bytes = rebuild.sessions().stream()
                .mapToLong(RunResult.SessionRun::bytesReceived)
                .sum();
        var expected = Duration.ofMillis(1_000 * bytes / (4 << 20));
        assertThat(rebuild.limits().get(0).cause()).contains(bottleneck);
        assertThat(rebuild.ended().minus(rebuild.started())).isCloseTo(expected, expected.dividedBy(5));
    }

    @Test
    void aCleanupUsesTheThrottleThatWasSet() {
        var run = run(
                "timeline=[{ at: 1s, do: set, compaction_throughput: 2MiB/s }, { at: 2s, do: cleanup, node: n1 }]",
                "keyspaces.shop.replication.dc1=1",
                ORDERS + "data_per_node={ n1: 60MiB, others: 60MiB }",
                ORDERS + "needs_cleanup=true");

        var cleanup = run.operations().get(0);
        assertThat(cleanup.ended().minus(cleanup.started())).isCloseTo(Duration.ofSeconds(30), Duration.ofSeconds(1));
    }

    @Test
    void aLinkHasItsOwnLatency() {
        run(
                "model.overrides=[{ between: [dc1, dc2], network: { latency: 200ms } }]",
                "workload={ for: 2s, consistency: ALL }",
                "expect=[{ p50: { min: 400ms, max: 450ms } }]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fixed", "poisson"})
    void aWorkloadSendsTheAreaUnderItsStages(String arrivals) {
        var run = run("workload={ rate: [hold(0/s, 30s), ramp(0/s, 80/s, 5s), hold(20/s, 5s), 0/s], arrivals: "
                + arrivals + " }");

        assertThat(run.clients().orElseThrow().total().count()).isBetween(260L, 340L);
    }

    @Test
    void backgroundTrafficFollowsARampOnEachNodesOwnCores() {
        var run = run(ORDERS + "writes=ramp(0/s, 4k/s, 100s)", "model.overrides=[{ node: n3, cpu: { cores: 1 } }]");

        var busiest = run.resources().stream()
                .filter(use -> use.resource() == NodeResource.CPU)
                .findFirst()
                .orElseThrow();
        assertThat(busiest.node().value()).isEqualTo("n3");
        assertThat(busiest.peak()).isGreaterThan(0.75);
        assertThat(busiest.mean()).isLessThan(0.7 * busiest.peak());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "timeline=[{ at: 1s, do: set, entire_sstable_stream_throughput_outbound: shared }] | use a rate",
                "timeline=[{ at: 1s, do: set, ring_delay: 1s }] | use one or more of stream_throughput_outbound",
                "model.cpu={ cores: { n1: 16, others: 8 } } | model.overrides: [{ node: n1, cpu: { cores: 16 } }]",
                "model.overrides=[{ between: [n1, dc2], network: { loss: 1% } }] | two different datacenters",
                "workload.rate=[1/s, 9/s] | only the last stage"
            })
    void aMistakeGetsOneErrorWithTheRightForm(String setting, String text) {
        assertThatThrownBy(() -> read(RING, setting))
                .isInstanceOfSatisfying(
                        BadInputException.class,
                        bad -> assertThat(bad.problems()).hasSize(1))
                .hasMessageContaining(text);
    }
}
