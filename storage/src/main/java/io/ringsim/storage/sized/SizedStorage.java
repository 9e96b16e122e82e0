package io.ringsim.storage.sized;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.ReceiveBuilder;
import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.data.MerkleTree;
import io.ringsim.data.TableId;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.KeptFiles;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.StreamableFile;
import io.ringsim.storage.SuspendedRanges;
import io.ringsim.storage.disk.DiskQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The actor of a store that models only data sizes. It implements {@link LocalStore} and {@link StreamStore}.
 *
 * <p>All state that survives a crash is in the {@link SizedDisk}. The references to SSTables that are being streamed
 * and the disk queue are lost with the process.
 *
 * <p>The actor also drives the disk's rewrites, which are either one cleanup or compactions. They advance one
 * <i>slice</i> of bytes at a time: {@link #startCopy} starts a slice, and {@link SliceCopied} reports its end.
 */
public final class SizedStorage extends AbstractBehavior<LocalStore.Command> {

    /** A message that the store sends to itself. */
    sealed interface Signal extends LocalStore.Extension {}

    /** Signals that the disk has copied the slice with this number. */
    private record SliceCopied(long slice, long bytes) implements Signal {}

    /** A slice that waits for the disk, and for the throttle from {@code startNanos} on. */
    private record Slice(
            long number, long bytes, long diskEndNanos, long throttledBytes, long startNanos, long throttleNanos) {
        /** Returns the bytes that have not passed the throttle at a time. */
        long throttledBytesAt(long now) {
            long remainingNanos = startNanos + throttleNanos - now;
            return remainingNanos <= 0 ? 0 : (long) ((double) throttledBytes * remainingNanos / throttleNanos);
        }
    }

    /** Signals that a compaction may be due, or that a snapshot or a kept file may have expired. */
    private enum Check implements Signal {
        COMPACTIONS,
        SNAPSHOTS,
        KEPT_FILES
    }

    /** The bytes that cleanups and compactions copy at a time, so that they share the disk with other work. */
    private static final long SLICE_BYTES = 16 << 20;

    /** The interval of Cassandra's background compaction task ({@code CassandraDaemon#setup}). */
    private static final Duration COMPACTION_CHECK_INTERVAL = Duration.ofMinutes(1);

    private static final StreamStore.IoFailed NO_SPACE =
            new StreamStore.IoFailed(FailureCause.NO_SPACE, "No space left on device");

    private final SizedDisk disk;
    private StorageSettings settings;
    private final Clock clock;

    /** For each selection ID, the files that are not released yet, by their names. An SSTable can be selected repeatedly. */
    private final SortedMap<String, Map<SizedSSTable.Id, List<StreamableFile>>> selections = new TreeMap<>();

    /** The reference count of each SSTable that is selected for streaming. */
    private final Map<SizedSSTable.Id, Integer> references = new LinkedHashMap<>();

    private final SuspendedRanges suspended;

    private Maintenance.@Nullable Cleanup runningCleanup;

    /** The bytes that the running cleanup has freed. */
    private long freedBytes;

    /**
     * The number of the current slice. Incrementing it abandons that slice, whose {@link SliceCopied} is then ignored.
     */
    private long lastSlice;

    private @Nullable Slice runningSlice;

    /** The time of the scheduled check for compactions, which runs only while a fault keeps the disk full. */
    private long nextCheckNanos;

    private boolean isExpiryScheduled;

    private SizedStorage(ActorContext<LocalStore.Command> context, SizedDisk disk, StorageSettings settings) {
        super(context);
        this.suspended = new SuspendedRanges(context.getSelf());
        this.disk = disk;
        this.settings = settings;
        this.clock = Clock.of(context.getSystem());
        var self = context.getSelf();
        disk.configure(settings);
        disk.mount(clock::nanos, references::containsKey, () -> self.tell(Check.COMPACTIONS));
        disk.queue().clear(clock.nanos());
        expireSnapshots();
        changeKept(_ -> {});
    }

    /** Returns the behavior of a store on the disk. Only one store may use a disk at a time. */
    public static Behavior<LocalStore.Command> create(SizedDisk disk, StorageSettings settings) {
        return Behaviors.setup(context -> new SizedStorage(context, disk, settings));
    }

    @Override
    public Receive<LocalStore.Command> createReceive() {
        var builder = newReceiveBuilder().onMessage(LocalStore.Command.class, suspended::intercept, handled -> this);
        addStreamingHandlers(builder);
        addMaintenanceHandlers(builder);
        addLocalStoreHandlers(builder);
        return builder.build();
    }

    private void addStreamingHandlers(ReceiveBuilder<LocalStore.Command> builder) {
        builder.onMessage(StreamStore.Read.class, this::onRead)
                .onMessage(StreamStore.Write.class, this::onWrite)
                .onMessage(StreamStore.Open.class, open -> refuseContent(open.replyTo()))
                .onMessage(StreamStore.Receive.class, receive -> refuseContent(receive.replyTo()))
                .onMessage(StreamStore.Rewind.class, this::onRewind)
                .onMessage(StreamStore.Select.class, this::onSelect)
                .onMessage(StreamStore.Release.class, this::onRelease)
                .onMessage(StreamStore.ReleaseAll.class, this::onReleaseAll)
                .onMessage(StreamStore.Expect.class, noTombstones -> this)
                .onMessage(StreamStore.ListKept.class, list -> changeKept(files -> files.list(list)))
                .onMessage(
                        StreamStore.Retain.class,
                        retain -> changeKept(files -> files.retain(retain.session(), retain.selected())))
                .onMessage(StreamStore.Forget.class, forget -> changeKept(files -> files.forget(forget.isUseless())))
                .onMessageEquals(Check.KEPT_FILES, this::onExpiryDue)
                .onMessage(StreamStore.Begin.class, this::onBegin)
                .onMessage(StreamStore.Discard.class, this::onDiscard)
                .onMessage(StreamStore.Seal.class, this::onSeal)
                .onMessage(StreamStore.Commit.class, this::onCommit)
                .onMessage(StreamStore.Abort.class, this::onAbort);
    }

    private void addMaintenanceHandlers(ReceiveBuilder<LocalStore.Command> builder) {
        // A flush and a major compaction have no effect on a size-only store, so they succeed immediately.
        builder.onMessage(Maintenance.Cleanup.class, this::onCleanup)
                .onMessage(Maintenance.SetAside.class, this::onSetAside)
                .onMessage(Maintenance.MarkIncomplete.class, this::onMarkIncomplete)
                .onMessage(Maintenance.RestoreOldCopies.class, this::onRestore)
                .onMessage(Maintenance.CompactOldCopies.class, this::onCompactOldCopies)
                .onMessageEquals(Maintenance.StopCleanup.INSTANCE, this::onStopCleanup)
                .onMessage(Maintenance.SetCompactionThroughput.class, this::onSetCompactionThroughput)
                .onMessageEquals(Check.COMPACTIONS, this::checkCompactions)
                .onMessageEquals(Check.SNAPSHOTS, this::expireSnapshots)
                .onMessage(SliceCopied.class, this::onSliceCopied)
                .onMessage(Maintenance.Validate.class, this::onValidate)
                .onMessage(Maintenance.Recover.class, recover -> replyDone(recover.replyTo()))
                .onMessage(Maintenance.GetRepairState.class, this::onGetRepairState)
                .onMessage(Maintenance.RecordRepair.class, repair -> replyDone(repair.replyTo()))
                .onMessage(Maintenance.GetSplitToken.class, this::onGetSplitToken)
                .onMessage(Maintenance.GetOpenResources.class, this::onGetOpenResources)
                .onMessage(Maintenance.Flush.class, flush -> replyDone(flush.replyTo()))
                .onMessage(Maintenance.SaveRecordAndReply.class, this::onSaveRecordAndReply)
                .onMessage(Maintenance.Compact.class, this::refuseToCompact)
                .onMessage(Snapshots.Take.class, this::onTakeSnapshot)
                .onMessage(Snapshots.Clear.class, this::onClearSnapshot)
                .onMessage(Snapshots.Find.class, this::refuseToLoad)
                .onMessage(Snapshots.Verify.class, this::refuseToLoad)
                .onMessage(Snapshots.Import.class, this::refuseToLoad)
                .onMessage(Maintenance.Reclaim.class, noRows -> this);
    }

    private void addLocalStoreHandlers(ReceiveBuilder<LocalStore.Command> builder) {
        builder.onMessage(LocalStore.GetLoad.class, this::onGetLoad)
                .onMessage(LocalStore.LoadRecord.class, this::onLoadRecord)
                .onMessage(LocalStore.SaveRecord.class, this::onSaveRecord)
                .onMessage(LocalStore.Apply.class, apply -> refuseRows(apply.replyTo()))
                .onMessage(LocalStore.Read.class, read -> refuseRows(read.replyTo()))
                .onMessage(LocalStore.ReadRange.class, this::onReadRange)
                .onMessage(LocalStore.DefineTables.class, this::onDefineTables);
    }

    private Behavior<LocalStore.Command> onRead(StreamStore.Read read) {
        if (unreleased(read.selection(), read.table(), read.sstable()).isEmpty()) {
            read.replyTo()
                    .tell(new StreamStore.IoFailed(
                            read.sstable() + " of " + read.table() + " is no longer selected for streaming"));
            return this;
        }
        boolean isCorrupt = disk.faults().takeReadCorruption(read.offset());
        replyAfterChunk(
                read.isPaced(),
                DiskQueue.nanosFor(read.length(), settings.readBytesPerSecond()),
                read.replyTo(),
                new StreamStore.ChunkRead(isCorrupt, Bytes.EMPTY));
        return this;
    }

    private Behavior<LocalStore.Command> onWrite(StreamStore.Write write) {
        var refusal = checkWrite(write);
        if (refusal.isPresent()) {
            write.replyTo().tell(refusal.get());
            return this;
        }
        disk.appendToStream(write.id(), write.sequence(), write.length());
        replyAfterChunk(
                write.isPaced(),
                DiskQueue.nanosFor(write.length(), settings.writeBytesPerSecond()),
                write.replyTo(),
                new StreamStore.ChunkWritten());
        return this;
    }

    private Behavior<LocalStore.Command> onGetRepairState(Maintenance.GetRepairState request) {
        request.replyTo().tell(Maintenance.RepairState.WITHOUT_ROWS);
        return this;
    }

    private Behavior<LocalStore.Command> refuseContent(ActorRef<? super StreamStore.IoFailed> requester) {
        requester.tell(new StreamStore.IoFailed("this store models only sizes and has no file content"));
        return this;
    }

    private Behavior<LocalStore.Command> onRewind(StreamStore.Rewind rewind) {
        rewind.replyTo()
                .tell(new StreamStore.Rewound(
                        rewind.sequence(), disk.incoming().receivedBytes(rewind.id(), rewind.sequence())));
        return this;
    }

    /** Returns the failure with which a write is refused, or empty if it can proceed. */
    private Optional<StreamStore.IoFailed> checkWrite(StreamStore.Write write) {
        var id = write.id();
        if (!disk.incoming().isReceiving(id)) {
            return Optional.of(
                    new StreamStore.IoFailed("no incoming stream is open for " + id.table() + " from " + id.peer()));
        }
        if (disk.faults().isReadOnly()) {
            return Optional.of(new StreamStore.IoFailed(FailureCause.DISK_ERROR, "Read-only file system"));
        }
        Optional<String> rejection = disk.incoming().rejection(id);
        if (rejection.isPresent()) {
            return Optional.of(new StreamStore.IoFailed(FailureCause.NO_SPACE, rejection.get()));
        }
        return hasRoomFor(write.length()) ? Optional.empty() : Optional.of(NO_SPACE);
    }

    private boolean hasRoomFor(long bytes) {
        return bytes <= disk.freeBytes();
    }

    private Behavior<LocalStore.Command> onSelect(StreamStore.Select select) {
        var refusal = select.refusalBy(disk.record());
        if (refusal.isPresent()) {
            select.replyTo().tell(refusal.get());
            return this;
        }
        var files = disk.select(select);
        files.forEach(file -> references.merge(idOf(file), 1, Integer::sum));
        var joined = disk.ring().bundles().join(files, disk.store());
        var selected = new LinkedHashMap<SizedSSTable.Id, List<StreamableFile>>();
        joined.forEach(file ->
                selected.computeIfAbsent(idOf(file), _ -> new ArrayList<>()).add(file));
        selections.put(select.selection(), selected);
        select.replyTo().tell(new StreamStore.Selected(joined));
        return this;
    }

    private static SizedSSTable.Id idOf(StreamableFile file) {
        return new SizedSSTable.Id(file.table(), file.sstable());
    }

    private List<StreamableFile> unreleased(String selection, TableId table, String name) {
        return selections
                .getOrDefault(selection, Collections.emptyMap())
                .getOrDefault(new SizedSSTable.Id(table, name), List.of());
    }

    private Behavior<LocalStore.Command> onRelease(StreamStore.Release release) {
        var files = unreleased(release.selection(), release.table(), release.sstable());
        if (!files.isEmpty()) {
            release(files.removeFirst());
        }
        return this;
    }

    private Behavior<LocalStore.Command> onReleaseAll(StreamStore.ReleaseAll release) {
        selections
                .getOrDefault(release.selection(), Collections.emptyMap())
                .values()
                .forEach(files -> files.forEach(this::release));
        selections.remove(release.selection());
        return this;
    }

    private void release(StreamableFile file) {
        for (var part : disk.ring().bundles().partsOf(file)) {
            var reference = idOf(part);
            if (references.merge(reference, -1, Integer::sum) == 0) {
                references.remove(reference);
                disk.release(reference);
            }
        }
    }

    private Behavior<LocalStore.Command> changeKept(Consumer<KeptFiles<?>> change) {
        var untilExpiry = disk.changeKept(change);
        if (untilExpiry.isPresent() && !isExpiryScheduled) {
            isExpiryScheduled = true;
            getContext().scheduleOnce(untilExpiry.get(), getContext().getSelf(), Check.KEPT_FILES);
        }
        return this;
    }

    private Behavior<LocalStore.Command> onExpiryDue() {
        isExpiryScheduled = false;
        return changeKept(_ -> {});
    }

    private Behavior<LocalStore.Command> onBegin(StreamStore.Begin begin) {
        if (!settings.rejectsOversizedStreams()) {
            disk.beginStream(begin.id(), begin.bytes(), begin.reused());
        } else if (!begin.rejectIfTooLarge(disk.incoming().outstandingBytes(), disk.freeBytes())) {
            disk.beginStream(begin.id(), begin.stored(), begin.reused());
        }
        return this;
    }

    private Behavior<LocalStore.Command> onDiscard(StreamStore.Discard discard) {
        disk.incoming().discard(discard.id(), discard.sequence());
        return this;
    }

    private Behavior<LocalStore.Command> onSeal(StreamStore.Seal seal) {
        if (!disk.incoming().isReceiving(seal.id())) {
            return this;
        }
        if (disk.incoming().isSealed(seal.id(), seal.sequence())) {
            return verify(seal);
        }
        // The receiver builds the components that were not sent.
        long missingBytes = seal.file().stored() - disk.incoming().receivedBytes(seal.id(), seal.sequence());
        if (!hasRoomFor(missingBytes)) {
            seal.replyTo().tell(NO_SPACE);
        } else {
            disk.incoming().seal(seal.id(), seal.sequence(), seal.file());
            // Each part of a bundle queues its own fsync, because later short work would overtake one long operation.
            for (int part = 1; part < seal.file().sstableCount(); part++) {
                disk.queue().transfer(clock.nanos(), syncNanos());
            }
            replyAfter(syncNanos(), seal.replyTo(), new StreamStore.Sealed(seal.sequence()));
        }
        return this;
    }

    /** Charges the time to read a kept file, whose checksums a real store verifies. */
    private Behavior<LocalStore.Command> verify(StreamStore.Seal seal) {
        long nanos = DiskQueue.nanosFor(seal.file().stored(), settings.readBytesPerSecond());
        replyAfter(nanos, seal.replyTo(), new StreamStore.Sealed(seal.sequence()));
        return this;
    }

    private Behavior<LocalStore.Command> onCommit(StreamStore.Commit commit) {
        if (disk.incoming().isReceiving(commit.id())) {
            int sstables = disk.commitStream(commit);
            replyAfter(syncNanos(), commit.replyTo(), new StreamStore.Committed(commit.id(), sstables));
            if (disk.rewrites().hasIdleThread()) {
                disk.pacer().end(); // the compaction of the new SSTables must not wait for a large step
            }
            return checkCompactions();
        }
        return this;
    }

    private Behavior<LocalStore.Command> onAbort(StreamStore.Abort abort) {
        disk.abortStreamSession(abort);
        changeKept(_ -> {});
        // The aborted files have freed space for waiting compactions, unless an injected fault keeps the disk full.
        return disk.isRewriting() || disk.faults().isFull() ? this : continueRewrites();
    }

    /**
     * Replies with the load. If the requester already knows that load, the reply waits for the next change, as in a
     * long poll.
     */
    private Behavior<LocalStore.Command> onGetLoad(LocalStore.GetLoad get) {
        var load = new LocalStore.Load(disk.store().bytes());
        if (load.bytes() == get.known()) {
            disk.setNextChangeTask(() -> get.replyTo().tell(load));
        } else {
            get.replyTo().tell(load);
        }
        return this;
    }

    private Behavior<LocalStore.Command> onLoadRecord(LocalStore.LoadRecord load) {
        load.replyTo().tell(disk.record());
        return this;
    }

    private Behavior<LocalStore.Command> onSaveRecord(LocalStore.SaveRecord save) {
        disk.saveRecord(save.record());
        return this;
    }

    private Behavior<LocalStore.Command> onSaveRecordAndReply(Maintenance.SaveRecordAndReply save) {
        disk.saveRecord(save.record());
        return replyDone(save.replyTo());
    }

    private Behavior<LocalStore.Command> onDefineTables(LocalStore.DefineTables define) {
        define.replyTo().tell(new LocalStore.Applied());
        return this;
    }

    private Behavior<LocalStore.Command> onSetCompactionThroughput(Maintenance.SetCompactionThroughput throughput) {
        if (throughput.bytesPerSecond() == settings.cleanupBytesPerSecond()) {
            return this;
        }
        settings = settings.withCleanupBytesPerSecond(throughput.bytesPerSecond());
        disk.configure(settings);
        disk.pacer().end();
        var slice = runningSlice;
        if (slice != null && slice.number() == lastSlice && disk.isRewriting()) {
            lastSlice++;
            throttleSlice(slice.bytes(), slice.throttledBytesAt(clock.nanos()), slice.diskEndNanos());
        }
        return this;
    }

    private Behavior<LocalStore.Command> onCleanup(Maintenance.Cleanup cleanup) {
        onStopCleanup();
        var unfilledRanges = disk.record().metadata().unfilledRanges();
        for (var owned : cleanup.owned()) {
            var unfilled = Coverage.of(unfilledRanges.apply(owned.keyspace()));
            for (var table : disk.store().tablesOf(owned.keyspace())) {
                disk.reduceSetAsideData(table.id(), copy -> copy.within(unfilled));
            }
        }
        runningCleanup = cleanup;
        freedBytes = 0;
        return restartRewrites();
    }

    private Behavior<LocalStore.Command> onSetAside(Maintenance.SetAside command) {
        disk.ring().flush();
        boolean hasChanged = false;
        var rangesOf = KeyspaceRanges.index(command.ranges());
        for (var table : disk.store().tables()) {
            var ranges = Coverage.of(rangesOf.apply(table.id().keyspace()));
            if (table.bytesIn(ranges) > 0) {
                disk.setAside(table.id(), ranges);
                hasChanged = true;
            }
        }
        suspended.complete(command, new Maintenance.Done(0));
        return hasChanged ? restartRewrites() : this;
    }

    /** Does nothing, because no request reads a table without rows. */
    private Behavior<LocalStore.Command> onMarkIncomplete(Maintenance.MarkIncomplete command) {
        suspended.complete(command, new Maintenance.Done(0));
        return this;
    }

    private Behavior<LocalStore.Command> onRestore(Maintenance.RestoreOldCopies command) {
        for (var ranges : command.ranges()) {
            for (var table : disk.store().tablesOf(ranges.keyspace())) {
                disk.restore(table.id(), Coverage.of(ranges.ranges()));
            }
        }
        return replyDone(command.replyTo());
    }

    /** Deletes from the old copies all data that has expired, or that live SSTables also have. */
    private Behavior<LocalStore.Command> onCompactOldCopies(Maintenance.CompactOldCopies command) {
        for (var table : disk.store().tablesOf(command.keyspace())) {
            var live = disk.data(table.id());
            disk.reduceSetAsideData(
                    table.id(),
                    copy -> copy.during(disk.unexpiredTimes(table.id())).minus(live));
        }
        return this;
    }

    private Behavior<LocalStore.Command> onTakeSnapshot(Snapshots.Take take) {
        var name = take.spec().name();
        var tables = disk.ring().tables().stream().filter(take.isSelected()).toList();
        if (tables.isEmpty()) {
            take.replyTo().tell(Snapshots.NO_TABLE);
            return this;
        }
        if (disk.snapshots().contains(name)) {
            take.replyTo().tell(new Maintenance.Failed("snapshot " + name + " already exists"));
            return this;
        }
        disk.takeSnapshot(name, tables, take.ttl());
        replyDone(take.replyTo());
        return expireSnapshots();
    }

    private Behavior<LocalStore.Command> onClearSnapshot(Snapshots.Clear clear) {
        if (!disk.snapshots().contains(clear.name())) {
            clear.replyTo().tell(new Maintenance.Failed("there is no snapshot " + clear.name()));
            return this;
        }
        disk.clearSnapshot(clear.name());
        replyDone(clear.replyTo());
        return checkCompactions();
    }

    private Behavior<LocalStore.Command> refuseToCompact(Maintenance.Compact compact) {
        compact.replyTo().tell(new Maintenance.Failed("only a table with rows has a major compaction"));
        return this;
    }

    private Behavior<LocalStore.Command> refuseToLoad(Snapshots.Command command) {
        command.replyTo().tell(new Maintenance.Failed("only a snapshot of a table with rows can be listed or loaded"));
        return this;
    }

    /** Clears the expired snapshots, schedules the next expiry, and starts the compactions that are due. */
    private Behavior<LocalStore.Command> expireSnapshots() {
        disk.expireSnapshots()
                .ifPresent(
                        delay -> getContext().scheduleOnce(delay, getContext().getSelf(), Check.SNAPSHOTS));
        return checkCompactions();
    }

    /** Starts the compactions that are due. If a slice is running, they start when it ends. */
    private Behavior<LocalStore.Command> checkCompactions() {
        if (!disk.isRewriting()) {
            return continueRewrites();
        }
        disk.updateBacklogs();
        return this;
    }

    /** Abandons the running copies, and begins the cleanup or the compactions again. */
    private Behavior<LocalStore.Command> restartRewrites() {
        lastSlice++;
        disk.abandonRewrites();
        if (runningCleanup != null) {
            disk.beginCleanup(runningCleanup.owned());
        }
        return continueRewrites();
    }

    /**
     * Applies a finished slice. If the disk has run out of space, a cleanup fails, and compactions are planned again.
     */
    private Behavior<LocalStore.Command> onSliceCopied(SliceCopied slice) {
        if (slice.slice() != lastSlice || !disk.isRewriting()) {
            return this;
        }
        boolean fits = hasRoomFor(slice.bytes());
        disk.advanceRewrites(fits ? slice.bytes() : disk.freeBytes());
        if (fits) {
            return continueRewrites();
        }
        if (runningCleanup == null) {
            return restartRewrites();
        }
        return endCleanup(new Maintenance.Failed(FailureCause.NO_SPACE, describeCleanupShortage()));
    }

    private String describeCleanupShortage() {
        long copied = disk.rewrites().copiedBytes();
        String advice = disk.snapshots().isEmpty()
                ? ""
                : "; snapshots keep the replaced SSTables, so run nodetool clearsnapshot first";
        return NO_SPACE.reason() + ": cleanup needs "
                + Amounts.bytes(copied + disk.rewrites().remainingBytes())
                + " to rewrite up to two SSTables at a time, but "
                + Amounts.bytes(copied) + " are free" + advice;
    }

    /**
     * Completes the finished rewrites, starts new ones, and starts the next slice. Ends the cleanup if it has no work
     * left. Must not be called while a slice is running.
     */
    private Behavior<LocalStore.Command> continueRewrites() {
        freedBytes += disk.continueRewrites();
        if (runningCleanup != null) {
            return disk.isRewriting() ? startCopy() : endCleanup(new Maintenance.Done(freedBytes));
        }
        disk.updateBacklogs();
        if (disk.faults().isFull() && clock.nanos() >= nextCheckNanos) {
            nextCheckNanos = clock.nanos() + COMPACTION_CHECK_INTERVAL.toNanos();
            getContext().scheduleOnce(COMPACTION_CHECK_INTERVAL, getContext().getSelf(), Check.COMPACTIONS);
        }
        return disk.isRewriting() ? startCopy() : this;
    }

    private Behavior<LocalStore.Command> onStopCleanup() {
        return endCleanup(new Maintenance.Failed("the cleanup was stopped"));
    }

    /** Starts to copy a slice or a large step of the running rewrites. */
    private Behavior<LocalStore.Command> startCopy() {
        var self = getContext().getSelf();
        lastSlice++;
        long number = lastSlice;
        long bytes = Math.min(disk.rewrites().bytesUntilNextCompletion(), Math.max(SLICE_BYTES, disk.freeBytes() / 2));
        int threads = disk.rewrites().threads();
        boolean isLargeStep =
                disk.pacer().pace(bytes, threads, settings, length -> self.tell(new SliceCopied(number, length)));
        if (!isLargeStep) {
            long sliceBytes = Math.min(SLICE_BYTES, bytes);
            long diskNanos = disk.queue().transfer(clock.nanos(), settings.copyNanos(sliceBytes));
            throttleSlice(sliceBytes, sliceBytes, clock.nanos() + diskNanos);
        }
        return this;
    }

    /** Schedules the end of the current slice, of which some bytes have yet to pass the throttle. */
    private void throttleSlice(long bytes, long throttledBytes, long diskEndNanos) {
        long now = clock.nanos();
        long throttleNanos =
                disk.pacer().startSlice(throttledBytes, disk.rewrites().threads(), settings);
        runningSlice = new Slice(lastSlice, bytes, diskEndNanos, throttledBytes, now, throttleNanos);
        var delay = Duration.ofNanos(Math.max(throttleNanos, diskEndNanos - now));
        getContext().scheduleOnce(delay, getContext().getSelf(), new SliceCopied(lastSlice, bytes));
    }

    /** Ends the running cleanup, if any: replies to its requester with the result, and restarts the compactions. */
    private Behavior<LocalStore.Command> endCleanup(Maintenance.Result result) {
        if (runningCleanup == null) {
            return this;
        }
        runningCleanup.replyTo().tell(result);
        runningCleanup = null;
        disk.endCleanup();
        return restartRewrites();
    }

    /** Builds the Merkle trees, and charges the time to read the data that a real store would hash. */
    private Behavior<LocalStore.Command> onValidate(Maintenance.Validate validate) {
        var rejection = disk.record().readRejectionReason();
        if (rejection.isPresent()) {
            validate.replyTo().tell(new Maintenance.Failed(rejection.get()));
            return this;
        }
        var requested = Coverage.of(validate.ranges().ranges());
        var trees = new TreeMap<TableId, List<MerkleTree>>();
        long bytes = 0;
        disk.ring().flush();
        for (var table : disk.ring().tables()) {
            if (table.keyspace().equals(validate.ranges().keyspace())) {
                var data = disk.data(table);
                bytes += disk.store().table(table).bytesIn(requested);
                trees.put(
                        table,
                        validate.ranges().ranges().stream()
                                .map(range -> TableDifference.buildTree(data, range))
                                .toList());
            }
        }
        replyAfter(
                DiskQueue.nanosFor(bytes, settings.readBytesPerSecond()),
                validate.replyTo(),
                new Maintenance.Validated(trees));
        return this;
    }

    /** Splits a range at its midpoint, because the modelled data is spread evenly. */
    private Behavior<LocalStore.Command> onGetSplitToken(Maintenance.GetSplitToken request) {
        var range = request.range();
        var middle = Partitioner.of(range.right()).midpoint(range.left(), range.right());
        request.replyTo().tell(new Maintenance.SplitToken(middle));
        return this;
    }

    private Behavior<LocalStore.Command> onGetOpenResources(Maintenance.GetOpenResources get) {
        int open = references.values().stream().mapToInt(Integer::intValue).sum();
        get.replyTo()
                .tell(new Maintenance.OpenResources(
                        open, disk.incomingFileCount(), disk.incoming().kept().countOfOperations()));
        return this;
    }

    /** Replies immediately that the command has succeeded. */
    private Behavior<LocalStore.Command> replyDone(ActorRef<? super Maintenance.Result> replyTo) {
        replyTo.tell(new Maintenance.Done(0));
        return this;
    }

    private Behavior<LocalStore.Command> onReadRange(LocalStore.ReadRange read) {
        if (!LocalStore.isSystemTable(read.query().table())) {
            return refuseRows(read.replyTo());
        }
        read.replyTo().tell(LocalStore.Page.EMPTY);
        return this;
    }

    private Behavior<LocalStore.Command> refuseRows(LocalStore.Recipient<? super LocalStore.Refused> replyTo) {
        replyTo.tell(new LocalStore.Refused("this node models only data sizes and stores no rows"));
        return this;
    }

    private long syncNanos() {
        return settings.syncTime().toNanos();
    }

    /**
     * Replies after the disk time of a streamed chunk. If the chunk is paced, the stream has already waited for the
     * disk time, so the reply is immediate.
     */
    private <T> void replyAfterChunk(boolean isPaced, long nanos, ActorRef<? super T> replyTo, T reply) {
        if (isPaced) {
            replyTo.tell(reply);
        } else {
            replyAfter(nanos, replyTo, reply);
        }
    }

    /** Queues {@code nanos} of disk work, and sends the reply when that work completes. */
    private <T> void replyAfter(long nanos, ActorRef<? super T> replyTo, T reply) {
        long delay = disk.queue().transfer(clock.nanos(), nanos);
        if (delay == 0) {
            replyTo.tell(reply);
        } else {
            getContext().scheduleOnce(Duration.ofNanos(delay), replyTo, reply);
        }
    }
}
