package io.ringsim.plan;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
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
    private final List<Keyspace> keyspaces;
    private final SortedSet<NodeId> down;
    private final Map<ReplicationStrategy, SortedMap<NodeId, Double>> ownership = new LinkedHashMap<>();
    private final Map<ReplicationStrategy, Availability> availability = new LinkedHashMap<>();

    Topology(TokenRing ring, List<Keyspace> keyspaces, Collection<NodeId> down) {
        this.ring = ring;
        this.keyspaces = List.copyOf(keyspaces);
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

    /** Returns each member's effective ownership of the first keyspace. */
    public SortedMap<NodeId, Double> ownership() {
        return userKeyspaces().stream().findFirst().map(this::ownership).orElseGet(ring::ownership);
    }

    SortedMap<NodeId, Double> ownership(Keyspace keyspace) {
        return ownership.computeIfAbsent(keyspace.replication(), ring::ownership);
    }

    public List<Balance> balance() {
        return userKeyspaces().stream()
                .flatMap(keyspace -> Balance.of(keyspace, ring).stream())
                .toList();
    }

    /** Returns the largest ratio of a node's ownership to the mean of its rack. Perfect balance is 1. */
    public double rackSkew() {
        double skew = 1;
        for (var keyspace : userKeyspaces()) {
            var racks = new LinkedHashMap<Location, DoubleSummaryStatistics>();
            ownership(keyspace)
                    .forEach((node, share) -> racks.computeIfAbsent(
                                    ring.location(node), any -> new DoubleSummaryStatistics())
                            .accept(share));
            for (var rack : racks.values()) {
                skew = rack.getMax() > 0 ? Math.max(skew, rack.getMax() / rack.getAverage()) : skew;
            }
        }
        return skew;
    }

    /** Returns the availability of each user keyspace. */
    public List<Availability> availability() {
        return userKeyspaces().stream()
                .map(keyspace -> new Availability(
                        keyspace.name(),
                        availability
                                .computeIfAbsent(
                                        keyspace.replication(),
                                        any -> Availability.of(keyspace, ring, node -> !isUp(node)))
                                .levels()))
                .toList();
    }

    /** Describes each user keyspace that has fewer nodes than replicas. */
    List<String> missingReplicas() {
        var missing = new ArrayList<String>();
        for (var keyspace : ring.size() == 0 ? List.<Keyspace>of() : userKeyspaces()) {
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

    /** Returns this instance, with its computed values, if nothing differs. */
    Topology with(TokenRing newRing, List<Keyspace> newKeyspaces, SortedSet<NodeId> newDown) {
        return ring.equals(newRing) && keyspaces.equals(newKeyspaces) && down.equals(newDown)
                ? this
                : new Topology(newRing, newKeyspaces, newDown);
    }
}
