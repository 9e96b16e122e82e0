package io.ringsim.metric;

import io.ringsim.data.Amounts;
import io.ringsim.setup.RequestRate;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestStats;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A selection of the requests that tables declare with {@code reads:} and {@code writes:}. These requests are not sent
 * one by one. They are recorded as rates and shares of outcomes, so any period has exact counts. They have no latency.
 *
 * @param series the recorded traffic of all tables
 * @param periods the selected time
 * @param filter selects requests by any property other than their time
 */
public record DeclaredRequests(List<Series> series, List<Period> periods, Predicate<MeasuredRequest> filter) {

    public static final DeclaredRequests NONE = new DeclaredRequests(List.of(), List.of(), any -> true);

    /** A time after the end of any run. */
    private static final Duration FOREVER = ChronoUnit.MILLENNIA.getDuration();

    /**
     * The outcomes of a table's reads or writes at one time.
     *
     * @param shares the share of each kind of outcome, which an example request represents
     * @param isUnchecked whether the network can make further requests time out
     * @param mayLoseWrites whether the network can have made replicas miss writes, without any record of them
     */
    public record Outcomes(Map<MeasuredRequest, Double> shares, boolean isUnchecked, boolean mayLoseWrites) {
        public static final Outcomes NONE =
                new Outcomes(Collections.emptyMap(), /* isUnchecked= */ false, /* mayLoseWrites= */ false);
    }

    /**
     * The reads or the writes of one table.
     *
     * @param outcomes the outcomes, keyed by the time from which they apply. The last entry is empty once the traffic has stopped.
     */
    public record Series(RequestRate rate, NavigableMap<Duration, Outcomes> outcomes) {
        /** Splits a period at each change of the outcomes, and adds one part for each piece and kind of outcome. */
        private void addParts(Period period, List<Part> parts) {
            var from = period.from();
            while (from.compareTo(period.until()) < 0) {
                var nextChange = Objects.requireNonNullElse(outcomes.higherKey(from), period.until());
                var piece = new Period(from, nextChange).intersect(period);
                double requestCount = rate.requestsBy(piece.until()) - rate.requestsBy(from);
                var current = Objects.requireNonNull(outcomes.floorEntry(from)).getValue();
                current.shares.forEach(
                        (kind, share) -> parts.add(new Part(piece, kind, share * requestCount, current.isUnchecked)));
                from = piece.until();
            }
        }

        private boolean isConstantIn(Period period) {
            return rate.nextStageEnd(period.from()).isEmpty()
                    && outcomes.subMap(
                                    period.from(), /* fromInclusive= */ false, period.until(), /* toInclusive= */ false)
                            .isEmpty();
        }
    }

    /** A period in which one kind of outcome has a constant share of the requests. */
    private record Part(Period period, MeasuredRequest kind, double requestCount, boolean isUnchecked) {}

    /** Returns the selected requests that arrive in the given periods. */
    public DeclaredRequests inPeriods(List<Period> otherPeriods) {
        return new DeclaredRequests(series, Period.intersect(periods, otherPeriods), filter);
    }

    /** Returns the selected requests that are in a group. */
    DeclaredRequests inGroup(RequestGroup.Dimension by, String name, List<? extends StepTimes> steps) {
        return by.isPhase()
                ? inPeriods(by.periods(name, steps, FOREVER))
                : new DeclaredRequests(series, periods, filter.and(by.select(name, steps)));
    }

    private List<Part> parts() {
        var parts = new ArrayList<Part>();
        for (var traffic : series) {
            for (var period : periods) {
                traffic.addParts(period, parts);
            }
        }
        parts.removeIf(part -> part.requestCount == 0 || !filter.test(part.kind));
        return parts;
    }

    public boolean isEmpty() {
        return parts().isEmpty();
    }

    /**
     * Returns the given requests, plus one weighted request for each kind of outcome of this selection.
     */
    public List<MeasuredRequest> combineWith(List<MeasuredRequest> sent) {
        if (series.isEmpty()) {
            return sent;
        }
        var combined = new ArrayList<>(weightedRequests());
        combined.addAll(sent);
        return combined;
    }

    /** Returns one weighted request for each kind of outcome. These requests have no meaningful times. */
    public List<MeasuredRequest> weightedRequests() {
        var counts = new LinkedHashMap<MeasuredRequest, Double>();
        for (var part : parts()) {
            counts.merge(part.kind, part.requestCount, Double::sum);
        }
        var weightedRequests = new ArrayList<MeasuredRequest>();
        counts.forEach((kind, count) -> {
            if (Math.round(count) > 0) {
                weightedRequests.add(kind.weightedCopy(Math.round(count), Duration.ZERO, Duration.ZERO));
            }
        });
        return weightedRequests;
    }

    public RequestStats stats() {
        return statsWith(List.of(), any -> true);
    }

    /** Returns the statistics of those requests of this selection, and of the given ones, that match a predicate. */
    public RequestStats statsWith(List<MeasuredRequest> sent, Predicate<MeasuredRequest> matches) {
        double uncheckedCount = parts().stream()
                .filter(part -> part.isUnchecked && part.kind.isSuccess() && matches.test(part.kind))
                .mapToDouble(Part::requestCount)
                .sum();
        return RequestStats.of(combineWith(sent), matches, Math.round(uncheckedCount));
    }

    /** Returns a sentence on the time in which more of these requests may have failed; empty if all errors are counted. */
    public Optional<String> describeUnchecked() {
        var uncheckedPeriods =
                parts().stream().filter(Part::isUnchecked).map(Part::period).toList();
        return Period.spanOf(uncheckedPeriods)
                .map(span -> "the errors of declared traffic were not checked between "
                        + Amounts.duration(span.from()) + " and " + Amounts.duration(span.until())
                        + ", because a lossy, slow or limited link can time out requests;"
                        + " measure a workload, and select it with workload: NAME");
    }

    /** Returns a sentence if more of these requests may have missed data than were counted; otherwise empty. */
    public Optional<String> describeUncountedReads() {
        boolean mayLoseWrites = series.stream()
                .flatMap(traffic -> traffic.outcomes.values().stream())
                .anyMatch(Outcomes::mayLoseWrites);
        return mayLoseWrites && !periodsOf(request -> request.type().isRead()).isEmpty()
                ? Optional.of("reads that miss writes because of a lossy, slow or limited link were not counted")
                : Optional.empty();
    }

    /** Returns the disjoint periods in which some of the requests match a predicate, in time order. */
    public List<Period> periodsOf(Predicate<MeasuredRequest> matches) {
        return Period.union(parts().stream()
                .filter(part -> matches.test(part.kind))
                .map(Part::period)
                .toList());
    }

    /** Returns the periods in which every request failed. */
    List<RequestGroup.Outage> outages() {
        var gaps = new ArrayList<Period>();
        var from = Duration.ZERO;
        for (var served : periodsOf(MeasuredRequest::isSuccess)) {
            gaps.add(new Period(from, served.from()));
            from = served.until();
        }
        gaps.add(new Period(from, FOREVER));
        return inPeriods(gaps).periodsOf(any -> true).stream()
                .map(gap -> new RequestGroup.Outage(
                        gap.from(), gap.until(), inPeriods(List.of(gap)).stats().failed()))
                .toList();
    }

    /** Returns whether there is declared traffic, and its rates and outcomes are the same throughout a period. */
    boolean isConstantIn(Period period) {
        return !series.isEmpty() && series.stream().allMatch(traffic -> traffic.isConstantIn(period));
    }
}
