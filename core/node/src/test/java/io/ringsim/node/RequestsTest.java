package io.ringsim.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.ReadOutcome.Found;
import io.ringsim.client.ReadOutcome.ReadFailed;
import io.ringsim.client.ReadOutcome.ReadTimedOut;
import io.ringsim.client.Unavailable;
import io.ringsim.client.WriteOutcome.WriteFailed;
import io.ringsim.client.WriteOutcome.WriteTimedOut;
import io.ringsim.client.WriteOutcome.Written;
import io.ringsim.client.WriteType;
import io.ringsim.coordinator.ReadRepair;
import io.ringsim.coordinator.StorageMessage;
import io.ringsim.coordinator.StorageMessage.Mutated;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.network.Inbox;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the outcomes of client reads and writes. The replicas of the key are n2 and n3, plus n4 at a replication factor
 * of 3.
 */
class RequestsTest {
    private static final Key KEY = new Key(new Token.LongToken(50), Bytes.utf8("key"));
    private static final Bytes NAME = Bytes.utf8("row");
    private static final Bytes COLUMN = Bytes.utf8("c");
    private static final PartitionQuery QUERY = PartitionQuery.all(SmallRing.TABLE.id(), KEY);
    private static final List<NodeId> REPLICAS = List.of(new NodeId("n2"), new NodeId("n3"), new NodeId("n4"));
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

    private static Partition row(long timestamp) {
        return Partition.of(KEY, Row.of(NAME, Cell.live(COLUMN, timestamp, Bytes.ofLong(timestamp))));
    }

    private static List<Partition> partitions(List<ReadOutcome> outcomes) {
        return outcomes.stream().map(outcome -> ((Found) outcome).partition()).toList();
    }

    private static Mutation write(long timestamp) {
        return Mutation.of(SmallRing.TABLE.id(), row(timestamp));
    }

    private static SmallRing five(long seed) {
        var ring = new SmallRing(seed, 3);
        ring.members(5);
        return ring;
    }

    private static Partition on(SmallRing ring, String node) {
        return ring.disk(node).read(QUERY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2", "n3", "n4", "n5"})
    void anyMemberWritesToAllReplicasAndReadsFromThem(String coordinator) {
        try (var ring = five(1)) {
            var written = ring.write(coordinator, write(1), ConsistencyLevel.QUORUM);
            var found = ring.read(coordinator, QUERY, ConsistencyLevel.QUORUM);

            assertThat(written)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Written.class,
                            by -> assertThat(by.replicas()).hasSize(2).isSubsetOf(REPLICAS));
            assertThat(found)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Found.class,
                            by -> assertThat(by.replicas()).hasSize(2).isSubsetOf(REPLICAS));
            assertThat(partitions(found)).containsExactly(row(1));
            for (var replica : List.of("n2", "n3", "n4")) {
                assertThat(on(ring, replica)).isEqualTo(row(1));
            }
            assertThat(on(ring, "n1").isEmpty()).isTrue();
            assertThat(on(ring, "n5").isEmpty()).isTrue();
        }
    }

    @Test
    void readingAnUnwrittenKeyReturnsAnEmptyPartition() {
        try (var ring = five(1)) {
            assertThat(partitions(ring.read("n1", QUERY, ConsistencyLevel.ALL))).containsExactly(Partition.empty(KEY));
        }
    }

    @Test
    void nothingIsSentWhenTooFewReplicasAreAlive() {
        try (var ring = five(1)) {
            ring.crash("n2");
            ring.crash("n3");

            assertThat(ring.write("n1", write(1), ConsistencyLevel.QUORUM))
                    .containsExactly(new Unavailable(ConsistencyLevel.QUORUM, 2, 1));
            assertThat(ring.read("n1", QUERY, ConsistencyLevel.QUORUM))
                    .containsExactly(new Unavailable(ConsistencyLevel.QUORUM, 2, 1));
            assertThat(on(ring, "n4").isEmpty()).isTrue();
            assertThat(ring.write("n1", write(1), ConsistencyLevel.ONE))
                    .hasOnlyElementsOfType(Written.class)
                    .hasSize(1);
        }
    }

    @Test
    void aWriteWaitsForExactlyTheAcknowledgementsOfItsLevel() {
        try (var ring = five(1)) {
            ring.network.detach(new NodeId("n2"));

            var quorum = ring.write("n1", write(1), ConsistencyLevel.QUORUM);
            var all = ring.write("n1", write(2), ConsistencyLevel.ALL);

            assertThat(quorum).hasOnlyElementsOfType(Written.class).hasSize(1);
            ring.runFor(WRITE_TIMEOUT.minusMillis(2));
            assertThat(all).isEmpty();
            ring.runFor(Duration.ofSeconds(10));
            assertThat(all).containsExactly(new WriteTimedOut(ConsistencyLevel.ALL, 2, 3, WriteType.SIMPLE));
            assertThat(quorum).hasSize(1);
            assertThat(on(ring, "n3")).isEqualTo(row(2));
        }
    }

    @Test
    void aReadWaitsForEveryContactedReplica() {
        try (var ring = five(1)) {
            ring.network.detach(new NodeId("n2"));

            var all = ring.read("n3", QUERY, ConsistencyLevel.ALL);

            ring.runFor(READ_TIMEOUT.minusMillis(2));
            assertThat(all).isEmpty();
            ring.runFor(Duration.ofSeconds(10));
            assertThat(all).containsExactly(new ReadTimedOut(ConsistencyLevel.ALL, 2, 3));
            assertThat(ring.read("n3", QUERY, ConsistencyLevel.ONE)).hasSize(1);
        }
    }

    @Test
    void aRequestFailsAsSoonAsTooManyReplicasRejectIt() {
        try (var ring = five(1)) {
            ring.disk("n2").breakDown();
            assertThat(ring.write("n1", write(1), ConsistencyLevel.QUORUM))
                    .hasOnlyElementsOfType(Written.class)
                    .hasSize(1);
            ring.disk("n3").breakDown();

            var write = ring.write("n1", write(2), ConsistencyLevel.QUORUM);
            var read = ring.read("n3", QUERY, ConsistencyLevel.QUORUM);
            ring.runFor(Duration.ofSeconds(1));

            assertThat(write).singleElement().isInstanceOfSatisfying(WriteFailed.class, failed -> {
                assertThat(failed.received()).isLessThanOrEqualTo(1);
                assertThat(failed.required()).isEqualTo(2);
                assertThat(failed.reasons()).containsOnlyKeys(new NodeId("n2"), new NodeId("n3"));
            });
            assertThat(read)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            ReadFailed.class,
                            failed -> assertThat(failed.reasons())
                                    .containsEntry(new NodeId("n3"), new Rejection.Other("this store keeps no rows")));
        }
    }

    @Test
    void aReadTriesTheNextReplicaAfterARejection() {
        try (var ring = five(1)) {
            ring.write("n1", write(1), ConsistencyLevel.ALL);
            for (var broken : List.of("n3", "n2")) {
                ring.disk(broken).breakDown();

                var level = broken.equals("n3") ? ConsistencyLevel.QUORUM : ConsistencyLevel.ONE;
                for (var coordinator : List.of("n1", "n2", "n3", "n4", "n5")) {
                    var read = ring.read(coordinator, QUERY, level);
                    ring.runFor(Duration.ofSeconds(1));
                    assertThat(read)
                            .as("through %s", coordinator)
                            .singleElement()
                            .isInstanceOf(Found.class);
                }
            }
        }
    }

    @Test
    void aReadReturnsTheNewestValueAndRepairsContactedReplicas() {
        try (var ring = five(1)) {
            ring.write("n1", write(1), ConsistencyLevel.ALL);
            ring.crash("n2");
            ring.write("n1", write(2), ConsistencyLevel.QUORUM);
            ring.start("n2");
            assertThat(on(ring, "n2")).isEqualTo(row(1));

            assertThat(partitions(ring.read("n2", QUERY, ConsistencyLevel.ONE))).containsExactly(row(1));
            assertThat(partitions(ring.read("n2", QUERY, ConsistencyLevel.QUORUM)))
                    .containsExactly(row(2));

            assertThat(on(ring, "n2")).isEqualTo(row(2));
            assertThat(partitions(ring.read("n2", QUERY, ConsistencyLevel.ONE))).containsExactly(row(2));
        }
    }

    /** Cassandra before 4.0 did this with {@code read_repair_chance}, on all reads or a fraction of them. */
    @Test
    void backgroundReadRepairUpdatesTheOtherReplicas() {
        for (var repairs : List.of(ReadRepair.ALWAYS, ReadRepair.SOME, ReadRepair.NONE)) {
            try (var ring = new SmallRing(1, 3)) {
                ring.requests = ring.requests.withReadRepair(repairs);
                ring.members(5);
                ring.write("n1", write(1), ConsistencyLevel.ALL);
                ring.crash("n2");
                ring.write("n1", write(2), ConsistencyLevel.QUORUM);
                ring.start("n2");

                int reads = 0;
                while (on(ring, "n2").equals(row(1)) && reads < 100) {
                    assertThat(partitions(ring.read("n3", QUERY, ConsistencyLevel.ONE)))
                            .containsExactly(row(2));
                    reads++;
                }

                if (repairs.equals(ReadRepair.SOME)) {
                    assertThat(reads).isBetween(2, 50);
                } else {
                    assertThat(reads).isEqualTo(repairs.equals(ReadRepair.ALWAYS) ? 1 : 100);
                }
            }
        }
    }

    @Test
    void aJoiningNodeTakesWritesThatNeedAQuorumOfTheNewReplicasButServesNoClient() {
        try (var ring = five(1)) {
            ring.start("n6");
            ring.streams.stuck().add(new NodeId("n6"));
            ring.bootstrap("n6", 60);

            assertThat(ring.write("n1", write(1), ConsistencyLevel.ALL))
                    .hasOnlyElementsOfType(Written.class)
                    .hasSize(1);
            assertThat(on(ring, "n6")).isEqualTo(row(1));
            ring.network.detach(new NodeId("n6"));
            ring.network.detach(new NodeId("n2"));
            var quorum = ring.write("n1", write(2), ConsistencyLevel.QUORUM);
            ring.runFor(WRITE_TIMEOUT);

            assertThat(quorum).containsExactly(new WriteTimedOut(ConsistencyLevel.QUORUM, 1, 2, WriteType.SIMPLE));
            assertThat(ring.write("n6", write(3), ConsistencyLevel.ONE))
                    .containsExactly(new NotCoordinated(new Rejection.NotAMember("n6")));
            assertThat(ring.read("n6", QUERY, ConsistencyLevel.ONE))
                    .containsExactly(new NotCoordinated(new Rejection.NotAMember("n6")));
        }
    }

    @Test
    void explainsWhyARequestIsInvalid() {
        try (var ring = five(1)) {
            var elsewhere = new TableId("nowhere", "t");
            var unknown = new TableId("shop", "t");

            assertThat(ring.write("n1", Mutation.of(elsewhere, row(1)), ConsistencyLevel.ONE))
                    .containsExactly(new NotCoordinated("Keyspace nowhere does not exist"));
            assertThat(ring.write("n1", Mutation.of(unknown, row(1)), ConsistencyLevel.ONE))
                    .containsExactly(new NotCoordinated("unconfigured table t"));
            assertThat(ring.read("n1", PartitionQuery.all(unknown, KEY), ConsistencyLevel.ONE))
                    .containsExactly(new NotCoordinated("unconfigured table t"));
            assertThat(ring.read("n1", QUERY, ConsistencyLevel.ANY))
                    .containsExactly(new NotCoordinated("ANY ConsistencyLevel is only supported for writes"));
        }
    }

    /**
     * A response that was in flight when the coordinator crashed must not count toward a request made after the
     * restart.
     */
    @Test
    void aResponseToARequestFromBeforeARestartIsIgnored() {
        try (var ring = five(1)) {
            var asked = new ArrayList<Long>();
            for (var replica : List.of("n2", "n3", "n4")) {
                ring.network.attach(new NodeId(replica), StorageMessage.CHANNEL, ignoring(asked));
            }
            ring.write("n1", write(1), ConsistencyLevel.ONE);
            ring.crash("n1");
            ring.start("n1");
            var outcome = ring.write("n1", write(2), ConsistencyLevel.ONE);
            assertThat(asked).hasSize(6);

            ring.network.send(new NodeId("n2"), new NodeId("n1"), StorageMessage.CHANNEL, new Mutated(asked.get(0)));
            ring.runFor(WRITE_TIMEOUT);

            assertThat(outcome).containsExactly(new WriteTimedOut(ConsistencyLevel.ONE, 0, 1, WriteType.SIMPLE));
        }
    }

    private static Inbox<StorageMessage> ignoring(List<Long> asked) {
        return new Inbox<>() {
            @Override
            public void onMessage(NodeId from, StorageMessage message) {
                asked.add(message.id());
            }

            @Override
            public void onConnectionLost(NodeId peer, String reason) {}
        };
    }
}
