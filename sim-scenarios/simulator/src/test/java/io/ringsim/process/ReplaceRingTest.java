package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.check.RingInvariants;
import io.ringsim.check.client.CheckedClients;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Replace;
import io.ringsim.runtime.TestTier;
import io.ringsim.setup.MembershipKind;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.engine.SyncMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the replacement of a dead node, with both membership protocols. */
class ReplaceRingTest {
    private static final int SEEDS = 6;
    private static final Duration HOURS = Duration.ofHours(3);

    private static RunningRing ring(MembershipKind membership, long seed) {
        return Rings.of(5)
                .data(10L << 20, 2)
                .seed(seed)
                .settings(RingSettings.defaults().with(membership))
                .start();
    }

    /** The dead node varies with the seed, because the first three nodes are the ring's seed nodes. */
    private static RunningNode dead(RunningRing ring) {
        var node = ring.node("n" + (1 + ring.seed() % 5));
        ring.runFor(Duration.ofSeconds(5));
        node.crash();
        ring.runFor(Duration.ofMinutes(1));
        return node;
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "AKKA_CLUSTER")
    void aNewNodeReplacesTheDeadNode(MembershipKind membership) {
        for (long seed : TestTier.seeds(SEEDS)) {
            try (var ring = ring(membership, seed)) {
                var dead = dead(ring);
                var node = Rings.add(ring, "n6");
                ring.runFor(Duration.ofSeconds(5));

                var replacing = node.replace(dead.id().value());
                ring.runUntil(replacing::isDone, HOURS);

                assertThat(replacing.outcome()).get().isInstanceOf(Operation.Completed.class);
                ring.runFor(Duration.ofSeconds(70));
                Rings.expectAtRest(ring);
                for (var state : ring.nodeStates()) {
                    var view = state.knowledge().view();
                    assertThat(view.ring().isMember(dead.id())).isFalse();
                    assertThat(view.ring().tokensOf(node.id())).isEqualTo(dead.tokens());
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "AKKA_CLUSTER")
    void aNodeThatLostItsDiskReplacesItself(MembershipKind membership) {
        for (long seed : TestTier.seeds(SEEDS / 2)) {
            try (var ring = ring(membership, seed)) {
                var node = dead(ring);
                node.loseDisk();
                node.restart();
                ring.runFor(Duration.ofSeconds(5));

                var refused = node.bootstrap();
                ring.runUntil(refused::isDone, HOURS);
                assertThat(refused.outcome())
                        .get()
                        .isInstanceOfSatisfying(
                                Operation.Refused.class,
                                refusal -> assertThat(refusal.reason())
                                        .startsWith("A node with address " + node + " already exists"));
                ring.runFor(Duration.ofSeconds(70));
                assertEverybodyKnowsTheDead(ring, node);

                var replacing = node.replace(node.id().value());
                ring.runUntil(() -> replacing.progress().bytes() > 0, HOURS);
                assertThat(replacing.isDone()).isFalse();
                assertEverybodyKnowsTheDead(ring, node);
                ring.runUntil(replacing::isDone, HOURS);

                assertThat(replacing.outcome()).get().isInstanceOf(Operation.Completed.class);
                assertThat(node.mode()).isEqualTo(Mode.NORMAL);
                ring.runFor(Duration.ofSeconds(70));
                Rings.expectAtRest(ring);
                for (var state : others(ring, node)) {
                    assertThat(state.knowledge().up()).contains(node.id());
                }
            }
        }
    }

    private static void assertEverybodyKnowsTheDead(RunningRing ring, RunningNode dead) {
        for (var state : others(ring, dead)) {
            var view = state.knowledge().view();
            assertThat(view.ring().tokensOf(dead.id()))
                    .as(state.node() + "'s view")
                    .isEqualTo(dead.tokens());
            assertThat(view.joining()).isEmpty();
            assertThat(state.knowledge().up()).as("up for " + state.node()).doesNotContain(dead.id());
        }
    }

    private static List<Node.State> others(RunningRing ring, RunningNode node) {
        return ring.nodeStates().stream()
                .filter(state -> !state.node().equals(node.id()))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "AKKA_CLUSTER")
    void aNodeThatMissedTheReplacementDropsTheReplacedNode(MembershipKind membership) {
        try (var ring = ring(membership, 7)) {
            var dead = dead(ring);
            var node = Rings.add(ring, "n6");
            ring.runFor(Duration.ofSeconds(5));
            var away = ring.node("n5");
            away.crash();
            ring.runFor(Duration.ofMinutes(1));
            var replacing = node.operate(new Replace(node.id(), dead.id(), node.location()).withForce());
            ring.runUntil(replacing::isDone, HOURS);
            assertThat(replacing.outcome()).get().isInstanceOf(Operation.Completed.class);

            away.restart();
            ring.runFor(Duration.ofMinutes(2));

            Rings.expect(RingInvariants.viewsAgree(ring), RingInvariants.replicasHoldTheirRanges(ring));
        }
    }

    @Tag("nightly")
    @Test
    void quorumReadsSeeEarlierQuorumWritesDuringAReplacement() {
        var violations = new ArrayList<String>();
        long acknowledged = 0;
        for (long seed = 1; seed <= 2; seed++) {
            var settings = RingSettings.defaults().with(SyncMode.batch());
            try (var ring =
                    Rings.of(5).rows(20, 100).seed(seed).settings(settings).start()) {
                var clients = CheckedClients.start(ring, QuorumTest.CLIENTS);
                ring.runFor(Duration.ofSeconds(5));
                ring.node("n4").crash();
                ring.runFor(Duration.ofSeconds(20));
                var replacing = Rings.add(ring, "n6").replace("n4");
                ring.runUntil(replacing::isDone, HOURS);
                assertThat(replacing.outcome()).get().isInstanceOf(Operation.Completed.class);
                ring.runFor(Duration.ofSeconds(20));
                clients.finish();
                ring.runUntil(clients::isDone, HOURS);
                clients.anomalies().forEach(anomaly -> violations.add(anomaly.toString()));
                acknowledged += clients.history().writes().succeeded();
            }
        }

        assertThat(violations).isEmpty();
        assertThat(acknowledged).isGreaterThan(300);
    }
}
