package io.ringsim.coordinator;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Plans a running write again when the node's topology has changed. The write checks for a new plan after each
 * response. A response is delivered only once this node has caught up with the replica's epoch, so it never counts
 * towards a plan that the replica already knows to be obsolete.
 */
final class Replanner<P> {
    private final Supplier<RingSnapshot> newestRing;
    private final Function<RingSnapshot, Optional<P>> planner;
    private long epoch;
    private RingSnapshot planned;

    /**
     * Creates the replanner of one request.
     *
     * @param planned the ring of the first plan
     * @param planner returns empty if the plan stays, for example because the keyspace was dropped
     */
    Replanner(Coordinator.Setup node, RingSnapshot planned, Function<RingSnapshot, Optional<P>> planner) {
        this.newestRing = node.ring();
        this.planner = planner;
        this.epoch = planned.epoch();
        this.planned = planned;
    }

    /** Returns the ring of the current plan. */
    RingSnapshot plannedRing() {
        return planned;
    }

    /** Plans again if the topology has changed since the last call. Returns the new plan, or empty if the old one stays. */
    Optional<P> replanIfChanged() {
        var ring = newestRing.get();
        if (ring.epoch() == epoch) {
            return Optional.empty();
        }
        epoch = ring.epoch();
        var plan = planner.apply(ring);
        if (plan.isPresent()) {
            planned = ring;
        }
        return plan;
    }
}
