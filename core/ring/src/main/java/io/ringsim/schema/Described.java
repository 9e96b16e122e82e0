package io.ringsim.schema;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A schema object that only the CQL layer interprets: a user-defined type, function, aggregate or view. Immutable.
 *
 * @param kind the kind of object
 * @param title the name of the object, unique among objects of its kind in the keyspace
 * @param properties the definition as key-value pairs
 */
public record Described(String kind, String keyspace, String title, SortedMap<String, String> properties)
        implements Definition {
    /** The kind of a user-defined type. Its properties are its fields, by position. */
    public static final String TYPE = "type";

    /** Creates the definition with an immutable copy of the map. */
    public Described {
        properties = Collections.unmodifiableSortedMap(new TreeMap<>(properties));
    }

    /** {@return a description in which the password hash of a role is reduced to its hash code, to keep it out of logs} */
    @Override
    public String toString() {
        var redacted = new TreeMap<>(properties);
        if (kind.equals("role")) {
            redacted.computeIfPresent("hash", (key, hash) -> "#" + hash.hashCode());
        }
        return "Described[kind=" + kind + ", keyspace=" + keyspace + ", title=" + title + ", properties=" + redacted
                + "]";
    }

    @Override
    public Name name() {
        return new Name(keyspace, kind, title);
    }
}
