package io.ringsim.cql.term;

import io.ringsim.cql.schema.Column;
import java.util.List;
import java.util.UUID;

/** The context in which a term is computed: a request with its values, and perhaps a row. */
public interface Scope {
    /** The value for a marker. */
    Value bound(int index);

    Moment moment();

    /** What the row has in that column. */
    Value column(Column column);

    /** When the cells of a column were written, and how many seconds they have left; one at least unless the column is empty. */
    List<Written> written(Column column);

    /** What an aggregate came to. */
    Value aggregate(int index);

    /**
     * When a cell was written.
     *
     * @param ttl seconds left, 0 for ever
     */
    record Written(long timestamp, int ttl) {}

    /** The time of a request, and what makes its ids unique. */
    interface Moment {
        /** Microseconds since 1970. */
        long micros();

        UUID randomUuid();

        /** A UUID of version 1, greater than any before. */
        UUID timeUuid();
    }

    /** A request without a row. */
    record OfRequest(List<Value> values, Moment moment) implements Scope {
        @Override
        public Value bound(int index) {
            return values.get(index);
        }

        @Override
        public Value column(Column column) {
            throw new IllegalStateException("there is no row with " + column);
        }

        @Override
        public List<Written> written(Column column) {
            throw new IllegalStateException("there is no row with " + column);
        }

        @Override
        public Value aggregate(int index) {
            throw new IllegalStateException("there are no rows");
        }
    }
}
