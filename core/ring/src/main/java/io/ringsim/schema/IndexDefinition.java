package io.ringsim.schema;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The definition of a secondary index. Immutable.
 *
 * @param kind the index kind, as in {@code system_schema.indexes}
 */
public record IndexDefinition(String name, String kind, SortedMap<String, String> options) {
    /** Creates the definition with an immutable copy of the map. */
    public IndexDefinition {
        options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
    }
}
