package io.ringsim.cql.type;

import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The name of a keyspace, table, type or column as statements write it. */
public final class CqlName {
    private static final Pattern PLAIN = Pattern.compile("[a-z][a-z0-9_]*");

    /** Words that are names only in quotes. */
    public static final NavigableSet<String> RESERVED =
            Collections.unmodifiableNavigableSet(new TreeSet<>(Arrays.asList(
                    ("ADD ALLOW ALTER AND APPLY ASC AUTHORIZE BATCH BEGIN BY COLUMNFAMILY CREATE DELETE DESC DESCRIBE"
                                    + " DROP ENTRIES EXECUTE FROM FULL GRANT IF IN INDEX INFINITY INSERT INTO IS KEYSPACE LIMIT"
                                    + " MATERIALIZED MODIFY NAN NORECURSIVE NOT NULL OF ON OR ORDER PRIMARY RENAME REVOKE SCHEMA"
                                    + " SELECT SET TABLE TO TOKEN TRUNCATE UNLOGGED UPDATE USE USING VIEW WHERE WITH")
                            .toLowerCase(Locale.ROOT)
                            .split(" "))));

    private CqlName() {}

    /** The name, in quotes if it would be taken for another without. */
    public static String quoted(String name) {
        return PLAIN.matcher(name).matches() && !RESERVED.contains(name)
                ? name
                : '"' + name.replace("\"", "\"\"") + '"';
    }

    /** The name that {@link #quoted} made this of. */
    public static String unquoted(String text) {
        return text.startsWith("\"") ? text.substring(1, text.length() - 1).replace("\"\"", "\"") : text;
    }
}
