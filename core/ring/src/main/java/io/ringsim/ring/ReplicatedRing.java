package io.ringsim.ring;

import java.util.List;
import org.apiguardian.api.API;

/** A ring with the replication of one keyspace, which together decide the replicas of every token. Immutable. */
@API(status = API.Status.INTERNAL)
public record ReplicatedRing(TokenRing ring, ReplicationStrategy replication) {
    public List<NodeId> replicas(Token token) {
        return replication.replicas(ring, token);
    }
}
