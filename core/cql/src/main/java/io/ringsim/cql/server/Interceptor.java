package io.ringsim.cql.server;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.statement.BoundStatement;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A hook that sees each valid QUERY, EXECUTE and BATCH request before the node executes it. An interceptor can pass the
 * request on, delay it, or return its own response. Implementations must be thread-safe.
 */
@FunctionalInterface
public interface Interceptor {
    /** An interceptor that passes every request to the node unchanged. */
    Interceptor NONE = (request, execution) -> execution.get();

    /**
     * A client's QUERY, EXECUTE or BATCH request, after its statements were prepared, authorized and bound.
     *
     * @param coordinator the state of the node that received the request
     * @param statements the statements in request order; only a BATCH request has more or fewer than one
     * @param batch the kind of a BATCH request or of a BEGIN BATCH statement
     */
    record CqlRequest(
            Node.State coordinator,
            List<BoundStatement> statements,
            Optional<Statement.BatchKind> batch,
            ConsistencyLevel level,
            ConsistencyLevel serialLevel) {
        /** Returns the node that received the request. */
        public NodeId node() {
            return coordinator.node();
        }
    }

    /**
     * Intercepts a request. Implementations must not block.
     *
     * @param execution executes the request on the node when called
     * @return the response to send to the client
     */
    CompletionStage<CqlResponse> intercept(CqlRequest request, Supplier<CompletionStage<CqlResponse>> execution);
}
