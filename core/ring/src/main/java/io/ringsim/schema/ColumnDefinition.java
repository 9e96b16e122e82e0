package io.ringsim.schema;

/**
 * The definition of a table column. Immutable.
 *
 * @param kind the role of the column in the table
 * @param position the index within the partition key or clustering key; -1 for other columns
 * @param descending whether the clustering order of the column is descending
 * @param type the CQL type, including any {@code frozen<>}
 */
public record ColumnDefinition(String name, Kind kind, int position, boolean descending, String type) {
    /** The role of a column in its table. */
    public enum Kind {
        /** A column of the partition key. */
        PARTITION_KEY,
        /** A clustering column. */
        CLUSTERING,
        /** A static column, which has one value per partition. */
        STATIC,
        /** A column outside the primary key that has one value per row. */
        REGULAR
    }
}
