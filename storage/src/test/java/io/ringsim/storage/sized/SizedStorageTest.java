package io.ringsim.storage.sized;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.NodeRecord.Stage;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.FileIdentity;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.StreamableFile;
import io.ringsim.storage.WriteTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SizedStorageTest {
    private static final TableId TABLE = new TableId("shop", "orders");
    private static final NodeId PEER = new NodeId("n2");
    private static final ReceiveId RECEIVING = new ReceiveId(new ReceiveId.Session("plan", PEER, 0), TABLE);
    private static final ReceiveId OTHER_COPY =
            new ReceiveId(new ReceiveId.Session("plan", new NodeId("n3"), 0), TABLE);
    private static final Coverage ALL = Coverage.of(List.of(range(0, 1000)));
    private static final int MIB = 1 << 20;

    private final Simulation simulation = Simulation.seeded(1);
    private final ActorSystem<Consumer<ActorContext<?>>> system =
            simulation.start("store", Behaviors.receive((context, task) -> {
                task.accept(context);
                return Behaviors.same();
            }));
    private SizedDisk disk = SizedTables.disk(SizedTables.evenly(TABLE, 9 * MIB, 3, ALL), Compaction.SIZE_TIERED);
    private final List<Object> answers = new ArrayList<>();

    @AfterEach
    void stopSimulation() {
        simulation.close();
    }

    private ActorRef<LocalStore.Command> start(StorageSettings settings) {
        return spawn(SizedStorage.create(disk, settings));
    }

    private ActorRef<LocalStore.Command> start() {
        return start(StorageSettings.defaults());
    }

    private <T> ActorRef<T> spawn(akka.actor.typed.Behavior<T> behavior) {
        var spawned = new ArrayList<ActorRef<T>>();
        system.tell(context -> spawned.add(context.spawnAnonymous(behavior)));
        simulation.run();
        return spawned.get(0);
    }

    /** Sends the command to the store, runs until idle, and returns all replies so far. */
    private List<Object> tell(ActorRef<LocalStore.Command> store, Function<ActorRef<Object>, LocalStore.Command> what) {
        ActorRef<Object> listener = spawn(Behaviors.receive((context, answer) -> {
            answers.add(answer);
            return Behaviors.same();
        }));
        store.tell(what.apply(listener));
        simulation.run();
        return answers;
    }

    private static TokenRange range(long left, long right) {
        return new TokenRange(new LongToken(left), new LongToken(right));
    }

    private static StreamStore.Select select(ActorRef<Object> replyTo) {
        return new StreamStore.Select(
                "s",
                List.of(new KeyspaceRanges("shop", List.of(range(0, 500)))),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                /* keepsLevels= */ false,
                replyTo);
    }

    private static StreamStore.Write write(int sequence, int length, ActorRef<Object> replyTo) {
        return new StreamStore.Write(RECEIVING, sequence, 0, length, Bytes.EMPTY, false, false, replyTo);
    }

    @Test
    void selectedSSTablesAreReferencedUntilReleased() {
        var store = start();

        var chosen =
                (StreamStore.Selected) tell(store, SizedStorageTest::select).get(0);
        tell(store, Maintenance.GetOpenResources::new);
        store.tell(new StreamStore.Release("s", TABLE, "nb-1-big-Data.db"));
        store.tell(new StreamStore.Release("s", TABLE, "nb-1-big-Data.db"));
        tell(store, Maintenance.GetOpenResources::new);
        store.tell(new StreamStore.ReleaseAll("s"));
        tell(store, Maintenance.GetOpenResources::new);

        assertThat(chosen.files()).hasSize(3);
        assertThat(answers)
                .containsSubsequence(
                        new Maintenance.OpenResources(3, 0, 0),
                        new Maintenance.OpenResources(2, 0, 0),
                        new Maintenance.OpenResources(0, 0, 0));
    }

    private List<StreamableFile> selectBundles(ActorRef<LocalStore.Command> store) {
        disk.ring().bundles().enable();
        return ((StreamStore.Selected) tell(store, SizedStorageTest::select).getFirst()).files();
    }

    @Test
    void aBundleHoldsItsSSTablesUntilItIsReleased() {
        disk = SizedTables.disk(SizedTables.evenly(TABLE, 500 * MIB, 500, ALL), Compaction.SIZE_TIERED);
        var store = start();

        var files = selectBundles(store);
        store.tell(new StreamStore.Release("s", TABLE, files.getFirst().sstable()));
        tell(store, Maintenance.GetOpenResources::new);

        assertThat(files).hasSizeLessThan(100).noneMatch(StreamableFile::isEntire);
        assertThat(files.getFirst().sstable()).isEqualTo("nb-1-big-Data.db and 9 more");
        assertThat(files.getLast().sstableCount()).isOne();
        assertThat(answers).contains(new Maintenance.OpenResources(490, 0, 0));
    }

    @Test
    void eachPartOfABundleCostsAnFsyncAndBecomesAnSSTable() {
        disk = SizedTables.disk(SizedTables.evenly(TABLE, 500 * MIB, 500, ALL), Compaction.SIZE_TIERED);
        var store = start();
        var bundle = selectBundles(store).getFirst();
        store.tell(new StreamStore.Begin(RECEIVING, 0));
        long start = simulation.clock().nanos();

        tell(store, replyTo -> new StreamStore.Seal(RECEIVING, 0, bundle, replyTo));
        long sealNanos = simulation.clock().nanos() - start;
        tell(store, replyTo -> new StreamStore.Commit(RECEIVING, List.of(), bundle.identity(), replyTo));

        assertThat(sealNanos)
                .isEqualTo(10 * StorageSettings.defaults().syncTime().toNanos());
        assertThat(answers).contains(new StreamStore.Committed(RECEIVING, 10));
    }

    @Test
    void receivedFilesBecomeVisibleAtomically() {
        var store = start();
        store.tell(new StreamStore.Begin(RECEIVING, 0));
        for (int i = 0; i < 2; i++) {
            int sequence = i;
            tell(store, replyTo -> write(sequence, MIB, replyTo));
            tell(
                    store,
                    replyTo -> new StreamStore.Seal(RECEIVING, sequence, fileOf(newData(ALL, sequence, 3)), replyTo));
        }
        assertThat(disk.store().bytes()).isEqualTo(9 * MIB);
        assertThat(disk.incomingFileCount()).isEqualTo(2);

        tell(store, replyTo -> new StreamStore.Commit(RECEIVING, List.of(), FileIdentity.ZERO, replyTo));

        assertThat(answers.get(answers.size() - 1)).isEqualTo(new StreamStore.Committed(RECEIVING, 2));
        assertThat(disk.store().bytes()).isEqualTo(15 * MIB);
        assertThat(disk.store().table(TABLE).sstables().stream().map(SizedSSTable::name))
                .doesNotHaveDuplicates()
                .hasSize(1);
        assertThat(disk.usedBytes()).isEqualTo(15 * MIB);
    }

    @Test
    void anAbortedSessionLeavesNoFilesAndRejectsWrites() {
        var store = start();
        store.tell(new StreamStore.Begin(RECEIVING, 0));
        tell(store, replyTo -> write(0, MIB, replyTo));

        store.tell(new StreamStore.Abort(new ReceiveId.Session("plan", PEER, 0), false, List.of()));
        tell(store, replyTo -> write(0, MIB, replyTo));

        assertThat(answers.get(1)).isInstanceOf(StreamStore.IoFailed.class);
        assertThat(disk.usedBytes()).isEqualTo(9 * MIB);
        assertThat(disk.incomingFileCount()).isZero();
    }

    @Test
    void aRestartKeepsTablesAndTheRecordButNoPartialFiles() {
        var store = start();
        var record = NodeRecord.NEW.startedAt(Instant.EPOCH).with(Stage.COMPLETED);
        store.tell(new LocalStore.SaveRecord(record));
        store.tell(new StreamStore.Begin(RECEIVING, 0));
        tell(store, replyTo -> write(0, MIB, replyTo));
        assertThat(disk.usedBytes()).isEqualTo(10 * MIB);

        var restarted = start();
        tell(restarted, LocalStore.LoadRecord::new);
        tell(restarted, LocalStore.GetLoad::new);

        assertThat(disk.usedBytes()).isEqualTo(9 * MIB);
        assertThat(answers).contains(record, new LocalStore.Load(9 * MIB));
    }

    @Test
    void theDiskServesRequestsSequentially() {
        var store = start(StorageSettings.defaults().withSpeed(0, MIB));
        store.tell(new StreamStore.Begin(RECEIVING, 0));
        var began = simulation.now();

        for (int i = 0; i < 3; i++) {
            ActorRef<Object> nobody = system.ignoreRef();
            store.tell(write(i, MIB, nobody));
        }
        tell(store, replyTo -> write(3, MIB, replyTo));

        assertThat(simulation.now().minus(began)).isEqualTo(Duration.ofSeconds(4));
    }

    @Test
    void aFullDiskRejectsWritesThatDoNotFit() {
        var store = start(StorageSettings.defaults().withCapacity(10 * MIB));
        store.tell(new StreamStore.Begin(RECEIVING, 0));

        tell(store, replyTo -> write(0, MIB, replyTo));
        tell(store, replyTo -> write(1, 1, replyTo));
        store.tell(new StreamStore.Discard(RECEIVING, 0));
        tell(store, replyTo -> write(1, 1, replyTo));

        assertThat(answers)
                .containsExactly(
                        new StreamStore.ChunkWritten(),
                        new StreamStore.IoFailed(FailureCause.NO_SPACE, "No space left on device"),
                        new StreamStore.ChunkWritten());
    }

    @Test
    void aReadIsCorruptedOnlyAsOftenAsInjected() {
        var store = start();
        tell(store, SizedStorageTest::select);
        disk.faults().corruptNextReads(1);
        answers.clear();

        for (var sstable : List.of("nb-1-big-Data.db", "nb-1-big-Data.db")) {
            tell(store, replyTo -> new StreamStore.Read("s", TABLE, sstable, 0, MIB, false, replyTo));
        }
        tell(store, replyTo -> new StreamStore.Read("s", TABLE, "nb-9-big-Data.db", 0, MIB, false, replyTo));

        assertThat(answers.subList(0, 2))
                .containsExactly(
                        new StreamStore.ChunkRead(true, Bytes.EMPTY), new StreamStore.ChunkRead(false, Bytes.EMPTY));
        assertThat(answers.get(2)).isInstanceOf(StreamStore.IoFailed.class);
    }

    @Test
    void cleanupKeepsOwnedDataAndSSTablesBeingStreamed() {
        var store = start();
        tell(store, SizedStorageTest::select);
        var owned = List.of(new KeyspaceRanges("shop", List.of(range(250, 1000))));

        tell(store, replyTo -> new Maintenance.Cleanup(owned, replyTo));

        assertThat(answers).contains(new Maintenance.Done(9 * MIB / 4));
        assertThat(disk.store().bytes()).isEqualTo(9 * MIB * 3 / 4);
        assertThat(disk.usedBytes()).isEqualTo(9 * MIB * 3 / 4 + 9 * MIB);
        tell(store, replyTo -> new StreamStore.Read("s", TABLE, "nb-1-big-Data.db", 0, MIB, false, replyTo));
        assertThat(answers).contains(new StreamStore.ChunkRead(false, Bytes.EMPTY));
        store.tell(new StreamStore.ReleaseAll("s"));
        simulation.run();
        assertThat(disk.usedBytes()).isEqualTo(disk.store().bytes());
    }

    @Test
    void cleanupLeavesOtherKeyspacesAndDropsAllOfANodeThatOwnsNothing() {
        var store = start();

        tell(store, replyTo -> new Maintenance.Cleanup(List.of(new KeyspaceRanges("other", List.of())), replyTo));
        assertThat(disk.store().bytes()).isEqualTo(9 * MIB);
        tell(store, replyTo -> new Maintenance.Cleanup(List.of(new KeyspaceRanges("shop", List.of())), replyTo));

        assertThat(disk.usedBytes()).isZero();
    }

    /** Commits one streamed SSTable of the given MiB for each of the ranges (0, 100], (100, 200] and so on. */
    private void receive(ActorRef<LocalStore.Command> store, int... mebibytes) {
        store.tell(new StreamStore.Begin(RECEIVING, 0));
        for (int i = 0; i < mebibytes.length; i++) {
            var coverage = Coverage.of(List.of(range(100L * i, 100L * i + 100)));
            store.tell(
                    new StreamStore.Seal(RECEIVING, i, fileOf(newData(coverage, i, mebibytes[i])), system.ignoreRef()));
        }
        store.tell(new StreamStore.Commit(RECEIVING, List.of(), FileIdentity.ZERO, system.ignoreRef()));
    }

    private static StreamableFile fileOf(SizedData data) {
        return new StreamableFile(
                TABLE, "sent", data.coverage(), data.bytes(), data.bytes(), 1, data, FileIdentity.ZERO);
    }

    private List<Long> fileSizes() {
        return disk.store().table(TABLE).sstables().stream()
                .map(file -> file.bytes() / MIB)
                .toList();
    }

    @Test
    void aBucketOfFourIsMergedWithTemporarySpaceAndEachRangeKeepsItsBytes() {
        receive(start(), 100, 110, 120, 130, 500);
        simulation.run();

        assertThat(fileSizes()).containsExactly(3L, 3L, 3L, 500L, 460L);
        assertThat(disk.peakSince(0)).isEqualTo(new DiskUsage(969L * MIB, 0, 460L * MIB));
        assertThat(disk.usedBytes()).isEqualTo(969L * MIB);
        assertThat(disk.store().table(TABLE).bytesIn(Coverage.of(List.of(range(0, 100)))))
                .isCloseTo(100L * MIB + 9 * MIB / 10, within(3L));
        assertThat(simulation.now()).isBetween(Duration.ofSeconds(7), Duration.ofMillis(7_300));
    }

    /** Commits SSTables of the given MiB from a peer, which all span the range (0, 100]. */
    private void receiveCopy(ActorRef<LocalStore.Command> store, ReceiveId id, int... mebibytes) {
        store.tell(new StreamStore.Begin(id, 0));
        for (int i = 0; i < mebibytes.length; i++) {
            var coverage = Coverage.of(List.of(range(0, 100)));
            store.tell(new StreamStore.Seal(id, i, fileOf(newData(coverage, i, mebibytes[i])), system.ignoreRef()));
        }
        store.tell(new StreamStore.Commit(id, List.of(), FileIdentity.ZERO, system.ignoreRef()));
    }

    @ParameterizedTest
    @EnumSource
    void compactionKeepsOneOfTwoCopiesOfARange(Compaction strategy) {
        disk = SizedTables.disk(SizedTables.evenly(TABLE, 9 * MIB, 3, ALL), strategy);
        var store = start();
        receiveCopy(store, RECEIVING, 110, 110);
        receiveCopy(store, OTHER_COPY, 110, 110);
        simulation.run();

        assertThat(disk.usedBytes()).isCloseTo((9L + 220) * MIB, within(10L));
        assertThat(disk.backlog()).isZero();
    }

    @Test
    void aDuplicateKeepsItsSpaceUntilItIsMerged() {
        var store = start();
        receiveCopy(store, RECEIVING, 110, 110, 500);
        receiveCopy(store, OTHER_COPY, 110, 110, 500);

        simulation.run();

        assertThat(fileSizes()).containsExactly(3L, 3L, 3L, 500L, 500L, 220L);
    }

    @Test
    void aSnapshotKeepsTheSSTablesThatACleanupReplacesUntilItIsCleared() {
        var store = start();
        disk.takeSnapshot("backup", List.of(TABLE), Duration.ZERO);

        tell(
                store,
                replyTo ->
                        new Maintenance.Cleanup(List.of(new KeyspaceRanges("shop", List.of(range(0, 500)))), replyTo));
        assertThat(disk.usage()).isEqualTo(new DiskUsage(9 * MIB * 3 / 2, 0, 0, 0, 0, 9 * MIB));

        tell(store, replyTo -> new Snapshots.Clear("backup", replyTo));
        assertThat(disk.usedBytes()).isEqualTo(9 * MIB / 2);
    }

    private static SizedData newData(Coverage ranges, int time, long mebibytes) {
        return SizedData.of(ranges, WriteTimes.between(time, time + 1L), mebibytes * MIB);
    }

    @Test
    void aCompactionLeavesOutItsLargestSSTablesIfSpaceIsShort() {
        receive(start(StorageSettings.defaults().withCapacity(800L * MIB)), 100, 110, 120, 130);
        simulation.run();

        assertThat(fileSizes()).containsExactly(3L, 3L, 3L, 120L, 130L, 210L);
    }

    @Test
    void aCompactionThatAFullDiskStoppedStartsAgainWhenThereIsSpace() {
        receive(start(), 100, 110, 120, 130);
        simulation.runFor(Duration.ofSeconds(2));
        disk.faults().setFull(true);
        simulation.runFor(Duration.ofMinutes(3));
        assertThat(disk.backlog()).isPositive();

        disk.faults().setFull(false);
        simulation.run();

        assertThat(disk.backlog()).isZero();
    }

    @Test
    void aCompactionWithoutSpaceStaysInTheBacklog() {
        receive(start(StorageSettings.defaults().withCapacity(600L * MIB)), 100, 110, 120, 130);
        simulation.run();

        assertThat(disk.backlog()).isEqualTo(460L * MIB);
        assertThat(disk.peakSince(0).compaction()).isZero();
    }

    @Test
    void compactedSSTablesStayOnDiskWhileTheyAreStreamed() {
        var store = start();
        receive(store, 100, 110, 120, 130);
        store.tell(select(system.ignoreRef()));
        simulation.run();

        assertThat(disk.usedBytes()).isEqualTo((469L + 460) * MIB);
        store.tell(new StreamStore.ReleaseAll("s"));
        simulation.run();
        assertThat(disk.usedBytes()).isEqualTo(469L * MIB);
    }

    @Test
    void aCleanupStopsACompactionWhichThenStartsAgain() {
        var store = start();
        receive(store, 100, 110, 120, 130, 140);
        simulation.runFor(Duration.ofSeconds(2));
        var owned = List.of(new KeyspaceRanges("shop", List.of(range(100, 1000))));

        tell(store, replyTo -> new Maintenance.Cleanup(owned, replyTo));

        assertThat(fileSizes()).containsExactly(2L, 2L, 2L, 500L);
        assertThat(disk.usedBytes()).isEqualTo(disk.store().bytes());
    }

    @Test
    void aCleanupCopiesAMergedSSTableAsAWhole() {
        var store = start();
        receive(store, 100, 110, 120, 130);
        simulation.run();
        long merged = Clock.of(system).nanos();
        var owned = List.of(new KeyspaceRanges("shop", List.of(range(100, 1000))));

        tell(store, replyTo -> new Maintenance.Cleanup(owned, replyTo));

        assertThat(disk.peakSince(merged + 1).cleanup()).isEqualTo(363L * MIB);
    }
}
