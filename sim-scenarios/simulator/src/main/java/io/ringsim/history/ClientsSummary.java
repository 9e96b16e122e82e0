package io.ringsim.history;

import io.ringsim.data.Amounts;
import io.ringsim.metric.DeclaredRequests;
import io.ringsim.metric.Metric;
import io.ringsim.metric.Period;
import io.ringsim.metric.RequestGroup;
import io.ringsim.metric.RequestGroup.Dimension;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestStats;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the {@linkplain RunResult.ClientsRun#summary summary} of what the clients of a run saw. */
final class ClientsSummary {
    private ClientsSummary() {}

    /**
     * Summarizes the declared traffic, followed by the requests of the workloads.
     *
     * @param groups the breakdowns of the measured and the declared requests together
     */
    static String of(List<MeasuredRequest> measured, DeclaredRequests declared, List<RequestGroup> groups) {
        if (declared.isEmpty()) {
            return ofWorkloads(measured, groups);
        }
        if (measured.isEmpty()) {
            return ofDeclared(declared);
        }
        var workloadGroups = RequestGroup.of(measured, DeclaredRequests.NONE, List.of());
        return ofDeclared(declared) + " Workload: " + ofWorkloads(measured, workloadGroups);
    }

    private static String ofDeclared(DeclaredRequests declared) {
        var total = declared.stats();
        boolean isChecked = declared.describeUnchecked().isEmpty();
        if (total.failed() == 0) {
            return isChecked
                    ? outOf(total.count(), total) + " succeeded."
                    : "The errors of " + Amounts.count(total.count(), "request") + " were not checked.";
        }
        var failurePeriod = Period.spanOf(declared.periodsOf(request -> !request.isSuccess()))
                .orElseThrow();
        return (isChecked ? "" : "At least ") + outOf(total.failed(), total) + " failed ("
                + Metric.formatPercentage(total.errorRate()) + "), between "
                + Amounts.duration(failurePeriod.from()) + " and " + Amounts.duration(failurePeriod.until()) + ".";
    }

    private static String ofWorkloads(List<MeasuredRequest> measured, List<RequestGroup> groups) {
        return describeOutcomes(measured, groups) + describeStaleReads(measured) + describeSampling(measured);
    }

    private static String describeOutcomes(List<MeasuredRequest> measured, List<RequestGroup> groups) {
        var total = RequestStats.of(measured, any -> true);
        if (total.count() == 0) {
            return "No client request was completed.";
        }

        var latency = "p99 latency " + Amounts.duration(total.p99().orElseThrow()) + ", max "
                + Amounts.duration(total.max().orElseThrow()) + ".";
        if (total.failed() == 0) {
            return outOf(total.count(), total) + " succeeded; " + latency;
        }

        var failuresByGroup = bestBreakdown(groups).stream()
                .sorted(Comparator.comparingLong(group -> -group.stats().failed()))
                .map(group -> group.describeFailures(measured) + "; ")
                .collect(Collectors.joining());
        return failuresByGroup + outOf(total.failed(), total) + " failed (" + Metric.formatPercentage(total.errorRate())
                + "); " + latency;
    }

    /**
     * Returns the groups of the dimension that explains the failures best, or none if they add nothing to the total. A
     * dimension replaces an earlier one only if its outages cover more than twice as many failures.
     */
    private static List<RequestGroup> bestBreakdown(List<RequestGroup> groups) {
        var best = groupsBy(Dimension.LEVEL, groups);
        for (var dimension : List.of(Dimension.WORKLOAD, Dimension.DATACENTER, Dimension.TYPE)) {
            var candidate = groupsBy(dimension, groups);
            if (failuresInOutages(candidate) > 2 * failuresInOutages(best)) {
                best = candidate;
            }
        }
        return best.size() > 1 || failuresInOutages(best) > 0 ? best : List.of();
    }

    private static List<RequestGroup> groupsBy(Dimension dimension, List<RequestGroup> groups) {
        return groups.stream().filter(group -> group.by() == dimension).toList();
    }

    private static long failuresInOutages(List<RequestGroup> groups) {
        return groups.stream()
                .flatMap(group -> group.outages().stream())
                .mapToLong(RequestGroup.Outage::failed)
                .sum();
    }

    private static String describeStaleReads(List<MeasuredRequest> measured) {
        var staleReads = measured.stream()
                .filter(request -> request.staleness().isPresent())
                .toList();
        if (staleReads.isEmpty()) {
            return "";
        }
        var ages =
                staleReads.stream().flatMap(read -> read.staleness().stream()).toList();
        return " " + Amounts.count(MeasuredRequest.count(staleReads, any -> true), "stale read") + " "
                + describeArrivals(staleReads) + ", up to " + Amounts.duration(Collections.max(ages)) + " old.";
    }

    /** Returns a sentence on the requests that were estimated from a sample, or an empty string if all were sent. */
    private static String describeSampling(List<MeasuredRequest> measured) {
        var estimates =
                measured.stream().filter(request -> request.standsFor() > 0).toList();
        if (estimates.isEmpty()) {
            return "";
        }
        long estimatedFailures = MeasuredRequest.count(estimates, request -> !request.isSuccess());
        return " Sampled " + describeArrivals(estimates) + ": " + Amounts.count(measured.size() - estimates.size())
                + " were sent"
                + (estimatedFailures == 0
                        ? ""
                        : ", and " + Amounts.count(estimatedFailures) + " of the failures are estimated")
                + " (model.shortcuts.sample_requests).";
    }

    private static String describeArrivals(List<MeasuredRequest> requests) {
        var arrivals = requests.stream().map(MeasuredRequest::arrival).toList();
        return "between " + Amounts.duration(Collections.min(arrivals)) + " and "
                + Amounts.duration(Collections.max(arrivals));
    }

    /** Returns a text such as {@code 3 of 10 requests}. */
    private static String outOf(long count, RequestStats total) {
        return Amounts.count(count) + " of " + Amounts.count(total.count(), "request");
    }
}
