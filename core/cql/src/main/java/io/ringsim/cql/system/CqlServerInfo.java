package io.ringsim.cql.system;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * The configuration and the connections of a CQL server, as the system tables report them.
 *
 * @param superusers the users that are not defined in the schema
 * @param settings the server's settings under their {@code cassandra.yaml} names
 * @param clients returns a row of {@code system_views.clients} for each open connection; thread-safe
 */
public record CqlServerInfo(
        List<String> superusers, SortedMap<String, Object> settings, Supplier<List<Map<String, Object>>> clients) {
    /** The information for statements that reach a node without passing through its CQL server. */
    public static final CqlServerInfo NONE = new CqlServerInfo(List.of(), Collections.emptySortedMap(), List::of);
}
