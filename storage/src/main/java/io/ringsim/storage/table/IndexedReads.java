package io.ringsim.storage.table;

import io.ringsim.data.Bytes;
import io.ringsim.data.Candidates;
import io.ringsim.data.Key;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.probe.Probe;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.table.RangeReads.Start;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/** Executes a range read that names its {@link Candidates}, with one single-partition read for each candidate. */
final class IndexedReads implements Iterator<UnfilteredRows> {
    /** The number of keys that one index lookup returns. */
    private static final int BATCH = 128;

    private final TableStore store;
    private final RangeQuery query;
    private final Candidates candidates;
    private final Tracing trace;
    private final Deque<TokenRange> ranges;
    private final Deque<Key> keys = new ArrayDeque<>();
    /** The last key of the previous batch in the first of the ranges. */
    private Optional<Key> last = Optional.empty();

    private boolean isIndexMissing;

    private IndexedReads(TableStore store, RangeQuery query, Candidates candidates, Tracing trace) {
        this.store = store;
        this.query = query;
        this.candidates = candidates;
        this.trace = trace;
        this.ranges = new ArrayDeque<>(query.remainingRanges());
    }

    /** Reads a page of the candidates. Scans the range instead if this node does not have the complete index. */
    static RangePage read(TableStore store, RangeQuery query, Candidates candidates, Tracing trace) throws IOException {
        if (trace.isEnabled()) {
            trace.step("Executing read on " + store.table().id()
                    + (candidates instanceof Candidates.Indexed lookup
                            ? " using index " + lookup.index().name()
                            : " for the index matches of all replicas"));
        }
        var reads = new IndexedReads(store, query, candidates, trace);
        var page = RangePage.of(reads, query, store.table(), query.nowSeconds().orElseGet(store::nowSeconds));
        if (reads.isIndexMissing) {
            Probe.INDEX_INCOMPLETE.reach();
            trace.step("Index is not built yet; scanning the range");
            return RangeReads.read(store, query);
        }
        return page;
    }

    @Override
    public boolean hasNext() {
        try {
            while (keys.isEmpty() && !ranges.isEmpty() && !isIndexMissing) {
                fetch(ranges.element());
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return !keys.isEmpty();
    }

    private void fetch(TokenRange range) throws IOException {
        var from = last.map(Start::after).orElseGet(() -> start(range));
        var matches = find(from);
        isIndexMissing = matches.isEmpty();
        var batch = matches.orElse(List.of());
        batch.stream().filter(key -> range.contains(key.token())).forEach(keys::add);
        if (trace.isEnabled() && candidates instanceof Candidates.Indexed && !isIndexMissing) {
            trace.step("Index lookup found " + keys.size() + " partitions in " + range);
        }
        last = batch.size() < BATCH ? Optional.empty() : Optional.of(batch.get(BATCH - 1));
        last = last.filter(key -> range.right().isMinimum() || key.token().compareTo(range.right()) <= 0);
        if (last.isEmpty()) {
            ranges.remove();
        }
    }

    private Start start(TokenRange range) {
        return query.after()
                .filter(position -> range.contains(position.key().token()))
                .map(position -> new Start(position.key(), position.clustering().isPresent()))
                .orElseGet(() -> Start.after(new Key(range.left(), Bytes.EMPTY)));
    }

    private Optional<List<Key>> find(Start from) throws IOException {
        if (candidates instanceof Candidates.Listed listed) {
            return Optional.of(listed.keys().stream()
                    .filter(from::isReachedBy)
                    .limit(BATCH)
                    .toList());
        }
        return store.indexes().find((Candidates.Indexed) candidates, from, BATCH);
    }

    @Override
    public UnfilteredRows next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        var key = keys.remove();
        var whole = new PartitionQuery(
                query.table(), key, query.slices(), query.columns(), false, query.limit(), query.nowSeconds());
        var rest = query.after()
                .filter(position -> position.key().equals(key))
                .flatMap(RangeQuery.PagingPosition::clustering)
                .flatMap(clustering -> whole.after(clustering, store.table()));
        try {
            return store.read(rest.orElse(whole), trace).read(store.table());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
