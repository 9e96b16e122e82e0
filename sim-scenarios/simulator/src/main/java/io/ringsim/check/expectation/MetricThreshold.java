package io.ringsim.check.expectation;

import io.ringsim.data.Amounts;
import io.ringsim.history.Risks;
import io.ringsim.input.Units;
import io.ringsim.metric.Bound;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricQuery;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.Period;
import io.ringsim.metric.Reading;
import io.ringsim.metric.RequestGroup;
import io.ringsim.metric.RequestStatistic;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Expectation.Finding;
import io.ringsim.scenario.Expectation.Premise;
import io.ringsim.scenario.Observations;
import io.ringsim.verdict.Warning;
import io.ringsim.workload.RunningWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Expects a metric to be within bounds. It fails if the run has no value for the metric. {@link ThresholdReader} reads
 * its long form and its short forms. An SLO must also hold in each phase and step, at the end, and for the workloads alone.
 *
 * @param metric the name of the metric
 * @param min the inclusive lower bound, as the file has it; its unit selects among metrics of one name
 * @param node the only node that counts
 * @param window the length of the windows in each of which the metric must be within the bounds
 */
public record MetricThreshold(
        String metric,
        Optional<String> min,
        Optional<String> max,
        RequestSelector selector,
        Optional<NodeId> node,
        Optional<Duration> window)
        implements Expectation {
    /** Values are computed in floating point, so that an availability of 99.9 % may be slightly below that bound. */
    private static final double ROUNDING = 1e-9;

    private static final Duration PHASE_RESOLUTION = Duration.ofSeconds(10);

    /**
     * Returns the metric in the unit of the bounds.
     *
     * @throws io.ringsim.input.MalformedTextException if the bounds are not in the metric's unit
     */
    MetricQuery query(MetricTable table) {
        List<String> bounds = Stream.concat(min.stream(), max.stream()).toList();
        var query = table.find(metric, bounds).in(selector.groups());
        return node.isPresent() ? query.on(node.get().value()) : query;
    }

    /** Returns a warning if this is an upper bound on the peak disk use that holds, but not with all SSTable sizes. */
    public Optional<Warning> uncertainty(Observations run) {
        var query = query(run.measurements().table());
        if (max.isEmpty() || !query.metric().name().endsWith(MetricTable.PEAK_DISK)) {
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
    public boolean isOfMetric() {
        return true;
    }

    /** Returns whether the metric is p99.9 or the maximum of the latency. */
    public boolean isOfFarTail() {
        return MetricTable.BUILT_IN.find(metric).stream()
                .flatMap(query -> query.row().statistic().stream())
                .anyMatch(statistic -> statistic == RequestStatistic.P999 || statistic == RequestStatistic.MAX);
    }

    /** Returns the bound that must hold in each phase: that of an SLO which names no period of its own. */
    private Optional<Double> boundOfPhases(MetricQuery query) {
        boolean namesPeriod =
                window.isPresent() || query.groups().keySet().stream().anyMatch(RequestGroup.Dimension::isPhase);
        return boundOfSlo(query).filter(any -> !namesPeriod);
    }

    private Optional<Double> boundOfSlo(MetricQuery query) {
        return query.row()
                .statistic()
                .flatMap(statistic -> switch (statistic) {
                    case MEAN, P50, P95, P99, P999, ERROR_RATE -> max;
                    case AVAILABILITY -> min;
                    default -> Optional.<String>empty();
                })
                .map(query::parse);
    }

    /** Returns the value of the worst phase, and names the phases that have too few requests. The other bound applies to the whole run. */
    private Reading inWorstPhase(MetricQuery query, Reading whole, double bound, Measurements run) {
        int sign = signOfWorse(query);
        boolean missesOtherBound = excess(query, whole.value()) > ROUNDING && sign * whole.value() < sign * bound;
        var worst = whole;
        var unchecked = new StringJoiner(" or ", "; not checked ", " (too few requests)").setEmptyValue("");
        var readings = query.readPhases(bound, run);
        boolean phasesDiffer =
                readings.values().stream().anyMatch(reading -> reading.hasValue() && reading.value() != whole.value());
        for (var entry : readings.entrySet()) {
            var phase = entry.getKey();
            var reading = entry.getValue();
            if (!reading.hasValue()) {
                unchecked.add(phase.word());
            } else if (!missesOtherBound && phasesDiffer && sign * reading.value() >= sign * worst.value()) {
                var from = Objects.requireNonNull(run.phases().get(phase)).from();
                worst = new Reading(
                        reading.value(), (reading.detail() + " " + phase.describe()).strip(), Optional.of(from));
            }
        }

        if (isWithinBounds(query, worst)) {
            worst = query.readFinalState(run)
                    .filter(last -> isWorseThan(query, last, bound))
                    .orElse(worst);
        }
        if (isWithinBounds(query, worst)) {
            worst = worstPartBeyond(query, bound, run, worst);
        }
        return new Reading(worst.value(), worst.detail() + unchecked, worst.at());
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
        return excess(query, reading.value()) <= ROUNDING;
    }

    private static boolean isWorseThan(MetricQuery query, Reading reading, double bound) {
        return signOfWorse(query) * (reading.value() - bound) > ROUNDING;
    }

    /** Returns 1 if higher values of the metric are worse, and -1 otherwise. */
    private static int signOfWorse(MetricQuery query) {
        return query.metric().direction() == Metric.Direction.LOWER_IS_BETTER ? 1 : -1;
    }

    /** Returns whether the verdict depends on a gauge's value in each window. The highest peak is the same without windows. */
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
        var overallFinding = evaluate(run, measurements, "");
        boolean isSlo = (min.isEmpty() || max.isEmpty())
                && boundOfSlo(query(measurements.table())).isPresent();
        if (!overallFinding.holds()
                || !isSlo
                || measurements.declared().series().isEmpty()) {
            return overallFinding;
        }
        // Declared traffic outweighs a workload by far, and would hide all its failures.
        var workloadFinding = evaluate(run, measurements.withoutDeclared(), "; in the workloads");
        return workloadFinding.missed().isPresent() ? workloadFinding : overallFinding;
    }

    private Finding evaluate(Observations run, Measurements measurements, String suffix) {
        var query = query(measurements.table());
        var reading = worstReading(query, measurements);
        boolean isOfClients = query.row().source() == MetricTable.Source.REQUESTS;
        boolean isComplete = isOfClients
                && measurements.declared().series().isEmpty()
                && run.clients().stream().allMatch(RunningWorkload::isDone);
        if (!reading.hasValue()) {
            return new Finding(name(), false, !isComplete, "no value, because " + reading.detail());
        }

        boolean holds = isWithinBounds(query, reading);
        var gap = query.timeWithoutCoordinator(measurements);
        if (holds && gap.toSeconds() > 0) {
            var detail = "no value for " + Amounts.duration(gap)
                    + ", because the datacenter had no coordinator; remove dc to judge clients that fail over";
            return new Finding(name(), false, false, detail);
        }
        if (holds) {
            var detail = withDetail(query.metric().format(reading.value()), reading) + suffix;
            return new Finding(name(), true, !isComplete, detail, Optional.empty(), Optional.empty(), Optional.empty());
        }
        return failure(query, reading, isComplete, suffix);
    }

    /** Returns the finding for a reading that is outside the bounds. */
    private Finding failure(MetricQuery query, Reading reading, boolean isComplete, String suffix) {
        double value = reading.value();
        boolean isAbove = max.isPresent() && value > query.parse(max.get());
        boolean staysOutside = window.isPresent() || (isAbove && query.row().growth() != MetricTable.Growth.NONE);

        double bound = query.parse((isAbove ? max : min).orElseThrow());
        var text = query.metric().format(value);
        if (text.equals(query.metric().format(bound))) {
            text += " (" + Metric.plain(value) + ")";
        }

        boolean isOfClients = query.row().source() == MetricTable.Source.REQUESTS;
        boolean isWorse = isAbove == (query.metric().direction() == Metric.Direction.LOWER_IS_BETTER);
        var missed =
                isOfClients && isWorse ? Optional.of(new MissedThreshold(metric)) : Optional.<MissedThreshold>empty();
        var detail = withDetail(text, reading) + suffix;
        return new Finding(name(), false, !isComplete && !staysOutside, detail, reading.at(), Optional.empty(), missed);
    }

    private static String withDetail(String value, Reading reading) {
        return (value + " " + reading.detail()).strip().replace(" ;", ";");
    }

    /** Returns the reading of the worst window or phase, if the threshold applies to each, and otherwise of the whole time. */
    private Reading worstReading(MetricQuery query, Measurements measurements) {
        var reading = query.read(measurements);
        if (window.isPresent()) {
            var worst = new WorstWindow(query, reading);
            query.slide(window.get(), measurements, worst::add);
            reading = worst.reading;
        }
        var phaseBound = boundOfPhases(query);
        boolean hasParts =
                measurements.phases().size() > 1 || !measurements.extension().isEmpty();
        if (phaseBound.isPresent() && reading.hasValue() && hasParts) {
            reading = inWorstPhase(query, reading, phaseBound.get(), measurements);
        }
        return reading;
    }

    /** The window whose value is farthest outside the bounds, or else closest to them. */
    private final class WorstWindow {
        private final MetricQuery query;
        private Reading reading;
        private double excess = Double.NEGATIVE_INFINITY;

        /** The value of the whole time stands in until a window has one. */
        WorstWindow(MetricQuery query, Reading whole) {
            this.query = query;
            this.reading = whole;
        }

        void add(Period period, Reading next) {
            if (next.hasValue() && excess(query, next.value()) > excess) {
                excess = excess(query, next.value());
                var time = " from " + Amounts.duration(period.from()) + " to " + Amounts.duration(period.until());
                reading = new Reading(next.value(), (next.detail() + time).strip(), Optional.of(period.from()));
            }
        }
    }

    /** Returns the bounds, as reports show them. */
    public Bound bound(MetricTable table) {
        var query = query(table);
        var values = Stream.concat(min.stream(), max.stream()).map(query::parse).toList();
        var prefix = node.filter(any -> query.isOfDiskSpace())
                .map(id -> "node." + id + ".")
                .orElse("");
        var column = prefix + query.namedMetric().column();
        return new Bound(
                name(),
                name(MetricTable.titleOf(metric)).replace("moved of", "moved to"),
                column,
                values,
                query.subject(),
                query.isOfDiskSpace());
    }

    private String name() {
        return name(metric);
    }

    private String name(String subject) {
        var bounds = min.isPresent() && max.isPresent()
                ? min.get() + " to " + max.get()
                : max.map(most -> "at most " + most).orElseGet(() -> "at least " + min.orElseThrow());
        return subject + node.map(id -> " of " + id).orElse("") + selector + " " + bounds
                + window.map(length -> " in every " + Units.formatDuration(length))
                        .orElse("");
    }
}
