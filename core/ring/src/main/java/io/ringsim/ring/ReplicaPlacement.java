package io.ringsim.ring;

import io.ringsim.plugin.Plugin;
import java.util.List;

/**
 * The plug-in interface for replication strategies, selected by {@code replication: { class: NAME }}. The methods must
 * be pure functions, and may be called concurrently. Consistency levels count the replicas as for {@link SimpleStrategy}.
 *
 * <p>As in Cassandra, range movements assume that a joining node is the only node that gains ranges, and that a leaving
 * node is the only node that loses ranges.
 */
public interface ReplicaPlacement extends Plugin {
    /** {@return the number of replicas of each token in a ring that has enough nodes; not negative} */
    int replicationFactor();

    /**
     * {@return the replicas of a token, primary replica first: at most {@link #replicationFactor} distinct members}
     * A plug-in must return at least one, unless its factor is 0.
     *
     * @param ring the token ring; a plug-in is never called with an empty ring
     * @param token the token; for a plug-in, one of {@link TokenRing#tokens}, which stands for the range that ends there
     */
    List<NodeId> replicas(TokenRing ring, Token token);
}
