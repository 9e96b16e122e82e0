package io.ringsim.data;

import java.util.List;
import org.apiguardian.api.API;

/**
 * The changes to one partition key in one or more tables of a keyspace. Applied atomically. Immutable.
 *
 * @param updates the changes by table; not empty
 * @param createdAtSeconds the time at which the client issued the write or, if it does not say, at which a coordinator received it, in seconds since the epoch, or
 *     {@link #UNDATED}. It stays with the write in hints, batchlog entries and Paxos proposals, so that a replica can
 *     reject a write that may be older than a purged tombstone
 */
public record Mutation(Key key, List<Update> updates, long createdAtSeconds) {
    /** The creation time of a mutation that no coordinator has received yet. */
    public static final long UNDATED = 0;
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
     * Creates a mutation that its coordinator will date.
     *
     * @param updates the changes by table; not empty
     */
    public Mutation(Key key, List<Update> updates) {
        this(key, updates, UNDATED);
    }

    /** {@return a copy with the given creation time, or this mutation if it has one} */
    @API(status = API.Status.INTERNAL)
    public Mutation datedAt(long seconds) {
        return createdAtSeconds == UNDATED ? new Mutation(key, updates, seconds) : this;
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
