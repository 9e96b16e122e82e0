package io.ringsim.cql.ddl;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.TableProperties;
import io.ringsim.data.ComparatorType;
import io.ringsim.data.CompositeType;
import io.ringsim.data.TableMetadata;
import io.ringsim.schema.ColumnDefinition;
import io.ringsim.schema.ColumnDefinition.Kind;
import io.ringsim.schema.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Supplies CQL columns for tables that are defined in a configuration file or a scenario. Such a table looks like a
 * Thrift column family in Cassandra: {@code (key blob, column1 COMPARATOR, value blob, PRIMARY KEY (key, column1))}.
 * As in Cassandra 2, a super column family also has {@code column2}, the name of the subcolumn. In the schema, such a
 * table is recognized by its empty list of columns.
 */
final class ConfiguredTables {

    private ConfiguredTables() {}

    /**
     * Rejects the request if the table is defined by configuration, because such a table cannot be altered or indexed.
     */
    static void checkAlterable(TableDefinition table) {
        CqlError.check(
                !table.columns().isEmpty(),
                "Table '" + table.metadata().id()
                        + "' is defined by the ring's configuration and cannot be altered or indexed; create the table with CREATE TABLE instead");
    }

    /**
     * Returns the table definition that CQL clients see. A table with a comparator that Cassandra 0.6 did not have is
     * returned without columns.
     */
    static TableDefinition forClients(TableDefinition table) {
        if (!table.columns().isEmpty()) {
            return table;
        }
        var metadata = table.metadata();
        var properties = TableProperties.of(metadata.options());
        return columns(metadata)
                .map(columns -> new TableDefinition(table.id(), metadata, columns, table.indexes(), properties))
                .orElse(table);
    }

    private static Optional<List<ColumnDefinition>> columns(TableMetadata table) {
        var nameTypes = table.isSuper() && table.comparator() instanceof CompositeType composite
                ? composite.parts()
                : List.of(table.comparator());
        var columns = new ArrayList<ColumnDefinition>();
        columns.add(
                new ColumnDefinition("key", Kind.PARTITION_KEY, /* position= */ 0, /* descending= */ false, "blob"));
        for (int i = 0; i < nameTypes.size(); i++) {
            var type = cqlType(nameTypes.get(i));
            if (type.isEmpty()) {
                return Optional.empty();
            }
            columns.add(
                    new ColumnDefinition("column" + (i + 1), Kind.CLUSTERING, i, /* descending= */ false, type.get()));
        }
        columns.add(new ColumnDefinition("value", Kind.REGULAR, /* position= */ -1, /* descending= */ false, "blob"));
        return Optional.of(columns);
    }

    private static Optional<String> cqlType(ComparatorType comparator) {
        return switch (comparator.className()) {
            case "BytesType" -> Optional.of("blob");
            case "AsciiType" -> Optional.of("ascii");
            case "UTF8Type" -> Optional.of("text");
            case "LongType" -> Optional.of("bigint");
            case "LexicalUUIDType" -> Optional.of("uuid");
            case "TimeUUIDType" -> Optional.of("timeuuid");
            default -> Optional.empty();
        };
    }
}
