package io.ringsim.cql.term;

import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.schema.Column;
import java.util.List;
import java.util.UUID;

/** The context in which an expression is evaluated: the bound values of a request and, optionally, the current row. */
public interface EvaluationScope {
    /** Returns the value of the bind variable with the given index. */
    Value boundValue(int index);

    TimeSource timeSource();

    /** Returns the memory budget of the statement. */
    StatementBudget budget();

    /** Returns the current row's value for a column. */
    Value column(Column column);

    /**
     * Returns the write timestamp and remaining TTL of each live cell of a column. The list is empty if the column is
     * null.
     */
    List<CellTimes> cellTimes(Column column);

    /** Returns the result of the aggregate with the given index. */
    Value aggregate(int index);

    /**
     * The write timestamp and remaining TTL of a cell.
     *
     * @param ttl the remaining time to live in seconds, or 0 if the cell does not expire
     */
    record CellTimes(long timestamp, int ttl) {}

    /** The source of timestamps and UUIDs for a request. */
    interface TimeSource {
        /** Returns the current time in microseconds since the Unix epoch. */
        long micros();

        /** Returns the current time in seconds since the Unix epoch. */
        default long seconds() {
            return Math.floorDiv(micros(), 1_000_000);
        }

        /**
         * Returns whether a conditional write must get a later timestamp than the rows that it has read. The default is
         * false, as in Cassandra, which uses the timestamp of the Paxos ballot.
         */
        default boolean followsStoredTimestamps() {
            return false;
        }

        UUID randomUuid();

        /** Returns a version 1 UUID that is greater than all UUIDs previously returned by this method. */
        UUID timeUuid();
    }

    /** The scope of a request without a current row. */
    record RequestScope(List<Value> values, TimeSource timeSource, StatementBudget budget) implements EvaluationScope {
        @Override
        public Value boundValue(int index) {
            return values.get(index);
        }

        @Override
        public Value column(Column column) {
            throw new IllegalStateException("no current row from which to read column " + column);
        }

        @Override
        public List<CellTimes> cellTimes(Column column) {
            throw new IllegalStateException("no current row from which to read column " + column);
        }

        @Override
        public Value aggregate(int index) {
            throw new IllegalStateException("no rows to aggregate in this scope");
        }
    }
}
