package io.ringsim.nodetool;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replicas of each range, as listed by {@code nodetool describering}.
 *
 * @param byEnd the replicas of each range by its end token, with the primary replica first
 */
public record DescribedReplicas(SortedMap<Token, List<NodeId>> byEnd) {
    public DescribedReplicas {
        byEnd = Collections.unmodifiableSortedMap(new TreeMap<>(byEnd));
    }

    /** Returns the replicas of the range that contains the token. */
    public List<NodeId> replicas(Token token) {
        SortedMap<Token, List<NodeId>> laterRanges = byEnd.tailMap(token);
        return byEnd.getOrDefault(laterRanges.isEmpty() ? byEnd.firstKey() : laterRanges.firstKey(), List.of());
    }

    /**
     * Returns the first strategy that reproduces the listed replicas, or empty if none does. The strategies are tried
     * in this order: SimpleStrategy, NetworkTopologyStrategy, OldNetworkTopologyStrategy, EverywhereStrategy.
     */
    public Optional<ReplicationStrategy> strategyOn(TokenRing ring) {
        for (Candidate candidate : candidates(ring)) {
            ReplicationStrategy strategy = ReplicationStrategy.of(candidate.className, candidate.options);
            if (byEnd.entrySet().stream()
                    .allMatch(entry -> sameNodes(strategy.replicas(ring, entry.getKey()), entry.getValue()))) {
                return Optional.of(strategy);
            }
        }
        return Optional.empty();
    }

    private record Candidate(String className, SortedMap<String, String> options) {}

    private List<Candidate> candidates(TokenRing ring) {
        var simpleOptions = new TreeMap<String, String>();
        var perDatacenter = new TreeMap<String, Integer>();
        int maxReplicas = 0;
        for (List<NodeId> replicas : byEnd.values()) {
            maxReplicas = Math.max(maxReplicas, replicas.size());
            var counts = new TreeMap<String, Integer>();
            replicas.forEach(node -> counts.merge(ring.location(node).datacenter(), 1, Integer::sum));
            counts.forEach((datacenter, count) -> perDatacenter.merge(datacenter, count, Math::max));
        }
        simpleOptions.put("replication_factor", Integer.toString(maxReplicas));
        var datacenterOptions = new TreeMap<String, String>();
        perDatacenter.forEach((datacenter, count) -> datacenterOptions.put(datacenter, Integer.toString(count)));
        var candidates = new ArrayList<Candidate>();
        candidates.add(new Candidate("SimpleStrategy", simpleOptions));
        candidates.add(new Candidate("NetworkTopologyStrategy", datacenterOptions));
        candidates.add(new Candidate("OldNetworkTopologyStrategy", simpleOptions));
        candidates.add(new Candidate("EverywhereStrategy", new TreeMap<>()));
        return candidates;
    }

    /**
     * Compares the first replica and the set of replicas. Older Cassandra versions order the remaining replicas
     * differently when there are several datacenters.
     */
    private static boolean sameNodes(List<NodeId> computed, List<NodeId> listed) {
        return computed.size() == listed.size()
                && (computed.isEmpty() || computed.get(0).equals(listed.get(0)))
                && new LinkedHashSet<>(computed).equals(new LinkedHashSet<>(listed));
    }
}
