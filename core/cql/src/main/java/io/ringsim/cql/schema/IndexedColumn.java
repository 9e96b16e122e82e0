package io.ringsim.cql.schema;

import java.util.Arrays;
import java.util.Locale;

/**
 * A column with an index, as far as the index decides which statements need ALLOW FILTERING.
 *
 * @param name that of the index
 * @param isAttached whether the index is a storage-attached index; these find ranges too, and work together
 */
public record IndexedColumn(String name, String column, Target target, boolean isAttached) {
    /** The part of a column that is indexed. */
    public enum Target {
        WHOLE,
        KEYS,
        VALUES,
        ENTRIES;

        /** The target of a text such as {@code keys(tags)}. */
        public static Target of(String text) {
            return Arrays.stream(values())
                    .filter(each -> text.startsWith(each.name().toLowerCase(Locale.ROOT) + "("))
                    .findFirst()
                    .orElse(WHOLE);
        }
    }
}
