package io.ringsim.storage;

import static io.ringsim.storage.StoreWorld.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.typed.ActorRef;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.storage.ReceiveId.Session;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.sized.Compaction;
import io.ringsim.storage.sized.SizedDisk;
import io.ringsim.storage.sized.SizedStorage;
import io.ringsim.storage.sized.SizedTable;
import io.ringsim.storage.sized.SizedTables;
import io.ringsim.storage.sized.StorageSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract of every store for the files of failed sessions. */
class KeptFilesContractTest {
    private static final int ROWS = 6_000;
    private static final int PIECE = 10_000;
    private static final NodeId PEER = new NodeId("n2");
    private static final Session FIRST = new Session("plan", PEER, 0);
    private static final Session SECOND = new Session("plan", PEER, 0, 1);
    private static final TokenRange ALL = new TokenRange(Partitioner.MURMUR3.minimum(), Partitioner.MURMUR3.minimum());
    private static final TokenRange LOWER = new TokenRange(Partitioner.MURMUR3.minimum(), new LongToken(0));
    private static final TokenRange UPPER = new TokenRange(new LongToken(0), Partitioner.MURMUR3.minimum());

    enum Kind {
        SIZES,
        ROWS
    }

    private final StoreWorld world = new StoreWorld();
    private final SizedDisk sizes = SizedTables.disk(SizedTable.of(TABLE, List.of()), Compaction.SIZE_TIERED);
    private SimulatedDisk disk = SimulatedDisk.empty();

    @AfterEach
    void stopSimulation() {
        world.close();
    }

    private ActorRef<LocalStore.Command> source(Kind kind, int firstRow, int rows) {
        if (kind == Kind.SIZES) {
            var table = SizedTables.evenly(TABLE, 100_000 + firstRow, 2, Coverage.of(List.of(ALL)));
            return world.spawn(
                    SizedStorage.create(SizedTables.disk(table, Compaction.SIZE_TIERED), StorageSettings.defaults()));
        }
        var store = world.rows(SimulatedDisk.empty(), EngineSettings.simulated());
        world.apply(store, firstRow, firstRow + rows / 2);
        world.ask(store, Maintenance.Flush::new);
        world.apply(store, firstRow + rows / 2, firstRow + rows);
        return store;
    }

    private ActorRef<LocalStore.Command> receiver(Kind kind) {
        return kind == Kind.SIZES
                ? world.spawn(SizedStorage.create(sizes, StorageSettings.defaults()))
                : world.rows(disk, EngineSettings.simulated());
    }

    private static List<KeyspaceRanges> inShop(TokenRange range) {
        return List.of(new KeyspaceRanges("shop", List.of(range)));
    }

    private List<StreamableFile> select(ActorRef<LocalStore.Command> store, TokenRange range) {
        var selected = world.ask(
                store,
                replyTo -> new StreamStore.Select(
                        "s",
                        inShop(range),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        /* keepsLevels= */ false,
                        replyTo));
        return ((StreamStore.Selected) selected).files();
    }

    private static StreamStore.ListKept listing(Session session, TokenRange range, ActorRef<Object> replyTo) {
        return new StreamStore.ListKept(
                session, new KeptFile.Origin(PEER, false, 0), inShop(range), List.of(), replyTo);
    }

    private StreamStore.Kept list(ActorRef<LocalStore.Command> store, Session session, TokenRange range) {
        return (StreamStore.Kept) world.ask(store, replyTo -> listing(session, range, replyTo));
    }

    private int keptCount(ActorRef<LocalStore.Command> store) {
        world.simulation().runFor(Duration.ofSeconds(2));
        return ((Maintenance.OpenResources) world.ask(store, Maintenance.GetOpenResources::new)).kept();
    }

    private void assertNoFileIsLeft(ActorRef<LocalStore.Command> store) throws IOException {
        assertThat(keptCount(store)).isZero();
        assertThat(disk.list(KeptDirectory.PATH)).isEmpty();
        assertThat(sizes.usage().incoming()).isZero();
    }

    /** A session into the receiver, from a source that has selected its files. */
    private final class Transfer {
        final ActorRef<LocalStore.Command> from;
        final ActorRef<LocalStore.Command> to;
        final ReceiveId id;

        Transfer(
                ActorRef<LocalStore.Command> from,
                ActorRef<LocalStore.Command> to,
                Session session,
                List<StreamableFile> reused) {
            this.from = from;
            this.to = to;
            this.id = new ReceiveId(session, TABLE);
            var identities = reused.stream().map(StreamableFile::identity).toList();
            to.tell(new StreamStore.Retain(session, identities));
            to.tell(new StreamStore.Begin(id, 0, 0, Optional.empty(), identities));
        }

        void copy(int sequence, StreamableFile file, long start, long end) {
            for (long offset = start; offset < end; offset += PIECE) {
                long at = offset;
                int length = (int) Math.min(PIECE, end - offset);
                var read = (StreamStore.ChunkRead) world.ask(
                        from, replyTo -> new StreamStore.Read("s", TABLE, file.sstable(), at, length, false, replyTo));
                assertThat(world.ask(
                                to,
                                replyTo -> new StreamStore.Write(
                                        id, sequence, at, length, read.content(), false, false, replyTo)))
                        .isEqualTo(new StreamStore.ChunkWritten());
            }
        }

        Object seal(int sequence, StreamableFile file) {
            return world.ask(to, replyTo -> new StreamStore.Seal(id, sequence, file, replyTo));
        }

        void send(int sequence, StreamableFile file) {
            copy(sequence, file, 0, file.bytes());
            assertThat(seal(sequence, file)).isEqualTo(new StreamStore.Sealed(sequence));
        }

        StreamStore.Commit commitOf(List<StreamableFile> selection, ActorRef<Object> replyTo) {
            return new StreamStore.Commit(id, List.of(), FileIdentity.sum(selection), replyTo);
        }

        void complete(List<StreamableFile> selection) {
            assertThat(world.ask(to, replyTo -> commitOf(selection, replyTo)))
                    .isEqualTo(new StreamStore.Committed(id, selection.size()));
            to.tell(new StreamStore.Abort(id.session(), /* isCompleted= */ true, List.of()));
        }

        void fail(StreamStore.Unfinished... unfinished) {
            to.tell(new StreamStore.Abort(id.session(), /* isCompleted= */ false, List.of(unfinished)));
        }
    }

    private Transfer firstTransfer(
            ActorRef<LocalStore.Command> from, ActorRef<LocalStore.Command> to, TokenRange range) {
        assertThat(list(to, FIRST, range)).isEqualTo(StreamStore.Kept.NOTHING);
        return new Transfer(from, to, FIRST, List.of());
    }

    /** Returns a receiver that has kept the first file of a selection. */
    private ActorRef<LocalStore.Command> keepingFirst(
            Kind kind, ActorRef<LocalStore.Command> source, List<StreamableFile> files, TokenRange range) {
        var receiver = receiver(kind);
        var first = firstTransfer(source, receiver, range);
        first.send(0, files.get(0));
        first.fail();
        assertThat(keptCount(receiver)).isOne();
        return receiver;
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void aSuccessorReusesAWholeFileAndContinuesAnotherAtItsLastChecksum(Kind kind) throws IOException {
        var source = source(kind, 0, ROWS);
        var receiver = receiver(kind);
        var files = select(source, ALL);
        var first = firstTransfer(source, receiver, ALL);
        first.send(0, files.get(0));
        long sent = files.get(1).bytes() - 100;
        first.copy(1, files.get(1), 0, sent);

        first.fail(new StreamStore.Unfinished(1, files.get(1)));
        var kept = list(receiver, SECOND, ALL).files();

        assertThat(kept)
                .extracting(file -> file.file().identity())
                .containsExactly(files.get(0).identity(), files.get(1).identity());
        assertThat(kept.get(0).isWhole()).isTrue();
        assertThat(kept.get(1).validBytes()).isBetween(sent / 3, sent);
        assertThat(world.ask(receiver, LocalStore.GetLoad::new)).isEqualTo(new LocalStore.Load(0));

        var second = new Transfer(source, receiver, SECOND, files);
        second.copy(1, files.get(1), kept.get(1).validBytes(), files.get(1).bytes());
        assertThat(List.of(second.seal(0, files.get(0)), second.seal(1, files.get(1))))
                .containsExactly(new StreamStore.Sealed(0), new StreamStore.Sealed(1));
        second.complete(files);

        assertNoFileIsLeft(receiver);
        if (kind == Kind.ROWS) {
            assertThat(world.count(receiver, 0, ROWS)).isEqualTo(ROWS);
        } else {
            assertThat(sizes.store().bytes()).isEqualTo(100_000);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aPowerLossKeepsTheSealedFilesUnseenAndCostsTheOthers(Kind kind) throws IOException {
        var source = source(kind, 0, 200);
        var receiver = receiver(kind);
        var files = select(source, ALL);
        var first = firstTransfer(source, receiver, ALL);
        first.send(0, files.get(0));
        first.copy(1, files.get(1), 0, files.get(1).bytes());

        var before = disk;
        disk = before.crash(Randomness.of(1));
        world.stop(receiver);
        var again = receiver(kind);

        assertThat(world.ask(again, LocalStore.GetLoad::new)).isEqualTo(new LocalStore.Load(0));
        var other = new Session("next plan", PEER, 0);
        assertThat(list(again, other, ALL).files())
                .extracting(file -> file.file().identity())
                .containsExactly(files.get(0).identity());
        var second = new Transfer(source, again, other, files.subList(0, 1));
        assertThat(second.seal(0, files.get(0))).isEqualTo(new StreamStore.Sealed(0));
        second.send(1, files.get(1));
        second.complete(files);
        assertNoFileIsLeft(again);
    }

    @ParameterizedTest
    @EnumSource
    void anSSTableOfAWipedSourceHasAnotherIdentityThanItsNamesake(Kind kind) {
        var before = select(source(kind, 0, 200), ALL).get(0);
        var afterWipe = select(source(kind, 200, 200), ALL).get(0);
        var section = select(source(kind, 0, 200), LOWER).get(0);

        assertThat(List.of(afterWipe, section)).allMatch(file -> file.sstable().equals(before.sstable()));
        assertThat(List.of(before, afterWipe, section))
                .extracting(StreamableFile::identity)
                .doesNotHaveDuplicates();
    }

    @Test
    void theContentDecidesTheIdentityEvenIfTheSizesAreEqual() {
        var sections = Coverage.of(List.of(ALL));

        assertThat(StreamableFile.of(TABLE, "1", "a", sections, 9, 9, 1, SizedData.NONE)
                        .identity())
                .isNotEqualTo(StreamableFile.of(TABLE, "1", "b", sections, 9, 9, 1, SizedData.NONE)
                        .identity());
    }

    @ParameterizedTest
    @EnumSource
    void aCommitWithAKeptFileThatTheSelectionDoesNotNameFailsItsAssertion(Kind kind) {
        var source = source(kind, 0, 200);
        var files = select(source, ALL);
        var receiver = keepingFirst(kind, source, files, ALL);
        list(receiver, SECOND, ALL);
        var second = new Transfer(source, receiver, SECOND, files.subList(0, 1));
        second.seal(0, files.get(0));
        second.send(1, files.get(1));

        var answers = new ArrayList<Object>();
        var thrown = catchThrowable(() -> {
            receiver.tell(second.commitOf(files.subList(1, 2), world.listener(answers)));
            world.simulation().runFor(Duration.ofSeconds(1));
        });

        assertThat(thrown + " " + world.failures() + answers)
                .contains("n2 did not select these files")
                .doesNotContain("Committed");
    }

    @ParameterizedTest
    @EnumSource
    void aSelectionDeletesOnlyTheFilesOfItsOwnSourceAndRanges(Kind kind) throws IOException {
        var source = source(kind, 0, 200);
        var receiver = keepingFirst(kind, source, select(source, LOWER), LOWER);

        assertThat(list(receiver, new Session("p", new NodeId("n3"), 0), LOWER).files())
                .isEmpty();
        assertThat(list(receiver, new Session("p", PEER, 1), UPPER).files()).isEmpty();
        assertThat(keptCount(receiver)).isOne();
        assertThat(list(receiver, SECOND, ALL).files()).hasSize(1);
        new Transfer(source, receiver, SECOND, List.of()).fail();

        assertNoFileIsLeft(receiver);
    }

    @ParameterizedTest
    @EnumSource
    void aSuccessorWaitsForItsPredecessorAndLearnsWhatThatHasCommitted(Kind kind) {
        var source = source(kind, 0, 200);
        var receiver = receiver(kind);
        var file = select(source, ALL).get(0);
        var first = firstTransfer(source, receiver, ALL);
        first.send(0, file);
        var answers = new ArrayList<Object>();

        receiver.tell(listing(SECOND, ALL, world.listener(answers)));
        world.simulation().runFor(Duration.ofSeconds(1));
        assertThat(answers).isEmpty();
        receiver.tell(first.commitOf(List.of(file), world.listener(new ArrayList<>())));
        first.fail();
        world.simulation().runFor(Duration.ofSeconds(1));

        assertThat(answers)
                .containsExactly(new StreamStore.Kept(List.of(), new TreeMap<>(Map.of(TABLE, List.<TokenRange>of()))));
        assertThat(list(receiver, new Session("next plan", PEER, 0), ALL).committed())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void theFilesOfASessionThatIsOpenWhenTheyBecomeUselessAreNotKept(Kind kind) throws IOException {
        var source = source(kind, 0, 200);
        var receiver = receiver(kind);
        var first = firstTransfer(source, receiver, ALL);
        first.send(0, select(source, ALL).get(0));

        receiver.tell(new StreamStore.Forget(file -> file.source().equals(PEER)));
        first.fail();

        assertNoFileIsLeft(receiver);
    }

    @ParameterizedTest
    @EnumSource
    void aKeptFileLastsOneDay(Kind kind) throws IOException {
        var source = source(kind, 0, 200);
        var receiver = keepingFirst(kind, source, select(source, ALL), ALL);
        world.stop(source);
        if (kind == Kind.ROWS) {
            world.engine().setIdleGate(_ -> {});
        }

        world.simulation().runFor(Duration.ofHours(23));
        assertThat(keptCount(receiver)).isOne();
        world.simulation().runFor(Duration.ofHours(1));

        assertNoFileIsLeft(receiver);
    }

    @Test
    void aFlippedBitInAnyFileOfAKeptSSTableIsFoundOrCostsOnlyThatSSTable() throws IOException {
        var source = source(Kind.ROWS, 0, 200);
        var files = select(source, ALL);
        world.stop(keepingFirst(Kind.ROWS, source, files, ALL));
        var intact = disk;
        var names = intact.list(KeptDirectory.PATH);
        assertThat(names).hasSizeGreaterThan(7);

        for (var name : names) {
            disk = intact.crash(Randomness.of(1));
            disk.flip(KeptDirectory.PATH + "/" + name, /* offset= */ 5, /* bit= */ 0);
            var receiver = receiver(Kind.ROWS);
            boolean isListed = !list(receiver, SECOND, ALL).files().isEmpty();
            var second = new Transfer(source, receiver, SECOND, files.subList(0, isListed ? 1 : 0));
            if (isListed) {
                assertThat(second.seal(0, files.get(0))).as(name).isInstanceOf(StreamStore.Corrupt.class);
            }
            second.send(0, files.get(0));
            second.send(1, files.get(1));
            second.complete(files);

            assertThat(world.count(receiver, 0, 200)).as(name).isEqualTo(200);
            assertNoFileIsLeft(receiver);
            world.stop(receiver);
        }
    }

    @Test
    void aDroppedTableTakesItsKeptFilesWithIt() throws IOException {
        var source = source(Kind.ROWS, 0, 200);
        var receiver = keepingFirst(Kind.ROWS, source, select(source, ALL), ALL);

        world.ask(receiver, replyTo -> new LocalStore.DefineTables(List.of(TABLE), List.of(), replyTo));

        assertNoFileIsLeft(receiver);
    }

    @ParameterizedTest
    @EnumSource
    void keptFilesGiveWayWhenTheDiskIsFull(Kind kind) throws IOException {
        var source = source(kind, 0, 200);
        var receiver = keepingFirst(kind, source, select(source, ALL), ALL);

        if (kind == Kind.ROWS) {
            disk.faults().noSpaceFrom(0);
        } else {
            sizes.shareWith(() -> Long.MAX_VALUE - 10);
            sizes.setHintBytes(1);
        }

        assertNoFileIsLeft(receiver);
    }
}
