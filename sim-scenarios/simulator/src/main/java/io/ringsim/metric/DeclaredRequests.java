package io.ringsim.metric;

import io.ringsim.setup.RequestRate;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestStats;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * A selection of the requests that tables declare with {@code reads:} and {@code writes:}. These requests are not sent
 * one by one. They are recorded as rates and distributions, so any period has exact counts and a whole distribution of
 * latencies.
 *
 * @param series the recorded traffic of all tables
 * @param periods the selected time
 * @param filter selects requests by any property other than their time
 */
public record DeclaredRequests(List<Series> series, List<Period> periods, Predicate<MeasuredRequest> filter) {

    public static final DeclaredRequests NONE = new DeclaredRequests(List.of(), List.of(), any -> true);

    /** A time after the end of any run. */
    private static final Duration FOREVER = ChronoUnit.MILLENNIA.getDuration();

    /** Reduces a histogram to about 60 buckets, which are densest in its tail. */
    private static final double COARSE_MIN_SHARE = 0.1;

    /**
     * The reads or the writes of one table.
     *
     * @param outcomes the outcomes, keyed by the time from which they apply. Each kind of outcome is represented by an
     *     example request. Its histogram holds the shares of the rate, by the latency to add to the example's own
     *     latency. The last entry is empty once the traffic has stopped.
     */
    public record Series(RequestRate rate, NavigableMap<Duration, Map<MeasuredRequest, LatencyHistogram>> outcomes) {
        /** Splits a period at each change of the outcomes, and adds one part for each piece and kind of outcome. */
        private void addParts(Period period, List<Part> parts) {
            var from = period.from();
            while (from.compareTo(period.until()) < 0) {
                var nextChange = Objects.requireNonNullElse(outcomes.higherKey(from), period.until());
                var piece = new Period(from, nextChange).intersect(period);
                double requestCount = rate.requestsBy(piece.until()) - rate.requestsBy(from);
                var sharesByKind =
                        Objects.requireNonNull(outcomes.floorEntry(from)).getValue();
                sharesByKind.forEach((kind, shares) -> parts.add(new Part(piece, kind, shares, requestCount)));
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

    /** A period in which one kind of outcome has constant shares of some requests. */
    private record Part(Period period, MeasuredRequest kind, LatencyHistogram shares, double requestCount) {}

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
     * Returns the given requests, plus one weighted request for each kind of outcome and latency of this selection. The
     * weighted requests have no meaningful arrival time.
     */
    public List<MeasuredRequest> combineWith(List<MeasuredRequest> sent) {
        if (series.isEmpty()) {
            return sent;
        }
        var combined = weightedRequests(/* minShare= */ 0);
        combined.addAll(sent);
        return combined;
    }

    /** Returns fewer weighted requests, which are precise enough for a chart. */
    public List<MeasuredRequest> coarseRequests() {
        return weightedRequests(COARSE_MIN_SHARE);
    }

    private List<MeasuredRequest> weightedRequests(double minShare) {
        var counts = new LinkedHashMap<MeasuredRequest, LatencyHistogram>();
        for (var part : parts()) {
            counts.computeIfAbsent(part.kind, any -> new LatencyHistogram()).add(part.shares, part.requestCount);
        }
        var weightedRequests = new ArrayList<MeasuredRequest>();
        counts.forEach((kind, histogram) -> histogram.forEach(
                minShare,
                (latency, count) -> weightedRequests.add(
                        kind.weightedCopy(count, Duration.ZERO, kind.latency().plus(latency)))));
        return weightedRequests;
    }

    public RequestStats stats() {
        return RequestStats.of(weightedRequests(/* minShare= */ 0), any -> true);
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
