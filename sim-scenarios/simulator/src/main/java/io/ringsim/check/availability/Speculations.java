package io.ringsim.check.availability;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.ReadRouting;
import io.ringsim.data.SpeculativeRetry;
import io.ringsim.node.Node;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.workload.RequestType;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Determines which reads must succeed despite one unresponsive replica, because speculative retry asks another replica
 * early enough. The rules restate Cassandra's {@code speculative_retry} policies. They use the latencies that the
 * clients have observed, and not the coordinator's own histogram.
 */
final class Speculations {
    /** A histogram rounds a latency up by at most this factor. */
    private static final double ROUNDING = 1.2;

    /** The part of the read timeout that must remain for the additional replica. */
    private static final double MIN_REMAINING_FRACTION = 0.25;

    private final RingInspector ring;

    /** The longest time that each coordinator has taken for a request with a partition read, in nanoseconds. */
    private final Map<NodeId, Long> maxLatencyNanos = new HashMap<>();

    Speculations(RingInspector ring) {
        this.ring = ring;
    }

    void recordLatency(ObservedRequest request, NodeId coordinator, Duration latency) {
        if (request.kind() == RequestType.READ || request.kind().usesPaxos()) {
            maxLatencyNanos.merge(coordinator, latency.toNanos(), Math::max);
        }
    }

    /** Returns the longest delay after which a request speculates, or empty if it may do so too late or never. */
    Optional<Duration> delay(ObservedRequest request, Node.State coordinatorState, Duration began) {
        if (request.kind() != RequestType.READ || request.levels().contains(ConsistencyLevel.EACH_QUORUM)) {
            return Optional.empty();
        }
        var coordinator = coordinatorState.node();
        var settings = ring.node(coordinator).tuningAt(began).requests();
        var routing = settings.routing();
        if (routing.speculation() == ReadRouting.Speculation.NONE) {
            return Optional.empty(); // the profile ignores the option of a table
        }
        long timeoutNanos = settings.readRequestTimeout().toNanos();
        boolean isBounded = routing.speculation() == ReadRouting.Speculation.BOUNDED;
        long measuredNanos = isBounded ? 0 : (long) (ROUNDING * maxLatencyNanos.getOrDefault(coordinator, 0L));
        return coordinatorState
                .schema()
                .table(request.table())
                .map(table -> table.properties().get("speculative_retry"))
                .map(SpeculativeRetry::parse)
                .orElse(routing.speculativeRetry())
                .delay(percentile -> Duration.ofNanos(Math.max(timeoutNanos / 2, measuredNanos)))
                .filter(delay -> delay.toNanos() <= (1 - MIN_REMAINING_FRACTION) * timeoutNanos);
    }
}
