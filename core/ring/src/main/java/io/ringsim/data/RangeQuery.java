package io.ringsim.data;

import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A paged query for the rows of a token range, in token order. A page also ends once it has about
 * {@link RangePage#MAX_BYTES}, so only its paging position tells whether more rows follow. Immutable.
 *
 * @param after the position at which the previous page ended; empty for the first page
 * @param slices the rows to read in each partition, sorted and non-overlapping; not empty
 * @param columns the columns to read; empty for all
 * @param perPartition the maximum number of live rows per partition; at least 1
 * @param limit the maximum number of live rows in the page; at least 1. A partition with only a live static row counts
 *     as one row
 * @param candidates the partitions that an indexed query must read; empty to read all partitions
 * @param nowSeconds the time by which TTLs expire, in seconds since the epoch; empty to use each node's clock
 */
public record RangeQuery(
        TableId table,
        TokenRange range,
        Optional<PagingPosition> after,
        List<Slice> slices,
        List<Bytes> columns,
        int perPartition,
        int limit,
        Optional<Candidates> candidates,
        Optional<Long> nowSeconds) {
    /**
     * The position at which a page ended.
     *
     * @param key the last partition read
     * @param clustering the last row read, or empty if the partition is exhausted
     * @param rows the number of live rows read from that partition so far
     */
    public record PagingPosition(Key key, Optional<Bytes> clustering, int rows) {
        /** {@return the position at the end of a partition} */
        public static PagingPosition after(Key key) {
            return new PagingPosition(key, Optional.empty(), /* rows= */ 0);
        }

        /**
         * {@return whether this position comes before another}
         *
         * @param order the clustering comparator of the table
         */
        public boolean isBefore(PagingPosition other, ComparatorType order) {
            int byKey = key.compareTo(other.key);
            if (byKey != 0 || clustering.isEmpty()) {
                return byKey < 0;
            }
            return other.clustering.isEmpty() || order.compare(clustering.get(), other.clustering.get()) < 0;
        }
    }

    /**
     * Validates the query and copies the lists.
     *
     * @throws IllegalArgumentException if there are no slices or a limit is less than 1
     */
    public RangeQuery {
        slices = List.copyOf(slices);
        columns = List.copyOf(columns);
        if (slices.isEmpty() || perPartition < 1 || limit < 1) {
            throw new IllegalArgumentException("a query needs at least one slice and positive limits");
        }
    }

    /**
     * Creates a query that reads all partitions of the range.
     *
     * @param after the position at which the previous page ended; empty for the first page
     * @param slices the rows to read in each partition, sorted and non-overlapping; not empty
     * @param columns the columns to read; empty for all
     * @param perPartition the maximum number of live rows per partition; at least 1
     * @param limit the maximum number of live rows in the page; at least 1
     */
    public RangeQuery(
            TableId table,
            TokenRange range,
            Optional<PagingPosition> after,
            List<Slice> slices,
            List<Bytes> columns,
            int perPartition,
            int limit) {
        this(table, range, after, slices, columns, perPartition, limit, Optional.empty(), Optional.empty());
    }

    /** {@return a copy that needs to read only the given partitions} */
    public RangeQuery withCandidates(Candidates partitions) {
        return new RangeQuery(
                table, range, after, slices, columns, perPartition, limit, Optional.of(partitions), nowSeconds);
    }

    /**
     * {@return a copy that all nodes evaluate at the same given time}
     *
     * @param seconds the time by which TTLs expire, in seconds since the epoch
     */
    public RangeQuery withNowSeconds(long seconds) {
        return new RangeQuery(
                table, range, after, slices, columns, perPartition, limit, candidates, Optional.of(seconds));
    }

    /**
     * {@return the query for the first page of a full table scan}
     *
     * @param limit the maximum number of live rows in the page; at least 1
     */
    public static RangeQuery all(TableId table, Partitioner partitioner, int limit) {
        var ring = new TokenRange(partitioner.minimum(), partitioner.minimum());
        return new RangeQuery(table, ring, Optional.empty(), List.of(Slice.ALL), List.of(), Integer.MAX_VALUE, limit);
    }

    /** {@return a copy that resumes after the given position} */
    public RangeQuery resumeAfter(PagingPosition position) {
        return new RangeQuery(
                table, range, Optional.of(position), slices, columns, perPartition, limit, candidates, nowSeconds);
    }

    /**
     * {@return a copy with a different row limit}
     *
     * @param rows the maximum number of live rows in the page; at least 1
     */
    public RangeQuery withLimit(int rows) {
        return new RangeQuery(table, range, after, slices, columns, perPartition, rows, candidates, nowSeconds);
    }

    /** {@return a copy restricted to a subrange} The paging position is kept only if it lies in the subrange. */
    public RangeQuery restrictTo(TokenRange part) {
        var resumeAfter = after.filter(position -> part.contains(position.key().token()));
        return new RangeQuery(table, part, resumeAfter, slices, columns, perPartition, limit, candidates, nowSeconds);
    }

    /** {@return a copy without the per-partition limit} */
    public RangeQuery withoutPartitionLimit() {
        return new RangeQuery(table, range, after, slices, columns, Integer.MAX_VALUE, limit, candidates, nowSeconds);
    }

    /** {@return the non-wrapping parts of the range that earlier pages have not finished, in reading order} */
    public List<TokenRange> remainingRanges() {
        return after.map(position -> remainingRanges(range, position.key())).orElseGet(range::unwrap);
    }

    /**
     * {@return the non-wrapping parts of a range in reading order, starting with the part that contains a key}
     *
     * @param range the range, which may wrap around
     * @param from the key at which reading resumes
     */
    public static List<TokenRange> remainingRanges(TokenRange range, Key from) {
        var remainingRanges = new ArrayList<TokenRange>();
        for (var part : range.unwrap()) {
            if (!remainingRanges.isEmpty() || part.contains(from.token())) {
                remainingRanges.add(part);
            }
        }
        return remainingRanges;
    }

    /** {@return the queried slices of a partition, without the rows that the previous page returned} May be empty. */
    @API(status = API.Status.INTERNAL)
    public List<Slice> slicesOf(Key key, TableMetadata metadata) {
        var start = after.filter(last -> last.key().equals(key))
                .flatMap(PagingPosition::clustering)
                .map(Position::after)
                .orElse(Position.BOTTOM);
        return Slice.between(slices, start, Position.TOP, metadata.comparator());
    }

    /** {@return the number of live rows that earlier pages returned from a partition} */
    public int rowsBefore(Key key) {
        return after.filter(last -> last.key().equals(key))
                .map(PagingPosition::rows)
                .orElse(0);
    }
}
