package io.ringsim.schema;

import java.util.Comparator;

/** The definition of a keyspace or of a schema object within one. Immutable. */
public sealed interface Definition permits KeyspaceDefinition, TableDefinition, Described {
    /**
     * The name of a definition, which is unique within a schema. Ordered by keyspace, then kind, then name.
     *
     * @param kind {@code keyspace}, {@code table}, or the kind of a {@link Described}
     * @param name the name within the keyspace; empty for the keyspace itself
     */
    record Name(String keyspace, String kind, String name) implements Comparable<Name> {
        private static final Comparator<Name> ORDER =
                Comparator.comparing(Name::keyspace).thenComparing(Name::kind).thenComparing(Name::name);

        @Override
        public int compareTo(Name other) {
            return ORDER.compare(this, other);
        }
    }

    /** {@return the name that identifies this definition in a schema} */
    Name name();
}
