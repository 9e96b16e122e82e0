package io.ringsim.storage;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.engine.ExecutorIo;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.TableStore;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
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
    /** The number of times that a receiver checks for the schema of an incoming table. The checks take five minutes. */
    private static final int MAX_SCHEMA_CHECKS = 1_500;

    private static final Duration SCHEMA_CHECK_INTERVAL = Duration.ofMillis(200);

    /** A command for a table that the sender has already created or truncated, and this node has not yet. */
    private record AwaitingSchema(StreamStore.Incoming command, int checkCount) implements LocalStore.Extension {}

    private record SelectionReady(
            StreamStore.Select select,
            List<OutgoingFiles.Outgoing> files,
            SortedMap<TableId, List<TokenRange>> incomplete)
            implements LocalStore.Extension {}

    private record SelectionFailed(StreamStore.Select select, IOException reason) implements LocalStore.Extension {}

    /** Signals that another thread has changed the kept files. */
    private enum TidyingDue implements LocalStore.Extension {
        INSTANCE
    }

    /** Signals that the oldest kept file may have reached its lifetime. */
    private enum ExpiryDue implements LocalStore.Extension {
        INSTANCE
    }

    private final ActorContext<LocalStore.Command> context;
    private final ExecutorIo io;
    private final StorageEngine engine;
    private final SnapshotHandlers snapshots;
    private final Supplier<NodeRecord> record;
    private final OutgoingFiles outgoing = new OutgoingFiles();
    private final IncomingFiles incoming;
    private final KeptSSTables kept;
    private final SessionTasks tasks;
    private boolean isExpiryScheduled;
    /** The names of the selections that were requested and are not complete yet. */
    private final TreeSet<String> pendingSelections = new TreeSet<>();

    /**
     * The incoming streams that are not committed yet, each with the {@link TableStore#purgeCount} of its table when the
     * stream began. The map is concurrent, because commits complete on disk I/O threads.
     */
    private final Map<ReceiveId, Long> purgeCountsAtBegin = new ConcurrentSkipListMap<>();

    /** The open sessions that have requested ranges. Compaction threads read this list. */
    private final List<StreamStore.Expect> expectedSessions = new CopyOnWriteArrayList<>();

    StoreStreamingHandlers(
            ActorContext<LocalStore.Command> context,
            StorageEngine engine,
            SnapshotHandlers snapshots,
            ExecutorIo io,
            Supplier<NodeRecord> record,
            KeptDirectory keptDirectory) {
        this.record = record;
        this.context = context;
        this.io = io;
        this.engine = engine;
        this.snapshots = snapshots;
        this.kept = new KeptSSTables(keptDirectory, engine::nowSeconds);
        this.incoming = new IncomingFiles(engine, record, kept);
        this.tasks = new SessionTasks(io);
        engine.keepTombstonesWhile(this::awaitsStreams);
        engine.onLowSpace(() -> changeKeptOnAnyThread(KeptFiles::evict));
        forgetObsoleteTables(List.of());
        tidyKept();
    }

    /**
     * Returns whether streaming may still add a file with old data to the table. Compaction must then keep tombstones, or
     * the file would resurrect deleted rows. This holds during the whole of a pending topology change, because a pending
     * replica receives deletions long before its stream opens, and between the attempts of a failed change. See also
     * ScyllaDB issue 21090.
     */
    private boolean awaitsStreams(TableId table) {
        boolean expectsStreams = record.get().metadata().hasPendingChange() || !expectedSessions.isEmpty();
        return expectsStreams
                || purgeCountsAtBegin.keySet().stream()
                        .anyMatch(id -> id.table().equals(table));
    }

    BehaviorBuilder<LocalStore.Command> addTo(BehaviorBuilder<LocalStore.Command> store) {
        return store.onMessage(StreamStore.Select.class, this::onSelect)
                .onMessage(SelectionReady.class, this::onSelectionReady)
                .onMessage(SelectionFailed.class, this::onSelectionFailed)
                .onMessage(StreamStore.Read.class, this::onReadChunk)
                .onMessage(StreamStore.Open.class, this::onOpen)
                .onMessage(StreamStore.Release.class, this::onRelease)
                .onMessage(StreamStore.ReleaseAll.class, this::onReleaseAll)
                .onMessage(StreamStore.Expect.class, this::onExpect)
                .onMessage(StreamStore.ListKept.class, list -> changeKept(files -> files.list(list)))
                .onMessage(
                        StreamStore.Retain.class,
                        retain -> changeKept(files -> files.retain(retain.session(), retain.selected())))
                .onMessage(StreamStore.Forget.class, forget -> changeKept(files -> files.forget(forget.isUseless())))
                .onMessage(
                        StreamStore.Incoming.class,
                        late -> tasks.isEnding(late.id().session()),
                        _ -> Behaviors.same())
                .onMessage(StreamStore.Begin.class, this::onBegin)
                .onMessage(StreamStore.Receive.class, receive -> handleWhenTableExists(receive, /* checkCount= */ 0))
                .onMessage(StreamStore.Rewind.class, rewind -> handleWhenTableExists(rewind, /* checkCount= */ 0))
                .onMessage(StreamStore.Write.class, write -> handleWhenTableExists(write, /* checkCount= */ 0))
                .onMessage(
                        AwaitingSchema.class,
                        awaiting -> handleWhenTableExists(awaiting.command(), awaiting.checkCount()))
                .onMessage(StreamStore.Discard.class, this::onDiscard)
                .onMessage(StreamStore.Seal.class, this::onSeal)
                .onMessage(StreamStore.Commit.class, commit -> handleWhenTableExists(commit, /* checkCount= */ 0))
                .onMessage(StreamStore.Abort.class, this::onAbort)
                .onMessage(Snapshots.Import.class, this::onImport)
                .onMessageEquals(TidyingDue.INSTANCE, this::tidyKept)
                .onMessageEquals(ExpiryDue.INSTANCE, this::onExpiryDue);
    }

    /** Returns the number of outgoing and incoming files that streams still hold. */
    Maintenance.OpenResources openFiles() {
        return new Maintenance.OpenResources(
                outgoing.count(), incoming.count(), kept.call(KeptFiles::countOfOperations));
    }

    /** Deletes the kept files of the tables that have been dropped or truncated. Any thread may call this. */
    void forgetObsoleteTables(List<TableId> dropped) {
        changeKeptOnAnyThread(
                files -> files.forget(file -> dropped.contains(file.file().table())
                        || incoming.isObsolete(file.file().table())));
    }

    private void changeKeptOnAnyThread(Consumer<KeptFiles<KeptSSTables.Handle>> change) {
        kept.update(change);
        if (kept.hasGivenUp()) {
            context.getSelf().tell(TidyingDue.INSTANCE);
        }
    }

    private Behavior<LocalStore.Command> changeKept(Consumer<KeptFiles<KeptSSTables.Handle>> change) {
        kept.update(change);
        return tidyKept();
    }

    private Behavior<LocalStore.Command> onExpiryDue() {
        isExpiryScheduled = false;
        return tidyKept();
    }

    /** Deletes the kept files that have expired or were given up, and schedules the next expiry. */
    private Behavior<LocalStore.Command> tidyKept() {
        var untilExpiry = kept.call(files -> files.expire(kept.now()));
        if (untilExpiry.isPresent() && !isExpiryScheduled) {
            isExpiryScheduled = true;
            context.scheduleOnce(untilExpiry.get(), context.getSelf(), ExpiryDue.INSTANCE);
        }
        if (kept.hasGivenUp()) {
            Io.Task<Boolean> deletion = () -> {
                kept.deleteGivenUp();
                return true;
            };
            io.run(Io.TaskQueue.READ, deletion, Io.Outcome.IGNORED);
        }
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onSelect(StreamStore.Select select) {
        var refusal = select.refusalBy(record.get());
        if (refusal.isPresent()) {
            select.replyTo().tell(refusal.get());
            return Behaviors.same();
        }
        pendingSelections.add(select.selection());
        var live = new LiveSelection(select, engine, io);
        Io.Outcome<List<OutgoingFiles.Outgoing>> reply = DiskOutcomes.pipeToSelf(
                context.getSelf(),
                files -> new SelectionReady(select, files, live.incomplete()),
                reason -> new SelectionFailed(select, reason));
        if (select.snapshot().isPresent()) {
            io.run(Io.TaskQueue.READ, () -> snapshots.select(select.snapshot().get(), select.requests()), reply);
        } else {
            live.start(reply);
        }
        return Behaviors.same();
    }

    /** Replies with the selected SSTables, unless the selection was released in the meantime. */
    private Behavior<LocalStore.Command> onSelectionReady(SelectionReady ready) {
        var selection = ready.select().selection();
        var files = outgoing.add(selection, ready.files());
        if (pendingSelections.remove(selection)) {
            ready.select().replyTo().tell(new StreamStore.Selected(files, ready.incomplete()));
        } else {
            outgoing.releaseAll(selection);
        }
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onSelectionFailed(SelectionFailed failure) {
        if (pendingSelections.remove(failure.select().selection())) {
            failure.select().replyTo().tell(StreamStore.IoFailed.of(failure.reason()));
        }
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onRelease(StreamStore.Release release) {
        outgoing.release(release.selection(), release.table(), release.sstable());
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onReleaseAll(StreamStore.ReleaseAll release) {
        pendingSelections.remove(release.selection());
        if (release.isSuspect()) {
            outgoing.verifyStarted(release.selection());
        }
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
                            bytes -> read.replyTo().tell(new StreamStore.ChunkRead(/* corrupt= */ false, bytes)),
                            failure -> read.replyTo().tell(StreamStore.IoFailed.of(failure))));
        } catch (IOException failure) {
            read.replyTo().tell(StreamStore.IoFailed.of(failure));
        }
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onOpen(StreamStore.Open open) {
        open.replyTo()
                .tell(new StreamStore.Opened((table, sstable) -> outgoing.source(open.selection(), table, sstable)));
        return Behaviors.same();
    }

    /**
     * Handles a command once its table exists, or once {@link #MAX_SCHEMA_CHECKS} is reached. The session waits for the
     * reply, so no later content overtakes a delayed command.
     *
     * @param checkCount the number of earlier checks that did not find the table
     */
    private Behavior<LocalStore.Command> handleWhenTableExists(StreamStore.Incoming command, int checkCount) {
        if (tasks.isEnding(command.id().session())) {
            return Behaviors.same();
        } else if (checkCount < MAX_SCHEMA_CHECKS && incoming.awaitsSchema(command.id())) {
            context.scheduleOnce(SCHEMA_CHECK_INTERVAL, context.getSelf(), new AwaitingSchema(command, checkCount + 1));
            return Behaviors.same();
        }
        return switch (command) {
            case StreamStore.Write write -> onWriteChunk(write);
            case StreamStore.Rewind rewind -> onRewind(rewind);
            case StreamStore.Commit commit -> onCommit(commit);
            default -> onReceive((StreamStore.Receive) command);
        };
    }

    private Behavior<LocalStore.Command> onReceive(StreamStore.Receive receive) {
        receive.replyTo().tell(new StreamStore.Receiving(incoming.content(receive.id())));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onRewind(StreamStore.Rewind rewind) {
        tasks.run(
                rewind.id().session(),
                Io.TaskQueue.READ,
                () -> incoming.rewind(rewind.id(), rewind.sequence()),
                Io.Outcome.of(
                        offset -> rewind.replyTo().tell(new StreamStore.Rewound(rewind.sequence(), offset)),
                        failure -> rewind.replyTo().tell(StreamStore.IoFailed.of(failure))));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onExpect(StreamStore.Expect session) {
        expectedSessions.add(session);
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onBegin(StreamStore.Begin begin) {
        incoming.begin(begin.id(), begin.reused());
        purgeCountsAtBegin.put(begin.id(), purgeCount(begin.id()));
        if (engine.rejectsOversizedStreams()) {
            // If the disk cannot even report its free space, the stream's own writes report the failure.
            io.run(Io.TaskQueue.READ, () -> incoming.admit(begin), Io.Outcome.IGNORED);
        }
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onWriteChunk(StreamStore.Write write) {
        tasks.run(
                write.id().session(),
                Io.TaskQueue.READ,
                () -> write(write),
                Io.Outcome.of(
                        write.replyTo()::tell, failure -> write.replyTo().tell(StreamStore.IoFailed.of(failure))));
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
        // Remove the file synchronously, because the peer may resend it immediately.
        var discarded = incoming.detachReceiver(discard.id(), discard.sequence());
        return deleteInBackground(() -> {
            if (discarded.isPresent()) {
                discarded.get().close();
            }
            return true;
        });
    }

    private Behavior<LocalStore.Command> onSeal(StreamStore.Seal seal) {
        tasks.run(
                seal.id().session(),
                Io.TaskQueue.READ, // This queue runs tasks concurrently, so the fsyncs of several files overlap.
                () -> seal(seal),
                Io.Outcome.of(seal.replyTo()::tell, failure -> seal.replyTo().tell(StreamStore.IoFailed.of(failure))));
        return Behaviors.same();
    }

    /** Seals a file. Some corruption shows only now, such as a frame length that points past the end of the file. */
    private StreamStore.SealOutcome seal(StreamStore.Seal seal) throws IOException {
        try {
            incoming.seal(
                    seal.id(),
                    seal.sequence(),
                    seal.file(),
                    () -> tasks.isEnding(seal.id().session()));
            return new StreamStore.Sealed(seal.sequence());
        } catch (CorruptFileException corrupt) {
            return new StreamStore.Corrupt(seal.sequence(), DiskOutcomes.messageOf(corrupt));
        }
    }

    private Behavior<LocalStore.Command> onCommit(StreamStore.Commit commit) {
        tasks.run(
                commit.id().session(),
                Io.TaskQueue.FLUSH,
                () -> commit(commit),
                Io.Outcome.of(
                        sstables -> confirmCommit(commit, sstables),
                        failure -> commit.replyTo().tell(StreamStore.IoFailed.ofCommit(failure))));
        return Behaviors.same();
    }

    private void confirmCommit(StreamStore.Commit commit, int sstables) {
        purgeCountsAtBegin.remove(commit.id());
        commit.replyTo().tell(new StreamStore.Committed(commit.id(), sstables));
    }

    /** Asserts that the table has kept its tombstones during the stream, and makes the received SSTables live. */
    private int commit(StreamStore.Commit commit) throws IOException {
        var id = commit.id();
        // For a stream that is not registered, the default makes the difference negative, so the assertion passes.
        long purgesSinceBegin = purgeCount(id) - purgeCountsAtBegin.getOrDefault(id, Long.MAX_VALUE);
        // One purge is allowed, because it may already have been in progress when the stream began.
        boolean isSafe = purgesSinceBegin <= 1 || !engine.keepsTombstonesForStreams();
        Assertion.PURGE_AWAITS_INCOMING_FILES.require(isSafe, "%s purged while %s sent it", id.table(), id.peer());
        return incoming.commit(id, commit.incomplete(), commit::requireSelection);
    }

    private long purgeCount(ReceiveId id) {
        return engine.tables().find(id.table()).map(TableStore::purgeCount).orElse(0L);
    }

    private Behavior<LocalStore.Command> onAbort(StreamStore.Abort abort) {
        var session = abort.session();
        if (abort.isCompleted()) {
            boolean hasUncommitted = purgeCountsAtBegin.keySet().stream()
                    .anyMatch(id -> id.session().equals(session));
            Assertion.SESSION_AWAITS_COMMITS.check(!hasUncommitted, "files from %s are not live", session.peer());
        }
        incoming.releaseSpace(session);
        kept.update(files -> files.beginEnding(session));
        if (kept.keepsFilesOf(session)) {
            tasks.end(session, () -> endSession(abort));
        } else {
            endSession(abort);
        }
        return Behaviors.same();
    }

    private void endSession(StreamStore.Abort abort) {
        var session = abort.session();
        expectedSessions.remove(new StreamStore.Expect(session));
        purgeCountsAtBegin.keySet().removeIf(id -> id.session().equals(session));
        deleteInBackground(() -> {
            try {
                incoming.abort(session, abort.unfinished());
                return true;
            } finally {
                tasks.onEnded(session);
            }
        });
    }

    private Behavior<LocalStore.Command> onImport(Snapshots.Import request) {
        new SnapshotImport(request, io, outgoing, incoming).start(snapshots);
        return Behaviors.same();
    }

    /** Runs a deletion in the background and ignores failures: leftover files are deleted at the next startup. */
    private Behavior<LocalStore.Command> deleteInBackground(Io.Task<Boolean> task) {
        io.run(
                Io.TaskQueue.READ,
                task,
                DiskOutcomes.pipeToSelf(context.getSelf(), any -> TidyingDue.INSTANCE, reason -> TidyingDue.INSTANCE));
        return Behaviors.same();
    }

    /** Cancels the verifications of kept files, for which a stopping store would otherwise wait. */
    void onStopping() {
        tasks.onStoreStopping();
    }

    @Override
    public void close() {
        outgoing.close();
        DiskOutcomes.close(incoming, context.getLog());
    }
}
