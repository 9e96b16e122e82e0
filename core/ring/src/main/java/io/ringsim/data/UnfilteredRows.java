package io.ringsim.data;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Predicate;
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
     * Returns the static row, which is empty if the partition has no static data.
     *
     * @throws LazyRow.TooLarge if it does not fit on the heap
     */
    public Row staticRow() {
        var loaded = staticRow instanceof Row row ? row : LazyRow.load(staticRow, key);
        staticRow = loaded;
        return loaded;
    }

    /** Returns the static row, whatever its size. */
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

    /** Returns the next row or marker, whatever its size. A row that may not fit on the heap is a {@link LazyRow}. */
    public Unfiltered nextData() {
        var next = content.next();
        return next instanceof LazyRow row ? LazyRow.loadIfSmall(row) : next;
    }

    /** Returns whether there is no partition deletion, no static row and no remaining element. */
    public boolean isEmpty() {
        return deletion.isLive() && staticRow.isEmpty() && !hasNext();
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
                staticRow.without(deletion),
                first.reversed,
                new Merge(sources, table, deletion, first.reversed));
    }

    /** Returns an iterator in which expired cells become tombstones and purgeable tombstones are dropped. */
    public UnfilteredRows purge(Purge purge) {
        var retained = purge.shouldPurge(deletion) ? Deletion.LIVE : deletion;
        return new UnfilteredRows(key, retained, staticRow.purge(purge), reversed, new Purged(this, purge));
    }

    /** Returns an iterator without the rows whose clustering fails a test. Those rows are not loaded. */
    UnfilteredRows only(Predicate<Bytes> isWanted) {
        return new UnfilteredRows(key, deletion, staticRow, reversed, new LookAhead() {
            @Override
            boolean advance() {
                while (content.hasNext()) {
                    var next = content.next();
                    if (!(next instanceof RowData row) || isWanted.test(row.clustering())) {
                        offer(next);
                        return true;
                    }
                }
                return false;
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
            boolean advance() {
                while (!current.hasNext()) {
                    if (!iterator.hasNext()) {
                        return false;
                    }
                    current = iterator.next();
                }
                offer(current.content.next());
                return true;
            }
        });
    }

    /** An iterator that computes its next element in {@code hasNext}. */
    abstract static class LookAhead implements Iterator<Unfiltered> {
        private static final Unfiltered NOTHING = Row.empty(Bytes.EMPTY);

        private Unfiltered next = NOTHING;

        /** Passes the next element to {@link #offer} and returns true, or returns false at the end. */
        abstract boolean advance();

        final void offer(Unfiltered unfiltered) {
            next = unfiltered;
        }

        @Override
        public final boolean hasNext() {
            return next != NOTHING || advance();
        }

        @Override
        public final Unfiltered next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            var unfiltered = next;
            next = NOTHING;
            return unfiltered;
        }
    }

    private static final class Merge extends LookAhead {
        private final TableMetadata table;
        private final Deletion outer;
        private final boolean reversed;
        private final List<UnfilteredRows> sources;
        private final List<Unfiltered> heads;
        private final List<Deletion> open;
        private Deletion active = Deletion.LIVE;

        private Merge(List<UnfilteredRows> sources, TableMetadata table, Deletion outer, boolean reversed) {
            this.table = table;
            this.outer = outer;
            this.reversed = reversed;
            this.sources = new ArrayList<>();
            this.heads = new ArrayList<>();
            this.open = new ArrayList<>();
            for (var source : sources) {
                if (source.hasNext()) {
                    this.sources.add(source);
                    heads.add(source.content.next());
                    open.add(Deletion.LIVE);
                }
            }
        }

        @Override
        boolean advance() {
            while (!heads.isEmpty()) {
                var position = lowest();
                var merged = position.side() == 0 ? mergeRows(position) : mergeMarkers(position);
                if (merged != null) {
                    offer(merged);
                    return true;
                }
            }
            return false;
        }

        private Position lowest() {
            var lowest = heads.get(0).position();
            for (int i = 1; i < heads.size(); i++) {
                if (compare(heads.get(i).position(), lowest) < 0) {
                    lowest = heads.get(i).position();
                }
            }
            return lowest;
        }

        private int compare(Position left, Position right) {
            int order = left.compareTo(right, table.comparator());
            return reversed ? -order : order;
        }

        private @Nullable Unfiltered mergeRows(Position position) {
            RowData merged = null;
            for (int i = 0; i < heads.size(); ) {
                if (heads.get(i) instanceof RowData row && compare(row.position(), position) == 0) {
                    merged = merged == null ? row : LazyRow.merge(merged, row);
                    i += pull(i);
                } else {
                    i++;
                }
            }
            RowData left = merged == null ? Row.empty(Bytes.EMPTY) : merged.without(outer.max(active));
            return left.isEmpty() ? null : left;
        }

        private @Nullable Unfiltered mergeMarkers(Position position) {
            for (int i = 0; i < heads.size(); ) {
                if (heads.get(i) instanceof RangeTombstoneMarker marker && compare(marker.position(), position) == 0) {
                    open.set(i, reversed ? marker.before() : marker.after());
                    i += pull(i);
                } else {
                    i++;
                }
            }
            var next = Deletion.LIVE;
            for (var deletion : open) {
                next = next.max(deletion);
            }
            next = next.supersedes(outer) ? next : Deletion.LIVE;
            if (next.equals(active)) {
                return null;
            }
            var marker = reversed
                    ? new RangeTombstoneMarker(position, next, active)
                    : new RangeTombstoneMarker(position, active, next);
            active = next;
            return marker;
        }

        /**
         * Advances source {@code i}. Returns the increment for the caller's index: 1, or 0 if the source was exhausted
         * and removed.
         */
        private int pull(int i) {
            if (sources.get(i).hasNext()) {
                heads.set(i, sources.get(i).content.next());
                return 1;
            }
            sources.remove(i);
            heads.remove(i);
            open.remove(i);
            return 0;
        }
    }

    private static final class Purged extends LookAhead {
        private final UnfilteredRows source;
        private final Purge purge;

        private Purged(UnfilteredRows source, Purge purge) {
            this.source = source;
            this.purge = purge;
        }

        @Override
        boolean advance() {
            while (source.hasNext()) {
                var next = source.nextData();
                if (next instanceof RowData row) {
                    var left = row.purge(purge);
                    if (!left.isEmpty()) {
                        offer(left);
                        return true;
                    }
                } else if (next instanceof RangeTombstoneMarker marker) {
                    var before = retained(marker.before());
                    var after = retained(marker.after());
                    if (!before.equals(after)) {
                        offer(new RangeTombstoneMarker(marker.position(), before, after));
                        return true;
                    }
                }
            }
            return false;
        }

        private Deletion retained(Deletion deletion) {
            return purge.shouldPurge(deletion) ? Deletion.LIVE : deletion;
        }
    }
}
