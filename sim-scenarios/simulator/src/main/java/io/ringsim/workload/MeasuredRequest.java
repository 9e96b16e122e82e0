package io.ringsim.workload;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.RequestListener;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A client request from its arrival to its final outcome, with all its retries and pages. All client metrics are
 * computed from these. Immutable.
 *
 * @param workload the name of the workload, or {@code KEYSPACE.TABLE} for declared traffic
 * @param datacenter the datacenter of the last coordinator, or else that of the client
 * @param arrival the virtual time at which the request was due, which may be before it was sent
 * @param ended the virtual time of the final outcome
 * @param retries the number of attempts after the first
 * @param error the kind of the last attempt's error, such as {@code timeout}; empty if the request succeeded
 * @param content the key and version; empty for counter, conditional, queue and CQL requests
 * @param staleness for a stale read, the time from the acknowledgement of the first write that it missed until the read
 *     was sent; otherwise empty. A successful read with a {@code content} is stale if it returned an older value than
 *     a write or deletion that was acknowledged before the read was sent. Writes are ordered by when their clients
 *     issued them, whatever their timestamps and levels.
 * @param canMissData whether this is a successful read of a range with data that all of the responding replicas lack
 * @param standsFor 0 for a request that was really sent. A positive number marks an estimate: a copy of a sampled
 *     request that represents this many requests that the sampling has left out.
 */
public record MeasuredRequest(
        String workload,
        RequestType type,
        ConsistencyLevel level,
        String datacenter,
        Duration arrival,
        Duration ended,
        int retries,
        String error,
        Optional<WorkloadRequest> content,
        Optional<Duration> staleness,
        boolean canMissData,
        long standsFor) {
    /** The error of a request on which the client gave up before it had a response. */
    public static final String CLIENT_TIMEOUT = "client-timeout";

    /** The error of a request for which no coordinator was available. */
    public static final String NO_COORDINATOR = "no-coordinator";

    /** The error of a request whose connection closed before the response. */
    public static final String CONNECTION_LOST = "connection-lost";

    /** Returns the {@link #error} of a request with the given outcome, which is empty for a success. */
    static String errorOf(RequestListener.Outcome outcome) {
        if (outcome instanceof TransportFailure failure) {
            return failure.error();
        }
        return outcome.result() == RequestListener.Result.OK
                ? ""
                : outcome.result().toString();
    }

    /** Returns a copy that stands for requests that were left out around the given time. */
    public MeasuredRequest weightedCopy(long requests, Duration time, Duration latency) {
        return new MeasuredRequest(
                workload,
                type,
                level,
                datacenter,
                time,
                time.plus(latency),
                retries,
                error,
                content,
                staleness,
                canMissData,
                requests);
    }

    /** {@return the number of requests that this record represents in every metric; at least 1} */
    public long weight() {
        return Math.max(1, standsFor);
    }

    /** {@return the sum of the weights of the requests that a filter accepts} */
    public static long count(List<MeasuredRequest> requests, Predicate<MeasuredRequest> filter) {
        return requests.stream()
                .filter(filter)
                .mapToLong(MeasuredRequest::weight)
                .sum();
    }

    /**
     * {@return whether the request was sent, or is a copy of a sent one} Declared traffic has no latency. Its
     * {@link #workload} is {@code KEYSPACE.TABLE}, and the name of a real workload cannot contain a dot.
     */
    public boolean hasLatency() {
        return workload.indexOf('.') < 0;
    }

    /** {@return whether the request succeeded} */
    public boolean isSuccess() {
        return error.isEmpty();
    }

    /** {@return the virtual time from the arrival to the final outcome} */
    public Duration latency() {
        return ended.minus(arrival);
    }
}
