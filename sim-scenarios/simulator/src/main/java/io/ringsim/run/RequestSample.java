package io.ringsim.run;

import io.ringsim.coordinator.RequestTargets;
import io.ringsim.process.BackgroundTraffic;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrafficRouter;
import io.ringsim.resource.Arrivals;
import io.ringsim.resource.Capacity;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.fault.Verb;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A sample of random reads or writes of one table, spread over the whole ring, for one set of {@link
 * RequestConditions}. The requests are only computed, and never sent.
 *
 * <p>Every sample of a run uses the same random numbers, so the latencies of two samples differ only if the state of
 * the ring differs. Times are nanoseconds. Not thread-safe.
 */
final class RequestSample {

    /**
     * The part of a request that one replica serves. It has only the values that do not depend on the load: fixed
     * times, and the random draws from which {@link ReplicaDelay} computes the waiting times.
     */
    private record Visit(
            NodeId replica,
            long transitNanos,
            long cpuNanos,
            double cpuDraw,
            double diskDraw,
            double networkDraw,
            List<Crossing> crossings) {}

    /**
     * The passage of a message over a link with a bandwidth limit, and the time for which the message occupies the
     * link.
     */
    private record Crossing(Capacity limit, double nanos) {}

    record Request(NodeId coordinator, RequestTargets targets, List<Visit> visits) {}

    private final RunningRing ring;
    private final TrafficRouter router;
    private final RequestConditions conditions;
    private final boolean isWrite;
    private final int rowBytes;
    private final List<Request> requests = new ArrayList<>();
    private final Map<Capacity, Double> linkNanos = new LinkedHashMap<>();

    /**
     * Draws the requests, and reuses those of the previous sample that would be the same. At least one of the
     * coordinators must be able to coordinate them.
     */
    RequestSample(
            RunningRing ring,
            TrafficRouter router,
            RequestConditions conditions,
            boolean isWrite,
            int rowBytes,
            int size,
            @Nullable RequestSample previous) {
        this.ring = ring;
        this.router = router;
        this.conditions = conditions;
        this.isWrite = isWrite;
        this.rowBytes = rowBytes;
        drawRequests(size, previous != null && previous.hasSameFaults(conditions) ? previous.requests : List.of());
    }

    private boolean hasSameFaults(RequestConditions other) {
        return conditions.stopped().equals(other.stopped())
                && conditions.faults().equals(other.faults());
    }

    /** Spreads the requests evenly over the ring. {@code reusable} is empty, or has an earlier request for each position. */
    private void drawRequests(int size, List<Request> reusable) {
        var coordinators = conditions.coordinators().keySet().stream()
                .filter(router::canCoordinate)
                .toList();
        var seeds = Randomness.of(ring.seed()).fork(isWrite ? "declared writes" : "declared reads");
        for (int i = 0; i < size; i++) {
            var random = Randomness.of(seeds.nextLong());
            var segment = router.segmentAt((i + 0.5) / size);
            var coordinator = coordinators.get((int) (random.nextDouble() * coordinators.size()));
            var targets = router.plan(
                    isWrite, segment, coordinator, Predicate.not(conditions.markedDownBy(coordinator)::contains));
            boolean canReuse = !reusable.isEmpty()
                    && reusable.get(i).targets.equals(targets)
                    && reusable.get(i).coordinator.equals(coordinator);
            var request = canReuse ? reusable.get(i) : draw(coordinator, targets, random);
            requests.add(request);

            for (var visit : request.visits.subList(0, targets.contacts().size())) {
                for (var crossing : visit.crossings) {
                    linkNanos.merge(crossing.limit, crossing.nanos / size, Double::sum);
                }
            }
        }
    }

    private Request draw(NodeId coordinator, RequestTargets targets, Randomness random) {
        // All replicas of a write share one draw for the CPU queue. They receive the write at the same time, and so
        // meet the same bursts of other writes.
        double commonDraw = Arrivals.gap(random.nextLong());
        var visits = new ArrayList<Visit>();
        for (var replica : targets.replicas()) {
            visits.add(visit(coordinator, replica, commonDraw, Randomness.of(random.nextLong())));
        }
        return new Request(coordinator, targets, visits);
    }

    private Visit visit(NodeId coordinator, NodeId replica, double commonDraw, Randomness random) {
        long cpuNanos = ring.node(replica).cpu().requestNanos(random.nextLong());
        double cpuDraw = isWrite ? commonDraw : Arrivals.gap(random.nextLong());
        double diskDraw = Arrivals.gap(random.nextLong());
        double networkDraw = Arrivals.gap(random.nextLong());
        var crossings = new ArrayList<Crossing>();
        long transitNanos = conditions.blockedNanos(coordinator, replica);
        if (!replica.equals(coordinator)) {
            transitNanos += transitNanos(coordinator, replica, isWrite ? Verb.MUTATION : Verb.READ, crossings, random);
            transitNanos +=
                    transitNanos(replica, coordinator, isWrite ? Verb.MUTATION_RSP : Verb.READ_RSP, crossings, random);
        }
        return new Visit(replica, transitNanos, cpuNanos, cpuDraw, diskDraw, networkDraw, crossings);
    }

    /** Draws the transit time of a message, and adds the limited links that the message passes to {@code crossings}. */
    private long transitNanos(NodeId from, NodeId to, Verb verb, List<Crossing> crossings, Randomness random) {
        int bytes = BackgroundTraffic.HEADER_BYTES + (verb == Verb.MUTATION || verb == Verb.READ_RSP ? rowBytes : 0);
        for (var use : ring.network().limitsOn(from, to)) {
            crossings.add(new Crossing(use.capacity(), use.nanosPerByte() * bytes));
        }
        return conditions.transitNanos(from, to, verb, ring.network().sampleTransit(from, to, bytes, random), random);
    }

    boolean wasDrawnFor(TrafficRouter otherRouter, RequestConditions otherConditions) {
        return router.equals(otherRouter) && conditions.equals(otherConditions);
    }

    TrafficRouter router() {
        return router;
    }

    RequestConditions conditions() {
        return conditions;
    }

    List<Request> requests() {
        return requests;
    }

    /** Returns the mean time for which a request occupies each link that has a bandwidth limit. */
    Map<Capacity, Double> linkNanos() {
        return linkNanos;
    }

    /**
     * Returns the time that each replica of a request takes to respond.
     *
     * @param linkUtilization the utilization of each bandwidth limit by all declared traffic
     */
    static long[] responseNanos(
            Request request, Function<NodeId, ReplicaDelay> delays, Map<Capacity, Double> linkUtilization) {
        var responses = new long[request.visits.size()];
        var coordinator = delays.apply(request.coordinator);
        for (int i = 0; i < responses.length; i++) {
            var visit = request.visits.get(i);
            var replica = delays.apply(visit.replica);
            responses[i] = visit.transitNanos + replica.serviceNanos(visit.cpuNanos, visit.cpuDraw, visit.diskDraw);
            if (!visit.replica.equals(request.coordinator)) {
                responses[i] += replica.networkNanos(visit.networkDraw) + coordinator.networkNanos(visit.networkDraw);
            }
            for (var crossing : visit.crossings) {
                double idleShare = 1 - linkUtilization.getOrDefault(crossing.limit, 0.0);
                responses[i] += idleShare > 0 ? (long) (crossing.nanos / idleShare) : RequestConditions.NEVER;
            }
        }
        return responses;
    }
}
