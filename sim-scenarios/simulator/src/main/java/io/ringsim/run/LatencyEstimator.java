package io.ringsim.run;

import io.ringsim.coordinator.ReadRouting;
import io.ringsim.coordinator.RequestTargets;
import io.ringsim.data.SpeculativeRetry;
import io.ringsim.metric.LatencyHistogram;
import io.ringsim.resource.Capacity;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Computes the latencies of sampled requests under the current load, with speculative retry. Times are nanoseconds.
 *
 * <p>A speculative retry makes up for a replica that is down or stalled, but not for one that is overloaded. In that
 * case a large share of the reads would be retried, and the other replicas might have no capacity for that extra load.
 *
 * @param delays the current delays of each node
 * @param linkUtilization the utilization of each bandwidth limit by all declared traffic
 * @param timeoutNanos the coordinators' request timeout
 */
record LatencyEstimator(
        ReadRouting routing,
        boolean isWrite,
        Function<NodeId, ReplicaDelay> delays,
        Map<Capacity, Double> linkUtilization,
        long timeoutNanos) {

    /**
     * The longest latency that counts towards the percentile for speculative retry. Slower responses are caused by
     * faults, and Cassandra's percentile adapts to them only gradually.
     */
    private static final long USUAL_LATENCY_MAX_NANOS = 1_000_000_000;

    /** Returns whether the policy sends a speculative retry before a request times out. */
    boolean speculates() {
        return speculationDelay(new LatencyHistogram()) < timeoutNanos;
    }

    /** Adds each request, with the given weight, to the histogram of its outcome. */
    void addLatencies(
            List<RequestSample.Request> requests,
            RequestConditions conditions,
            double weight,
            LatencyHistogram successes,
            LatencyHistogram timeouts) {
        var responses = new long[requests.size()][];
        var latencies = new long[requests.size()]; // without speculative retry
        var usualLatencies = new LatencyHistogram();
        for (int i = 0; i < responses.length; i++) {
            responses[i] = RequestSample.responseNanos(requests.get(i), delays, linkUtilization);
            latencies[i] = completionTime(requests.get(i).targets(), responses[i], RequestConditions.NEVER);
            if (latencies[i] < USUAL_LATENCY_MAX_NANOS) {
                usualLatencies.add(latencies[i], 1);
            }
        }

        long delay = effectiveSpeculationDelay(requests, responses, latencies, usualLatencies);
        for (int i = 0; i < responses.length; i++) {
            var request = requests.get(i);
            long latency = latencyWithSpeculation(request.targets(), responses[i], latencies[i], delay);
            if (latency > timeoutNanos) {
                timeouts.add(/* nanos= */ 0, weight);
            } else {
                successes.add(conditions.pausedNanos(request.coordinator()) + latency, weight);
            }
        }
    }

    /** Returns the speculation delay, allowing for the effect of speculative reads on the latency percentile. */
    private long effectiveSpeculationDelay(
            List<RequestSample.Request> requests,
            long[][] responses,
            long[] latencies,
            LatencyHistogram usualLatencies) {
        long delay = speculationDelay(usualLatencies);
        var latenciesWithRetries = new LatencyHistogram();
        for (int i = 0; i < responses.length; i++) {
            long latency = latencyWithSpeculation(requests.get(i).targets(), responses[i], latencies[i], delay);
            latenciesWithRetries.add(Math.min(timeoutNanos, latency), 1);
        }
        if (delay < timeoutNanos && speculationDelay(latenciesWithRetries) >= timeoutNanos) {
            // So many reads time out that the percentile is the timeout, and Cassandra stops speculating.
            return routing.speculation() == ReadRouting.Speculation.BOUNDED ? timeoutNanos / 2 : timeoutNanos;
        }
        return delay;
    }

    private long latencyWithSpeculation(
            RequestTargets targets, long[] responses, long latencyWithoutRetry, long delay) {
        if (latencyWithoutRetry <= delay) {
            return latencyWithoutRetry;
        }
        long latency = completionTime(targets, responses, delay);
        if (!isWrite) {
            // A read still waits for each overloaded replica that it has contacted.
            for (int i = 0; i < targets.contacts().size(); i++) {
                boolean isOverloaded = delays.apply(targets.contacts().get(i)).isOverloaded();
                latency = Math.max(latency, isOverloaded ? responses[i] : 0);
            }
        }
        return latency;
    }

    /** Returns when a request has enough responses, if the spare replicas are contacted after the speculation delay. */
    private static long completionTime(RequestTargets targets, long[] responses, long speculationDelay) {
        var delayedResponses = Arrays.copyOf(responses, responses.length);
        for (int i = targets.contacts().size(); i < delayedResponses.length; i++) {
            delayedResponses[i] += speculationDelay;
        }
        return targets.completionTime(delayedResponses);
    }

    private long speculationDelay(LatencyHistogram latencies) {
        var policy = routing.speculation() == ReadRouting.Speculation.NONE
                ? SpeculativeRetry.NEVER
                : routing.speculativeRetry();
        return policy.delay(latencies::percentile).map(Duration::toNanos).orElse(RequestConditions.NEVER);
    }
}
