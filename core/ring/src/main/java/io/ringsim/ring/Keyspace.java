package io.ringsim.ring;

/** The name and replication strategy of a keyspace. Immutable. */
public record Keyspace(String name, ReplicationStrategy replication) {
    /**
     * Validates the name.
     *
     * @throws IllegalArgumentException if the name is blank
     */
    public Keyspace {
        if (name.isBlank()) {
            throw new IllegalArgumentException("a keyspace name must not be blank");
        }
    }
}
