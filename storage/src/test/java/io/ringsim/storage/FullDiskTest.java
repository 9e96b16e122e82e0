package io.ringsim.storage;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.Partitioner;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.disk.Reserve;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.SimulatedDiskSettings;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.MultiDirectoryDisk;
import io.ringsim.storage.sstable.SSTableWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a store with a {@link Reserve} on a disk that has no free space. */
class FullDiskTest {
    private static final TableId OTHER = new TableId("shop", "other");
    private static final EngineSettings SETTINGS = EngineSettings.defaults()
            .withCommitLog(CommitLogSettings.simulated().withSegmentSize(8 << 20));

    private final StoreWorld world = new StoreWorld();
    private SimulatedDisk disk = SimulatedDisk.empty();
    private ActorRef<LocalStore.Command> store = world.rows(disk, SETTINGS);

    @BeforeEach
    void reserve() throws IOException {
        Reserve.fill(disk, 1 << 20);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void aFullCommitLogDirectoryEmptiesItselfIntoTheDataDirectory() throws IOException {
        var log = SimulatedDisk.empty(SimulatedDiskSettings.defaults().withCapacity(7 << 20));
        Reserve.fill(log, 1 << 20);
        var both = new MultiDirectoryDisk(List.of(SimulatedDisk.empty()), Optional.of(log));
        store = world.spawn(Storage.create(new Storage.Setup(
                both,
                () -> 0,
                Partitioner.MURMUR3,
                List.of(TableMetadata.standard(StoreWorld.TABLE)),
                SETTINGS,
                SSTableWriter.Options.DEFAULT,
                any -> "",
                engine -> {})));
        writeUntilRejected();

        world.simulation().runFor(Duration.ofSeconds(5));

        assertThat(write(StoreWorld.TABLE, 0, 10)).isEqualTo(new LocalStore.Applied());
    }

    @Test
    void writesThatWaitForAFlushAreRejectedOnceTheDiskIsFull() throws IOException {
        var data = SimulatedDisk.empty();
        var log = SimulatedDisk.empty();
        Reserve.fill(log, 1 << 20);
        store = world.spawn(Storage.create(new Storage.Setup(
                new MultiDirectoryDisk(List.of(data), Optional.of(log)),
                () -> 0,
                Partitioner.MURMUR3,
                List.of(TableMetadata.standard(StoreWorld.TABLE)),
                SETTINGS.withMemory(1 << 20),
                SSTableWriter.Options.DEFAULT,
                any -> "",
                engine -> {})));
        write(StoreWorld.TABLE, 0, 10);
        data.faults().setReadOnly(true);
        write(StoreWorld.TABLE, 1, 2 << 20);
        world.simulation()
                .events()
                .schedule(Duration.ofSeconds(2).toNanos(), () -> log.faults().noSpaceAbove(log.usedBytes()));

        assertThat(write(StoreWorld.TABLE, 2, 10)).asString().contains("no space left");
    }

    private void writeUntilRejected() {
        int rows = 0;
        while (write(StoreWorld.TABLE, rows, 100_000) instanceof LocalStore.Applied) {
            rows++;
        }
    }

    private void fill() {
        disk.faults().noSpaceAbove(disk.usedBytes());
    }

    private void restart() {
        disk = disk.restart();
        world.stop(store);
        store = world.rows(disk, SETTINGS);
    }

    private Object write(TableId table, int number, int bytes) {
        var row = Row.of(Bytes.utf8("row"), Cell.live(Bytes.utf8("value"), 1, Bytes.utf8("x".repeat(bytes))));
        return world.ask(
                store,
                replyTo ->
                        new LocalStore.Apply(Mutation.of(table, Partition.of(StoreWorld.key(number), row)), replyTo));
    }

    private Object define(List<TableId> dropped, TableId kept) {
        return world.ask(
                store, replyTo -> new LocalStore.DefineTables(dropped, List.of(TableMetadata.standard(kept)), replyTo));
    }

    private Object saveRecord() {
        return world.ask(store, replyTo -> new Maintenance.SaveRecordAndReply(NodeRecord.NEW, replyTo));
    }

    @Tag("full")
    @Test
    void aDropFreesACommitLogThatHasFilledTheDiskAndWritesResume() {
        define(List.of(), OTHER);
        write(OTHER, 0, 10);
        disk.faults().noSpaceAbove(disk.usedBytes() + (6 << 20));
        writeUntilRejected();
        assertThat(write(OTHER, 1, 10)).asString().contains("no space left");

        assertThat(saveRecord()).isInstanceOf(Maintenance.Done.class);
        assertThat(define(List.of(StoreWorld.TABLE), OTHER)).isEqualTo(new LocalStore.Applied());
        world.simulation().runFor(Duration.ofSeconds(5));

        assertThat(write(OTHER, 1, 10)).isEqualTo(new LocalStore.Applied());
    }

    @Test
    void theRecordIsSavedWhileAnotherProgramTakesAllFreedSpace() {
        for (int i = 0; i < 20; i++) {
            fill();
            assertThat(saveRecord()).isInstanceOf(Maintenance.Done.class);
        }
    }

    @Test
    void aReserveThatIsUsedUpReportsTheCauseAndIsRefilledLater() throws IOException {
        world.apply(store, 0, 1);
        disk.faults().noSpaceFrom(0);
        assertThat(saveRecord()).asString().contains("no space left");
        assertThat(disk.list(Reserve.DIRECTORY)).isEmpty();

        disk.faults().clearNoSpace();
        Reserve.fill(disk, 1 << 20);
        fill();

        assertThat(saveRecord()).isInstanceOf(Maintenance.Done.class);
    }

    @Tag("full")
    @Test
    void aStoreRestartsOnAFullDiskAndKeepsItsCommitLogUntilItCanFlush() throws IOException {
        world.apply(store, 0, 300);
        var replayed = disk.list("commitlog");
        fill();

        restart();
        assertThat(world.count(store, 0, 300)).isEqualTo(300);
        assertThat(write(StoreWorld.TABLE, 300, 10)).asString().contains("no space left");
        world.simulation().runFor(Duration.ofSeconds(5));
        restart();
        assertThat(world.count(store, 0, 300)).isEqualTo(300);
        assertThat(disk.list("commitlog")).containsAll(replayed);

        disk.faults().clearNoSpace();
        world.apply(store, 300, 301);
        world.simulation().runFor(Duration.ofSeconds(5));
        assertThat(disk.list("commitlog")).doesNotContainAnyElementsOf(replayed);
        restart();
        assertThat(world.count(store, 0, 301)).isEqualTo(301);
    }
}
