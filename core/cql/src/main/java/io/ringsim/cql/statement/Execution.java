package io.ringsim.cql.statement;

import io.ringsim.cql.term.Scope;
import io.ringsim.cql.term.Value;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * One execution of a statement: the values for its markers, and what the client said beside it.
 *
 * @param level the consistency level, as the native protocol numbers it
 * @param serial that of conditions
 * @param pageSize rows of a page, {@link Integer#MAX_VALUE} for all
 * @param timestamp of what is written, in microseconds, unless the text has one
 * @param login empty for an anonymous client
 */
public record Execution(
        List<Value> values,
        int level,
        int serial,
        int pageSize,
        Optional<ByteBuffer> pagingState,
        Optional<Long> timestamp,
        Scope.Moment moment,
        Optional<Login> login) {
    public Execution {
        values = List.copyOf(values);
    }

    Scope scope() {
        return new Scope.OfRequest(values, moment);
    }

    /** The same request with another timestamp for what is written. */
    Execution at(long micros) {
        return new Execution(values, level, serial, pageSize, pagingState, Optional.of(micros), moment, login);
    }

    /** The same request with other values. */
    public Execution with(List<Value> others) {
        return new Execution(others, level, serial, pageSize, pagingState, timestamp, moment, login);
    }

    long timestampOrNow() {
        return timestamp.orElseGet(moment::micros);
    }

    long nowSeconds() {
        return Math.floorDiv(moment.micros(), 1_000_000);
    }
}
