package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.check.exemption.AcknowledgedWrite;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.ReadRules;
import io.ringsim.check.exemption.ReplicaOverlap.Reach;
import io.ringsim.check.exemption.Rule;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunHistory;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.RequestRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Asks the rules about writes just inside and just outside what a coordinator's ignorance of a joiner excuses. */
class JoinerExemptionsTest {
    /** No gossip reaches n2, so it never learns that n4 has taken a range from n1. */
    private static final String SCENARIO = """
        ringsim: 1
        profile: "5.0"
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1, tokens: even } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: %d }, tables: { t: { rows: 2, row: 20B } } }
        model: { ring_delay: 4s, gossip_settle_wait: 0s }
        workload: { clients: 1, rate: 1/s, keys: { count: 20 }, for: 1s }
        timeline:
          - { at: 2s, fault: loss, message: GOSSIP_DIGEST_SYN, to: n2 }
          - { at: 2s, fault: loss, message: GOSSIP_DIGEST_ACK, to: n2 }
          - { at: 2s, do: bootstrap, node: n4, tokens: [9223372036854775807] }
        limits: { virtual: 1m }
        """;

    private static final String ACCEPTS_LOSS = "expect: [{ documented_data_loss: true }]";
    private static final NodeId JOINER = new NodeId("n4");

    /** The history of a finished run, and a partition that the joiner has gained. Times count from the end of the join. */
    private record Judge(RunHistory history, PartitionId partition, Duration joinedAt) {
        Optional<Rule> mayMissWrite(String coordinator, int second) {
            var request = request(coordinator, second);
            var write = AcknowledgedWrite.atQuorum(partition, request, request.sent(), _ -> false);
            var now = history.ring().now();
            return new ReadRules(history)
                    .excuseMiss(write, Reach.QUORUM, Duration.ZERO, now, now)
                    .map(Exemption::rule);
        }

        Optional<Rule> mayMissIncrements(int missing, String... coordinators) {
            var increments = Stream.of(coordinators)
                    .map(coordinator -> request(coordinator, 1))
                    .map(request -> new ReadRules.Increment(request, request.sent()))
                    .toList();
            return new ReadRules(history)
                    .excuseMissedIncrements(partition, Duration.ZERO, missing, increments, _ -> 0)
                    .map(Exemption::rule);
        }

        private RequestRef request(String coordinator, int second) {
            return new RequestRef(new NodeId(coordinator), joinedAt.plusSeconds(second));
        }
    }

    private static void after(int factor, String expectations, Consumer<Judge> assertions) {
        var source = Source.of("s.yaml", SCENARIO.formatted(factor) + expectations);
        var scenario = ScenarioReader.read(source, Path.of("."), List.of(), new Problems());
        try (var run = new RingRun(scenario, 1, RunListener.SILENT, UnaryOperator.identity())) {
            assertThat(run.run().operations()).hasSize(1);
            var history = run.parts().history;
            var gained = history.workloads().getFirst().partitions().stream()
                    .filter(partition -> history.rings().replicas(partition).contains(JOINER))
                    .findFirst()
                    .orElseThrow();
            var joinedAt = history.operations().getFirst().endedAt().orElseThrow();
            assertions.accept(new Judge(history, gained, joinedAt));
        }
    }

    @Test
    void onlyTheWritesOfAnIgnorantCoordinatorAreExcusedAndOnlyForOneQuarantine() {
        after(1, ACCEPTS_LOSS, judge -> {
            assertThat(judge.mayMissWrite("n2", 0)).contains(Rule.EVICTED_JOINER);
            assertThat(judge.mayMissWrite("n2", 14)).contains(Rule.EVICTED_JOINER);

            assertThat(judge.mayMissWrite("n2", 15)).as("after the quarantine").isEmpty();
            assertThat(judge.mayMissWrite("n2", -2)).as("before the stream").isEmpty();
            assertThat(judge.mayMissWrite("n1", 0)).isEmpty();
            assertThat(judge.mayMissWrite("n1", 1)).isEmpty();
        });
    }

    @Test
    void aCounterMayLackOnlyTheIncrementsOfAnIgnorantCoordinator() {
        after(1, ACCEPTS_LOSS, judge -> {
            assertThat(judge.mayMissIncrements(2, "n2", "n1", "n2")).contains(Rule.EVICTED_JOINER);
            assertThat(judge.mayMissIncrements(3, "n2", "n1", "n2")).isEmpty();
        });
    }

    @Test
    void aMissIsExcusedOnlyIfTheQuorumsShareASingleReplica() {
        after(3, ACCEPTS_LOSS, judge -> assertThat(judge.mayMissWrite("n2", 1)).contains(Rule.EVICTED_JOINER));
        after(2, ACCEPTS_LOSS, judge -> {
            assertThat(judge.mayMissWrite("n2", 1)).isEmpty();
            assertThat(judge.mayMissIncrements(1, "n2")).isEmpty();
        });
    }

    @Test
    void nothingIsExcusedUnlessTheScenarioAcceptsLosses() {
        after(1, "", judge -> assertThat(judge.mayMissWrite("n2", 1)).isEmpty());
    }
}
