package io.ringsim.cql.schema;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Column.Kind;
import io.ringsim.cql.type.CqlName;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.ComparatorType;
import io.ringsim.data.CompositeType;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.Partitioner;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A CQL table. Columns are in {@code SELECT *} order: partition key, clustering columns, static columns sorted by name,
 * then regular columns sorted by name.
 *
 * @param metadata the table's metadata in the storage engine
 * @param hasDroppedColumns whether stored rows may contain cells of dropped columns
 */
public record CqlTable(
        TableMetadata metadata,
        List<Column> columns,
        List<IndexedColumn> indexes,
        Partitioner partitioner,
        boolean hasDroppedColumns) {
    private static final Comparator<Column> ORDER = Comparator.comparing(Column::kind)
            .thenComparingInt(Column::position)
            .thenComparing(Column::name);

    public CqlTable {
        columns = columns.stream().sorted(ORDER).toList();
        indexes = List.copyOf(indexes);
    }

    public TableId id() {
        return metadata.id();
    }

    /** Returns the clustering comparator. */
    public ComparatorType order() {
        return metadata.comparator();
    }

    public ClusteringCodec clusteringCodec() {
        return order() instanceof CompositeType composite
                ? new ClusteringCodec.Composite(composite)
                : new ClusteringCodec.Single(order());
    }

    public List<Column> columns(Kind kind) {
        int from = 0;
        while (from < columns.size() && columns.get(from).kind() != kind) {
            from++;
        }
        int to = from;
        while (to < columns.size() && columns.get(to).kind() == kind) {
            to++;
        }
        return columns.subList(from, to);
    }

    public List<Column> partitionKey() {
        return columns(Kind.PARTITION_KEY);
    }

    public List<Column> clustering() {
        return columns(Kind.CLUSTERING);
    }

    public Optional<Column> find(String name) {
        return columns.stream().filter(column -> column.name().equals(name)).findFirst();
    }

    public Column column(String name) {
        return find(name)
                .orElseThrow(() ->
                        CqlError.invalid("Undefined column name " + CqlName.quoteIfNeeded(name) + " in table " + this));
    }

    /**
     * Returns true if a stored row is visible to clients. A row whose only live data is in dropped columns is not
     * visible.
     */
    public boolean isLive(Row row, long nowSeconds) {
        return hasDroppedColumns ? isLive(row, nowSeconds, column -> true) : row.isLive(nowSeconds);
    }

    /**
     * Returns true if the row's primary key is live, or the row has a live cell in a column that matches
     * {@code isRead}.
     */
    public boolean isLive(Row row, long nowSeconds, Predicate<Column> isRead) {
        return row.liveness().isLive(nowSeconds)
                || columns.stream()
                        .filter(isRead)
                        .anyMatch(column -> row.cells(column.id()).stream()
                                .anyMatch(cell -> cell.isLive(nowSeconds) && cell.timestamp() > column.droppedAt()));
    }

    public boolean isCounter() {
        // Either all columns outside the primary key are counters, or none is.
        return !columns.isEmpty() && columns.getLast().type() == SimpleType.COUNTER;
    }

    /** Returns the column names as a comma-separated list. */
    public static String joinNames(List<Column> columns, Function<Column, String> name) {
        return columns.stream().map(name).collect(Collectors.joining(", "));
    }

    /** Returns the keyspace-qualified table name. */
    @Override
    public String toString() {
        return CqlName.quoteIfNeeded(id().keyspace()) + "." + CqlName.quoteIfNeeded(id().table());
    }
}
