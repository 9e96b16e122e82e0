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
import io.ringsim.schema.IndexDefinition;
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
    static void fillForSystemTables(String table, List<CqlTable> systemTables, VirtualTableBuilder rows) {
        for (var systemTable : systemTables) {
            var id = systemTable.id();
            if (table.equals("tables")) {
                var tableUuid = UUID.nameUUIDFromBytes((id.keyspace() + id.table()).getBytes(StandardCharsets.UTF_8));
                rows.add(tableRow(id, tableUuid, TableProperties.defaults()));
            } else if (table.equals("columns")) {
                systemTable.columns().forEach(column -> rows.add(columnRow(id, column)));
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
            if (table.equals("keyspaces") && !SystemTables.isSystemKeyspace(name)) {
                var row = newRow(name);
                row.put("durable_writes", keyspace.durableWrites());
                row.put("replication", keyspace.replication());
                rows.add(row);
            } else if (table.equals("types")) {
                catalog.userTypes(name).forEach(type -> rows.add(typeRow(type)));
            } else {
                catalog.definitions(name).forEach(definition -> fillForTable(table, definition, rows));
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
            for (var table : catalog.definitions(name)) {
                for (var index : table.indexes()) {
                    var row = new TreeMap<String, String>();
                    row.put("table_name", name);
                    row.put("index_name", index.name());
                    rows.add(row);
                }
            }
        }
    }

    private static Map<String, Object> newRow(String keyspace) {
        var row = new TreeMap<String, Object>();
        row.put("keyspace_name", keyspace);
        return row;
    }

    private static Map<String, Object> typeRow(UserType type) {
        var row = newRow(type.keyspace());
        row.put("type_name", type.name());
        row.put("field_names", type.fields().stream().map(UserType.Field::name).toList());
        row.put("field_types", type.types().stream().map(CqlType::toString).toList());
        return row;
    }

    private void fillForTable(String table, TableDefinition definition, VirtualTableBuilder rows) {
        var id = definition.metadata().id();
        switch (table) {
            case "tables" -> rows.add(tableRow(id, definition.id(), definition.properties()));
            case "columns" ->
                catalog.table(id).orElseThrow().columns().forEach(column -> rows.add(columnRow(id, column)));
            case "dropped_columns" ->
                DroppedColumn.readAll(definition.properties())
                        .forEach(column -> rows.add(droppedColumnRow(id, column)));
            case "indexes" -> definition.indexes().forEach(index -> rows.add(indexRow(id, index)));
            default -> {
                // The tables for views, masks, triggers, functions and aggregates are always empty.
            }
        }
    }

    private static Map<String, Object> newRow(TableId id) {
        var row = newRow(id.keyspace());
        row.put("table_name", id.table());
        return row;
    }

    private static Map<String, Object> droppedColumnRow(TableId table, DroppedColumn column) {
        var row = newRow(table);
        row.put("column_name", column.name());
        row.put("dropped_time", column.micros() / 1_000);
        row.put("kind", column.kind().name().toLowerCase(Locale.ROOT));
        row.put("type", column.type());
        return row;
    }

    private static Map<String, Object> indexRow(TableId table, IndexDefinition index) {
        var row = newRow(table);
        row.put("index_name", index.name());
        row.put("kind", index.kind());
        row.put("options", index.options());
        return row;
    }

    private static Map<String, Object> columnRow(TableId table, Column column) {
        var row = newRow(table);
        row.put("column_name", column.name());
        row.put("column_name_bytes", column.id());
        var direction = column.isDescending() ? "desc" : "asc";
        row.put("clustering_order", column.kind() == Column.Kind.CLUSTERING ? direction : "none");
        row.put("kind", column.kind().name().toLowerCase(Locale.ROOT));
        row.put("position", column.position());
        row.put("type", column.type());
        return row;
    }

    private static Map<String, Object> tableRow(TableId table, UUID id, SortedMap<String, String> properties) {
        var row = newRow(table);
        // A key with a slash is an entry of a map-valued option. These are added as maps below.
        properties.forEach((name, value) -> {
            if (!name.contains("/")) {
                row.put(name, value);
            }
        });
        for (var map : List.of("caching", "compaction", "compression", "extensions")) {
            row.put(map, TableProperties.subOptions(properties, map));
        }
        row.put("id", properties.getOrDefault("id", id.toString()));
        row.put("flags", List.of("compound"));
        row.put("dclocal_read_repair_chance", "0.0");
        row.put("read_repair_chance", "0.0");
        return row;
    }
}
