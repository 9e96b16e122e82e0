package io.ringsim.cql.statement;

import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.term.Value;
import io.ringsim.ring.NodeId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The bound values and query options for one execution of a statement.
 *
 * @param level the native protocol code of the consistency level
 * @param serial the native protocol code of the serial consistency level
 * @param pageSize the maximum number of rows per page, or {@link Integer#MAX_VALUE} for no paging
 * @param timestamp the client's default write timestamp in microseconds; USING TIMESTAMP overrides it
 * @param timeSource the source of the current time and of UUIDs
 * @param login the authenticated user; empty for an anonymous client
 * @param nowSeconds the time of the request in seconds since the epoch, from which TTLs count and by which they expire
 * @param addresses returns the CQL address of a node, for errors that name replicas
 * @param budget the memory budget, which all statements of a batch share
 * @param tombstoneThreshold the number of tombstones above which a read fails, or 0 for no limit
 */
public record ExecutionOptions(
        List<Value> values,
        int level,
        int serial,
        int pageSize,
        Optional<ByteBuffer> pagingState,
        Optional<Long> timestamp,
        EvaluationScope.TimeSource timeSource,
        Optional<Login> login,
        long nowSeconds,
        Function<NodeId, Optional<InetSocketAddress>> addresses,
        StatementBudget budget,
        int tombstoneThreshold) {
    public ExecutionOptions {
        values = List.copyOf(values);
    }

    /** Creates options for the current time, for a client that does not know nodes by their addresses. */
    public ExecutionOptions(
            List<Value> values,
            int level,
            int serial,
            int pageSize,
            Optional<ByteBuffer> pagingState,
            Optional<Long> timestamp,
            EvaluationScope.TimeSource timeSource,
            Optional<Login> login,
            int tombstoneThreshold) {
        this(
                values,
                level,
                serial,
                pageSize,
                pagingState,
                timestamp,
                timeSource,
                login,
                timeSource.seconds(),
                node -> Optional.empty(),
                new StatementBudget(),
                tombstoneThreshold);
    }

    EvaluationScope scope() {
        return new EvaluationScope.RequestScope(values, timeSource, budget);
    }

    /** Returns a copy with a different default write timestamp, in microseconds. */
    ExecutionOptions withTimestamp(long micros) {
        return new ExecutionOptions(
                values,
                level,
                serial,
                pageSize,
                pagingState,
                Optional.of(micros),
                timeSource,
                login,
                nowSeconds,
                addresses,
                budget,
                tombstoneThreshold);
    }

    /** Returns a copy with different bound values. */
    public ExecutionOptions withValues(List<Value> newValues) {
        return new ExecutionOptions(
                newValues,
                level,
                serial,
                pageSize,
                pagingState,
                timestamp,
                timeSource,
                login,
                nowSeconds,
                addresses,
                budget,
                tombstoneThreshold);
    }

    long timestampOrNow() {
        return timestamp.orElseGet(timeSource::micros);
    }

    InetAddress addressOf(NodeId node) {
        return addresses.apply(node).map(InetSocketAddress::getAddress).orElseGet(InetAddress::getLoopbackAddress);
    }
}
