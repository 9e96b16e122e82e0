package io.ringsim.workload;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * The counts and latencies of a set of {@linkplain MeasuredRequest requests}. Latencies are in virtual time, include the
 * failed requests, and are zero for an empty set. Percentiles are exact, by the nearest-rank method. Immutable.
 *
 * @param count the number of requests; a request with its retries counts once
 * @param failed the number of requests whose last attempt failed
 * @param retries the number of attempts after the first, over all requests
 */
@API(status = API.Status.EXPERIMENTAL)
@JsonPropertyOrder({
    "count",
    "failed",
    "retries",
    "mean",
    "p50",
    "p95",
    "p99",
    "p999",
    "max",
    "succeeded",
    "attempts",
    "median",
    "longest"
})
public record RequestStats(
        long count,
        long failed,
        long retries,
        Duration mean,
        Duration p50,
        Duration p95,
        Duration p99,
        Duration p999,
        Duration max) {
    /**
     * {@return the statistics of the requests that a filter accepts}
     *
     * @param requests the requests, in any order
     */
    @API(status = API.Status.INTERNAL)
    public static RequestStats of(List<MeasuredRequest> requests, Predicate<MeasuredRequest> filter) {
        var selected = requests.stream().filter(filter).toList();
        long[] nanos = selected.stream()
                .mapToLong(request -> request.latency().toNanos())
                .sorted()
                .toArray();
        return new RequestStats(
                nanos.length,
                selected.stream().filter(request -> !request.isSuccess()).count(),
                selected.stream().mapToLong(MeasuredRequest::retries).sum(),
                Duration.ofNanos(Arrays.stream(nanos).sum() / Math.max(1, nanos.length)),
                rank(nanos, 500),
                rank(nanos, 950),
                rank(nanos, 990),
                rank(nanos, 999),
                rank(nanos, 1000));
    }

    private static Duration rank(long[] sorted, long perMille) {
        return Duration.ofNanos(sorted.length == 0 ? 0 : sorted[(int) ((sorted.length * perMille - 1) / 1000)]);
    }

    /** {@return the number of requests that succeeded} */
    @JsonProperty
    public long succeeded() {
        return count - failed;
    }

    /** {@return the number of attempts, including retries} */
    @JsonProperty
    public long attempts() {
        return count + retries;
    }

    /** {@return the fraction of the requests that failed, from 0 to 1; 0 for an empty set} */
    public double errorRate() {
        return count == 0 ? 0 : (double) failed / count;
    }

    /** {@return the same as {@link #p50}} */
    @JsonProperty
    public Duration median() {
        return p50;
    }

    /** {@return the same as {@link #max}} */
    @JsonProperty
    public Duration longest() {
        return max;
    }
}
