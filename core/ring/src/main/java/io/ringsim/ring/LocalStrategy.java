package io.ringsim.ring;

import java.util.Collections;
import java.util.SortedMap;
import org.apiguardian.api.API;

/** The replication strategy for node-local data, which is never replicated or streamed. No token has any replicas. */
@API(status = API.Status.INTERNAL)
public record LocalStrategy() implements ReplicationStrategy {
    @Override
    public String name() {
        return "LocalStrategy";
    }

    @Override
    public SortedMap<String, String> options() {
        return Collections.emptySortedMap();
    }

    @Override
    public int replicationFactor() {
        return 1;
    }
}
