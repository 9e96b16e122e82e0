package io.ringsim.coordinator;

import io.ringsim.client.ReadOutcome.Found;
import io.ringsim.coordinator.StorageMessage.Read;
import io.ringsim.coordinator.StorageMessage.Rows;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One round of a single-partition read.
 *
 * @param limit the client's row limit; retries of a short read query with a higher limit
 */
record PartitionRound(ResponseResolver resolver, int limit) implements ReadRound {
    static PartitionRound first(PartitionQuery query, TableMetadata table) {
        return new PartitionRound(ResponseResolver.empty(query, table), query.limit());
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
            return new PartitionRound(resolver.withResponse(replica, rows.partition()), limit);
        }
        throw new IllegalStateException(replica + " sent an unexpected response to a partition read: " + response);
    }

    @Override
    public ReadRound withEmptyResponse(NodeId replica) {
        return withResponse(
                replica, new Rows(0, Partition.empty(resolver.query().key())));
    }

    @Override
    public NavigableSet<NodeId> responders() {
        return new TreeSet<>(resolver.byReplica().keySet());
    }

    @Override
    public Optional<ReadRound> shortReadRetry(long nowSeconds) {
        return resolver.isShortRead(nowSeconds)
                ? Optional.of(new PartitionRound(resolver.withDoubledLimit(), limit))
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
        return new Merged(new Found(resolver.result(merged, limit, nowSeconds), replicas), repairs);
    }
}
