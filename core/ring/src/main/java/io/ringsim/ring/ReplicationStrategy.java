package io.ringsim.ring;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * A rule that chooses the replicas of each token, like Cassandra's {@code AbstractReplicationStrategy}. Immutable and
 * thread-safe. A custom strategy implements {@link ReplicaPlacement}.
 *
 * <p>{@link SimpleStrategy} and {@link NetworkTopologyStrategy} are public. Create any other strategy with
 * {@link #of(String, SortedMap)}, and identify it by its {@link #name}.
 */
public sealed interface ReplicationStrategy extends ReplicaPlacement
        permits SimpleStrategy,
                OldNetworkTopologyStrategy,
                NetworkTopologyStrategy,
                DatacenterShardStrategy,
                LocalStrategy,
                EverywhereStrategy,
                CustomStrategy {
    /** {@return the Cassandra class name without its package, such as {@code SimpleStrategy}} */
    @Override
    String name();

    /**
     * {@return the replication options without {@code class}, in the form that {@link #of(String, SortedMap)} accepts}
     */
    SortedMap<String, String> options();

    /**
     * {@return the configured number of replicas across all datacenters} A ring with too few nodes has fewer replicas.
     */
    @Override
    int replicationFactor();

    /**
     * {@return the configured number of replicas for a ring} Differs from {@link #replicationFactor()} only for
     * {@link EverywhereStrategy}.
     */
    @API(status = API.Status.INTERNAL)
    default int replicationFactor(TokenRing ring) {
        return replicationFactor();
    }

    /** {@return the replication factor of a datacenter, or the total if this strategy has no per-datacenter factors} */
    @API(status = API.Status.INTERNAL)
    default int replicationFactor(String datacenter) {
        return replicationFactor();
    }

    /**
     * {@return an immutable list of the natural replicas of a token, primary replica first} It is empty for an empty
     * ring.
     */
    @Override
    default List<NodeId> replicas(TokenRing ring, Token token) {
        return ring.size() == 0 ? List.of() : ring.replicas(this).replicasAt(ring.position(token));
    }

    /** {@return an unmodifiable map from each primary range to its replicas, sorted by the right bound of the range} */
    @API(status = API.Status.INTERNAL)
    default SortedMap<TokenRange, List<NodeId>> replicas(TokenRing ring) {
        var byRange = new TreeMap<TokenRange, List<NodeId>>(Comparator.comparing(TokenRange::right));
        for (int position = 0; position < ring.size(); position++) {
            byRange.put(ring.range(position), ring.replicas(this).replicasAt(position));
        }
        return Collections.unmodifiableSortedMap(byRange);
    }

    /**
     * {@return an immutable list of the primary ranges that a node replicates, sorted by right bound}
     *
     * @param node the node; a node outside the ring has no ranges
     */
    @API(status = API.Status.INTERNAL)
    default List<TokenRange> rangesOf(TokenRing ring, NodeId node) {
        return IntStream.of(ring.replicas(this).positionsOf(node))
                .mapToObj(ring::range)
                .toList();
    }

    /**
     * {@return the strategy for a class name and options from a schema or configuration file}
     *
     * @param className a class name with or without its package; the names of old Cassandra versions are accepted
     * @param options the replication options without {@code class}
     * @throws IllegalArgumentException if the class is unknown or the options are invalid
     */
    static ReplicationStrategy of(String className, SortedMap<String, String> options) {
        return ReplicationStrategies.of(className, options);
    }

    /**
     * {@return the strategy for a class name and options, validated against the known datacenters} For per-datacenter
     * strategies, {@code replication_factor} applies to every datacenter that the options do not name.
     *
     * @param className a class name with or without its package; the names of old Cassandra versions are accepted
     * @param options the replication options without {@code class}
     * @param datacenters the names of the existing datacenters
     * @throws IllegalArgumentException if the class or a datacenter is unknown, or the options are invalid
     */
    @API(status = API.Status.INTERNAL)
    static ReplicationStrategy of(String className, SortedMap<String, String> options, Collection<String> datacenters) {
        return ReplicationStrategies.of(className, options, datacenters);
    }
}
