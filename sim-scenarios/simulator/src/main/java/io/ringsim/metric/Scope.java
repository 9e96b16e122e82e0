package io.ringsim.metric;

import io.ringsim.data.Amounts;
import io.ringsim.metric.RequestGroup.Dimension;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestStats;
import io.ringsim.workload.RequestType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A part of a run: some periods, and the requests in them. The methods that return a {@link Reading} are the formulas
 * of the metrics, which {@link MetricDefinitions} refers to. Not thread-safe.
 *
 * <p>Requests either were sent one by one, or are {@linkplain DeclaredRequests declared}. The <em>extension</em> is
 * time that was added after the timeline to measure declared requests and latencies, and it does not count in durations.
 */
final class Scope {
    /** The number of slow or failed requests that a small sample can contain by coincidence. */
    private static final int MAX_OUTLIERS = 2;

    private final Measurements run;
    private final List<Period> periods;
    private final List<MeasuredRequest> requests;
    private final DeclaredRequests declared;
    private @Nullable RequestStats stats;

    /** The requests are in the order of their arrivals. */
    private Scope(Measurements run, List<Period> periods, List<MeasuredRequest> requests, DeclaredRequests declared) {
        this.declared = declared;
        this.run = run;
        this.periods = periods;
        this.requests = requests;
    }

    /** Returns the whole run, without its requests. */
    static Scope ofRing(Measurements run) {
        return new Scope(run, run.wholeRun(), List.of(), DeclaredRequests.NONE);
    }

    static Scope ofDeclared(Measurements run) {
        return new Scope(run, run.declared().periodsOf(any -> true), List.of(), run.declared());
    }

    /** Returns all requests, and the time from the first arrival to the last. */
    static Scope ofClients(Measurements run) {
        var requests = new ArrayList<MeasuredRequest>();
        run.requests().forEach(requests::addAll);
        requests.sort(Comparator.comparing(MeasuredRequest::arrival));
        return new Scope(run, activeTime(run, requests, run.declared()), requests, run.declared());
    }

    private static List<Period> activeTime(Measurements run, List<MeasuredRequest> sent, DeclaredRequests declared) {
        var activePeriods = new ArrayList<>(declared.periodsOf(any -> true));
        if (!sent.isEmpty()) {
            activePeriods.add(
                    new Period(sent.get(0).arrival(), sent.get(sent.size() - 1).arrival()));
        }
        return Period.spanOf(activePeriods).map(List::of).orElse(run.wholeRun());
    }

    /** Returns the time since an instant, and the requests that have ended in it. Does not read the older requests. */
    static Scope ofTimeSince(Duration start, Measurements run) {
        var recentRequests = new ArrayList<MeasuredRequest>();
        for (var source : run.requests()) {
            for (int i = source.size() - 1; i >= 0 && source.get(i).ended().compareTo(start) > 0; i--) {
                recentRequests.add(source.get(i));
            }
        }
        recentRequests.sort(Comparator.comparing(MeasuredRequest::arrival));
        var periods = List.of(new Period(start, run.now()));
        return new Scope(run, periods, recentRequests, run.declared().inPeriods(periods));
    }

    /** Returns the part of this scope that is in all of the groups. */
    Scope narrow(Map<Dimension, String> groups) {
        var selectedPeriods = periods;
        var selectedDeclared = declared;
        Predicate<MeasuredRequest> filter = request -> true;
        for (var group : groups.entrySet()) {
            filter = filter.and(group.getKey().select(group.getValue(), run.steps()));
            selectedDeclared = selectedDeclared.inGroup(group.getKey(), group.getValue(), run.steps());
            if (group.getKey().isPhase()) {
                selectedPeriods = Period.intersect(
                        selectedPeriods, group.getKey().periods(group.getValue(), run.steps(), run.now()));
            }
        }

        // Workloads usually stop before the extension. If the groups select no declared traffic, the scope ends
        // with the last sent request, so that the idle time does not lower the throughput.
        if (selectedDeclared.isEmpty() && !run.extension().isEmpty()) {
            var workload = groups.get(Dimension.WORKLOAD);
            var sent = workload == null
                    ? requests
                    : requests.stream()
                            .filter(Dimension.WORKLOAD.select(workload, List.of()))
                            .toList();
            selectedPeriods = Period.intersect(selectedPeriods, activeTime(run, sent, selectedDeclared));
        }
        return new Scope(run, selectedPeriods, requests.stream().filter(filter).toList(), selectedDeclared);
    }

    /**
     * Passes windows of this scope to a consumer, in time order. A period that is shorter than a window is one window.
     * A window is skipped if it has only declared traffic that has not changed since the previous window.
     *
     * @param step the time between the starts of two windows; the last window of a period ends with that period
     */
    void forEachWindow(Duration length, Duration step, BiConsumer<Period, Scope> consumer) {
        for (var period : periods) {
            var lastStart = period.until().minus(length);
            for (var start = period.from(); start.compareTo(lastStart) < 0; start = start.plus(step)) {
                var window = new Period(start, start.plus(length));
                var withPrevious = new Period(start.minus(step), window.until());
                boolean isLikePrevious =
                        requests.isEmpty() && !start.equals(period.from()) && declared.isConstantIn(withPrevious);
                if (!isLikePrevious) {
                    consumer.accept(window, inWindow(window, window.until()));
                }
            }
            var last = new Period(lastStart, period.until()).intersect(period);
            // No window follows, so the last one also gets the requests that arrive exactly at its end.
            consumer.accept(last, inWindow(last, last.until().plusNanos(1)));
        }
    }

    /**
     * Returns this scope without the failed requests that were extrapolated from a sample. Each of them stands for many
     * requests, so a single one would give a short window a high error rate.
     */
    Scope withoutEstimatedFailures() {
        var keptRequests = requests.stream()
                .filter(request -> request.isSuccess() || request.standsFor() == 0)
                .toList();
        return new Scope(run, periods, keptRequests, declared);
    }

    /** Returns one window, with the requests that arrive from its start and before the given time. */
    Scope inWindow(Period window, Duration arrivalsBefore) {
        return new Scope(
                run,
                List.of(window),
                requests.subList(firstArrivalIndex(window.from()), firstArrivalIndex(arrivalsBefore)),
                declared.inPeriods(List.of(window)));
    }

    /** Returns the part of this scope up to a time. */
    Scope until(Duration time) {
        var earlier = Period.intersect(periods, Period.fromStart(time));
        return new Scope(run, earlier, requests.subList(0, firstArrivalIndex(time)), declared.inPeriods(earlier));
    }

    /** Returns the index of the first request that does not arrive before a time. */
    private int firstArrivalIndex(Duration time) {
        return Gauge.firstIndex(requests, request -> request.arrival().compareTo(time) >= 0);
    }

    boolean isEmpty() {
        return periods.isEmpty();
    }

    List<Period> periods() {
        return periods;
    }

    Gauges gauges() {
        return run.gauges();
    }

    DiskGauges disks(String node) {
        return node.isEmpty() ? run.disks().ofRing() : run.disks().ofNode(node);
    }

    private boolean contains(Duration time) {
        return periods.stream().anyMatch(period -> period.contains(time));
    }

    private static double seconds(List<Period> periods) {
        return periods.stream().mapToDouble(Period::seconds).sum();
    }

    private double secondsOutsideExtension(List<Period> intervals) {
        return seconds(intervals) - seconds(Period.intersect(intervals, run.extension()));
    }

    Reading length() {
        return Reading.of(secondsOutsideExtension(periods));
    }

    Reading timeUnderReplicated() {
        return Reading.of(secondsOutsideExtension(gauges().missingReplicas.periodsAtLeast(1, periods)));
    }

    /** Returns the mean duration of the operations of one kind that have completed in this scope. */
    Reading operationDuration(String name) {
        var completedPeriods = new ArrayList<Period>();
        for (var operation : run.operations()) {
            if (operation.name().equals(name) && operation.isCompleted()) {
                completedPeriods.add(operation.period());
            }
        }
        return meanDuration(completedPeriods, "no " + name + " has completed");
    }

    Reading stepDuration(String label) {
        var stepPeriods = RequestGroup.stepsNamed(label, run.steps()).stream()
                .map(step -> new Period(step.started(), step.ended()))
                .toList();
        return meanDuration(stepPeriods, "the step " + label + " has not run");
    }

    private Reading meanDuration(List<Period> intervals, String emptyReason) {
        var endedPeriods =
                intervals.stream().filter(period -> contains(period.until())).toList();
        if (endedPeriods.isEmpty()) {
            return Reading.none(emptyReason + (intervals.isEmpty() ? "" : " in that time"));
        }
        return Reading.of(
                secondsOutsideExtension(endedPeriods) / endedPeriods.size(),
                endedPeriods.size() > 1 ? "as the mean of " + endedPeriods.size() : "");
    }

    /** Returns the time of this scope that lies between the start of the first operation and the end of the last. */
    Reading operationsDuration() {
        var operationPeriods =
                run.operations().stream().map(Measurements.Operation::period).toList();
        return Period.spanOf(operationPeriods)
                .map(span -> Reading.of(seconds(Period.intersect(periods, List.of(span)))))
                .orElse(Reading.none("no operation has run"));
    }

    /**
     * Returns a total of the sessions. Each session counts with the fraction of its time that lies in this scope.
     *
     * @param node the only node that counts, or an empty string for all
     */
    Reading sumOverSessions(String node, ToDoubleFunction<Measurements.Session> amount) {
        double total = 0;
        for (var session : run.sessions()) {
            if (node.isEmpty() || session.node().value().equals(node)) {
                for (var period : periods) {
                    total += amount.applyAsDouble(session) * session.period().fractionIn(period);
                }
            }
        }
        return Reading.of(total);
    }

    /**
     * Returns the sum of the times for which senders have waited for credit.
     *
     * @param node the only sender that counts, or an empty string for all
     */
    Reading creditWait(String node) {
        double total = 0;
        for (var wait : run.creditWaits()) {
            if (node.isEmpty() || wait.sender().value().equals(node)) {
                for (var period : periods) {
                    total += wait.seconds() * wait.period().fractionIn(period);
                }
            }
        }
        return Reading.of(total);
    }

    /**
     * Returns a sum over the sessions of a node, or of all nodes. It has no value if nothing was streamed, so that a bound
     * cannot pass without checking anything. Both ends of a session report the same count, so the total counts only the
     * initiators, like the list of sessions.
     */
    Reading countInSessions(String node, ToIntFunction<Measurements.Session> count) {
        if (run.sessions().isEmpty()) {
            return Reading.none("nothing was streamed");
        }
        return sumOverSessions(
                node, session -> session.isInitiator() || !node.isEmpty() ? count.applyAsInt(session) : 0);
    }

    /** Returns the number of sessions, which is 0 if nothing was streamed. */
    Reading sessions(String node) {
        return run.sessions().isEmpty() ? Reading.of(0) : countInSessions(node, session -> 1);
    }

    Reading peak(Gauge gauge) {
        return gauge.peak(periods).map(this::readingWithTime).orElse(Reading.none(gauge.emptyReason));
    }

    Reading endValue(Gauge gauge) {
        return gauge.lastSample(periods).map(Scope::readingOf).orElse(Reading.none(gauge.emptyReason));
    }

    private static Reading readingOf(Gauge.Sample sample) {
        var place = sample.node().map(node -> "on " + node).orElse("");
        return Reading.of(sample.highest(), sample.highest() > 0 ? place : "");
    }

    private Reading readingWithTime(Gauge.Sample sample) {
        var reading = readingOf(sample);
        if (reading.value() > 0) {
            var at = Collections.max(List.of(sample.at(), periods.get(0).from()));
            var detail = (reading.detail() + " at " + Amounts.duration(at)).strip();
            return new Reading(reading.value(), detail, Optional.of(Collections.min(List.of(at, run.now()))));
        }
        return reading;
    }

    Reading mean(Gauge gauge) {
        double mean = gauge.mean(periods);
        return Double.isNaN(mean) ? Reading.none(gauge.emptyReason) : Reading.of(mean);
    }

    Reading timeAtLeast(double threshold, Gauge gauge) {
        return gauge.lastSample(periods).isEmpty()
                ? Reading.none(gauge.emptyReason)
                : Reading.of(seconds(gauge.periodsAtLeast(threshold, periods)));
    }

    /** Returns the time spent delivering hints, or no value while some remain, because the time so far would be too short. */
    Reading drainTime() {
        var draining = gauges().drainingHints;
        boolean isCutShort = contains(run.now()) && endValue(draining).value() > 0;
        return isCutShort
                ? Reading.none(
                        "hints are still being delivered; add a step that waits, with when: \"pending_hints.end < 1\"")
                : timeAtLeast(1, draining);
    }

    /** Returns a statistic of the errors. It has no value without a request. */
    private Reading ofRequests(ToDoubleFunction<RequestStats> statistic, Function<RequestStats, String> detail) {
        if (stats().count() == 0) {
            return Reading.none("no request matched; check that the clients run during the selected time"
                    + (isEmpty() ? ", and select a fault that never ends with during, not with after" : ""));
        }
        return unlessUnchecked(Reading.of(statistic.applyAsDouble(stats()), detail.apply(stats())));
    }

    /** Returns a reading, or no value if it would claim that no request failed although that was not checked. */
    private Reading unlessUnchecked(Reading reading) {
        return describeUnchecked()
                .filter(any -> stats().failed() == 0)
                .map(Reading::none)
                .orElse(reading);
    }

    RequestStats stats() {
        if (stats == null) {
            stats = declared.statsWith(requests, any -> true);
        }
        return stats;
    }

    /**
     * Returns whether this scope has enough requests to decide an upper bound. It does if the allowed share amounts to
     * at least one request, or if more requests exceed the bound than coincidence explains.
     *
     * @param allowedShare the share of the requests that may exceed the bound
     */
    boolean canDecide(double allowedShare, Predicate<MeasuredRequest> exceedsBound) {
        boolean hasEnoughRequests =
                allowedShare == 0 || stats().count() >= Math.round(1 / allowedShare) || !declared.isEmpty();
        return stats().count() > 0
                && (hasEnoughRequests || MeasuredRequest.count(requests, exceedsBound) > MAX_OUTLIERS);
    }

    Reading latency(Function<RequestStats, Optional<Duration>> statistic) {
        var detail = "over " + Amounts.count(MeasuredRequest.count(requests, any -> true), "request");
        return statistic
                .apply(stats())
                .map(latency -> Reading.of(latency.toNanos() / 1e6, detail))
                .orElse(Reading.none("no request of a workload matched; check that one runs during the selected time"));
    }

    /** Returns a sentence on the time in which declared requests may have had more errors than were counted. */
    Optional<String> describeUnchecked() {
        return declared.describeUnchecked();
    }

    Reading failedCount() {
        return ofRequests(RequestStats::failed, stats -> "of " + formatRequestCount(stats));
    }

    /** Returns a function of the error rate, which is a fraction from 0 to 1. */
    Reading ofErrorRate(DoubleUnaryOperator conversion) {
        return ofRequests(
                stats -> conversion.applyAsDouble(stats.errorRate()),
                stats -> "with " + Amounts.count(stats.failed()) + " of " + formatRequestCount(stats) + " failed");
    }

    private static String formatRequestCount(RequestStats stats) {
        return Amounts.count(stats.count(), "request");
    }

    Reading requestCount() {
        return Reading.of((double) stats().count());
    }

    Reading throughput() {
        // Unchecked requests count, so that the value is an upper bound.
        long successCount = stats().count() - stats().failed();
        String basis = (stats().unchecked() > 0 ? "from at most " : "from ")
                + Amounts.count(successCount, "successful request");
        return seconds(periods) > 0
                ? unlessUnchecked(Reading.of(successCount / seconds(periods), basis))
                : Reading.none("the clients did not run in the selected time");
    }

    Reading outage() {
        var outages = RequestGroup.outagesOf(requests, declared);
        double seconds = seconds(Period.union(outages.stream()
                .map(outage -> new Period(outage.from(), outage.until()))
                .toList()));
        return ofRequests(any -> seconds, any -> "in " + Amounts.count(outages.size(), "outage"));
    }

    /** Returns a function of the number of reads that can have missed data, and of the number of all reads. */
    Reading ofIncompleteReads(DoubleBinaryOperator statistic) {
        var all = declared.combineWith(requests);
        long reads = MeasuredRequest.count(all, request -> request.type().isRead());
        long incomplete = MeasuredRequest.count(all, MeasuredRequest::canMissData);
        return reads == 0
                ? Reading.none("no read matched; check that the clients read during the selected time")
                : Reading.of(
                        statistic.applyAsDouble((double) incomplete, (double) reads),
                        "with " + Amounts.count(incomplete) + " of " + Amounts.count(reads, "read") + " incomplete");
    }

    /** The successful reads of single keys, and the stale ones among them. */
    record Staleness(long reads, long staleReads, Duration maxAge) {}

    Reading ofStaleness(ToDoubleFunction<Staleness> statistic) {
        long reads = 0;
        long staleReadCount = 0;
        var maxAge = Duration.ZERO;
        for (var request : requests) {
            boolean isKeyRead =
                    request.type() == RequestType.READ && request.content().isPresent();
            if (isKeyRead && request.isSuccess()) {
                var age = request.staleness().orElse(Duration.ZERO);
                reads += request.weight();
                staleReadCount += request.staleness().isPresent() ? request.weight() : 0;
                maxAge = age.compareTo(maxAge) > 0 ? age : maxAge;
            }
        }
        if (reads == 0) {
            return Reading.none("no read of a key succeeded"
                    + (declared.isEmpty() ? "" : "; only a workload on rows can find stale reads"));
        }
        var detail = "with " + Amounts.count(staleReadCount) + " of " + Amounts.count(reads, "read") + " stale";
        return Reading.of(statistic.applyAsDouble(new Staleness(reads, staleReadCount, maxAge)), detail);
    }
}
