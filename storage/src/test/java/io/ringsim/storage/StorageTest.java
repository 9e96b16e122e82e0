package io.ringsim.storage;

import static io.ringsim.storage.StoreWorld.TABLE;
import static io.ringsim.storage.StoreWorld.key;
import static io.ringsim.storage.StoreWorld.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.metadata.Founding;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.schema.Schema;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.SimulatedDiskSettings;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.SyncMode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StorageTest {
    private static final EngineSettings PERIODIC = EngineSettings.simulated();
    private static final EngineSettings BATCH = PERIODIC.withSync(SyncMode.batch());
    private static final int ROWS = 20;

    private final StoreWorld world = new StoreWorld();
    private final SimulatedDisk disk = SimulatedDisk.empty();

    @AfterEach
    void stopSimulation() {
        world.close();
    }

    @Test
    void writesAreReadFromMemtablesAndSSTables() {
        var store = world.rows(disk, PERIODIC);
        world.apply(store, 0, ROWS);
        assertThat(world.count(store, 0, ROWS)).isEqualTo(ROWS);
        assertThat(world.engine().table(TABLE).sstableCount()).isZero();

        assertThat(world.ask(store, Maintenance.Flush::new)).isInstanceOf(Maintenance.Done.class);

        assertThat(world.engine().table(TABLE).sstableCount()).isEqualTo(1);
        assertThat(world.count(store, 0, ROWS)).isEqualTo(ROWS);
        assertThat(world.has(store, ROWS)).isFalse();
        assertThat(world.ask(store, LocalStore.GetLoad::new))
                .isEqualTo(new LocalStore.Load(world.engine().totalBytes()));
    }

    @Test
    void aSystemTableThatWasNeverCreatedIsEmptyButAnotherTableIsUnknown() {
        var store = world.rows(disk, PERIODIC);
        var hints = RangeQuery.all(LocalStore.HINTS.id(), Partitioner.MURMUR3, ROWS);
        var other = RangeQuery.all(new TableId("shop", "other"), Partitioner.MURMUR3, ROWS);

        assertThat(world.ask(store, replyTo -> new LocalStore.ReadRange(hints, replyTo)))
                .isEqualTo(LocalStore.Page.EMPTY);
        assertThat(world.ask(store, replyTo -> new LocalStore.ReadRange(other, replyTo)))
                .isInstanceOf(LocalStore.Refused.class);
    }

    @Test
    void compactionLeavesOneSSTableWithAllRows() {
        var store = world.rows(disk, PERIODIC);
        for (int i = 0; i < 3; i++) {
            world.apply(store, i * ROWS, (i + 1) * ROWS);
            world.ask(store, Maintenance.Flush::new);
        }
        assertThat(world.engine().table(TABLE).sstableCount()).isEqualTo(3);

        assertThat(world.ask(store, Maintenance.Compact::new)).isInstanceOf(Maintenance.Done.class);

        assertThat(world.engine().table(TABLE).sstableCount()).isEqualTo(1);
        assertThat(world.count(store, 0, 3 * ROWS)).isEqualTo(3 * ROWS);
    }

    @Test
    void cleanupDropsUnownedPartitions() {
        var store = world.rows(disk, PERIODIC);
        world.apply(store, 0, ROWS);
        var owned = List.of(new TokenRange(key(3).token(), key(4).token()));

        var cleaned = world.ask(
                store, replyTo -> new Maintenance.Cleanup(List.of(new KeyspaceRanges("shop", owned)), replyTo));

        assertThat(cleaned)
                .isInstanceOfSatisfying(
                        Maintenance.Done.class, done -> assertThat(done.bytes()).isPositive());
        for (int i = 0; i < ROWS; i++) {
            assertThat(world.has(store, i))
                    .as("row " + i)
                    .isEqualTo(owned.get(0).contains(key(i).token()));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void writesAcknowledgedInBatchModeSurviveAPowerLoss(long seed) {
        var store = world.rows(disk, BATCH);
        world.apply(store, 0, ROWS);

        var after = disk.crash(Randomness.of(seed));
        world.stop(store);

        assertThat(world.count(world.rows(after, BATCH), 0, ROWS)).isEqualTo(ROWS);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void writesOlderThanTheSyncPeriodSurviveAPowerLoss(long seed) {
        var store = world.rows(disk, PERIODIC);
        world.apply(store, 0, ROWS);
        world.simulation().runFor(Duration.ofSeconds(11));
        world.apply(store, ROWS, 2 * ROWS);

        var after = disk.crash(Randomness.of(seed));
        world.stop(store);

        assertThat(world.count(world.rows(after, PERIODIC), 0, ROWS)).isEqualTo(ROWS);
    }

    @Test
    void acknowledgedWritesSurviveAProcessCrash() {
        var store = world.rows(disk, PERIODIC);
        world.apply(store, 0, ROWS);

        var after = disk.restart();
        world.stop(store);

        assertThat(world.count(world.rows(after, PERIODIC), 0, ROWS)).isEqualTo(ROWS);
    }

    @Test
    void aCleanlyStoppedStoreRestartsOnTheSameDisk() {
        var record = NodeRecord.NEW.startedAt(Instant.EPOCH).with(NodeRecord.Stage.COMPLETED);
        var store = world.rows(disk, PERIODIC);
        world.apply(store, 0, ROWS);
        store.tell(new LocalStore.SaveRecord(record));
        world.simulation().runFor(Duration.ofSeconds(1));

        world.stop(store);
        var again = world.rows(disk, PERIODIC);

        assertThat(world.ask(again, LocalStore.LoadRecord::new)).isEqualTo(record);
        assertThat(world.count(again, 0, ROWS)).isEqualTo(ROWS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSelectionHasThePaxosStateOnlyIfItAsksForIt(boolean hasPaxosState) {
        var store = world.rows(disk, PERIODIC);
        var state =
                Partition.of(key(1), Row.of(Bytes.utf8("other.locks"), Cell.live(Bytes.utf8("n1"), 1, Bytes.EMPTY)));
        world.ask(store, to -> new LocalStore.DefineTables(List.of(), List.of(LocalStore.PAXOS), to));
        world.ask(store, to -> new LocalStore.Apply(Mutation.of(LocalStore.PAXOS.id(), state), to));
        var minimum = Partitioner.MURMUR3.minimum();
        var ranges = List.of(new KeyspaceRanges("shop", List.of(new TokenRange(minimum, minimum))));

        var selected = world.ask(
                store,
                to -> new StreamStore.Select(
                        "s",
                        ranges,
                        Optional.empty(),
                        hasPaxosState ? Optional.empty() : Optional.of(new NodeId("n2")),
                        List.of(),
                        /* keepsLevels= */ false,
                        to));

        assertThat(((StreamStore.Selected) selected).files()).hasSize(hasPaxosState ? 1 : 0);
    }

    @Test
    void aNodeThatHasNotJoinedAcceptsWritesButRejectsReadsAndStreams() {
        var joining = NodeRecord.NEW.startedAt(Instant.EPOCH).with(NodeRecord.Stage.IN_PROGRESS);
        var ranges = List.of(new KeyspaceRanges("shop", List.of(new TokenRange(key(3).token(), key(4).token()))));
        var store = world.rows(disk, PERIODIC);
        store.tell(new LocalStore.SaveRecord(joining));
        world.apply(store, 0, ROWS);

        assertThat(world.ask(store, replyTo -> new LocalStore.Read(PartitionQuery.all(TABLE, key(1)), replyTo)))
                .isInstanceOf(LocalStore.Refused.class);
        assertThat(world.ask(
                        store,
                        replyTo -> new StreamStore.Select(
                                "s",
                                ranges,
                                Optional.empty(),
                                Optional.empty(),
                                List.of(),
                                /* keepsLevels= */ false,
                                replyTo)))
                .isEqualTo(new StreamStore.IoFailed(
                        FailureCause.NOT_A_REPLICA,
                        "the node has not joined the ring yet, and does not have its data"));

        store.tell(new LocalStore.SaveRecord(joining.with(NodeRecord.Stage.COMPLETED)));
        assertThat(world.count(store, 0, ROWS)).isEqualTo(ROWS);
    }

    @Test
    void theNodeRecordIsRetriedUntilTheDiskHasSpace() {
        var record = NodeRecord.NEW.startedAt(Instant.EPOCH).with(NodeRecord.Stage.COMPLETED);
        var store = world.rows(disk, PERIODIC);
        world.apply(store, 0, 1);
        disk.faults().noSpaceFrom(0);
        store.tell(new LocalStore.SaveRecord(record));
        world.simulation().runFor(Duration.ofSeconds(15));
        disk.faults().clearNoSpace();
        world.simulation().runFor(Duration.ofSeconds(15));

        var after = disk.crash(Randomness.of(1));
        world.stop(store);

        assertThat(world.ask(world.rows(after, PERIODIC), LocalStore.LoadRecord::new))
                .isEqualTo(record);
    }

    private static Schema truncatedSchema() {
        var keyspace = new Keyspace("shop", ReplicationStrategy.of("LocalStrategy", new TreeMap<>()));
        return Schema.configured("", List.of(keyspace), List.of(TableMetadata.standard(TABLE)))
                .truncate(TABLE);
    }

    @Test
    void aCrashInTheMiddleOfATruncationLeavesNoOldRowsOrFiles() throws IOException {
        var store = world.rows(disk, BATCH);
        world.apply(store, 0, ROWS);
        world.ask(store, Maintenance.Flush::new);
        world.apply(store, ROWS, 2 * ROWS);
        var record = recordWith(truncatedSchema());
        world.ask(store, replyTo -> new Maintenance.SaveRecordAndReply(record, replyTo));

        var after = disk.restart();
        world.stop(store);
        var again = world.rows(after, BATCH);

        assertThat(world.ask(again, replyTo -> new LocalStore.Apply(write(1), replyTo)))
                .isEqualTo(new LocalStore.Refused(
                        new Rejection.ObsoleteTable(write(1).updates().get(0).table())));
        assertThat(world.engine().totalBytes()).isZero();
        assertThat(after.list("data/shop")).containsExactly("orders@0.1/");
    }

    @Test
    void theCommitLogIsReplayedIntoTheIncarnationThatWasWritten() throws IOException {
        var schema = truncatedSchema();
        var table = schema.metadata().get(0).id();
        var store = world.rows(disk, BATCH);
        world.apply(store, 0, ROWS);
        store.tell(new LocalStore.SaveRecord(recordWith(schema)));
        world.ask(store, replyTo -> new LocalStore.DefineTables(List.of(TABLE), schema.metadata(), replyTo));
        var row = write(ROWS).updates().get(0).partition();
        world.ask(store, replyTo -> new LocalStore.Apply(Mutation.of(table, row), replyTo));
        assertThat(disk.list("data/shop")).containsExactly("orders@0.1/");

        var after = disk.restart();
        world.stop(store);
        var all = RangeQuery.all(table, Partitioner.MURMUR3, 2 * ROWS);

        assertThat(world.ask(world.rows(after, BATCH), replyTo -> new LocalStore.ReadRange(all, replyTo)))
                .isInstanceOfSatisfying(
                        LocalStore.Page.class,
                        page -> assertThat(page.page().partitions())
                                .extracting(Partition::key)
                                .containsExactly(row.key()));
    }

    @Test
    void requestsAreStashedWhileTheStoreOpens() {
        var slow = SimulatedDisk.empty(new SimulatedDiskSettings(1L << 40, 1_000, 1_000, 1_000_000, 1_000_000_000));
        var answers = new ArrayList<Object>();
        var listener = world.listener(answers);
        var store = world.rows(slow, BATCH);
        var began = world.simulation().now();

        store.tell(new LocalStore.LoadRecord(listener));
        store.tell(new LocalStore.Apply(write(1), listener));
        store.tell(new LocalStore.GetLoad(listener));
        store.tell(new Maintenance.GetOpenResources(listener));
        world.simulation().runUntil(() -> answers.size() == 4, Duration.ofHours(1));

        assertThat(world.simulation().now().minus(began)).isGreaterThan(Duration.ofSeconds(1));
        assertThat(answers)
                .hasSize(4)
                .contains(NodeRecord.NEW, new LocalStore.Applied(), new Maintenance.OpenResources(0, 0, 0));
        assertThat(world.has(store, 1)).isTrue();
    }

    @Test
    void aStoreThatCannotOpenStopsWithTheReason() {
        world.apply(world.rows(disk, PERIODIC), 0, 1);

        world.rows(disk, PERIODIC);
        world.simulation().runFor(Duration.ofSeconds(1));

        assertThat(world.failures())
                .singleElement()
                .isInstanceOfSatisfying(
                        StoreNotOpenedException.class,
                        failed -> assertThat(failed).hasStackTraceContaining("is already locked by this process"));
    }

    @Test
    void aStoreStoppedWhileOpeningReleasesTheDiskLock() {
        world.stop(world.rows(disk, PERIODIC));
        world.simulation().runFor(Duration.ofSeconds(1));

        world.apply(world.rows(disk, PERIODIC), 0, ROWS);

        assertThat(world.failures()).isEmpty();
    }

    /** The test would hang if the stopped store kept scheduling work. */
    @Test
    @Timeout(60)
    void aStoreThatIsStoppedDoesNothingMore() {
        var store = world.rows(disk, PERIODIC);
        world.apply(store, 0, ROWS);

        world.stop(store);

        world.simulation().run();
    }

    @Test
    void aStoreThatIsStoppedReceivesNothingMore() throws IOException {
        var store = world.rows(disk, PERIODIC);
        var id = new ReceiveId(new ReceiveId.Session("plan", new NodeId("n2"), 0), TABLE);
        store.tell(new StreamStore.Begin(id, 0));
        var receiving = (StreamStore.Receiving) world.ask(store, replyTo -> new StreamStore.Receive(id, replyTo));
        var file = receiving.content().file(0, 0);

        world.stop(store);

        assertThatThrownBy(() -> file.append(ByteBuffer.allocate(1))).hasMessageContaining("the receiver is closed");
        assertThatThrownBy(() -> receiving.content().file(1, 0)).hasMessageContaining("no incoming stream is open");
    }

    @Test
    void aFlushFailsOnAFullDiskWithoutDataLoss() {
        var store = world.rows(disk, PERIODIC);
        world.apply(store, 0, ROWS);
        disk.faults().noSpaceFrom(0);
        assertThat(world.ask(store, Maintenance.Flush::new)).isInstanceOf(Maintenance.Failed.class);
        assertThat(world.count(store, 0, ROWS)).isEqualTo(ROWS);

        disk.faults().clearNoSpace();

        assertThat(world.ask(store, Maintenance.Flush::new)).isInstanceOf(Maintenance.Done.class);
        assertThat(world.count(store, 0, ROWS)).isEqualTo(ROWS);
    }

    private static NodeRecord recordWith(Schema schema) {
        var founder = new Founding.Founder(new NodeId("n1"), new Location("dc1", "r1"), "n1");
        return NodeRecord.NEW.with(SavedMetadata.ofFounder(new Founding("ring", List.of(founder)), schema, List.of()));
    }
}
