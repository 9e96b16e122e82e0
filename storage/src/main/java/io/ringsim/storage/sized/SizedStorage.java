package io.ringsim.storage.sized;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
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
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.SuspendedRanges;
import io.ringsim.storage.disk.DiskQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The actor of a store that models only data sizes. It implements {@link LocalStore} and {@link StreamStore}.
 *
 * <p>All state that survives a crash is in the {@link SizedDisk}. The references to SSTables that are being streamed
 * and the disk queue are lost with the process.
 */
public final class SizedStorage extends AbstractBehavior<LocalStore.Command> {

    /** A message that the store sends to itself. */
    sealed interface Signal extends LocalStore.Extension {}

    /** Signals that the disk has copied the slice with this number. */
    private record SliceCopied(long slice, long bytes) implements Signal {}

    private enum Check implements Signal {
        COMPACTIONS,
        SNAPSHOTS
    }

    /** The bytes that cleanups and compactions copy at a time, so that they share the disk with other work. */
    private static final long SLICE_BYTES = 16 << 20;

    /** The interval of Cassandra's background compaction task ({@code CassandraDaemon#setup}). */
    private static final Duration COMPACTION_CHECK = Duration.ofMinutes(1);

    private static final StreamStore.IoFailed NO_SPACE =
            new StreamStore.IoFailed(FailureCause.NO_SPACE, "No space left on device");

    private final SizedDisk disk;
    private StorageSettings settings;
    private final Clock clock;
    private final SortedMap<String, List<SizedSSTable.Id>> selections = new TreeMap<>();
    private final Map<SizedSSTable.Id, Integer> references = new LinkedHashMap<>();
    private final SuspendedRanges suspended;

    private Maintenance.@Nullable Cleanup cleaning;

    /** The bytes that the running cleanup has freed. */
    private long freed;

    /** The number of the last slice that was started or abandoned. */
    private long slices;

    private long nextCheckNanos;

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
    }

    /** Returns the behavior of a store on the disk. Only one store may use a disk at a time. */
    public static Behavior<LocalStore.Command> create(SizedDisk disk, StorageSettings settings) {
        return Behaviors.setup(context -> new SizedStorage(context, disk, settings));
    }

    @Override
    public Receive<LocalStore.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(LocalStore.Command.class, suspended::intercept, handled -> this)
                .onMessage(StreamStore.Read.class, this::onRead)
                .onMessage(StreamStore.Write.class, this::onWrite)
                .onMessage(StreamStore.Open.class, open -> noContent(open.replyTo()))
                .onMessage(StreamStore.Receive.class, receive -> noContent(receive.replyTo()))
                .onMessage(StreamStore.Rewind.class, this::onRewind)
                .onMessage(StreamStore.Select.class, this::onSelect)
                .onMessage(StreamStore.Release.class, this::onRelease)
                .onMessage(StreamStore.ReleaseAll.class, this::onReleaseAll)
                .onMessage(StreamStore.Expect.class, noTombstones -> this)
                .onMessage(StreamStore.Begin.class, this::onBegin)
                .onMessage(StreamStore.Discard.class, this::onDiscard)
                .onMessage(StreamStore.Seal.class, this::onSeal)
                .onMessage(StreamStore.Commit.class, this::onCommit)
                .onMessage(StreamStore.Abort.class, this::onAbort)
                .onMessage(LocalStore.GetLoad.class, this::onGetLoad)
                .onMessage(LocalStore.LoadRecord.class, this::onRecall)
                .onMessage(LocalStore.SaveRecord.class, this::onRemember)
                .onMessage(Maintenance.Cleanup.class, this::onCleanup)
                .onMessage(Maintenance.SetAside.class, this::onSetAside)
                .onMessage(Maintenance.RestoreOldCopies.class, this::onRestore)
                .onMessage(Maintenance.CompactOldCopies.class, this::onCompactOldCopies)
                .onMessageEquals(Maintenance.StopCleanup.INSTANCE, this::onStopCleanup)
                .onMessage(Maintenance.SetCompactionThroughput.class, throttle -> {
                    settings = settings.withCleanupBytesPerSecond(throttle.bytesPerSecond());
                    disk.configure(settings);
                    return this;
                })
                .onMessageEquals(Check.COMPACTIONS, this::checkCompactions)
                .onMessageEquals(Check.SNAPSHOTS, this::expireSnapshots)
                .onMessage(SliceCopied.class, this::onSliceCopied)
                .onMessage(Maintenance.Validate.class, this::onValidate)
                .onMessage(Maintenance.GetSplitToken.class, this::onHalve)
                .onMessage(Maintenance.GetOpenResources.class, this::onGetOpen)
                .onMessage(Maintenance.Flush.class, flush -> replyDone(flush.replyTo()))
                .onMessage(Maintenance.SaveRecordAndReply.class, note -> {
                    disk.remember(note.record());
                    return replyDone(note.replyTo());
                })
                .onMessage(Maintenance.Compact.class, compact -> replyDone(compact.replyTo()))
                .onMessage(Snapshots.Take.class, this::onTakeSnapshot)
                .onMessage(Snapshots.Clear.class, this::onClearSnapshot)
                .onMessage(Snapshots.Find.class, this::refuseToLoad)
                .onMessage(Snapshots.Verify.class, this::refuseToLoad)
                .onMessage(Snapshots.Import.class, this::refuseToLoad)
                .onMessage(Maintenance.Reclaim.class, noRows -> this)
                .onMessage(LocalStore.Apply.class, apply -> refuse(apply.replyTo()))
                .onMessage(LocalStore.Read.class, read -> refuse(read.replyTo()))
                .onMessage(LocalStore.ReadRange.class, this::onReadRange)
                .onMessage(LocalStore.DefineTables.class, define -> {
                    define.replyTo().tell(new LocalStore.Applied());
                    return this;
                })
                .build();
    }

    private Behavior<LocalStore.Command> onRead(StreamStore.Read read) {
        if (!references.containsKey(new SizedSSTable.Id(read.table(), read.sstable()))) {
            read.replyTo()
                    .tell(new StreamStore.IoFailed(
                            read.sstable() + " of " + read.table() + " is no longer selected for streaming"));
            return this;
        }
        boolean corrupt = disk.faults().corruptsRead(read.table(), read.sstable(), read.offset());
        replyAfterChunk(
                read.isPaced(),
                DiskQueue.nanosFor(read.length(), settings.readBytesPerSecond()),
                read.replyTo(),
                new StreamStore.ChunkRead(corrupt, Bytes.EMPTY));
        return this;
    }

    private Behavior<LocalStore.Command> onWrite(StreamStore.Write write) {
        var refusal = rejection(write);
        if (refusal.isPresent()) {
            write.replyTo().tell(refusal.get());
            return this;
        }
        boolean corrupt = disk.faults().corruptsWrite(write.offset());
        disk.append(write.id(), write.sequence(), corrupt ? 0 : write.length());
        replyAfterChunk(
                write.isPaced(),
                DiskQueue.nanosFor(write.length(), settings.writeBytesPerSecond()),
                write.replyTo(),
                corrupt
                        ? new StreamStore.Corrupt(write.sequence(), "the data was corrupted while being written")
                        : new StreamStore.ChunkWritten());
        return this;
    }

    private Behavior<LocalStore.Command> noContent(ActorRef<? super StreamStore.IoFailed> requester) {
        requester.tell(new StreamStore.IoFailed("this store models only sizes and has no file content"));
        return this;
    }

    private Behavior<LocalStore.Command> onRewind(StreamStore.Rewind rewind) {
        rewind.replyTo()
                .tell(new StreamStore.Rewound(
                        rewind.sequence(), disk.incoming().received(rewind.id(), rewind.sequence())));
        return this;
    }

    private Optional<StreamStore.IoFailed> rejection(StreamStore.Write write) {
        var id = write.id();
        if (!disk.incoming().isReceiving(id)) {
            return Optional.of(
                    new StreamStore.IoFailed("no incoming stream is open for " + id.table() + " from " + id.peer()));
        }
        if (disk.faults().isReadOnly()) {
            return Optional.of(new StreamStore.IoFailed("Read-only file system"));
        }
        return disk.incoming()
                .rejection(id)
                .map(reason -> new StreamStore.IoFailed(FailureCause.NO_SPACE, reason))
                .or(() -> hasRoomFor(write.length()) ? Optional.empty() : Optional.of(NO_SPACE));
    }

    private boolean hasRoomFor(long bytes) {
        return bytes <= disk.free();
    }

    private Behavior<LocalStore.Command> onSelect(StreamStore.Select select) {
        var refusal = select.refusalBy(disk.record());
        if (refusal.isPresent()) {
            select.replyTo().tell(refusal.get());
            return this;
        }
        var files = disk.select(select);
        var referred = files.stream()
                .map(file -> new SizedSSTable.Id(file.table(), file.sstable()))
                .toList();
        setReferences(select.selection(), referred);
        referred.forEach(reference -> references.merge(reference, 1, Integer::sum));
        select.replyTo().tell(new StreamStore.Selected(files));
        return this;
    }

    private Behavior<LocalStore.Command> onRelease(StreamStore.Release release) {
        var reference = new SizedSSTable.Id(release.table(), release.sstable());
        var held = selections.getOrDefault(release.selection(), List.of());
        if (held.contains(reference)) {
            var rest = new ArrayList<>(held);
            rest.remove(reference);
            setReferences(release.selection(), rest);
            release(reference);
        }
        return this;
    }

    private Behavior<LocalStore.Command> onReleaseAll(StreamStore.ReleaseAll release) {
        selections.getOrDefault(release.selection(), List.of()).forEach(this::release);
        setReferences(release.selection(), List.of());
        return this;
    }

    private void setReferences(String selection, List<SizedSSTable.Id> held) {
        if (held.isEmpty()) {
            selections.remove(selection);
        } else {
            selections.put(selection, held);
        }
    }

    private void release(SizedSSTable.Id reference) {
        if (references.merge(reference, -1, (held, less) -> held + less == 0 ? null : held + less) == null) {
            disk.release(reference);
        }
    }

    private Behavior<LocalStore.Command> onBegin(StreamStore.Begin begin) {
        disk.begin(begin.id(), begin.bytes());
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
        // the receiver builds the components that were not sent
        if (!hasRoomFor(seal.data().bytes() - disk.incoming().received(seal.id(), seal.sequence()))) {
            seal.replyTo().tell(NO_SPACE);
        } else {
            disk.incoming().seal(seal.id(), seal.sequence(), seal.data());
            replyAfter(sync(), seal.replyTo(), new StreamStore.Sealed(seal.sequence()));
        }
        return this;
    }

    private Behavior<LocalStore.Command> onCommit(StreamStore.Commit commit) {
        if (disk.incoming().isReceiving(commit.id())) {
            int sstables = disk.commit(commit.id());
            replyAfter(sync(), commit.replyTo(), new StreamStore.Committed(commit.id(), sstables));
            if (disk.rewrites().hasIdleThread()) {
                disk.pacer().end(); // the compaction of the new SSTables must not wait for a large step
            }
            return checkCompactions();
        }
        return this;
    }

    private Behavior<LocalStore.Command> onAbort(StreamStore.Abort abort) {
        disk.abort(abort.plan(), abort.peer(), abort.session());
        // A compaction may have waited for the space of the aborted files. A disk that is full by a fault has none.
        return disk.isRewriting() || disk.faults().isFull() ? this : rewrite();
    }

    private Behavior<LocalStore.Command> onGetLoad(LocalStore.GetLoad get) {
        var load = new LocalStore.Load(disk.store().bytes());
        if (load.bytes() == get.known()) {
            disk.onNextChange(() -> get.replyTo().tell(load));
        } else {
            get.replyTo().tell(load);
        }
        return this;
    }

    private Behavior<LocalStore.Command> onRecall(LocalStore.LoadRecord recall) {
        recall.replyTo().tell(disk.record());
        return this;
    }

    private Behavior<LocalStore.Command> onRemember(LocalStore.SaveRecord remember) {
        disk.remember(remember.record());
        return this;
    }

    private Behavior<LocalStore.Command> onCleanup(Maintenance.Cleanup cleanup) {
        onStopCleanup();
        for (var owned : cleanup.owned()) {
            var unfilled = Coverage.of(disk.record().metadata().unfilledRanges(owned.keyspace()));
            disk.store()
                    .tablesOf(owned.keyspace())
                    .forEach(table -> disk.reduceOldCopies(table.id(), copy -> copy.within(unfilled)));
        }
        cleaning = cleanup;
        freed = 0;
        return restartRewrites();
    }

    private Behavior<LocalStore.Command> onSetAside(Maintenance.SetAside command) {
        disk.ring().flush();
        boolean hasChanged = false;
        for (var table : disk.store().tables().values()) {
            var ranges = Coverage.of(KeyspaceRanges.of(table.id().keyspace(), command.ranges()));
            if (table.bytesIn(ranges) > 0) {
                disk.setAside(table.id(), ranges);
                hasChanged = true;
            }
        }
        suspended.end(command, new Maintenance.Done(0));
        return hasChanged ? restartRewrites() : this;
    }

    private Behavior<LocalStore.Command> onRestore(Maintenance.RestoreOldCopies command) {
        for (var ranges : command.ranges()) {
            disk.store()
                    .tablesOf(ranges.keyspace())
                    .forEach(table -> disk.restore(table.id(), Coverage.of(ranges.ranges())));
        }
        return replyDone(command.replyTo());
    }

    /** Deletes the old copies as far as live SSTables have the same writes. */
    private Behavior<LocalStore.Command> onCompactOldCopies(Maintenance.CompactOldCopies command) {
        for (var table : disk.store().tablesOf(command.keyspace())) {
            var live = disk.data(table.id());
            disk.reduceOldCopies(
                    table.id(), copy -> copy.during(disk.unexpired(table.id())).minus(live));
        }
        return this;
    }

    private Behavior<LocalStore.Command> onTakeSnapshot(Snapshots.Take take) {
        var name = take.spec().name();
        var tables = disk.ring().tables().stream().filter(take.isSelected()).toList();
        if (tables.isEmpty() || disk.snapshots().contains(name)) {
            take.replyTo()
                    .tell(
                            tables.isEmpty()
                                    ? Snapshots.NO_TABLE
                                    : new Maintenance.Failed("snapshot " + name + " already exists"));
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

    private Behavior<LocalStore.Command> refuseToLoad(Snapshots.Command command) {
        command.replyTo().tell(new Maintenance.Failed("only a snapshot of a table with rows can be listed or loaded"));
        return this;
    }

    private Behavior<LocalStore.Command> expireSnapshots() {
        disk.expireSnapshots()
                .ifPresent(
                        delay -> getContext().scheduleOnce(delay, getContext().getSelf(), Check.SNAPSHOTS));
        return checkCompactions();
    }

    /** A running slice starts the compactions that are due when it ends. */
    private Behavior<LocalStore.Command> checkCompactions() {
        if (!disk.isRewriting()) {
            return rewrite();
        }
        disk.updateBacklogs();
        return this;
    }

    /** Abandons the running copies, and begins the cleanup or the compactions again. */
    private Behavior<LocalStore.Command> restartRewrites() {
        slices++;
        disk.abandonRewrites();
        if (cleaning != null) {
            disk.beginCleanup(cleaning.owned());
        }
        return rewrite();
    }

    private Behavior<LocalStore.Command> onSliceCopied(SliceCopied slice) {
        if (slice.slice() != slices || !disk.isRewriting()) {
            return this;
        }
        boolean fits = hasRoomFor(slice.bytes());
        disk.copy(fits ? slice.bytes() : disk.free());
        if (fits) {
            return rewrite();
        }
        if (cleaning == null) {
            return restartRewrites();
        }
        long copied = disk.rewrites().copied();
        return endCleanup(new Maintenance.Failed(NO_SPACE.reason() + ": cleanup needs "
                + Amounts.bytes(copied + disk.rewrites().remaining()) + " to rewrite up to two SSTables at a time, but "
                + Amounts.bytes(copied) + " are free"
                + (disk.snapshots().isEmpty()
                        ? ""
                        : "; snapshots keep the replaced SSTables, so run nodetool clearsnapshot first")));
    }

    /** Continues the cleanup or the compactions. No slice may be running. */
    private Behavior<LocalStore.Command> rewrite() {
        freed += disk.continueRewrites();
        if (cleaning != null) {
            return disk.isRewriting() ? copy() : endCleanup(new Maintenance.Done(freed));
        }
        disk.updateBacklogs();
        if (disk.faults().isFull() && clock.nanos() >= nextCheckNanos) {
            nextCheckNanos = clock.nanos() + COMPACTION_CHECK.toNanos();
            getContext().scheduleOnce(COMPACTION_CHECK, getContext().getSelf(), Check.COMPACTIONS);
        }
        return disk.isRewriting() ? copy() : this;
    }

    private Behavior<LocalStore.Command> onStopCleanup() {
        return endCleanup(new Maintenance.Failed("the cleanup was stopped"));
    }

    /** Starts to copy a slice or a large step of the running rewrites. */
    private Behavior<LocalStore.Command> copy() {
        var self = getContext().getSelf();
        long number = ++slices;
        long bytes = Math.min(disk.rewrites().untilNextEnd(), Math.max(SLICE_BYTES, disk.free() / 2));
        int threads = disk.rewrites().threads();
        if (!disk.pacer().pace(bytes, threads, settings, length -> self.tell(new SliceCopied(number, length)))) {
            long slice = Math.min(SLICE_BYTES, bytes);
            long nanos = Math.max(
                    disk.pacer().startSlice(slice, threads, settings),
                    disk.queue().transfer(clock.nanos(), settings.copyNanos(slice)));
            getContext().scheduleOnce(Duration.ofNanos(nanos), self, new SliceCopied(number, slice));
        }
        return this;
    }

    private Behavior<LocalStore.Command> endCleanup(Maintenance.Result result) {
        if (cleaning == null) {
            return this;
        }
        cleaning.replyTo().tell(result);
        cleaning = null;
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
                                .map(range -> TableDifference.tree(data, range))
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
    private Behavior<LocalStore.Command> onHalve(Maintenance.GetSplitToken halve) {
        var range = halve.range();
        var middle = Partitioner.of(range.right()).midpoint(range.left(), range.right());
        halve.replyTo().tell(new Maintenance.SplitToken(middle));
        return this;
    }

    private Behavior<LocalStore.Command> onGetOpen(Maintenance.GetOpenResources get) {
        int open = references.values().stream().mapToInt(Integer::intValue).sum();
        get.replyTo().tell(new Maintenance.OpenResources(open, disk.temporaries()));
        return this;
    }

    /** Replies with success at once: a flush and a major compaction have no effect on a size-only store. */
    private Behavior<LocalStore.Command> replyDone(ActorRef<? super Maintenance.Result> replyTo) {
        replyTo.tell(new Maintenance.Done(0));
        return this;
    }

    private Behavior<LocalStore.Command> onReadRange(LocalStore.ReadRange read) {
        if (!LocalStore.isSystemTable(read.query().table())) {
            return refuse(read.replyTo());
        }
        read.replyTo().tell(LocalStore.Page.EMPTY);
        return this;
    }

    private Behavior<LocalStore.Command> refuse(ActorRef<? super LocalStore.Refused> replyTo) {
        replyTo.tell(new LocalStore.Refused("this node models only data sizes and stores no rows"));
        return this;
    }

    private long sync() {
        return settings.syncTime().toNanos();
    }

    private <T> void replyAfterChunk(boolean isPaced, long nanos, ActorRef<? super T> replyTo, T answer) {
        if (isPaced) {
            replyTo.tell(answer);
        } else {
            replyAfter(nanos, replyTo, answer);
        }
    }

    /** Queues {@code nanos} of disk work, and sends the reply when that work completes. */
    private <T> void replyAfter(long nanos, ActorRef<? super T> replyTo, T answer) {
        long delay = disk.queue().transfer(clock.nanos(), nanos);
        if (delay == 0) {
            replyTo.tell(answer);
        } else {
            getContext().scheduleOnce(Duration.ofNanos(delay), replyTo, answer);
        }
    }
}
