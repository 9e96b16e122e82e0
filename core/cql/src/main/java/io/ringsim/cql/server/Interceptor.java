package io.ringsim.cql.server;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.syntax.CqlSecrets;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * A hook that sees each QUERY, EXECUTE and BATCH request before the node executes it. An interceptor can pass the
 * request on, delay it, or return its own response. Implementations must be thread-safe.
 */
@FunctionalInterface
public interface Interceptor {
    /** An interceptor that passes every request to the node unchanged. */
    Interceptor NONE = (request, node) -> node.get();

    /**
     * A client's QUERY, EXECUTE or BATCH request. Instances are immutable.
     *
     * @param node the node that received the request
     * @param statements the CQL text of the statements, in request order, as an unmodifiable list. Only a BATCH request
     *     has more than one. The text is empty for a prepared statement id that the node does not know.
     * @param level the consistency level that the client requested
     */
    @API(status = API.Status.EXPERIMENTAL)
    record CqlRequest(NodeId node, List<String> statements, ConsistencyLevel level) {
        /**
         * Creates a request with a copy of the statement list.
         *
         * @param node the node that received the request
         * @param statements the CQL text of the statements, in request order
         * @param level the consistency level that the client requested
         */
        public CqlRequest {
            statements = List.copyOf(statements);
        }

        /** {@return a description of the request, in which passwords are masked} */
        @Override
        public String toString() {
            return "CqlRequest[node=" + node + ", statements="
                    + statements.stream().map(CqlSecrets::masked).toList() + ", level=" + level + "]";
        }
    }

    /**
     * Intercepts a request. Implementations must not block.
     *
     * @param request the client's request
     * @param node executes the request on the node when called
     * @return the response to send to the client
     */
    CompletionStage<CqlResponse> intercept(CqlRequest request, Supplier<CompletionStage<CqlResponse>> node);
}
