package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.runtime.TestTier;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations whose streams are interrupted, with all checks of a run. */
@Tag("agent")
@Tag("full")
class ResumedStreamsTest {
    private static final String ROWS = "{ rows: 500, row: 1KiB, sstables: 3 }";
    private static final String DELETING_CLIENTS =
            "workload: { rate: 20/s, for: 5s, mix: { writes: 20%, deletes: 60% } }";
    private static final String JOIN = "{ at: 1s, do: bootstrap, node: n5, retry: 30s }";

    private static RunResult run(long seed, String table, String more, List<String> steps, String... overrides) {
        var text = """
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
                keyspaces:
                  shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: %s } }
                model: { stream_throughput_outbound: 4KiB/s, stream_chunk_size: 4KiB }
                %s
                timeline: [%s]
                """.formatted(table, more, String.join(", ", steps));
        var scenario = ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(overrides), new Problems());
        var run = new RingRunner().run(scenario, seed, RunListener.SILENT);
        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return run;
    }

    private static long sum(RunResult run, ToLongFunction<SessionRun> amount) {
        return run.operations().stream()
                .flatMap(operation -> operation.sessions().stream())
                .mapToLong(amount)
                .sum();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bootstrap, node: n7             | when: n7 has received 80%, fault: reset, node: n7                    | 349GiB | 48m
            bootstrap, node: n7, retry: 30s | when: n7 has received 80%, fault: kill, node: n7, restart_after: 20s | 390GiB | 63m
            bootstrap, node: n7             | when: n7 has received 80%, fault: kill, node: n2, restart_after: 20s | 349GiB | 50m
            decommission, node: n3          | at: 4h, fault: reset, node: n3                                       | 413GiB | 299m
            """)
    void anInterruptionCostsWhatWasInFlight(String operation, String fault, String bytes, String time) {
        var bounds = "expect: [{ metric: streamed, max: %s }, { metric: operations.duration, max: %s }]"
                .formatted(bytes, time);

        var run = run(
                42,
                "{ data_per_node: 400GiB, sstables: 40 }",
                bounds,
                List.of("{ at: 1s, do: " + operation + " }", "{ " + fault + " }"),
                "ring.datacenters.dc1.nodes=6",
                "ring.datacenters.dc1.num_tokens=16",
                "model.stream_throughput_outbound=24MiB/s",
                "model.stream_chunk_size=1MiB");

        assertThat(sum(run, SessionRun::bytesReused)).isGreaterThan(30L << 30);
    }

    /** What happens to a join besides its interruption, and a probe that shows the consequence. */
    enum Disturbance {
        COMPACTION("kept-file-not-selected", "{ at: 2s, do: compact, node: [n1, n2, n3, n4] }", "reset, node: n5"),
        FLUSH_WITH_DELETIONS("file-continued", "", "reset, node: n5"),
        TRUNCATION(
                "session-replaced",
                "{ at: 2s, do: cql, node: n1, statement: TRUNCATE shop.orders }",
                "reset, node: n5"),
        POWER_LOSS_OF_RECEIVER("file-reused", "", "crash, node: n5, restart_after: 5s"),
        POWER_LOSS_OF_SOURCES("file-reused", "", "crash, node: [n1, n2, n3, n4], restart_after: 5s"),
        DAMAGED_KEPT_FILE(
                "kept-file-damaged",
                "{ when: n5 reaches file-received, wait: 200ms, fault: bit-rot, node: n5, files: 1 }",
                "reset, node: n5"),
        LOST_MESSAGE("stream-message-missed", "{ at: 0s, fault: loss, message: CHUNK, next: 1 }", "reset, node: n5");

        final String probe;
        final String steps;
        final String interruption;

        Disturbance(String probe, String steps, String interruption) {
            this.probe = probe;
            this.steps = steps;
            this.interruption = interruption;
        }
    }

    static Stream<Arguments> disturbedJoins() {
        return Stream.of(Disturbance.values())
                .flatMap(disturbance -> LongStream.rangeClosed(1, TestTier.choose(1, 20))
                        .mapToObj(seed -> Arguments.of(disturbance, seed)));
    }

    @ParameterizedTest
    @MethodSource("disturbedJoins")
    void aDisturbedJoinHasEveryRowAndLeavesNoFile(Disturbance disturbance, long seed) {
        var steps = Stream.of(
                        JOIN,
                        disturbance.steps,
                        "{ when: n5 reaches file-received, wait: 300ms, fault: " + disturbance.interruption + " }")
                .filter(step -> !step.isEmpty())
                .toList();
        // Each selection flushes the deletions. A fourth SSTable would start a compaction, and leave nothing to reuse.
        var run = disturbance == Disturbance.FLUSH_WITH_DELETIONS
                ? run(seed, ROWS.replace("sstables: 3", "sstables: 1"), DELETING_CLIENTS, steps)
                : run(seed, ROWS, "", steps);

        assertThat(run.probes()).containsKey(disturbance.probe);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "do: rebuild, node: n1",
                "do: decommission, node: n1",
                "do: stream-ranges, node: n1, target: n2, keyspace: shop",
                "do: replace, node: n5, dead: n4",
                "do: remove, node: n4, by: n1"
            })
    void everyOperationContinuesOnBothTransports(String operation) {
        var death = operation.contains("n4") ? "{ at: 1s, fault: kill, node: n4 }, " : "";
        var steps = List.of(
                death + "{ at: 40s, " + operation + " }",
                "{ when: dc1 reaches file-received, wait: 1s, fault: reset, node: [n1, n2, n3] }");

        for (var membership : List.of("cluster", "akka-cluster")) {
            var run = run(1, ROWS, "membership: " + membership, steps);

            assertThat(sum(run, SessionRun::attempt)).as(membership).isPositive();
            assertThat(sum(run, SessionRun::bytesReused)).as(membership).isPositive();
        }
    }

    @Test
    void aRebuildDoesNotContinueFromASourceThatHasMeanwhileLostTheRange() {
        var steps = List.of(
                "{ name: first, at: 1s, do: rebuild, node: n1 }",
                "{ at: 0s, fault: delay, message: CHUNK, to: n1, latency: 5m }",
                "{ at: 3s, do: bootstrap, node: n5 }",
                "{ after: previous, do: cleanup, node: [n2, n3, n4] }",
                "{ after: previous, fault: reset, node: n1 }");

        var run = run(1, ROWS, "expect: [{ operation: first, outcome: failed }]", steps);

        assertThat(sum(run, SessionRun::attempt)).isZero();
        assertThat(run.operations().getFirst().reason()).contains("connection");
    }

    @Test
    void aRebuildReusesNothingOfASourceThatWasWipedAndHasReturned() {
        var steps = List.of(
                "{ name: first, at: 1s, do: stream-ranges, node: n2, target: n1, keyspace: shop }",
                "{ when: n1 reaches file-received, wait: 1s, fault: lose-disk, node: n2 }",
                "{ after: previous, wait: 30s, do: replace, node: n2, dead: n2 }",
                "{ after: previous, do: stream-ranges, node: n2, target: n1, keyspace: shop }");

        var run = run(1, ROWS, "expect: [{ operation: first, outcome: failed }]", steps);

        assertThat(run.probes()).containsKey("file-kept");
        assertThat(sum(run, SessionRun::bytesReused)).isZero();
    }

    @Test
    void keptFilesDoNotCountAgainstTheSessionThatReusesThem() {
        var steps = List.of(JOIN, "{ when: n5 has received 80%, fault: reset, node: n5 }");

        var run = run(
                1,
                "{ data_per_node: 10GiB, sstables: 3, compaction: TWCS }",
                "",
                steps,
                "model.stream_throughput_outbound=24MiB/s",
                "model.stream_chunk_size=1MiB",
                "model.disk.capacity=13GiB");

        assertThat(run.probes()).containsKey("file-reused").doesNotContainKey("stream-does-not-fit");
    }
}
