package io.ringsim.client;

import io.ringsim.data.Mutation;

/** The type of a failed write, as the native protocol names it. */
public enum WriteType {
    /** A write to one partition of one table. */
    SIMPLE,
    /** A write to several tables with the same partition key, without the batchlog. */
    UNLOGGED_BATCH,
    /** A logged batch: a write to several partitions that is eventually applied in full or not at all. */
    BATCH,
    /** The write to the batchlog that precedes a logged batch. */
    BATCH_LOG,
    /** A counter update. */
    COUNTER,
    /** A lightweight transaction. After a timeout, the client cannot know whether it was applied. */
    CAS;

    /** {@return {@link #SIMPLE} if the mutation updates one table, otherwise {@link #UNLOGGED_BATCH}} */
    public static WriteType of(Mutation mutation) {
        return mutation.updates().size() == 1 ? SIMPLE : UNLOGGED_BATCH;
    }
}
