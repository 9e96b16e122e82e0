package io.ringsim.workload;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * The counts and latencies of a set of {@linkplain MeasuredRequest requests}. Latencies are in virtual time, include the
 * failed requests, and are zero for an empty set. Percentiles are exact, by the nearest-rank method; a sampled request counts with its {@linkplain MeasuredRequest#weight weight}. Immutable.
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
        long count = 0;
        long failed = 0;
        long retries = 0;
        double totalNanos = 0;
        var nanos = new long[selected.size()];
        var extraWeights = new HashMap<Long, Long>();
        for (int i = 0; i < nanos.length; i++) {
            var request = selected.get(i);
            long weight = request.weight();
            nanos[i] = request.latency().toNanos();
            count += weight;
            failed += request.isSuccess() ? 0 : weight;
            retries += weight * request.retries();
            totalNanos += (double) weight * nanos[i];
            if (weight > 1) {
                extraWeights.merge(nanos[i], weight - 1, Long::sum);
            }
        }
        Arrays.sort(nanos);
        var ranks = ranks(nanos, extraWeights);
        return new RequestStats(
                count,
                failed,
                retries,
                Duration.ofNanos((long) (totalNanos / Math.max(1, count))),
                percentile(nanos, ranks, 500),
                percentile(nanos, ranks, 950),
                percentile(nanos, ranks, 990),
                percentile(nanos, ranks, 999),
                percentile(nanos, ranks, 1000));
    }

    /** Returns the total weight up to each of the sorted latencies. Removes the weights beyond 1 from the map. */
    private static long[] ranks(long[] sorted, Map<Long, Long> extraWeights) {
        var ranks = new long[sorted.length];
        long rank = 0;
        for (int i = 0; i < sorted.length; i++) {
            rank += 1 + requireNonNullElse(extraWeights.remove(sorted[i]), 0L);
            ranks[i] = rank;
        }
        return ranks;
    }

    private static Duration percentile(long[] sorted, long[] ranks, long perMille) {
        if (sorted.length == 0) {
            return Duration.ZERO;
        }
        int index = Arrays.binarySearch(ranks, (ranks[ranks.length - 1] * perMille + 999) / 1000);
        return Duration.ofNanos(sorted[index >= 0 ? index : -index - 1]);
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

    /** A second name of {@link #p50} in JSON results. */
    @JsonProperty
    Duration median() {
        return p50;
    }

    /** A second name of {@link #max} in JSON results. */
    @JsonProperty
    Duration longest() {
        return max;
    }
}
