package io.ringsim.run;

import io.ringsim.client.RequestListener;
import io.ringsim.coordinator.RequestTargets;
import io.ringsim.process.MissingData;
import io.ringsim.process.TrafficRouter;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.Coverage;
import io.ringsim.workload.MeasuredRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Computes the shares of a table's declared reads or writes that are certain to fail, and of the reads that can miss
 * data. The shares are exact, because all token ranges and all coordinators are considered.
 *
 * @param groups the coordinators in each group
 */
record FailureShares(
        TrafficRouter router, boolean isWrite, Map<Group, NavigableSet<NodeId>> groups, MissingData missingData) {

    static final String NO_ERROR = "";
    static final String UNAVAILABLE = RequestListener.Result.UNAVAILABLE.toString();
    static final String TIMEOUT = RequestListener.Result.TIMEOUT.toString();

    /**
     * The outcome of a request, which is a kind of error or {@link #NO_ERROR}, and the datacenter of its coordinator or,
     * if it has none, of its client.
     *
     * @param canMissData whether the request is a successful read of a range with data that all responding replicas lack
     */
    record Outcome(String datacenter, String error, boolean canMissData) {
        static Outcome failure(String datacenter, String error) {
            return new Outcome(datacenter, error, /* canMissData= */ false);
        }
    }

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
            boolean awaitsLateReplica = !Collections.disjoint(late, targets.contacts());
            return awaitsLateReplica && !targets.isMetBy(respondersOf(targets)) ? TIMEOUT : NO_ERROR;
        }

        /** Returns the replicas that respond in time. A speculative retry adds the spares for a late contact. */
        List<NodeId> respondersOf(RequestTargets targets) {
            var contacts = targets.contacts();
            boolean reachesSpares =
                    !Collections.disjoint(late, contacts) && Collections.disjoint(indispensable, contacts);
            var reached = reachesSpares ? targets.replicas() : contacts;
            return reached.stream().filter(replica -> !late.contains(replica)).toList();
        }
    }

    /** Returns the share of each outcome. The clients of a datacenter without a coordinator fail, unless they fail over. */
    Map<Outcome, Double> compute() {
        var coordinatorCounts = new TreeMap<String, Integer>();
        groups.forEach(
                (group, nodes) -> coordinatorCounts.merge(group.location.datacenter(), nodes.size(), Integer::sum));
        var shares = new LinkedHashMap<Outcome, Double>();
        router.clients().shares(coordinatorCounts.keySet()).forEach((datacenter, clientShare) -> {
            int coordinatorCount = coordinatorCounts.getOrDefault(datacenter, 0);
            if (coordinatorCount == 0) {
                shares.put(Outcome.failure(datacenter, MeasuredRequest.NO_COORDINATOR), clientShare);
            }
            for (var segment : router.segments()) {
                var counts = countCoordinators(segment, datacenter);
                double unavailableCount = counts.getOrDefault(Outcome.failure(datacenter, UNAVAILABLE), 0.0);
                counts.forEach((outcome, count) -> {
                    double firstAttempts = clientShare * segment.share() * count / coordinatorCount;
                    shares.merge(
                            outcome,
                            firstAttempts * retryFactor(outcome, unavailableCount, coordinatorCount),
                            Double::sum);
                });
            }
        });
        shares.values().removeIf(share -> share == 0);
        return shares;
    }

    /**
     * Returns the factor by which the retry changes the share of an outcome. As in the Java driver, an unavailable request
     * is retried once, on another coordinator of the same datacenter. It stays unavailable only if that coordinator is
     * unavailable too, and the other outcomes gain the remaining retries.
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

    /**
     * Returns the number of a datacenter's coordinators at which the first attempt of a request for the segment has each
     * outcome. If only a part of the segment lacks data, a coordinator counts for two outcomes in proportion.
     */
    private Map<Outcome, Double> countCoordinators(TrafficRouter.Segment segment, String datacenter) {
        var counts = new LinkedHashMap<Outcome, Double>();
        for (var entry : groups.entrySet()) {
            Group group = entry.getKey();
            if (!group.location.datacenter().equals(datacenter)) {
                continue;
            }
            segment.representatives(entry.getValue()).forEach((node, count) -> {
                var targets = router.plan(isWrite, segment, node, Predicate.not(group.down::contains));
                var error = group.errorOf(targets);
                boolean canMissData =
                        !isWrite && error.isEmpty() && !missingData.byReplica().isEmpty();
                double missed =
                        canMissData ? missedPart(segment, choicesOf(segment, node, group, targets), List.of()) : 0;
                counts.merge(
                        new Outcome(datacenter, error, /* canMissData= */ false), count * (1 - missed), Double::sum);
                if (missed > 0) {
                    counts.merge(new Outcome(datacenter, error, /* canMissData= */ true), count * missed, Double::sum);
                }
            });
        }
        return counts;
    }

    /** Returns, for each response of a successful read, the replicas that are equally likely to send it. */
    private List<List<NodeId>> choicesOf(
            TrafficRouter.Segment segment, NodeId coordinator, Group group, RequestTargets targets) {
        Predicate<NodeId> responds = replica -> !group.down.contains(replica) && !group.late.contains(replica);
        return group.respondersOf(targets).stream()
                .limit(targets.contacts().size())
                .map(replica -> router.equallyNear(segment, coordinator, replica, responds))
                .toList();
    }

    /**
     * Returns the part of a segment, from 0 to 1, in which there is data that all responding replicas lack. That is a
     * mean over the replicas that can be chosen for the remaining responses.
     */
    private double missedPart(TrafficRouter.Segment segment, List<List<NodeId>> choices, List<NodeId> chosen) {
        var missed = missingData.rangesMissedBy(chosen);
        if (missed.isEmpty() && !chosen.isEmpty()) {
            return 0;
        }
        if (chosen.size() < choices.size()) {
            var parts = new DoubleSummaryStatistics();
            for (var replica : choices.get(chosen.size())) {
                if (!chosen.contains(replica)) {
                    var longer = new ArrayList<>(chosen);
                    longer.add(replica);
                    parts.accept(missedPart(segment, choices, longer));
                }
            }
            return parts.getAverage();
        }
        var ranges = Coverage.of(segment.ranges());
        return missed.intersect(ranges).width().doubleValue()
                / Math.max(1, ranges.width().doubleValue());
    }
}
