package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.Unavailable;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The responses that a consistency level requires, as a count for each group of nodes. Only
 * {@link ConsistencyLevel#EACH_QUORUM} has more than one group.
 */
record ConsistencyRequirement(List<Part> parts) {
    /** A group of nodes and the number of responses required from it. */
    record Part(int count, List<NodeId> among) {
        Part {
            among = List.copyOf(among);
        }

        private int of(Collection<NodeId> responders) {
            int responded = 0;
            for (var node : among) {
                responded += responders.contains(node) ? 1 : 0;
            }
            return responded;
        }
    }

    ConsistencyRequirement {
        parts = List.copyOf(parts);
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
        var replication = keyspace.replication();
        var factors = ConsistencyLevel.datacenters(replication);
        if (level == ConsistencyLevel.EACH_QUORUM && !factors.isEmpty()) {
            var parts = new ArrayList<Part>();
            factors.forEach((each, factor) -> {
                int count = ConsistencyLevel.quorumOf(replication, view.ring(), each);
                parts.add(part(
                        count,
                        natural,
                        pending,
                        node -> view.location(node).datacenter().equals(each)));
            });
            return new ConsistencyRequirement(parts);
        }
        int count = level.required(replication, view.ring(), datacenter);
        if (level == ConsistencyLevel.ANY) {
            var all = new ArrayList<>(natural);
            all.addAll(pending);
            return new ConsistencyRequirement(List.of(new Part(count, all)));
        }
        return new ConsistencyRequirement(List.of(part(
                count,
                natural,
                pending,
                node -> !level.isLocal() || view.location(node).datacenter().equals(datacenter))));
    }

    private static Part part(int count, List<NodeId> natural, List<NodeId> pending, Predicate<NodeId> counts) {
        var among = new ArrayList<>(natural);
        among.removeIf(counts.negate());
        int replicas = among.size();
        for (var node : pending) {
            if (counts.test(node)) {
                among.add(node);
            }
        }
        return new Part(count + among.size() - replicas, among);
    }

    /** Returns the total number of required responses. */
    int required() {
        return parts.stream().mapToInt(Part::count).sum();
    }

    /** Returns the number of responses that count towards the requirement. */
    int received(Collection<NodeId> responders) {
        return parts.stream()
                .mapToInt(part -> Math.min(part.count(), part.of(responders)))
                .sum();
    }

    /** Returns true if responses from the given nodes satisfy the consistency level. */
    boolean isMetBy(Collection<NodeId> responders) {
        return parts.stream().allMatch(part -> part.of(responders) >= part.count());
    }

    /** Returns the Unavailable error if the live nodes cannot satisfy the consistency level. */
    Optional<Unavailable> unavailable(ConsistencyLevel level, Collection<NodeId> alive) {
        for (var part : parts) {
            if (part.of(alive) < part.count()) {
                return Optional.of(new Unavailable(level, part.count(), part.of(alive)));
            }
        }
        return Optional.empty();
    }
}
