package io.ringsim.storage.table;

import io.ringsim.data.TableMetadata;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the live memtables and SSTables of a table as an immutable {@link View}. Each change is atomic, and is written
 * to the manifest before it is published in memory.
 *
 * <p>If the rename of a manifest or the fsync of its directory fails, a restart may find the old or the new manifest.
 * The change fails, but the SSTables of both stay on disk until the next manifest is durable.
 */
final class Tracker {
    private final TableMetadata table;
    private final TableContext context;
    private final SSTables sstables;
    private volatile View view;
    /** The times that the next manifest gets. A repair is in the manifest before it is here. */
    private volatile RepairTimes repairTimes;

    Tracker(TableMetadata table, TableContext context, SSTables sstables, List<SSTableReader> readers) {
        this.table = table;
        this.context = context;
        this.sstables = sstables;
        this.view = new View(List.of(newMemtable(sstables.currentManifest().flushed())), readers);
        this.repairTimes = RepairTimes.NONE;
        if (context.purgesAfterRepair() && !LocalStore.isSystemTable(table.id())) {
            var stored = sstables.currentManifest().repairTimes();
            this.repairTimes = stored.spans().isEmpty()
                    ? RepairTimes.unrepairedSince(context.partitioner().minimum(), context.nowSeconds())
                    : stored;
        }
    }

    RepairTimes repairTimes() {
        return repairTimes;
    }

    /** Sets the limit for writes. The manifest that replaces the purged SSTables makes it durable. */
    synchronized void setOldestWrite(long seconds) {
        repairTimes = repairTimes.withOldestWrite(seconds);
    }

    /** Durably changes the marks of the ranges, if the table records repairs. */
    synchronized void mark(List<TokenRange> ranges, UnaryOperator<RepairTimes.Mark> change) throws IOException {
        if (!repairTimes.spans().isEmpty()) {
            var changed = repairTimes.with(ranges, change);
            sstables.replace(List.of(), List.of(), manifest -> manifest.withRepairTimes(changed));
            repairTimes = changed;
        }
    }

    private Memtable newMemtable(CommitLogPosition from) {
        return new Memtable(table, from, context.clock().nanos());
    }

    View view() {
        return view;
    }

    /** Returns the memtable that accepts the write at this commit log position. */
    Memtable memtableFor(CommitLogPosition position) {
        while (true) { // Retry, because a concurrent flush may have sealed the memtable before publishing the next one.
            for (var memtable : view.memtables()) {
                if (memtable.accepts(position)) {
                    return memtable;
                }
            }
        }
    }

    /** Seals the current memtable, and installs a new one for later writes. Returns the sealed memtable. */
    synchronized Memtable switchMemtable() {
        var bound = context.log().appendedPosition();
        var sealed = view.current();
        sealed.seal(bound);
        view = view.withMemtable(newMemtable(bound));
        return sealed;
    }

    /** Removes an empty memtable from the view. */
    synchronized void drop(Memtable empty) {
        view = view.without(empty);
    }

    /**
     * Durably replaces SSTables, and removes the flushed memtable if there is one.
     *
     * @param precondition runs first, while no other change can happen
     */
    synchronized void replace(
            Collection<SSTableReader> removed,
            Collection<SSTableReader> added,
            @Nullable Memtable flushed,
            Io.Task<?> precondition)
            throws IOException {
        precondition.run();
        if (!view.sstables().containsAll(removed)) { // Dropping the table has removed all its SSTables.
            throw new TableDroppedException(table.id());
        }
        UnaryOperator<Manifest> recordFlush =
                manifest -> flushed == null ? manifest : manifest.withFlushedPosition(flushed.upTo());
        var withNewSSTables = view.withReplaced(removed, added);
        var nextView = flushed == null ? withNewSSTables : withNewSSTables.without(flushed);

        // The flushed position must neither move back nor pass a write that is only in a memtable.
        var flushedPosition = recordFlush.apply(sstables.currentManifest()).flushed();
        var unflushedFrom = nextView.memtables().get(0).from();
        boolean isSafe = !sstables.currentManifest().flushed().isAfter(flushedPosition)
                && !flushedPosition.isAfter(unflushedFrom);
        Assertion.FLUSHED_POSITION_IS_SAFE.require(
                isSafe, "%s records %s, not %s", table.id(), flushedPosition, unflushedFrom);

        sstables.replace(removed, added, manifest -> recordFlush.apply(manifest).withRepairTimes(repairTimes));
        view = nextView;
    }

    /** Durably sets aside the data that the SSTables have in normalised ranges. Returns 0, as no bytes are freed. */
    synchronized long setAside(List<TokenRange> ranges) throws IOException {
        // The node gains the ranges, and does not know which tombstones their other replicas have purged.
        var gained = new RepairTimes.Mark(context.nowSeconds(), /* isRepair= */ false);
        try {
            mark(ranges, any -> gained);
        } catch (NoSpaceLeftException full) {
            repairTimes = repairTimes.with(ranges, any -> gained); // No data can be flushed without a new manifest.
        }

        // The node receives the ranges anew, so their earlier losses no longer matter.
        var incomplete = sstables.currentManifest().incomplete();
        return setOldCopies(oldCopiesWith(ranges), incomplete.without(ranges));
    }

    private SortedMap<Long, List<TokenRange>> oldCopiesWith(List<TokenRange> ranges) throws IOException {
        var copies = new TreeMap<>(sstables.currentManifest().oldCopies());
        for (var sstable : view.sstables()) {
            if (Selection.Part.of(sstable, ranges).isPresent()) {
                var oldRanges = new ArrayList<>(sstable.oldCopy());
                oldRanges.addAll(ranges);
                copies.put(sstable.id().generation(), TokenRange.normalise(oldRanges));
            }
        }
        return copies;
    }

    /** Durably sets aside the data that the SSTables have in incomplete ranges, and adds SSTables that stay live. */
    synchronized void setAsideExcept(List<TokenRange> ranges, List<SSTableReader> added) throws IOException {
        if (!TokenRange.difference(
                        ranges, sstables.currentManifest().incomplete().ranges())
                .isEmpty()) {
            throw new IOException("a lost file of " + table.id() + " has returned during the repair; repair again");
        }
        var before = sstables.currentManifest().incomplete();
        var after = before.withSetAside(ranges, oldCopiesIn(TokenRange.difference(ranges, before.setAside())));
        var copies = oldCopiesWith(ranges);
        change(List.of(), added, manifest -> manifest.withOldCopies(copies).withIncomplete(after));
    }

    /** Returns the parts of the ranges in which an SSTable has an old copy. */
    private List<TokenRange> oldCopiesIn(List<TokenRange> ranges) {
        var copies = view.sstables().stream()
                .flatMap(sstable -> sstable.oldCopy().stream())
                .toList();
        return IncompleteRanges.intersection(ranges, TokenRange.normalise(copies));
    }

    /**
     * Durably replaces a corrupt SSTable with the copy of its readable partitions, and records the lost ranges. The loss of
     * an old copy leaves the table complete.
     *
     * @param live the SSTable's reader, or none if it could not be opened
     * @param copy no SSTable if nothing was readable
     */
    synchronized void replaceCorrupt(
            SSTableId id,
            List<SSTableReader> live,
            List<SSTableReader> copy,
            List<TokenRange> lost,
            TableAvailability availability)
            throws IOException {
        availability.checkNotDropped();
        var current = sstables.currentManifest();
        copy.forEach(sstable -> sstable.setOldCopy(current.oldCopyOf(id)));
        var needed = TokenRange.difference(lost, current.unneededIn(id));
        var incomplete = current.incomplete().withLoss(current.causeOf(id), needed, context.nowSeconds());
        change(live, copy, manifest -> manifest.withoutCorrupt(id).withIncomplete(incomplete));
    }

    /** Durably adds the data of a returned SSTable. Where a fill has set aside the other data, it is set aside too. */
    synchronized void addReturned(Loss loss, List<SSTableReader> added, TableAvailability availability)
            throws IOException {
        availability.checkNotDropped();
        var incomplete = sstables.currentManifest().incomplete();
        if (!incomplete.losses().contains(loss)) {
            throw new IOException("the incomplete ranges have changed while a returned file was read");
        }
        added.forEach(sstable -> sstable.setOldCopy(incomplete.setAside()));
        change(List.of(), added, UnaryOperator.identity());
    }

    /**
     * Durably undoes a loss whose data is live again. Where that completes a range, the data that a fill has set aside is
     * restored first, so that no read finds the range complete without it.
     */
    synchronized void undo(Loss.Cause cause, List<TokenRange> ranges) throws IOException {
        var before = sstables.currentManifest().incomplete();
        var after = before.withUndone(cause, ranges);
        restore(TokenRange.difference(before.setAside(), after.ranges()));
        setOldCopies(sstables.currentManifest().oldCopies(), after);
    }

    /** Writes a manifest, and then publishes its SSTables. A reader of the new view therefore finds its incomplete ranges. */
    synchronized void change(List<SSTableReader> removed, List<SSTableReader> added, UnaryOperator<Manifest> change)
            throws IOException {
        if (added.isEmpty()) {
            sstables.nextId(); // The next generation is the version by which an older manifest is recognized.
        }
        sstables.replace(removed, added, change);
        view = view.withReplaced(removed, added);
        view.sstables()
                .forEach(
                        sstable -> sstable.setOldCopy(sstables.currentManifest().oldCopyOf(sstable.id())));
    }

    /** Durably makes the old copies of the ranges live again. Returns 0, as no bytes are freed. */
    synchronized long restore(List<TokenRange> ranges) throws IOException {
        var copies = new TreeMap<>(sstables.currentManifest().oldCopies());
        copies.replaceAll((generation, copy) -> TokenRange.difference(copy, ranges));
        return setOldCopies(copies, sstables.currentManifest().incomplete());
    }

    /** Stores the old copies in the manifest and the readers. Returns the number of bytes freed, which is always 0. */
    private long setOldCopies(SortedMap<Long, List<TokenRange>> copies, IncompleteRanges incomplete)
            throws IOException {
        // After a failed replacement, the manifest on disk may list SSTables that are not live. It is then rewritten
        // even if the old copies are unchanged, because a restart would make all data of those SSTables live.
        var current = sstables.currentManifest();
        if (!copies.equals(current.oldCopies())
                || !incomplete.equals(current.incomplete())
                || sstables.mayListOthers()) {
            change(
                    List.of(),
                    List.of(),
                    manifest -> manifest.withOldCopies(copies).withIncomplete(incomplete));
        }
        return 0;
    }

    /**
     * Durably empties the table, and marks its commit log entries up to the position as flushed. Returns the previous
     * view.
     */
    synchronized View clear(CommitLogPosition upTo) throws IOException {
        var previous = view;
        sstables.replace(
                previous.sstables(),
                List.of(),
                manifest -> manifest.withReplaced(manifest.sstables(), List.of())
                        .withFlushedPosition(upTo)
                        .withIncomplete(IncompleteRanges.NONE));
        view = new View(List.of(newMemtable(upTo)), List.of());
        return previous;
    }
}
