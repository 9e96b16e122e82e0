package io.ringsim.storage;

import static io.ringsim.storage.StoreWorld.TABLE;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.ringsim.data.Bytes;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.SimulatedDiskSettings;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.sized.Compaction;
import io.ringsim.storage.sized.SizedDisk;
import io.ringsim.storage.sized.SizedStorage;
import io.ringsim.storage.sized.SizedTable;
import io.ringsim.storage.sized.SizedTables;
import io.ringsim.storage.sized.StorageSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract that every store offers to streaming. */
class StreamStoreContractTest {
    private static final int ROWS = 200;
    private static final int PIECE = 10_000;
    private static final NodeId PEER = new NodeId("n2");
    private static final ReceiveId RECEIVING = new ReceiveId(new ReceiveId.Session("plan", PEER, 0), TABLE);
    private static final TokenRange ALL = new TokenRange(Partitioner.MURMUR3.minimum(), Partitioner.MURMUR3.minimum());
    private static final TokenRange HALF = new TokenRange(Partitioner.MURMUR3.minimum(), new LongToken(0));

    enum Kind {
        SIZES,
        ROWS
    }

    private final StoreWorld world = new StoreWorld();

    @AfterEach
    void stopSimulation() {
        world.close();
    }

    private ActorRef<LocalStore.Command> source(Kind kind) {
        if (kind == Kind.SIZES) {
            var table = SizedTables.evenly(TABLE, 100_000, 2, Coverage.of(List.of(ALL)));
            return sized(SizedTables.disk(table, Compaction.SIZE_TIERED));
        }
        var store = rows(SimulatedDisk.empty());
        world.apply(store, 0, ROWS / 2);
        world.ask(store, Maintenance.Flush::new);
        world.apply(store, ROWS / 2, ROWS);
        return store;
    }

    private ActorRef<LocalStore.Command> receiver(Kind kind) {
        return kind == Kind.SIZES ? sized(emptyDisk()) : rows(SimulatedDisk.empty());
    }

    private ActorRef<LocalStore.Command> sized(SizedDisk disk) {
        return world.spawn(SizedStorage.create(disk, StorageSettings.defaults()));
    }

    private ActorRef<LocalStore.Command> rows(SimulatedDisk disk) {
        return world.rows(disk, EngineSettings.simulated());
    }

    private List<StreamableFile> select(ActorRef<LocalStore.Command> store, TokenRange range) {
        var requests = List.of(new KeyspaceRanges("shop", List.of(range)));
        var selected = world.ask(
                store,
                replyTo -> new StreamStore.Select(
                        "s",
                        requests,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        /* keepsLevels= */ false,
                        replyTo));
        return ((StreamStore.Selected) selected).files();
    }

    private static StreamStore.Commit commitOf(List<StreamableFile> selection, ActorRef<Object> replyTo) {
        return new StreamStore.Commit(RECEIVING, List.of(), FileIdentity.sum(selection), replyTo);
    }

    private Maintenance.OpenResources open(ActorRef<LocalStore.Command> store) {
        return (Maintenance.OpenResources) world.ask(store, Maintenance.GetOpenResources::new);
    }

    private long load(ActorRef<LocalStore.Command> store) {
        return ((LocalStore.Load) world.ask(store, LocalStore.GetLoad::new)).bytes();
    }

    private Object write(ActorRef<LocalStore.Command> store, int sequence, long offset, int length, Bytes content) {
        return world.ask(
                store,
                replyTo -> new StreamStore.Write(RECEIVING, sequence, offset, length, content, false, false, replyTo));
    }

    /** Copies a file chunk by chunk. */
    private void copy(
            ActorRef<LocalStore.Command> from, StreamableFile file, ActorRef<LocalStore.Command> to, int sequence) {
        for (long offset = 0; offset < file.bytes(); offset += PIECE) {
            long at = offset;
            int length = (int) Math.min(PIECE, file.bytes() - offset);
            var read = (StreamStore.ChunkRead) world.ask(
                    from,
                    replyTo -> new StreamStore.Read("s", file.table(), file.sstable(), at, length, false, replyTo));
            assertThat(read.corrupt()).isFalse();
            assertThat(write(to, sequence, at, length, read.content())).isEqualTo(new StreamStore.ChunkWritten());
        }
    }

    @ParameterizedTest
    @EnumSource
    void selectedSSTablesAreReferencedUntilReleased(Kind kind) {
        var store = source(kind);

        var files = select(store, ALL);

        assertThat(files).hasSize(2);
        assertThat(open(store)).isEqualTo(new Maintenance.OpenResources(2, 0, 0));
        store.tell(new StreamStore.Release("s", TABLE, files.get(0).sstable()));
        store.tell(new StreamStore.Release("s", TABLE, files.get(0).sstable()));
        assertThat(open(store)).isEqualTo(new Maintenance.OpenResources(1, 0, 0));
        store.tell(new StreamStore.ReleaseAll("s"));
        assertThat(open(store)).isEqualTo(new Maintenance.OpenResources(0, 0, 0));
    }

    @ParameterizedTest
    @EnumSource
    void releasedFilesAreUnreadableAndSelectedFilesSurviveCleanup(Kind kind) {
        var store = source(kind);
        var file = select(store, ALL).get(0);
        var nothing = List.of(new KeyspaceRanges("shop", List.of()));
        world.ask(store, replyTo -> new Maintenance.Cleanup(nothing, replyTo));

        var held =
                world.ask(store, replyTo -> new StreamStore.Read("s", TABLE, file.sstable(), 0, 100, false, replyTo));
        store.tell(new StreamStore.ReleaseAll("s"));
        var released =
                world.ask(store, replyTo -> new StreamStore.Read("s", TABLE, file.sstable(), 0, 100, false, replyTo));

        assertThat(held).isInstanceOf(StreamStore.ChunkRead.class);
        assertThat(released).isInstanceOf(StreamStore.IoFailed.class);
        assertThat(load(store)).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void receivedFilesBecomeVisibleAtomicallyWithTheRequestedRanges(Kind kind) {
        var source = source(kind);
        var receiver = receiver(kind);
        var files = select(source, HALF);
        receiver.tell(new StreamStore.Begin(RECEIVING, 0));
        for (int i = 0; i < files.size(); i++) {
            int sequence = i;
            var file = files.get(i);
            copy(source, file, receiver, sequence);
            assertThat(world.ask(receiver, replyTo -> new StreamStore.Seal(RECEIVING, sequence, file, replyTo)))
                    .isEqualTo(new StreamStore.Sealed(sequence));
        }
        assertThat(load(receiver)).isZero();
        assertThat(open(receiver)).isEqualTo(new Maintenance.OpenResources(0, 2, 0));

        var committed = world.ask(receiver, replyTo -> commitOf(files, replyTo));

        assertThat(committed).isEqualTo(new StreamStore.Committed(RECEIVING, 2));
        assertThat(load(receiver)).isPositive();
        assertThat(open(receiver)).isEqualTo(new Maintenance.OpenResources(0, 0, 0));
        if (kind == Kind.ROWS) {
            for (int i = 0; i < ROWS; i++) {
                assertThat(world.has(receiver, i))
                        .as("row " + i)
                        .isEqualTo(HALF.contains(StoreWorld.key(i).token()));
            }
        }
    }

    private ActorRef<LocalStore.Command> smallReceiver(Kind kind, long capacity) {
        if (kind == Kind.ROWS) {
            return rows(SimulatedDisk.empty(SimulatedDiskSettings.defaults().withCapacity(capacity)));
        }
        var settings = StorageSettings.defaults().withRejectsOversizedStreams(true);
        var disk = emptyDisk();
        disk.shareWith(() -> settings.capacity() - capacity);
        return world.spawn(SizedStorage.create(disk, settings));
    }

    /** Begins a stream, and returns its rejection if there is one. */
    private List<Object> begin(ActorRef<LocalStore.Command> store, ReceiveId id, long bytes) {
        var rejections = new ArrayList<Object>();
        store.tell(new StreamStore.Begin(id, /* bytes= */ 1, bytes, Optional.of(rejections::add), List.of()));
        world.simulation().runFor(Duration.ofMillis(100));
        return rejections;
    }

    @ParameterizedTest
    @EnumSource
    void aStreamIsRejectedWhileItDoesNotFitBesideTheOthers(Kind kind) {
        var receiver = smallReceiver(kind, 100 << 20);
        var other = new ReceiveId(new ReceiveId.Session("other", PEER, 0), TABLE);

        assertThat(begin(receiver, RECEIVING, 50 << 20)).isEmpty();
        assertThat(begin(receiver, other, 50 << 20))
                .singleElement()
                .asString()
                .contains("NO_SPACE", "50 MiB of shop.", "beside 50 MiB of other streams", "free at least");
        receiver.tell(new StreamStore.Abort(new ReceiveId.Session("other", PEER, 0), false, List.of()));
        receiver.tell(new StreamStore.Abort(new ReceiveId.Session("plan", PEER, 0), false, List.of()));

        assertThat(begin(receiver, new ReceiveId(new ReceiveId.Session("third", PEER, 0), TABLE), 50 << 20))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void theDeliveredBytesOfAStreamAreNotCountedAsIncoming(Kind kind) {
        var source = source(kind);
        var receiver = smallReceiver(kind, 100 << 20);
        var files = select(source, ALL);
        var first = files.getFirst();
        assertThat(begin(receiver, RECEIVING, first.bytes() + files.getLast().bytes()))
                .isEmpty();

        copy(source, first, receiver, 0);
        world.ask(receiver, replyTo -> new StreamStore.Seal(RECEIVING, 0, first, replyTo));
        copy(source, files.getLast(), receiver, 1);

        assertThat(begin(receiver, new ReceiveId(new ReceiveId.Session("other", PEER, 0), TABLE), 1L << 30))
                .singleElement()
                .asString()
                .doesNotContainPattern("beside .*[KM]iB of other");
    }

    @ParameterizedTest
    @EnumSource
    void aDiscardedFileCanBeReceivedAgain(Kind kind) {
        var source = source(kind);
        var receiver = receiver(kind);
        var file = select(source, ALL).get(0);
        receiver.tell(new StreamStore.Begin(RECEIVING, 0));
        copy(source, file, receiver, 0);

        receiver.tell(new StreamStore.Discard(RECEIVING, 0));
        assertThat(open(receiver)).isEqualTo(new Maintenance.OpenResources(0, 0, 0));
        copy(source, file, receiver, 0);

        assertThat(open(receiver)).isEqualTo(new Maintenance.OpenResources(0, 1, 0));
        assertThat(world.ask(receiver, replyTo -> new StreamStore.Seal(RECEIVING, 0, file, replyTo)))
                .isEqualTo(new StreamStore.Sealed(0));
    }

    @ParameterizedTest
    @EnumSource
    void anAbortedSessionLeavesNoFilesAndRejectsWrites(Kind kind) {
        var source = source(kind);
        var receiver = receiver(kind);
        var files = select(source, ALL);
        receiver.tell(new StreamStore.Begin(RECEIVING, 0));
        copy(source, files.get(0), receiver, 0);
        copy(source, files.get(1), receiver, 1);
        world.ask(receiver, replyTo -> new StreamStore.Seal(RECEIVING, 0, files.get(0), replyTo));

        receiver.tell(new StreamStore.Abort(new ReceiveId.Session("plan", PEER, 0), false, List.of()));
        world.simulation().runFor(Duration.ofSeconds(1));

        assertThat(open(receiver)).isEqualTo(new Maintenance.OpenResources(0, 0, 0));
        assertThat(load(receiver)).isZero();
        assertThat(write(receiver, 2, 0, 10, Bytes.EMPTY)).isInstanceOf(StreamStore.IoFailed.class);
    }

    @ParameterizedTest
    @EnumSource
    void aRestartKeepsTheRecordAndCommittedFilesButNoPartialFiles(Kind kind) {
        var record = NodeRecord.NEW.startedAt(Instant.EPOCH).with(NodeRecord.Stage.IN_PROGRESS);
        var source = source(kind);
        var files = select(source, ALL);
        var sizes = emptyDisk();
        var disk = SimulatedDisk.empty();
        var receiver = kind == Kind.SIZES ? sized(sizes) : rows(disk);
        receiver.tell(new LocalStore.SaveRecord(record));
        receiver.tell(new StreamStore.Begin(RECEIVING, 0));
        copy(source, files.get(0), receiver, 0);
        world.ask(receiver, replyTo -> new StreamStore.Seal(RECEIVING, 0, files.get(0), replyTo));
        world.ask(receiver, replyTo -> commitOf(files.subList(0, 1), replyTo));
        long committed = load(receiver);
        receiver.tell(new StreamStore.Begin(new ReceiveId(new ReceiveId.Session("other", PEER, 0), TABLE), 0));
        world.ask(
                receiver,
                replyTo -> new StreamStore.Write(
                        new ReceiveId(new ReceiveId.Session("other", PEER, 0), TABLE),
                        0,
                        0,
                        3,
                        Bytes.utf8("abc"),
                        false,
                        false,
                        replyTo));

        var after = disk.crash(Randomness.of(1));
        world.stop(receiver);
        var again = kind == Kind.SIZES ? sized(sizes) : rows(after);

        assertThat(world.ask(again, LocalStore.LoadRecord::new)).isEqualTo(record);
        assertThat(load(again)).isEqualTo(committed);
        assertThat(open(again)).isEqualTo(new Maintenance.OpenResources(0, 0, 0));
    }

    @ParameterizedTest
    @EnumSource
    void anUnknownSelectionCanBeReleasedButNotRead(Kind kind) {
        var store = source(kind);

        store.tell(new StreamStore.ReleaseAll("unknown"));
        var read = world.ask(store, replyTo -> new StreamStore.Read("unknown", TABLE, "1", 0, 10, false, replyTo));

        assertThat(read).isInstanceOf(StreamStore.IoFailed.class);
    }

    private static Maintenance.SetAside setAside(TokenRange range, ActorRef<Object> replyTo) {
        return new Maintenance.SetAside(List.of(new KeyspaceRanges("shop", List.of(range))), replyTo);
    }

    @ParameterizedTest
    @EnumSource
    void settingAsideHidesAndRejectsOnlyItsRangesWhileOtherMaintenanceRuns(Kind kind) {
        var store = source(kind);
        var results = new ArrayList<Object>();
        var listener = world.listener(results);
        var ignored = world.listener(new ArrayList<>());
        var most = List.of(new TokenRange(new LongToken(-1L << 62), ALL.right()));
        var half = new KeyspaceRanges("shop", List.of(HALF));

        store.tell(new Maintenance.Compact(ignored));
        store.tell(new Maintenance.Cleanup(List.of(new KeyspaceRanges("shop", most)), ignored));
        store.tell(setAside(HALF, listener));
        store.tell(setAside(HALF, listener));
        store.tell(Maintenance.StopCleanup.INSTANCE);
        if (kind == Kind.ROWS) {
            store.tell(Maintenance.ResumeRanges.INSTANCE); // Too early, and ignored. A size-only store is done at once.
        }
        world.simulation().runFor(Duration.ofSeconds(10));

        assertThat(results).hasSize(2).hasOnlyElementsOfType(Maintenance.Done.class);
        assertThat(world.ask(
                        store,
                        to -> new StreamStore.Select(
                                "s",
                                List.of(half),
                                Optional.empty(),
                                Optional.empty(),
                                List.of(),
                                /* keepsLevels= */ false,
                                to)))
                .isInstanceOf(StreamStore.IoFailed.class);
        assertThat(world.ask(store, to -> new Maintenance.Validate(half, to))).isInstanceOf(Maintenance.Failed.class);
        assertThat(select(store, new TokenRange(new LongToken(0), ALL.right()))).isNotEmpty();
        store.tell(Maintenance.ResumeRanges.INSTANCE);
        assertThat(select(store, HALF)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void filesReceivedBeforeTheirRangeIsSetAsideAreNeverCommitted(Kind kind) {
        var source = source(kind);
        var receiver = receiver(kind);
        var file = select(source, HALF).get(0);
        receiver.tell(new StreamStore.Begin(RECEIVING, 0));
        copy(source, file, receiver, 0);
        world.ask(receiver, replyTo -> new StreamStore.Seal(RECEIVING, 0, file, replyTo));

        world.ask(receiver, replyTo -> setAside(HALF, replyTo));
        receiver.tell(Maintenance.ResumeRanges.INSTANCE);

        assertThat(world.ask(receiver, replyTo -> commitOf(List.of(file), replyTo)))
                .isInstanceOf(StreamStore.IoFailed.class);
    }

    @Test
    void onAFullDiskOnlyAnEmptyRangeIsSetAsideAndARetrySurvivesACrash() {
        var disk = SimulatedDisk.empty();
        var store = rows(disk);
        var empty = new TokenRange(new LongToken(0), new LongToken(1));
        long kept = IntStream.range(0, ROWS)
                .filter(i -> !HALF.contains(StoreWorld.key(i).token()))
                .count();
        int inside = IntStream.range(0, ROWS)
                .filter(i -> HALF.contains(StoreWorld.key(i).token()))
                .findFirst()
                .orElseThrow();
        world.apply(store, 0, ROWS);
        disk.faults().noSpaceFrom(0);

        assertThat(world.ask(store, replyTo -> setAside(empty, replyTo))).isEqualTo(new Maintenance.Done(0));
        assertThat(world.ask(store, replyTo -> setAside(HALF, replyTo))).isInstanceOf(Maintenance.Failed.class);
        disk.faults().clearNoSpace();
        store.tell(Maintenance.ResumeRanges.INSTANCE);
        assertThat(world.count(store, 0, ROWS)).isEqualTo(kept);
        assertThat(world.ask(store, replyTo -> new LocalStore.Apply(StoreWorld.write(inside), replyTo)))
                .isInstanceOf(LocalStore.Refused.class);

        assertThat(world.ask(store, replyTo -> setAside(HALF, replyTo))).isInstanceOf(Maintenance.Done.class);
        store.tell(Maintenance.ResumeRanges.INSTANCE);
        assertThat(select(store, HALF)).isEmpty();
        var after = disk.crash(Randomness.of(1));
        world.stop(store);
        assertThat(world.count(rows(after), 0, ROWS)).isEqualTo(kept);
    }

    @ParameterizedTest
    @EnumSource
    void aRestoredOldCopyIsStreamedAgain(Kind kind) {
        var store = source(kind);
        world.ask(store, replyTo -> setAside(HALF, replyTo));
        store.tell(Maintenance.ResumeRanges.INSTANCE);
        store.tell(new Maintenance.CompactOldCopies("shop"));
        world.simulation().runFor(Duration.ofSeconds(10));
        assertThat(select(store, HALF)).isEmpty();

        var half = List.of(new KeyspaceRanges("shop", List.of(HALF)));
        world.ask(store, replyTo -> new Maintenance.RestoreOldCopies(half, replyTo));

        assertThat(select(store, HALF)).isNotEmpty();
    }

    private static SizedDisk emptyDisk() {
        return SizedTables.disk(SizedTable.of(TABLE, List.of()), Compaction.SIZE_TIERED);
    }
}
