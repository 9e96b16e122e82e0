package io.ringsim.ring;

import java.util.SortedMap;
import org.apiguardian.api.API;

/**
 * The replication strategy called RackAwareStrategy in Cassandra 0.6. The first replica is the token's owner. The next
 * two, in ring order, are the first node in another datacenter and the first node in another rack of the owner's
 * datacenter. Any others are the next nodes on the ring.
 *
 * @param replicationFactor the total number of replicas
 */
@API(status = API.Status.INTERNAL)
public record OldNetworkTopologyStrategy(int replicationFactor) implements ReplicationStrategy {
    /**
     * Validates the replication factor.
     *
     * @throws IllegalArgumentException if the replication factor is negative
     */
    public OldNetworkTopologyStrategy {
        ReplicationStrategies.requireFactor("replication_factor", replicationFactor);
    }

    @Override
    public String name() {
        return "OldNetworkTopologyStrategy";
    }

    @Override
    public SortedMap<String, String> options() {
        return ReplicationStrategies.options(replicationFactor);
    }
}
