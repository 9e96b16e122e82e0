package io.ringsim.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RingViewTest {
    private static final Location HERE = new Location("dc1", "r1");
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    private static List<Token> tokens(long... values) {
        return Arrays.stream(values)
                .mapToObj(Token.LongToken::new)
                .map(Token.class::cast)
                .toList();
    }

    private static Endpoint endpoint(NodeId node, int generation, Status status, long... tokens) {
        return new Endpoint(node, HERE, generation, 1, status, tokens(tokens), List.of(), "schema", 0);
    }

    private static Endpoint moving(NodeId node, int generation, long from, long to) {
        return new Endpoint(node, HERE, generation, 1, Status.MOVING, tokens(from), tokens(to), "schema", 0);
    }

    private static Endpoint replacing(NodeId node, int generation, NodeId replaced, long... tokens) {
        return endpoint(node, generation, Status.BOOT).asReplacementOf(1, replaced, tokens(tokens));
    }

    private static RingView view(Endpoint... endpoints) {
        var view = RingView.empty(Partitioner.MURMUR3);
        for (var endpoint : endpoints) {
            view = view.withEndpoint(endpoint);
        }
        return view;
    }

    @Test
    void tracksANodeThroughAllStatuses() {
        var joining = view(endpoint(N1, 1, Status.NORMAL, 10), endpoint(N2, 1, Status.BOOT, 20));
        assertThat(joining.joining()).containsEntry(N2, tokens(20));
        assertThat(joining.ring().nodes()).containsExactly(N1);
        assertThat(joining.knows(N2)).isTrue();
        assertThat(joining.location(N2)).isEqualTo(HERE);

        var normal = joining.withEndpoint(endpoint(N2, 1, Status.NORMAL, 20));
        assertThat(normal.joining()).isEmpty();
        assertThat(normal.ring().nodes()).containsExactly(N1, N2);

        var moving = normal.withEndpoint(moving(N2, 1, 20, 30));
        assertThat(moving.moving()).containsEntry(N2, tokens(30).get(0));
        assertThat(moving.ring().tokensOf(N2)).isEqualTo(tokens(20));

        var moved = moving.withEndpoint(endpoint(N2, 1, Status.NORMAL, 30));
        assertThat(moved.moving()).isEmpty();
        assertThat(moved.ring().tokensOf(N2)).isEqualTo(tokens(30));

        var leaving = moved.withEndpoint(endpoint(N2, 1, Status.LEAVING, 30));
        assertThat(leaving.leaving()).containsExactly(N2);
        assertThat(leaving.ring().isMember(N2)).isTrue();

        var left = leaving.withEndpoint(endpoint(N2, 1, Status.LEFT, 30));
        assertThat(left).isEqualTo(view(endpoint(N1, 1, Status.NORMAL, 10)));
        assertThat(left.knows(N2)).isFalse();
    }

    @Test
    void updatesInAnyOrderLeadToTheSameInstance() {
        var first = view(endpoint(N1, 1, Status.NORMAL, 10));
        var joined = endpoint(N2, 1, Status.NORMAL, 20);

        assertThat(first.withEndpoint(endpoint(N2, 1, Status.BOOT, 20)).withEndpoint(joined))
                .isSameAs(first.withEndpoint(joined));
    }

    @Test
    void aNodeSetEqualsATreeSetAfterTheSameChanges() {
        var members = view(endpoint(N1, 1, Status.NORMAL, 10), endpoint(N2, 1, Status.NORMAL, 20))
                .ring();
        var expected = new TreeSet<>(List.of(N2, new NodeId("n3")));
        var set = NodeSet.of(expected);
        var random = new Random(1);
        for (int i = 0; i < 100; i++) {
            var nodes = List.of(new NodeId("n" + random.nextInt(5)), new NodeId("n" + random.nextInt(5)));
            set = i % 2 == 0 ? set.plus(nodes) : set.minus(nodes);
            nodes.forEach(i % 2 == 0 ? expected::add : expected::remove);

            assertThat(set.containsAll(expected)).isTrue();
            assertThat(List.copyOf(set)).hasSize(set.size()).isEqualTo(List.copyOf(expected));
            assertThat(set.absentMembers(members).sorted())
                    .isEqualTo(members.nodes().stream()
                            .filter(node -> !expected.contains(node))
                            .toList());
        }
    }

    @Test
    void aNodeSetContainsAnotherExactlyIfItHasEachOfItsNodes() {
        var sets = new ArrayList<>(List.of(NodeSet.of(List.of(N1)), NodeSet.of(List.of(N1, N2))));
        for (var node : List.of(N1, N2, new NodeId("n3"))) {
            for (var set : List.copyOf(sets)) {
                sets.add(set.contains(node) ? set.minus(List.of(node)) : set.plus(List.of(node)));
            }
        }

        for (var set : sets) {
            for (var other : sets) {
                assertThat(set.containsAll(other))
                        .as("%s, %s", set, other)
                        .isEqualTo(new TreeSet<>(set).containsAll(other));
            }
        }
    }

    @Test
    void acceptsStatesThatWereSkipped() {
        var one = view(endpoint(N1, 1, Status.NORMAL, 10));

        assertThat(one.withEndpoint(endpoint(N2, 1, Status.LEAVING, 20)).leaving())
                .containsExactly(N2);
        assertThat(one.withEndpoint(endpoint(N2, 1, Status.LEAVING, 20)).ring().isMember(N2))
                .isTrue();
        assertThat(one.withEndpoint(moving(N2, 1, 20, 30)).ring().tokensOf(N2)).isEqualTo(tokens(20));
        assertThat(one.withEndpoint(endpoint(N2, 1, Status.LEFT, 20))).isSameAs(one);
        assertThat(one.withEndpoint(endpoint(N2, 1, Status.SHUTDOWN, 20)).ring().isMember(N2))
                .isTrue();
        var again = one.withEndpoint(endpoint(N1, 2, Status.BOOT, 40));
        assertThat(again.ring().nodes()).isEmpty();
        assertThat(again.joining()).containsEntry(N1, tokens(40));
        var back = view(endpoint(N1, 1, Status.LEAVING, 10)).withEndpoint(endpoint(N1, 1, Status.NORMAL, 10));
        assertThat(back.leaving()).isEmpty();
        var other = view(endpoint(N1, 1, Status.NORMAL, 10), endpoint(N1, 1, Status.LEAVING, 15));
        assertThat(other.ring().tokensOf(N1)).isEqualTo(tokens(15));
    }

    @Test
    void givesATokenThatTwoClaimToTheLaterGeneration() {
        var older = view(endpoint(N1, 1, Status.NORMAL, 10, 20));

        var shared = older.withEndpoint(endpoint(N2, 2, Status.NORMAL, 20, 30));
        assertThat(shared.ring().tokensOf(N1)).isEqualTo(tokens(10));
        assertThat(shared.ring().tokensOf(N2)).isEqualTo(tokens(20, 30));
        assertThat(older.withEndpoint(endpoint(N2, 1, Status.NORMAL, 20, 30))
                        .ring()
                        .tokensOf(N2))
                .isEqualTo(tokens(30));
        assertThat(older.withEndpoint(endpoint(N2, 2, Status.NORMAL, 10, 20))
                        .ring()
                        .nodes())
                .containsExactly(N2);
        assertThat(older.withEndpoint(endpoint(N2, 1, Status.NORMAL, 10, 20))
                        .ring()
                        .nodes())
                .containsExactly(N1);
    }

    @Test
    void dropsANodeThatLostAllItsTokens() {
        var view = RingView.empty(Partitioner.MURMUR3).withEndpoint(endpoint(N2, 2, Status.NORMAL, 10));

        assertThat(view.withEndpoint(endpoint(N1, 1, Status.NORMAL, 10))).isEqualTo(view);
    }

    @Test
    void ignoresABootstrapAtATokenInUse() {
        var one = view(endpoint(N1, 1, Status.NORMAL, 10));

        assertThat(one.withEndpoint(endpoint(N2, 5, Status.BOOT, 10, 20)).joining())
                .isEmpty();
        var joining = one.withEndpoint(endpoint(N2, 5, Status.BOOT, 20));
        assertThat(joining.withEndpoint(endpoint(new NodeId("n3"), 6, Status.BOOT, 20))
                        .joining())
                .containsOnlyKeys(N2);
    }

    @Test
    void containsBothNodesDuringAReplacement() {
        var n3 = new NodeId("n3");
        var before = view(endpoint(N1, 9, Status.NORMAL, 10, 20), endpoint(N2, 1, Status.NORMAL, 30));
        var replacing = before.withEndpoint(replacing(n3, 1, N1, 10, 20));

        assertThat(replacing.ring()).isEqualTo(before.ring());
        assertThat(replacing.joining()).containsEntry(n3, tokens(10, 20));
        assertThat(replacing.replacing()).containsEntry(n3, N1);
        assertThat(replacing.withEndpoint(endpoint(N1, 9, Status.SHUTDOWN, 10, 20)))
                .isEqualTo(replacing);
        assertThat(replacing.without(n3)).isEqualTo(before);

        var done = replacing.withEndpoint(endpoint(n3, 1, Status.NORMAL, 10, 20));
        assertThat(done).isEqualTo(view(endpoint(N2, 1, Status.NORMAL, 30), endpoint(n3, 1, Status.NORMAL, 10, 20)));
    }

    @Test
    void ignoresAReplacementWithMismatchedTokens() {
        var n3 = new NodeId("n3");
        var view = view(endpoint(N1, 1, Status.NORMAL, 10, 20), endpoint(N2, 1, Status.NORMAL, 30));

        assertThat(view.withEndpoint(replacing(n3, 5, N1, 10)).joining()).isEmpty();
        assertThat(view.withEndpoint(replacing(n3, 5, N1, 10, 20, 30)).joining())
                .isEmpty();
        var first = view.withEndpoint(replacing(n3, 5, N1, 10, 20));
        assertThat(first.withEndpoint(replacing(new NodeId("n4"), 6, N1, 10, 20))
                        .joining())
                .containsOnlyKeys(n3);
        assertThatThrownBy(() -> replacing(N1, 5, N1, 10, 20)).hasMessageContaining("cannot replace itself");
    }

    @Test
    void acceptsAReplacementReportedBeforeTheReplacedNode() {
        var n3 = new NodeId("n3");
        var one = view(replacing(n3, 1, N1, 10), endpoint(N1, 1, Status.NORMAL, 10));

        assertThat(one).isEqualTo(view(endpoint(N1, 1, Status.NORMAL, 10), replacing(n3, 1, N1, 10)));
        assertThat(view(replacing(n3, 1, N1, 10))
                        .pendingRanges(new SimpleStrategy(1))
                        .pendingReplicas(tokens(5).get(0)))
                .containsExactly(n3);
    }

    @Test
    void ignoresUpdatesFromAnEarlierGeneration() {
        var view = view(endpoint(N1, 5, Status.NORMAL, 10));

        assertThat(view.withEndpoint(endpoint(N1, 4, Status.LEFT, 10))).isSameAs(view);
    }

    @Test
    void givesTheSameObjectForTheSameChangeAndForNone() {
        var view = view(endpoint(N1, 1, Status.NORMAL, 10));
        var later = new Endpoint(N2, HERE, 1, 9, Status.BOOT, tokens(20), List.of(), "other", 12_345);

        assertThat(view.withEndpoint(endpoint(N2, 1, Status.BOOT, 20))).isSameAs(view.withEndpoint(later));
        assertThat(view.withEndpoint(endpoint(N1, 1, Status.NORMAL, 10))).isSameAs(view);
        assertThat(view.without(N2)).isSameAs(view);
    }

    @Test
    void aBatchOfUpdatesEqualsSequentialUpdates() {
        for (long seed = 0; seed < 300; seed++) {
            var random = Rings.random(seed);
            var updates = new ArrayList<Endpoint>();
            for (int i = 0; i < 12; i++) {
                var node = new NodeId("n" + random.nextInt(6));
                var status = Rings.oneOf(List.of(Status.values()), random);
                int generation = 1 + random.nextInt(3);
                long token = random.nextInt(8);
                updates.add(
                        status == Status.MOVING
                                ? moving(node, generation, token, 100 + token)
                                : status == Status.BOOT_REPLACE
                                        ? replacing(node, generation, new NodeId("other"), token)
                                        : status.isRemoval()
                                                ? endpoint(node, 0, Status.NORMAL, token)
                                                        .removedBy(generation, status, N1)
                                                : endpoint(node, generation, status, token, token + random.nextInt(2)));
            }
            var start = view(endpoint(N1, 1, Status.NORMAL, 3));
            var oneByOne = start;
            for (var one : updates) {
                oneByOne = oneByOne.withEndpoint(one);
            }
            assertThat(start.withAll(updates)).as("seed %s", seed).isEqualTo(oneByOne);
        }
    }

    @Test
    void aRemovingNodeCountsAsLeavingUntilRemoved() {
        var members = view(endpoint(N1, 1, Status.NORMAL, 10), endpoint(N2, 4, Status.NORMAL, 20));
        var dead = endpoint(N2, 4, Status.NORMAL, 20);

        var removing = members.withEndpoint(dead.removedBy(5, Status.REMOVING, N1));
        assertThat(removing.ring()).isEqualTo(members.ring());
        assertThat(removing.leaving()).containsExactly(N2);
        assertThat(removing.generation(N2)).isEqualTo(5);
        assertThat(removing.withEndpoint(dead)).as("what it said itself is old").isEqualTo(removing);

        var removed = removing.withEndpoint(dead.removedBy(6, Status.REMOVED, N1));
        assertThat(removed).isEqualTo(view(endpoint(N1, 1, Status.NORMAL, 10)));
    }

    @Test
    void withoutDropsAllStateOfANode() {
        var view = view(endpoint(N1, 1, Status.NORMAL, 10));

        assertThat(view.withEndpoint(endpoint(N2, 1, Status.BOOT, 20)).without(N2))
                .isEqualTo(view);
        assertThat(view.withEndpoint(endpoint(N2, 1, Status.LEAVING, 20)).without(N2))
                .isEqualTo(view);
    }

    @Test
    void updatesOfDifferentNodesCommute() {
        for (long seed = 0; seed < 200; seed++) {
            var random = Rings.random(seed);
            var updates = new ArrayList<Endpoint>();
            for (int i = 1; i <= 8; i++) {
                var node = new NodeId("n" + i);
                var status = Rings.oneOf(
                        List.of(Status.BOOT, Status.NORMAL, Status.LEAVING, Status.MOVING, Status.SHUTDOWN), random);
                updates.add(
                        status == Status.MOVING
                                ? moving(node, 1, 10L * i, 10L * i + 5)
                                : endpoint(node, 1, status, 10L * i));
            }
            var view = view(updates.toArray(new Endpoint[0]));
            updates.sort(
                    Comparator.comparing((Endpoint endpoint) -> endpoint.node().value())
                            .reversed());
            assertThat(view(updates.toArray(new Endpoint[0])))
                    .as("seed %s", seed)
                    .isEqualTo(view)
                    .hasSameHashCodeAs(view);
        }
    }

    @Test
    void writeTargetsAreNaturalAndPendingReplicas() {
        var view = view(
                endpoint(N1, 1, Status.NORMAL, 10),
                endpoint(N2, 1, Status.NORMAL, 20),
                endpoint(new NodeId("n3"), 1, Status.BOOT, 15));
        var one = new SimpleStrategy(1);

        assertThat(view.writeTargets(one, tokens(12).get(0))).containsExactly(N2, new NodeId("n3"));
        assertThat(view.writeTargets(one, tokens(18).get(0))).containsExactly(N2);
    }
}
