package io.ringsim.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener.Discard;
import io.ringsim.client.WriteOutcome;
import io.ringsim.client.WriteType;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.SmallRing;
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.Proposal;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.schema.Definitions;
import io.ringsim.schema.Schema;
import io.ringsim.spi.LocalStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that stored and delayed writes respect drops and truncations. Members n1 to n3 replicate all data. */
class IncarnationsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final TableId ORDERS = SmallRing.TABLE.id();
    private static final TableId ITEMS = new TableId("shop", "items");
    private static final Key KEY = Key.of(Partitioner.MURMUR3, Bytes.utf8("key"));
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N3 = new NodeId("n3");

    private final SmallRing ring = new SmallRing(1, 3);

    @BeforeEach
    void start() {
        ring.members(3);
        create();
    }

    @AfterEach
    void stop() {
        ring.close();
    }

    private Schema schema() {
        return ring.state("n1").schema();
    }

    private TableId current(TableId name) {
        return schema().table(name).orElseThrow().metadata().id();
    }

    private void create() {
        ring.change("n1", schema(), schema().withDefinition(Definitions.table("shop", "items", "")));
    }

    private void drop() {
        ring.change("n1", schema(), schema().drop(Definitions.table("shop", "items", "")));
    }

    private void truncate(TableId table) {
        assertThat(ring.ask("n1", WriteOutcome.class, replyTo -> new ClientCommand.Truncate(table, replyTo)))
                .singleElement()
                .isInstanceOf(WriteOutcome.Written.class);
    }

    private static Mutation write(TableId... tables) {
        var row = Partition.of(KEY, Row.of(Bytes.utf8("row"), Cell.live(Bytes.utf8("c"), 1, Bytes.utf8("v"))));
        return new Mutation(
                KEY,
                Stream.of(tables).map(table -> new Mutation.Update(table, row)).toList());
    }

    private int rows(String node, TableId name) {
        return ring.disk(node).read(PartitionQuery.all(current(name), KEY)).rowCount();
    }

    private void send(NodeId from, NodeId to, StorageMessage message) {
        ring.network.send(from, to, StorageMessage.CHANNEL, message);
        ring.runFor(Duration.ofMillis(1));
    }

    private void writeWhileN3IsDown(Mutation... writes) {
        ring.crash("n3");
        for (var write : writes) {
            ring.write("n1", write, ConsistencyLevel.QUORUM);
        }
    }

    /** Truncates a table in such a way that n3 does not learn of it. */
    private void truncateWithoutN3(TableId table) {
        ring.network.partition(List.of(N3));
        ring.change("n1", schema(), schema().truncate(table));
        ring.network.partition(List.of());
        assertThat(ring.state("n3").schema().isBehind(current(table))).isTrue();
    }

    @Test
    void hintsSkipATruncatedTableAndStillReachTheOthers() {
        writeWhileN3IsDown(write(ITEMS), write(ITEMS, ORDERS));
        ring.start("n3");
        truncate(ITEMS);
        ring.runFor(MINUTE);

        assertThat(rows("n3", ITEMS)).isZero();
        assertThat(rows("n3", ORDERS)).isOne();
        assertThat(ring.discarded).containsExactly(Discard.OBSOLETE);
    }

    @Test
    void aTransferredHintDoesNotReachARecreatedTable() {
        var old = current(ITEMS);
        drop();
        create();
        send(N1, N3, new StorageMessage.Hint(1, N3, write(old), 0));
        send(N1, N3, new StorageMessage.Hint(2, N3, write(ORDERS), 0));
        ring.runFor(MINUTE);

        assertThat(rows("n3", ITEMS)).isZero();
        assertThat(rows("n3", ORDERS)).isOne();
    }

    @Tag("full")
    @Test
    void aHintThatIsAlwaysRejectedBlocksNoOtherAndIsDiscarded() {
        ring.disk("n3").reject(current(ITEMS));
        writeWhileN3IsDown(write(ITEMS), write(ORDERS));
        ring.start("n3");
        ring.runFor(MINUTE);
        assertThat(rows("n3", ORDERS)).isOne();
        assertThat(ring.discarded).isEmpty();

        ring.runFor(Duration.ofHours(4));
        assertThat(ring.discarded).containsExactly(Discard.UNDELIVERABLE);
    }

    @Test
    void anUnreadableHintBlocksNoOther() {
        writeWhileN3IsDown(write(ORDERS));
        ring.crash("n1");
        var garbage = Row.of(
                Bytes.utf8("\0".repeat(Long.BYTES) + "n3"), Cell.live(Bytes.utf8("write"), 1, Bytes.utf8("garbage")));
        ring.disk("n1").put(LocalStore.HINTS, Partition.of(Key.of(Partitioner.MURMUR3, Bytes.ofLong(0)), garbage));
        ring.start("n1");
        ring.start("n3");
        ring.runFor(MINUTE);

        assertThat(rows("n3", ORDERS)).isOne();
        assertThat(ring.discarded).containsExactly(Discard.UNREADABLE);
    }

    @Test
    void aBatchlogReplaySkipsOnlyTheDroppedTable() {
        send(N1, N3, new StorageMessage.StoreBatch(1, List.of(write(current(ITEMS), ORDERS))));
        drop();
        create();
        ring.runFor(MINUTE);

        assertThat(rows("n2", ITEMS)).isZero();
        assertThat(rows("n2", ORDERS)).isOne();
    }

    @Test
    void aBatchIsReplayedAlthoughTheBatchlogWasUnreadableAtTheStart() {
        send(N1, N3, new StorageMessage.StoreBatch(1, List.of(write(ORDERS))));
        ring.crash("n3");
        ring.disk("n3").reject(LocalStore.BATCHES.id());
        ring.start("n3");
        ring.runFor(MINUTE);
        assertThat(rows("n2", ORDERS)).isZero();

        ring.disk("n3").acceptAll();
        ring.runFor(MINUTE.multipliedBy(2));

        assertThat(rows("n2", ORDERS)).isOne();
    }

    @Test
    void aBatchThatTheBatchlogRejectsFailsAtOnce() {
        List.of("n2", "n3").forEach(node -> ring.disk(node).reject(LocalStore.BATCHES.id()));
        var writes = List.of(write(ITEMS), write(ORDERS));

        assertThat(ring.ask(
                        "n1",
                        WriteOutcome.class,
                        replyTo -> new ClientCommand.WriteBatch(writes, true, ConsistencyLevel.ONE, replyTo)))
                .singleElement()
                .isInstanceOfSatisfying(
                        WriteOutcome.WriteFailed.class,
                        failed -> assertThat(failed.type()).isEqualTo(WriteType.BATCH_LOG));
    }

    @Test
    void aProposalFromBeforeATruncationIsNeverCompleted() {
        var proposal = new Proposal<>(new Ballot(1, N1, 1), Optional.of(write(ORDERS)));
        send(N1, N3, new StorageMessage.Propose(1, ORDERS, KEY, proposal));
        send(N1, new NodeId("n2"), new StorageMessage.Propose(1, ORDERS, KEY, proposal));
        truncate(ORDERS);

        assertThat(ring.read("n2", PartitionQuery.all(ORDERS, KEY), ConsistencyLevel.SERIAL))
                .singleElement()
                .isInstanceOfSatisfying(
                        ReadOutcome.Found.class,
                        found -> assertThat(found.partition().isEmpty()).isTrue());
    }

    @Test
    void aDelayedWriteDoesNotReachATruncatedTable() {
        truncate(ORDERS);
        send(N1, N3, new StorageMessage.Mutate(1, write(ORDERS)));
        send(N1, N3, new StorageMessage.CounterMutation(2, write(ORDERS), ConsistencyLevel.ONE, List.of()));

        assertThat(rows("n3", ORDERS)).isZero();
    }

    @Test
    void aReplicaThatIsBehindCatchesUpBeforeItServes() {
        truncateWithoutN3(ITEMS);

        assertThat(ring.write("n1", write(ITEMS), ConsistencyLevel.ALL))
                .singleElement()
                .isInstanceOf(WriteOutcome.Written.class);
        assertThat(rows("n3", ITEMS)).isOne();
    }

    @Test
    void aCoordinatorThatIsBehindWritesToTheCurrentIncarnation() {
        truncateWithoutN3(ITEMS);

        assertThat(ring.write("n3", write(ITEMS), ConsistencyLevel.QUORUM))
                .singleElement()
                .isInstanceOf(WriteOutcome.Written.class);
        assertThat(List.of("n1", "n2", "n3")).allMatch(node -> rows(node, ITEMS) == 1);
    }

    @Test
    void aRequestForADroppedTableIsNotBoundToItsSuccessor() {
        var old = current(ITEMS);
        drop();
        create();

        assertThat(ring.write("n1", write(old), ConsistencyLevel.ONE))
                .containsExactly(new NotCoordinated("unconfigured table items"));
    }
}
