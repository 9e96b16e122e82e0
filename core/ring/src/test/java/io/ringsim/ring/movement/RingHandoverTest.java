package io.ringsim.ring.movement;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.SimpleStrategy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RingHandoverTest {
    private static final NodeId DEAD = new NodeId("n1");
    private static final ReplicationStrategy THREE_IN_EACH =
            new NetworkTopologyStrategy(new TreeMap<>(Map.of("dc1", 3, "dc2", 3)));

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 2", "4, 2", "5, 3"})
    void theSourcesOfEachRangeIntersectEveryQuorum(int factor, long sources) {
        var movement = replace(new SimpleStrategy(factor));

        assertThat(movement.transfers()).doesNotHaveDuplicates();
        assertThat(movement.transfers().stream()
                        .collect(Collectors.groupingBy(Transfer::range, Collectors.counting()))
                        .values())
                .containsOnly(sources);
        assertThat(movement.missing()).isEmpty();
    }

    @Test
    void rangesWithTooFewLiveReplicasAreStreamedAndReported() {
        var movement = replace(new SimpleStrategy(3), "n3");

        assertThat(movement.transfers()).hasSize(5);
        assertThat(movement.missing()).flatExtracting(MissingData::ranges).hasSize(1);
    }

    @Test
    void remoteReplicasDoNotMakeUpForALocalOne() {
        assertThat(replace(THREE_IN_EACH, "n4").missing()).isEmpty();
        assertThat(replace(THREE_IN_EACH, "n2").missing()).isNotEmpty();
    }

    /** Replaces n1 in a ring with n1 to n3 in dc1, and n4 to n6 in dc2. */
    private static RangeMovement replace(ReplicationStrategy strategy, String... down) {
        var ring = TokenRing.empty(Partitioner.MURMUR3);
        for (int i = 1; i <= 6; i++) {
            ring = ring.with(
                    new NodeId("n" + i), new Location(i <= 3 ? "dc1" : "dc2", "r1"), List.of(new Token.LongToken(i)));
        }
        var keyspaces = List.of(new Keyspace("k", strategy));
        Predicate<NodeId> alive = node -> !node.equals(DEAD) && !List.of(down).contains(node.value());
        var replacement = new NodeId("n9");
        var after = ring.without(DEAD).with(replacement, ring.location(DEAD), ring.tokensOf(DEAD));
        return (RangeMovement) new RingHandover(ring, after, keyspaces, Optional.of(DEAD), alive).planOf(replacement);
    }
}
