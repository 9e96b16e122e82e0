package io.ringsim.data;

/**
 * The identity of a table's data: its qualified name and its incarnation. Ordered by keyspace, table name and
 * incarnation. Immutable.
 *
 * <p>A client only needs the name. The coordinator of a request replaces the name with the id of the table's current
 * incarnation. Everything that is stored or sent from then on carries that id, so the request never reaches a table
 * that was recreated or truncated in the meantime.
 *
 * @param incarnation the incarnation, which the schema assigns
 */
public record TableId(String keyspace, String table, Incarnation incarnation) implements Comparable<TableId> {
    /**
     * The period from a table's creation or truncation to its next truncation or drop. A later incarnation of the same
     * name sorts after an earlier one. Immutable.
     *
     * @param created the version of the schema entry that created the table; 0 for a table from the configuration
     * @param truncations the number of times that the table has been truncated
     * @param tag a positive number derived from the hash of the metadata log entry that began the incarnation. It keeps
     *     the ids distinct if the metadata log of a ring has diverged into two histories. The tag is 0 until that entry
     *     is proposed, and for {@link #INITIAL}
     */
    public record Incarnation(int created, int truncations, int tag) implements Comparable<Incarnation> {
        /** The incarnation of a configured table that was never truncated, and of an id that is only a name. */
        public static final Incarnation INITIAL = new Incarnation(/* created= */ 0, /* truncations= */ 0);

        /**
         * Creates an incarnation without a tag.
         *
         * @param created the version of the schema entry that created the table
         * @param truncations the number of times that the table has been truncated
         */
        public Incarnation(int created, int truncations) {
            this(created, truncations, /* tag= */ 0);
        }

        @Override
        public int compareTo(Incarnation other) {
            int order = Integer.compare(created, other.created);
            order = order != 0 ? order : Integer.compare(truncations, other.truncations);
            return order != 0 ? order : Integer.compare(tag, other.tag);
        }
    }

    /**
     * Validates the names.
     *
     * @throws IllegalArgumentException if a name is blank
     */
    public TableId {
        if (keyspace.isBlank() || table.isBlank()) {
            throw new IllegalArgumentException("keyspace and table names must not be blank");
        }
    }

    /**
     * Creates an id that is only a name. In a client request, it refers to the table's current incarnation.
     *
     * @throws IllegalArgumentException if a name is blank
     */
    public TableId(String keyspace, String table) {
        this(keyspace, table, Incarnation.INITIAL);
    }

    /** {@return the id of another incarnation of the same name} */
    public TableId withIncarnation(Incarnation other) {
        return new TableId(keyspace, table, other);
    }

    /** {@return the id that has only the name of this table} */
    public TableId withoutIncarnation() {
        return withIncarnation(Incarnation.INITIAL);
    }

    /** {@return whether the incarnation is {@link Incarnation#INITIAL}} */
    public boolean isInitial() {
        return incarnation.equals(Incarnation.INITIAL);
    }

    /** {@return whether both ids belong to the same table, which may have been truncated but was not recreated} */
    public boolean isSameTable(TableId other) {
        return incarnation.created == other.incarnation.created
                && table.equals(other.table)
                && keyspace.equals(other.keyspace);
    }

    /** {@return a name that is unique within the keyspace: {@code orders} if initial, otherwise like {@code orders@3.0-5e1f09c3}} */
    public String uniqueName() {
        if (isInitial()) {
            return table;
        }
        var tagSuffix = incarnation.tag == 0 ? "" : "-" + Integer.toHexString(incarnation.tag);
        return table + "@" + incarnation.created + "." + incarnation.truncations + tagSuffix;
    }

    @Override
    public int compareTo(TableId other) {
        int order = keyspace.compareTo(other.keyspace);
        order = order != 0 ? order : table.compareTo(other.table);
        return order != 0 ? order : incarnation.compareTo(other.incarnation);
    }

    /** {@return the qualified name, without the incarnation} */
    @Override
    public String toString() {
        return keyspace + "." + table;
    }
}
