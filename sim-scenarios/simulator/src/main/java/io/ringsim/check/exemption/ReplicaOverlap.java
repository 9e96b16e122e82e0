package io.ringsim.check.exemption;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.ring.CustomStrategy;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Computes how many replicas two requests for the same key are guaranteed to have in common, given their consistency
 * levels. Immutable.
 */
public final class ReplicaOverlap {
    /** The consistency level of a request, and the datacenter of its coordinator. */
    public record Reach(ConsistencyLevel level, String datacenter) {
        /** A request at QUORUM, in whichever datacenter. */
        public static final Reach QUORUM = new Reach(ConsistencyLevel.QUORUM, "");

        static final Reach ALL = new Reach(ConsistencyLevel.ALL, "");
    }

    private final ReplicationStrategy firstStrategy;
    private final ReplicationStrategy lastStrategy;
    private final TokenRing ring;

    /**
     * The number of nodes in each datacenter that have been replicas under any of the strategies. A node that loses the
     * key and regains it counts twice.
     */
    private final SortedMap<String, Integer> replicaCounts = new TreeMap<>();

    /**
     * Creates the overlap of a request under the first of a keyspace's successive strategies with one under the last.
     *
     * @param strategies a single strategy unless the keyspace was altered between the requests
     */
    public ReplicaOverlap(List<ReplicationStrategy> strategies, TokenRing ring) {
        this.firstStrategy = strategies.get(0);
        this.lastStrategy = strategies.get(strategies.size() - 1);
        this.ring = ring;
        Map<String, Integer> previousFactors = Collections.emptyMap();
        for (var strategy : strategies) {
            var factors = factors(strategy);
            for (var factor : factors.entrySet()) {
                // Only the built-in strategies are known to keep their replicas when the factor changes.
                int stayingCount =
                        strategy instanceof CustomStrategy ? 0 : previousFactors.getOrDefault(factor.getKey(), 0);
                replicaCounts.merge(factor.getKey(), Math.max(0, factor.getValue() - stayingCount), Integer::sum);
            }
            previousFactors = factors;
        }
    }

    /** Returns the factor of each datacenter, or else that of the whole ring under an empty name. */
    private Map<String, Integer> factors(ReplicationStrategy strategy) {
        var factors = ConsistencyLevel.datacenters(strategy);
        return factors.isEmpty() ? Collections.singletonMap("", strategy.replicationFactor(ring)) : factors;
    }

    /** Returns the minimum number of common replicas; 0 or less if the requests may have none. */
    public int commonReplicas(Reach earlier, Reach later) {
        int replicaCount =
                replicaCounts.values().stream().mapToInt(Integer::intValue).sum();
        int overlap = requiredResponses(earlier, firstStrategy) + requiredResponses(later, lastStrategy) - replicaCount;
        for (var datacenter : replicaCounts.entrySet()) {
            var name = datacenter.getKey();
            int responses =
                    requiredResponsesIn(name, earlier, firstStrategy) + requiredResponsesIn(name, later, lastStrategy);
            overlap = Math.max(overlap, responses - datacenter.getValue());
        }
        return overlap;
    }

    /** Returns whether a request needs more than one replica, and a majority of all replicas or of one datacenter. */
    boolean isQuorum(Reach reach) {
        return requiredResponses(reach, lastStrategy) > 1 && commonReplicas(reach, reach) > 0;
    }

    /** Returns the number of replicas that must respond. A write at ANY may exist only as a hint, so it counts as 0. */
    private int requiredResponses(Reach reach, ReplicationStrategy strategy) {
        int required = reach.level().required(strategy, ring, reach.datacenter());
        return reach.level() == ConsistencyLevel.ANY ? 0 : Math.min(strategy.replicationFactor(ring), required);
    }

    private int requiredResponsesIn(String datacenter, Reach reach, ReplicationStrategy strategy) {
        int factor = factors(strategy).getOrDefault(datacenter, 0);
        if (reach.level().isLocal()) {
            return reach.datacenter().equals(datacenter) ? Math.min(factor, requiredResponses(reach, strategy)) : 0;
        }
        if (reach.level() == ConsistencyLevel.EACH_QUORUM) {
            return factor == 0 ? 0 : factor / 2 + 1;
        }
        return Math.max(0, requiredResponses(reach, strategy) - (strategy.replicationFactor(ring) - factor));
    }
}
