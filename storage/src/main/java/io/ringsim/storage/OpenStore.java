package io.ringsim.storage;

import akka.actor.typed.ActorRef;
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
    private enum Written implements LocalStore.Extension {
        INSTANCE
    }

    private final ActorContext<LocalStore.Command> context;
    private final ExecutorIo io;
    private final DiskTime diskTime;
    private final Executor executor;
    private final Executor pointReads;
    private final NodeRecordFile records;
    private final StorageEngine engine;
    private final SnapshotHandlers snapshots;
    private final StoreStreamingHandlers streams;
    private final Stage reads;
    private final Stage writes;

    /** The writes that wait for the commit log or for memtable space. */
    private final MemoryBudget pendingWrites;

    private final SuspendedRanges suspended;
    private final WithheldTables withheld;

    private volatile NodeRecord record;
    private boolean retryScheduled;

    /** The record whose write failed. Only tasks of the flush queue use this field. */
    private volatile @Nullable NodeRecord unsaved;

    OpenStore(
            ActorContext<LocalStore.Command> context,
            Storage.Setup setup,
            StorageEngine engine,
            ExecutorIo io,
            Executor executor,
            NodeRecordFile records,
            NodeRecord record) {
        this.context = context;
        this.suspended = new SuspendedRanges(context.getSelf());
        this.withheld = setup.withheld();
        this.io = io;
        this.diskTime = setup.diskTime();
        this.executor = executor;
        this.pointReads = context.getSystem().dispatchers().lookup(BlockingIo.POINT_READS);
        this.records = records;
        this.engine = engine;
        this.record = record;
        this.snapshots = new SnapshotHandlers(setup, engine, io, Clock.of(context.getSystem()));
        this.streams = new StoreStreamingHandlers(context, engine, snapshots, io, () -> this.record, withheld);
        this.pendingWrites = new MemoryBudget(2 * MemoryBudget.share(context.getSystem()));
        this.reads = new Stage(engine.limits().concurrentReads());
        this.writes = new Stage(engine.limits().concurrentWrites());
    }

    Behavior<LocalStore.Command> behavior() {
        var handlers = Behaviors.receive(LocalStore.Command.class)
                .onMessage(LocalStore.Command.class, suspended::intercept, handled -> Behaviors.same())
                .onMessage(LocalStore.Apply.class, this::onApply)
                .onMessage(
                        LocalStore.Read.class,
                        read -> withheld.areReadBy(read.query()),
                        read -> withhold(read.replyTo()))
                .onMessage(
                        LocalStore.ReadRange.class,
                        read -> withheld.contains(read.query().table()),
                        read -> withhold(read.replyTo()))
                .onMessage(LocalStore.Read.class, this::onRead)
                .onMessage(LocalStore.ReadRange.class, this::onReadRange)
                .onMessage(LocalStore.DefineTables.class, this::onDefine)
                .onMessage(LocalStore.GetLoad.class, this::onGetLoad)
                .onMessage(LocalStore.LoadRecord.class, this::onRecall)
                .onMessage(LocalStore.SaveRecord.class, this::onRemember)
                .onMessage(Maintenance.SaveRecordAndReply.class, this::onNote)
                .onMessage(RecordWriteFailed.class, this::onRecordWriteFailed)
                .onMessageEquals(RetryRecordWrite.INSTANCE, () -> {
                    retryScheduled = false;
                    return onRemember(new LocalStore.SaveRecord(record));
                })
                .onMessageEquals(Written.INSTANCE, Behaviors::same)
                .onMessage(Maintenance.GetOpenResources.class, this::onGetOpen)
                .onSignal(PostStop.class, stop -> onStop());
        return new StoreMaintenanceHandlers(engine, io, suspended, () -> record, withheld)
                .addTo(streams.addTo(snapshots.addTo(handlers)))
                .build();
    }

    private Behavior<LocalStore.Command> onApply(LocalStore.Apply apply) {
        // Hints, batchlog entries and Paxos state have limits of their own.
        if (pendingWrites.isFull()
                && !apply.keyspace().equals(LocalStore.HINTS.id().keyspace())) {
            apply.replyTo().tell(new LocalStore.Refused(new Rejection.Overloaded("Too many writes wait for the disk")));
            return Behaviors.same();
        }
        long bytes = MemoryBudget.REQUEST_BYTES
                + apply.mutation().dataSize()
                + apply.mutation().updates().stream()
                        .mapToLong(update -> Memtable.cellOverhead(update.partition()))
                        .sum();
        pendingWrites.add(bytes);
        writes.submit(leaveStage -> executor.execute(() -> {
            Runnable ended = () -> {
                pendingWrites.release(bytes);
                leaveStage.run();
            };
            try {
                engine.apply(
                        apply.mutation(),
                        new WriteReply(apply.replyTo(), apply.tracing().on(Tracing.Stage.MUTATION), suspended, ended));
            } catch (RuntimeException bug) {
                ended.run();
                throw bug;
            }
        }));
        return Behaviors.same();
    }

    private <T> void read(Executor reader, Io.Task<T> task, Io.Outcome<T> reply) {
        reads.submit(ended -> io.read(
                reader,
                task,
                Io.Outcome.<T>of(
                        result -> {
                            reply.succeeded(result);
                            ended.run();
                        },
                        reason -> {
                            reply.failed(reason);
                            ended.run();
                        })));
    }

    /** Rejects a read of a non-local table if this node is not a replica yet. Returns true if the read was rejected. */
    private boolean rejectIfNotReplica(TableId table, ActorRef<? super LocalStore.Refused> replyTo) {
        var rejection = record.readRejectionReason().filter(any -> !LocalStore.isSystemTable(table));
        rejection.ifPresent(reason -> replyTo.tell(new LocalStore.Refused(reason)));
        return rejection.isPresent();
    }

    private Behavior<LocalStore.Command> withhold(ActorRef<? super LocalStore.Refused> replyTo) {
        replyTo.tell(new LocalStore.Refused(withheld.reason()));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onRead(LocalStore.Read read) {
        if (rejectIfNotReplica(read.query().table(), read.replyTo())) {
            return Behaviors.same();
        }
        read(
                pointReads,
                () -> {
                    diskTime.beginRead();
                    var partition = engine.read(read.query(), read.tracing().on(Tracing.Stage.READ));
                    diskTime.endRead(partition.dataSize());
                    return partition;
                },
                Io.Outcome.of(rows -> read.replyTo().tell(new LocalStore.Rows(rows)), refusing(read.replyTo())));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onReadRange(LocalStore.ReadRange read) {
        if (rejectIfNotReplica(read.query().table(), read.replyTo())) {
            return Behaviors.same();
        }
        read(executor, () -> readPage(read), Io.Outcome.of(read.replyTo()::tell, refusing(read.replyTo())));
        return Behaviors.same();
    }

    private LocalStore.Page readPage(LocalStore.ReadRange read) throws IOException {
        var table = read.query().table();
        return LocalStore.isSystemTable(table) && engine.tables().find(table).isEmpty()
                ? LocalStore.Page.EMPTY
                : new LocalStore.Page(engine.read(read.query(), read.tracing().on(Tracing.Stage.READ)));
    }

    private Behavior<LocalStore.Command> onDefine(LocalStore.DefineTables define) {
        snapshots.takeAutomatic(
                define.snapshots(),
                () -> engine.tables()
                        .define(
                                this::requireSavedRecord,
                                define.dropped(),
                                define.tables(),
                                applied(define.replyTo())));
        return Behaviors.same();
    }

    /**
     * Retries a failed write of the record. Tables must not change before the schema is durable: a restart would then
     * skip the commit log entries of the new tables.
     */
    private boolean requireSavedRecord() throws IOException {
        var pending = unsaved;
        return pending == null || save(pending);
    }

    private boolean save(NodeRecord next) throws IOException {
        unsaved = next;
        try {
            records.write(next);
        } catch (IOException failed) {
            engine.countFailure(failed);
            throw failed;
        }
        Probe.VOTE_SYNCED.reachIf(next.metadata().vote().promised().isPresent());
        unsaved = null;
        return true;
    }

    private static Io.Outcome<Long> applied(ActorRef<? super LocalStore.ApplyOutcome> replyTo) {
        return Io.Outcome.of(bytes -> replyTo.tell(new LocalStore.Applied()), refusing(replyTo));
    }

    private static Consumer<IOException> refusing(ActorRef<? super LocalStore.Refused> replyTo) {
        return failed -> replyTo.tell(DiskOutcomes.refused(failed));
    }

    private Behavior<LocalStore.Command> onGetLoad(LocalStore.GetLoad get) {
        get.replyTo().tell(new LocalStore.Load(engine.bytes()));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onRecall(LocalStore.LoadRecord recall) {
        recall.replyTo().tell(record);
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onRemember(LocalStore.SaveRecord remember) {
        write(
                remember.record(),
                DiskOutcomes.pipeToSelf(context.getSelf(), written -> Written.INSTANCE, RecordWriteFailed::new));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onNote(Maintenance.SaveRecordAndReply note) {
        write(
                note.record(),
                DiskOutcomes.replyingTo(note.replyTo(), written -> new Maintenance.Done(0), Maintenance.Failed::new));
        return Behaviors.same();
    }

    private void write(NodeRecord next, Io.Outcome<Boolean> outcome) {
        record = next;
        io.run(Io.TaskQueue.FLUSH, () -> save(next), outcome);
    }

    private Behavior<LocalStore.Command> onRecordWriteFailed(RecordWriteFailed failed) {
        context.getLog()
                .error("failed to persist the node record, will retry: {}", DiskOutcomes.messageOf(failed.reason()));
        if (!retryScheduled) {
            retryScheduled = true;
            context.scheduleOnce(RETRY_DELAY, context.getSelf(), RetryRecordWrite.INSTANCE);
        }
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onGetOpen(Maintenance.GetOpenResources get) {
        get.replyTo().tell(streams.openFiles());
        return Behaviors.same();
    }

    /**
     * Stops without flushing, as in a crash: all memtable data is in the commit log. Waits for running disk tasks
     * before it releases the data directory.
     */
    private Behavior<LocalStore.Command> onStop() {
        reads.clear();
        writes.clear();
        io.shutdown();
        streams.close();
        DiskOutcomes.close(engine, context.getLog());
        return Behaviors.same();
    }

    /** The callback that replies to the sender of a write. */
    private record WriteReply(
            ActorRef<? super LocalStore.ApplyOutcome> replyTo,
            Tracing tracing,
            SuspendedRanges suspended,
            Runnable ended)
            implements PendingWrite {
        @Override
        public void check(Mutation mutation) throws IOException {
            suspended.check(mutation);
        }

        @Override
        public void acknowledged() {
            replyTo.tell(new LocalStore.Applied());
            ended.run();
        }

        @Override
        public void refused(IOException reason) {
            replyTo.tell(DiskOutcomes.refused(reason));
            ended.run();
        }
    }
}
