package io.ringsim.metric;

import io.ringsim.metric.RequestGroup.Dimension;
import io.ringsim.workload.MeasuredRequest;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * A row of the {@link MetricTable}, applied to a part of a run. Immutable.
 *
 * @param metric the metric, whose name and description include the subject and the group
 * @param subject the operation, step, keyspace or node that the row is about; empty if it needs none
 * @param groups the groups in which a request must be. The phases among them also select the time.
 */
public record MetricQuery(MetricTable.Row row, Metric metric, String subject, SortedMap<Dimension, String> groups) {
    /** Windows overlap, so that a burst on the border of two of them is not split in half. */
    private static final int WINDOWS_PER_LENGTH = 4;

    /** The time at the end of the run over which {@link #readFinalState} measures. */
    private static final Duration FINAL_TIME = Duration.ofSeconds(10);

    /** A mean needs as many requests as the percentile that leaves out this share. */
    private static final double TAIL_OF_MEAN = 0.05;

    /** Returns this query for the requests and the time that are also in the given groups. */
    public MetricQuery in(Map<Dimension, String> extraGroups) {
        var allGroups = new TreeMap<>(groups);
        allGroups.putAll(extraGroups);
        return new MetricQuery(row, metric, subject, allGroups);
    }

    /** Returns this query for one node. Only streams and disk space distinguish nodes. */
    public MetricQuery on(String node) {
        return new MetricQuery(row, metric, node, groups);
    }

    /** Returns the metric, under the name of its group of requests if it has exactly one. */
    public Metric namedMetric() {
        if (row.statistic().isEmpty() || groups.size() != 1) {
            return metric;
        }
        var groupName = RequestGroup.word(groups.values().iterator().next());
        return MetricTable.query(row, groups.firstKey(), groupName).metric();
    }

    public boolean isOfDiskSpace() {
        return row.source() == MetricTable.Source.NODES || metric.name().startsWith("disk_used.");
    }

    /** Returns a bound in the metric's unit, for error messages. */
    public String example() {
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

    /** Returns the value over the most recent time. A request counts if it has ended in that time. */
    public Reading readLast(Duration length, Measurements run) {
        if (row.source() == MetricTable.Source.REQUESTS && run.now().compareTo(length) < 0) {
            return Reading.none("the clients have not run for a whole window yet");
        }
        var start = run.now().compareTo(length) > 0 ? run.now().minus(length) : Duration.ZERO;
        return read(Scope.since(start, run).narrow(groups));
    }

    /** Passes the value in each window of a length to a consumer. The windows overlap. */
    public void slide(Duration length, Measurements run, BiConsumer<Period, Reading> consumer) {
        var step = length.dividedBy(WINDOWS_PER_LENGTH);
        scope(run)
                .withoutEstimatedFailures()
                .forEachWindow(length, step, (window, scope) -> consumer.accept(window, read(scope)));
    }

    /**
     * Returns a latency, an error rate or an availability in each phase of the run. A phase whose requests are too few to decide
     * the given bound has no value, and is left out if it is shorter than a second.
     */
    public Map<Phase, Reading> readPhases(double bound, Measurements run) {
        var wholeRun = scope(run);
        var readings = new EnumMap<Phase, Reading>(Phase.class);
        run.phases().forEach((phase, period) -> {
            var scope = wholeRun.in(period, period.until());
            boolean isAfterWithDeclaredTraffic =
                    phase == Phase.AFTER && !run.declared().series().isEmpty();
            if (canDecide(scope, bound)) {
                readings.put(phase, read(scope));
            } else if (period.length().toSeconds() > 0 || isAfterWithDeclaredTraffic) {
                readings.put(phase, Reading.none("too few requests"));
            }
        });
        return readings;
    }

    /** Passes the value in each of the {@linkplain Phase#parts parts of the phases} that can decide a bound to a consumer. */
    public void readParts(double bound, Measurements run, BiConsumer<Period, Reading> consumer) {
        var wholeRun = scope(run).withoutEstimatedFailures();
        for (var part : Phase.parts(run.changes(), run.now())) {
            var scope = wholeRun.in(part, part.until());
            if (canDecide(scope, bound)) {
                consumer.accept(part, read(scope));
            }
        }
    }

    private boolean canDecide(Scope scope, double bound) {
        var statistic = row.statistic().orElseThrow();
        double allowedShare = switch (statistic) {
            case ERROR_RATE -> bound / 100;
            case AVAILABILITY -> 1 - bound / 100;
            case MEAN -> TAIL_OF_MEAN;
            default -> 1 - statistic.quantile();
        };
        Predicate<MeasuredRequest> exceedsBound = metric.unit() == Metric.Unit.PERCENT
                ? request -> !request.isSuccess()
                : request -> request.latency().toNanos() / 1e6 > bound;
        return scope.canDecide(allowedShare, exceedsBound);
    }

    /** Returns the value in the state in which declared traffic has left the ring. That state would last, however short its part of the run. */
    public Optional<Reading> readFinalState(Measurements run) {
        for (var extension : run.extension()) {
            var finalPeriod = new Period(extension.until().minus(FINAL_TIME), extension.until()).intersect(extension);
            var reading = read(scope(run).in(finalPeriod, finalPeriod.until()));
            if (reading.hasValue()) {
                return Optional.of(new Reading(reading.value(), "at the end", Optional.of(finalPeriod.from())));
            }
        }
        return Optional.empty();
    }

    /** Returns the time since its first request in which the selected datacenter had no coordinator, so that its declared requests went elsewhere. */
    public Duration timeWithoutCoordinator(Measurements run) {
        var datacenter = groups.get(Dimension.DATACENTER);
        if (datacenter == null) {
            return Duration.ZERO;
        }

        var declared = run.declared();
        for (var group : groups.entrySet()) {
            if (group.getKey() != Dimension.DATACENTER) {
                declared = declared.in(group.getKey(), group.getValue(), run.steps());
            }
        }

        var localPeriods =
                declared.in(Dimension.DATACENTER, datacenter, List.of()).periodsOf(any -> true);
        var sinceFirstRequest = localPeriods.stream()
                .limit(1)
                .map(first -> new Period(first.from(), run.now()))
                .toList();
        return Period.total(declared.in(sinceFirstRequest).periodsOf(any -> true))
                .minus(Period.total(localPeriods));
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
