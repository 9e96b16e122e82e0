package io.ringsim.ring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * A reference implementation of replica placement, used to verify the replication strategies. It walks the ring in the
 * simplest possible way, and shares no code with them. It also computes the ring that results from the pending changes
 * of a view, so that the future replicas can be verified too.
 */
@API(status = API.Status.INTERNAL)
public final class NaiveReplicas {
    private final TokenRing ring;
    private final Map<String, Integer> nodeCountByDatacenter = new HashMap<>();
    private final Map<String, Set<Location>> racksByDatacenter = new HashMap<>();
    private final List<Token> tokens = new ArrayList<>();

    /** The owners of the sorted tokens, listed twice in a row, so that a walk that wraps around is a sublist. */
    private final List<NodeId> ownersTwice = new ArrayList<>();

    private NaiveReplicas(TokenRing ring) {
        this.ring = ring;
        var sorted = new ArrayList<Map.Entry<Token, NodeId>>();
        for (var member : ring.members()) {
            var datacenter = member.location().datacenter();
            nodeCountByDatacenter.merge(datacenter, 1, Integer::sum);
            racksByDatacenter
                    .computeIfAbsent(datacenter, any -> new HashSet<>())
                    .add(member.location());
            for (var token : member.tokens()) {
                sorted.add(Map.entry(token, member.node()));
            }
        }
        sorted.sort(Map.Entry.comparingByKey());
        for (var entry : sorted) {
            tokens.add(entry.getKey());
            ownersTwice.add(entry.getValue());
        }
        ownersTwice.addAll(List.copyOf(ownersTwice));
    }

    /** Prepares replica lookups for a ring. */
    public static NaiveReplicas forRing(TokenRing ring) {
        return new NaiveReplicas(ring);
    }

    /** Returns the replicas of a token. */
    public static List<NodeId> replicas(ReplicationStrategy strategy, TokenRing ring, Token token) {
        return forRing(ring).replicas(strategy, token);
    }

    public List<NodeId> replicas(ReplicationStrategy strategy, Token token) {
        if (strategy instanceof CustomStrategy) {
            return strategy.replicas(ring, token); // a plug-in is its own specification
        }
        var walk = walk(token);
        if (strategy instanceof SimpleStrategy) {
            return walk.stream().distinct().limit(strategy.replicationFactor()).toList();
        }
        if (strategy instanceof OldNetworkTopologyStrategy) {
            return placeRackAware(walk, strategy.replicationFactor());
        }
        if (strategy instanceof NetworkTopologyStrategy topology) {
            return placeByTopology(walk, topology.datacenters());
        }
        if (strategy instanceof DatacenterShardStrategy shard) {
            return placeByShard(walk, shard.datacenters());
        }
        return strategy instanceof EverywhereStrategy ? ring.nodes() : List.of();
    }

    /**
     * Returns the ring after the view's pending changes complete. Returns empty if no change is pending, or if several
     * are pending and not all of them are leaving nodes, because the outcome then depends on their order.
     */
    public static Optional<TokenRing> ringAfterChanges(RingView view) {
        int changeCount =
                view.joining().size() + view.leaving().size() + view.moving().size();
        boolean dependsOnOrder = changeCount > 1 && changeCount > view.leaving().size();
        if (changeCount == 0 || dependsOnOrder) {
            return Optional.empty();
        }
        if (!view.leaving().isEmpty()) {
            return Optional.of(view.ring().without(view.leaving()));
        }
        if (!view.moving().isEmpty()) {
            var mover = view.moving().firstKey();
            return Optional.of(view.ring()
                    .without(mover)
                    .with(mover, view.location(mover), List.copyOf(view.moving().values())));
        }
        var joiner = view.joining().firstKey();
        var replaced = view.replacing().get(joiner);
        var before = replaced == null ? view.ring() : view.ring().without(replaced);
        return Optional.of(
                before.with(joiner, view.location(joiner), view.joining().getOrDefault(joiner, List.of())));
    }

    /** Returns the primary ranges that each node replicates. */
    public Map<NodeId, List<TokenRange>> ranges(ReplicationStrategy strategy) {
        var ranges = new TreeMap<NodeId, List<TokenRange>>();
        for (int i = 0; i < tokens.size(); i++) {
            var range = new TokenRange(tokens.get(i == 0 ? tokens.size() - 1 : i - 1), tokens.get(i));
            for (var node : replicas(strategy, range.right())) {
                ranges.computeIfAbsent(node, any -> new ArrayList<>()).add(range);
            }
        }
        return ranges;
    }

    /** Returns the owners of all tokens in clockwise order, starting at the first token at or after the given one. */
    private List<NodeId> walk(Token token) {
        int index = Collections.binarySearch(tokens, token);
        int start = index >= 0 ? index : -index - 1;
        return ownersTwice.subList(start, start + tokens.size());
    }

    /** Applies the rules of {@link OldNetworkTopologyStrategy}. */
    private List<NodeId> placeRackAware(List<NodeId> walk, int count) {
        if (walk.isEmpty()) {
            return List.of();
        }
        var primaryLocation = ring.location(walk.get(0));
        var preferred = new LinkedHashSet<NodeId>();
        preferred.add(walk.get(0));
        var otherDatacenter = walk.stream()
                .filter(node -> !ring.location(node).datacenter().equals(primaryLocation.datacenter()))
                .findFirst();
        var otherRack = walk.stream()
                .filter(node -> ring.location(node).datacenter().equals(primaryLocation.datacenter()))
                .filter(node -> !ring.location(node).rack().equals(primaryLocation.rack()))
                .findFirst();
        for (var node : walk) {
            if (otherDatacenter.filter(node::equals).isPresent()
                    || otherRack.filter(node::equals).isPresent()) {
                preferred.add(node);
            }
        }
        preferred.addAll(walk);
        return preferred.stream().limit(Math.max(1, count)).toList();
    }

    /** Applies the rules of {@link NetworkTopologyStrategy}. */
    private List<NodeId> placeByTopology(List<NodeId> walk, Map<String, Integer> factors) {
        var replicas = new LinkedHashSet<NodeId>();
        var seenRacks = new LinkedHashSet<Location>();
        var vacanciesByDatacenter = new LinkedHashMap<String, Integer>();
        var rackRepeatsLeft = new LinkedHashMap<String, Integer>();
        for (var entry : factors.entrySet()) {
            var datacenter = entry.getKey();
            int factor = entry.getValue();
            var racks = racksByDatacenter.getOrDefault(datacenter, Collections.emptySet());
            vacanciesByDatacenter.put(datacenter, Math.min(factor, nodeCountByDatacenter.getOrDefault(datacenter, 0)));
            rackRepeatsLeft.put(datacenter, factor - racks.size());
        }

        for (var node : walk) {
            if (vacanciesByDatacenter.values().stream().allMatch(vacancies -> vacancies == 0)) {
                break;
            }
            var location = ring.location(node);
            int vacancies = vacanciesByDatacenter.getOrDefault(location.datacenter(), 0);
            if (vacancies == 0) {
                continue;
            }
            if (!seenRacks.add(location)) {
                int allowed = rackRepeatsLeft.getOrDefault(location.datacenter(), 0);
                if (allowed <= 0 || replicas.contains(node)) {
                    continue;
                }
                rackRepeatsLeft.put(location.datacenter(), allowed - 1);
            }
            replicas.add(node);
            vacanciesByDatacenter.put(location.datacenter(), vacancies - 1);
        }
        return List.copyOf(replicas);
    }

    /** Applies the rules of {@link DatacenterShardStrategy}. */
    private List<NodeId> placeByShard(List<NodeId> walk, Map<String, Integer> factors) {
        var replicas = new LinkedHashSet<NodeId>();
        var vacanciesByDatacenter = new LinkedHashMap<>(factors);
        var seenRacks = new LinkedHashSet<Location>();
        for (var node : walk) {
            var location = ring.location(node);
            int vacancies = vacanciesByDatacenter.getOrDefault(location.datacenter(), 0);
            if (vacancies > 0 && seenRacks.add(location)) {
                replicas.add(node);
                vacanciesByDatacenter.put(location.datacenter(), vacancies - 1);
            }
        }
        for (var node : walk) {
            var datacenter = ring.location(node).datacenter();
            int vacancies = vacanciesByDatacenter.getOrDefault(datacenter, 0);
            if (vacancies > 0 && replicas.add(node)) {
                vacanciesByDatacenter.put(datacenter, vacancies - 1);
            }
        }
        return List.copyOf(replicas);
    }
}
