package io.ringsim.coordinator;

import io.ringsim.client.ReadOutcome.Found;
import io.ringsim.coordinator.StorageMessage.Read;
import io.ringsim.coordinator.StorageMessage.Rows;
import io.ringsim.data.Bytes;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.Row;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One round of a single-partition read.
 *
 * <p>A replica rejects a read that exceeds its size limit, and reports how far it got. If tombstones are the reason, the
 * read continues in <em>windows</em>: all replicas are asked for the rows up to that point, and then for the rest. Each
 * window is reconciled and repaired like a whole read, and only its live rows are kept.
 *
 * @param limit the number of live rows that the client still needs; retries of a short read query with a higher limit
 * @param cuts the replicas that have rejected this round for its size, with the clustering at which each stopped
 */
record PartitionRound(ResponseResolver resolver, int limit, SortedMap<NodeId, Bytes> cuts, Windows windows)
        implements ReadRound {
    /**
     * The state of a read that outlasts its rounds.
     *
     * @param whole the client's query
     * @param tombstoneThreshold the number of tombstones beyond which the read does not continue, or 0 for no limit
     * @param earlier the live rows of the earlier windows
     * @param skippedTombstones the number of tombstones in the earlier windows
     * @param end the last clustering of the current window; empty if it extends to the end of the query
     */
    record Windows(
            PartitionQuery whole,
            int tombstoneThreshold,
            Partition earlier,
            int skippedTombstones,
            Optional<Bytes> end) {}

    static PartitionRound first(PartitionQuery query, TableMetadata table, int tombstoneThreshold) {
        var windows = new Windows(query, tombstoneThreshold, Partition.empty(query.key()), 0, Optional.empty());
        return new PartitionRound(
                ResponseResolver.empty(query, table), query.limit(), Collections.emptySortedMap(), windows);
    }

    /** Returns a round without responses for another window. */
    private ReadRound window(
            PartitionQuery query, int neededRows, Partition earlier, int skipped, Optional<Bytes> end) {
        var next = new Windows(windows.whole(), windows.tombstoneThreshold(), earlier, skipped, end);
        return new PartitionRound(
                ResponseResolver.empty(query, table()), neededRows, Collections.emptySortedMap(), next);
    }

    @Override
    public TableMetadata table() {
        return resolver.table();
    }

    @Override
    public StorageMessage.Request request(long id) {
        return new Read(id, resolver.query());
    }

    @Override
    public Optional<Long> nowSeconds() {
        return resolver.query().nowSeconds();
    }

    @Override
    public ReadRound withResponse(NodeId replica, StorageMessage.Response response) {
        if (response instanceof Rows rows) {
            return new PartitionRound(resolver.withResponse(replica, rows.partition()), limit, cuts, windows);
        }
        throw new IllegalStateException(replica + " sent an unexpected response to a partition read: " + response);
    }

    @Override
    public Optional<ReadRound> withRejection(NodeId replica, Rejection reason) {
        if (!(reason instanceof Rejection.ReadTooLarge large) || large.last().isEmpty()) {
            return Optional.empty();
        }
        // After a short read, the live rows of a stale replica stand for the tombstones of the others.
        boolean isMostlyDeleted =
                large.tombstones() > large.rows() || resolver.query().limit() > limit;
        boolean isBelowThreshold = windows.tombstoneThreshold() == 0
                || windows.skippedTombstones() + large.tombstones() <= windows.tombstoneThreshold();
        boolean hasRoom = WireSizes.of(windows.earlier()) < large.limit();
        if (!isMostlyDeleted || !isBelowThreshold || !hasRoom) {
            return Optional.empty();
        }
        var allCuts = new TreeMap<>(cuts);
        allCuts.put(replica, large.last().get());
        return Optional.of(new PartitionRound(resolver, limit, allCuts, windows));
    }

    @Override
    public ReadRound withEmptyResponse(NodeId replica) {
        return withResponse(
                replica, new Rows(0, Partition.empty(resolver.query().key())));
    }

    @Override
    public NavigableSet<NodeId> responders() {
        var responders = new TreeSet<NodeId>();
        resolver.byReplica().forEach((replica, _) -> responders.add(replica));
        cuts.forEach((replica, _) -> responders.add(replica));
        return responders;
    }

    @Override
    public Optional<ReadRound> shortReadRetry(long nowSeconds) {
        if (!cuts.isEmpty()) {
            var query = resolver.query();
            var order = table().comparator();
            var end = query.reversed() ? Collections.max(cuts.values(), order) : Collections.min(cuts.values(), order);
            var narrowed = query.upTo(end, table()).orElseThrow();
            return Optional.of(
                    window(narrowed, limit, windows.earlier(), windows.skippedTombstones(), Optional.of(end)));
        }
        return resolver.isShortRead(limit, nowSeconds)
                ? Optional.of(new PartitionRound(resolver.withRaisedLimit(), limit, cuts, windows))
                : Optional.empty();
    }

    @Override
    public Merged merge(long nowSeconds, List<NodeId> replicas) {
        var merged = resolver.merge();
        var repairs = new TreeMap<NodeId, List<Mutation>>();
        resolver.repairs(merged).forEach((replica, missing) -> repairs.put(replica, List.of(missing)));
        if (resolver.byReplica().size() > 1) {
            resolver.byReplica().forEach((replica, response) -> {
                var replicaRepairs = repairs.getOrDefault(replica, List.of());
                ReadAssertions.requireReconciled(merged, replica, response, replicaRepairs, table());
            });
        }
        var result = resolver.result(merged, limit, nowSeconds);
        var found = windows.earlier().isEmpty() ? result : result.merge(windows.earlier(), table());
        return new Merged(
                new Found(found, replicas, windows.skippedTombstones()), repairs, nextWindow(result, nowSeconds));
    }

    /** Returns the round for the rest of the query, unless this window has ended the query or reached its limit. */
    private Optional<ReadRound> nextWindow(Partition result, long nowSeconds) {
        var rest = windows.end().flatMap(end -> windows.whole().resumeAfter(end, table()));
        if (rest.isEmpty()) {
            return Optional.empty();
        }
        var live = new ArrayList<Row>();
        int skipped = windows.skippedTombstones() + 2 * result.rangeTombstones().size();
        for (var row : result.rows()) {
            if (row.isLive(nowSeconds)) {
                live.add(row);
            } else {
                skipped += Math.max(1, row.size());
            }
        }
        int neededRows = limit - live.size();
        var earlier = windows.earlier().merge(Partition.of(result.key(), live), table());
        return neededRows == 0
                ? Optional.empty()
                : Optional.of(window(rest.get().withLimit(neededRows), neededRows, earlier, skipped, Optional.empty()));
    }
}
