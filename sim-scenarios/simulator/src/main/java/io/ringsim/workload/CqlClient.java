package io.ringsim.workload;

import io.ringsim.client.ConsistencyLevel;
import java.util.function.Consumer;

/** A client's connection to one node. Each statement gets at most one reply, and is never retried. Not thread-safe. */
public sealed interface CqlClient permits CqlSocket, DirectCqlClient {
    /**
     * Sends a statement.
     *
     * @param timestamp the default write timestamp in microseconds, which a driver supplies too
     */
    void send(
            String cql, ConsistencyLevel level, long timestamp, CqlRequest.Paging paging, Consumer<CqlReply> callback);

    /** Closes the connection. The statements without a reply fail with the given reason. */
    void close(String reason);

    boolean isClosed();
}
