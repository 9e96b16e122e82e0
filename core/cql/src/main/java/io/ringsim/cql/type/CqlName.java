package io.ringsim.cql.type;

import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Quotes and unquotes CQL identifiers: the names of keyspaces, tables, types and columns. */
public final class CqlName {
    private static final Pattern UNQUOTED_IDENTIFIER = Pattern.compile("[a-z][a-z0-9_]*");

    /** The reserved keywords, which are valid identifiers only when quoted. */
    public static final NavigableSet<String> RESERVED =
            Collections.unmodifiableNavigableSet(new TreeSet<>(Arrays.asList(
                    ("ADD ALLOW ALTER AND APPLY ASC AUTHORIZE BATCH BEGIN BY COLUMNFAMILY CREATE DELETE DESC DESCRIBE"
                                    + " DROP ENTRIES EXECUTE FROM FULL GRANT IF IN INDEX INFINITY INSERT INTO IS KEYSPACE LIMIT"
                                    + " MATERIALIZED MODIFY NAN NORECURSIVE NOT NULL OF ON OR ORDER PRIMARY RENAME REVOKE SCHEMA"
                                    + " SELECT SET TABLE TO TOKEN TRUNCATE UNLOGGED UPDATE USE USING VIEW WHERE WITH")
                            .toLowerCase(Locale.ROOT)
                            .split(" "))));

    private CqlName() {}

    /**
     * Returns the name as a CQL identifier, quoted if it is a reserved keyword or would not be parsed unchanged without
     * quotes.
     */
    public static String quoteIfNeeded(String name) {
        return UNQUOTED_IDENTIFIER.matcher(name).matches() && !RESERVED.contains(name)
                ? name
                : '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Reverses {@link #quoteIfNeeded}. */
    public static String unquote(String text) {
        return text.startsWith("\"") ? text.substring(1, text.length() - 1).replace("\"\"", "\"") : text;
    }
}
