package io.ringsim.storage;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Mutation;
import io.ringsim.data.Rejection;
import io.ringsim.data.TableId;
import io.ringsim.network.MemoryBudget;
import io.ringsim.probe.Probe;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.BlockingIo;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.disk.DiskTime;
import io.ringsim.storage.engine.ExecutorIo;
import io.ringsim.storage.engine.PendingWrite;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.table.Io;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The message handlers of an open {@link Storage} for reads, writes, schema changes and the node record.
 * {@link StoreStreamingHandlers} and {@link StoreMaintenanceHandlers} handle the other messages.
 */
final class OpenStore {
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private record RecordWriteFailed(IOException reason) implements LocalStore.Extension {}

    /** The timer message that retries a failed write of the node record. */
    private enum RetryRecordWrite implements LocalStore.Extension {
        INSTANCE
    }

    /** The node's record was written to disk. */
    private enum RecordWritten implements LocalStore.Extension {
        INSTANCE
    }

    private final ActorContext<LocalStore.Command> context;
    private final ExecutorIo io;
    private final DiskTime diskTime;
    private final Executor executor;
    private final Executor pointReadExecutor;
    private final NodeRecordFile recordFile;
    private final StorageEngine engine;
    private final SnapshotHandlers snapshots;
    private final StoreStreamingHandlers streams;
    private final Stage readStage;
    private final Stage writeStage;

    /** The heap memory of the writes that wait for the commit log or for memtable space. */
    private final MemoryBudget pendingWriteMemory;

    private final SuspendedRanges suspended;

    /** The newest node record. It is replaced before its write starts, so it may not be durable yet. */
    private volatile NodeRecord record;

    private boolean isRetryScheduled;

    /** The record whose write failed. Only tasks of the flush queue use this field. */
    private volatile @Nullable NodeRecord unsavedRecord;

    OpenStore(
            ActorContext<LocalStore.Command> context,
            Storage.Setup setup,
            StorageEngine engine,
            ExecutorIo io,
            Executor executor,
            NodeRecordFile recordFile,
            NodeRecord record,
            KeptDirectory keptDirectory) {
        this.context = context;
        this.suspended = new SuspendedRanges(context.getSelf());
        this.io = io;
        this.diskTime = setup.diskTime();
        this.executor = executor;
        this.pointReadExecutor = context.getSystem().dispatchers().lookup(BlockingIo.POINT_READS);
        this.recordFile = recordFile;
        this.engine = engine;
        this.record = record;
        this.snapshots = new SnapshotHandlers(setup, engine, io, Clock.of(context.getSystem()));
        this.streams = new StoreStreamingHandlers(context, engine, snapshots, io, () -> this.record, keptDirectory);
        this.pendingWriteMemory = new MemoryBudget(2 * MemoryBudget.share(context.getSystem()));
        this.readStage = new Stage(engine.limits().concurrentReads());
        this.writeStage = new Stage(engine.limits().concurrentWrites());
    }

    /**
     * Returns the behavior of the open store. The first matching handler applies, so the order matters: every command
     * passes {@link SuspendedRanges#intercept} first.
     */
    Behavior<LocalStore.Command> behavior() {
        var handlers = Behaviors.receive(LocalStore.Command.class)
                .onMessage(LocalStore.Command.class, suspended::intercept, handled -> Behaviors.same())
                .onMessage(LocalStore.Apply.class, this::onApply)
                .onMessage(LocalStore.Read.class, this::onRead)
                .onMessage(LocalStore.ReadRange.class, this::onReadRange)
                .onMessage(LocalStore.DefineTables.class, this::onDefineTables)
                .onMessage(LocalStore.GetLoad.class, this::onGetLoad)
                .onMessage(LocalStore.LoadRecord.class, this::onLoadRecord)
                .onMessage(LocalStore.SaveRecord.class, this::onSaveRecord)
                .onMessage(Maintenance.SaveRecordAndReply.class, this::onSaveRecordAndReply)
                .onMessage(RecordWriteFailed.class, this::onRecordWriteFailed)
                .onMessageEquals(RetryRecordWrite.INSTANCE, this::onRetryRecordWrite)
                .onMessageEquals(RecordWritten.INSTANCE, Behaviors::same)
                .onMessage(Maintenance.GetOpenResources.class, this::onGetOpenResources)
                .onSignal(PostStop.class, stop -> onStop());
        return new StoreMaintenanceHandlers(engine, io, suspended, () -> record)
                .addTo(streams.addTo(snapshots.addTo(handlers)))
                .build();
    }

    private Behavior<LocalStore.Command> onApply(LocalStore.Apply apply) {
        // Hints, batchlog entries and Paxos state have limits of their own.
        boolean isSystemWrite = apply.keyspace().equals(LocalStore.HINTS.id().keyspace());
        if (pendingWriteMemory.isFull() && !isSystemWrite) {
            apply.replyTo().tell(new LocalStore.Refused(new Rejection.Overloaded("Too many writes wait for the disk")));
            return Behaviors.same();
        }
        long bytes = heapBytesOf(apply.mutation());
        pendingWriteMemory.add(bytes);
        writeStage.submit(leaveStage -> executor.execute(() -> applyWrite(apply, bytes, leaveStage)));
        return Behaviors.same();
    }

    private static long heapBytesOf(Mutation mutation) {
        long bytes = MemoryBudget.REQUEST_BYTES + mutation.dataSize();
        for (var update : mutation.updates()) {
            bytes += Memtable.cellOverhead(update.partition());
        }
        return bytes;
    }

    /** Passes a write to the engine, and releases its memory and its place in the stage when it has finished. */
    private void applyWrite(LocalStore.Apply apply, long bytes, Runnable leaveStage) {
        Runnable onFinished = () -> {
            pendingWriteMemory.release(bytes);
            leaveStage.run();
        };
        try {
            var tracing = apply.tracing().forStage(Tracing.Stage.MUTATION);
            engine.apply(apply.mutation(), new WriteReply(apply.replyTo(), tracing, suspended, onFinished));
        } catch (RuntimeException bug) {
            onFinished.run();
            throw bug;
        }
    }

    private <T> void submitRead(Executor reader, Io.Task<T> task, Io.Outcome<T> reply) {
        readStage.submit(leaveStage -> io.read(reader, task, replyThenRun(reply, leaveStage)));
    }

    private static <T> Io.Outcome<T> replyThenRun(Io.Outcome<T> reply, Runnable action) {
        return Io.Outcome.of(
                result -> {
                    reply.succeeded(result);
                    action.run();
                },
                reason -> {
                    reply.failed(reason);
                    action.run();
                });
    }

    /** Rejects a read of a non-local table if this node is not a replica yet. Returns true if the read was rejected. */
    private boolean rejectIfNotReplica(TableId table, LocalStore.Recipient<? super LocalStore.Refused> replyTo) {
        var rejection = record.readRejectionReason();
        if (rejection.isEmpty() || LocalStore.isSystemTable(table)) {
            return false;
        }
        replyTo.tell(new LocalStore.Refused(rejection.get()));
        return true;
    }

    private Behavior<LocalStore.Command> onRead(LocalStore.Read read) {
        if (rejectIfNotReplica(read.query().table(), read.replyTo())) {
            return Behaviors.same();
        }
        submitRead(
                pointReadExecutor,
                () -> readPartition(read),
                Io.Outcome.of(read.replyTo()::tell, replyingRefused(read.replyTo())));
        return Behaviors.same();
    }

    private LocalStore.Rows readPartition(LocalStore.Read read) throws IOException {
        long lossId = engine.tables().lossIdFor(read.query());
        diskTime.beginRead();
        var partition = engine.read(read.query(), read.tracing().forStage(Tracing.Stage.READ));
        diskTime.endRead(partition.dataSize());
        return new LocalStore.Rows(partition, lossId);
    }

    private Behavior<LocalStore.Command> onReadRange(LocalStore.ReadRange read) {
        if (rejectIfNotReplica(read.query().table(), read.replyTo())) {
            return Behaviors.same();
        }
        submitRead(
                executor, () -> readPage(read), Io.Outcome.of(read.replyTo()::tell, replyingRefused(read.replyTo())));
        return Behaviors.same();
    }

    private LocalStore.Page readPage(LocalStore.ReadRange read) throws IOException {
        var table = read.query().table();
        boolean isUnusedSystemTable =
                LocalStore.isSystemTable(table) && engine.tables().find(table).isEmpty();
        return isUnusedSystemTable
                ? LocalStore.Page.EMPTY
                : new LocalStore.Page(engine.read(read.query(), read.tracing().forStage(Tracing.Stage.READ)));
    }

    private Behavior<LocalStore.Command> onDefineTables(LocalStore.DefineTables define) {
        snapshots.takeAutomatic(define.snapshots(), warnings -> {
            Io.Outcome<Long> reply = Io.Outcome.of(
                    bytes -> {
                        streams.forgetObsoleteTables(define.dropped());
                        define.replyTo().tell(new LocalStore.Applied(warnings));
                    },
                    replyingRefused(define.replyTo()::tell));
            engine.tables().define(this::retryFailedRecordWrite, define.dropped(), define.tables(), reply);
        });
        return Behaviors.same();
    }

    /**
     * Writes the node record again if its last write failed, and throws if this attempt fails too. Runs before a schema
     * change, because tables must not change before the schema is durable: a restart would then skip the commit log
     * entries of the new tables. Returns true only because a task needs a result.
     */
    private boolean retryFailedRecordWrite() throws IOException {
        var pending = unsavedRecord;
        return pending == null || writeRecord(pending);
    }

    /** Writes the record to disk and returns true. After a failure, the record remains in {@link #unsavedRecord}. */
    private boolean writeRecord(NodeRecord newRecord) throws IOException {
        unsavedRecord = newRecord;
        try {
            recordFile.write(newRecord);
        } catch (IOException failure) {
            engine.recordDiskFailure(failure);
            throw failure;
        }
        Probe.VOTE_SYNCED.reachIf(newRecord.metadata().vote().promised().isPresent());
        unsavedRecord = null;
        return true;
    }

    private static Consumer<IOException> replyingRefused(LocalStore.Recipient<? super LocalStore.Refused> replyTo) {
        return failure -> replyTo.tell(DiskOutcomes.toRefusal(failure));
    }

    private Behavior<LocalStore.Command> onGetLoad(LocalStore.GetLoad request) {
        request.replyTo().tell(new LocalStore.Load(engine.totalBytes()));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onLoadRecord(LocalStore.LoadRecord load) {
        load.replyTo().tell(record);
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onSaveRecord(LocalStore.SaveRecord command) {
        replaceRecord(
                command.record(),
                DiskOutcomes.pipeToSelf(context.getSelf(), written -> RecordWritten.INSTANCE, RecordWriteFailed::new));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onSaveRecordAndReply(Maintenance.SaveRecordAndReply command) {
        replaceRecord(
                command.record(),
                DiskOutcomes.replyingTo(
                        command.replyTo(), written -> new Maintenance.Done(/* bytes= */ 0), DiskOutcomes::toFailure));
        return Behaviors.same();
    }

    private void replaceRecord(NodeRecord newRecord, Io.Outcome<Boolean> outcome) {
        if (newRecord.metadata().epoch() != record.metadata().epoch()) {
            newRecord.metadata().committed().ifPresent(engine.tables()::setReplication);
        }
        record = newRecord;
        io.run(Io.TaskQueue.FLUSH, () -> writeRecord(newRecord), outcome);
    }

    private Behavior<LocalStore.Command> onRecordWriteFailed(RecordWriteFailed failure) {
        context.getLog()
                .error("failed to persist the node record, will retry: {}", DiskOutcomes.messageOf(failure.reason()));
        if (!isRetryScheduled) {
            isRetryScheduled = true;
            context.scheduleOnce(RETRY_DELAY, context.getSelf(), RetryRecordWrite.INSTANCE);
        }
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onRetryRecordWrite() {
        isRetryScheduled = false;
        return onSaveRecord(new LocalStore.SaveRecord(record));
    }

    private Behavior<LocalStore.Command> onGetOpenResources(Maintenance.GetOpenResources request) {
        request.replyTo().tell(streams.openFiles());
        return Behaviors.same();
    }

    /**
     * Stops without flushing, as in a crash: all memtable data is in the commit log. Waits for running disk tasks
     * before it releases the data directory.
     */
    private Behavior<LocalStore.Command> onStop() {
        readStage.clear();
        writeStage.clear();
        streams.onStopping();
        io.shutdown();
        streams.close();
        DiskOutcomes.close(engine, context.getLog());
        return Behaviors.same();
    }

    /** The callback that replies to the sender of a write. */
    private record WriteReply(
            LocalStore.Recipient<? super LocalStore.ApplyOutcome> replyTo,
            Tracing tracing,
            SuspendedRanges suspended,
            Runnable onFinished)
            implements PendingWrite {
        @Override
        public void check(Mutation mutation) throws IOException {
            suspended.check(mutation);
        }

        @Override
        public void onAcknowledged() {
            replyTo.tell(new LocalStore.Applied());
            onFinished.run();
        }

        @Override
        public void onRefused(IOException reason) {
            replyTo.tell(DiskOutcomes.toRefusal(reason));
            onFinished.run();
        }
    }
}
