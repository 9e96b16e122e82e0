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
 * @param workload the name of the workload
 * @param datacenter the datacenter of the last coordinator, or else the workload's home datacenter, or else {@code none}
 * @param arrival the virtual time at which the request was due, which may be before it was sent
 * @param ended the virtual time of the final outcome
 * @param retries the number of attempts after the first
 * @param error the kind of the last attempt's error, such as {@code timeout}; empty if the request succeeded
 * @param content the key and version; empty for counter, conditional, queue and CQL requests
 * @param staleness present for a successful read with a {@code content} that returned an older value than a write or
 *     deletion that was acknowledged before the read was sent: the time from the first such acknowledgement until the
 *     read was sent. Writes are ordered by when their clients issued them, whatever their timestamps and levels.
 * @param standsFor 0 for a request that was sent. Otherwise this is the copy of a sampled request, and stands for so many
 *     requests that were left out.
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
        long standsFor) {
    /** The error of a request on which the client gave up before it had a response. */
    public static final String CLIENT_TIMEOUT = "client-timeout";

    /** The error of a request for which no coordinator was available. */
    public static final String NO_COORDINATOR = "no-coordinator";

    /** The error of a request whose connection closed before the response. */
    public static final String CONNECTION_LOST = "connection-lost";

    static String errorOf(RequestListener.Outcome outcome) {
        if (outcome instanceof TransportFailure failure) {
            return failure.error();
        }
        return outcome.result() == RequestListener.Result.OK
                ? ""
                : outcome.result().toString();
    }

    /** Returns a copy that stands for requests that were left out around the given time. */
    public MeasuredRequest standingFor(long requests, Duration time, Duration latency) {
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
                requests);
    }

    /** {@return the number of requests as which this one counts in every metric} */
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

    /** {@return whether the request succeeded} */
    public boolean isSuccess() {
        return error.isEmpty();
    }

    /** {@return the virtual time from the arrival to the final outcome} */
    public Duration latency() {
        return ended.minus(arrival);
    }
}
