package io.ringsim.ring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * A reference implementation of replica placement, used to verify the replication strategies. It walks the ring in the
 * simplest possible way, and shares no code with them.
 */
@API(status = API.Status.INTERNAL)
public final class NaiveReplicas {
    private final TokenRing ring;
    private final List<Location> locations;
    private final List<Token> tokens = new ArrayList<>();

    /** The owners of the tokens for two turns of the ring, so that each walk is a part of this list. */
    private final List<NodeId> ownersTwice = new ArrayList<>();

    private NaiveReplicas(TokenRing ring) {
        this.ring = ring;
        this.locations = ring.nodes().stream().map(ring::location).toList();
        var sorted = new ArrayList<Map.Entry<Token, NodeId>>();
        ring.members().forEach(member -> member.tokens().forEach(owned -> sorted.add(Map.entry(owned, member.node()))));
        sorted.sort(Map.Entry.comparingByKey());
        sorted.forEach(owned -> tokens.add(owned.getKey()));
        sorted.forEach(owned -> ownersTwice.add(owned.getValue()));
        ownersTwice.addAll(List.copyOf(ownersTwice));
    }

    /** Prepares replica lookups for a ring. */
    public static NaiveReplicas in(TokenRing ring) {
        return new NaiveReplicas(ring);
    }

    /** Returns the replicas of a token. */
    public static List<NodeId> of(ReplicationStrategy strategy, TokenRing ring, Token token) {
        return in(ring).of(strategy, token);
    }

    public List<NodeId> of(ReplicationStrategy strategy, Token token) {
        if (strategy instanceof CustomStrategy) {
            return strategy.replicas(ring, token); // a plug-in is its own specification
        }
        var walk = walk(token);
        if (strategy instanceof SimpleStrategy) {
            return walk.stream().distinct().limit(strategy.replicationFactor()).toList();
        }
        if (strategy instanceof OldNetworkTopologyStrategy) {
            return rackAware(walk, strategy.replicationFactor());
        }
        if (strategy instanceof NetworkTopologyStrategy topology) {
            return topology(walk, topology.datacenters());
        }
        if (strategy instanceof DatacenterShardStrategy shard) {
            return shard(walk, shard.datacenters());
        }
        return strategy instanceof EverywhereStrategy ? ring.nodes() : List.of();
    }

    /**
     * Returns the ring after the view's pending changes complete. Returns empty unless there is exactly one change, or
     * all changes are leaving nodes.
     */
    public static Optional<TokenRing> after(RingView view) {
        int changes =
                view.joining().size() + view.leaving().size() + view.moving().size();
        if (changes == 0 || (changes > 1 && changes > view.leaving().size())) {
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
            of(strategy, range.right())
                    .forEach(node -> ranges.computeIfAbsent(node, any -> new ArrayList<>())
                            .add(range));
        }
        return ranges;
    }

    /** Returns the owners of all tokens in clockwise order, starting at the first token at or after the given one. */
    private List<NodeId> walk(Token token) {
        int index = Collections.binarySearch(tokens, token);
        int start = index >= 0 ? index : -index - 1;
        return ownersTwice.subList(start, start + tokens.size());
    }

    private List<NodeId> rackAware(List<NodeId> walk, int count) {
        if (walk.isEmpty()) {
            return List.of();
        }
        var primaryLocation = ring.location(walk.get(0));
        var preferred = new LinkedHashSet<NodeId>();
        preferred.add(walk.get(0));
        var elsewhere = walk.stream()
                .filter(node -> !ring.location(node).datacenter().equals(primaryLocation.datacenter()))
                .findFirst();
        var otherRack = walk.stream()
                .filter(node -> ring.location(node).datacenter().equals(primaryLocation.datacenter()))
                .filter(node -> !ring.location(node).rack().equals(primaryLocation.rack()))
                .findFirst();
        for (var node : walk) {
            if (elsewhere.filter(node::equals).isPresent()
                    || otherRack.filter(node::equals).isPresent()) {
                preferred.add(node);
            }
        }
        preferred.addAll(walk);
        return preferred.stream().limit(Math.max(1, count)).toList();
    }

    private List<NodeId> topology(List<NodeId> walk, Map<String, Integer> factors) {
        var replicas = new LinkedHashSet<NodeId>();
        var seenRacks = new LinkedHashSet<Location>();
        var left = new LinkedHashMap<String, Integer>();
        var repeats = new LinkedHashMap<String, Integer>();
        factors.forEach((datacenter, factor) -> {
            var local = locations.stream()
                    .filter(location -> location.datacenter().equals(datacenter))
                    .toList();
            left.put(datacenter, Math.min(factor, local.size()));
            repeats.put(datacenter, factor - new HashSet<>(local).size());
        });
        for (var node : walk) {
            if (left.values().stream().allMatch(open -> open == 0)) {
                break;
            }
            var location = ring.location(node);
            int open = left.getOrDefault(location.datacenter(), 0);
            if (open == 0) {
                continue;
            }
            if (!seenRacks.add(location)) {
                int allowed = repeats.getOrDefault(location.datacenter(), 0);
                if (allowed <= 0 || replicas.contains(node)) {
                    continue;
                }
                repeats.put(location.datacenter(), allowed - 1);
            }
            replicas.add(node);
            left.put(location.datacenter(), open - 1);
        }
        return List.copyOf(replicas);
    }

    private List<NodeId> shard(List<NodeId> walk, Map<String, Integer> factors) {
        var replicas = new LinkedHashSet<NodeId>();
        var left = new LinkedHashMap<>(factors);
        var seenRacks = new LinkedHashSet<Location>();
        for (var node : walk) {
            var location = ring.location(node);
            int open = left.getOrDefault(location.datacenter(), 0);
            if (open > 0 && seenRacks.add(location) && replicas.add(node)) {
                left.put(location.datacenter(), open - 1);
            }
        }
        for (var node : walk) {
            var datacenter = ring.location(node).datacenter();
            int open = left.getOrDefault(datacenter, 0);
            if (open > 0 && replicas.add(node)) {
                left.put(datacenter, open - 1);
            }
        }
        return List.copyOf(replicas);
    }
}
