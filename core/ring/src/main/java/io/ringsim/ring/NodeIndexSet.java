package io.ringsim.ring;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** An insertion-ordered set of node indices. */
final class NodeIndexSet {
    private static final int MAX_LINEAR_SEARCH = 16;

    private final int[] nodes;

    /** An index for {@link #contains}; null if the set is small enough for a linear search. */
    private final @Nullable BitSet members;

    private int count;

    NodeIndexSet(int capacity) {
        nodes = new int[capacity];
        members = capacity > MAX_LINEAR_SEARCH ? new BitSet() : null;
    }

    int count() {
        return count;
    }

    int get(int i) {
        return nodes[i];
    }

    boolean contains(int node) {
        if (members != null) {
            return members.get(node);
        }
        for (int i = 0; i < count; i++) {
            if (nodes[i] == node) {
                return true;
            }
        }
        return false;
    }

    /** Adds the node unless it is already present. */
    void add(int node) {
        if (!contains(node)) {
            nodes[count++] = node;
            if (members != null) {
                members.set(node);
            }
        }
    }

    int[] toArray() {
        return count == nodes.length ? nodes : Arrays.copyOf(nodes, count);
    }
}
