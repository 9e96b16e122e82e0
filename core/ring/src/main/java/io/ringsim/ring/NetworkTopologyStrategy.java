package io.ringsim.ring;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The replication strategy with a replication factor per datacenter. Places replicas in distinct racks where possible.
 *
 * @param datacenters the replication factor by datacenter name; unlisted datacenters get no replicas
 */
public record NetworkTopologyStrategy(SortedMap<String, Integer> datacenters) implements ReplicationStrategy {
    /**
     * Validates and copies the map.
     *
     * @throws IllegalArgumentException if a replication factor is negative
     */
    public NetworkTopologyStrategy {
        datacenters = Collections.unmodifiableSortedMap(new TreeMap<>(datacenters));
        datacenters.forEach(ReplicationStrategies::requireFactor);
    }

    @Override
    public String name() {
        return "NetworkTopologyStrategy";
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
    @API(status = API.Status.INTERNAL)
    public int replicationFactor(String datacenter) {
        return datacenters.getOrDefault(datacenter, 0);
    }
}
