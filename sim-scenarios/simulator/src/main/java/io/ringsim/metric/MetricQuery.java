package io.ringsim.metric;

import io.ringsim.metric.RequestGroup.Dimension;
import io.ringsim.workload.MeasuredRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A row of the {@link MetricTable}, applied to a part of a run.
 * The map is not copied, and must not be modified.
 *
 * @param metric the metric, whose name and description include the subject and the group
 * @param subject the operation, step, keyspace or node that the row is about; empty if it needs none
 * @param groups the groups in which a request must be. The phases among them also select the time.
 */
public record MetricQuery(MetricTable.Row row, Metric metric, String subject, SortedMap<Dimension, String> groups) {
    /**
     * The number of windows that cover each instant. Windows overlap, so that no burst is split at a window's border.
     */
    private static final int OVERLAPPING_WINDOWS = 4;

    /** The time at the end of the run over which {@link #readFinalState} measures. */
    private static final Duration FINAL_TIME = Duration.ofSeconds(10);

    /**
     * The tail share used for a mean latency, which thereby needs as many requests to decide a bound as the p95 does.
     */
    private static final double TAIL_OF_MEAN = 0.05;

    /** Returns this query for the requests and the time that are also in the given groups. */
    public MetricQuery inGroups(Map<Dimension, String> extraGroups) {
        var allGroups = new TreeMap<>(groups);
        allGroups.putAll(extraGroups);
        return new MetricQuery(row, metric, subject, allGroups);
    }

    /** Returns this query for one node. Only streams and disk space distinguish nodes. */
    public MetricQuery onNode(String node) {
        return new MetricQuery(row, metric, node, groups);
    }

    /** Returns the metric, under the name of its group of requests if it has exactly one. */
    public Metric namedMetric() {
        if (row.statistic().isEmpty() || groups.size() != 1) {
            return metric;
        }
        var groupName = RequestGroup.toMetricNamePart(groups.values().iterator().next());
        return MetricTable.query(row, groups.firstKey(), groupName).metric();
    }

    /** Returns the periods that the phases among the groups select. Without a phase, that is the whole run. */
    public List<Period> periods(Measurements run) {
        return Scope.ofRing(run).narrow(groups).periods();
    }

    public boolean isOfDiskSpace() {
        return row.traits().contains(MetricTable.Trait.DISK_SPACE);
    }

    /** Makes the later readings of this metric complete enough to be compared with a bound. */
    public void prepareForBound(Measurements run) {
        if (isOfDiskSpace()) {
            run.disks().replayAllVariants();
        }
    }

    public boolean isLatency() {
        return row.statistic().filter(RequestStatistic::isLatency).isPresent();
    }

    /** Returns a sentence on the errors that this metric leaves out; empty if it counts all of them, or is not about errors. */
    public Optional<String> describeUnchecked(Measurements run) {
        if (row.statistic().filter(RequestStatistic::countsIncompleteReads).isPresent()) {
            return run.declared().describeUncountedReads();
        }
        return row.statistic()
                .filter(RequestStatistic::countsErrors)
                .flatMap(any -> scope(run).describeUnchecked());
    }

    /** Returns a bound in the metric's unit, for error messages. */
    public String exampleBound() {
        return metric.unit().example;
    }

    /** Parses a bound in the metric's unit. */
    public double parse(String text) {
        return metric.parse(text);
    }

    /** Returns the value over the whole run so far. */
    public Reading read(Measurements run) {
        return read(scope(run));
    }

    /** Returns whether this query selects the time after a step, which each further step with that label postpones. */
    public boolean isAfter(String label) {
        return groups.containsKey(Dimension.AFTER) && RequestGroup.isNamed(label, groups.get(Dimension.AFTER));
    }

    /**
     * Returns the time before which the rest of the run cannot change the data of this metric.
     *
     * @param requestsOpenSince the arrival of the oldest open request, if there is one
     */
    public Duration finalUntil(Measurements run, Optional<Duration> requestsOpenSince) {
        Stream<Duration> openSince = switch (row.source()) {
            case REQUESTS ->
                Stream.concat(
                        requestsOpenSince.stream(),
                        Scope.ofClients(run).periods().stream().map(Period::until));
            // The total of a session is spread over its whole time, which an open session does not know yet.
            case SESSIONS ->
                run.sessions().stream()
                        .map(Measurements.Session::period)
                        .filter(period -> period.until().equals(run.now()))
                        .map(Period::from);
            // A utilization is a mean over at least a second.
            case GAUGES -> Stream.of(run.now().minusSeconds(1));
            default -> Stream.empty();
        };
        return openSince.min(Comparator.naturalOrder()).orElse(run.now());
    }

    /**
     * Returns the least value that the whole run can have. It has no value if the metric can fall.
     *
     * @param finalUntil the result of {@link #finalUntil}
     */
    public Reading readLowerBound(Duration finalUntil, Measurements run) {
        if (row.growth() == MetricTable.Growth.NONE) {
            return Reading.none("the value can fall");
        }
        boolean onlyRises = switch (row.source()) {
            // An open request that succeeds splits an outage.
            case REQUESTS -> !row.statistic().equals(Optional.of(RequestStatistic.OUTAGE));
            case SESSIONS -> groups.isEmpty();
            default -> row.growth() == MetricTable.Growth.PEAK;
        };
        return read(onlyRises ? scope(run) : scope(run).until(finalUntil));
    }

    /** Returns the value over the most recent time. A request counts if it has ended in that time. */
    public Reading readLast(Duration length, Measurements run) {
        if (row.source() == MetricTable.Source.REQUESTS && run.now().compareTo(length) < 0) {
            return Reading.none("the clients have not run for a whole window yet");
        }
        var start = run.now().compareTo(length) > 0 ? run.now().minus(length) : Duration.ZERO;
        return read(Scope.ofTimeSince(start, run).narrow(groups));
    }

    /** Passes the value in each window of a length to a consumer. The windows overlap. */
    public void readWindows(Duration length, Measurements run, BiConsumer<Period, Reading> consumer) {
        var step = length.dividedBy(OVERLAPPING_WINDOWS);
        scope(run)
                .withoutEstimatedFailures()
                .forEachWindow(length, step, (window, scope) -> consumer.accept(window, read(scope)));
    }

    /**
     * Returns a latency, an error rate or an availability for each phase of the run. A phase with too few requests to
     * decide the given bound has a reading without a value. Such a phase is left out if it is shorter than a second,
     * unless it is the phase after the change, for a latency or in a run with declared traffic.
     */
    public Map<Phase, Reading> readPhases(double bound, Measurements run) {
        var wholeRun = scope(run);
        var readings = new EnumMap<Phase, Reading>(Phase.class);
        for (var entry : run.phases().entrySet()) {
            var phase = entry.getKey();
            var period = entry.getValue();
            var scope = wholeRun.inWindow(period, period.until());
            boolean isExtended = isLatency() || !run.declared().series().isEmpty();
            if (canDecide(scope, bound)) {
                readings.put(phase, read(scope));
            } else if (period.length().toSeconds() > 0 || (phase == Phase.AFTER && isExtended)) {
                readings.put(phase, Reading.none("too few requests"));
            }
        }
        return readings;
    }

    /** Passes the value in each of the {@linkplain Phase#parts parts of the phases} that can decide a bound to a consumer. */
    public void readParts(double bound, Measurements run, BiConsumer<Period, Reading> consumer) {
        var wholeRun = scope(run).withoutEstimatedFailures();
        for (var part : Phase.parts(run.changes(), run.now())) {
            var scope = wholeRun.inWindow(part, part.until());
            if (canDecide(scope, bound)) {
                consumer.accept(part, read(scope));
            }
        }
    }

    /** Returns whether a scope has enough requests to tell whether this metric meets a bound. */
    private boolean canDecide(Scope scope, double bound) {
        var statistic = row.statistic().orElseThrow();
        double allowedShare = switch (statistic) {
            case ERROR_RATE, INCOMPLETE_RATE -> bound / 100;
            case AVAILABILITY -> 1 - bound / 100;
            case MEAN -> TAIL_OF_MEAN;
            default -> 1 - statistic.quantile();
        };
        Predicate<MeasuredRequest> exceedsBound = switch (statistic) {
            case ERROR_RATE, AVAILABILITY -> request -> !request.isSuccess();
            case INCOMPLETE_RATE -> MeasuredRequest::canMissData;
            default -> request -> request.latency().toNanos() / 1e6 > bound;
        };
        return scope.canDecide(allowedShare, exceedsBound);
    }

    /**
     * Returns the value in the last seconds of the {@linkplain Measurements#extension extension}, or empty if they cannot
     * decide the bound. The ring would stay in that final state, so the value matters however short that part of the run is.
     */
    public Optional<Reading> readFinalState(double bound, Measurements run) {
        for (var extension : run.extension()) {
            var finalPeriod = new Period(extension.until().minus(FINAL_TIME), extension.until()).intersect(extension);
            var scope = scope(run).inWindow(finalPeriod, finalPeriod.until());
            var reading = read(scope);
            if (reading.hasValue() && canDecide(scope, bound)) {
                return Optional.of(new Reading(reading.value(), "at the end", Optional.of(finalPeriod.from())));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns for how long the selected datacenter got no declared requests, because its clients had moved or failed
     * over. Only the time after the datacenter's first request counts. Returns zero if no datacenter is selected.
     */
    public Duration timeWithoutCoordinator(Measurements run) {
        var datacenter = groups.get(Dimension.DATACENTER);
        if (datacenter == null) {
            return Duration.ZERO;
        }

        var declared = run.declared();
        for (var group : groups.entrySet()) {
            if (group.getKey() != Dimension.DATACENTER) {
                declared = declared.inGroup(group.getKey(), group.getValue(), run.steps());
            }
        }

        var localPeriods =
                declared.inGroup(Dimension.DATACENTER, datacenter, List.of()).periodsOf(any -> true);
        var sinceFirstRequest = localPeriods.stream()
                .limit(1)
                .map(first -> new Period(first.from(), run.now()))
                .toList();
        return Period.totalLength(declared.inPeriods(sinceFirstRequest).periodsOf(any -> true))
                .minus(Period.totalLength(localPeriods));
    }

    Reading read(Scope scope) {
        return scope.isEmpty() && row.source() != MetricTable.Source.REQUESTS
                ? Reading.none("the selected time is empty; check that its steps run")
                : row.formula().apply(scope, subject);
    }

    private Scope scope(Measurements run) {
        var unfiltered = row.source() == MetricTable.Source.REQUESTS ? Scope.ofClients(run) : Scope.ofRing(run);
        return unfiltered.narrow(groups);
    }
}
