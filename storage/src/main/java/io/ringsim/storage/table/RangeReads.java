package io.ringsim.storage.table;

import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.LimitedPartition;
import io.ringsim.data.Partition;
import io.ringsim.data.Purge;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Slice;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The range reads of a table, which merge all memtables and SSTables in token order. In this class, as in {@link
 * SSTableReader#scan}, an empty list of ranges stands for the whole ring.
 */
final class RangeReads {
    private RangeReads() {}

    /** Reads one page that is limited by the number of partitions. Omits empty partitions. */
    static List<Partition> read(TableStore store, RangeScan scan) throws IOException {
        var page = new ArrayList<Partition>();
        try (var snapshot = Snapshot.of(store)) {
            var remainingRanges = scan.after()
                    .map(last -> RangeQuery.remainingRanges(scan.range(), last))
                    .orElse(scan.range().unwrap());
            for (var range : remainingRanges) {
                var after = scan.after().filter(last -> range.contains(last.token()));
                var partitions = partitions(store, snapshot, List.of(range), after.map(Start::after));
                while (page.size() < scan.partitions() && partitions.hasNext()) {
                    addToPage(store, scan, partitions.next(), page);
                }
            }
        }
        return page;
    }

    /** Reads one page that is limited by the number of rows, and may start inside a partition. */
    static RangePage read(TableStore store, PartitionReads reads, RangeQuery query) throws IOException {
        try (var snapshot = Snapshot.of(store)) {
            var parts = new ArrayList<Iterator<UnfilteredRows>>();
            for (var range : query.remainingRanges()) {
                var last = query.after()
                        .filter(position -> range.contains(position.key().token()));
                if (last.flatMap(RangeQuery.PagingPosition::clustering).isPresent()) {
                    // A scan would read the partition from its first row again.
                    parts.add(List.of(reads.readForPage(snapshot, last.get().key(), query, Tracing.NONE))
                            .iterator());
                }
                parts.add(
                        partitions(store, snapshot, List.of(range), last.map(position -> Start.after(position.key()))));
            }
            long now = query.nowSeconds().orElseGet(store::nowSeconds);
            return RangePage.of(
                    new PurgingIterator(parts.iterator(), key -> store.readPurge(key, now)), query, store.table(), now);
        }
    }

    private static void addToPage(TableStore store, RangeScan scan, UnfilteredRows rows, List<Partition> page) {
        var slicedRows = rows;
        if (!scan.slice().equals(Slice.ALL)) {
            slicedRows = Partition.of(rows).read(scan.slice(), /* reversed= */ false, store.table());
        }
        var partition = LimitedPartition.of(
                        slicedRows.purge(store.readPurge(rows.key())),
                        List.of(),
                        scan.rows(),
                        Long.MAX_VALUE,
                        store.nowSeconds(),
                        store.table().comparator())
                .partition();
        if (!partition.isEmpty()) {
            page.add(partition);
        }
    }

    /** The start of a scan: at a key or after it. */
    record Start(Key key, boolean inclusive) {
        static Start after(Key key) {
            return new Start(key, /* inclusive= */ false);
        }

        boolean isReachedBy(Key other) {
            int comparison = other.compareTo(key);
            return inclusive ? comparison >= 0 : comparison > 0;
        }
    }

    /**
     * Returns the merged partitions of the ranges, without data shadowed by tombstones.
     *
     * @param normalisedRanges non-wrapping ranges, or an empty list for all partitions
     * @param from the key at or after which the scan starts
     */
    static Iterator<UnfilteredRows> partitions(
            TableStore store, Snapshot snapshot, List<TokenRange> normalisedRanges, Optional<Start> from)
            throws IOException {
        var sources = new ArrayList<Iterator<UnfilteredRows>>();
        for (var memtable : snapshot.memtables()) {
            sources.add(scanMemtable(store, memtable, normalisedRanges, from));
        }
        for (var sstable : snapshot.sstables()) {
            scanSSTable(store, sstable, normalisedRanges, from).ifPresent(sources::add);
        }
        sources.add(Collections.emptyIterator());
        return new ShadowedDataFilter(new MergedPartitions(store.table(), sources), store);
    }

    /** Returns the live partitions of an SSTable in the ranges, or empty if the SSTable has set aside all the ranges. */
    private static Optional<Iterator<UnfilteredRows>> scanSSTable(
            TableStore store, SSTableReader sstable, List<TokenRange> normalisedRanges, Optional<Start> from)
            throws IOException {
        var ranges = from.map(start -> rangesFrom(normalisedRanges, start.key().token()))
                .orElse(normalisedRanges);
        if (!sstable.oldCopy().isEmpty()) {
            ranges = sstable.liveParts(ranges.isEmpty() ? store.wholeRing() : ranges);
            if (ranges.isEmpty()) {
                return Optional.empty();
            }
        }
        var scanner = sstable.scan(ranges);
        if (from.isEmpty()) {
            return Optional.of(scanner);
        }
        return Optional.of(new FilteringIterator<>(scanner, rows -> from.get().isReachedBy(rows.key()), rows -> rows));
    }

    /** Returns the ranges that end at or after the token. The token is included, because other keys may share it. */
    private static List<TokenRange> rangesFrom(List<TokenRange> ranges, Token token) {
        if (ranges.isEmpty()) {
            return ranges;
        }
        return ranges.stream()
                .filter(range -> range.right().isMinimum() || range.right().compareTo(token) >= 0)
                .toList();
    }

    /** Returns the partitions of a memtable that lie in the ranges. */
    private static Iterator<UnfilteredRows> scanMemtable(
            TableStore store, Memtable memtable, List<TokenRange> ranges, Optional<Start> from) {
        var partitions = from.isPresent()
                ? memtable.iteratorFrom(from.get().key(), from.get().inclusive())
                : fromFirstRange(memtable, ranges);
        return new FilteringIterator<>(
                partitions,
                partition ->
                        ranges.isEmpty() || anyContains(ranges, partition.key().token()),
                partition -> partition.read(store.table()));
    }

    private static Iterator<Partition> fromFirstRange(Memtable memtable, List<TokenRange> ranges) {
        return ranges.isEmpty() || ranges.get(0).left().isMinimum()
                ? memtable.iterator()
                : memtable.iteratorFrom(new Key(ranges.get(0).left(), Bytes.EMPTY), /* inclusive= */ true);
    }

    private static boolean anyContains(List<TokenRange> ranges, Token token) {
        return ranges.stream().anyMatch(range -> range.contains(token));
    }

    /** An iterator that filters the elements of another iterator and converts them lazily. */
    private static final class FilteringIterator<T> implements Iterator<UnfilteredRows> {
        private final Iterator<T> source;
        private final Predicate<T> filter;
        private final Function<T, UnfilteredRows> converter;
        private @Nullable T next;

        private FilteringIterator(Iterator<T> source, Predicate<T> filter, Function<T, UnfilteredRows> converter) {
            this.source = source;
            this.filter = filter;
            this.converter = converter;
        }

        @Override
        public boolean hasNext() {
            while (next == null && source.hasNext()) {
                var candidate = source.next();
                if (filter.test(candidate)) {
                    next = candidate;
                }
            }
            return next != null;
        }

        @Override
        public UnfilteredRows next() {
            if (!hasNext() || next == null) {
                throw new NoSuchElementException();
            }
            var current = next;
            next = null;
            return converter.apply(current);
        }
    }

    /** An iterator that removes the data shadowed by each partition's own tombstones. */
    private record ShadowedDataFilter(Iterator<UnfilteredRows> source, TableStore store)
            implements Iterator<UnfilteredRows> {
        @Override
        public boolean hasNext() {
            return source.hasNext();
        }

        @Override
        public UnfilteredRows next() {
            var rows = source.next();
            return UnfilteredRows.merge(
                    List.of(rows, UnfilteredRows.empty(rows.key(), /* reversed= */ false)), store.table());
        }
    }

    /** An iterator that concatenates several scans and removes purgeable tombstones. */
    private static final class PurgingIterator implements Iterator<UnfilteredRows> {
        private final Iterator<Iterator<UnfilteredRows>> parts;
        private final Function<Key, Purge> purge;
        private Iterator<UnfilteredRows> current = Collections.emptyIterator();

        private PurgingIterator(Iterator<Iterator<UnfilteredRows>> parts, Function<Key, Purge> purge) {
            this.parts = parts;
            this.purge = purge;
        }

        @Override
        public boolean hasNext() {
            while (!current.hasNext() && parts.hasNext()) {
                current = parts.next();
            }
            return current.hasNext();
        }

        @Override
        public UnfilteredRows next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            var rows = current.next();
            return rows.purge(purge.apply(rows.key()));
        }
    }
}
