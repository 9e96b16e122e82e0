package io.ringsim.storage;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.engine.ExecutorIo;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.table.FlushReason;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.Selection;
import io.ringsim.storage.table.TableStore;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The message handlers of an open store for streaming. They select and read outgoing files, and receive and commit
 * incoming files.
 */
final class StoreStreamingHandlers implements Closeable {
    /** How long a receiver waits for the schema of an incoming table: five minutes. */
    private static final int SCHEMA_CHECKS = 1_500;

    private static final Duration SCHEMA_CHECK_INTERVAL = Duration.ofMillis(200);

    /** A command for a table that the sender has already created or truncated, and this node has not yet. */
    private record AwaitingSchema(StreamStore.Incoming command, int checks) implements LocalStore.Extension {}

    private record SelectionReady(StreamStore.Select select, List<OutgoingFiles.Outgoing> files)
            implements LocalStore.Extension {}

    private record SelectionFailed(StreamStore.Select select, IOException reason) implements LocalStore.Extension {}

    /** Signals that a background deletion has finished. */
    private enum Dropped implements LocalStore.Extension {
        INSTANCE
    }

    private final ActorContext<LocalStore.Command> context;
    private final ExecutorIo io;
    private final StorageEngine engine;
    private final SnapshotHandlers snapshots;
    private final Supplier<NodeRecord> record;
    private final WithheldTables withheld;
    private final OutgoingFiles outgoing = new OutgoingFiles();
    private final IncomingFiles incoming;
    /** The names of the selections that were requested and are not complete yet. */
    private final TreeSet<String> pendingSelections = new TreeSet<>();

    /** The incoming streams whose files are not live yet, each with the purge count at its start. Commits end on other threads. */
    private final Map<ReceiveId, Long> uncommitted = new ConcurrentSkipListMap<>();

    /** The open sessions that have requested ranges. Compaction threads read this list. */
    private final List<StreamStore.Expect> expected = new CopyOnWriteArrayList<>();

    StoreStreamingHandlers(
            ActorContext<LocalStore.Command> context,
            StorageEngine engine,
            SnapshotHandlers snapshots,
            ExecutorIo io,
            Supplier<NodeRecord> record,
            WithheldTables withheld) {
        this.withheld = withheld;
        this.record = record;
        this.context = context;
        this.io = io;
        this.engine = engine;
        this.snapshots = snapshots;
        this.incoming = new IncomingFiles(engine, record);
        engine.keepTombstonesWhile(this::awaitsStreams);
    }

    /**
     * Returns whether a file with older data of the table may still be added. A pending replica gets deletions long before
     * its stream opens, and between the attempts of a failed change. ScyllaDB's issue 21090 describes the same.
     */
    private boolean awaitsStreams(TableId table) {
        return record.get().metadata().hasPendingChange()
                || !expected.isEmpty()
                || uncommitted.keySet().stream().anyMatch(id -> id.table().equals(table));
    }

    BehaviorBuilder<LocalStore.Command> addTo(BehaviorBuilder<LocalStore.Command> store) {
        return store.onMessage(StreamStore.Select.class, this::onSelect)
                .onMessage(SelectionReady.class, this::onSelectionReady)
                .onMessage(SelectionFailed.class, this::onSelectionFailed)
                .onMessage(StreamStore.Read.class, this::onReadChunk)
                .onMessage(StreamStore.Open.class, this::onOpen)
                .onMessage(StreamStore.Release.class, this::onRelease)
                .onMessage(StreamStore.ReleaseAll.class, this::onReleaseAll)
                .onMessage(StreamStore.Expect.class, session -> {
                    expected.add(session);
                    return Behaviors.same();
                })
                .onMessage(StreamStore.Begin.class, this::onBegin)
                .onMessage(StreamStore.Receive.class, receive -> onceDefined(receive, 0))
                .onMessage(StreamStore.Rewind.class, rewind -> onceDefined(rewind, 0))
                .onMessage(StreamStore.Write.class, write -> onceDefined(write, 0))
                .onMessage(AwaitingSchema.class, held -> onceDefined(held.command(), held.checks()))
                .onMessage(StreamStore.Discard.class, this::onDiscard)
                .onMessage(StreamStore.Seal.class, this::onSeal)
                .onMessage(StreamStore.Commit.class, this::onCommit)
                .onMessage(StreamStore.Abort.class, this::onAbort)
                .onMessage(Snapshots.Import.class, this::onImport)
                .onMessageEquals(Dropped.INSTANCE, Behaviors::same);
    }

    /** Returns the number of outgoing and incoming files that streams still hold. */
    Maintenance.OpenResources openFiles() {
        return new Maintenance.OpenResources(outgoing.count(), incoming.count());
    }

    private Behavior<LocalStore.Command> onSelect(StreamStore.Select select) {
        var refusal = select.refusalBy(record.get());
        if (refusal.isPresent()) {
            select.replyTo().tell(refusal.get());
            return Behaviors.same();
        }
        pendingSelections.add(select.selection());
        Io.Outcome<List<OutgoingFiles.Outgoing>> done = DiskOutcomes.pipeToSelf(
                context.getSelf(),
                files -> new SelectionReady(select, files),
                reason -> new SelectionFailed(select, reason));
        if (select.snapshot().isPresent()) {
            io.run(Io.TaskQueue.READ, () -> snapshots.select(select.snapshot().get(), select.requests()), done);
            return Behaviors.same();
        }
        var tables = List.copyOf(engine.tables().all());
        var applied = engine.log().appended();
        Consumer<Long> choose = flushed -> io.run(Io.TaskQueue.READ, () -> choose(select, tables, applied), done);
        Consumer<Long> flushPaxos = flushed -> paxosTable(select)
                .ifPresentOrElse(
                        table -> table.flush(FlushReason.STREAMING, Io.Outcome.of(choose, done::failed)),
                        () -> choose.accept(flushed));
        engine.tables().flush(keyspaces(select), FlushReason.STREAMING, Io.Outcome.of(flushPaxos, done::failed));
        return Behaviors.same();
    }

    /** Returns the table of Paxos state, if it exists and is streamed with the ranges. */
    private Optional<TableStore> paxosTable(StreamStore.Select select) {
        return engine.tables()
                .find(LocalStore.PAXOS.id())
                .filter(any -> engine.protectsPaxosState() && select.hasPaxosState());
    }

    private static List<String> keyspaces(StreamStore.Select select) {
        return select.requests().stream().map(KeyspaceRanges::keyspace).toList();
    }

    /**
     * Selects the files, once the tables are flushed.
     *
     * @param tables all tables when the selection was requested
     * @param applied the end of the commit log at that time
     */
    private List<OutgoingFiles.Outgoing> choose(
            StreamStore.Select select, List<TableStore> tables, CommitLogPosition applied) throws IOException {
        var files = new ArrayList<OutgoingFiles.Outgoing>();
        var openFiles = new ArrayList<Selection.Part>();
        var wanted = new ArrayList<Map.Entry<TableStore, List<TokenRange>>>();
        for (var request : select.requests()) {
            engine.tables().of(request.keyspace()).forEach(table -> wanted.add(Map.entry(table, request.ranges())));
        }
        var requestedRanges = select.requests().stream()
                .flatMap(request -> request.ranges().stream())
                .toList();
        paxosTable(select)
                .ifPresent(table ->
                        wanted.add(Map.entry(table, Coverage.of(requestedRanges).ranges())));
        // A repair reports the tables that it omits. The receiver of any other stream relies on getting all rows.
        boolean isPartial = wanted.removeIf(
                tableRanges -> withheld.areIn(tableRanges.getKey().table().id()));
        if (isPartial && select.repairPeer().isEmpty()) {
            throw new IOException(withheld.reason());
        }
        try {
            for (var tableRanges : wanted) {
                var table = tableRanges.getKey();
                boolean isFlushed = !tables.contains(table) || !applied.isAfter(table.unflushedFrom());
                Assertion.SELECTION_HAS_EARLIER_WRITES.require(isFlushed, "writes before %s are unflushed", applied);
                List<Selection.Part> parts = table.availability()
                        .unlessDropped(
                                () -> table.select(tableRanges.getValue()).parts(), List.of());
                openFiles.addAll(parts);
                for (var part : parts) {
                    files.add(table.availability().guarded(() -> OutgoingFiles.Outgoing.of(table, part, engine)));
                }
            }
            return files;
        } catch (IOException | AssertionFailedException failed) {
            openFiles.forEach(part -> part.sstable().release());
            throw failed;
        }
    }

    /** Replies with the selected SSTables, unless the selection was released in the meantime. */
    private Behavior<LocalStore.Command> onSelectionReady(SelectionReady chosen) {
        var selection = chosen.select().selection();
        var files = outgoing.add(selection, chosen.files());
        if (pendingSelections.remove(selection)) {
            chosen.select().replyTo().tell(new StreamStore.Selected(files));
        } else {
            outgoing.releaseAll(selection);
        }
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onSelectionFailed(SelectionFailed failed) {
        if (pendingSelections.remove(failed.select().selection())) {
            failed.select().replyTo().tell(StreamStore.IoFailed.reading(failed.reason()));
        }
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onRelease(StreamStore.Release release) {
        outgoing.release(release.selection(), release.table(), release.sstable());
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onReleaseAll(StreamStore.ReleaseAll release) {
        pendingSelections.remove(release.selection());
        outgoing.releaseAll(release.selection());
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onReadChunk(StreamStore.Read read) {
        try {
            var source = outgoing.source(read.selection(), read.table(), read.sstable());
            io.run(
                    Io.TaskQueue.READ,
                    () -> source.read(read.offset(), Math.toIntExact(read.length())),
                    Io.Outcome.of(
                            bytes -> read.replyTo().tell(new StreamStore.ChunkRead(false, bytes)),
                            failed -> read.replyTo().tell(StreamStore.IoFailed.reading(failed))));
        } catch (IOException e) {
            read.replyTo().tell(StreamStore.IoFailed.reading(e));
        }
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onOpen(StreamStore.Open open) {
        open.replyTo()
                .tell(new StreamStore.Opened((table, sstable) -> outgoing.source(open.selection(), table, sstable)));
        return Behaviors.same();
    }

    /** Holds back a command until its table exists. The session waits for the reply, so no later content overtakes it. */
    private Behavior<LocalStore.Command> onceDefined(StreamStore.Incoming command, int checks) {
        if (checks < SCHEMA_CHECKS && incoming.awaitsSchema(command.id())) {
            context.scheduleOnce(SCHEMA_CHECK_INTERVAL, context.getSelf(), new AwaitingSchema(command, checks + 1));
            return Behaviors.same();
        } else if (command instanceof StreamStore.Write write) {
            return onWriteChunk(write);
        }
        return command instanceof StreamStore.Rewind rewind
                ? onRewind(rewind)
                : onReceive((StreamStore.Receive) command);
    }

    private Behavior<LocalStore.Command> onReceive(StreamStore.Receive receive) {
        receive.replyTo().tell(new StreamStore.Receiving(incoming.content(receive.id())));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onRewind(StreamStore.Rewind rewind) {
        io.run(
                Io.TaskQueue.READ,
                () -> incoming.rewind(rewind.id(), rewind.sequence()),
                DiskOutcomes.replyingTo(
                        rewind.replyTo(),
                        offset -> new StreamStore.Rewound(rewind.sequence(), offset),
                        StreamStore.IoFailed::new));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onBegin(StreamStore.Begin begin) {
        incoming.begin(begin.id());
        uncommitted.put(begin.id(), purgeCount(begin.id()));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onWriteChunk(StreamStore.Write write) {
        io.run(
                Io.TaskQueue.READ,
                () -> write(write),
                DiskOutcomes.replyingTo(write.replyTo(), outcome -> outcome, StreamStore.IoFailed::new));
        return Behaviors.same();
    }

    private StreamStore.WriteOutcome write(StreamStore.Write write) throws IOException {
        try {
            incoming.write(write.id(), write.sequence(), write.offset(), write.content());
            return new StreamStore.ChunkWritten();
        } catch (CorruptFileException corrupt) {
            return new StreamStore.Corrupt(write.sequence(), DiskOutcomes.messageOf(corrupt));
        }
    }

    private Behavior<LocalStore.Command> onDiscard(StreamStore.Discard discard) {
        var discarded = incoming.discard(
                discard.id(),
                discard.sequence()); // Remove the file synchronously, because the peer may resend it immediately.
        return drop(() -> {
            if (discarded.isPresent()) {
                discarded.get().close();
            }
            return true;
        });
    }

    private Behavior<LocalStore.Command> onSeal(StreamStore.Seal seal) {
        io.run(
                Io.TaskQueue.READ, // This queue runs tasks concurrently, so the fsyncs of several files overlap.
                () -> seal(seal),
                DiskOutcomes.replyingTo(seal.replyTo(), outcome -> outcome, StreamStore.IoFailed::new));
        return Behaviors.same();
    }

    /** Seals a file. Some corruption shows only now, such as a frame length that points past the end of the file. */
    private StreamStore.SealOutcome seal(StreamStore.Seal seal) throws IOException {
        try {
            incoming.seal(seal.id(), seal.sequence(), seal.coverage());
            return new StreamStore.Sealed(seal.sequence());
        } catch (CorruptFileException corrupt) {
            return new StreamStore.Corrupt(seal.sequence(), DiskOutcomes.messageOf(corrupt));
        }
    }

    private Behavior<LocalStore.Command> onCommit(StreamStore.Commit commit) {
        io.run(
                Io.TaskQueue.FLUSH,
                () -> commit(commit.id()),
                Io.Outcome.of(
                        sstables -> {
                            uncommitted.remove(commit.id());
                            commit.replyTo().tell(new StreamStore.Committed(commit.id(), sstables));
                        },
                        failed -> commit.replyTo().tell(StreamStore.IoFailed.storing(failed))));
        return Behaviors.same();
    }

    private int commit(ReceiveId id) throws IOException {
        long purges = purgeCount(id) - uncommitted.getOrDefault(id, Long.MAX_VALUE);
        boolean isSafe = purges <= 1 || !engine.keepsTombstonesForStreams(); // One purge may have been in progress.
        Assertion.PURGE_AWAITS_INCOMING_FILES.require(isSafe, "%s purged while %s sent it", id.table(), id.peer());
        return incoming.commit(id);
    }

    private long purgeCount(ReceiveId id) {
        return engine.tables().find(id.table()).map(TableStore::purgeCount).orElse(0L);
    }

    private Behavior<LocalStore.Command> onAbort(StreamStore.Abort abort) {
        expected.remove(new StreamStore.Expect(abort.plan(), abort.peer(), abort.session()));
        boolean hasUncommitted =
                uncommitted.keySet().removeIf(id -> id.isOf(abort.plan(), abort.peer(), abort.session()));
        if (abort.isCompleted()) {
            Assertion.SESSION_AWAITS_COMMITS.check(!hasUncommitted, "files from %s are not live", abort.peer());
        }
        return drop(() -> {
            incoming.abort(abort.plan(), abort.peer(), abort.session());
            return true;
        });
    }

    private Behavior<LocalStore.Command> onImport(Snapshots.Import load) {
        new SnapshotImport(load, io, outgoing, incoming).start(snapshots);
        return Behaviors.same();
    }

    /** Runs a deletion in the background and ignores failures: leftover files are deleted at the next startup. */
    private Behavior<LocalStore.Command> drop(Io.Task<Boolean> task) {
        io.run(
                Io.TaskQueue.READ,
                task,
                DiskOutcomes.pipeToSelf(context.getSelf(), done -> Dropped.INSTANCE, reason -> Dropped.INSTANCE));
        return Behaviors.same();
    }

    @Override
    public void close() {
        outgoing.close();
        DiskOutcomes.close(incoming, context.getLog());
    }
}
