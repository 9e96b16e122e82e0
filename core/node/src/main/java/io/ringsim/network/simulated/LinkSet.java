package io.ringsim.network.simulated;

import io.ringsim.ring.NodeId;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/** A set of directed links between nodes. The nodes need not exist yet. */
@FunctionalInterface
public interface LinkSet {
    boolean contains(NodeId from, NodeId to);

    /** Returns the set of all links. */
    static LinkSet all() {
        return (from, to) -> true;
    }

    /** Returns the links from any node in {@code from} to any node in {@code to}. */
    static LinkSet oneWay(Collection<NodeId> from, Collection<NodeId> to) {
        return new Between(new HashSet<>(from), new HashSet<>(to), /* bothWays= */ false);
    }

    /** Returns the links between the two groups of nodes, in both directions. */
    static LinkSet between(Collection<NodeId> firstGroup, Collection<NodeId> secondGroup) {
        return new Between(new HashSet<>(firstGroup), new HashSet<>(secondGroup), /* bothWays= */ true);
    }

    /** Returns the links between the given nodes and all other nodes, in both directions. */
    static LinkSet around(Collection<NodeId> nodes) {
        return new Around(new HashSet<>(nodes));
    }

    default LinkSet or(LinkSet other) {
        return (from, to) -> contains(from, to) || other.contains(from, to);
    }

    /** The links from one group of nodes to another, optionally in both directions. */
    record Between(Set<NodeId> from, Set<NodeId> to, boolean bothWays) implements LinkSet {
        @Override
        public boolean contains(NodeId sender, NodeId receiver) {
            return containsForward(sender, receiver) || (bothWays && containsForward(receiver, sender));
        }

        private boolean containsForward(NodeId source, NodeId target) {
            return from.contains(source) && to.contains(target);
        }

        @Override
        public String toString() {
            return new TreeSet<>(from) + (bothWays ? " <-> " : " -> ") + new TreeSet<>(to);
        }
    }

    /** The links with exactly one end in the given group of nodes. */
    record Around(Set<NodeId> nodes) implements LinkSet {
        @Override
        public boolean contains(NodeId sender, NodeId receiver) {
            return nodes.contains(sender) != nodes.contains(receiver);
        }

        @Override
        public String toString() {
            return new TreeSet<>(nodes) + " <-> others";
        }
    }
}
