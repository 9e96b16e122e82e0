package io.ringsim.ring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A range whose replicas differ between two rings.
 * The lists are not copied, and must not be modified.
 *
 * @param range a range that contains no token of either ring, other than its end
 */
@API(status = API.Status.INTERNAL)
public record ReplicaChange(TokenRange range, List<NodeId> before, List<NodeId> after) {
    /** Returns the changes between two rings. Only the ranges of the nodes that differ are examined. */
    public static List<ReplicaChange> between(TokenRing before, TokenRing after, ReplicationStrategy strategy) {
        if (before.size() == 0 || after.size() == 0) {
            return List.of();
        }
        var ends = new TreeSet<Token>();
        for (var node : differingNodes(before, after)) {
            strategy.rangesOf(before, node).forEach(range -> ends.add(range.right()));
            strategy.rangesOf(after, node).forEach(range -> ends.add(range.right()));
        }
        var changes = new ArrayList<ReplicaChange>();
        for (var end : ends) {
            var oldReplicas = strategy.replicas(before, end);
            var newReplicas = strategy.replicas(after, end);
            if (oldReplicas.size() != newReplicas.size() || !oldReplicas.containsAll(newReplicas)) {
                // The range starts at the closest preceding token of either ring.
                var range = new TokenRange(before.primaryRange(end).left(), end);
                var split = after.primaryRange(end).left();
                boolean isSplit = !split.equals(end) && range.contains(split);
                changes.add(new ReplicaChange(isSplit ? new TokenRange(split, end) : range, oldReplicas, newReplicas));
            }
        }
        return Collections.unmodifiableList(changes);
    }

    /** Returns the changes between two strategies on one ring. */
    public static List<ReplicaChange> between(TokenRing ring, ReplicationStrategy before, ReplicationStrategy after) {
        return ring.ranges().stream()
                .map(range -> new ReplicaChange(
                        range, before.replicas(ring, range.right()), after.replicas(ring, range.right())))
                .filter(change ->
                        !change.gaining().isEmpty() || !change.losing().isEmpty())
                .toList();
    }

    /** Returns the nodes that are members of only one of the rings, or have other tokens in each. */
    public static List<NodeId> differingNodes(TokenRing first, TokenRing second) {
        return Stream.concat(first.nodes().stream(), second.membersNotIn(first.nodes()).stream())
                .filter(node -> !first.tokensOf(node).equals(second.tokensOf(node)))
                .toList();
    }

    /** Returns the nodes that become replicas. */
    public List<NodeId> gaining() {
        return after.stream().filter(node -> !before.contains(node)).toList();
    }

    /** Returns the nodes that cease to be replicas. */
    public List<NodeId> losing() {
        return before.stream().filter(node -> !after.contains(node)).toList();
    }
}
