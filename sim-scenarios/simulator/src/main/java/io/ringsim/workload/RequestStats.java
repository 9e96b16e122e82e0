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
 * failed requests, and are zero for an empty set. Percentiles are exact, by the nearest-rank method. A sampled request
 * counts with its {@linkplain MeasuredRequest#weight weight}. Immutable.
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
        var latencyNanos = new long[selected.size()];
        var extraWeights = new HashMap<Long, Long>();
        for (int i = 0; i < latencyNanos.length; i++) {
            var request = selected.get(i);
            long weight = request.weight();
            latencyNanos[i] = request.latency().toNanos();
            count += weight;
            failed += request.isSuccess() ? 0 : weight;
            retries += weight * request.retries();
            totalNanos += (double) weight * latencyNanos[i];
            if (weight > 1) {
                extraWeights.merge(latencyNanos[i], weight - 1, Long::sum);
            }
        }
        Arrays.sort(latencyNanos);
        var cumulativeWeights = cumulativeWeights(latencyNanos, extraWeights);
        return new RequestStats(
                count,
                failed,
                retries,
                Duration.ofNanos((long) (totalNanos / Math.max(1, count))),
                percentile(latencyNanos, cumulativeWeights, 500),
                percentile(latencyNanos, cumulativeWeights, 950),
                percentile(latencyNanos, cumulativeWeights, 990),
                percentile(latencyNanos, cumulativeWeights, 999),
                percentile(latencyNanos, cumulativeWeights, 1000));
    }

    /**
     * Returns, for each of the sorted latencies, the total weight of the requests up to and including that position.
     *
     * @param extraWeights for each latency, the weight that its requests have in excess of 1 each. This method empties
     *     the map, so that a latency that occurs several times adds its extra weight only once.
     */
    private static long[] cumulativeWeights(long[] sorted, Map<Long, Long> extraWeights) {
        var cumulativeWeights = new long[sorted.length];
        long totalWeight = 0;
        for (int i = 0; i < sorted.length; i++) {
            totalWeight += 1 + requireNonNullElse(extraWeights.remove(sorted[i]), 0L);
            cumulativeWeights[i] = totalWeight;
        }
        return cumulativeWeights;
    }

    private static Duration percentile(long[] sorted, long[] cumulativeWeights, long perMille) {
        if (sorted.length == 0) {
            return Duration.ZERO;
        }
        long rank = (cumulativeWeights[cumulativeWeights.length - 1] * perMille + 999) / 1000; // rounded up
        int index = Arrays.binarySearch(cumulativeWeights, rank);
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
