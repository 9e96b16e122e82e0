package io.ringsim.ring;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apiguardian.api.API;

/**
 * The order in which Cassandra before 3.10 lists the replicas of {@link NetworkTopologyStrategy}. The set of replicas
 * is the same as in later versions, but a node whose rack already has a replica is listed after the first node of every
 * rack.
 */
@API(status = API.Status.INTERNAL)
public final class LegacyReplicaOrder {
    /** The progress of replica selection in one datacenter. */
    private static final class Datacenter {
        private final int requiredReplicas;
        private final int rackCount;
        private final Set<String> seenRacks = new TreeSet<>();
        private final Set<NodeId> skippedNodes = new LinkedHashSet<>();
        private final Set<NodeId> chosen = new LinkedHashSet<>();

        Datacenter(TokenRing ring, String name, int factor) {
            var locations = ring.nodes().stream()
                    .map(ring::location)
                    .filter(location -> location.datacenter().equals(name))
                    .toList();
            requiredReplicas = Math.min(factor, locations.size());
            rackCount = (int) locations.stream().map(Location::rack).distinct().count();
        }

        private boolean isDone() {
            return chosen.size() >= requiredReplicas;
        }

        private void add(NodeId node, Set<NodeId> replicas) {
            if (!isDone()) {
                chosen.add(node);
                replicas.add(node);
            }
        }

        /**
         * Handles the next node of the walk. A node whose rack already has a replica is postponed until every rack has
         * one. Chosen nodes are appended to {@code replicas}, which all datacenters share.
         */
        void visit(NodeId node, String rack, Set<NodeId> replicas) {
            if (seenRacks.size() == rackCount) {
                add(node, replicas);
            } else if (seenRacks.contains(rack)) {
                skippedNodes.add(node);
            } else {
                add(node, replicas);
                seenRacks.add(rack);
                if (seenRacks.size() == rackCount) {
                    skippedNodes.forEach(skipped -> add(skipped, replicas));
                }
            }
        }
    }

    private LegacyReplicaOrder() {}

    /** {@return an immutable list of the replicas of a token, in the order of Cassandra before 3.10} */
    public static List<NodeId> of(NetworkTopologyStrategy strategy, TokenRing ring, Token token) {
        Map<String, Datacenter> datacenters = new LinkedHashMap<>();
        strategy.datacenters().forEach((name, factor) -> datacenters.put(name, new Datacenter(ring, name, factor)));
        var replicas = new LinkedHashSet<NodeId>();
        var tokens = ring.tokens();
        int first = 0;
        while (first < tokens.size() && tokens.get(first).compareTo(token) < 0) {
            first++;
        }
        for (int i = 0; i < tokens.size(); i++) {
            var node = ring.nodes().get(ring.ownerAt((first + i) % tokens.size()));
            var location = ring.location(node);
            var datacenter = datacenters.get(location.datacenter());
            if (datacenter != null) {
                datacenter.visit(node, location.rack(), replicas);
            }
        }
        return List.copyOf(replicas);
    }
}
