package io.ringsim.metric;

import io.ringsim.data.Amounts;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestStats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * The client metrics of the requests that have one property in common.
 *
 * @param name the value of the property or, for a phase, the label of the step
 * @param outages the group's outages in time order; always empty for an error kind or a phase
 */
public record RequestGroup(Dimension by, String name, RequestStats stats, List<Outage> outages) {
    /** Fewer failures in a row, or failures within a shorter time, are not reported as an outage. */
    private static final int MIN_OUTAGE_REQUESTS = 5;

    private static final Duration MIN_OUTAGE_LENGTH = Duration.ofSeconds(1);

    public RequestGroup {
        outages = List.copyOf(outages);
    }

    /** A property by which requests are grouped and selected. The phase of a request depends on its arrival. */
    public enum Dimension {
        WORKLOAD,
        TYPE,
        LEVEL,
        DATACENTER,
        ERROR,
        BEFORE,
        DURING,
        AFTER;

        /** Returns the name in reports. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public boolean isPhase() {
            return compareTo(BEFORE) >= 0;
        }

        private String groupNameOf(MeasuredRequest request) {
            return switch (this) {
                case WORKLOAD -> request.workload();
                case TYPE -> request.type().toString();
                case LEVEL -> request.level().name();
                case DATACENTER -> request.datacenter();
                case ERROR -> request.error();
                case BEFORE, DURING, AFTER -> throw new IllegalStateException("a request has a phase for each step");
            };
        }

        /** Returns the filter for a group. Steps with the same label form one phase, and a step that never started has none. */
        public Predicate<MeasuredRequest> select(String name, List<? extends StepTimes> steps) {
            var matchingSteps = stepsNamed(name, steps);
            return switch (this) {
                case DURING -> request -> matchingSteps.stream().anyMatch(step -> phaseOf(request, step) == DURING);
                case BEFORE, AFTER ->
                    request -> !matchingSteps.isEmpty()
                            && matchingSteps.stream().allMatch(step -> phaseOf(request, step) == this);
                default -> request -> isNamed(groupNameOf(request), name);
            };
        }

        /**
         * Returns the periods of this phase, relative to the steps with a label. The instants at which the steps start
         * and end belong to {@link #DURING}.
         */
        List<Period> periods(String label, List<? extends StepTimes> steps, Duration now) {
            var stepPeriods = Period.union(stepsNamed(label, steps).stream()
                    .map(step -> new Period(step.started(), step.ended()))
                    .toList());
            if (this == DURING || stepPeriods.isEmpty()) {
                return stepPeriods;
            }
            var firstStart = stepPeriods.get(0).from();
            var lastEnd = stepPeriods.get(stepPeriods.size() - 1).until();
            return List.of(
                    this == BEFORE
                            ? new Period(Duration.ZERO, firstStart.minusNanos(1))
                            : new Period(lastEnd.plusNanos(1), now));
        }

        /** Returns the sorted values that the requests have for a property that is not a phase. */
        List<String> namesIn(List<MeasuredRequest> requests) {
            return requests.stream()
                    .map(this::groupNameOf)
                    .distinct()
                    .filter(name -> !name.isEmpty())
                    .sorted()
                    .toList();
        }

        private static Dimension phaseOf(MeasuredRequest request, StepTimes step) {
            if (request.arrival().compareTo(step.started()) < 0) {
                return BEFORE;
            }
            return request.arrival().compareTo(step.ended()) < 0 ? DURING : AFTER;
        }
    }

    /**
     * An interval in which every request of a group that arrived failed.
     *
     * @param from the arrival of the first of those requests
     * @param until the arrival of the last
     */
    public record Outage(Duration from, Duration until, long failed) {
        public Duration length() {
            return until.minus(from);
        }
    }

    /** Returns the groups that have a request: first by each property, then by the phases of each step. */
    public static List<RequestGroup> of(
            List<MeasuredRequest> requests, DeclaredRequests declared, List<? extends StepTimes> steps) {
        var requestsByArrival = requests.stream()
                .sorted(Comparator.comparing(MeasuredRequest::arrival))
                .toList();
        var groups = new ArrayList<RequestGroup>();
        var allRequests = declared.combineWith(requestsByArrival);
        for (var property : EnumSet.range(Dimension.WORKLOAD, Dimension.ERROR)) {
            for (var name : property.namesIn(allRequests)) {
                groups.add(of(property, name, requestsByArrival, declared, steps));
            }
        }

        for (var label : steps.stream().map(StepTimes::label).distinct().toList()) {
            for (var phase : EnumSet.range(Dimension.BEFORE, Dimension.AFTER)) {
                groups.add(of(phase, label, requestsByArrival, declared, steps));
            }
        }

        groups.removeIf(group -> group.stats.count() == 0);
        return groups;
    }

    private static RequestGroup of(
            Dimension by,
            String name,
            List<MeasuredRequest> requestsByArrival,
            DeclaredRequests declared,
            List<? extends StepTimes> steps) {
        var sentInGroup =
                requestsByArrival.stream().filter(by.select(name, steps)).toList();
        var declaredInGroup = declared.inGroup(by, name, steps);
        return new RequestGroup(
                by,
                name,
                declaredInGroup.statsWith(sentInGroup, any -> true),
                by.isPhase() || by == Dimension.ERROR ? List.of() : outagesOf(sentInGroup, declaredInGroup));
    }

    /** Returns a name as a part of a metric's name: {@code bootstrap-n7}. */
    static String toMetricNamePart(String name) {
        return name.replace(", ", "-").replace(' ', '-');
    }

    static boolean isNamed(String name, String nameOrMetricPart) {
        return name.equals(nameOrMetricPart) || toMetricNamePart(name).equals(nameOrMetricPart);
    }

    static List<? extends StepTimes> stepsNamed(String labelOrMetricPart, List<? extends StepTimes> steps) {
        return steps.stream()
                .filter(step -> isNamed(step.label(), labelOrMetricPart))
                .toList();
    }

    /** Returns the outages of requests that are in the order of their arrivals, and those of declared requests. */
    static List<Outage> outagesOf(List<MeasuredRequest> requestsByArrival, DeclaredRequests declared) {
        var outages = new ArrayList<>(declared.outages());
        int firstFailure = 0;
        for (int i = 0; i <= requestsByArrival.size(); i++) {
            boolean endsFailures =
                    i == requestsByArrival.size() || requestsByArrival.get(i).isSuccess();
            if (endsFailures) {
                if (i - firstFailure >= MIN_OUTAGE_REQUESTS) {
                    outages.add(new Outage(
                            requestsByArrival.get(firstFailure).arrival(),
                            requestsByArrival.get(i - 1).arrival(),
                            MeasuredRequest.count(requestsByArrival.subList(firstFailure, i), any -> true)));
                }
                firstFailure = i + 1;
            }
        }
        outages.removeIf(outage -> outage.length().compareTo(MIN_OUTAGE_LENGTH) < 0);
        outages.sort(Comparator.comparing(Outage::from));
        return outages;
    }

    /** Returns the name for a table row or a sentence: {@code QUORUM}, {@code workload east}, {@code during partition}. */
    public String label() {
        return by == Dimension.LEVEL || by == Dimension.TYPE ? name : by.word() + " " + name;
    }

    /**
     * Describes the failures: {@code QUORUM failed for 1m30s, from 50s to 2m20s}. The text is about the longest outage
     * if that outage contains most of the failures. Otherwise the failures are described as intermittent, which is
     * typical if only some keys are unavailable.
     *
     * @param requests the requests of all groups; this group must not be a phase
     */
    public String describeFailures(List<MeasuredRequest> requests) {
        if (outages.isEmpty()) {
            return label()
                    + (stats.failed() == 0
                            ? " did not fail"
                            : " had " + Amounts.count(stats.failed(), "failed request"));
        }
        var longest = Collections.max(outages, Comparator.comparing(Outage::length));
        boolean hasMostFailures = 2 * longest.failed() > stats.failed();
        if (hasMostFailures) {
            return label() + " failed for " + formatSeconds(longest.length()) + ", from "
                    + formatSeconds(longest.from()) + " to "
                    + formatSeconds(longest.until())
                    + (outages.size() == 1 ? "" : " (the longest of " + outages.size() + " outages)");
        }
        return describeIntermittentFailures(requests, longest);
    }

    private String describeIntermittentFailures(List<MeasuredRequest> requests, Outage longest) {
        var groupRequests = requests.stream().filter(by.select(name, List.of())).toList();
        var failureTimes = groupRequests.stream()
                .filter(request -> !request.isSuccess())
                .map(MeasuredRequest::arrival)
                .toList();
        var from = Collections.min(failureTimes);
        var until = Collections.max(failureTimes);
        var period = new Period(from, until);
        long requestsInPeriod = MeasuredRequest.count(groupRequests, request -> period.contains(request.arrival()));
        return label() + " failed intermittently for " + formatSeconds(until.minus(from)) + ", from "
                + formatSeconds(from) + " to "
                + formatSeconds(until) + " (" + Amounts.percentage((double) stats.failed() / requestsInPeriod)
                + " of its requests in that time, at most " + formatSeconds(longest.length()) + " without a success)";
    }

    /** Formats a time, rounded to the nearest second. */
    private static String formatSeconds(Duration time) {
        return Amounts.timestamp(Duration.ofSeconds(time.plusMillis(500).toSeconds()));
    }
}
