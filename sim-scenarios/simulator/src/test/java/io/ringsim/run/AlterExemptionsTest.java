package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.check.exemption.AcknowledgedWrite;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.ReadRules;
import io.ringsim.check.exemption.ReplicaOverlap.Reach;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.RequestRef;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.KnownReplicas;
import io.ringsim.workload.Version;
import io.ringsim.workload.WorkloadRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks the rules about losses just inside and just outside what an alter excuses. */
class AlterExemptionsTest {
    private static final String RING = """
        ringsim: 1
        profile: "%s"
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1, tokens: even } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: %d }, tables: { t: { rows: 2, row: 20B } } }
        model: { ring_delay: 2s, replace_delay: 5s }
        workload: { clients: 1, rate: 1/s, keys: { count: 1 }, for: 2s }
        timeline:
        """;

    private static final String ALTER = "  - { at: %ds, do: alter, node: n1, replication_factor: %d }\n";

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    /** The rules of a finished run, and the partition of its clients. */
    private record Judge(ReadRules rules, PartitionId partition, Duration now) {
        Optional<Exemption> mayMissWriteAt(int second, ConsistencyLevel reader) {
            var at = Duration.ofSeconds(second);
            var write = AcknowledgedWrite.atQuorum(partition, new RequestRef(N1, at), at, copy -> false);
            return rules.excuseMiss(write, new Reach(reader, "dc1"), Duration.ZERO, now, now);
        }

        /** A write fails, a read at ONE finds it on n2, and then the key has only n1. */
        Optional<Exemption> mayMissFailedWrite(int from, int until, int readAt) {
            var write = new WorkloadRequest.Write(1, 0, ConsistencyLevel.ONE, new Version(1, false, 1));
            var read = new WorkloadRequest.Read(2, 0, ConsistencyLevel.ONE);
            return rules.excuseFailedWrite(
                    partition,
                    attempt(write, List.of(N1, N2), from, until, Attempt.ClientTimeout.INSTANCE),
                    attempt(read, List.of(N1, N2), readAt, readAt, new Attempt.Found(1, List.of(N2))),
                    attempt(read, List.of(N1), 69, 69, new Attempt.Found(Attempt.Found.NOTHING, List.of(N1))));
        }

        private static Attempt attempt(
                WorkloadRequest request, List<NodeId> replicas, int from, int until, Attempt.Result result) {
            var known = new KnownReplicas(0, replicas, List.of());
            return new Attempt(
                    1, request, N1, "dc1", known, Duration.ofSeconds(from), Duration.ofSeconds(until), result);
        }

        Optional<Exemption> mayMissIncrements(int missing, int... seconds) {
            var increments = IntStream.of(seconds)
                    .mapToObj(Duration::ofSeconds)
                    .map(at -> new ReadRules.Increment(new RequestRef(N1, at), at))
                    .toList();
            return rules.excuseMissedIncrements(partition, Duration.ZERO, missing, increments, copy -> 0);
        }
    }

    private static void after(int factor, String steps, Consumer<Judge> assertions) {
        after("5.0", factor, steps, assertions);
    }

    private static void after(String profile, int factor, String steps, Consumer<Judge> assertions) {
        var text = RING.formatted(profile, factor) + steps
                + "  - { at: 70s, do: repair, node: all, primary_range: true }\n";
        var scenario = ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(), new Problems());
        try (var run = new RingRun(scenario, 1, RunListener.SILENT, UnaryOperator.identity())) {
            assertThat(run.run().reason()).isEmpty();
            var history = run.parts().history;
            var partition = history.workloads().get(0).partitions().iterator().next();
            assertions.accept(
                    new Judge(new ReadRules(history), partition, history.ring().now()));
        }
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { at: 45s, do: bootstrap, node: n5 }
            { at: 3s, fault: kill, node: n4, restart_after: 42s }
            { at: 3s, fault: partition, between: [[n4], [n1, n2, n3]], for: 42s }
            """)
    void aNodeThatMissedAnAlterAndItsReversalExcusesNoLaterWrite(String step) {
        var steps = ALTER.formatted(30, 1) + ALTER.formatted(40, 3) + "  - " + step + "\n";

        after(3, steps, judge -> {
            assertThat(judge.mayMissWriteAt(1, ConsistencyLevel.QUORUM)).isPresent();
            assertThat(judge.mayMissWriteAt(69, ConsistencyLevel.QUORUM)).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4 | false | false
            4 | true  | true
            1 | false | true
            """)
    void anAlterExcusesNothingWhileTheQuorumsHaveAReplicaInCommon(int factor, boolean isReplaced, boolean isExcused) {
        var replacement = "  - { at: 20s, fault: kill, node: n2 }\n  - { at: 40s, do: replace, node: n5, dead: n2 }\n";

        after(3, ALTER.formatted(5, factor) + (isReplaced ? replacement : ""), judge -> {
            assertThat(judge.rules().hasGapAfter(judge.partition(), Duration.ZERO))
                    .isEqualTo(isExcused);
            assertThat(judge.rules()
                            .excuseNonLinearizable(judge.partition(), Duration.ZERO)
                            .isPresent())
                    .isEqualTo(isExcused);
            assertThat(judge.mayMissIncrements(1, 1).isPresent()).isEqualTo(isExcused);
        });
    }

    @Test
    void anAlterThatStreamsExcusesNothingAtQuorum() {
        after("ringsim", 3, ALTER.formatted(5, 1) + ALTER.formatted(15, 4), judge -> {
            assertThat(judge.mayMissWriteAt(1, ConsistencyLevel.QUORUM)).isEmpty();
            assertThat(judge.mayMissIncrements(1, 1)).isEmpty();
            assertThat(judge.rules().excuseNonLinearizable(judge.partition(), Duration.ZERO))
                    .isEmpty();
        });
    }

    @Test
    void aFailedWriteMayVanishOnlyIfItAndItsReadOverlapAnAlterThatLowersTheFactor() {
        after("ringsim", 2, ALTER.formatted(5, 3) + ALTER.formatted(40, 1), judge -> {
            assertThat(judge.mayMissFailedWrite(39, 41, 40)).isPresent();
            assertThat(judge.mayMissFailedWrite(39, 41, 60)).isEmpty();
            assertThat(judge.mayMissFailedWrite(4, 6, 5)).isEmpty();
            assertThat(judge.mayMissFailedWrite(30, 32, 40)).isEmpty();
            assertThat(judge.mayMissFailedWrite(60, 62, 61)).isEmpty();
        });
    }

    @Test
    void aCounterMayLackOnlyTheIncrementsFromBeforeAnAlter() {
        after(1, ALTER.formatted(5, 3), judge -> {
            assertThat(judge.mayMissIncrements(2, 1, 2, 7, 8)).isPresent();
            assertThat(judge.mayMissIncrements(3, 1, 2, 7, 8)).isEmpty();
        });
    }

    @Test
    void levelsWithoutACommonReplicaAreNotTakenForAnAlter() {
        after(
                3,
                ALTER.formatted(5, 3),
                judge -> assertThat(judge.mayMissWriteAt(1, ConsistencyLevel.ONE))
                        .isEmpty());
    }

    /** With one replica a repair has nothing to compare, and ends during the check of the disks after the previous one. */
    @Test
    void aRepairThatEndsAtOnceStillStartsTheNextStep() {
        after(
                3,
                ALTER.formatted(5, 1),
                judge -> assertThat(judge.now()).isGreaterThanOrEqualTo(Duration.ofSeconds(70)));
    }
}
