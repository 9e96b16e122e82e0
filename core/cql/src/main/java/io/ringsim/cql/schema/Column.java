package io.ringsim.cql.schema;

import io.ringsim.cql.type.CqlName;
import io.ringsim.cql.type.CqlType;
import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;

/**
 * A column of a CQL table.
 *
 * @param position the column's index within the partition key or the clustering columns; -1 for other columns
 * @param id the column name as stored in cells
 * @param droppedAt the time at which an earlier column with the same name was dropped, in microseconds; older cells
 *     belong to the dropped column
 * @param order the ascending order of the values. It is the order of the type, except for a {@code uuid} column that
 *     stands for {@code LexicalUUIDType}
 */
public record Column(
        String name,
        Kind kind,
        int position,
        boolean isDescending,
        CqlType type,
        Bytes id,
        long droppedAt,
        ComparatorType order) {
    public enum Kind {
        PARTITION_KEY,
        CLUSTERING,
        STATIC,
        REGULAR
    }

    public Column(String name, Kind kind, int position, boolean isDescending, CqlType type) {
        this(name, kind, position, isDescending, type, Bytes.utf8(name), Long.MIN_VALUE, type.order());
    }

    /** Returns a copy of this column that records when an earlier column with the same name was dropped. */
    public Column withDroppedAt(long micros) {
        return new Column(name, kind, position, isDescending, type, id, micros, order);
    }

    /** Returns a copy of this column whose values sort differently from those of its type. */
    public Column withOrder(ComparatorType other) {
        return new Column(name, kind, position, isDescending, type, id, droppedAt, other);
    }

    public boolean isPrimaryKey() {
        return kind == Kind.PARTITION_KEY || kind == Kind.CLUSTERING;
    }

    /** Returns the column name as a CQL identifier, quoted if necessary. */
    @Override
    public String toString() {
        return CqlName.quoteIfNeeded(name);
    }
}
