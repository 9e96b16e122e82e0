package io.ringsim.cql.system;

import io.ringsim.cql.ddl.DroppedColumn;
import io.ringsim.cql.ddl.SchemaCatalog;
import io.ringsim.cql.ddl.SystemKeyspace;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.schema.TableProperties;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.UserType;
import io.ringsim.data.TableId;
import io.ringsim.schema.TableDefinition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Generates the rows of the {@code system_schema} tables. */
final class SchemaTables {
    private final SchemaCatalog catalog;

    SchemaTables(SchemaCatalog catalog) {
        this.catalog = catalog;
    }

    /**
     * Adds the rows that describe the system tables themselves. Drivers know only the tables listed here, and cqlsh
     * cannot select from any other.
     */
    static void fill(String table, List<CqlTable> systemTables, VirtualTableBuilder rows) {
        for (var systemTable : systemTables) {
            var id = systemTable.id();
            if (table.equals("tables")) {
                var tableUuid = UUID.nameUUIDFromBytes((id.keyspace() + id.table()).getBytes(StandardCharsets.UTF_8));
                rows.add(table(id, tableUuid, TableProperties.defaults()));
            } else if (table.equals("columns")) {
                systemTable.columns().forEach(column -> rows.add(column(id, column)));
            }
        }
    }

    void fill(String table, VirtualTableBuilder rows) {
        if (table.equals("keyspaces")) {
            SystemKeyspace.all(catalog.schema())
                    .forEach(definition ->
                            rows.addValues(definition.name(), definition.durableWrites(), definition.replication()));
        }
        for (var keyspace : catalog.schema().keyspaces()) {
            var name = keyspace.keyspace().name();
            if (table.equals("keyspaces")) {
                var row = row(name);
                row.put("durable_writes", keyspace.durableWrites());
                row.put("replication", keyspace.replication());
                rows.add(row);
            } else if (table.equals("types")) {
                catalog.userTypes(name).forEach(type -> rows.add(type(type)));
            } else {
                catalog.definitions(name).forEach(definition -> fill(table, definition, rows));
            }
        }
    }

    /**
     * Generates the rows of {@code system.IndexInfo}, which clients query to see whether an index is built. The
     * {@code table_name} column holds the keyspace name.
     */
    void fillBuiltIndexes(VirtualTableBuilder rows) {
        for (var keyspace : catalog.schema().keyspaces()) {
            var name = keyspace.keyspace().name();
            catalog.definitions(name).stream()
                    .flatMap(table -> table.indexes().stream())
                    .forEach(index -> {
                        var row = new TreeMap<String, String>();
                        row.put("table_name", name);
                        row.put("index_name", index.name());
                        rows.add(row);
                    });
        }
    }

    private static Map<String, Object> row(String keyspace) {
        var row = new TreeMap<String, Object>();
        row.put("keyspace_name", keyspace);
        return row;
    }

    private static Map<String, Object> type(UserType type) {
        var row = row(type.keyspace());
        row.put("type_name", type.name());
        row.put("field_names", type.fields().stream().map(UserType.Field::name).toList());
        row.put("field_types", type.types().stream().map(CqlType::toString).toList());
        return row;
    }

    private void fill(String table, TableDefinition definition, VirtualTableBuilder rows) {
        var id = definition.metadata().id();
        switch (table) {
            case "tables" -> rows.add(table(id, definition.id(), definition.properties()));
            case "columns" -> catalog.table(id).orElseThrow().columns().forEach(column -> rows.add(column(id, column)));
            case "dropped_columns" ->
                DroppedColumn.of(definition.properties()).forEach(column -> {
                    var row = row(id);
                    row.put("column_name", column.name());
                    row.put("dropped_time", column.micros() / 1_000);
                    row.put("kind", column.kind().name().toLowerCase(Locale.ROOT));
                    row.put("type", column.type());
                    rows.add(row);
                });
            case "indexes" -> {
                for (var index : definition.indexes()) {
                    var row = row(id);
                    row.put("index_name", index.name());
                    row.put("kind", index.kind());
                    row.put("options", index.options());
                    rows.add(row);
                }
            }
            default -> {
                // The tables for views, masks, triggers, functions and aggregates are always empty.
            }
        }
    }

    private static Map<String, Object> row(TableId id) {
        var row = row(id.keyspace());
        row.put("table_name", id.table());
        return row;
    }

    private static Map<String, Object> column(TableId table, Column column) {
        var row = row(table);
        row.put("column_name", column.name());
        row.put("column_name_bytes", column.id());
        var direction = column.isDescending() ? "desc" : "asc";
        row.put("clustering_order", column.kind() == Column.Kind.CLUSTERING ? direction : "none");
        row.put("kind", column.kind().name().toLowerCase(Locale.ROOT));
        row.put("position", column.position());
        row.put("type", column.type());
        return row;
    }

    private static Map<String, Object> table(TableId table, UUID id, SortedMap<String, String> properties) {
        var row = row(table);
        properties.forEach((name, value) -> {
            if (!name.contains("/")) {
                row.put(name, value);
            }
        });
        for (var map : List.of("caching", "compaction", "compression", "extensions")) {
            row.put(map, TableProperties.map(properties, map));
        }
        row.put("id", properties.getOrDefault("id", id.toString()));
        row.put("flags", List.of("compound"));
        row.put("dclocal_read_repair_chance", "0.0");
        row.put("read_repair_chance", "0.0");
        return row;
    }
}
