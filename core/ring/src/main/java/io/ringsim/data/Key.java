package io.ringsim.data;

import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;

/**
 * A partition key with its token, like Cassandra's {@code DecoratedKey}. Ordered by token, then by bytes. Immutable.
 *
 * @param bytes the serialized partition key
 */
public record Key(Token token, Bytes bytes) implements Comparable<Key> {
    /**
     * {@return the key decorated with its token}
     *
     * @param bytes the serialized partition key
     * @throws IllegalArgumentException if the key is empty or invalid for the partitioner
     */
    public static Key of(Partitioner partitioner, Bytes bytes) {
        if (bytes.isEmpty()) {
            throw new IllegalArgumentException("a partition key must not be empty");
        }
        return new Key(partitioner.token(bytes.toArray()), bytes);
    }

    @Override
    public int compareTo(Key other) {
        int byToken = token.compareTo(other.token);
        return byToken != 0 ? byToken : bytes.compareTo(other.bytes);
    }

    @Override
    public String toString() {
        return bytes + "@" + token;
    }
}
