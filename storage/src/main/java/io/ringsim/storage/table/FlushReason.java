package io.ringsim.storage.table;

/** The reason for a memtable flush. The names are Cassandra's. */
public enum FlushReason {
    COMMITLOG_DIRTY,
    MEMTABLE_LIMIT,
    MEMTABLE_PERIOD_EXPIRED,
    USER_FORCED,
    STREAMING,
    VALIDATION,
    SNAPSHOT,
    OWNED_RANGES_CHANGE
}
