package io.ringsim.data;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * An iterator over a partition or a slice of it, like Cassandra's {@code UnfilteredRowIterator}. The partition deletion
 * and static row are available immediately. Rows and markers are read lazily, so a partition can be larger than memory.
 * A range tombstone that crosses a bound of the slice is opened or closed by a marker at that bound.
 */
@API(status = API.Status.INTERNAL)
public final class UnfilteredRows implements Iterator<Unfiltered> {
    private final Key key;
    private final Deletion deletion;
    private RowData staticRow;
    private final boolean reversed;
    private final Iterator<? extends Unfiltered> content;

    public UnfilteredRows(
            Key key, Deletion deletion, RowData staticRow, boolean reversed, Iterator<? extends Unfiltered> content) {
        this.key = key;
        this.deletion = deletion;
        this.staticRow = staticRow;
        this.reversed = reversed;
        this.content = content;
    }

    /** Returns an iterator over an empty partition. */
    public static UnfilteredRows empty(Key key, boolean reversed) {
        return new UnfilteredRows(key, Deletion.LIVE, Row.empty(Bytes.EMPTY), reversed, Collections.emptyIterator());
    }

    public Key key() {
        return key;
    }

    public Deletion deletion() {
        return deletion;
    }

    /**
     * Returns the static row, which is empty if the partition has no static data. Loads its cells on first use.
     *
     * @throws LazyRow.TooLarge if the row does not fit on the heap
     */
    public Row staticRow() {
        var loaded = staticRow instanceof Row row ? row : LazyRow.load(staticRow, key);
        staticRow = loaded;
        return loaded;
    }

    /**
     * Returns the static row like {@link #staticRow()}, but returns a row that may not fit on the heap as a {@link
     * LazyRow} instead of failing.
     */
    public RowData staticRowData() {
        staticRow = LazyRow.loadIfSmall(staticRow);
        return staticRow;
    }

    /** Returns whether iteration is in reverse clustering order. The markers are the same in both directions. */
    public boolean isReversed() {
        return reversed;
    }

    @Override
    public boolean hasNext() {
        return content.hasNext();
    }

    /**
     * Returns the next {@link Row} or marker.
     *
     * @throws LazyRow.TooLarge if a row does not fit on the heap
     */
    @Override
    public Unfiltered next() {
        var next = content.next();
        return next instanceof LazyRow row ? LazyRow.load(row, key) : next;
    }

    /**
     * Returns the next row or marker like {@link #next()}, but returns a row that may not fit on the heap as a {@link
     * LazyRow} instead of failing.
     */
    public Unfiltered nextData() {
        var next = content.next();
        return next instanceof LazyRow row ? LazyRow.loadIfSmall(row) : next;
    }

    /** Returns whether there is no partition deletion, no static row and no remaining element. */
    public boolean isEmpty() {
        return deletion.isLive() && staticRow.isEmpty() && !hasNext();
    }

    /** Returns the remaining rows under another partition deletion. Drops nothing that the deletion shadows. */
    public UnfilteredRows withDeletion(Deletion other) {
        return new UnfilteredRows(key, other, staticRow, reversed, content);
    }

    /**
     * Merges several versions of a partition. Rows with the same clustering are reconciled, and shadowed data is
     * dropped.
     *
     * @param sources at least one iterator, all with the same key, slice and direction
     */
    public static UnfilteredRows merge(List<UnfilteredRows> sources, TableMetadata table) {
        var first = sources.get(0);
        if (sources.size() == 1) {
            return first;
        }
        var deletion = Deletion.LIVE;
        RowData staticRow = Row.empty(Bytes.EMPTY);
        for (var source : sources) {
            deletion = deletion.max(source.deletion);
            staticRow = LazyRow.merge(staticRow, source.staticRow);
        }
        return new UnfilteredRows(
                first.key,
                deletion,
                staticRow.dropShadowedBy(deletion),
                first.reversed,
                new Merge(sources, table, deletion, first.reversed));
    }

    /** Returns an iterator in which expired cells become tombstones and purgeable tombstones are dropped. */
    public UnfilteredRows purge(Purge purge) {
        return new UnfilteredRows(
                key, purge.apply(deletion), staticRow.purge(purge), reversed, new Purged(this, purge));
    }

    /**
     * Restricts a forward iterator to sorted, non-empty slices. The rows outside them are not loaded, and the range
     * tombstones are clipped.
     */
    UnfilteredRows restrictTo(List<Slice> slices, Comparator<Bytes> order) {
        return new UnfilteredRows(key, deletion, staticRow, reversed, new LookAhead() {
            private @Nullable Unfiltered head;
            private Deletion openDeletion = Deletion.LIVE;
            private int sliceIndex;
            private boolean isInside;

            @Override
            @Nullable
            Unfiltered computeNext() {
                Unfiltered next = null;
                while (next == null && sliceIndex < slices.size()) {
                    head = head == null && content.hasNext() ? content.next() : head;
                    var slice = slices.get(sliceIndex);
                    next = isInside ? takeOrLeave(slice.to()) : skipOrEnter(slice.from());
                }
                return next;
            }

            private @Nullable Unfiltered skipOrEnter(Position start) {
                if (head != null && head.position().compareTo(start, order) <= 0) {
                    takeHead();
                    return null;
                }
                isInside = true;
                return openDeletion.isLive() ? null : new RangeTombstoneMarker(start, Deletion.LIVE, openDeletion);
            }

            private @Nullable Unfiltered takeOrLeave(Position end) {
                if (head != null && head.position().compareTo(end, order) < 0) {
                    return takeHead();
                }
                isInside = false;
                sliceIndex++;
                return openDeletion.isLive() ? null : new RangeTombstoneMarker(end, openDeletion, Deletion.LIVE);
            }

            private @Nullable Unfiltered takeHead() {
                var taken = head;
                head = null;
                openDeletion = taken instanceof RangeTombstoneMarker marker ? marker.after() : openDeletion;
                return taken;
            }
        });
    }

    /** Concatenates several slices of one partition, given in reading order. */
    public static UnfilteredRows concat(List<UnfilteredRows> parts) {
        var first = parts.get(0);
        if (parts.size() == 1) {
            return first;
        }
        var iterator = parts.iterator();
        return new UnfilteredRows(first.key, first.deletion, first.staticRow, first.reversed, new LookAhead() {
            private UnfilteredRows current = iterator.next();

            @Override
            @Nullable
            Unfiltered computeNext() {
                while (!current.hasNext()) {
                    if (!iterator.hasNext()) {
                        return null;
                    }
                    current = iterator.next();
                }
                return current.content.next();
            }
        });
    }

    /** An iterator that computes its next element in {@code hasNext}. */
    abstract static class LookAhead implements Iterator<Unfiltered> {
        /** The element that has been computed but not yet returned, or null if there is none. */
        private @Nullable Unfiltered pending;

        /** Consumes input until it yields an element, and returns that element. Returns null at the end. */
        abstract @Nullable Unfiltered computeNext();

        @Override
        public final boolean hasNext() {
            if (pending == null) {
                pending = computeNext();
            }
            return pending != null;
        }

        @Override
        public final Unfiltered next() {
            var unfiltered = pending != null ? pending : computeNext();
            if (unfiltered == null) {
                throw new NoSuchElementException();
            }
            pending = null;
            return unfiltered;
        }
    }

    /** The position of a merge in one of its sources. */
    private static final class Cursor {
        private final Iterator<? extends Unfiltered> content;
        private Unfiltered head;
        private boolean isExhausted;

        /** The deletion of the range tombstone that this source has opened and not yet closed, or {@code LIVE}. */
        private Deletion openDeletion = Deletion.LIVE;

        private Cursor(Iterator<? extends Unfiltered> nonEmptyContent) {
            content = nonEmptyContent;
            head = content.next();
        }

        private void advance() {
            if (content.hasNext()) {
                head = content.next();
            } else {
                isExhausted = true;
            }
        }
    }

    /** A k-way merge of sorted sources. Its loops use indices, to avoid allocating an iterator for each element. */
    private static final class Merge extends LookAhead {
        private final TableMetadata table;
        private final Deletion partitionDeletion;
        private final boolean reversed;
        private final List<Cursor> cursors = new ArrayList<>();

        /**
         * The deletion of the range tombstone that the merged output has opened and not yet closed, or {@code LIVE}.
         */
        private Deletion activeDeletion = Deletion.LIVE;

        private Merge(List<UnfilteredRows> sources, TableMetadata table, Deletion partitionDeletion, boolean reversed) {
            this.table = table;
            this.partitionDeletion = partitionDeletion;
            this.reversed = reversed;
            for (var source : sources) {
                if (source.hasNext()) {
                    cursors.add(new Cursor(source.content));
                }
            }
        }

        @Override
        @Nullable
        Unfiltered computeNext() {
            while (!cursors.isEmpty()) {
                var position = lowestPosition();
                var merged = position.isAtRow() ? mergeRows(position) : mergeMarkers(position);
                if (merged != null) {
                    return merged;
                }
            }
            return null;
        }

        private Position lowestPosition() {
            var lowest = cursors.get(0).head.position();
            for (int i = 1; i < cursors.size(); i++) {
                var position = cursors.get(i).head.position();
                if (compare(position, lowest) < 0) {
                    lowest = position;
                }
            }
            return lowest;
        }

        private int compare(Position left, Position right) {
            int order = left.compareTo(right, table.comparator());
            return reversed ? -order : order;
        }

        /**
         * Consumes the row at a position from every source that has one, and returns the merged row. Returns null if a
         * partition or range deletion shadows all of the row.
         */
        private @Nullable Unfiltered mergeRows(Position position) {
            RowData merged = null;
            for (int i = 0; i < cursors.size(); i++) {
                var cursor = cursors.get(i);
                if (cursor.head instanceof RowData row && compare(row.position(), position) == 0) {
                    merged = merged == null ? row : LazyRow.merge(merged, row);
                    cursor.advance();
                }
            }
            cursors.removeIf(cursor -> cursor.isExhausted);

            RowData surviving = merged == null
                    ? Row.empty(Bytes.EMPTY)
                    : merged.dropShadowedBy(partitionDeletion.max(activeDeletion));
            return surviving.isEmpty() ? null : surviving;
        }

        /**
         * Consumes the marker at a position from every source that has one, and returns the marker for the merged
         * output. Returns null if the newest open range deletion does not change at this position.
         */
        private @Nullable Unfiltered mergeMarkers(Position position) {
            for (int i = 0; i < cursors.size(); i++) {
                var cursor = cursors.get(i);
                if (cursor.head instanceof RangeTombstoneMarker marker && compare(marker.position(), position) == 0) {
                    cursor.openDeletion = reversed ? marker.before() : marker.after();
                    cursor.advance();
                }
            }
            cursors.removeIf(cursor -> cursor.isExhausted);

            var nextDeletion = Deletion.LIVE;
            for (var cursor : cursors) {
                nextDeletion = nextDeletion.max(cursor.openDeletion);
            }
            if (!nextDeletion.supersedes(partitionDeletion)) {
                nextDeletion = Deletion.LIVE;
            }
            if (nextDeletion.equals(activeDeletion)) {
                return null;
            }
            var marker = reversed
                    ? new RangeTombstoneMarker(position, nextDeletion, activeDeletion)
                    : new RangeTombstoneMarker(position, activeDeletion, nextDeletion);
            activeDeletion = nextDeletion;
            return marker;
        }
    }

    /** Purges each element of a source, and skips the elements of which nothing remains. */
    private static final class Purged extends LookAhead {
        private final UnfilteredRows source;
        private final Purge purge;

        private Purged(UnfilteredRows source, Purge purge) {
            this.source = source;
            this.purge = purge;
        }

        @Override
        @Nullable
        Unfiltered computeNext() {
            while (source.hasNext()) {
                var next = source.nextData();
                if (next instanceof RowData row) {
                    var purged = row.purge(purge);
                    if (!purged.isEmpty()) {
                        return purged;
                    }
                } else if (next instanceof RangeTombstoneMarker marker) {
                    var before = purge.apply(marker.before());
                    var after = purge.apply(marker.after());
                    if (!before.equals(after)) {
                        return new RangeTombstoneMarker(marker.position(), before, after);
                    }
                }
            }
            return null;
        }
    }
}
