package io.ringsim.storage.table;

import io.ringsim.data.Key;
import io.ringsim.data.Slice;
import io.ringsim.ring.TokenRange;
import java.util.Optional;

/**
 * A query for one page of the partitions in a token range.
 *
 * @param after the last key of the previous page; empty for the first page
 * @param slice the rows to return from each partition
 * @param partitions the maximum number of non-empty partitions per page
 * @param rows the maximum number of rows per partition
 */
public record RangeScan(TokenRange range, Optional<Key> after, Slice slice, int partitions, int rows) {
    public RangeScan {
        if (partitions < 1 || rows < 1) {
            throw new IllegalArgumentException("the partition and row limits of a page must be positive");
        }
    }

    /** Returns a query for the first page, with all rows of each partition. */
    public static RangeScan of(TokenRange range, int partitions) {
        return new RangeScan(range, Optional.empty(), Slice.ALL, partitions, Integer.MAX_VALUE);
    }

    /** Returns a query for the page that follows the given key. */
    public RangeScan nextPageAfter(Key last) {
        return new RangeScan(range, Optional.of(last), slice, partitions, rows);
    }
}
