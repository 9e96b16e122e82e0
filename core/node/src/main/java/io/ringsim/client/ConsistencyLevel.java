package io.ringsim.client;

import io.ringsim.ring.DatacenterShardStrategy;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The number of replicas that must respond before a read or write succeeds.
 *
 * <p>The number depends on the replication factor, not on the size of the cluster: with a replication factor of 3, a
 * quorum is 2 even in a single-node cluster. Corresponds to Cassandra's {@code db.ConsistencyLevel}.
 */
@API(status = API.Status.EXPERIMENTAL)
public enum ConsistencyLevel {
    /** Any node; for writes only. Storing a hint for a replica that is down counts as success. */
    ANY,
    /** One replica. */
    ONE,
    /** Two replicas. */
    TWO,
    /** Three replicas. */
    THREE,
    /** A majority of the replicas. */
    QUORUM,
    /** All replicas. */
    ALL,
    /** A majority of the replicas in the coordinator's datacenter. */
    LOCAL_QUORUM,
    /** A majority of the replicas in each datacenter. */
    EACH_QUORUM,
    /** One replica in the coordinator's datacenter. */
    LOCAL_ONE,
    /** A Paxos round among a majority of the replicas, which makes operations on a partition linearizable. */
    SERIAL,
    /** Like {@link #SERIAL}, but among the replicas in the coordinator's datacenter only. */
    LOCAL_SERIAL;

    /**
     * {@return the number of replicas that must respond, not counting pending replicas} Corresponds to Cassandra's
     * {@code ConsistencyLevel.blockFor}.
     *
     * @param datacenter the coordinator's datacenter
     */
    @API(status = API.Status.INTERNAL)
    public int required(ReplicationStrategy replication, TokenRing ring, String datacenter) {
        return switch (this) {
            case ANY, ONE, LOCAL_ONE -> 1;
            case TWO -> 2;
            case THREE -> 3;
            case QUORUM, SERIAL -> quorum(replication.replicationFactor(ring));
            case ALL -> replication.replicationFactor(ring);
            case LOCAL_QUORUM, LOCAL_SERIAL -> quorumOf(replication, ring, datacenter);
            case EACH_QUORUM -> eachQuorum(replication, ring);
        };
    }

    private static int eachQuorum(ReplicationStrategy replication, TokenRing ring) {
        var factors = datacenters(replication);
        return factors.isEmpty()
                ? quorum(replication.replicationFactor(ring))
                : factors.values().stream().mapToInt(ConsistencyLevel::quorum).sum();
    }

    /** {@return the quorum size of a datacenter, or of all replicas if the strategy has no per-datacenter factors} */
    @API(status = API.Status.INTERNAL)
    public static int quorumOf(ReplicationStrategy replication, TokenRing ring, String datacenter) {
        return quorum(
                countsDatacenters(replication)
                        ? replication.replicationFactor(datacenter)
                        : replication.replicationFactor(ring));
    }

    /**
     * {@return a new map of the non-zero replication factors by datacenter name} The map is empty if the strategy has
     * no per-datacenter factors.
     */
    @API(status = API.Status.INTERNAL)
    public static SortedMap<String, Integer> datacenters(ReplicationStrategy replication) {
        var factors = new TreeMap<String, Integer>();
        if (replication instanceof NetworkTopologyStrategy topology) {
            factors.putAll(topology.datacenters());
        } else if (replication instanceof DatacenterShardStrategy shards) {
            factors.putAll(shards.datacenters());
        }
        factors.values().removeIf(factor -> factor == 0);
        return factors;
    }

    private static boolean countsDatacenters(ReplicationStrategy replication) {
        return replication instanceof NetworkTopologyStrategy || replication instanceof DatacenterShardStrategy;
    }

    /** {@return whether only replicas in the coordinator's datacenter count toward this level} */
    @API(status = API.Status.INTERNAL)
    public boolean isLocal() {
        return this == LOCAL_QUORUM || this == LOCAL_ONE || this == LOCAL_SERIAL;
    }

    /** {@return whether this level uses Paxos: {@link #SERIAL} or {@link #LOCAL_SERIAL}} */
    @API(status = API.Status.INTERNAL)
    public boolean isSerial() {
        return this == SERIAL || this == LOCAL_SERIAL;
    }

    private static int quorum(int replicas) {
        return replicas / 2 + 1;
    }
}
