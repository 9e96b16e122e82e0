package io.ringsim.server;

import static java.util.Objects.requireNonNull;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.ringsim.client.RequestListener;
import io.ringsim.ring.NodeId;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The Prometheus metrics of a host's coordinators: client requests, slow replicas, pending hints and discarded writes. */
final class RequestMetrics implements RequestListener {
    private static final double NANOS_PER_SECOND = 1e9;

    private final Counter requests = Counter.builder()
            .name("ringsim_requests_total")
            .help("Client requests by kind and outcome")
            .labelNames("kind", "outcome")
            .withoutExemplars()
            .build();

    private final Histogram durations = Histogram.builder()
            .name("ringsim_request_duration_seconds")
            .help("Latency of client requests")
            .labelNames("kind")
            .classicOnly()
            .classicUpperBounds(.0001, .00025, .0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5)
            .withoutExemplars()
            .build();

    private final Counter discardedWrites = Counter.builder()
            .name("ringsim_discarded_writes_total")
            .help("Hints and batchlog entries that were discarded without being delivered, by reason")
            .labelNames("reason")
            .withoutExemplars()
            .build();

    private final Counter speculativeRetries = Counter.builder()
            .name("ringsim_speculative_retries_total")
            .help("Reads that asked another replica, because those that they chose were late")
            .withoutExemplars()
            .build();
    private final Counter replicaReadTimeouts = Counter.builder()
            .name("ringsim_replica_read_timeouts_total")
            .help("Read requests to which a replica did not respond in time, even if the read succeeded without it")
            .labelNames("replica")
            .withoutExemplars()
            .build();

    private final Gauge pendingHints = Gauge.builder()
            .name("ringsim_hints_pending")
            .help("Hints that a node has stored and not yet delivered")
            .labelNames("node")
            .withoutExemplars()
            .build();

    private final Gauge pendingHintBytes = Gauge.builder()
            .name("ringsim_hints_pending_bytes")
            .help("The serialized size of the pending hints")
            .labelNames("node")
            .withoutExemplars()
            .build();

    /** The counter of one kind and result of request, and the latency histogram of that kind. */
    private record Point(CounterDataPoint count, DistributionDataPoint time) {}

    /** The data points by kind and result, resolved in advance to avoid label lookups on the request path. */
    private final Map<Kind, Map<Result, Point>> points = new EnumMap<>(Kind.class);

    RequestMetrics() {
        for (var reason : Discard.values()) {
            discardedWrites.initLabelValues(reason.toString());
        }
        for (var kind : Kind.values()) {
            var time = durations.labelValues(kind.toString());
            var pointsByResult = new EnumMap<Result, Point>(Result.class);
            for (var result : Result.values()) {
                pointsByResult.put(result, new Point(requests.labelValues(kind.toString(), result.toString()), time));
            }
            points.put(kind, pointsByResult);
        }
    }

    @Override
    public void onCompleted(Kind kind, Result result, long nanos) {
        var point = requireNonNull(requireNonNull(points.get(kind)).get(result));
        point.count().inc();
        point.time().observe(nanos / NANOS_PER_SECOND);
    }

    @Override
    public void onDiscarded(Discard reason, int count) {
        discardedWrites.labelValues(reason.toString()).inc(count);
    }

    @Override
    public void onPendingHints(NodeId node, int count, long bytes) {
        pendingHints.labelValues(node.value()).set(count);
        pendingHintBytes.labelValues(node.value()).set((double) bytes);
    }

    @Override
    public void onSpeculated() {
        speculativeRetries.inc();
    }

    @Override
    public void onReadExpired(NodeId coordinator, NodeId replica, long nanos) {
        replicaReadTimeouts.labelValues(replica.value()).inc();
    }

    List<MetricSnapshot> collect() {
        return List.of(
                requests.collect(),
                durations.collect(),
                discardedWrites.collect(),
                speculativeRetries.collect(),
                replicaReadTimeouts.collect(),
                pendingHints.collect(),
                pendingHintBytes.collect());
    }
}
