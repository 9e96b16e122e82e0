package io.ringsim.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.node.Mode;
import io.ringsim.node.SmallRing;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.spi.NodeRecord.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BootstrapTest {
    private static final Duration RING_DELAY = Duration.ofSeconds(30);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void bootstrapsStepByStep(long seed) {
        try (var ring = new SmallRing(seed, 2).withTopologyByGossip()) {
            ring.members(3);
            ring.start("n4");

            var outcomes = ring.bootstrap("n4", 250);
            assertThat(ring.state("n4").mode()).isEqualTo(Mode.JOINING);
            assertThat(ring.state("n1").knowledge().view().joining()).containsKey(new NodeId("n4"));
            assertThat(ring.streams.asked()).isEmpty();
            ring.runFor(RING_DELAY);

            assertThat(outcomes).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.state("n4").mode()).isEqualTo(Mode.NORMAL);
            assertThat(ring.streams.asked()).hasSize(1);
            for (var name : List.of("n1", "n2", "n3", "n4")) {
                assertThat(ring.state(name).knowledge().view().ring().nodes()).hasSize(4);
            }
        }
    }

    @Test
    void reportsItsStepsLikeCassandrasLog() {
        try (var ring = new SmallRing(1, 2).withTopologyByGossip()) {
            ring.members(3);
            ring.start("n4");
            ring.received.clear();

            ring.bootstrap("n4", 250);
            ring.runFor(RING_DELAY);

            assertThat(ring.received)
                    .containsExactly(
                            "n4 JOINING: waiting for ring information",
                            "n4 JOINING: sleeping 30s for pending range setup",
                            "n4 JOINING",
                            "n4 JOINING: Starting to bootstrap...",
                            "n4 NORMAL",
                            "n4 NORMAL: bootstrap completed");
        }
    }

    @Test
    void takesTheRangeFromTheReplicaThatLosesIt() {
        try (var ring = new SmallRing(1, 2)) {
            ring.members(3);
            ring.start("n4");

            ring.bootstrap("n4", 150);
            ring.runFor(RING_DELAY);

            assertThat(ring.streams.asked().get(0).transfers())
                    .extracting(transfer -> transfer.range() + " from " + transfer.from())
                    .containsExactlyInAnyOrder("(100, 150] from n1", "(0, 100] from n3");
        }
    }

    @Test
    void staysJoiningWhenASessionFailsAndResumesWithWhatIsMissing() {
        try (var ring = new SmallRing(1, 2)) {
            ring.members(3);
            ring.start("n4");
            ring.streams.failing().add(new NodeId("n1"));

            var first = ring.bootstrap("n4", 150);
            ring.runFor(RING_DELAY);
            assertThat(first).singleElement().isInstanceOf(Operation.Failed.class);
            assertThat(ring.state("n4").mode()).isEqualTo(Mode.JOINING);
            assertThat(ring.state("n1").knowledge().view().ring().nodes()).hasSize(3);

            ring.streams.failing().clear();
            var second = ring.bootstrap("n4", 150);
            ring.runFor(Duration.ofSeconds(1));
            assertThat(second).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.streams.asked().get(1).transfers())
                    .extracting(transfer -> transfer.from().value())
                    .containsExactly("n1");
            assertThat(ring.state("n2").knowledge().view().ring().nodes()).hasSize(4);
        }
    }

    @Test
    void resumesAfterItsOwnCrashWithTheSameTokens() {
        try (var ring = new SmallRing(1, 2).withTopologyByGossip()) {
            ring.members(3);
            ring.start("n4");
            ring.streams.failing().add(new NodeId("n1"));
            ring.bootstrap("n4", 150);
            ring.runFor(RING_DELAY);
            ring.crash("n4");
            ring.streams.failing().clear();

            ring.start("n4");
            var outcomes = ring.bootstrap("n4", 999);
            ring.runFor(RING_DELAY);

            assertThat(outcomes).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.state("n4").record().tokens()).isEqualTo(SmallRing.tokens(150));
            assertThat(ring.streams.asked().get(1).transfers()).hasSize(1);
        }
    }

    @Test
    void refusesToJoinWhileAnotherNodeMoves() {
        try (var ring = new SmallRing(1, 2)) {
            ring.members(3);
            ring.start("n4");
            ring.streams.stuck().add(new NodeId("n4"));
            ring.start("n5");
            ring.bootstrap("n4", 150);
            ring.runFor(Duration.ofSeconds(2));

            var outcomes = ring.bootstrap("n5", 250);

            assertThat(outcomes)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Operation.Refused.class,
                            refused -> assertThat(refused.reason()).contains("n4"));
            assertThat(ring.state("n5").mode()).isEqualTo(Mode.STARTING);
            assertThat(ring.disk("n5").record().stage()).isEqualTo(Stage.NEEDS_BOOTSTRAP);
        }
    }

    @Test
    void failsWhenNoSeedRespondsWithinTheRingDelay() {
        try (var ring = new SmallRing(1, 2)) {
            ring.members(3);
            ring.membership.cutOff(new NodeId("n4"));
            ring.start("n4");

            var outcomes = ring.bootstrap("n4", 150);
            ring.runFor(RING_DELAY);

            assertThat(outcomes)
                    .singleElement()
                    .isEqualTo(new Operation.Failed(
                            Operation.Failure.of(
                                    Operation.Cause.UNREACHABLE, "Unable to contact any seeds!", new NodeId("n4")),
                            List.of()));
        }
    }

    @Test
    void aNodeWithAnotherConfiguredSchemaAdoptsThatOfTheRing() {
        try (var ring = new SmallRing(1, 2)) {
            ring.members(3);
            ring.start("n4", List.of(new Keyspace("other", strategy(1))));

            var outcomes = ring.bootstrap("n4", 150);
            ring.runFor(RING_DELAY);

            assertThat(outcomes).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.state("n4").schema()).isEqualTo(ring.state("n1").schema());
        }
    }

    @Test
    void failsWithoutSchemaAgreement() {
        try (var ring = new SmallRing(1, 2)) {
            ring.members(3);
            ring.network.partition(List.of(new NodeId("n4")));
            ring.start("n4", List.of(new Keyspace("other", strategy(1))));

            var outcomes = ring.bootstrap("n4", 150);
            ring.runFor(RING_DELAY.multipliedBy(2));

            assertThat(outcomes)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Operation.Failed.class,
                            failed -> assertThat(failed.reason()).contains("schema agreement", "n1", "n2", "n3"));
        }
    }

    @Test
    void failsWhenTheStrictSourceIsDown() {
        try (var ring = new SmallRing(1, 2)) {
            ring.members(3);
            ring.start("n4");
            ring.crash("n3");

            var outcomes = ring.bootstrap("n4", 150);
            ring.runFor(RING_DELAY);

            assertThat(outcomes)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Operation.Failed.class,
                            failed -> assertThat(failed.reason()).contains("n3"));
            assertThat(ring.state("n4").mode()).isEqualTo(Mode.JOINING);
        }
    }

    private static ReplicationStrategy strategy(int factor) {
        return ReplicationStrategy.of("SimpleStrategy", new TreeMap<>(Map.of("replication_factor", "" + factor)));
    }
}
