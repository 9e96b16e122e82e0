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

/**
 * Computes the shares of a table's declared reads or writes that are certain to fail. The shares are exact, because all
 * token ranges and all coordinators are considered.
 *
 * @param groups the coordinators in each group
 */
record FailureShares(TrafficRouter router, boolean isWrite, Map<Group, NavigableSet<NodeId>> groups) {

    static final String NO_ERROR = "";
    static final String UNAVAILABLE = RequestListener.Result.UNAVAILABLE.toString();
    static final String TIMEOUT = RequestListener.Result.TIMEOUT.toString();

    /**
     * The outcome of a request, which is a kind of error or {@link #NO_ERROR}, and the datacenter of its coordinator.
     */
    record Outcome(String datacenter, String error) {}

    /**
     * The properties that a group of coordinators has in common. Requests for one token range have the same outcome on
     * all of them, except on those that are replicas of the range.
     *
     * @param down the replicas that the coordinators mark DOWN
     * @param late the replicas that cannot respond within the timeout
     * @param indispensable the late replicas that a speculative retry on another replica cannot make up for
     * @param isPaused whether the coordinators are paused for longer than the clients wait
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
                return NO_ERROR;
            }
            var replicas = targets.replicas();
            // A speculative retry reaches the spare replicas too, unless a contacted replica is indispensable.
            int contactedCount = Collections.disjoint(indispensable, targets.contacts())
                    ? replicas.size()
                    : targets.contacts().size();
            var responseNanos = new long[replicas.size()];
            Arrays.setAll(
                    responseNanos,
                    i -> i >= contactedCount || late.contains(replicas.get(i)) ? RequestConditions.NEVER : 0);
            return targets.completionTime(responseNanos) == 0 ? NO_ERROR : TIMEOUT;
        }
    }

    /** Returns the share of each outcome. As in the Java driver, an unavailable request is retried once, on another coordinator. */
    Map<Outcome, Double> compute() {
        int coordinatorCount = groups.values().stream().mapToInt(Set::size).sum();
        var shares = new LinkedHashMap<Outcome, Double>();
        for (var segment : router.segments()) {
            var counts = countCoordinators(segment);
            double unavailableCount = counts.entrySet().stream()
                    .filter(entry -> entry.getKey().error.equals(UNAVAILABLE))
                    .mapToInt(Map.Entry::getValue)
                    .sum();
            counts.forEach((outcome, count) -> shares.merge(
                    outcome,
                    segment.share()
                            * count
                            / coordinatorCount
                            * retryFactor(outcome, unavailableCount, coordinatorCount),
                    Double::sum));
        }
        shares.values().removeIf(share -> share == 0);
        return shares;
    }

    /**
     * Returns the factor by which the retry changes the share of an outcome. A request stays unavailable only if its second
     * coordinator is unavailable too, and the other outcomes gain the remaining retries.
     */
    private static double retryFactor(Outcome outcome, double unavailableCoordinators, int coordinatorCount) {
        double otherCoordinators = coordinatorCount - 1;
        if (otherCoordinators == 0) {
            return 1;
        }
        return outcome.error.equals(UNAVAILABLE)
                ? (unavailableCoordinators - 1) / otherCoordinators
                : 1 + unavailableCoordinators / otherCoordinators;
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
