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
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.DiscardedRanges;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.disk.DiskQueue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The actor of a store that models only data sizes. It implements {@link LocalStore} and {@link StreamStore}.
 *
 * <p>All state that survives a crash is in the {@link SizedDisk}. The references to SSTables that are being streamed
 * and the disk queue are lost with the process.
 */
public final class SizedStorage extends AbstractBehavior<LocalStore.Command> {

    private record Reference(TableId table, String sstable) implements Comparable<Reference> {
        @Override
        public int compareTo(Reference other) {
            int byTable = table.compareTo(other.table);
            return byTable != 0 ? byTable : sstable.compareTo(other.sstable);
        }
    }

    /**
     * A cleanup or a discard that has not ended.
     *
     * @param plan returns the work that is left to do in a store
     */
    private record CleanupTask(
            boolean isDiscard, Function<SizedStore, CleanupPlan> plan, Consumer<Maintenance.Result> reply) {}

    /** The running task: the SSTables that remain, the bytes of the first that have been copied, and the bytes freed so far. */
    private record Cleaning(CleanupTask task, List<CleanupPlan.Rewrite> remaining, long copied, long freed) {}

    /** Signals that the disk has copied a slice for the cleanup with this number. */
    record SliceCopied(int cleanup, long bytes) implements LocalStore.Extension {}

    /** The bytes that a cleanup copies at a time, so that it shares the disk with other work. */
    private static final long CLEANUP_SLICE = 16 << 20;

    private static final StreamStore.IoFailed NO_SPACE =
            new StreamStore.IoFailed(FailureCause.NO_SPACE, "No space left on device");

    private final SizedDisk disk;
    private StorageSettings settings;
    private final Clock clock;
    private final SortedMap<String, List<Reference>> selections = new TreeMap<>();
    private final SortedMap<Reference, Integer> references = new TreeMap<>();
    private final DiscardedRanges discarded;

    /** The tasks that wait for the running one. A discard goes first, because an operation waits for it. */
    private final Deque<CleanupTask> waiting = new ArrayDeque<>();

    private @Nullable Cleaning cleaning;
    private int cleanups;

    private SizedStorage(ActorContext<LocalStore.Command> context, SizedDisk disk, StorageSettings settings) {
        super(context);
        this.discarded = new DiscardedRanges(context.getSelf());
        this.disk = disk;
        this.settings = settings;
        this.clock = Clock.of(context.getSystem());
        disk.mount();
        disk.queue().clear(clock.nanos());
    }

    /** Returns the behavior of a store on the disk. Only one store may use a disk at a time. */
    public static Behavior<LocalStore.Command> create(SizedDisk disk, StorageSettings settings) {
        return Behaviors.setup(context -> new SizedStorage(context, disk, settings));
    }

    @Override
    public Receive<LocalStore.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(LocalStore.Command.class, discarded::intercept, handled -> this)
                .onMessage(StreamStore.Read.class, this::onRead)
                .onMessage(StreamStore.Write.class, this::onWrite)
                .onMessage(StreamStore.Open.class, open -> noContent(open.replyTo()))
                .onMessage(StreamStore.Receive.class, receive -> noContent(receive.replyTo()))
                .onMessage(StreamStore.Rewind.class, this::onRewind)
                .onMessage(StreamStore.Select.class, this::onSelect)
                .onMessage(StreamStore.Release.class, this::onRelease)
                .onMessage(StreamStore.ReleaseAll.class, this::onReleaseAll)
                .onMessage(StreamStore.Begin.class, this::onBegin)
                .onMessage(StreamStore.Discard.class, this::onDiscard)
                .onMessage(StreamStore.Seal.class, this::onSeal)
                .onMessage(StreamStore.Commit.class, this::onCommit)
                .onMessage(StreamStore.Abort.class, this::onAbort)
                .onMessage(LocalStore.GetLoad.class, this::onGetLoad)
                .onMessage(LocalStore.LoadRecord.class, this::onRecall)
                .onMessage(LocalStore.SaveRecord.class, this::onRemember)
                .onMessage(Maintenance.Cleanup.class, this::onCleanup)
                .onMessage(Maintenance.Discard.class, this::onDiscardRanges)
                .onMessageEquals(Maintenance.StopCleanup.INSTANCE, this::onStopCleanup)
                .onMessage(Maintenance.SetCompactionThroughput.class, throttle -> {
                    settings = settings.withCleanupBytesPerSecond(throttle.bytesPerSecond());
                    return this;
                })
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
                .onMessage(Snapshots.Command.class, command -> {
                    command.replyTo()
                            .tell(new Maintenance.Failed(
                                    "snapshots need a table with rows; size-only tables have no files"));
                    return this;
                })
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
        if (!references.containsKey(new Reference(read.table(), read.sstable()))) {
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
                .tell(new StreamStore.Rewound(rewind.sequence(), disk.received(rewind.id(), rewind.sequence())));
        return this;
    }

    private Optional<StreamStore.IoFailed> rejection(StreamStore.Write write) {
        var id = write.id();
        if (!disk.isReceiving(id)) {
            return Optional.of(
                    new StreamStore.IoFailed("no incoming stream is open for " + id.table() + " from " + id.peer()));
        }
        if (disk.faults().isReadOnly()) {
            return Optional.of(new StreamStore.IoFailed("Read-only file system"));
        }
        return disk.rejection(id)
                .map(reason -> new StreamStore.IoFailed(FailureCause.NO_SPACE, reason))
                .or(() -> hasRoomFor(write.length()) ? Optional.empty() : Optional.of(NO_SPACE));
    }

    private boolean hasRoomFor(long bytes) {
        return bytes <= disk.free(settings.capacity());
    }

    private Behavior<LocalStore.Command> onSelect(StreamStore.Select select) {
        var refusal = select.refusalBy(disk.record());
        if (refusal.isPresent()) {
            select.replyTo().tell(refusal.get());
            return this;
        }
        var files = select.requests().stream()
                .flatMap(request ->
                        disk.store().filesFor(request.keyspace(), request.ranges(), settings.model()).stream())
                .toList();
        var referred = files.stream()
                .map(file -> new Reference(file.table(), file.sstable()))
                .toList();
        setReferences(select.selection(), referred);
        referred.forEach(reference -> references.merge(reference, 1, Integer::sum));
        select.replyTo().tell(new StreamStore.Selected(files));
        return this;
    }

    private Behavior<LocalStore.Command> onRelease(StreamStore.Release release) {
        var reference = new Reference(release.table(), release.sstable());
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

    private void setReferences(String selection, List<Reference> held) {
        if (held.isEmpty()) {
            selections.remove(selection);
        } else {
            selections.put(selection, held);
        }
    }

    private void release(Reference reference) {
        if (references.merge(reference, -1, (held, less) -> held + less == 0 ? null : held + less) == null) {
            disk.drop(reference.table(), reference.sstable());
        }
    }

    private Behavior<LocalStore.Command> onBegin(StreamStore.Begin begin) {
        disk.begin(begin.id(), begin.bytes(), settings);
        return this;
    }

    private Behavior<LocalStore.Command> onDiscard(StreamStore.Discard discard) {
        disk.discard(discard.id(), discard.sequence());
        return this;
    }

    private Behavior<LocalStore.Command> onSeal(StreamStore.Seal seal) {
        if (!disk.isReceiving(seal.id())) {
            return this;
        }
        // the receiver builds the components that were not sent
        if (!hasRoomFor(seal.stored() - disk.received(seal.id(), seal.sequence()))) {
            seal.replyTo().tell(NO_SPACE);
        } else {
            disk.seal(seal.id(), seal.sequence(), seal.coverage(), seal.stored());
            replyAfter(sync(), seal.replyTo(), new StreamStore.Sealed(seal.sequence()));
        }
        return this;
    }

    private Behavior<LocalStore.Command> onCommit(StreamStore.Commit commit) {
        if (disk.isReceiving(commit.id())) {
            int sstables = disk.commit(commit.id());
            replyAfter(sync(), commit.replyTo(), new StreamStore.Committed(commit.id(), sstables));
        }
        return this;
    }

    private Behavior<LocalStore.Command> onAbort(StreamStore.Abort abort) {
        disk.abort(abort.plan(), abort.peer(), abort.session());
        return this;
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
        waiting.addLast(
                new CleanupTask(false, store -> CleanupPlan.of(store, cleanup.owned()), cleanup.replyTo()::tell));
        return cleaning == null ? startNextCleanup() : this;
    }

    private Behavior<LocalStore.Command> onDiscardRanges(Maintenance.Discard discard) {
        var task = new CleanupTask(
                true, store -> CleanupPlan.without(store, discard.ranges()), result -> discarded.end(discard, result));
        if (task.plan().apply(disk.store()).rewrites().isEmpty()) {
            task.reply().accept(new Maintenance.Done(0));
            return this;
        }
        if (cleaning != null) {
            waiting.addFirst(cleaning.task());
            abandonCopy();
        }
        waiting.addFirst(task);
        return startNextCleanup();
    }

    private Behavior<LocalStore.Command> startNextCleanup() {
        var task = waiting.poll();
        return task == null
                ? this
                : clean(new Cleaning(task, task.plan().apply(disk.store()).rewrites(), 0, 0));
    }

    private Behavior<LocalStore.Command> onSliceCopied(SliceCopied slice) {
        if (cleaning == null || slice.cleanup() != cleanups) {
            return this;
        }
        return clean(new Cleaning(
                cleaning.task(), cleaning.remaining(), cleaning.copied() + slice.bytes(), cleaning.freed()));
    }

    private Behavior<LocalStore.Command> onStopCleanup() {
        var stopped = new Maintenance.Failed("the cleanup was stopped");
        waiting.stream()
                .filter(task -> !task.isDiscard())
                .forEach(task -> task.reply().accept(stopped));
        waiting.removeIf(task -> !task.isDiscard());
        return cleaning == null || cleaning.task().isDiscard() ? this : endCleanup(cleaning, stopped);
    }

    /** Replaces the SSTables whose copies are complete, and starts to copy the next slice. */
    private Behavior<LocalStore.Command> clean(Cleaning state) {
        var remaining = state.remaining();
        long copied = state.copied();
        long freed = state.freed();
        while (!remaining.isEmpty() && copied == remaining.get(0).kept()) {
            disk.reserveForCleanup(0);
            freed += replace(remaining.get(0));
            remaining = remaining.subList(1, remaining.size());
            copied = 0;
        }
        if (remaining.isEmpty()) {
            return endCleanup(state, new Maintenance.Done(freed));
        }
        var next = remaining.get(0);
        if (copied == 0 && !hasRoomFor(next.kept())) {
            return endCleanup(
                    state,
                    new Maintenance.Failed(NO_SPACE.reason() + ": cleanup needs " + Amounts.bytes(next.kept())
                            + " to rewrite " + next.sstable()));
        }
        disk.reserveForCleanup(next.kept());
        cleaning = new Cleaning(state.task(), remaining, copied, freed);
        copy(next.kept() - copied);
        return this;
    }

    /** Starts to copy a slice or a large step of the bytes that are left of an SSTable. */
    private void copy(long bytes) {
        var self = getContext().getSelf();
        int cleanup = cleanups;
        if (!disk.cleanupPacer().pace(bytes, settings, length -> self.tell(new SliceCopied(cleanup, length)))) {
            long slice = Math.min(CLEANUP_SLICE, bytes);
            long nanos = Math.max(
                    settings.cleanupTime(slice).toNanos(),
                    disk.queue().transfer(clock.nanos(), settings.copyNanos(slice)));
            getContext().scheduleOnce(Duration.ofNanos(nanos), self, new SliceCopied(cleanup, slice));
        }
    }

    /** Replaces an SSTable with its copy, and returns the bytes freed. Background writes may have grown it meanwhile. */
    private long replace(CleanupPlan.Rewrite rewrite) {
        var reference =
                new Reference(rewrite.sstable().table(), rewrite.sstable().name());
        var current = disk.store().table(reference.table()).sstables().stream()
                .filter(any -> any.name().equals(reference.sstable()))
                .findFirst()
                .orElseThrow();
        var done = rewrite.of(current);
        disk.shrink(current, done.inside(), done.kept(), references.containsKey(reference));
        return current.bytes() - done.kept();
    }

    private Behavior<LocalStore.Command> endCleanup(Cleaning state, Maintenance.Result result) {
        abandonCopy();
        state.task().reply().accept(result);
        return startNextCleanup();
    }

    private void abandonCopy() {
        disk.reserveForCleanup(0);
        cleaning = null;
        cleanups++;
    }

    /** Builds the Merkle trees, and charges the time to read the data that a real store would hash. */
    private Behavior<LocalStore.Command> onValidate(Maintenance.Validate validate) {
        var requested = Coverage.of(validate.ranges().ranges());
        var trees = new TreeMap<TableId, List<MerkleTree>>();
        long bytes = 0;
        for (var table : disk.store().tablesOf(validate.ranges().keyspace())) {
            bytes += table.bytesIn(requested);
            trees.put(table.id(), table.trees(validate.ranges().ranges()));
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

    /** Replies with success at once: flush and compaction have no effect on a size-only store. */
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
