package io.ringsim.data;

import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A query for rows of a single partition. Immutable.
 *
 * @param slices the rows to read, sorted and non-overlapping; not empty
 * @param columns the columns to read; empty for all
 * @param reversed whether to read in reverse clustering order
 * @param limit the maximum number of live rows; at least 1
 * @param nowSeconds the time by which TTLs expire, in seconds since the epoch; empty to use each node's clock
 */
public record PartitionQuery(
        TableId table,
        Key key,
        List<Slice> slices,
        List<Bytes> columns,
        boolean reversed,
        int limit,
        Optional<Long> nowSeconds) {
    /**
     * Validates the query and copies the lists.
     *
     * @throws IllegalArgumentException if there are no slices or the limit is less than 1
     */
    public PartitionQuery {
        slices = List.copyOf(slices);
        columns = List.copyOf(columns);
        if (slices.isEmpty() || limit < 1) {
            throw new IllegalArgumentException("a query needs at least one slice and a positive limit");
        }
    }

    /**
     * Creates a query that each node evaluates at its current time.
     *
     * @param slices the rows to read, sorted and non-overlapping; not empty
     * @param columns the columns to read; empty for all
     * @param limit the maximum number of live rows; at least 1
     */
    public PartitionQuery(
            TableId table, Key key, List<Slice> slices, List<Bytes> columns, boolean reversed, int limit) {
        this(table, key, slices, columns, reversed, limit, Optional.empty());
    }

    /** {@return a query for the whole partition} */
    public static PartitionQuery all(TableId table, Key key) {
        return slice(table, key, Slice.ALL, Integer.MAX_VALUE);
    }

    /**
     * {@return a query for the rows with the given clusterings}
     *
     * @param clusterings the clusterings, in clustering order; not empty
     */
    public static PartitionQuery forClusterings(TableId table, Key key, List<Bytes> clusterings) {
        return new PartitionQuery(
                table,
                key,
                clusterings.stream().map(Slice::of).toList(),
                List.of(),
                /* reversed= */ false,
                Integer.MAX_VALUE);
    }

    /**
     * {@return a query for the rows in a slice}
     *
     * @param limit the maximum number of live rows; at least 1
     */
    public static PartitionQuery slice(TableId table, Key key, Slice slice, int limit) {
        return new PartitionQuery(table, key, List.of(slice), List.of(), /* reversed= */ false, limit);
    }

    /**
     * {@return a copy that reads only the given columns}
     *
     * @param selected the column names; empty for all
     */
    public PartitionQuery withColumns(List<Bytes> selected) {
        return new PartitionQuery(table, key, slices, selected, reversed, limit, nowSeconds);
    }

    /**
     * {@return the query for the rows that follow a row in reading order, or empty if no slice remains}
     *
     * @param clustering the clustering of the last row read
     */
    public Optional<PartitionQuery> resumeAfter(Bytes clustering, TableMetadata metadata) {
        return reversed
                ? between(Position.BOTTOM, Position.before(clustering), metadata)
                : between(Position.after(clustering), Position.TOP, metadata);
    }

    /**
     * {@return the query for the rows up to and including a row in reading order, or empty if no slice remains}
     *
     * @param clustering the clustering of the last row to read
     */
    @API(status = API.Status.INTERNAL)
    public Optional<PartitionQuery> upTo(Bytes clustering, TableMetadata metadata) {
        return reversed
                ? between(Position.before(clustering), Position.TOP, metadata)
                : between(Position.BOTTOM, Position.after(clustering), metadata);
    }

    private Optional<PartitionQuery> between(Position start, Position end, TableMetadata metadata) {
        var remaining = Slice.between(slices, start, end, metadata.comparator());
        return remaining.isEmpty()
                ? Optional.empty()
                : Optional.of(new PartitionQuery(table, key, remaining, columns, reversed, limit, nowSeconds));
    }

    /** {@return whether every slice selects a single row by its clustering} */
    public boolean isNamed() {
        for (var slice : slices) {
            if (!slice.isSingleRow()) {
                return false;
            }
        }
        return true;
    }

    /**
     * {@return a copy that all nodes evaluate at the same given time}
     *
     * @param seconds the time by which TTLs expire, in seconds since the epoch
     */
    public PartitionQuery withNowSeconds(long seconds) {
        return new PartitionQuery(table, key, slices, columns, reversed, limit, Optional.of(seconds));
    }

    /**
     * {@return a copy with a different row limit}
     *
     * @param rows the maximum number of live rows; at least 1
     */
    public PartitionQuery withLimit(int rows) {
        return new PartitionQuery(table, key, slices, columns, reversed, rows, nowSeconds);
    }
}
