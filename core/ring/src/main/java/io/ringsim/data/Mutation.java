package io.ringsim.data;

import java.util.List;

/**
 * The changes to one partition key in one or more tables of a keyspace. Applied atomically. Immutable.
 *
 * @param updates the changes by table; not empty
 */
public record Mutation(Key key, List<Update> updates) {
    /**
     * The changes to one table.
     *
     * @param partition the rows and tombstones to write
     */
    public record Update(TableId table, Partition partition) {}

    /**
     * Validates and copies the updates.
     *
     * @throws IllegalArgumentException if there are no updates, or they do not all have the given key and the same
     *     keyspace
     */
    public Mutation {
        updates = List.copyOf(updates);
        if (updates.isEmpty()) {
            throw new IllegalArgumentException("a mutation must contain at least one update");
        }
        var keyspace = updates.get(0).table().keyspace();
        for (var update : updates) {
            if (!update.table().keyspace().equals(keyspace)
                    || !update.partition().key().equals(key)) {
                throw new IllegalArgumentException(
                        "all updates of a mutation must have the same key and keyspace, but found "
                                + update.partition().key() + " of " + update.table());
            }
        }
    }

    /**
     * {@return a mutation of a single table}
     *
     * @param partition the rows and tombstones to write
     */
    public static Mutation of(TableId table, Partition partition) {
        return new Mutation(partition.key(), List.of(new Update(table, partition)));
    }

    /** {@return the name of the keyspace} */
    public String keyspace() {
        return updates.get(0).table().keyspace();
    }

    /** {@return the sum of the {@linkplain Partition#dataSize data sizes} of the updates, in bytes} */
    public long dataSize() {
        long size = 0;
        for (var update : updates) {
            size += update.partition().dataSize();
        }
        return size;
    }
}
