package io.ringsim.storage.table;

import io.ringsim.data.TableMetadata;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.memtable.Memtable;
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

    Tracker(TableMetadata table, TableContext context, SSTables sstables, List<SSTableReader> readers) {
        this.table = table;
        this.context = context;
        this.sstables = sstables;
        this.view = new View(List.of(memtable(sstables.current().flushed())), readers);
    }

    private Memtable memtable(CommitLogPosition from) {
        return new Memtable(table, from, context.clock().nanos());
    }

    View view() {
        return view;
    }

    /** Returns the memtable that accepts the write at this commit log position. */
    Memtable accepting(CommitLogPosition position) {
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
        var bound = context.log().appended();
        var sealed = view.current();
        sealed.seal(bound);
        view = view.switchedTo(memtable(bound));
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
        UnaryOperator<Manifest> mark = manifest -> flushed == null ? manifest : manifest.flushedTo(flushed.upTo());
        var changed = view.replacing(removed, added);
        var next = flushed == null ? changed : changed.without(flushed);
        var position = mark.apply(sstables.current()).flushed();
        var unflushed = next.memtables().get(0).from();
        boolean isSafe = !sstables.current().flushed().isAfter(position) && !position.isAfter(unflushed);
        Assertion.FLUSHED_POSITION_IS_SAFE.require(isSafe, "%s records %s, not %s", table.id(), position, unflushed);
        sstables.replace(removed, added, mark);
        view = next;
    }

    /** Durably sets aside the data that the SSTables have in normalised ranges. */
    synchronized long setAside(List<TokenRange> ranges) throws IOException {
        var copies = new TreeMap<>(sstables.current().oldCopies());
        for (var sstable : view.sstables()) {
            if (Selection.Part.of(sstable, ranges).isPresent()) {
                var oldRanges = new ArrayList<>(sstable.oldCopy());
                oldRanges.addAll(ranges);
                copies.put(sstable.id().generation(), TokenRange.normalise(oldRanges));
            }
        }
        return setOldCopies(copies);
    }

    /** Durably makes the old copies of the ranges live again. */
    synchronized long restore(List<TokenRange> ranges) throws IOException {
        var copies = new TreeMap<>(sstables.current().oldCopies());
        copies.replaceAll((generation, copy) -> TokenRange.difference(copy, ranges));
        return setOldCopies(copies);
    }

    /** Returns the number of bytes freed, which is 0. */
    private long setOldCopies(SortedMap<Long, List<TokenRange>> copies) throws IOException {
        // Other SSTables that the manifest on disk may list would become live after a crash.
        if (!copies.equals(sstables.current().oldCopies()) || sstables.mayListOthers()) {
            sstables.replace(List.of(), List.of(), manifest -> manifest.withOldCopies(copies));
            view.sstables()
                    .forEach(sstable -> sstable.setOldCopy(sstables.current().oldCopyOf(sstable.id())));
        }
        return 0;
    }

    /**
     * Durably empties the table, and marks its commit log entries up to the position as flushed. Returns the previous
     * view.
     */
    synchronized View empty(CommitLogPosition upTo) throws IOException {
        var previous = view;
        sstables.replace(previous.sstables(), List.of(), manifest -> manifest.flushedTo(upTo));
        view = new View(List.of(memtable(upTo)), List.of());
        return previous;
    }
}
