package io.ringsim.ring;

import java.util.SortedMap;

/**
 * The replication strategy that places replicas on the token's owner and the next distinct nodes on the ring. Called
 * RackUnawareStrategy in Cassandra 0.6.
 *
 * @param replicationFactor the total number of replicas
 */
public record SimpleStrategy(int replicationFactor) implements ReplicationStrategy {
    /**
     * Validates the replication factor.
     *
     * @throws IllegalArgumentException if the replication factor is negative
     */
    public SimpleStrategy {
        ReplicationStrategies.requireFactor("replication_factor", replicationFactor);
    }

    @Override
    public String name() {
        return "SimpleStrategy";
    }

    @Override
    public SortedMap<String, String> options() {
        return ReplicationStrategies.options(replicationFactor);
    }
}
