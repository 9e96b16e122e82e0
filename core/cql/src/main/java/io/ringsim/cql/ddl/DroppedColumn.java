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
    private static final String MAP_PROPERTY = TableDefinition.DROPPED_COLUMNS;

    /** Returns the dropped columns recorded in a table's properties, sorted by name. */
    public static List<DroppedColumn> readAll(SortedMap<String, String> properties) {
        return TableProperties.subOptions(properties, MAP_PROPERTY).entrySet().stream()
                .map(entry -> parse(entry.getKey(), entry.getValue()))
                .toList();
    }

    static Optional<DroppedColumn> find(String name, SortedMap<String, String> properties) {
        return Optional.ofNullable(properties.get(MAP_PROPERTY + "/" + name)).map(stored -> parse(name, stored));
    }

    /** Parses the property value that {@link #putInto} writes. The type comes last, because it may contain spaces. */
    private static DroppedColumn parse(String name, String stored) {
        String[] parts = stored.split(" ", 3);
        return new DroppedColumn(name, Long.parseLong(parts[0]), Column.Kind.valueOf(parts[1]), parts[2]);
    }

    void putInto(SortedMap<String, String> properties) {
        properties.put(MAP_PROPERTY + "/" + name, micros + " " + kind + " " + type);
    }
}
