package io.ringsim.cql.ddl;

import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.TableProperties;
import io.ringsim.schema.TableDefinition;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A record of a column that was dropped from a table, stored in the table's properties.
 *
 * @param micros the time of the drop, in microseconds; cells written at or before this timestamp are hidden
 * @param type the column's type in CQL syntax
 */
public record DroppedColumn(String name, long micros, Column.Kind kind, String type) {
    private static final String MAP = TableDefinition.DROPPED_COLUMNS;

    /** Returns the dropped columns recorded in a table's properties, sorted by name. */
    public static List<DroppedColumn> of(SortedMap<String, String> properties) {
        return TableProperties.map(properties, MAP).entrySet().stream()
                .map(entry -> read(entry.getKey(), entry.getValue().split(" ", 3)))
                .toList();
    }

    static Optional<DroppedColumn> named(String name, SortedMap<String, String> properties) {
        return Optional.ofNullable(properties.get(MAP + "/" + name)).map(stored -> read(name, stored.split(" ", 3)));
    }

    private static DroppedColumn read(String name, String[] parts) {
        return new DroppedColumn(name, Long.parseLong(parts[0]), Column.Kind.valueOf(parts[1]), parts[2]);
    }

    void putInto(SortedMap<String, String> properties) {
        properties.put(MAP + "/" + name, micros + " " + kind + " " + type);
    }
}
