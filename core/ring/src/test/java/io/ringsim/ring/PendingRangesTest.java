package io.ringsim.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.TestTier;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests which tokens are pending, regardless of how the pending ranges are split. */
class PendingRangesTest {
    private static final int SEEDS = TestTier.count(200);
    private static final NodeId NEW = new NodeId("new");

    private static Endpoint endpoint(NodeId node, Location location, Status status, List<Token> tokens) {
        return new Endpoint(node, location, 1, 1, status, tokens, List.of(), "schema", 0);
    }

    private static Endpoint leaving(TokenRing ring, NodeId node) {
        return endpoint(node, ring.location(node), Status.LEAVING, ring.tokensOf(node));
    }

    private static Endpoint replacement(TokenRing ring, NodeId dead, Location location) {
        return endpoint(NEW, location, Status.BOOT, List.of()).asReplacementOf(1, dead, ring.tokensOf(dead));
    }

    private static List<NodeId> gaining(ReplicationStrategy strategy, TokenRing before, TokenRing after, Token token) {
        var gaining = new TreeSet<>(NaiveReplicas.replicas(strategy, after, token));
        gaining.removeAll(NaiveReplicas.replicas(strategy, before, token));
        return List.copyOf(gaining);
    }

    /** Returns a token from every segment into which the tokens of the two rings split the token space. */
    private static List<Token> samples(TokenRing one, TokenRing other) {
        var cuts = new TreeSet<>(one.tokens());
        cuts.addAll(other.tokens());
        var samples = new ArrayList<>(cuts);
        var last = cuts.last();
        for (var cut : cuts) {
            samples.add(one.partitioner().midpoint(last, cut));
            last = cut;
        }
        return samples;
    }

    private static void assertGains(
            String what, RingView view, ReplicationStrategy strategy, TokenRing before, TokenRing after) {
        for (var token : samples(before, after)) {
            assertThat(view.pendingRanges(strategy).pendingReplicas(token))
                    .as("%s, %s, token %s", what, strategy, token)
                    .isEqualTo(gaining(strategy, before, after, token));
        }
    }

    @Test
    void coverTheFutureRangesOfAJoiningNode() {
        for (long seed = 0; seed < SEEDS; seed++) {
            var random = Rings.random(seed);
            var ring = Rings.any(random);
            var joiner = new NodeId("joiner");
            var location = Rings.location(3, 4, random);
            var tokens = Rings.tokens(ring.partitioner(), 1 + random.nextInt(4), random);
            var view = RingView.of(ring).withEndpoint(endpoint(joiner, location, Status.BOOT, tokens));
            var after = ring.with(joiner, location, tokens);
            for (var strategy : Rings.strategies(random)) {
                assertThat(view.pendingRanges(strategy).rangesOf(joiner))
                        .containsExactlyInAnyOrderElementsOf(strategy.rangesOf(after, joiner));
                for (var token : samples(ring, after)) {
                    var expected =
                            NaiveReplicas.replicas(strategy, after, token).contains(joiner)
                                    ? List.of(joiner)
                                    : List.<NodeId>of();
                    assertThat(view.pendingRanges(strategy).pendingReplicas(token))
                            .as("seed %s, %s, token %s", seed, strategy, token)
                            .isEqualTo(expected);
                }
            }
        }
    }

    @Test
    void coverTheRangesThatLeavingNodesHandOver() {
        for (long seed = 0; seed < SEEDS; seed++) {
            var random = Rings.random(seed);
            var ring = Rings.any(random);
            var view = RingView.of(ring);
            var after = ring;
            for (var node : Rings.shuffled(ring.nodes(), random)
                    .subList(0, (ring.nodes().size() + 2) / 3)) {
                view = view.withEndpoint(leaving(ring, node));
                after = after.without(node);
            }
            if (after.nodes().isEmpty()) {
                continue;
            }
            for (var strategy : List.of(Rings.simple(random), Rings.topology(random))) {
                assertGains("seed " + seed, view, strategy, ring, after);
            }
        }
    }

    @Test
    void coverAllRangesGainedInAMove() {
        for (long seed = 0; seed < SEEDS; seed++) {
            var random = Rings.random(seed);
            var ring = Rings.ring(Rings.partitioner(random), 3 + random.nextInt(8), 1, 2, 3, random);
            var node = Rings.oneOf(ring.nodes(), random);
            var token = Rings.tokens(ring.partitioner(), 1, random);
            var location = ring.location(node);
            var view = RingView.of(ring)
                    .withEndpoint(
                            new Endpoint(node, location, 1, 1, Status.MOVING, ring.tokensOf(node), token, "schema", 0));
            for (var strategy : List.of(Rings.simple(random), Rings.topology(random))) {
                assertGains("seed " + seed, view, strategy, ring, ring.with(node, location, token));
            }
        }
    }

    /** Whichever move completes first, every node that is then a replica must have received all writes. */
    @Test
    void leaveNoFutureReplicaOutWhileSeveralMove() {
        for (long seed = 0; seed < SEEDS; seed++) {
            var random = Rings.random(seed);
            var ring = Rings.ring(Rings.partitioner(random), 4 + random.nextInt(6), 1, 2, 3, random);
            var movers = Rings.shuffled(ring.nodes(), random).subList(0, 2 + random.nextInt(2));
            var tokens = Rings.tokens(ring.partitioner(), movers.size(), random);
            var view = RingView.of(ring);
            for (int i = 0; i < movers.size(); i++) {
                var node = movers.get(i);
                var to = List.of(tokens.get(i));
                view = view.withEndpoint(new Endpoint(
                        node, ring.location(node), 1, 1, Status.MOVING, ring.tokensOf(node), to, "schema", 0));
            }
            for (int arrived = 1; arrived < 1 << movers.size(); arrived++) {
                var after = ring;
                for (int i = 0; i < movers.size(); i++) {
                    if ((arrived & (1 << i)) != 0) {
                        after = after.with(movers.get(i), ring.location(movers.get(i)), List.of(tokens.get(i)));
                    }
                }
                for (var strategy : List.of(Rings.simple(random), Rings.topology(random))) {
                    for (var token : samples(ring, after)) {
                        assertThat(view.pendingRanges(strategy).pendingReplicas(token))
                                .as("seed %s, %s of %s arrived, token %s", seed, arrived, movers, token)
                                .containsAll(gaining(strategy, ring, after, token));
                    }
                }
            }
        }
    }

    @Test
    void lookAtEachJoiningNodeAsIfItWereTheOnlyOne() {
        for (long seed = 0; seed < TestTier.count(50); seed++) {
            var random = Rings.random(seed);
            var ring = Rings.any(random);
            var strategy = Rings.simple(random);
            var location = Rings.location(3, 4, random);
            var first = Rings.tokens(ring.partitioner(), 2, random);
            var second = Rings.tokens(ring.partitioner(), 2, random);
            var one = RingView.of(ring).withEndpoint(endpoint(new NodeId("j1"), location, Status.BOOT, first));
            var both = one.withEndpoint(endpoint(new NodeId("j2"), location, Status.BOOT, second));

            assertThat(both.pendingRanges(strategy).rangesOf(new NodeId("j1")))
                    .isEqualTo(one.pendingRanges(strategy).rangesOf(new NodeId("j1")));
        }
    }

    @Test
    void coverAllRangesOfAReplacedNode() {
        for (long seed = 0; seed < SEEDS; seed++) {
            var random = Rings.random(seed);
            var ring = Rings.any(random);
            var dead = Rings.oneOf(ring.nodes(), random);
            var place = replacement(ring, dead, ring.location(dead));
            var view = RingView.of(ring).withEndpoint(place);
            var done = view.withEndpoint(place.withStatus(2, Status.NORMAL, place.tokens(), List.of()));

            assertThat(view.ring()).isEqualTo(ring);
            assertThat(view.replacing()).containsEntry(NEW, dead);
            assertThat(done.ring().isMember(dead)).isFalse();
            assertThat(done.joining()).isEmpty();
            assertThat(done.replacing()).isEmpty();
            for (var strategy : Rings.strategies(random)) {
                var held = strategy.rangesOf(ring, dead);
                assertThat(view.pendingRanges(strategy).rangesOf(NEW))
                        .as("seed %s, %s", seed, strategy)
                        .containsExactlyInAnyOrderElementsOf(held);
                assertThat(strategy.rangesOf(done.ring(), NEW)).isEqualTo(held);
                assertThat(done.ring().nodes())
                        .flatMap(done.pendingRanges(strategy)::rangesOf)
                        .isEmpty();
                for (var token : samples(ring, ring)) {
                    var natural = NaiveReplicas.replicas(strategy, ring, token);
                    var renamed = natural.stream()
                            .map(node -> node.equals(dead) ? NEW : node)
                            .toList();
                    var pending = natural.contains(dead) ? List.of(NEW) : List.<NodeId>of();
                    assertThat(strategy.replicas(view.ring(), token)).isEqualTo(natural);
                    assertThat(view.pendingRanges(strategy).pendingReplicas(token))
                            .isEqualTo(pending);
                    assertThat(strategy.replicas(done.ring(), token)).containsExactlyInAnyOrderElementsOf(renamed);
                }
            }
        }
    }

    /** In another rack, the replacement can gain more or fewer ranges, but no other node gains any. */
    @Test
    void coverTheFutureRangesOfAReplacementInAnotherRack() {
        for (long seed = 0; seed < SEEDS; seed++) {
            var random = Rings.random(seed);
            var ring = Rings.any(random);
            var dead = Rings.oneOf(ring.nodes(), random);
            var place = replacement(ring, dead, Rings.location(3, 4, random));
            var view = RingView.of(ring).withEndpoint(place);
            var after = ring.without(dead).with(NEW, place.location(), place.tokens());
            for (var strategy : Rings.strategies(random)) {
                var pending = view.pendingRanges(strategy);
                assertThat(pending.rangesOf(NEW))
                        .as("seed %s, %s", seed, strategy)
                        .containsExactlyInAnyOrderElementsOf(strategy.rangesOf(after, NEW));
                assertThat(ring.nodes()).flatMap(pending::rangesOf).isEmpty();
            }
        }
    }

    @Test
    void addUpWhileOneIsReplacedAnotherLeavesAndOthersJoin() {
        for (long seed = 0; seed < SEEDS; seed++) {
            var random = Rings.random(seed);
            var ring = Rings.ring(Rings.partitioner(random), 5 + random.nextInt(6), 3, 1, 3, random);
            var nodes = Rings.shuffled(ring.nodes(), random);
            var leaver = nodes.get(0);
            var place = replacement(ring, nodes.get(1), ring.location(nodes.get(1)));
            var changes = new ArrayList<>(List.of(leaving(ring, leaver), place));
            for (var joiner : List.of(new NodeId("j1"), new NodeId("j2"))) {
                var tokens = Rings.tokens(ring.partitioner(), 2, random);
                changes.add(endpoint(joiner, Rings.location(1, 3, random), Status.BOOT, tokens));
            }
            var view = RingView.of(ring).withAll(changes);
            var remaining = ring.without(leaver);
            for (var strategy : List.of(Rings.simple(random), Rings.topology(random))) {
                for (var token : ring.tokens()) {
                    var expected = new TreeSet<>(gaining(strategy, ring, remaining, token));
                    for (var joiner : changes.subList(1, changes.size())) {
                        var after = joiner.node().equals(NEW) ? remaining.without(nodes.get(1)) : remaining;
                        after = after.with(joiner.node(), joiner.location(), joiner.tokens());
                        if (NaiveReplicas.replicas(strategy, after, token).contains(joiner.node())) {
                            expected.add(joiner.node());
                        }
                    }
                    assertThat(view.pendingRanges(strategy).pendingReplicas(token))
                            .as("seed %s, %s, token %s", seed, strategy, token)
                            .containsExactlyElementsOf(expected);
                }
            }
        }
    }

    /** The member joined later, or was reported later. Both nodes receive writes until the conflict is resolved. */
    @Test
    void surviveAMemberAtAJoinersToken() {
        var random = Rings.random(7);
        var ring = Rings.ring(Partitioner.MURMUR3, 4, 1, 1, 1, random);
        var token = Rings.tokens(Partitioner.MURMUR3, 1, random);
        var location = ring.location(ring.nodes().get(0));
        var view = RingView.of(ring)
                .withEndpoint(endpoint(NEW, location, Status.BOOT, token))
                .withEndpoint(endpoint(new NodeId("other"), location, Status.NORMAL, token));

        assertThat(view.writeTargets(new SimpleStrategy(1), token.get(0))).containsExactly(new NodeId("other"), NEW);
    }

    @Test
    void areNoneWhileNothingChanges() {
        var random = Rings.random(1);
        var ring = Rings.any(random);
        var pending = RingView.of(ring).pendingRanges(Rings.simple(random));

        assertThat(ring.nodes()).flatMap(pending::rangesOf).isEmpty();
        assertThat(pending.pendingReplicas(new Token.LongToken(5))).isEmpty();
    }

    @Test
    void areFoundOncePerView() {
        var random = Rings.random(1);
        var view = RingView.of(Rings.any(random));

        assertThat(view.pendingRanges(new SimpleStrategy(2))).isSameAs(view.pendingRanges(new SimpleStrategy(2)));
    }
}
