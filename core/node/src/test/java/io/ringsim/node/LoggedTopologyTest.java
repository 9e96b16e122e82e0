package io.ringsim.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation;
import io.ringsim.operation.TokenChoice;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests topology changes through the metadata log. The key's replicas are n2, n3 and n4, until n6 displaces n4. */
class LoggedTopologyTest {
    private static final Key KEY = new Key(new Token.LongToken(50), Bytes.utf8("key"));
    private static final PartitionQuery QUERY = PartitionQuery.all(SmallRing.TABLE.id(), KEY);
    private static final Partition ROW =
            Partition.of(KEY, Row.of(Bytes.utf8("row"), Cell.live(Bytes.utf8("c"), 1, Bytes.ofLong(1))));
    private static final Mutation WRITE = Mutation.of(SmallRing.TABLE.id(), ROW);
    private static final NodeId JOINER = new NodeId("n6");

    private final SmallRing ring = new SmallRing(1, 3);

    @BeforeEach
    void startFiveMembersAndANewNode() {
        ring.members(5);
        ring.start("n6");
    }

    @AfterEach
    void close() {
        ring.close();
    }

    private RingView view(String node) {
        return ring.state(node).knowledge().view();
    }

    private void bootstrapUnknownToN5() {
        ring.network.partition(List.of(new NodeId("n5")));
        ring.bootstrap("n6", 60);
        assertThat(view("n5").knows(JOINER)).isFalse();
        ring.network.partition(List.of());
    }

    @Test
    void aBootstrapWaitsForConfirmationsAndNeverSleeps() {
        assertThat(ring.bootstrap("n6", 60)).singleElement().isInstanceOf(Operation.Completed.class);
        assertThat(ring.received)
                .containsSubsequence(
                        "n6 JOINING",
                        "n6 Waiting for the replicas to confirm epoch 1",
                        "n6 JOINING: Starting to bootstrap...",
                        "n6 Waiting for the replicas to confirm epoch 2",
                        "n6 NORMAL");
    }

    @Test
    void noDataMovesWithoutConfirmations() {
        ring.loses = message -> message instanceof MetadataMessage.Reached reached && reached.epoch() > 0;
        var outcome = ring.bootstrap("n6", 60);
        ring.runFor(Duration.ofMinutes(1));

        assertThat(outcome)
                .singleElement()
                .extracting(Operation.Outcome::reason)
                .asString()
                .contains("did not confirm epoch 1");
        assertThat(ring.streams.asked()).isEmpty();
    }

    @Test
    void aWriteThatWasPlannedOnAnOlderRingReachesTheNewReplica() {
        ring.streams.stuck().add(JOINER);
        bootstrapUnknownToN5();

        assertThat(ring.write("n5", WRITE, ConsistencyLevel.QUORUM))
                .singleElement()
                .isInstanceOf(WriteOutcome.Written.class);
        assertThat(ring.disk("n6").read(QUERY)).isEqualTo(ROW);
    }

    @Test
    void aReadThatWasPlannedOnAnOlderRingNeitherReturnsNorRepairsFromAFormerReplica() {
        ring.disk("n4").put(SmallRing.TABLE, ROW);
        bootstrapUnknownToN5();

        assertThat(ring.read("n5", QUERY, ConsistencyLevel.ALL))
                .singleElement()
                .isInstanceOfSatisfying(
                        ReadOutcome.Found.class,
                        found -> assertThat(found.partition().rows()).isEmpty());
        assertThat(ring.disk("n2").read(QUERY).rows()).isEmpty();
    }

    @Test
    void aJoinerThatIsDownBlocksNoQuorumAndIsDroppedAfterAMinute() {
        ring.streams.stuck().add(JOINER);
        ring.bootstrap("n6", 60);
        ring.crash("n6");
        ring.crash("n4");

        assertThat(ring.write("n1", WRITE, ConsistencyLevel.QUORUM))
                .singleElement()
                .isInstanceOf(WriteOutcome.Written.class);
        ring.runFor(Duration.ofSeconds(55));
        assertThat(view("n1").knows(JOINER)).isTrue();
        ring.runFor(Duration.ofSeconds(15));
        assertThat(view("n1").knows(JOINER)).isFalse();
    }

    @Test
    void aRestartAbortsAJoinAndItsProgressAndTakenTokensAreAllocatedAgain() {
        var request = new Bootstrap(JOINER, SmallRing.RACK, List.of(), Optional.of(new TokenChoice(1, 3)));
        ring.streams.stuck().add(JOINER);
        ring.operate("n6", request);
        var first = ring.state("n6").record().tokens();
        ring.crash("n6");
        ring.start("n6");
        assertThat(view("n1").knows(JOINER)).isFalse();
        ring.start("n7");
        ring.operate("n7", new Bootstrap(new NodeId("n7"), SmallRing.RACK, first));
        ring.streams.stuck().clear();

        assertThat(ring.operate("n6", request)).singleElement().isInstanceOf(Operation.Completed.class);
        assertThat(view("n1").ring().tokensOf(JOINER)).isNotEmpty().isNotEqualTo(first);
    }

    @Test
    void aFailedBootstrapStreamsARangeAgainIfItsReplicasHaveChanged() {
        ring.streams.failing().add(new NodeId("n4"));
        ring.bootstrap("n6", 60);
        ring.bootstrap("n6", 60);
        ring.start("n7");
        ring.join("n7", 80);
        ring.bootstrap("n6", 60);

        assertThat(ring.streams.asked())
                .extracting(stream -> stream.transfers().size())
                .containsExactly(3, 1, 3);
    }

    @Test
    void aFailedMoveIsUndoneAndCanBeRepeated() {
        var move = new Move(new NodeId("n2"), new Token.LongToken(350));
        ring.streams.failing().addAll(view("n1").ring().nodes());
        assertThat(ring.operate("n2", move)).singleElement().isInstanceOf(Operation.Failed.class);
        assertThat(view("n1").moving()).isEmpty();
        ring.streams.failing().clear();

        assertThat(ring.operate("n2", move)).singleElement().isInstanceOf(Operation.Completed.class);
    }
}
