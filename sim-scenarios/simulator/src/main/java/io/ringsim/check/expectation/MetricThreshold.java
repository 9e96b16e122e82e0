package io.ringsim.check.expectation;

import io.ringsim.data.Amounts;
import io.ringsim.history.Risks;
import io.ringsim.history.RunEvent;
import io.ringsim.input.Units;
import io.ringsim.metric.Bound;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricQuery;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.Period;
import io.ringsim.metric.Phase;
import io.ringsim.metric.Reading;
import io.ringsim.metric.RequestGroup;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Expectation.Finding;
import io.ringsim.scenario.Expectation.Premise;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.Step;
import io.ringsim.verdict.Warning;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Expects a metric to be within bounds. The expectation fails if the run has no value for the metric. {@link
 * ThresholdReader} defines the syntax.
 *
 * <p>An <em>SLO</em> is an upper bound on the mean latency, a latency percentile, the error rate or the share of
 * incomplete reads, or a lower bound on availability.
 * So that an average cannot hide a bad period, an SLO must also hold in each phase of the run, during
 * each step, and in the ring's final state. If tables declare background traffic, a bound on errors must also hold
 * for the workloads alone. A latency is always that of the workloads.
 *
 * @param metric the name of the metric
 * @param min the inclusive lower bound as written in the scenario; its unit selects among metrics of the same name
 * @param max the inclusive upper bound, in the same form
 * @param selector the requests and the period that count
 * @param node the only node that counts; empty for all nodes
 * @param window if present, the metric must be within the bounds in every window of this length
 */
public record MetricThreshold(
        String metric,
        Optional<String> min,
        Optional<String> max,
        RequestSelector selector,
        Optional<NodeId> node,
        Optional<Duration> window)
        implements Expectation {
    /**
     * The tolerance of comparisons. In floating point, an availability of exactly 99.9% can fall just below that bound.
     */
    private static final double TOLERANCE = 1e-9;

    /** The resolution at which a gauge is recorded for a threshold that selects a phase but has no window. */
    private static final Duration PHASE_RESOLUTION = Duration.ofSeconds(10);

    /**
     * Returns the metric in the unit of the bounds.
     *
     * @throws io.ringsim.input.MalformedTextException if the bounds are not in the metric's unit
     */
    public MetricQuery query(MetricTable table) {
        List<String> bounds = Stream.concat(min.stream(), max.stream()).toList();
        var query = table.find(metric, bounds).inGroups(selector.groups());
        return node.isPresent() ? query.onNode(node.get().value()) : query;
    }

    /**
     * Returns a warning if this threshold limits the peak disk use and holds in this run, but would fail with the
     * worst-case SSTable sizes.
     */
    public Optional<Warning> uncertaintyWarning(Observations run) {
        var query = query(run.measurements().table());
        if (max.isEmpty() || !query.isOfDiskSpace() || query.row().growth() != MetricTable.Growth.PEAK) {
            return Optional.empty();
        }
        var subject =
                Optional.of(query.subject()).filter(name -> !name.isEmpty()).map(NodeId::new);
        var worstCase =
                new MetricThreshold(MetricTable.WORST_DISK, Optional.empty(), max, selector, subject, Optional.empty());
        var worst = worstCase.evaluate(run);
        if (worst.holds() || !evaluate(run).holds()) {
            return Optional.empty();
        }
        return Optional.of(Risks.uncertainPeak(worst.detail(), max.get()));
    }

    /** Returns the amount by which a value is outside the bounds; negative inside them. */
    private double excess(MetricQuery query, double value) {
        double below = min.map(query::parse).orElse(Double.NEGATIVE_INFINITY) - value;
        double above = value - max.map(query::parse).orElse(Double.POSITIVE_INFINITY);
        return Math.max(below, above);
    }

    @Override
    public Optional<Duration> resolution() {
        boolean isSampled = MetricTable.BUILT_IN.find(metric).stream()
                .anyMatch(query -> query.row().source() == MetricTable.Source.GAUGES);
        boolean isOfPart = window.isPresent() || !selector.groups().isEmpty();
        return isSampled && isOfPart ? Optional.of(window.orElse(PHASE_RESOLUTION)) : Optional.empty();
    }

    @Override
    public boolean needsEveryRequest() {
        return MetricTable.BUILT_IN.find(metric).stream()
                .flatMap(query -> query.row().statistic().stream())
                .anyMatch(statistic -> statistic.needsEveryRequest(window.isPresent()));
    }

    @Override
    public boolean isMetricBound() {
        return true;
    }

    /** Returns whether this is an upper bound on the latency of a workload that applies after the last change, too. */
    public boolean boundsFinalLatencyOf(String workload) {
        for (var query : MetricTable.BUILT_IN.find(metric)) {
            var groups = query.inGroups(selector.groups()).groups();
            boolean endsEarlier = groups.containsKey(RequestGroup.Dimension.BEFORE)
                    || groups.containsKey(RequestGroup.Dimension.DURING);
            if (query.isLatency() && max.isPresent() && !endsEarlier) {
                return workload.equals(groups.getOrDefault(RequestGroup.Dimension.WORKLOAD, workload));
            }
        }
        return false;
    }

    /** Errors that were not counted can only make a value worse. The result stands only if they cannot change it. */
    @Override
    public Optional<String> uncheckedReason(Observations run) {
        var measurements = run.measurements();
        var query = query(measurements.table());
        boolean limitsErrors = (signOfWorse(query) > 0 ? max : min).isPresent();
        return query.describeUnchecked(measurements).filter(any -> {
            var finding = evaluate(run);
            return finding.holds() ? limitsErrors : finding.missed().isEmpty();
        });
    }

    /** Returns the bound that must hold in each phase; empty unless this is an SLO without its own window or phase. */
    private Optional<Double> boundOfPhases(MetricQuery query) {
        boolean namesPeriod =
                window.isPresent() || query.groups().keySet().stream().anyMatch(RequestGroup.Dimension::isPhase);
        return namesPeriod ? Optional.empty() : boundOfSlo(query);
    }

    private Optional<Double> boundOfSlo(MetricQuery query) {
        return query.row()
                .statistic()
                .flatMap(statistic -> switch (statistic) {
                    case MEAN, P50, P95, P99, P999, ERROR_RATE, INCOMPLETE_RATE -> max;
                    case AVAILABILITY -> min;
                    default -> Optional.<String>empty();
                })
                .map(query::parse);
    }

    /**
     * Returns the reading by which an SLO is judged. This is the first of the following readings that is outside the
     * bounds: the worst phase, the final state, and the worst part of a phase. If none is, it is the worst phase. The
     * detail of the reading names the phases that had too few requests to be checked.
     *
     * @param bound the SLO bound. If the threshold also has the opposite bound, that one applies only to the whole run.
     */
    private Reading worstSloReading(MetricQuery query, Reading wholeRun, double bound, Measurements run) {
        var readingsByPhase = query.readPhases(bound, run);
        var worst = missesOppositeBound(query, wholeRun, bound)
                ? wholeRun
                : worstPhaseReading(query, wholeRun, readingsByPhase, run);
        if (isWithinBounds(query, worst)) {
            worst = query.readFinalState(bound, run)
                    .filter(last -> isWorseThan(query, last, bound))
                    .orElse(worst);
        }
        if (isWithinBounds(query, worst)) {
            worst = worstPartBeyond(query, bound, run, worst);
        }
        return new Reading(worst.value(), worst.detail() + describeUncheckedPhases(readingsByPhase), worst.at());
    }

    /** Returns whether a reading is outside the bounds although it is better than the SLO bound. */
    private boolean missesOppositeBound(MetricQuery query, Reading reading, double sloBound) {
        int sign = signOfWorse(query);
        return excess(query, reading.value()) > TOLERANCE && sign * reading.value() < sign * sloBound;
    }

    /**
     * Returns the reading of the phase with the worst value, with the phase added to its detail. Returns the reading of
     * the whole run instead if all phases have that same value, or if all are better.
     */
    private static Reading worstPhaseReading(
            MetricQuery query, Reading wholeRun, Map<Phase, Reading> readingsByPhase, Measurements run) {
        boolean phasesDiffer = readingsByPhase.values().stream()
                .anyMatch(reading -> reading.hasValue() && reading.value() != wholeRun.value());
        if (!phasesDiffer) {
            return wholeRun;
        }
        int sign = signOfWorse(query);
        var worst = wholeRun;
        for (var entry : readingsByPhase.entrySet()) {
            var phase = entry.getKey();
            var reading = entry.getValue();
            if (reading.hasValue() && sign * reading.value() >= sign * worst.value()) {
                var from = Objects.requireNonNull(run.phases().get(phase)).from();
                worst = new Reading(
                        reading.value(), (reading.detail() + " " + phase.describe()).strip(), Optional.of(from));
            }
        }
        return worst;
    }

    /** Names the phases that have no value. Returns an empty string if every phase has one. */
    private static String describeUncheckedPhases(Map<Phase, Reading> readingsByPhase) {
        var text = new StringJoiner(" or ", "; not checked ", " (too few requests)").setEmptyValue("");
        readingsByPhase.forEach((phase, reading) -> {
            if (!reading.hasValue()) {
                text.add(phase.word());
            }
        });
        return text.toString();
    }

    /** Returns the reading of the worst part of the run that misses the bound, or the fallback if no part does. */
    private Reading worstPartBeyond(MetricQuery query, double bound, Measurements run, Reading fallback) {
        var worst = new WorstWindow(query, fallback);
        query.readParts(bound, run, (part, reading) -> {
            if (isWorseThan(query, reading, bound)) {
                worst.add(part, reading);
            }
        });
        return worst.reading;
    }

    private boolean isWithinBounds(MetricQuery query, Reading reading) {
        return excess(query, reading.value()) <= TOLERANCE;
    }

    private static boolean isWorseThan(MetricQuery query, Reading reading, double bound) {
        return signOfWorse(query) * (reading.value() - bound) > TOLERANCE;
    }

    /** Returns 1 if higher values of the metric are worse, and -1 otherwise. */
    private static int signOfWorse(MetricQuery query) {
        return query.metric().direction() == Metric.Direction.LOWER_IS_BETTER ? 1 : -1;
    }

    /**
     * Returns whether the result depends on a gauge's exact value in each window. An upper bound on a peak does not,
     * because the highest peak of all windows is the peak of the whole run.
     */
    boolean needsEveryUpdate() {
        boolean isHighestPeak = min.isEmpty()
                && MetricTable.BUILT_IN.find(metric).stream()
                        .allMatch(query -> query.row().growth() == MetricTable.Growth.PEAK);
        return window.isPresent() && resolution().isPresent() && !isHighestPeak;
    }

    @Override
    public Premise premise() {
        var sources = MetricTable.BUILT_IN.find(metric).stream()
                .map(query -> query.row().source());
        boolean isOfPlacement = sources.anyMatch(
                source -> source == MetricTable.Source.SESSIONS || source == MetricTable.Source.KEYSPACES);
        return isOfPlacement && min.isEmpty() && selector.groups().isEmpty() ? Premise.RING : Premise.TIMELINE;
    }

    @Override
    public Finding evaluate(Observations run) {
        var measurements = run.measurements();
        if (query(measurements.table()).isLatency()) {
            return evaluate(run, measurements.withoutDeclared(), /* suffix= */ "");
        }
        var overallFinding = evaluate(run, measurements, /* suffix= */ "");
        boolean isSlo = (min.isEmpty() || max.isEmpty())
                && boundOfSlo(query(measurements.table())).isPresent();
        boolean hasDeclaredTraffic = !measurements.declared().series().isEmpty();
        if (overallFinding.missed().isPresent() || !isSlo || !hasDeclaredTraffic) {
            return overallFinding;
        }
        // Declared traffic has far more requests than the workloads, and would hide all of the workloads' failures.
        var workloadFinding = evaluate(run, measurements.withoutDeclared(), "; in the workloads");
        return workloadFinding.missed().isPresent() ? workloadFinding : overallFinding;
    }

    /**
     * Evaluates the threshold against the given measurements.
     *
     * @param suffix the text to append to the detail of a finding that has a value
     */
    private Finding evaluate(Observations run, Measurements measurements, String suffix) {
        var query = query(measurements.table());
        query.prepareForBound(measurements);
        var reading = worstReading(query, measurements);
        boolean isOfClients = query.row().source() == MetricTable.Source.REQUESTS;
        boolean isComplete = isOfClients && measurements.declared().series().isEmpty() && run.hasEndedRequests();
        if (!reading.hasValue()) {
            return new Finding(
                    name(), /* holds= */ false, /* isOpen= */ !isComplete, "no value, because " + reading.detail());
        }

        boolean holds = isWithinBounds(query, reading);
        var timeWithoutCoordinator = query.timeWithoutCoordinator(measurements);
        if (holds && timeWithoutCoordinator.toSeconds() > 0) {
            var detail = "no value for " + Amounts.duration(timeWithoutCoordinator)
                    + ", because the clients used another datacenter; remove dc to judge clients that move or fail over";
            return new Finding(name(), /* holds= */ false, /* isOpen= */ false, detail);
        }
        if (holds) {
            var detail = withDetail(query.metric().format(reading.value()), reading) + suffix;
            return new Finding(name(), /* holds= */ true, /* isOpen= */ !isComplete, detail);
        }
        return failure(query, reading, /* isOpen= */ !isComplete && !staysOutside(query, run, measurements), suffix);
    }

    /** Returns whether the metric is outside the bounds whatever the open requests, sessions and pending steps do. */
    private boolean staysOutside(MetricQuery query, Observations run, Measurements measurements) {
        if (run.pendingSteps().stream().map(Step::label).anyMatch(query::isAfter)) {
            return false;
        }
        var until = query.finalUntil(measurements, run.requestsOpenSince());
        boolean isOfWholeTime = window.isEmpty() || query.row().growth() == MetricTable.Growth.PEAK;
        if (isOfWholeTime && isAbove(query, query.readLowerBound(until, measurements))) {
            return true;
        }
        var worst = new WorstWindow(query, Reading.none("no window has ended"));
        window.ifPresent(length -> query.readWindows(length, measurements, (period, reading) -> {
            if (period.until().compareTo(until) < 0) {
                worst.add(period, reading);
            }
        }));
        return worst.worstExcess > TOLERANCE;
    }

    private boolean isAbove(MetricQuery query, Reading reading) {
        return max.isPresent() && reading.hasValue() && reading.value() - query.parse(max.get()) > TOLERANCE;
    }

    /** Returns the finding for a reading that is outside the bounds. */
    private Finding failure(MetricQuery query, Reading reading, boolean isOpen, String suffix) {
        double value = reading.value();
        boolean isAbove = isAbove(query, reading);
        double bound = query.parse((isAbove ? max : min).orElseThrow());
        var text = query.metric().format(value);
        if (text.equals(query.metric().format(bound))) {
            text += " (" + Metric.formatPlain(value) + ")";
        }

        boolean isOfClients = query.row().source() == MetricTable.Source.REQUESTS;
        boolean isWorse = isAbove == (query.metric().direction() == Metric.Direction.LOWER_IS_BETTER);
        var missed =
                isOfClients && isWorse ? Optional.of(new MissedThreshold(metric)) : Optional.<MissedThreshold>empty();
        var detail = withDetail(text, reading) + suffix;
        return new Finding(
                name(),
                /* holds= */ false,
                isOpen,
                detail,
                reading.at(),
                /* evidence= */ Optional.empty(),
                missed,
                /* claim= */ Optional.empty());
    }

    private static String withDetail(String value, Reading reading) {
        return (value + " " + reading.detail()).strip().replace(" ;", ";");
    }

    /** Returns the reading of the worst window or phase, if the threshold applies to each, and otherwise of the whole time. */
    private Reading worstReading(MetricQuery query, Measurements measurements) {
        var reading = query.read(measurements);
        if (window.isPresent()) {
            var worst = new WorstWindow(query, reading);
            query.readWindows(window.get(), measurements, worst::add);
            reading = worst.reading;
        }
        var phaseBound = boundOfPhases(query);
        boolean hasParts =
                measurements.phases().size() > 1 || !measurements.extension().isEmpty();
        if (phaseBound.isPresent() && reading.hasValue() && hasParts) {
            reading = worstSloReading(query, reading, phaseBound.get(), measurements);
        }
        return reading;
    }

    /** Tracks the reading of the period whose value is farthest outside the bounds, or else closest to them. */
    private final class WorstWindow {
        private final MetricQuery query;
        private Reading reading;
        private double worstExcess = Double.NEGATIVE_INFINITY;

        /** Creates a tracker whose result is the given reading until a period with a value is added. */
        WorstWindow(MetricQuery query, Reading wholeRun) {
            this.query = query;
            this.reading = wholeRun;
        }

        void add(Period period, Reading next) {
            if (next.hasValue() && excess(query, next.value()) > worstExcess) {
                worstExcess = excess(query, next.value());
                var time = " from " + Amounts.duration(period.from()) + " to " + Amounts.duration(period.until());
                reading = new Reading(next.value(), (next.detail() + time).strip(), Optional.of(period.from()));
            }
        }
    }

    /** Returns the bounds, as reports show them. */
    public Bound bound(MetricTable table) {
        var query = query(table);
        var values = Stream.concat(min.stream(), max.stream()).map(query::parse).toList();
        var prefix = node.isPresent() && query.isOfDiskSpace() ? "node." + node.get() + "." : "";
        var column = prefix + query.namedMetric().column();
        var preposition = query.row().traits().contains(MetricTable.Trait.INCOMING) ? " to " : " of ";
        return new Bound(
                name(),
                name(table.titleOf(metric).orElse(metric), preposition),
                column,
                values,
                query.subject(),
                query.isOfDiskSpace());
    }

    /** Returns the requests and the time that count, if this is a bound that reports draw: on latency or disk space. */
    public Optional<RunEvent> application(Measurements run) {
        var query = query(run.table());
        if (!query.isLatency() && !query.isOfDiskSpace()) {
            return Optional.empty();
        }
        var periods = query.periods(run).stream()
                .flatMap(period -> Stream.of(period.from(), period.until()))
                .toList();
        boolean isOfLastInstant = query.isOfDiskSpace() && query.row().growth() == MetricTable.Growth.NONE;
        if (isOfLastInstant && !periods.isEmpty()) {
            periods = Collections.nCopies(2, periods.get(periods.size() - 1));
        }
        var selectors = new TreeMap<>(query.groups());
        selectors.keySet().removeIf(RequestGroup.Dimension::isPhase);
        var workload = Objects.requireNonNullElse(selectors.remove(RequestGroup.Dimension.WORKLOAD), "");
        var level = Objects.requireNonNullElse(selectors.remove(RequestGroup.Dimension.LEVEL), "");
        return Optional.of(new RunEvent.BoundApplied(run.now(), name(), workload, level, selectors.size(), periods));
    }

    private String name() {
        return name(metric, " of ");
    }

    private String name(String subject, String nodePreposition) {
        var bounds = min.isPresent() && max.isPresent()
                ? min.get() + " to " + max.get()
                : max.map(most -> "at most " + most).orElseGet(() -> "at least " + min.orElseThrow());
        return subject + node.map(id -> nodePreposition + id).orElse("") + selector + " " + bounds
                + window.map(length -> " in every " + Units.formatDuration(length))
                        .orElse("");
    }
}
