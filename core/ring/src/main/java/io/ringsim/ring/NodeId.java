package io.ringsim.ring;

import org.jspecify.annotations.Nullable;

/**
 * The name of a node: an address such as {@code 127.0.9.1}, or a short name such as {@code n1}. Ordered
 * lexicographically. Immutable.
 *
 * @param value the name; not empty and without white space
 */
public record NodeId(String value) implements Comparable<NodeId> {
    /**
     * Validates the name.
     *
     * @throws IllegalArgumentException if the name is empty or contains white space
     */
    public NodeId {
        if (value.isEmpty() || hasWhitespace(value)) {
            throw new IllegalArgumentException(
                    "a node's name must not be blank or contain white space: '" + value + "'");
        }
    }

    /** Uses a loop instead of a stream, because two ids are created for every message between hosts. */
    private static boolean hasWhitespace(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (Character.isWhitespace(value.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    // The generated equals and hashCode call method handles, which only the optimizing compiler makes fast.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeId node && value.equals(node.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public int compareTo(NodeId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
