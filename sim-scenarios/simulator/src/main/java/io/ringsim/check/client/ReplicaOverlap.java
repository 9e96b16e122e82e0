package io.ringsim.check.client;

import io.ringsim.check.exemption.ReadRules;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.ring.DatacenterShardStrategy;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Computes how many replicas two requests for the same key are guaranteed to have in common, given their consistency
 * levels.
 */
public final class ReplicaOverlap {
    /** The consistency level of a request, and the datacenter of its coordinator. */
    record Reach(ConsistencyLevel level, String datacenter) {}

    private final ReplicationStrategy replication;
    private final TokenRing ring;
    private final int factor;
    private final SortedMap<String, Integer> factors = new TreeMap<>();

    ReplicaOverlap(ReplicationStrategy replication, TokenRing ring) {
        this.replication = replication;
        this.ring = ring;
        this.factor = replication.replicationFactor(ring);
        if (replication instanceof NetworkTopologyStrategy topology) {
            factors.putAll(topology.datacenters());
        } else if (replication instanceof DatacenterShardStrategy shards) {
            factors.putAll(shards.datacenters());
        }
    }

    /** Returns the minimum number of common replicas; 0 or less if the requests may have none. */
    int of(Reach one, Reach other) {
        int most = count(one) + count(other) - factor;
        for (var datacenter : factors.entrySet()) {
            int inDatacenter = countIn(datacenter.getKey(), datacenter.getValue(), one)
                    + countIn(datacenter.getKey(), datacenter.getValue(), other)
                    - datacenter.getValue();
            most = Math.max(most, inDatacenter);
        }
        return most;
    }

    /** Returns the guarantee that two requests give. */
    ReadRules.Overlap between(Reach one, Reach other) {
        return new ReadRules.Overlap(of(one, other), isQuorum(one) && isQuorum(other));
    }

    /** Returns the guarantee that two requests at QUORUM give, in whichever datacenter. */
    ReadRules.Overlap ofQuorums() {
        var quorum = new Reach(ConsistencyLevel.QUORUM, "");
        return between(quorum, quorum);
    }

    /** Returns whether the request needs a majority, also of one datacenter, and more than one replica. */
    private boolean isQuorum(Reach reach) {
        return count(reach) > 1 && of(reach, reach) > 0;
    }

    /** Returns the number of replicas that must respond. A write at ANY may exist only as a hint, so it counts as 0. */
    private int count(Reach reach) {
        return reach.level() == ConsistencyLevel.ANY
                ? 0
                : Math.min(factor, reach.level().required(replication, ring, reach.datacenter()));
    }

    private int countIn(String datacenter, int replicas, Reach reach) {
        if (reach.level().isLocal()) {
            return reach.datacenter().equals(datacenter) ? Math.min(replicas, count(reach)) : 0;
        }
        if (reach.level() == ConsistencyLevel.EACH_QUORUM) {
            return replicas == 0 ? 0 : replicas / 2 + 1;
        }
        return Math.max(0, count(reach) - (factor - replicas));
    }
}
