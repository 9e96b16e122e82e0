package io.ringsim.ring;

import java.util.Collections;
import java.util.SortedMap;
import org.apiguardian.api.API;

/** The replication strategy that makes every node a replica of all data. */
@API(status = API.Status.INTERNAL)
public record EverywhereStrategy() implements ReplicationStrategy {
    @Override
    public String name() {
        return "EverywhereStrategy";
    }

    @Override
    public SortedMap<String, String> options() {
        return Collections.emptySortedMap();
    }

    /**
     * Returns {@link Integer#MAX_VALUE}. Use {@link #replicationFactor(TokenRing)} for the actual number of replicas.
     */
    @Override
    public int replicationFactor() {
        return Integer.MAX_VALUE;
    }

    @Override
    public int replicationFactor(TokenRing ring) {
        return ring.nodes().size();
    }
}
