package io.ringsim.coordinator;

import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.ring.NodeId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replicas' responses to one single-partition query. Merges the responses, detects short reads and computes read
 * repairs.
 */
record ResponseResolver(PartitionQuery query, TableMetadata table, SortedMap<NodeId, Partition> byReplica) {
    static ResponseResolver empty(PartitionQuery query, TableMetadata table) {
        return new ResponseResolver(query, table, Collections.emptySortedMap());
    }

    ResponseResolver withResponse(NodeId replica, Partition partition) {
        var responses = new TreeMap<>(byReplica);
        responses.put(replica, partition);
        return new ResponseResolver(query, table, Collections.unmodifiableSortedMap(responses));
    }

    /** Returns whether there are responses, and all are equal. They then need no merge, no repair and no retry. */
    private boolean agree() {
        var responses = byReplica.values().iterator();
        if (!responses.hasNext()) {
            return false;
        }
        var first = responses.next();
        while (responses.hasNext()) {
            if (!first.equals(responses.next())) {
                return false;
            }
        }
        return true;
    }

    /** Returns the merged responses, without data that is shadowed by a tombstone. */
    Partition merge() {
        if (agree()) {
            return byReplica.values().iterator().next();
        }
        var sources = byReplica.values().stream()
                .map(partition -> partition.read(table))
                .toList();
        return sources.isEmpty() ? Partition.empty(query.key()) : Partition.of(UnfilteredRows.merge(sources, table));
    }

    /**
     * Returns true if this is a short read, that is, the merged result may be missing rows. This happens when a replica
     * stopped at the limit and other replicas have tombstones for some of its rows, so that rows beyond its limit
     * belong in the result. [service/reads/ShortReadProtection]
     *
     * @param limit the number of live rows that the client needs
     */
    boolean isShortRead(int limit, long nowSeconds) {
        if (agree()) {
            return false; // Only the tombstones of another replica can remove rows.
        }
        var order = readOrder();
        var ends = byReplica.values().stream()
                .map(response -> lastRowAtLimit(response, nowSeconds))
                .flatMap(List::stream)
                .sorted(order)
                .toList();
        if (ends.isEmpty()) {
            return false;
        }
        long confirmedRows = merge().rows().stream()
                .filter(row -> row.isLive(nowSeconds) && order.compare(row, ends.get(0)) <= 0)
                .count();
        return confirmedRows < limit;
    }

    /**
     * Returns the last live row of a response that reached the limit, or an empty list if the limit was not reached.
     */
    private List<Row> lastRowAtLimit(Partition response, long nowSeconds) {
        var live = liveRows(response, nowSeconds);
        return live.size() < query.limit() ? List.of() : List.of(live.get(live.size() - 1));
    }

    private List<Row> liveRows(Partition partition, long nowSeconds) {
        return partition.rows().stream()
                .filter(row -> row.isLive(nowSeconds))
                .sorted(readOrder())
                .toList();
    }

    private Comparator<Row> readOrder() {
        var order = Comparator.comparing(Row::clustering, table.comparator());
        return query.reversed() ? order.reversed() : order;
    }

    /** Returns the merged partition, trimmed to the client's limit of live rows. */
    Partition result(Partition merged, int limit, long nowSeconds) {
        if (merged.rowCount() <= limit) {
            return merged;
        }
        var live = liveRows(merged, nowSeconds);
        if (live.size() <= limit) {
            return merged;
        }
        var last = live.get(limit - 1);
        var order = readOrder();
        return Partition.of(
                merged.key(),
                merged.deletion(),
                merged.staticRow(),
                merged.rows().stream()
                        .filter(row -> order.compare(row, last) <= 0)
                        .toList(),
                merged.rangeTombstones());
    }

    /**
     * Returns an empty resolver for the same query with a higher limit, to retry a short read. The limit doubles at
     * least. A stale replica may have a live row for each deleted one, so the limit also covers all merged rows.
     */
    ResponseResolver withRaisedLimit() {
        int doubled = query.limit() > Integer.MAX_VALUE / 2 ? Integer.MAX_VALUE : 2 * query.limit();
        return empty(query.withLimit(Math.max(doubled, merge().rowCount() + 1)), table);
    }

    /** Returns a read repair mutation for each replica that is missing some of the merged data. */
    SortedMap<NodeId, Mutation> repairs(Partition merged) {
        if (agree()) {
            return Collections.emptySortedMap();
        }
        var repairs = new TreeMap<NodeId, Mutation>();
        byReplica.forEach((replica, response) -> {
            var missing = ReadRepairDiff.of(merged, response, table);
            if (!missing.isEmpty()) {
                repairs.put(replica, Mutation.of(query.table(), missing));
            }
        });
        return Collections.unmodifiableSortedMap(repairs);
    }
}
