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
 * @param includesStaticOnlyPartitions whether a partition with only static values produces a result row
 * @param filters the predicates that each row must satisfy after it is read
 * @param sorting the columns by which the rows of several partitions are sorted together
 * @param usesIndex whether Cassandra answers the query from an index, even if RingSim scans the table
 * @param isDistinct whether this is a SELECT DISTINCT, which returns one row per partition
 * @param virtual the row supplier of a virtual table; empty for a stored table
 */
record SelectPlan(
        CqlTable table,
        SelectClause selection,
        PrimaryKeyRestrictions restrictions,
        WhereClause where,
        boolean includesStaticOnlyPartitions,
        List<Filter> filters,
        List<Expression> groupBy,
        boolean isReversed,
        List<Column> sorting,
        Optional<VectorSearch> vectorSearch,
        boolean usesIndex,
        boolean isDistinct,
        Optional<Expression> perPartitionLimit,
        Optional<Expression> limit,
        List<Variable> variables,
        List<Integer> partitionKey,
        List<String> warnings,
        Optional<Supplier<List<Partition>>> virtual)
        implements Prepared {
    @Override
    public List<ResultColumn> columns() {
        return selection.columns();
    }

    @Override
    public boolean filtersSeveralMutableColumns() {
        return where.rules().filtersSeveralMutableColumns();
    }

    @Override
    public Optional<TableId> tableId() {
        return Optional.of(table.id());
    }

    @Override
    public StatementStep execute(ExecutionOptions request) {
        return new QueryPager(this, request).next();
    }

    /**
     * Returns the read of a partition. If the partition has a single row with a fixed set of cells, the read names the row
     * and its columns, so that replicas can skip the SSTables with older versions. Cassandra does the same in
     * {@code SinglePartitionReadCommand#queryMemtableAndDiskInternal}.
     */
    PartitionQuery partitionQuery(Key key, List<Slice> slices) {
        var cells = new ArrayList<Bytes>();
        for (var column : table.columns()) {
            if (column.kind() == Column.Kind.CLUSTERING
                    || column.type().isMultiCell()
                    || column.type() == SimpleType.COUNTER) {
                return new PartitionQuery(table.id(), key, slices, List.of(), isReversed, Integer.MAX_VALUE);
            } else if (column.kind() != Column.Kind.PARTITION_KEY) {
                cells.add(column.id());
            }
        }
        return new PartitionQuery(table.id(), key, List.of(Slice.of(Bytes.EMPTY)), cells, false, Integer.MAX_VALUE);
    }
}
