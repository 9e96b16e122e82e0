package io.ringsim.cql.statement;

import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.Variables.Variable;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Slice;
import io.ringsim.data.TableId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A prepared SELECT statement.
 *
 * @param partitionKey the indexes of the bind variables that make up the partition key
 * @param virtual the row supplier of a virtual table; empty for a stored table
 */
record SelectPlan(
        CqlTable table,
        SelectClause selection,
        PrimaryKeyRestrictions restrictions,
        Filtering filtering,
        List<Expression> groupBy,
        Ordering ordering,
        Limits limits,
        List<Variable> variables,
        List<Integer> partitionKey,
        List<String> warnings,
        Optional<Supplier<List<Partition>>> virtual)
        implements Prepared {
    /**
     * The rules that decide which rows are in the result.
     *
     * @param filters the predicates that each row must satisfy after it is read
     * @param includesStaticOnlyPartitions whether a partition with only static values produces a result row
     * @param usesIndex whether Cassandra answers the query from an index, even if RingSim scans the table
     */
    record Filtering(
            WhereClause where, List<Filter> filters, boolean includesStaticOnlyPartitions, boolean usesIndex) {}

    /**
     * The prepared ORDER BY clause.
     *
     * @param isReversed whether rows are returned in the reverse of the clustering order
     * @param sorting the columns by which the rows of several partitions are sorted together
     */
    record Ordering(boolean isReversed, List<Column> sorting, Optional<VectorSearch> vectorSearch) {}

    /**
     * The limits on the number of result rows.
     *
     * @param isDistinct whether this is a SELECT DISTINCT, which returns one row per partition
     */
    record Limits(boolean isDistinct, Optional<Expression> perPartition, Optional<Expression> total) {}

    @Override
    public List<ResultColumn> columns() {
        return selection.columns();
    }

    @Override
    public boolean filtersSeveralMutableColumns() {
        return filtering.where().rules().filtersSeveralMutableColumns();
    }

    @Override
    public Optional<TableId> tableId() {
        return Optional.of(table.id());
    }

    @Override
    public StatementStep execute(ExecutionOptions request) {
        return new QueryPager(this, request).start();
    }

    /**
     * Returns the read of a partition. If the partition has a single row with a fixed set of cells, the read names the row
     * and its columns, so that replicas can skip the SSTables with older versions. Cassandra does the same in
     * {@code SinglePartitionReadCommand#queryMemtableAndDiskInternal}.
     */
    PartitionQuery partitionQuery(Key key, List<Slice> slices) {
        var columnIds = new ArrayList<Bytes>();
        for (var column : table.columns()) {
            boolean needsAllVersions = column.type().isMultiCell() || column.type() == SimpleType.COUNTER;
            if (column.kind() == Column.Kind.CLUSTERING || needsAllVersions) {
                return new PartitionQuery(table.id(), key, slices, List.of(), ordering.isReversed(), Integer.MAX_VALUE);
            } else if (column.kind() != Column.Kind.PARTITION_KEY) {
                columnIds.add(column.id());
            }
        }
        return new PartitionQuery(
                table.id(), key, List.of(Slice.of(Bytes.EMPTY)), columnIds, /* reversed= */ false, Integer.MAX_VALUE);
    }
}
