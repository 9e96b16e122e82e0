package io.ringsim.coordinator;

import io.ringsim.client.ReadOutcome;
import io.ringsim.coordinator.StorageMessage.Page;
import io.ringsim.coordinator.StorageMessage.ReadRange;
import io.ringsim.data.Bytes;
import io.ringsim.data.Candidates;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Position;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.LocalStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One round of a read of a subrange that has a single set of replicas. A replica that reaches the limit reports the
 * position at which it stopped. Rows beyond the earliest such position may be shadowed by tombstones that were not
 * returned, so the page ends there and the next page starts there.
 *
 * @param query the client's query; replicas are asked without its per-partition limit, because one replica's tombstones
 *     can bring more rows of another replica into the result
 * @param replicaLimit the row limit for each replica; at least that of the query
 */
record RangeRound(
        RangeQuery query,
        int replicaLimit,
        TableMetadata table,
        SortedMap<NodeId, RangePage> byReplica,
        Optional<Recheck> recheck)
        implements ReadRound {
    /** The second round of an indexed read: the keys that any replica returned, up to the end of the first round. */
    record Recheck(Candidates.Listed keys, Optional<RangeQuery.PagingPosition> end) {}

    RangeRound {
        byReplica = Collections.unmodifiableSortedMap(new TreeMap<>(byReplica));
    }

    static RangeRound first(RangeQuery query, int replicaLimit, TableMetadata table) {
        return new RangeRound(query, replicaLimit, table, Collections.emptySortedMap(), Optional.empty());
    }

    @Override
    public StorageMessage.Request request(long id) {
        var roundQuery = recheck.map(secondRound -> query.withCandidates(secondRound.keys()))
                .orElse(query);
        return new ReadRange(id, roundQuery.withoutPartitionLimit().withLimit(replicaLimit));
    }

    @Override
    public Optional<Long> nowSeconds() {
        return query.nowSeconds();
    }

    @Override
    public ReadRound withResponse(NodeId replica, StorageMessage.Response response) {
        if (response instanceof Page page) {
            var pages = new TreeMap<>(byReplica);
            pages.put(replica, page.page());
            return new RangeRound(query, replicaLimit, table, pages, recheck);
        }
        throw new IllegalStateException(replica + " sent an unexpected response to a range read: " + response);
    }

    @Override
    public ReadRound withEmptyResponse(NodeId replica) {
        return withResponse(replica, new Page(0, LocalStore.Page.EMPTY.page()));
    }

    @Override
    public NavigableSet<NodeId> responders() {
        return new TreeSet<>(byReplica.keySet());
    }

    /**
     * Returns a second round if the replicas of an indexed read returned different partitions. A replica that omitted a
     * partition may hold a newer version that no longer matches. Follows Cassandra's {@code ReplicaFilteringProtection}.
     */
    @Override
    public Optional<ReadRound> shortReadRetry(long nowSeconds) {
        boolean isFirstIndexedRound = query.candidates().isPresent() && recheck.isEmpty();
        if (!isFirstIndexedRound || byReplica.size() == 1) {
            return Optional.empty();
        }
        var end = earliestEnd();
        var returned = byReplica.values().stream()
                .map(page -> partitionsUpTo(end, page).keySet())
                .toList();
        var keys = new TreeSet<Key>();
        returned.forEach(keys::addAll);
        if (returned.stream().allMatch(fromReplica -> fromReplica.size() == keys.size())) {
            return Optional.empty();
        }
        Probe.INDEX_READ_RECHECKED.reach();
        var secondRound = new Recheck(new Candidates.Listed(List.copyOf(keys)), end);
        return Optional.of(
                new RangeRound(query, replicaLimit, table, Collections.emptySortedMap(), Optional.of(secondRound)));
    }

    @Override
    public Merged merge(long nowSeconds, List<NodeId> replicas) {
        var end = earliestEnd();
        var responses = new TreeMap<NodeId, SortedMap<Key, Partition>>();
        byReplica.forEach((replica, page) -> responses.put(replica, partitionsUpTo(end, page)));
        var keys = new TreeSet<Key>();
        responses.values().forEach(partitions -> keys.addAll(partitions.keySet()));
        var repairs = new TreeMap<NodeId, List<Mutation>>();
        var merged = new ArrayList<UnfilteredRows>();
        for (var key : keys) {
            var reconciled = reconcile(key, responses.values());
            merged.add(withoutUndecidedStaticRow(reconciled, end, nowSeconds).read(table));
            collectRepairs(reconciled, responses, repairs);
        }

        var page = RangePage.of(merged.iterator(), query, table, nowSeconds);
        var resumeAt = resumePosition(page, end);
        var partitions = page.partitions().stream()
                .map(partition -> withoutUndecidedStaticRow(partition, resumeAt, nowSeconds))
                .toList();
        var outcome = new ReadOutcome.Page(partitions, page.rows(), resumeAt.map(query::resumeAfter), replicas);
        return new Merged(outcome, repairs, Optional.empty());
    }

    /** Adds to {@code repairs} the part of a reconciled partition that each replica is missing. */
    private void collectRepairs(
            Partition reconciled,
            SortedMap<NodeId, SortedMap<Key, Partition>> responses,
            SortedMap<NodeId, List<Mutation>> repairs) {
        var key = reconciled.key();
        for (var response : responses.entrySet()) {
            var replica = response.getKey();
            var fromReplica = response.getValue().getOrDefault(key, Partition.empty(key));
            var missing = ReadRepairDiff.of(reconciled, fromReplica, table);
            if (!missing.isEmpty()) {
                repairs.computeIfAbsent(replica, any -> new ArrayList<>()).add(Mutation.of(query.table(), missing));
            }
            var replicaRepairs = repairs.getOrDefault(replica, List.of());
            ReadAssertions.requireReconciled(reconciled, replica, fromReplica, replicaRepairs, table);
        }
    }

    /** Returns the position at which the next page starts, or empty if the subrange is exhausted. */
    private Optional<RangeQuery.PagingPosition> resumePosition(
            RangePage page, Optional<RangeQuery.PagingPosition> replicaEnd) {
        var pageEnd = page.end();
        if (pageEnd.isPresent()) {
            // A page that reached its size limit treats its last partition as complete, although a replica may have cut
            // it.
            boolean hasReachedRowLimit = page.rows() == query.limit();
            boolean isCutByReplica =
                    replicaEnd.isPresent() && replicaEnd.get().isBefore(pageEnd.get(), table.comparator());
            if (hasReachedRowLimit || !isCutByReplica) {
                return pageEnd;
            }
        }
        return replicaEnd.map(position -> withClientRowCount(position, page));
    }

    /**
     * Removes the static row if the page ends inside the partition before any live row, because it is not yet known
     * whether the partition has only a static row. The next page has the static row again.
     */
    private static Partition withoutUndecidedStaticRow(
            Partition partition, Optional<RangeQuery.PagingPosition> end, long nowSeconds) {
        boolean isCut = end.filter(position -> position.clustering().isPresent())
                .filter(position -> position.key().equals(partition.key()))
                .isPresent();
        boolean isUndecided = isCut && partition.rows().stream().noneMatch(row -> row.isLive(nowSeconds));
        return isUndecided ? partition.withStatic(Row.empty(Bytes.EMPTY)) : partition;
    }

    /**
     * Returns the position with its row count set to the partition's rows returned to the client, rather than one
     * replica's count.
     */
    private RangeQuery.PagingPosition withClientRowCount(RangeQuery.PagingPosition position, RangePage page) {
        if (position.clustering().isEmpty()) {
            return position;
        }
        int before = query.rowsBefore(position.key());
        var partitions = page.partitions();
        boolean isReturned = !partitions.isEmpty()
                && partitions.get(partitions.size() - 1).key().equals(position.key());
        return new RangeQuery.PagingPosition(
                position.key(), position.clustering(), before + (isReturned ? page.rowsOfLast() : 0));
    }

    /** Returns the earliest position at which a replica stopped. */
    private Optional<RangeQuery.PagingPosition> earliestEnd() {
        return Stream.concat(
                        byReplica.values().stream().flatMap(page -> page.end().stream()),
                        recheck.flatMap(Recheck::end).stream())
                .reduce((a, b) -> b.isBefore(a, table.comparator()) ? b : a);
    }

    /** Returns the data of a replica's page up to and including the position, or all data if there is no position. */
    private SortedMap<Key, Partition> partitionsUpTo(Optional<RangeQuery.PagingPosition> end, RangePage page) {
        var partitions = new TreeMap<Key, Partition>();
        for (var partition : page.partitions()) {
            int order = end.map(position -> partition.key().compareTo(position.key()))
                    .orElse(-1);
            var lastClustering = end.flatMap(RangeQuery.PagingPosition::clustering);
            if (order > 0) {
                continue;
            }
            if (order == 0 && lastClustering.isPresent()) {
                var slice = new Slice(Position.BOTTOM, Position.after(lastClustering.get()));
                partitions.put(partition.key(), Partition.of(partition.read(slice, /* reversed= */ false, table)));
            } else {
                partitions.put(partition.key(), partition);
            }
        }
        return partitions;
    }

    private Partition reconcile(Key key, Iterable<SortedMap<Key, Partition>> responses) {
        var sources = new ArrayList<UnfilteredRows>();
        for (var partitions : responses) {
            var partition = partitions.get(key);
            if (partition != null) {
                sources.add(partition.read(table));
            }
        }
        return Partition.of(UnfilteredRows.merge(sources, table));
    }
}
