package io.ringsim.ring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class CassandraTokenAllocatorTest {
    private static final CassandraTokenAllocator DEFAULT = CassandraTokenAllocator.forLocalReplicationFactor(3);

    /** Each paragraph has a title, the replication, and lines of the form {@code KIND NODE DC RACK NUM_TOKENS VALUES}. */
    @TestFactory
    Stream<DynamicTest> choosesTheTokensOfCassandra505() throws IOException {
        try (var in = requireNonNull(getClass().getResourceAsStream("/cassandra-5.0.5-answers/token-allocation.txt"))) {
            return Arrays.stream(new String(in.readAllBytes(), UTF_8).split("\n\n", -1))
                    .map(paragraph -> paragraph.lines().toList())
                    .map(lines -> DynamicTest.dynamicTest(lines.get(0), () -> replay(lines)));
        }
    }

    private static void replay(List<String> lines) {
        int replicas = Integer.parseInt(lines.get(1).replace("SimpleStrategy:", ""));
        var allocator = lines.get(1).startsWith("SimpleStrategy")
                ? CassandraTokenAllocator.forKeyspace(new SimpleStrategy(replicas))
                : CassandraTokenAllocator.forLocalReplicationFactor(replicas);
        var ring = TokenRing.empty(Partitioner.MURMUR3);
        for (var line : lines.subList(2, lines.size())) {
            ring = apply(allocator, ring, line.split(" ", 6));
        }
    }

    private static TokenRing apply(CassandraTokenAllocator allocator, TokenRing ring, String[] fields) {
        var node = new NodeId(fields[1]);
        var location = new Location(fields[2], fields[3]);
        int count = Integer.parseInt(fields[4]);
        var values = List.of(fields[5].split(" ", -1));
        if (fields[0].equals("member")) {
            return ring.with(
                    node,
                    location,
                    values.stream().map(ring.partitioner()::parse).toList());
        } else if (fields[0].equals("refused")) {
            assertThatThrownBy(() -> allocator.allocate(ring, location, count, new Random(1)))
                    .hasMessage(fields[5]);
            return ring;
        }
        var tokens = allocator.allocate(ring, location, count, new Random(1));
        if (fields[0].equals("sizes")) {
            assertThat(Arrays.stream(ring.partitioner().ownedFractions(tokens))
                            .sorted()
                            .toArray())
                    .containsExactly(
                            values.stream().mapToDouble(Double::parseDouble).toArray(), within(1e-9));
        } else {
            assertThat(tokens.stream().map(Token::toString)).containsExactlyElementsOf(values);
        }
        return ring.with(node, location, tokens);
    }

    private static TokenRing grow(CassandraTokenAllocator allocator, Partitioner partitioner, int nodes, int racks) {
        var ring = TokenRing.empty(partitioner);
        for (int i = 0; i < nodes; i++) {
            var location = new Location("dc1", "r" + i % racks);
            ring = ring.with(
                    new NodeId("n" + (100 + i)), location, allocator.allocate(ring, location, 16, new Random(1)));
        }
        return ring;
    }

    @Test
    void reproducesTheOwnershipOfAProductionClusterWithBothHashingPartitioners() {
        for (var partitioner : List.of(Partitioner.MURMUR3, Partitioner.RANDOM)) {
            var shares = grow(DEFAULT, partitioner, 11, 1)
                    .ownership(new SimpleStrategy(3))
                    .values();

            assertThat(shares.stream().map(share -> (int) Math.round(share * 1000)))
                    .containsExactly(275, 276, 270, 274, 268, 274, 272, 273, 274, 274, 272);
        }
    }

    @Tag("full")
    @Test
    void balancesALargeRing() {
        var shares = grow(DEFAULT, Partitioner.MURMUR3, 200, 1)
                .ownership(new SimpleStrategy(3))
                .values();

        assertThat(Collections.max(shares) / Collections.min(shares)).isLessThan(1.15);
    }

    @Test
    void treatsTooFewRacksAsOneWhenLenient() {
        assertThat(grow(DEFAULT.lenient(), Partitioner.MURMUR3, 6, 2).tokens())
                .isEqualTo(grow(DEFAULT, Partitioner.MURMUR3, 6, 1).tokens());
    }

    @Test
    void givesDistinctTokensWithAnOrderPreservingPartitioner() {
        assertThat(grow(DEFAULT, Partitioner.BYTE_ORDERED, 4, 1).size()).isEqualTo(64);
    }
}
