package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Named.named;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares streams in large steps with the same streams in ordinary chunks. */
class StreamPacerTest {
    private static final String RING = """
        ringsim: 1
        ring:
          datacenters:
            dc1: { nodes: 4, num_tokens: 4 }
            dc2: { nodes: 2, num_tokens: 4 }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables:
              orders: { data_per_node: 3GiB, sstables: 4 }
              probe: { rows: 20, row: 100B }
        %s
        """;

    private static final String JOIN = "{ name: join, at: 1s, do: bootstrap, node: n7, dc: dc1 }";
    private static final String FAST = "stream_throughput_outbound: unlimited, cpu: { per_rewritten_mib: 1ms }";

    private static RunResult run(String text, boolean isPaced) {
        var setting = List.of("model.shortcuts.large_steps=" + isPaced);
        var scenario = ScenarioReader.read(Source.of("steps.yaml", text), Path.of("."), setting, new Problems());
        var result = new RingRunner().run(scenario, 1, RunListener.SILENT);
        assertThat(result.outcome()).as(result.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return result;
    }

    private static String scenario(String model, String... steps) {
        return RING.formatted("model: { ring_delay: 2s" + (model.isEmpty() ? "" : ", ") + model + " }\ntimeline: ["
                + String.join(", ", steps) + "]");
    }

    private static Named<String> duringJoin(String name, String step) {
        return named(name, scenario("stream_throughput_outbound: 10MiB/s", JOIN, step));
    }

    static Stream<Named<String>> streams() {
        return Stream.of(
                named("a throttle that sessions share", scenario("", "{ at: 1s, do: decommission, node: n1 }")),
                named("the receiver's core", scenario("stream_throughput_outbound: unlimited", JOIN)),
                named("the receiver's disk", scenario(FAST + ", disk: { write: 50MiB/s }", JOIN)),
                named("the senders' disks", scenario(FAST + ", disk: { read: 20MiB/s }", JOIN)),
                named("a network interface", scenario(FAST + ", network: { bandwidth: 200Mbit/s }", JOIN)),
                named("the window", scenario("network: { latency: 300ms }", JOIN)),
                named(
                        "profile 0.6",
                        scenario("disk: { read: 50MiB/s }", "{ at: 1s, do: decommission, node: n1 }")
                                        .replaceAll(
                                                "NetworkTopologyStrategy, dc1", "SimpleStrategy, replication_factor")
                                        .replace("num_tokens: 4", "num_tokens: 1")
                                + "profile: '0.6'"),
                duringJoin("a new throttle", "{ at: 20s, do: set, stream_throughput_outbound: 30MiB/s }"),
                duringJoin("a bandwidth limit", "{ at: 20s, fault: bandwidth, node: n7, rate: 5MiB/s, for: 50s }"),
                duringJoin("a slow disk", "{ at: 20s, fault: slow-disk, node: n7, factor: 100, for: 30s }"),
                duringJoin("a stuck disk", "{ at: 20s, fault: stuck-disk, node: n7, for: 30s }"),
                duringJoin(
                        "short stalls", "{ at: 10s, repeat: 30, every: 1s, fault: stuck-disk, node: n7, for: 300ms }"),
                named("a little loss", scenario("network: { loss: 0.1% }", JOIN)),
                duringJoin("a pause", "{ at: 20s, fault: pause, node: n7, for: 3s }"),
                duringJoin("a corrupt file", "{ at: 20s, fault: corrupt-file, node: [n1, n2, n3, n4] }"),
                named(
                        "a lossy link beside a clear one",
                        scenario(
                                "",
                                "{ at: 1s, do: decommission, node: n1 }",
                                "{ at: 10s, fault: loss, between: [n1, n2], rate: 0.1%, for: 1m }")),
                named(
                        "a competing validation",
                        scenario(FAST + ", disk: { read: 20MiB/s }", JOIN, "{ at: 10s, do: repair, node: n1 }")),
                named(
                        "background traffic",
                        scenario(FAST + ", disk: { read: 100MiB/s, write: 100MiB/s }", JOIN)
                                .replace("sstables: 4", "reads: 4k/s, writes: 2k/s, row: 1KiB")));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("streams")
    void largeStepsTakeAsLongAsOrdinaryChunks(String scenario) {
        var chunks = run(scenario, false);
        var steps = run(scenario, true);

        assertThat(steps.operations())
                .zipSatisfy(
                        chunks.operations(),
                        (paced, ordinary) -> assertThat(seconds(paced.ended().minus(paced.started())))
                                .isCloseTo(seconds(ordinary.ended().minus(ordinary.started())), withinPercentage(2)));
    }

    @Tag("nightly")
    @ParameterizedTest
    @ValueSource(
            strings = {
                FAST + ", disk: { read: 15MiB/s }",
                "stream_throughput_outbound: 10MiB/s, disk: { read: 25MiB/s }",
                FAST + ", network: { bandwidth: 100Mbit/s }"
            })
    void requestsWaitForLargeStepsAsForOrdinaryChunks(String model) {
        var scenario = scenario(model, "{ at: 1s, do: decommission, node: n1 }")
                + "workload: { rate: 10/s, consistency: ALL }";

        var chunks = run(scenario, false).clients().orElseThrow().reads();
        var steps = run(scenario, true).clients().orElseThrow().reads();

        assertThat(seconds(steps.mean().orElseThrow()))
                .isCloseTo(seconds(chunks.mean().orElseThrow()), withinPercentage(10));
        assertThat(seconds(steps.p95().orElseThrow()))
                .isCloseTo(seconds(chunks.p95().orElseThrow()), withinPercentage(15));
    }

    @Tag("full")
    @Test
    void aConditionAndItsFaultActAtTheirByte() {
        var result = run(
                scenario("", JOIN, "{ when: n7 has received 33.3%, fault: crash, node: n7 }")
                                .replace("3GiB", "100GiB") + "expect: [{ operation: bootstrap n7, outcome: failed }]",
                true);
        long total = run(scenario("", JOIN).replace("3GiB", "100GiB"), true).operations().get(0).sessions().stream()
                .mapToLong(SessionRun::bytesReceived)
                .sum();

        long received = result.operations().get(0).sessions().stream()
                .mapToLong(SessionRun::bytesReceived)
                .sum();
        assertThat((double) received).isCloseTo(0.333 * total, within(16.0 * (1 << 20)));
    }

    @Tag("full")
    @Test
    void aDiskFillsUpAtItsByte() {
        var text = scenario("overrides: [{ node: n7, disk: { capacity: 2GiB } }]", JOIN)
                        .replace("3GiB", "100GiB")
                        .replace("ring_delay: 2s", "ring_delay: 30s")
                + "profile: '3.11'\nexpect: [{ operation: bootstrap n7, outcome: failed }]";

        assertThat(firstFailure(run(text, true))).isCloseTo(firstFailure(run(text, false)), within(0.5));
    }

    /** A failed session frees its files, so the later failures depend on which sessions wrote at the same instant. */
    private static double firstFailure(RunResult run) {
        return run.operations().get(0).sessions().stream()
                .filter(session -> !session.failure().isEmpty())
                .mapToDouble(session -> seconds(session.ended()))
                .min()
                .orElseThrow();
    }

    @Test
    void aRunThatEndsDuringAStepReportsItsBytes() {
        var text = scenario("stream_throughput_outbound: 1MiB/s", JOIN) + "limits: { virtual: 25s }";
        var scenario = ScenarioReader.read(Source.of("steps.yaml", text), Path.of("."), List.of(), new Problems());

        var session = new RingRunner()
                .run(scenario, 1, RunListener.SILENT)
                .operations()
                .get(0)
                .sessions()
                .get(0);

        assertThat(session.bytesReceived() / (double) (1 << 20))
                .isCloseTo(seconds(session.ended().minus(session.started())), within(1.0));
    }

    private static double seconds(Duration time) {
        return time.toNanos() / 1e9;
    }
}
