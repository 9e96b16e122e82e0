package io.ringsim.run;

import io.ringsim.coordinator.ReadRouting;
import io.ringsim.coordinator.RequestTargets;
import io.ringsim.data.SpeculativeRetry;
import io.ringsim.metric.DeclaredRequests;
import io.ringsim.metric.LatencyHistogram;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.resource.Capacity;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.RequestRate;
import io.ringsim.setup.RingDesign;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestType;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records the outcomes of one table's declared reads or writes. {@link FailureShares} gives those that are certain to fail, and
 * a {@link RequestSample} the latencies of the others. Both are computed again only if their inputs have changed. Times are
 * nanoseconds. Not thread-safe.
 *
 * <p>A speculative retry stands in for a replica that is down or stalled, but not for an overloaded one: the retries of a
 * large share of the reads would be load that the other replicas may not have room for.
 */
final class TrafficOutcomes {

    /** Slower responses come from faults, and the percentile for speculative retry follows them only gradually. */
    private static final long USUAL_LATENCY_MAX = 1_000_000_000;

    private final RunningRing ring;
    private final RingDesign.Table table;
    private final RequestType type;
    private final int sampleSize;
    private final Duration clientTimeout;
    private final DeclaredRequests.Series series;
    private final Map<NodeId, ReplicaDelay> delays = new HashMap<>();
    private @Nullable RequestSample sample;
    private @Nullable FailureShares failures;
    private Map<FailureShares.Outcome, Double> shares = Collections.emptyMap();
    private Map<Capacity, Double> links = Collections.emptyMap();
    private long timeout;

    TrafficOutcomes(
            RunningRing ring,
            RingDesign.Table table,
            RequestType type,
            RequestRate rate,
            int sampleSize,
            Duration clientTimeout) {
        this.ring = ring;
        this.table = table;
        this.type = type;
        this.sampleSize = sampleSize;
        this.clientTimeout = clientTimeout;
        this.series = new DeclaredRequests.Series(rate, new TreeMap<>());
        series.outcomes().put(Duration.ZERO, Collections.emptyMap());
    }

    DeclaredRequests.Series series() {
        return series;
    }

    /** Brings the sample up to date, and adds this traffic to the utilization of the bandwidth limits. */
    void prepare(RequestConditions conditions, Map<Capacity, Double> linkUtilization) {
        var router = ring.traffic().routerOf(table.id()).orElse(null);
        if (router == null || conditions.coordinators().keySet().stream().noneMatch(router::canCoordinate)) {
            sample = null;
            return;
        }
        if (sample == null || !sample.isOf(router, conditions)) {
            sample = new RequestSample(
                    ring, router, conditions, type.isWrite(), table.traffic().rowBytes(), sampleSize, sample);
            delays.clear();
        }
        double perNanosecond = series.rate().at(ring.now()) / 1e9;
        sample.linkNanos().forEach((limit, nanos) -> linkUtilization.merge(limit, nanos * perNanosecond, Double::sum));
    }

    /** Records the outcomes from now on, unless they are about the same as before. Returns whether it did. */
    boolean update(Map<Capacity, Double> linkUtilization) {
        var outcomes = new LinkedHashMap<MeasuredRequest, LatencyHistogram>();
        var current = sample;
        if (current == null) {
            for (var node : ring.nodes()) {
                histogram(outcomes, node.location().datacenter(), MeasuredRequest.NO_COORDINATOR)
                        .add(0, 1.0 / ring.nodes().size());
            }
        } else if (refreshDelays() || !links.equals(linkUtilization)) {
            links = linkUtilization;
            measure(current, outcomes);
        } else {
            return false;
        }
        // The first update comes a nanosecond after the start.
        series.outcomes().put(ring.now().truncatedTo(ChronoUnit.MICROS), outcomes);
        return true;
    }

    /** Reads the nodes' queues and the shortest of their timeouts. Returns whether they have changed. */
    private boolean refreshDelays() {
        var latest = new LinkedHashMap<NodeId, ReplicaDelay>();
        long shortestTimeout = Long.MAX_VALUE;
        boolean hasChanged = false;
        for (var node : ring.nodes()) {
            var delay = type.isWrite()
                    ? ReplicaDelay.ofWrite(node)
                    : ReplicaDelay.ofRead(
                            node, table.traffic().rowBytes(), ring.traffic().sstablesPerRead(table.id(), node.id()));
            latest.put(node.id(), delay);
            hasChanged |= !delays.containsKey(node.id()) || !delay.isCloseTo(delayOf(node.id()), timeout);
            var settings = node.tuningAt(ring.now()).requests();
            if (node.isServing()) {
                var nodeTimeout = type.isWrite() ? settings.writeRequestTimeout() : settings.readRequestTimeout();
                shortestTimeout = Math.min(shortestTimeout, nodeTimeout.toNanos());
            }
        }
        hasChanged |= shortestTimeout != timeout;
        timeout = shortestTimeout;
        if (hasChanged) {
            delays.putAll(latest);
        }
        return hasChanged;
    }

    private ReplicaDelay delayOf(NodeId node) {
        return Objects.requireNonNull(delays.get(node));
    }

    private void measure(RequestSample current, Map<MeasuredRequest, LatencyHistogram> outcomes) {
        var groups = groups(current);
        var members = new LinkedHashMap<FailureShares.Group, NavigableSet<NodeId>>();
        groups.forEach((node, group) ->
                members.computeIfAbsent(group, any -> new TreeSet<>()).add(node));
        var next = new FailureShares(current.router(), type.isWrite(), members);
        if (!next.equals(failures)) {
            failures = next;
            shares = next.compute();
        }

        shares.forEach((outcome, share) -> {
            var requests = sampledRequestsOf(outcome, current, groups);
            if (requests.isEmpty()) {
                histogram(outcomes, outcome.datacenter(), outcome.error()).add(0, share);
            } else {
                addLatencies(
                        requests,
                        current.conditions(),
                        share / requests.size(),
                        histogram(outcomes, outcome.datacenter(), ""),
                        histogram(outcomes, outcome.datacenter(), FailureShares.TIMEOUT));
            }
        });
        outcomes.values().removeIf(histogram -> histogram.total() == 0);
    }

    /** Returns the sampled requests that have an outcome. An error has none, because its latency is fixed. */
    private static List<RequestSample.Request> sampledRequestsOf(
            FailureShares.Outcome outcome, RequestSample current, Map<NodeId, FailureShares.Group> groups) {
        if (!outcome.error().isEmpty()) {
            return List.of();
        }
        var requests = new ArrayList<RequestSample.Request>();
        for (var request : current.requests()) {
            var group = Objects.requireNonNull(groups.get(request.coordinator()));
            if (group.location().datacenter().equals(outcome.datacenter())
                    && group.errorOf(request.targets()).isEmpty()) {
                requests.add(request);
            }
        }
        return requests;
    }

    /** Returns the group of each coordinator. */
    private Map<NodeId, FailureShares.Group> groups(RequestSample current) {
        var conditions = current.conditions();
        var suspects =
                new ArrayList<>(ring.nodes().stream().map(RunningNode::id).toList());
        boolean isSameForAllCoordinators = conditions.faults().stream().allMatch(fault -> fault.blocked() == 0)
                && suspects.stream().allMatch(node -> delayOf(node).network(0) == 0);
        if (isSameForAllCoordinators) {
            suspects.removeIf(node -> earliestResponse(node, node, conditions) <= timeout);
        }

        boolean speculates = speculationDelay(new LatencyHistogram()) < timeout;
        var groups = new LinkedHashMap<NodeId, FailureShares.Group>();
        conditions.coordinators().forEach((node, down) -> {
            var late = suspects.stream()
                    .filter(replica -> !down.contains(replica) && earliestResponse(node, replica, conditions) > timeout)
                    .collect(Collectors.toCollection(TreeSet::new));
            var indispensable = new TreeSet<>(late);
            indispensable.removeIf(replica -> speculates && !delayOf(replica).isOverloaded());
            boolean isPaused = conditions.paused(node) > clientTimeout.toNanos();
            groups.put(node, new FailureShares.Group(ring.node(node).location(), down, late, indispensable, isPaused));
        });
        groups.keySet().removeIf(Predicate.not(current.router()::canCoordinate));
        return groups;
    }

    private long earliestResponse(NodeId coordinator, NodeId replica, RequestConditions conditions) {
        long network = coordinator.equals(replica)
                ? 0
                : delayOf(coordinator).network(0) + delayOf(replica).network(0);
        return conditions.blocked(coordinator, replica)
                + network
                + delayOf(replica).service(0, 0, 0);
    }

    private void addLatencies(
            List<RequestSample.Request> requests,
            RequestConditions conditions,
            double weight,
            LatencyHistogram succeeded,
            LatencyHistogram timedOut) {
        var responses = new long[requests.size()][];
        var latencies = new long[requests.size()];
        var usualLatencies = new LatencyHistogram();
        for (int i = 0; i < responses.length; i++) {
            responses[i] = RequestSample.responses(requests.get(i), this::delayOf, links);
            latencies[i] = latency(requests.get(i).targets(), responses[i], RequestConditions.NEVER);
            if (latencies[i] < USUAL_LATENCY_MAX) {
                usualLatencies.add(latencies[i], 1);
            }
        }

        long delay = effectiveSpeculationDelay(requests, responses, latencies, usualLatencies);
        for (int i = 0; i < responses.length; i++) {
            var targets = requests.get(i).targets();
            long latency = latencies[i] > delay ? withSpeculation(targets, responses[i], delay) : latencies[i];
            if (latency > timeout) {
                timedOut.add(0, weight);
            } else {
                succeeded.add(conditions.paused(requests.get(i).coordinator()) + latency, weight);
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
        var withRetries = new LatencyHistogram();
        for (int i = 0; i < responses.length; i++) {
            long latency = latencies[i] > delay
                    ? withSpeculation(requests.get(i).targets(), responses[i], delay)
                    : latencies[i];
            withRetries.add(Math.min(timeout, latency), 1);
        }
        if (delay < timeout && speculationDelay(withRetries) >= timeout) {
            // So many reads time out that the percentile is the timeout, and Cassandra stops speculating.
            return ring.settings().requests().routing().speculation() == ReadRouting.Speculation.BOUNDED
                    ? timeout / 2
                    : timeout;
        }
        return delay;
    }

    private long withSpeculation(RequestTargets targets, long[] responses, long delay) {
        long latency = latency(targets, responses, delay);
        for (int i = 0; i < targets.contacts().size() && !type.isWrite(); i++) {
            latency = Math.max(latency, delayOf(targets.contacts().get(i)).isOverloaded() ? responses[i] : 0);
        }
        return latency;
    }

    private static long latency(RequestTargets targets, long[] responses, long speculationDelay) {
        var delayed = Arrays.copyOf(responses, responses.length);
        for (int i = targets.contacts().size(); i < delayed.length; i++) {
            delayed[i] += speculationDelay;
        }
        return targets.completion(delayed);
    }

    private long speculationDelay(LatencyHistogram usualLatencies) {
        var routing = ring.settings().requests().routing();
        var policy = routing.speculation() == ReadRouting.Speculation.NONE
                ? SpeculativeRetry.NEVER
                : routing.speculativeRetry();
        return policy.delay(usualLatencies::percentile).map(Duration::toNanos).orElse(RequestConditions.NEVER);
    }

    private Duration latencyOfError(String error) {
        if (error.equals(FailureShares.TIMEOUT)) {
            return Duration.ofNanos(timeout);
        }
        return error.equals(MeasuredRequest.CLIENT_TIMEOUT) ? clientTimeout : Duration.ZERO;
    }

    private LatencyHistogram histogram(
            Map<MeasuredRequest, LatencyHistogram> outcomes, String datacenter, String error) {
        var latency = latencyOfError(error);
        var kind = new MeasuredRequest(
                table.id().toString(),
                type,
                table.traffic().level(),
                datacenter,
                Duration.ZERO,
                latency,
                0,
                error,
                Optional.empty(),
                Optional.empty(),
                1);
        return outcomes.computeIfAbsent(kind, any -> new LatencyHistogram());
    }
}
