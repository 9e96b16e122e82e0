package io.ringsim.storage.table;

import io.ringsim.data.Bytes;
import io.ringsim.data.Candidates;
import io.ringsim.data.Key;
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

/**
 * A range read that visits only the partitions of its {@link Candidates}: the keys that a secondary index returns, or
 * that the query lists. It fetches the keys in batches, and executes one single-partition read for each key.
 */
final class IndexedReads implements Iterator<UnfilteredRows> {
    /** The number of keys that one index lookup returns. */
    private static final int BATCH_SIZE = 128;

    private final TableStore store;
    private final PartitionReads reads;
    private final Snapshot snapshot;
    private final RangeQuery query;
    private final Candidates candidates;
    private final Tracing trace;
    private final Deque<TokenRange> remainingRanges;
    private final Deque<Key> pendingKeys = new ArrayDeque<>();
    /** The last key of the previous batch, or empty if no batch of the current range has been fetched yet. */
    private Optional<Key> previousBatchEnd = Optional.empty();

    private boolean isIndexMissing;

    private IndexedReads(
            TableStore store,
            PartitionReads reads,
            Snapshot snapshot,
            RangeQuery query,
            Candidates candidates,
            Tracing trace) {
        this.store = store;
        this.reads = reads;
        this.snapshot = snapshot;
        this.query = query;
        this.candidates = candidates;
        this.trace = trace;
        this.remainingRanges = new ArrayDeque<>(query.remainingRanges());
    }

    /** Reads a page of the candidates. Scans the range instead if this node does not have the complete index. */
    static RangePage read(
            TableStore store, PartitionReads reads, RangeQuery query, Candidates candidates, Tracing trace)
            throws IOException {
        if (trace.isEnabled()) {
            var source = candidates instanceof Candidates.Indexed lookup
                    ? " using index " + lookup.index().name()
                    : " for the index matches of all replicas";
            trace.step("Executing read on " + store.table().id() + source);
        }
        try (var snapshot = Snapshot.of(store)) {
            var partitions = new IndexedReads(store, reads, snapshot, query, candidates, trace);
            var page = RangePage.of(
                    partitions, query, store.table(), query.nowSeconds().orElseGet(store::nowSeconds));
            if (!partitions.isIndexMissing) {
                return page;
            }
        }
        Probe.INDEX_INCOMPLETE.reach();
        trace.step("Index is not built yet; scanning the range");
        return RangeReads.read(store, reads, query);
    }

    @Override
    public boolean hasNext() {
        try {
            while (pendingKeys.isEmpty() && canFetch()) {
                fetchBatch(remainingRanges.element());
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return !pendingKeys.isEmpty();
    }

    private boolean canFetch() {
        return !remainingRanges.isEmpty() && !isIndexMissing;
    }

    /** Queues the next batch of keys in the range, and removes the range if that batch is its last. */
    private void fetchBatch(TokenRange range) throws IOException {
        var from = previousBatchEnd.map(Start::after).orElseGet(() -> startOf(range));
        var matches = findKeys(from);
        isIndexMissing = matches.isEmpty();
        var batch = matches.orElse(List.of());
        for (var key : batch) {
            if (range.contains(key.token())) {
                pendingKeys.add(key);
            }
        }
        boolean usedIndex = candidates instanceof Candidates.Indexed && !isIndexMissing;
        if (trace.isEnabled() && usedIndex) {
            trace.step("Index lookup found " + pendingKeys.size() + " partitions in " + range);
        }

        boolean isLastBatch = batch.size() < BATCH_SIZE || isPastEnd(batch.get(BATCH_SIZE - 1), range);
        if (isLastBatch) {
            previousBatchEnd = Optional.empty();
            remainingRanges.remove();
        } else {
            previousBatchEnd = Optional.of(batch.get(BATCH_SIZE - 1));
        }
    }

    private static boolean isPastEnd(Key key, TokenRange range) {
        return !range.right().isMinimum() && key.token().compareTo(range.right()) > 0;
    }

    /** Returns the query's paging position if it lies in the range, and otherwise the start of the range. */
    private Start startOf(TokenRange range) {
        return query.after()
                .filter(position -> range.contains(position.key().token()))
                .map(position -> new Start(position.key(), position.clustering().isPresent()))
                .orElseGet(() -> Start.after(new Key(range.left(), Bytes.EMPTY)));
    }

    /** Returns the next batch of candidate keys, or empty if this node does not have the complete index. */
    private Optional<List<Key>> findKeys(Start from) throws IOException {
        if (candidates instanceof Candidates.Listed listed) {
            return Optional.of(listed.keys().stream()
                    .filter(from::isReachedBy)
                    .limit(BATCH_SIZE)
                    .toList());
        }
        return store.indexes().find((Candidates.Indexed) candidates, from, BATCH_SIZE);
    }

    @Override
    public UnfilteredRows next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        if (trace.isEnabled()) {
            trace.step(
                    "Executing single-partition query on " + store.table().id().table());
        }
        try {
            return reads.readForPage(snapshot, pendingKeys.remove(), query, trace);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
