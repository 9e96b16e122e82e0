package io.ringsim.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.ReadOutcome.Page;
import io.ringsim.client.Unavailable;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Row;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests token range reads on five nodes with a replication factor of 3. */
class RangeRequestsTest {
    private static Key key(long token) {
        return new Key(new Token.LongToken(token), Bytes.utf8("k" + token));
    }

    private static SmallRing filled() {
        var ring = new SmallRing(1, 3);
        ring.members(5);
        for (long token = -50; token <= 450; token += 50) {
            ring.write("n1", write(token), ConsistencyLevel.ALL);
        }
        return ring;
    }

    private static Mutation write(long token) {
        var rows = new ArrayList<Row>();
        for (int i = 0; i < 2; i++) {
            rows.add(Row.of(Bytes.utf8("r" + i), Cell.live(Bytes.utf8("c"), 1, Bytes.ofLong(token))));
        }
        return Mutation.of(SmallRing.TABLE.id(), Partition.of(key(token), rows));
    }

    private static List<String> readAll(SmallRing ring, RangeQuery first, ConsistencyLevel level) {
        var found = new ArrayList<String>();
        for (var next = Optional.of(first); next.isPresent(); ) {
            var page = (Page) ring.read("n2", next.get(), level).get(0);
            page.partitions()
                    .forEach(partition -> partition
                            .rows()
                            .forEach(row -> found.add(
                                    partition.key().token() + row.clustering().toUtf8())));
            assertThat(page.rows()).isLessThanOrEqualTo(first.limit());
            next = page.next();
        }
        return found;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, 22, 1_000})
    void pagesCoverTheTableInTokenOrder(int limit) {
        try (var ring = filled()) {
            var expected = new ArrayList<String>();
            for (long token = -50; token <= 450; token += 50) {
                expected.addAll(List.of(token + "r0", token + "r1"));
            }

            var query = RangeQuery.all(SmallRing.TABLE.id(), Partitioner.MURMUR3, limit);

            assertThat(readAll(ring, query, ConsistencyLevel.QUORUM)).isEqualTo(expected);
            assertThat(readAll(ring, query, ConsistencyLevel.ONE)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 100})
    void aRangeThatWrapsIsReadFromItsLeftEndOn(int limit) {
        try (var ring = filled()) {
            var range = new TokenRange(new Token.LongToken(350), new Token.LongToken(0));
            var all = RangeQuery.all(SmallRing.TABLE.id(), Partitioner.MURMUR3, limit);

            assertThat(readAll(ring, all.restrictTo(range), ConsistencyLevel.QUORUM))
                    .containsExactly("400r0", "400r1", "450r0", "450r1", "-50r0", "-50r1", "0r0", "0r1");
        }
    }

    @Test
    void aStaleReplicaIsReadRepaired() {
        try (var ring = filled()) {
            ring.crash("n2");
            ring.write("n1", write(60), ConsistencyLevel.QUORUM);
            ring.start("n2");

            readAll(ring, RangeQuery.all(SmallRing.TABLE.id(), Partitioner.MURMUR3, 5), ConsistencyLevel.ALL);

            var query = PartitionQuery.all(SmallRing.TABLE.id(), key(60));
            assertThat(ring.disk("n2").read(query).rowCount()).isEqualTo(2);
        }
    }

    @Test
    void aPageFailsWhenAPartOfItCannotBeRead() {
        try (var ring = filled()) {
            ring.crash("n3");
            ring.crash("n4");
            var query = RangeQuery.all(SmallRing.TABLE.id(), Partitioner.MURMUR3, 1_000);

            assertThat(ring.read("n1", query, ConsistencyLevel.QUORUM))
                    .containsExactly(new Unavailable(ConsistencyLevel.QUORUM, 2, 1));
            assertThat(ring.read("n1", query, ConsistencyLevel.ONE))
                    .singleElement()
                    .isInstanceOf(Page.class);
            assertThat(ring.read("n1", query, ConsistencyLevel.ANY))
                    .containsExactly(new NotCoordinated("ANY ConsistencyLevel is only supported for writes"));
        }
    }

    @Test
    void anUnresponsiveReplicaCostsAtMostTheReadTimeout() {
        try (var ring = filled()) {
            ring.network.detach(new NodeId("n3"));
            var query = RangeQuery.all(SmallRing.TABLE.id(), Partitioner.MURMUR3, 1_000);

            var outcome = ring.read("n1", query, ConsistencyLevel.ALL);
            ring.runFor(Duration.ofSeconds(11));

            assertThat(outcome).singleElement().isInstanceOf(ReadOutcome.ReadTimedOut.class);
        }
    }
}
