package io.ringsim.run;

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
 * Records the outcomes of one table's declared reads or writes. {@link FailureShares} computes the shares of the
 * requests that are certain to fail, and a {@link RequestSample} yields the latencies of the others. Both are
 * recomputed only if their inputs have changed.
 *
 * <p>A measurement has two passes, because the traffic of all tables shares the links. {@link #prepare} first adds the
 * load of each table to the links, and {@link #maybeUpdate} then computes the outcomes under the total load. Times are
 * nanoseconds. Not thread-safe.
 */
final class TrafficOutcomes {
    private static final double NANOS_PER_SECOND = 1e9;

    private final RunningRing ring;
    private final RingDesign.Table table;
    private final RequestType type;
    private final int sampleSize;
    private final Duration clientTimeout;
    private final DeclaredRequests.Series series;
    /** The delays of the nodes from which the latest outcomes were computed. */
    private final Map<NodeId, ReplicaDelay> delays = new HashMap<>();

    /** The sampled requests, or null if no node can coordinate them. */
    private @Nullable RequestSample sample;

    /** The inputs from which {@link #shares} was computed. */
    private @Nullable FailureShares sharesInputs;

    private Map<FailureShares.Outcome, Double> shares = Collections.emptyMap();

    /** The utilization of the bandwidth limits from which the latest outcomes were computed. */
    private Map<Capacity, Double> lastLinkUtilization = Collections.emptyMap();

    /** The shortest request timeout of a serving node. */
    private long timeoutNanos;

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
        if (sample == null || !sample.wasDrawnFor(router, conditions)) {
            sample = new RequestSample(
                    ring, router, conditions, type.isWrite(), table.traffic().rowBytes(), sampleSize, sample);
            delays.clear();
        }
        double requestsPerNanosecond = series.rate().at(ring.now()) / NANOS_PER_SECOND;
        sample.linkNanos()
                .forEach((limit, nanos) -> linkUtilization.merge(limit, nanos * requestsPerNanosecond, Double::sum));
    }

    /** Records the outcomes from now on, unless they are about the same as before. Returns whether it did. */
    boolean maybeUpdate(Map<Capacity, Double> linkUtilization) {
        var outcomes = new LinkedHashMap<MeasuredRequest, LatencyHistogram>();
        var currentSample = sample;
        if (currentSample == null) {
            for (var node : ring.nodes()) {
                getOrAddHistogram(outcomes, node.location().datacenter(), MeasuredRequest.NO_COORDINATOR)
                        .add(/* nanos= */ 0, 1.0 / ring.nodes().size());
            }
        } else if (refreshDelays() || !lastLinkUtilization.equals(linkUtilization)) {
            lastLinkUtilization = linkUtilization;
            measure(currentSample, outcomes);
        } else {
            return false;
        }
        // The first update comes a nanosecond after the start. Truncating the time makes it replace the empty entry at
        // time zero.
        series.outcomes().put(ring.now().truncatedTo(ChronoUnit.MICROS), outcomes);
        return true;
    }

    /** Reads the nodes' queues and the shortest of their timeouts. Returns whether they have changed. */
    private boolean refreshDelays() {
        var latestDelays = new LinkedHashMap<NodeId, ReplicaDelay>();
        long shortestTimeout = Long.MAX_VALUE;
        boolean hasChanged = false;
        for (var node : ring.nodes()) {
            var delay = type.isWrite()
                    ? ReplicaDelay.ofWrite(node)
                    : ReplicaDelay.ofRead(
                            node, table.traffic().rowBytes(), ring.traffic().sstablesPerRead(table.id(), node.id()));
            latestDelays.put(node.id(), delay);
            hasChanged |= !delays.containsKey(node.id()) || !delay.isCloseTo(delayOf(node.id()), timeoutNanos);
            var settings = node.tuningAt(ring.now()).requests();
            if (node.isServing()) {
                var nodeTimeout = type.isWrite() ? settings.writeRequestTimeout() : settings.readRequestTimeout();
                shortestTimeout = Math.min(shortestTimeout, nodeTimeout.toNanos());
            }
        }
        hasChanged |= shortestTimeout != timeoutNanos;
        timeoutNanos = shortestTimeout;
        if (hasChanged) {
            delays.putAll(latestDelays);
        }
        return hasChanged;
    }

    private ReplicaDelay delayOf(NodeId node) {
        return Objects.requireNonNull(delays.get(node));
    }

    private void measure(RequestSample currentSample, Map<MeasuredRequest, LatencyHistogram> outcomes) {
        var estimator = new LatencyEstimator(
                ring.settings().requests().routing(), type.isWrite(), this::delayOf, lastLinkUtilization, timeoutNanos);
        var groups = groupCoordinators(currentSample, estimator.speculates());
        updateShares(currentSample, groups);

        for (var entry : shares.entrySet()) {
            FailureShares.Outcome outcome = entry.getKey();
            double share = entry.getValue();
            var requests = sampledRequestsOf(outcome, currentSample, groups);
            if (requests.isEmpty()) {
                getOrAddHistogram(outcomes, outcome.datacenter(), outcome.error())
                        .add(/* nanos= */ 0, share);
            } else {
                var successes = getOrAddHistogram(outcomes, outcome.datacenter(), FailureShares.NO_ERROR);
                var timeouts = getOrAddHistogram(outcomes, outcome.datacenter(), FailureShares.TIMEOUT);
                estimator.addLatencies(
                        requests, currentSample.conditions(), share / requests.size(), successes, timeouts);
            }
        }
        outcomes.values().removeIf(latencies -> latencies.total() == 0);
    }

    private void updateShares(RequestSample currentSample, Map<NodeId, FailureShares.Group> groups) {
        var coordinatorsByGroup = new LinkedHashMap<FailureShares.Group, NavigableSet<NodeId>>();
        groups.forEach((node, group) -> coordinatorsByGroup
                .computeIfAbsent(group, any -> new TreeSet<>())
                .add(node));
        var latestInputs = new FailureShares(currentSample.router(), type.isWrite(), coordinatorsByGroup);
        if (!latestInputs.equals(sharesInputs)) {
            sharesInputs = latestInputs;
            shares = latestInputs.compute();
        }
    }

    /** Returns the sampled requests that have the given outcome. Returns none for an error, whose latency is fixed. */
    private static List<RequestSample.Request> sampledRequestsOf(
            FailureShares.Outcome outcome, RequestSample currentSample, Map<NodeId, FailureShares.Group> groups) {
        if (!outcome.error().isEmpty()) {
            return List.of();
        }
        var requests = new ArrayList<RequestSample.Request>();
        for (var request : currentSample.requests()) {
            var group = Objects.requireNonNull(groups.get(request.coordinator()));
            if (group.location().datacenter().equals(outcome.datacenter())
                    && group.errorOf(request.targets()).isEmpty()) {
                requests.add(request);
            }
        }
        return requests;
    }

    /** Returns the group of each coordinator. */
    private Map<NodeId, FailureShares.Group> groupCoordinators(RequestSample currentSample, boolean speculates) {
        var conditions = currentSample.conditions();
        var suspects = possiblyLateReplicas(conditions);
        var groups = new LinkedHashMap<NodeId, FailureShares.Group>();
        conditions.coordinators().forEach((node, downReplicas) -> {
            var lateReplicas = suspects.stream()
                    .filter(replica -> !downReplicas.contains(replica)
                            && minResponseNanos(node, replica, conditions) > timeoutNanos)
                    .collect(Collectors.toCollection(TreeSet::new));
            var indispensable = new TreeSet<>(lateReplicas);
            indispensable.removeIf(replica -> speculates && !delayOf(replica).isOverloaded());
            boolean isPaused = conditions.pausedNanos(node) > clientTimeout.toNanos();
            groups.put(
                    node,
                    new FailureShares.Group(
                            ring.node(node).location(), downReplicas, lateReplicas, indispensable, isPaused));
        });
        groups.keySet().removeIf(Predicate.not(currentSample.router()::canCoordinate));
        return groups;
    }

    /** Returns the nodes that may miss the timeout. Ruling out the others avoids testing every pair of nodes. */
    private List<NodeId> possiblyLateReplicas(RequestConditions conditions) {
        var suspects =
                new ArrayList<>(ring.nodes().stream().map(RunningNode::id).toList());
        boolean isSameForAllCoordinators = conditions.faults().stream().allMatch(fault -> fault.blockedNanos() == 0)
                && suspects.stream().allMatch(node -> delayOf(node).minNetworkNanos() == 0);
        if (isSameForAllCoordinators) {
            suspects.removeIf(node -> minResponseNanos(node, node, conditions) <= timeoutNanos);
        }
        return suspects;
    }

    /** Returns the time that a replica needs for its response in the best case, in which all random draws are 0. */
    private long minResponseNanos(NodeId coordinator, NodeId replica, RequestConditions conditions) {
        long networkNanos = coordinator.equals(replica)
                ? 0
                : delayOf(coordinator).minNetworkNanos() + delayOf(replica).minNetworkNanos();
        return conditions.blockedNanos(coordinator, replica)
                + networkNanos
                + delayOf(replica).minServiceNanos();
    }

    private Duration latencyOfError(String error) {
        if (error.equals(FailureShares.TIMEOUT)) {
            return Duration.ofNanos(timeoutNanos);
        }
        return error.equals(MeasuredRequest.CLIENT_TIMEOUT) ? clientTimeout : Duration.ZERO;
    }

    /**
     * Returns the histogram of an outcome, and adds it to the map if it is new. The key of the histogram is a request
     * that represents all requests with that outcome.
     */
    private LatencyHistogram getOrAddHistogram(
            Map<MeasuredRequest, LatencyHistogram> outcomes, String datacenter, String error) {
        var latency = latencyOfError(error);
        var kind = new MeasuredRequest(
                table.id().toString(),
                type,
                table.traffic().level(),
                datacenter,
                /* arrival= */ Duration.ZERO,
                /* ended= */ latency,
                /* retries= */ 0,
                error,
                /* content= */ Optional.empty(),
                /* staleness= */ Optional.empty(),
                /* standsFor= */ 1);
        return outcomes.computeIfAbsent(kind, any -> new LatencyHistogram());
    }
}
