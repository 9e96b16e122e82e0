package io.ringsim.history;

/**
 * The availability check's verdicts on one kind of request. Each retry and each page counts as a request.
 *
 * @param kind the kind of request, such as {@code counter update}
 * @param sent the requests that have ended, with any outcome
 * @param succeeded the requests that succeeded
 * @param required the requests that had to succeed, because their coordinator and enough replicas were healthy
 * @param overloaded the requests that timed out on healthy nodes, because a modelled disk or link was too slow
 * @param contended the Paxos requests that timed out on healthy nodes while they competed with another one
 */
public record RequestCounts(String kind, long sent, long succeeded, long required, long overloaded, long contended) {
    /** Returns the sum of these counts and others of the same kind. */
    public RequestCounts plus(RequestCounts other) {
        return new RequestCounts(
                kind,
                sent + other.sent,
                succeeded + other.succeeded,
                required + other.required,
                overloaded + other.overloaded,
                contended + other.contended);
    }
}
