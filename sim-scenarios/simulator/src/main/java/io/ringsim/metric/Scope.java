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
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The periods and the requests of a run over which a metric is computed, and the computations. Not thread-safe. */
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
        return new Scope(run, run.whole(), List.of(), DeclaredRequests.NONE);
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
        return Period.spanning(activePeriods).map(List::of).orElse(run.whole());
    }

    /** Returns the time since an instant, and the requests that have ended in it. Does not read the older requests. */
    static Scope since(Duration start, Measurements run) {
        var recent = new ArrayList<MeasuredRequest>();
        for (var source : run.requests()) {
            for (int i = source.size() - 1; i >= 0 && source.get(i).ended().compareTo(start) > 0; i--) {
                recent.add(source.get(i));
            }
        }
        recent.sort(Comparator.comparing(MeasuredRequest::arrival));
        var periods = List.of(new Period(start, run.now()));
        return new Scope(run, periods, recent, run.declared().in(periods));
    }

    /** Returns the part of this scope that is in all of the groups. */
    Scope narrow(Map<Dimension, String> groups) {
        var selectedPeriods = periods;
        var selectedDeclared = declared;
        Predicate<MeasuredRequest> filter = request -> true;
        for (var group : groups.entrySet()) {
            filter = filter.and(group.getKey().select(group.getValue(), run.steps()));
            selectedDeclared = selectedDeclared.in(group.getKey(), group.getValue(), run.steps());
            if (group.getKey().isPhase()) {
                selectedPeriods = Period.intersect(
                        selectedPeriods, group.getKey().periods(group.getValue(), run.steps(), run.now()));
            }
        }

        // Workloads stop before the extension, so only declared traffic is active in that time.
        boolean excludesDeclaredTraffic = selectedDeclared.isEmpty() && !declared.isEmpty();
        if (excludesDeclaredTraffic && !run.extension().isEmpty()) {
            selectedPeriods = Period.intersect(selectedPeriods, activeTime(run, requests, selectedDeclared));
        }
        return new Scope(run, selectedPeriods, requests.stream().filter(filter).toList(), selectedDeclared);
    }

    /**
     * Passes windows of this scope to a consumer, in time order. A period that is shorter than a window is one window.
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
                    consumer.accept(window, in(window, window.until()));
                }
            }
            var last = new Period(lastStart, period.until()).intersect(period);
            consumer.accept(last, in(last, last.until().plusNanos(1)));
        }
    }

    /** Returns this scope without the copies of failed requests. In a short window, one copy would be a high error rate. */
    Scope withoutEstimatedFailures() {
        var keptRequests = requests.stream()
                .filter(request -> request.isSuccess() || request.standsFor() == 0)
                .toList();
        return new Scope(run, periods, keptRequests, declared);
    }

    /** Returns one window, with the requests that arrive from its start and before the given time. */
    Scope in(Period window, Duration arrivalsBefore) {
        return new Scope(
                run,
                List.of(window),
                requests.subList(indexOf(window.from()), indexOf(arrivalsBefore)),
                declared.in(List.of(window)));
    }

    /** Returns the index of the first request that does not arrive before a time. */
    private int indexOf(Duration time) {
        return Gauge.firstIndex(requests, request -> request.arrival().compareTo(time) >= 0);
    }

    boolean isEmpty() {
        return periods.isEmpty();
    }

    Gauges gauges() {
        return run.gauges();
    }

    DiskGauges disks(String node) {
        return run.disks().of(node);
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
        return Reading.of(secondsOutsideExtension(gauges().missingReplicas.atLeast(1, periods)));
    }

    /** Returns the mean duration of the operations of one kind that have completed in this scope. */
    Reading operationDuration(String name) {
        var completed = new ArrayList<Period>();
        for (var operation : run.operations()) {
            if (operation.name().equals(name) && operation.isCompleted()) {
                completed.add(operation.period());
            }
        }
        return meanDuration(completed, "no " + name + " has completed");
    }

    Reading stepDuration(String label) {
        var stepPeriods = RequestGroup.stepsNamed(label, run.steps()).stream()
                .map(step -> new Period(step.started(), step.ended()))
                .toList();
        return meanDuration(stepPeriods, "the step " + label + " has not run");
    }

    private Reading meanDuration(List<Period> intervals, String emptyReason) {
        var ended =
                intervals.stream().filter(period -> contains(period.until())).toList();
        if (ended.isEmpty()) {
            return Reading.none(emptyReason + (intervals.isEmpty() ? "" : " in that time"));
        }
        return Reading.of(
                secondsOutsideExtension(ended) / ended.size(),
                ended.size() > 1 ? "as the mean of " + ended.size() : "");
    }

    /** Returns the time of this scope that lies between the start of the first operation and the end of the last. */
    Reading operationsDuration() {
        var operationPeriods =
                run.operations().stream().map(Measurements.Operation::period).toList();
        return Period.spanning(operationPeriods)
                .map(span -> Reading.of(seconds(Period.intersect(periods, List.of(span)))))
                .orElse(Reading.none("no operation has run"));
    }

    /**
     * Returns a total of the sessions. Each session counts with the fraction of its time that lies in this scope.
     *
     * @param node the only node that counts, or an empty string for all
     */
    Reading ofSessions(String node, ToDoubleFunction<Measurements.Session> amount) {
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

    /** A bound on the retries of a run that streams nothing would be met without checking anything. */
    Reading retries(String node) {
        return run.sessions().isEmpty()
                ? Reading.none("nothing was streamed")
                : ofSessions(node, Measurements.Session::retries);
    }

    Reading peak(Gauge gauge) {
        return gauge.peak(periods).map(this::readingWithTime).orElse(Reading.none(gauge.emptyReason));
    }

    Reading end(Gauge gauge) {
        return gauge.end(periods).map(Scope::readingOf).orElse(Reading.none(gauge.emptyReason));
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
        return gauge.end(periods).isEmpty()
                ? Reading.none(gauge.emptyReason)
                : Reading.of(seconds(gauge.atLeast(threshold, periods)));
    }

    /** The time so far would understate the time that the rest of the hints need. */
    Reading drainTime() {
        var draining = gauges().drainingHints;
        boolean isCutShort = contains(run.now()) && end(draining).value() > 0;
        return isCutShort
                ? Reading.none(
                        "hints are still being delivered; add a step that waits, with when: \"pending_hints.end < 1\"")
                : timeAtLeast(1, draining);
    }

    /** Returns a statistic of the requests, which has no value without a request. */
    private Reading ofRequests(ToDoubleFunction<RequestStats> statistic, Function<RequestStats, String> detail) {
        if (stats().count() == 0) {
            return Reading.none("no request matched; check that the clients run during the selected time");
        }
        return Reading.of(statistic.applyAsDouble(stats()), detail.apply(stats()));
    }

    RequestStats stats() {
        if (stats == null) {
            stats = RequestStats.of(declared.addedTo(requests), any -> true);
        }
        return stats;
    }

    /**
     * Returns whether the requests can decide an upper bound: they are so many that one may exceed it, or several do.
     *
     * @param allowedShare the share of the requests that may exceed the bound
     */
    boolean canDecide(double allowedShare, Predicate<MeasuredRequest> exceedsBound) {
        boolean areEnough = allowedShare == 0 || stats().count() >= Math.round(1 / allowedShare) || !declared.isEmpty();
        return stats().count() > 0 && (areEnough || MeasuredRequest.count(requests, exceedsBound) > MAX_OUTLIERS);
    }

    Reading latency(Function<RequestStats, Duration> statistic) {
        return ofRequests(
                stats -> statistic.apply(stats).toNanos() / 1e6,
                stats -> declared.series().isEmpty() ? "over " + requests(stats) : "");
    }

    Reading failed() {
        return ofRequests(RequestStats::failed, stats -> "of " + requests(stats));
    }

    Reading ofErrorRate(DoubleUnaryOperator conversion) {
        return ofRequests(
                stats -> conversion.applyAsDouble(stats.errorRate()),
                stats -> "with " + Amounts.count(stats.failed()) + " of " + requests(stats) + " failed");
    }

    private static String requests(RequestStats stats) {
        return Amounts.count(stats.count(), "request");
    }

    Reading requestCount() {
        return Reading.of((double) stats().count());
    }

    Reading throughput() {
        long succeeded = stats().succeeded();
        return seconds(periods) > 0
                ? Reading.of(succeeded / seconds(periods), "from " + Amounts.count(succeeded, "successful request"))
                : Reading.none("the clients did not run in the selected time");
    }

    Reading outage() {
        var outages = RequestGroup.outagesOf(requests, declared);
        double seconds = seconds(Period.union(outages.stream()
                .map(outage -> new Period(outage.from(), outage.until()))
                .toList()));
        return ofRequests(any -> seconds, any -> "in " + Amounts.count(outages.size(), "outage"));
    }

    /** The successful reads of single keys, and the stale ones among them. */
    record Staleness(long reads, long stale, Duration oldest) {}

    Reading ofStaleness(ToDoubleFunction<Staleness> statistic) {
        long reads = 0;
        long stale = 0;
        var oldest = Duration.ZERO;
        for (var request : requests) {
            boolean isKeyRead =
                    request.type() == RequestType.READ && request.content().isPresent();
            if (isKeyRead && request.isSuccess()) {
                var age = request.staleness().orElse(Duration.ZERO);
                reads += request.weight();
                stale += request.staleness().isPresent() ? request.weight() : 0;
                oldest = age.compareTo(oldest) > 0 ? age : oldest;
            }
        }
        if (reads == 0) {
            return Reading.none("no read of a key succeeded"
                    + (declared.isEmpty() ? "" : "; only a workload on rows can find stale reads"));
        }
        var detail = "with " + Amounts.count(stale) + " of " + Amounts.count(reads, "read") + " stale";
        return Reading.of(statistic.applyAsDouble(new Staleness(reads, stale, oldest)), detail);
    }
}
