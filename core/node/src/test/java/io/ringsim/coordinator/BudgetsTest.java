package io.ringsim.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.Row;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.SmallRing;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limits in bytes of a coordinator. A simulation assumes a heap of 512 MiB, so a share is a little more than 51 MiB. */
@Tag("full")
class BudgetsTest {
    private static final Bytes LARGE = Bytes.wrap(new byte[6 << 20]);
    private static final Bytes SMALL = Bytes.utf8("small");

    private final SmallRing ring = new SmallRing(1, 3);

    @AfterEach
    void stopSimulation() {
        ring.close();
    }

    private static Key key(int number) {
        return Key.of(Partitioner.MURMUR3, Bytes.utf8("key" + number));
    }

    private static Mutation mutation(int number, Bytes value) {
        var row = Row.of(Bytes.utf8("row"), Cell.live(Bytes.utf8("value"), 1, value));
        return Mutation.of(SmallRing.TABLE.id(), Partition.of(key(number), row));
    }

    private List<WriteOutcome> loggedBatch(Bytes value) {
        var writes = List.of(mutation(1, value), mutation(2, SMALL));
        return ring.ask(
                "n1",
                WriteOutcome.class,
                replyTo -> new ClientCommand.WriteBatch(writes, true, ConsistencyLevel.ONE, replyTo));
    }

    private List<ReadOutcome> read(int number, ConsistencyLevel level) {
        return ring.read("n1", PartitionQuery.all(SmallRing.TABLE.id(), key(number)), level);
    }

    @Test
    void loggedBatchesAreRejectedUntilTheFullBatchlogIsReplayed() {
        ring.members(1);
        ring.disk("n1").stall(SmallRing.TABLE.id());
        for (int i = 0; i < 9; i++) {
            assertThat(loggedBatch(LARGE)).as("waits for the replica").isEmpty();
        }

        assertThat(loggedBatch(SMALL))
                .singleElement()
                .isInstanceOf(WriteOutcome.WriteFailed.class)
                .asString()
                .contains("Too many logged batches in progress on n1");

        ring.disk("n1").acceptAll();
        ring.runFor(Duration.ofMinutes(1));
        assertThat(loggedBatch(SMALL)).singleElement().isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void onlyLargeReadsAreRejectedWhileOthersHoldTooManyResponseBytes() {
        ring.members(3);
        ring.write("n1", mutation(1, LARGE), ConsistencyLevel.ALL);
        ring.write("n1", mutation(2, SMALL), ConsistencyLevel.ALL);
        ring.network.partition(List.of(new NodeId("n1")));
        for (int i = 0; i < 18; i++) {
            assertThat(read(1, ConsistencyLevel.ALL))
                    .as("waits for the other replicas")
                    .isEmpty();
        }

        assertThat(read(1, ConsistencyLevel.ONE))
                .containsExactly(new NotCoordinated(
                        new Rejection.Overloaded("Too many large read responses in progress on n1")));
        assertThat(read(2, ConsistencyLevel.ONE)).singleElement().isInstanceOf(ReadOutcome.Found.class);

        ring.runFor(Duration.ofMinutes(1));
        assertThat(read(1, ConsistencyLevel.ONE)).singleElement().isInstanceOf(ReadOutcome.Found.class);
    }
}
