package io.ringsim.run;

import io.ringsim.client.RequestListener;
import io.ringsim.coordinator.RequestTargets;
import io.ringsim.process.TrafficRouter;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.workload.MeasuredRequest;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Predicate;

/** Computes the shares of a table's reads or writes that are certain to fail, from all ranges and coordinators. */
record FailureShares(TrafficRouter router, boolean isWrite, Map<Group, NavigableSet<NodeId>> groups) {

    static final String UNAVAILABLE = RequestListener.Result.UNAVAILABLE.toString();
    static final String TIMEOUT = RequestListener.Result.TIMEOUT.toString();

    /** A kind of error, which is empty for none, in the datacenter of the coordinator. */
    record Outcome(String datacenter, String error) {}

    /**
     * Coordinators whose requests have the same outcomes, unless they are replicas themselves.
     *
     * @param down the replicas that they mark DOWN
     * @param late the replicas that cannot respond within the timeout
     * @param indispensable the late replicas for which no speculative retry stands in
     * @param isPaused whether clients give up before the coordinators resume
     */
    record Group(Location location, Set<NodeId> down, Set<NodeId> late, Set<NodeId> indispensable, boolean isPaused) {

        /** Returns the error that a request is certain to have, or an empty string. */
        String errorOf(RequestTargets targets) {
            if (isPaused) {
                return MeasuredRequest.CLIENT_TIMEOUT;
            }
            if (targets.contacts().isEmpty()) {
                return UNAVAILABLE;
            }
            if (late.isEmpty()) {
                return "";
            }
            var replicas = targets.replicas();
            int contactedCount = Collections.disjoint(indispensable, targets.contacts())
                    ? replicas.size()
                    : targets.contacts().size();
            var responses = new long[replicas.size()];
            Arrays.setAll(
                    responses,
                    i -> i >= contactedCount || late.contains(replicas.get(i)) ? RequestConditions.NEVER : 0);
            return targets.completion(responses) == 0 ? "" : TIMEOUT;
        }
    }

    /** Returns the share of each outcome. As in the Java driver, an unavailable request is retried once, on another coordinator. */
    Map<Outcome, Double> compute() {
        int coordinators = groups.values().stream().mapToInt(Set::size).sum();
        var shares = new LinkedHashMap<Outcome, Double>();
        for (var segment : router.segments()) {
            var counts = countCoordinators(segment);
            double unavailable = counts.entrySet().stream()
                    .filter(entry -> entry.getKey().error.equals(UNAVAILABLE))
                    .mapToInt(Map.Entry::getValue)
                    .sum();
            counts.forEach((outcome, count) -> {
                double otherCoordinators = coordinators - 1;
                double retryFactor = outcome.error.equals(UNAVAILABLE)
                        ? (unavailable - 1) / otherCoordinators
                        : 1 + unavailable / otherCoordinators;
                shares.merge(
                        outcome,
                        segment.share() * count / coordinators * (otherCoordinators == 0 ? 1 : retryFactor),
                        Double::sum);
            });
        }
        shares.values().removeIf(share -> share == 0);
        return shares;
    }

    /** Returns the number of coordinators at which the first attempt of a request for the segment has each outcome. */
    private Map<Outcome, Integer> countCoordinators(TrafficRouter.Segment segment) {
        var counts = new LinkedHashMap<Outcome, Integer>();
        for (var entry : groups.entrySet()) {
            Group group = entry.getKey();
            segment.representatives(entry.getValue()).forEach((node, count) -> {
                var targets = router.plan(isWrite, segment, node, Predicate.not(group.down::contains));
                counts.merge(new Outcome(group.location.datacenter(), group.errorOf(targets)), count, Integer::sum);
            });
        }
        return counts;
    }
}
