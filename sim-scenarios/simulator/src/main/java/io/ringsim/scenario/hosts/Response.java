package io.ringsim.scenario.hosts;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * The response to a CQL request, as far as the checks need it.
 *
 * @param errorKind the kind of error in the client metrics; empty on success
 * @param error the error message; empty on success
 * @param columns the column names of a result set
 * @param rows the column {@code v} of a result set, by {@code id}
 */
record Response(Status status, String errorKind, String error, List<String> columns, SortedMap<Integer, Integer> rows) {
    static final Response DONE = of(Status.OK, "");

    /** What a client knows about the effect of a request. */
    enum Status {
        OK,
        /** The request does not fit the node's schema: the table is missing, or exists already. It had no effect. */
        INVALID,
        /** The request was not sent, or the node rejected it as Unavailable or Overloaded. It had no effect. */
        REJECTED,
        /** The request timed out, failed, or lost its connection. It may take effect at any later time. */
        UNKNOWN
    }

    static Response of(Status status, String error) {
        return of(status, status == Status.OK ? "" : "failure", error);
    }

    static Response of(Status status, String errorKind, String error) {
        return new Response(status, errorKind, error, List.of(), Collections.emptySortedMap());
    }
}
