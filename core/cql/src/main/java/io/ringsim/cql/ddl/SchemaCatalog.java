package io.ringsim.cql.ddl;

import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.schema.CqlTypeResolver;
import io.ringsim.cql.schema.IndexedColumn;
import io.ringsim.cql.schema.SaiOptions;
import io.ringsim.cql.syntax.CqlStatementParser;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.UserType;
import io.ringsim.data.ComparatorType;
import io.ringsim.data.CompositeType;
import io.ringsim.data.TableId;
import io.ringsim.ring.Partitioner;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The tables and user-defined types of one schema version. Resolved tables are cached, because resolving a table parses
 * the types of its columns.
 */
public final class SchemaCatalog {

    private final Schema schema;
    private final Partitioner partitioner;
    private final ConcurrentSkipListMap<TableId, CqlTable> tables = new ConcurrentSkipListMap<>();

    public SchemaCatalog(Schema schema, Partitioner partitioner) {
        this.schema = schema;
        this.partitioner = partitioner;
    }

    public Partitioner partitioner() {
        return partitioner;
    }

    /** Returns the definitions of a keyspace's tables that are accessible through CQL. */
    public List<TableDefinition> definitions(String keyspace) {
        return schema.tables(keyspace).stream()
                .map(ConfiguredTables::forClients)
                .filter(table -> !table.columns().isEmpty())
                .toList();
    }

    public Schema schema() {
        return schema;
    }

    public CqlTypeResolver types(String keyspace) {
        return UserTypeDefinitions.resolver(schema, keyspace);
    }

    /** Returns the user-defined types of a keyspace. */
    public List<UserType> userTypes(String keyspace) {
        return schema.describedObjects(UserTypeDefinitions.KIND, keyspace).stream()
                .map(type -> UserTypeDefinitions.toUserType(schema, type))
                .toList();
    }

    public Optional<CqlTable> table(TableId id) {
        var cached = Optional.ofNullable(tables.get(id));
        if (cached.isPresent()) {
            return cached;
        }
        var resolvedTable = schema.table(id).map(ConfiguredTables::forClients).map(this::tableOf);
        resolvedTable.ifPresent(table -> tables.put(id, table));
        return resolvedTable;
    }

    /** Returns true unless a user-defined type that a table uses is defined differently in another catalog. */
    public boolean hasSameColumnTypes(TableId id, SchemaCatalog other) {
        var userTypes = schema.describedObjects(UserTypeDefinitions.KIND, id.keyspace());
        var otherUserTypes = other.schema.describedObjects(UserTypeDefinitions.KIND, id.keyspace());
        return userTypes.equals(otherUserTypes) || columnTypes(id).equals(other.columnTypes(id));
    }

    private List<CqlType> columnTypes(TableId id) {
        return table(id).stream()
                .flatMap(table -> table.columns().stream())
                .map(Column::type)
                .toList();
    }

    private CqlTable tableOf(TableDefinition definition) {
        var indexes = definition.indexes().stream()
                .map(index -> new IndexedColumn(
                        index.name(),
                        IndexChanges.columnOf(index),
                        IndexedColumn.Target.of(index.options().getOrDefault("target", "")),
                        index.kind().equals("CUSTOM"),
                        SaiOptions.of(index.options())))
                .toList();
        boolean hasDroppedColumns =
                !DroppedColumn.readAll(definition.properties()).isEmpty();
        return new CqlTable(
                definition.metadata(), columnsOf(schema, definition), indexes, partitioner, hasDroppedColumns);
    }

    /**
     * Returns the time at which a column with this name was last dropped, in microseconds, or {@code Long.MIN_VALUE} if
     * never.
     */
    private static long droppedAt(TableDefinition table, String column) {
        return DroppedColumn.find(column, table.properties())
                .map(DroppedColumn::micros)
                .orElse(Long.MIN_VALUE);
    }

    static List<Column> columnsOf(Schema schema, TableDefinition table) {
        var types = UserTypeDefinitions.resolver(schema, table.metadata().id().keyspace());
        return table.columns().stream()
                .map(column -> new Column(
                                column.name(),
                                Column.Kind.valueOf(column.kind().name()),
                                column.position(),
                                column.descending(),
                                types.resolve(CqlStatementParser.parseType(column.type())))
                        .withDroppedAt(droppedAt(table, column.name())))
                .map(column -> withStoredOrder(column, table.metadata().comparator()))
                .toList();
    }

    /**
     * Gives a clustering column the order of {@code LexicalUUIDType} if the table's comparator has that order. No CQL
     * type sorts that way, so the order cannot be derived from the column's type.
     */
    private static Column withStoredOrder(Column column, ComparatorType comparator) {
        var parts = comparator instanceof CompositeType composite ? composite.parts() : List.of(comparator);
        boolean isLexicalUuid = column.kind() == Column.Kind.CLUSTERING
                && parts.get(column.position()).equals(ComparatorType.LEXICAL_UUID);
        return isLexicalUuid ? column.withOrder(ComparatorType.LEXICAL_UUID) : column;
    }
}
