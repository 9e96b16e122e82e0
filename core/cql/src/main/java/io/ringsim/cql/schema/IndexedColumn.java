package io.ringsim.cql.schema;

import io.ringsim.cql.type.CqlType;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The properties of a secondary index that determine which queries it serves.
 *
 * @param name the name of the index
 * @param isStorageAttached whether this is a storage-attached index (SAI); SAI indexes also serve range restrictions and can
 *     be combined in one query
 */
public record IndexedColumn(String name, String column, Target target, boolean isStorageAttached, SaiOptions options) {
    /** The part of a column that is indexed. */
    public enum Target {
        WHOLE,
        KEYS,
        VALUES,
        ENTRIES;

        /** Returns the type of the indexed values in a column; for entries, the key type and the value type. */
        public List<CqlType> types(CqlType column) {
            var parts = column.parts();
            return switch (this) {
                case WHOLE -> List.of(column);
                case KEYS -> parts.subList(0, 1);
                case VALUES -> parts.subList(parts.size() - 1, parts.size());
                case ENTRIES -> parts;
            };
        }

        /** Parses an index target such as {@code keys(tags)}. */
        public static Target of(String text) {
            return Arrays.stream(values())
                    .filter(candidate -> text.startsWith(candidate.name().toLowerCase(Locale.ROOT) + "("))
                    .findFirst()
                    .orElse(WHOLE);
        }
    }
}
