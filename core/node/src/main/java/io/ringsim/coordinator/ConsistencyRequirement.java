package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.Unavailable;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicatedRing;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The responses that a consistency level requires, as a count for each group of nodes. Only
 * {@link ConsistencyLevel#EACH_QUORUM} has more than one group.
 *
 * @param parts the groups of the current replicas
 * @param future the groups of the replicas after each topology change in progress; a node can be in both lists
 */
record ConsistencyRequirement(List<Part> parts, List<Part> future) {
    static final ConsistencyRequirement NONE = new ConsistencyRequirement(List.of());

    /** A group of nodes and the number of responses required from it. */
    record Part(int count, List<NodeId> nodes) {
        Part {
            nodes = List.copyOf(nodes);
        }

        private int countIn(Collection<NodeId> responders) {
            int responded = 0;
            for (var node : nodes) {
                responded += responders.contains(node) ? 1 : 0;
            }
            return responded;
        }
    }

    ConsistencyRequirement {
        parts = List.copyOf(parts);
        future = List.copyOf(future);
    }

    ConsistencyRequirement(List<Part> parts) {
        this(parts, List.of());
    }

    /** Returns the requirement of a number of responses from a single group of nodes. */
    static ConsistencyRequirement countAmong(int count, List<NodeId> nodes) {
        return new ConsistencyRequirement(List.of(new Part(count, nodes)));
    }

    /**
     * Returns a requirement that must also be met after each of the topology changes.
     *
     * @param natural the current replicas of the token
     * @param replication the current replication
     * @param futureRings the ring after each change
     * @param replicasIn returns the token's replicas in a ring
     * @param requirementOf computes the requirement for a ring and the token's replicas in it
     */
    ConsistencyRequirement withFutureRings(
            List<NodeId> natural,
            ReplicationStrategy replication,
            List<ReplicatedRing> futureRings,
            Function<ReplicatedRing, List<NodeId>> replicasIn,
            BiFunction<ReplicatedRing, List<NodeId>, ConsistencyRequirement> requirementOf) {
        var allParts = new LinkedHashSet<Part>();
        for (var ring : futureRings) {
            var replicas = replicasIn.apply(ring);
            // Fewer replicas need no responses of their own, unless a lower factor also makes their quorums smaller.
            if (!natural.containsAll(replicas) || !ring.replication().equals(replication)) {
                // Caps each count, so that a future ring with too few nodes for the level does not fail requests yet.
                for (var part : requirementOf.apply(ring, replicas).parts()) {
                    allParts.add(new Part(Math.min(part.count(), part.nodes().size()), part.nodes()));
                }
            }
        }
        return allParts.isEmpty() ? this : new ConsistencyRequirement(parts, List.copyOf(allParts));
    }

    /** Returns the nodes that count only for a future ring. */
    List<NodeId> futureReplicas(List<NodeId> natural) {
        return future.stream()
                .flatMap(part -> part.nodes().stream())
                .filter(node -> !natural.contains(node))
                .distinct()
                .toList();
    }

    /**
     * Returns the requirement that a set of nodes must meet to overlap every quorum of each future ring. Half of a
     * group's nodes, rounded up, are enough for that.
     */
    ConsistencyRequirement toIntersectFutureQuorums() {
        return new ConsistencyRequirement(future.stream()
                .map(part -> new Part(Math.min(part.count(), (part.nodes().size() + 1) / 2), part.nodes()))
                .toList());
    }

    /** Returns the nodes of all groups, in order. */
    List<NodeId> nodes() {
        return allParts().stream()
                .flatMap(part -> part.nodes().stream())
                .distinct()
                .toList();
    }

    /** Returns the current and the future groups. */
    List<Part> allParts() {
        return future.isEmpty()
                ? parts
                : Stream.concat(parts.stream(), future.stream()).toList();
    }

    /**
     * Computes the requirement of a consistency level. Each pending replica that counts for the level raises the
     * required number by one; the extra response may come from any node of the group.
     *
     * @param datacenter the coordinator's datacenter
     */
    static ConsistencyRequirement of(
            ConsistencyLevel level,
            RingView view,
            Keyspace keyspace,
            String datacenter,
            List<NodeId> natural,
            List<NodeId> pending) {
        return of(level, view, new ReplicatedRing(view.ring(), keyspace.replication()), datacenter, natural, pending);
    }

    /** Returns the requirement of a level in the current ring and in each of the future rings. */
    static ConsistencyRequirement ofAllRings(
            ConsistencyLevel level,
            RingView view,
            List<ReplicatedRing> futureRings,
            Keyspace keyspace,
            Token token,
            String datacenter,
            List<NodeId> natural) {
        var current = of(level, view, keyspace, datacenter, natural, List.of());
        return futureRings.isEmpty()
                ? current
                : current.withFutureRings(
                        natural,
                        keyspace.replication(),
                        futureRings,
                        ring -> ring.replicas(token),
                        (ring, replicas) -> of(level, view, ring, datacenter, replicas, List.of()));
    }

    private static ConsistencyRequirement of(
            ConsistencyLevel level,
            RingView view,
            ReplicatedRing replicated,
            String datacenter,
            List<NodeId> natural,
            List<NodeId> pending) {
        var replication = replicated.replication();
        var ring = replicated.ring();
        if (level == ConsistencyLevel.EACH_QUORUM
                && !ConsistencyLevel.datacenters(replication).isEmpty()) {
            var parts = new ArrayList<Part>();
            for (var name : ConsistencyLevel.datacenters(replication).keySet()) {
                int quorum = ConsistencyLevel.quorumOf(replication, ring, name);
                parts.add(part(
                        quorum,
                        natural,
                        pending,
                        node -> view.location(node).datacenter().equals(name)));
            }
            return new ConsistencyRequirement(parts);
        }
        int count = level.required(replication, ring, datacenter);
        if (level == ConsistencyLevel.ANY) {
            var replicas = new ArrayList<>(natural);
            replicas.addAll(pending);
            return countAmong(count, replicas);
        }
        return new ConsistencyRequirement(List.of(part(
                count,
                natural,
                pending,
                node -> !level.isLocal() || view.location(node).datacenter().equals(datacenter))));
    }

    /** Returns the group of the nodes that count. Each of its pending replicas raises {@code count} by one. */
    private static Part part(int count, List<NodeId> natural, List<NodeId> pending, Predicate<NodeId> countsForLevel) {
        var groupNodes = new ArrayList<>(natural);
        groupNodes.removeIf(countsForLevel.negate());
        int naturalCount = groupNodes.size();
        for (var node : pending) {
            if (countsForLevel.test(node)) {
                groupNodes.add(node);
            }
        }
        return new Part(count + groupNodes.size() - naturalCount, groupNodes);
    }

    /** Returns the total number of required responses. */
    int required() {
        return parts.stream().mapToInt(Part::count).sum();
    }

    /**
     * Returns the number of responses to report to the client. The number is reduced by the responses that a future
     * group lacks, so that it reaches {@link #required} only if the whole requirement is met.
     */
    int received(Collection<NodeId> responders) {
        int current = parts.stream()
                .mapToInt(part -> Math.min(part.count(), part.countIn(responders)))
                .sum();
        int lackingInFuture = future.stream()
                .mapToInt(part -> part.count() - part.countIn(responders))
                .max()
                .orElse(0);
        return Math.max(0, Math.min(current, required() - lackingInFuture));
    }

    /** Returns true if responses from the given nodes satisfy the consistency level. */
    boolean isMetBy(Collection<NodeId> responders) {
        for (var part : allParts()) {
            if (part.countIn(responders) < part.count()) {
                return false;
            }
        }
        return true;
    }

    /** Returns the Unavailable error if the live nodes cannot satisfy the consistency level. */
    Optional<Unavailable> unavailable(ConsistencyLevel level, Collection<NodeId> alive) {
        for (var part : allParts()) {
            if (part.countIn(alive) < part.count()) {
                return Optional.of(new Unavailable(level, part.count(), part.countIn(alive)));
            }
        }
        return Optional.empty();
    }
}
