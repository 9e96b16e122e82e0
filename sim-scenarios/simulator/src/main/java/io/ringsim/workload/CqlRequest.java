package io.ringsim.workload;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.RequestListener;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.TableId;
import java.util.List;
import java.util.Optional;

/**
 * A CQL statement, or one page of a query, with the properties that determine which replicas it needs.
 * The list is not copied, and must not be modified.
 *
 * @param keys the partitions of the statement; empty for a scan or a schema change
 */
public record CqlRequest(
        String cql, RequestType type, TableId table, List<Key> keys, ConsistencyLevel level, Paging paging) {

    /**
     * The page that a request asks for.
     *
     * @param size the maximum number of rows
     * @param state the paging state of the previous page; empty for the first page
     */
    public record Paging(int size, Optional<Bytes> state) {
        /** All rows in one page. */
        public static final Paging NONE = new Paging(Integer.MAX_VALUE, Optional.empty());
    }

    /**
     * The outcome of a successful request. A failed one has a {@link TransportFailure}.
     *
     * @param rows the values of the result set; null is an empty value
     * @param next the paging state; empty on the last page
     */
    public record Page(List<List<Bytes>> rows, Optional<Bytes> next) implements RequestListener.Outcome {
        @Override
        public RequestListener.Result result() {
            return RequestListener.Result.OK;
        }
    }
}
