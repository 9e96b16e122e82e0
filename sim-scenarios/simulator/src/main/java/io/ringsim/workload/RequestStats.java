package io.ringsim.workload;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * The counts and latencies of a set of {@linkplain MeasuredRequest requests}. Latencies are in virtual time, include the
 * failed requests, and are empty unless a request was sent: declared traffic has no latency.
 * Percentiles are exact, by the nearest-rank method. A sampled request
 * counts with its {@linkplain MeasuredRequest#weight weight}. Immutable.
 *
 * @param count the number of requests; a request with its retries counts once
 * @param failed the number of requests whose last attempt failed
 * @param unchecked the number of declared requests that may have failed or succeeded, because the network timed out
 *     requests at random; the JSON omits the field if it is 0
 * @param retries the number of attempts after the first, over all requests
 */
@API(status = API.Status.EXPERIMENTAL)
@JsonPropertyOrder({
    "count",
    "failed",
    "unchecked",
    "retries",
    "mean",
    "p50",
    "p95",
    "p99",
    "p999",
    "max",
    "succeeded",
    "attempts"
})
public record RequestStats(
        long count,
        long failed,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        long unchecked,

        long retries,
        Optional<Duration> mean,
        Optional<Duration> p50,
        Optional<Duration> p95,
        Optional<Duration> p99,
        Optional<Duration> p999,
        Optional<Duration> max) {
    /**
     * {@return the statistics of the requests that a filter accepts}
     *
     * @param requests the requests, in any order
     */
    @API(status = API.Status.INTERNAL)
    public static RequestStats of(List<MeasuredRequest> requests, Predicate<MeasuredRequest> filter) {
        return of(requests, filter, /* unchecked= */ 0);
    }

    /** {@return the statistics of the requests that a filter accepts, of which a given number have no known outcome} */
    @API(status = API.Status.INTERNAL)
    public static RequestStats of(List<MeasuredRequest> requests, Predicate<MeasuredRequest> filter, long unchecked) {
        var selected = requests.stream().filter(filter).toList();
        long count = 0;
        long failed = 0;
        long retries = 0;
        for (var request : selected) {
            count += request.weight();
            failed += request.isSuccess() ? 0 : request.weight();
            retries += request.weight() * request.retries();
        }

        var sent = selected.stream().filter(MeasuredRequest::hasLatency).toList();
        double totalNanos = 0;
        var latencyNanos = new long[sent.size()];
        var extraWeights = new HashMap<Long, Long>();
        for (int i = 0; i < latencyNanos.length; i++) {
            long weight = sent.get(i).weight();
            latencyNanos[i] = sent.get(i).latency().toNanos();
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
                Math.min(unchecked, count - failed),
                retries,
                sent.isEmpty()
                        ? Optional.empty()
                        : Optional.of(Duration.ofNanos((long) (totalNanos / cumulativeWeights[sent.size() - 1]))),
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

    private static Optional<Duration> percentile(long[] sorted, long[] cumulativeWeights, long perMille) {
        if (sorted.length == 0) {
            return Optional.empty();
        }
        long rank = (cumulativeWeights[cumulativeWeights.length - 1] * perMille + 999) / 1000; // rounded up
        int index = Arrays.binarySearch(cumulativeWeights, rank);
        return Optional.of(Duration.ofNanos(sorted[index >= 0 ? index : -index - 1]));
    }

    /** {@return the number of requests that are known to have succeeded} */
    @JsonProperty
    public long succeeded() {
        return count - failed - unchecked;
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
}
