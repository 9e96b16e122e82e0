package io.ringsim.ring;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The predecessor of {@link NetworkTopologyStrategy} in Cassandra 0.7 beta; 0.6 had an earlier strategy of the same
 * name. In each datacenter, places replicas first on the next nodes in distinct racks, then on the next remaining
 * nodes.
 *
 * @param datacenters the replication factor by datacenter name; unlisted datacenters get no replicas
 */
@API(status = API.Status.INTERNAL)
public record DatacenterShardStrategy(SortedMap<String, Integer> datacenters) implements ReplicationStrategy {
    /**
     * Validates and copies the map.
     *
     * @throws IllegalArgumentException if a replication factor is negative
     */
    public DatacenterShardStrategy {
        datacenters = Collections.unmodifiableSortedMap(new TreeMap<>(datacenters));
        datacenters.forEach(ReplicationStrategies::requireFactor);
    }

    @Override
    public String name() {
        return "DatacenterShardStrategy";
    }

    @Override
    public SortedMap<String, String> options() {
        return ReplicationStrategies.options(datacenters);
    }

    @Override
    public int replicationFactor() {
        return datacenters.values().stream().mapToInt(Integer::intValue).sum();
    }

    @Override
    public int replicationFactor(String datacenter) {
        return datacenters.getOrDefault(datacenter, 0);
    }
}
