package io.ringsim.balance;

import io.ringsim.operation.Alter;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Join;
import io.ringsim.operation.Move;
import io.ringsim.operation.Request;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Keyspaces;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.TopologyRules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** A ring with its keyspaces and dead nodes. Derived values are computed on first use. Not thread-safe. */
public final class Topology {
    private final TokenRing ring;
    private final Keyspaces keyspaces;
    private final SortedSet<NodeId> down;
    private final Map<ReplicationStrategy, SortedMap<NodeId, Double>> ownership = new LinkedHashMap<>();
    private final Map<ReplicationStrategy, Availability> availability = new LinkedHashMap<>();

    public Topology(TokenRing ring, List<Keyspace> keyspaces, Collection<NodeId> down) {
        this.ring = ring;
        this.keyspaces = Keyspaces.copyOf(keyspaces);
        this.down = Collections.unmodifiableSortedSet(new TreeSet<>(down));
    }

    public TokenRing ring() {
        return ring;
    }

    public List<Keyspace> keyspaces() {
        return keyspaces;
    }

    public List<Keyspace> userKeyspaces() {
        return keyspaces.stream().filter(keyspace -> !isSystem(keyspace.name())).toList();
    }

    /** Returns whether the keyspace is one of Cassandra's replicated system keyspaces. */
    public static boolean isSystem(String keyspace) {
        return List.of("system_auth", "system_distributed", "system_traces").contains(keyspace);
    }

    public SortedSet<NodeId> down() {
        return down;
    }

    public boolean isUp(NodeId node) {
        return !down.contains(node);
    }

    public List<NodeId> nodesIn(String datacenter) {
        return ring.nodes().stream()
                .filter(node -> ring.location(node).datacenter().equals(datacenter))
                .toList();
    }

    /** Returns each member's effective ownership of the first user keyspace, or its primary share if there is none. */
    public SortedMap<NodeId, Double> ownership() {
        return userKeyspaces().stream().findFirst().map(this::ownership).orElseGet(ring::ownership);
    }

    public SortedMap<NodeId, Double> ownership(Keyspace keyspace) {
        return ownership.computeIfAbsent(keyspace.replication(), ring::ownership);
    }

    public List<Balance> balance() {
        return userKeyspaces().stream()
                .flatMap(keyspace -> Balance.of(keyspace.name(), ring, ownership(keyspace)).stream())
                .toList();
    }

    /** Returns the largest ratio of a node's ownership to the mean of its rack. Perfect balance is 1. */
    public double rackSkew() {
        double skew = 1;
        for (var keyspace : userKeyspaces()) {
            var racks = new LinkedHashMap<Location, DoubleSummaryStatistics>();
            for (var share : ownership(keyspace).entrySet()) {
                Location rack = ring.location(share.getKey());
                racks.computeIfAbsent(rack, any -> new DoubleSummaryStatistics())
                        .accept(share.getValue());
            }
            for (var rack : racks.values()) {
                if (rack.getMax() > 0) {
                    skew = Math.max(skew, rack.getMax() / rack.getAverage());
                }
            }
        }
        return skew;
    }

    /** Returns the availability of each user keyspace. */
    public List<Availability> availability() {
        return userKeyspaces().stream().map(this::availabilityOf).toList();
    }

    /** Keyspaces with the same replication share one analysis. */
    private Availability availabilityOf(Keyspace keyspace) {
        Availability shared = availability.computeIfAbsent(
                keyspace.replication(), any -> Availability.of(keyspace, ring, node -> down.contains(node)));
        return new Availability(keyspace.name(), shared.levels());
    }

    /** Describes each user keyspace that has fewer nodes than replicas. */
    public List<String> missingReplicas() {
        var missing = new ArrayList<String>();
        if (ring.size() == 0) {
            return missing;
        }
        for (var keyspace : userKeyspaces()) {
            int copies =
                    keyspace.replication().replicas(ring, ring.tokens().get(0)).size();
            int factor = keyspace.replication().replicationFactor(ring);
            if (copies < factor) {
                missing.add(keyspace.name() + " is left with " + copies + " of its " + factor + " replicas");
            }
        }
        return missing;
    }

    /** Returns whether some range has fewer live replicas than its keyspace asks for. */
    public boolean isDegraded() {
        return down.stream().anyMatch(ring::isMember) || !missingReplicas().isEmpty();
    }

    /** Returns the nodes that replicate some range of a keyspace. */
    public List<NodeId> replicasOf(String keyspace) {
        var nodes = new ArrayList<NodeId>();
        keyspaces.find(keyspace).ifPresent(found -> {
            nodes.addAll(ring.nodes());
            nodes.removeIf(node -> ownership(found).getOrDefault(node, 0.0) == 0);
        });
        return nodes;
    }

    /** Returns the replicas of a token, or none if the keyspace is unknown. */
    public List<NodeId> replicas(String keyspace, Token token) {
        return keyspaces
                .find(keyspace)
                .map(found -> found.replication().replicas(ring, token))
                .orElse(List.of());
    }

    /** Returns the nodes that lose a range of a user keyspace when this topology changes into the later one. */
    public SortedSet<NodeId> losersIn(Topology later) {
        var losers = new TreeSet<NodeId>();
        if (ring.equals(later.ring) && keyspaces.equals(later.keyspaces)) {
            return losers;
        }
        for (var keyspace : userKeyspaces()) {
            for (var tokens : List.of(ring.tokens(), later.ring.tokens())) {
                for (var token : tokens) {
                    var lost = new ArrayList<>(replicas(keyspace.name(), token));
                    lost.removeAll(later.replicas(keyspace.name(), token));
                    losers.addAll(lost);
                }
            }
        }
        return losers;
    }

    /**
     * Returns the topology after a request has completed. A change that the topology already has, or that conflicts with it,
     * is left out.
     *
     * @param tokens the tokens of the request's node, if it joins
     */
    public Topology after(Request request, List<Token> tokens, TopologyRules rules) {
        if (request instanceof Alter alter) {
            return new Topology(ring, alter.applyTo(keyspaces, rules), down);
        }
        NodeId node = request.node();
        var next = ring;
        if (request instanceof Bootstrap || request instanceof Join) {
            var location = request instanceof Join join ? join.location() : ((Bootstrap) request).location();
            boolean areFree = !tokens.isEmpty() && tokens.stream().allMatch(token -> ring.holder(token) == null);
            next = areFree && !ring.isMember(node) ? ring.with(node, location, tokens) : ring;
        } else if (ring.isMember(request.deadNode().orElse(node)) && !movesToOccupiedToken(request)) {
            next = request.ringAfter(ring);
        }
        return next.equals(ring) ? this : new Topology(next, keyspaces, down);
    }

    private boolean movesToOccupiedToken(Request request) {
        return request instanceof Move move && ring.holder(move.token()) != null;
    }

    /** Returns a topology with other dead nodes, or this instance with its computed values if they are the same. */
    public Topology withDown(SortedSet<NodeId> nodes) {
        return down.equals(nodes) ? this : new Topology(ring, keyspaces, nodes);
    }
}
