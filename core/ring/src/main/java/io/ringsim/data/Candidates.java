package io.ringsim.data;

import java.util.List;

/**
 * The partitions that an indexed {@link RangeQuery} must read. A replica may return other partitions too, and does not
 * filter rows. Immutable.
 */
public sealed interface Candidates {
    /**
     * The partitions that a secondary index lists under a term. A replica that has not built the index scans the range.
     *
     * @param term the {@link TableIndex#term term} of the value to find
     */
    record Indexed(TableIndex index, long term) implements Candidates {}

    /**
     * The partitions with the given keys.
     *
     * @param keys the keys, in token order
     */
    record Listed(List<Key> keys) implements Candidates {
        /** Creates the value with an immutable copy of the list. */
        public Listed {
            keys = List.copyOf(keys);
        }
    }
}
