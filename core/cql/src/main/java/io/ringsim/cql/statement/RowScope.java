package io.ringsim.cql.statement;

import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.Column.Kind;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import java.util.List;

/**
 * The evaluation scope for one stored row and the request that read it. A partition that has only static values is
 * represented as a row without a clustering.
 */
final class RowScope implements EvaluationScope {
    private final EvaluationScope request;
    private final long nowSeconds;
    private final List<Bytes> key;
    private final List<Bytes> clustering;
    private final Row staticRow;
    private final Row row;

    private RowScope(
            EvaluationScope request, long nowSeconds, List<Bytes> key, List<Bytes> clustering, Row staticRow, Row row) {
        this.request = request;
        this.nowSeconds = nowSeconds;
        this.key = key;
        this.clustering = clustering;
        this.staticRow = staticRow;
        this.row = row;
    }

    static RowScope of(EvaluationScope request, long nowSeconds, CqlTable table, Partition partition, Row row) {
        var clustering = table.clusteringCodec().decode(row.clustering());
        var key = KeyTokens.partsOf(partition.key().bytes(), table);
        return new RowScope(request, nowSeconds, key, clustering, partition.staticRow(), row);
    }

    @Override
    public Value boundValue(int index) {
        return request.boundValue(index);
    }

    @Override
    public TimeSource timeSource() {
        return request.timeSource();
    }

    @Override
    public StatementBudget budget() {
        return request.budget();
    }

    @Override
    public Value column(Column column) {
        budget().checkDeadline();
        return switch (column.kind()) {
            case PARTITION_KEY -> Value.of(key.get(column.position()));
            case CLUSTERING ->
                column.position() < clustering.size() ? Value.of(clustering.get(column.position())) : Value.NULL;
            case STATIC, REGULAR -> cellValue(column);
        };
    }

    private Value cellValue(Column column) {
        var sourceRow = rowOf(column);
        if (column.type() == SimpleType.COUNTER) {
            return Value.of(sourceRow.counter(column.id()).map(Bytes::ofLong));
        }
        if (column.type().isMultiCell()) {
            return MultiCellValues.compose(
                    column.type(), MultiCellValues.liveElements(column.type(), cellsOf(column), nowSeconds));
        }
        for (int i = 0; i < sourceRow.size(); i++) {
            var cell = sourceRow.cell(i);
            if (cell.column().equals(column.id())) {
                return cell.isLive(nowSeconds) && cell.timestamp() > column.droppedAt()
                        ? Value.of(cell.value())
                        : Value.NULL;
            }
        }
        return Value.NULL;
    }

    private List<Cell> cellsOf(Column column) {
        var cells = rowOf(column).cells(column.id());
        return column.droppedAt() == Long.MIN_VALUE
                ? cells
                : cells.stream()
                        .filter(cell -> cell.timestamp() > column.droppedAt())
                        .toList();
    }

    private Row rowOf(Column column) {
        return column.kind() == Kind.STATIC ? staticRow : row;
    }

    @Override
    public List<CellTimes> cellTimes(Column column) {
        var cells = cellsOf(column);
        var live = column.type().isMultiCell()
                ? MultiCellValues.liveElements(column.type(), cells, nowSeconds)
                : cells.stream().filter(cell -> cell.isLive(nowSeconds)).toList();
        return live.stream().map(this::cellTimes).toList();
    }

    private CellTimes cellTimes(Cell cell) {
        return new CellTimes(cell.timestamp(), cell.isExpiring() ? (int) (cell.localDeletionTime() - nowSeconds) : 0);
    }

    @Override
    public Value aggregate(int index) {
        throw new IllegalStateException("an aggregate cannot be evaluated on a single row");
    }

    /** Returns the estimated heap of the row, in bytes. */
    long heapBytes() {
        return heapBytes(staticRow) + heapBytes(row);
    }

    static long heapBytes(Row row) {
        return row.dataSize() + (1L + row.size()) * StatementBudget.VALUE_BYTES;
    }
}
