package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The nodes that must confirm an epoch of the metadata log before a topology change takes its next step, as in CEP-21.
 * The sets are not copied, and must not be modified.
 *
 * @param required the nodes that must confirm
 * @param ifUp the nodes that must confirm unless they are down
 * @param groups the replica sets in which a quorum must not consist of unconfirmed nodes
 */
public record ProgressBarrier(SortedSet<NodeId> required, SortedSet<NodeId> ifUp, Set<Group> groups) {
    /** The current replicas of a range, in all datacenters or in one, and those of them that lose it. */
    public record Group(SortedSet<NodeId> replicas, List<NodeId> losing) {
        /**
         * Returns whether enough replicas have confirmed the epoch that no quorum can still act on the old placement.
         * Half of the replicas, rounded up, are enough, because they intersect every quorum. If all unconfirmed
         * replicas are down, the confirmations of the replicas that lose the range are enough, because a quorum
         * without those replicas is also a quorum of the new replicas.
         */
        public boolean isFenced(Predicate<NodeId> confirmed, Predicate<NodeId> alive) {
            var unconfirmed = replicas.stream().filter(confirmed.negate()).toList();
            if (unconfirmed.size() <= replicas.size() / 2) {
                return true;
            }
            return unconfirmed.stream().noneMatch(alive) && losing.stream().allMatch(confirmed);
        }
    }

    /**
     * Returns the barrier that waits for the live nodes that gain or lose ranges. It also waits for enough old replicas
     * of each changed range to intersect every QUORUM, and every LOCAL_QUORUM in the datacenter of a losing replica.
     */
    public static ProgressBarrier of(TokenRing before, TokenRing after, List<Keyspace> keyspaces) {
        var ifUp = new TreeSet<NodeId>();
        var groups = new LinkedHashSet<Group>();
        for (var keyspace : keyspaces) {
            for (var change : ReplicaChange.between(before, after, keyspace.replication())) {
                ifUp.addAll(change.losing());
                ifUp.addAll(change.gaining());
                groups.addAll(groupsOf(change, before));
            }
        }
        return new ProgressBarrier(new TreeSet<>(), ifUp, groups);
    }

    /** Returns the old replicas of a range, and those in the datacenter of each replica that loses it. */
    private static List<Group> groupsOf(ReplicaChange change, TokenRing ring) {
        var groups = new ArrayList<>(List.of(new Group(new TreeSet<>(change.before()), change.losing())));
        for (var loser : change.losing()) {
            var datacenter = ring.location(loser).datacenter();
            var localReplicas = new TreeSet<>(change.before());
            localReplicas.removeIf(node -> !ring.location(node).datacenter().equals(datacenter));
            groups.add(new Group(localReplicas, List.of(loser)));
        }
        return groups;
    }

    /**
     * Returns the barrier of a change that streams nothing. In each range that passes from one replica to another, it waits
     * for the replica that loses the range, and for enough old replicas to intersect every quorum.
     *
     * @param isDead tests whether a node is known never to confirm
     */
    public static ProgressBarrier ofDisplaced(
            TokenRing before, TokenRing after, List<Keyspace> keyspaces, Predicate<NodeId> isDead) {
        var required = new TreeSet<NodeId>();
        var groups = new LinkedHashSet<Group>();
        for (var keyspace : keyspaces) {
            for (var change : ReplicaChange.between(before, after, keyspace.replication())) {
                boolean isDisplacement =
                        !change.losing().isEmpty() && !change.gaining().isEmpty();
                if (isDisplacement) {
                    change.losing().stream().filter(isDead.negate()).forEach(required::add);
                    groups.addAll(groupsOf(change, before));
                }
            }
        }
        groups.removeIf(group -> group.replicas().stream().allMatch(isDead));
        return new ProgressBarrier(required, new TreeSet<>(), groups);
    }

    /** Returns the barrier that only one node must confirm. */
    public static ProgressBarrier ofNode(NodeId node) {
        return new ProgressBarrier(new TreeSet<>(List.of(node)), new TreeSet<>(), new LinkedHashSet<>());
    }

    /** Returns the barrier that waits for the live nodes that gain ranges. */
    public static ProgressBarrier ofGaining(TokenRing before, TokenRing after, List<Keyspace> keyspaces) {
        var gaining = new TreeSet<NodeId>();
        for (var keyspace : keyspaces) {
            for (var change : ReplicaChange.between(before, after, keyspace.replication())) {
                gaining.addAll(change.gaining());
            }
        }
        return new ProgressBarrier(new TreeSet<>(), gaining, new LinkedHashSet<>());
    }

    /** Returns the barrier that waits for all live replicas of a node's ranges, in each of the rings. */
    public static ProgressBarrier ofLiveReplicas(List<NodeId> nodes, List<TokenRing> rings, List<Keyspace> keyspaces) {
        var replicas = new TreeSet<NodeId>();
        for (var keyspace : keyspaces) {
            var strategy = keyspace.replication();
            for (var range : rangesOf(nodes, rings, strategy)) {
                rings.forEach(ring -> replicas.addAll(strategy.replicas(ring, range.right())));
            }
        }
        return new ProgressBarrier(new TreeSet<>(), replicas, new LinkedHashSet<>());
    }

    private static List<TokenRange> rangesOf(List<NodeId> nodes, List<TokenRing> rings, ReplicationStrategy strategy) {
        var ranges = new ArrayList<TokenRange>();
        for (var ring : rings) {
            nodes.forEach(node -> ranges.addAll(strategy.rangesOf(ring, node)));
        }
        return ranges;
    }

    /** Returns a copy that also requires both ends of each transfer. */
    public ProgressBarrier withRequiredEnds(List<Transfer> transfers) {
        var requiredNodes = new TreeSet<>(required);
        transfers.forEach(transfer -> requiredNodes.addAll(List.of(transfer.from(), transfer.to())));
        return new ProgressBarrier(requiredNodes, ifUp, groups);
    }

    /** Returns all nodes whose confirmation can count. */
    public SortedSet<NodeId> nodes() {
        var nodes = new TreeSet<>(required);
        nodes.addAll(ifUp);
        groups.forEach(group -> nodes.addAll(group.replicas()));
        return nodes;
    }

    /** Returns the nodes that the barrier waits for. It is passed when there are none. */
    public SortedSet<NodeId> waitingFor(Predicate<NodeId> confirmed, Predicate<NodeId> alive) {
        var waiting = new TreeSet<NodeId>();
        unfencedGroups(confirmed, alive).forEach(group -> waiting.addAll(group.replicas()));
        waiting.removeIf(confirmed);
        return waiting;
    }

    /**
     * Returns the groups that the barrier waits for. A node of {@link #required} or {@link #ifUp} is a group of its own,
     * in which a required node counts as losing, so that it must confirm even if it is down.
     */
    public List<Group> unfencedGroups(Predicate<NodeId> confirmed, Predicate<NodeId> alive) {
        var unfenced = new ArrayList<>(groups);
        required.forEach(node -> unfenced.add(new Group(new TreeSet<>(List.of(node)), List.of(node))));
        ifUp.forEach(node -> unfenced.add(new Group(new TreeSet<>(List.of(node)), List.of())));
        unfenced.removeIf(group -> group.isFenced(confirmed, alive));
        return unfenced;
    }
}
