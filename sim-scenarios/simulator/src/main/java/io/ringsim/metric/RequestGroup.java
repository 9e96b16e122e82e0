package io.ringsim.metric;

import io.ringsim.data.Amounts;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestStats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The client metrics of the requests that have one property in common.
 *
 * @param name the value of the property or, for a phase, the label of the step
 * @param outages the group's outages in time order; always empty for an error kind or a phase
 */
public record RequestGroup(Dimension by, String name, RequestStats stats, List<Outage> outages) {
    /** Fewer failures in a row, or failures within a shorter time, are not reported as an outage. */
    private static final int OUTAGE_REQUESTS_MIN = 5;

    private static final Duration OUTAGE_MIN = Duration.ofSeconds(1);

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

        private String of(MeasuredRequest request) {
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
            var named = stepsNamed(name, steps);
            return switch (this) {
                case DURING -> request -> named.stream().anyMatch(step -> phase(request, step) == DURING);
                case BEFORE, AFTER ->
                    request -> !named.isEmpty() && named.stream().allMatch(step -> phase(request, step) == this);
                default -> request -> isNamed(of(request), name);
            };
        }

        /** Returns the time of a phase of the steps with a label. Their first and last instants are neither before nor after. */
        List<Period> periods(String label, List<? extends StepTimes> steps, Duration now) {
            var during = Period.union(stepsNamed(label, steps).stream()
                    .map(step -> new Period(step.started(), step.ended()))
                    .toList());
            if (this == DURING || during.isEmpty()) {
                return during;
            }
            return List.of(
                    this == BEFORE
                            ? new Period(Duration.ZERO, during.get(0).from().minusNanos(1))
                            : new Period(during.get(during.size() - 1).until().plusNanos(1), now));
        }

        /** Returns the sorted values that the requests have for a property that is not a phase. */
        List<String> namesIn(List<MeasuredRequest> requests) {
            return requests.stream()
                    .map(this::of)
                    .distinct()
                    .filter(name -> !name.isEmpty())
                    .sorted()
                    .toList();
        }

        private static Dimension phase(MeasuredRequest request, StepTimes step) {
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
        var ordered = requests.stream()
                .sorted(Comparator.comparing(MeasuredRequest::arrival))
                .toList();
        var groups = new ArrayList<RequestGroup>();
        Stream.of(Dimension.values())
                .filter(by -> !by.isPhase())
                .forEach(by -> by.namesIn(declared.addedTo(ordered))
                        .forEach(name -> groups.add(of(by, name, ordered, declared, steps))));
        steps.stream()
                .map(StepTimes::label)
                .distinct()
                .forEach(label -> Stream.of(Dimension.values())
                        .filter(Dimension::isPhase)
                        .forEach(by -> groups.add(of(by, label, ordered, declared, steps))));
        groups.removeIf(group -> group.stats.count() == 0);
        return groups;
    }

    private static RequestGroup of(
            Dimension by,
            String name,
            List<MeasuredRequest> ordered,
            DeclaredRequests declared,
            List<? extends StepTimes> steps) {
        var sent = ordered.stream().filter(by.select(name, steps)).toList();
        var selected = declared.in(by, name, steps);
        return new RequestGroup(
                by,
                name,
                RequestStats.of(selected.addedTo(sent), any -> true),
                by.isPhase() || by == Dimension.ERROR ? List.of() : outagesOf(sent, selected));
    }

    /** Returns a name as a part of a metric's name: {@code bootstrap-n7}. */
    static String word(String name) {
        return name.replace(", ", "-").replace(' ', '-');
    }

    private static boolean isNamed(String name, String nameOrWord) {
        return name.equals(nameOrWord) || word(name).equals(nameOrWord);
    }

    static List<? extends StepTimes> stepsNamed(String labelOrWord, List<? extends StepTimes> steps) {
        return steps.stream().filter(step -> isNamed(step.label(), labelOrWord)).toList();
    }

    /** Returns the outages of requests that are in the order of their arrivals, and those of declared requests. */
    static List<Outage> outagesOf(List<MeasuredRequest> ordered, DeclaredRequests declared) {
        var outages = new ArrayList<>(declared.outages());
        int first = 0;
        for (int i = 0; i <= ordered.size(); i++) {
            if (i == ordered.size() || ordered.get(i).isSuccess()) {
                if (i - first >= OUTAGE_REQUESTS_MIN) {
                    outages.add(new Outage(
                            ordered.get(first).arrival(),
                            ordered.get(i - 1).arrival(),
                            MeasuredRequest.count(ordered.subList(first, i), any -> true)));
                }
                first = i + 1;
            }
        }
        outages.removeIf(outage -> outage.length().compareTo(OUTAGE_MIN) < 0);
        outages.sort(Comparator.comparing(Outage::from));
        return outages;
    }

    /** Returns the name for a table row or a sentence: {@code QUORUM}, {@code workload east}, {@code during partition}. */
    public String label() {
        return by == Dimension.LEVEL || by == Dimension.TYPE ? name : by.word() + " " + name;
    }

    /**
     * Describes the failures: {@code QUORUM failed for 1m30s, from 50s to 2m20s}. If only some keys are unavailable,
     * successes split the failures into short outages, so the longest one is the headline only if it has most failures.
     *
     * @param requests the requests of all groups; this group must not be a phase
     */
    public String failures(List<MeasuredRequest> requests) {
        if (outages.isEmpty()) {
            return label()
                    + (stats.failed() == 0
                            ? " did not fail"
                            : " had " + Amounts.count(stats.failed(), "failed request"));
        }
        var longest = Collections.max(outages, Comparator.comparing(Outage::length));
        if (2 * longest.failed() > stats.failed()) {
            return label() + " failed for " + seconds(longest.length()) + ", from " + seconds(longest.from()) + " to "
                    + seconds(longest.until())
                    + (outages.size() == 1 ? "" : " (the longest of " + outages.size() + " outages)");
        }
        var groupRequests = requests.stream().filter(by.select(name, List.of())).toList();
        var failed = groupRequests.stream()
                .filter(request -> !request.isSuccess())
                .map(MeasuredRequest::arrival)
                .toList();
        var from = Collections.min(failed);
        var until = Collections.max(failed);
        long meanwhile = MeasuredRequest.count(
                groupRequests,
                request -> request.arrival().compareTo(from) >= 0
                        && request.arrival().compareTo(until) <= 0);
        return label() + " failed intermittently for " + seconds(until.minus(from)) + ", from " + seconds(from) + " to "
                + seconds(until) + " (" + Amounts.percentage((double) stats.failed() / meanwhile)
                + " of its requests in that time, at most " + seconds(longest.length()) + " without a success)";
    }

    private static String seconds(Duration time) {
        return Amounts.timestamp(Duration.ofSeconds(time.plusMillis(500).toSeconds()));
    }
}
