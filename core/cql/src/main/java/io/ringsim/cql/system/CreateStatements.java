package io.ringsim.cql.system;

import io.ringsim.cql.ddl.DroppedColumn;
import io.ringsim.cql.ddl.SystemKeyspace;
import io.ringsim.cql.ddl.SystemKeyspaceNames;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.Column.Kind;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.schema.TableProperties;
import io.ringsim.cql.type.CqlName;
import io.ringsim.cql.type.UserType;
import io.ringsim.schema.IndexDefinition;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats schema objects as CREATE statements, in the format of Cassandra's DESCRIBE output. */
final class CreateStatements {
    /**
     * The table options in Cassandra's output order, each with the default that is printed if the table does not set
     * it.
     */
    private static final List<String> PROPERTIES = List.of(
            "additional_write_policy='99p'",
            "allow_auto_snapshot=true",
            "bloom_filter_fp_chance=0.01",
            "caching",
            "cdc=false",
            "comment=''",
            "compaction",
            "compression",
            "memtable='default'",
            "crc_check_chance=1.0",
            "default_time_to_live=0",
            "extensions",
            "gc_grace_seconds=864000",
            "incremental_backups=true",
            "max_index_interval=2048",
            "memtable_flush_period_in_ms=0",
            "min_index_interval=128",
            "read_repair='BLOCKING'",
            "speculative_retry='99p'");

    private CreateStatements() {}

    static String of(KeyspaceDefinition keyspace) {
        return keyspace(keyspace.keyspace().name(), keyspace.replication(), keyspace.durableWrites());
    }

    static String ofSystemKeyspace(Schema schema, String name) {
        if (SystemKeyspaceNames.isVirtual(name)) {
            return virtual("Keyspace " + name + " is a virtual keyspace", "KEYSPACE " + name);
        }
        var keyspace = SystemKeyspace.of(schema, name);
        return keyspace(name, keyspace.replication(), keyspace.durableWrites());
    }

    static String ofSystemTable(CqlTable table) {
        var create = of(table, TableProperties.defaults());
        return SystemKeyspaceNames.isVirtual(table.id().keyspace())
                ? virtual(
                        "Table " + table + " is a virtual table",
                        create.substring("CREATE ".length(), create.indexOf(" WITH ")))
                : create;
    }

    private static String virtual(String warning, String structure) {
        return "/*\nWarning: " + warning + " and cannot be recreated with CQL.\nStructure, for reference:\nVIRTUAL "
                + structure + ";\n*/";
    }

    private static String keyspace(String keyspace, SortedMap<String, String> options, boolean isDurable) {
        var replication = new TreeMap<>(options);
        replication.computeIfPresent("class", (key, name) -> name.substring(name.lastIndexOf('.') + 1));
        return "CREATE KEYSPACE " + CqlName.quoted(keyspace) + " WITH replication = " + map(replication)
                + "  AND durable_writes = " + isDurable + ";";
    }

    private static String text(String value) {
        return "'" + value.replace("'", "''") + "'";
    }

    private static String map(SortedMap<String, String> map) {
        return map.entrySet().stream()
                .map(entry -> text(entry.getKey()) + ": " + text(entry.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    static String of(UserType type) {
        return "CREATE TYPE " + CqlName.quoted(type.keyspace()) + "." + CqlName.quoted(type.name())
                + type.fields().stream()
                        .map(field -> "    " + CqlName.quoted(field.name()) + " " + field.type())
                        .collect(Collectors.joining(",\n", " (\n", "\n);"));
    }

    static String of(TableDefinition table, IndexDefinition index) {
        var id = table.metadata().id();
        var options = new TreeMap<>(index.options());
        var using = options.remove("class_name");
        var target = options.remove("target");
        return "CREATE " + (using == null ? "" : "CUSTOM ") + "INDEX " + CqlName.quoted(index.name()) + " ON "
                + CqlName.quoted(id.keyspace()) + "." + CqlName.quoted(id.table()) + " ("
                + target + ")" + (using == null ? "" : " USING " + text(using))
                + (options.isEmpty() ? "" : " WITH OPTIONS = " + map(options)) + ";";
    }

    static String of(CqlTable table, SortedMap<String, String> properties) {
        return of(table, properties, List.of(), "");
    }

    /**
     * Returns the output of DESCRIBE WITH INTERNALS: a CREATE TABLE that includes the table id, and ALTER TABLE
     * statements that reproduce its dropped columns.
     */
    static String withInternals(CqlTable table, TableDefinition definition) {
        var properties = definition.properties();
        var dropped = DroppedColumn.of(properties);
        var id = properties.getOrDefault("id", definition.id().toString());
        var text = new StringBuilder(of(table, properties, dropped, "ID = " + id + "\n    AND "));
        for (var column : dropped) {
            var alter = "\nALTER TABLE " + table;
            text.append(alter + " DROP " + CqlName.quoted(column.name()) + " USING TIMESTAMP " + column.micros() + ";");
            table.find(column.name())
                    .ifPresent(readded -> text.append(alter + " ADD "
                            + declared(readded.name(), readded.type().toString(), readded.kind()) + ";"));
        }
        return text.toString();
    }

    private static String declared(String name, String type, Kind kind) {
        return CqlName.quoted(name) + " " + type + (kind == Kind.STATIC ? " static" : "");
    }

    /**
     * Returns the CREATE TABLE statement.
     *
     * @param droppedColumns the dropped columns, which are listed last even if they were added again
     * @param leadingOptions the text to insert before the other table options
     */
    private static String of(
            CqlTable table,
            SortedMap<String, String> properties,
            List<DroppedColumn> droppedColumns,
            String leadingOptions) {
        boolean isSimple = table.clustering().isEmpty() && table.partitionKey().size() == 1;
        var lines = new StringBuilder("CREATE TABLE " + table + " (\n");
        var columns = table.columns().stream()
                .filter(column -> droppedColumns.stream()
                        .noneMatch(dropped -> dropped.name().equals(column.name())))
                .sorted(Comparator.comparing(column ->
                        column.isPrimaryKey() ? 0 : rank(column))) // single-cell columns precede multi-cell columns
                .toList();
        for (var column : columns) {
            lines.append("    ").append(declared(column.name(), column.type().toString(), column.kind()));
            lines.append(isSimple && column.kind() == Kind.PARTITION_KEY ? " PRIMARY KEY" : "")
                    .append(",\n");
        }
        droppedColumns.forEach(
                column -> lines.append("    " + declared(column.name(), column.type(), column.kind()) + ",\n"));
        lines.setLength(lines.length() - 2);
        if (!isSimple) {
            lines.append(",\n    ").append(primaryKeyClause(table));
        }
        lines.append("\n) WITH ").append(leadingOptions);
        if (!table.clustering().isEmpty()) {
            lines.append(clusteringOrderClause(table)).append("\n    AND ");
        }
        return lines.append(PROPERTIES.stream()
                        .map(property -> property(property, properties))
                        .collect(Collectors.joining("\n    AND ", "", ";")))
                .toString();
    }

    private static String primaryKeyClause(CqlTable table) {
        var partition = CqlTable.names(table.partitionKey(), Column::toString);
        var clustering = CqlTable.names(table.clustering(), Column::toString);
        return "PRIMARY KEY (" + (table.partitionKey().size() > 1 ? "(" + partition + ")" : partition)
                + (clustering.isEmpty() ? "" : ", " + clustering) + ")";
    }

    private static String clusteringOrderClause(CqlTable table) {
        var orderings =
                CqlTable.names(table.clustering(), column -> column + (column.isDescending() ? " DESC" : " ASC"));
        return "CLUSTERING ORDER BY (" + orderings + ")";
    }

    private static int rank(Column column) {
        return (column.kind() == Kind.STATIC ? 1 : 3) + (column.type().isMultiCell() ? 1 : 0);
    }

    private static String property(String template, SortedMap<String, String> properties) {
        int equal = template.indexOf('=');
        if (equal < 0) {
            return template + " = " + map(TableProperties.map(properties, template));
        }
        var name = template.substring(0, equal);
        var defaultValue = template.substring(equal + 1);
        var value = properties.get(name);
        if (value == null) {
            return name + " = " + defaultValue;
        }
        return name + " = " + (defaultValue.startsWith("'") ? text(value) : value);
    }
}
