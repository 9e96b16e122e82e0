package io.ringsim.scenario.condition;

import static java.util.Objects.requireNonNull;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Units;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.MetricQuery;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.Reading;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.Observations;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * True once a metric has been beyond a bound for some time: {@code clients.p99 > 20ms for 1m}. As in an alert rule of
 * Prometheus, the metric is evaluated periodically over a recent window, and each evaluation must pass.
 *
 * @param subject the name of the metric
 * @param operator {@code <}, {@code <=}, {@code >} or {@code >=}
 * @param bound the value to compare with, including its unit
 * @param window the period that each evaluation covers; empty for the default
 * @param lasting the time for which the comparison must be true
 * @param within the time after which the step stops waiting and is left out; if empty, a step that never starts fails
 *     the run
 */
public record MetricCondition(
        String subject,
        String operator,
        String bound,
        Optional<Duration> window,
        Duration lasting,
        Optional<Duration> within)
        implements Condition {
    private static final Pattern TEXT = Pattern.compile(
            "([^\\s<>]+) ?([<>]=?) ?(\\S+(?: \\S+)??)(?: over (\\S+))?(?: for (\\S+))?(?: within (\\S+))?");
    private static final String EXAMPLE =
            "use for example \"clients.p99 > 20ms for 1m\", or \"disk_used.end < 60% within 0s\"";

    /** The default window, and the longest time between two evaluations. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final Duration WINDOW_MIN = Duration.ofSeconds(1);

    /**
     * A run that has nothing else to do stops waiting if the metric has not come closer to the bound for this time, in
     * addition to {@link #lasting}.
     */
    private static final Duration STAGNATION_MAX = Duration.ofMinutes(5);

    /** Parses a condition, or returns empty if the text has no comparison. The caller validates the metric and the bound. */
    public static Optional<MetricCondition> read(String text) {
        if (!text.matches(".*[<>=].*")) {
            return Optional.empty();
        }
        var words = TEXT.matcher(text.strip().replaceAll("\\s+", " "));
        if (!words.matches()) {
            throw new MalformedTextException("'" + text + "' is not a valid comparison of a metric", EXAMPLE);
        }
        var window = parseTime(words.group(4));
        var lasting = parseTime(words.group(5)).orElse(Duration.ZERO);
        var within = parseTime(words.group(6));
        if (window.orElse(INTERVAL).compareTo(WINDOW_MIN) < 0) {
            throw new MalformedTextException("the window of '" + text + "' is too short", "use at least over 1s");
        }
        if (within.orElse(lasting).compareTo(lasting) < 0) {
            throw new MalformedTextException("'" + text + "' can never be true", "make within at least as long as for");
        }
        return Optional.of(
                new MetricCondition(words.group(1), words.group(2), words.group(3), window, lasting, within));
    }

    private static Optional<Duration> parseTime(@Nullable String text) {
        return Optional.ofNullable(text).map(Units::time);
    }

    @Override
    public String description() {
        return operator + " " + bound
                + window.map(time -> " over " + Units.formatDuration(time)).orElse("")
                + (lasting.isZero() ? "" : " for " + Units.formatDuration(lasting))
                + within.map(time -> " within " + Units.formatDuration(time)).orElse("");
    }

    /** Returns the metric in the unit of the bound. */
    public MetricQuery query(MetricTable table) {
        return table.find(subject, List.of(bound));
    }

    /** Returns the time between two evaluations. */
    public Duration interval() {
        var longest = lasting.isZero() ? INTERVAL : Collections.max(List.of(lasting, WINDOW_MIN));
        return Collections.min(List.of(INTERVAL, window.orElse(INTERVAL), longest));
    }

    @Override
    public Condition startWaiting(Duration now) {
        return new WaitingCondition(now);
    }

    /** Evaluates the comparison once, without regard to {@link #lasting}. */
    @Override
    public boolean holds(Observations run) {
        var measurements = run.measurements();
        var query = query(measurements.table());
        return isMet(shortfall(query, readMetric(query, measurements)));
    }

    private boolean isMet(double shortfall) {
        return shortfall < 0 || (shortfall == 0 && operator.endsWith("="));
    }

    /**
     * Returns the amount by which the metric falls short of the bound. The result is negative if the metric is beyond
     * the bound, and NaN if the metric has no value.
     */
    private double shortfall(MetricQuery query, Reading reading) {
        double excess = reading.value() - query.parse(bound);
        return operator.startsWith(">") ? -excess : excess;
    }

    /**
     * Reads the metric over the condition's window. If the condition specifies no window, the reading covers the last
     * {@link #interval}, with two exceptions that cover the whole run: the metrics of the run, its steps and its
     * operations; and a total, such as {@code streamed}, if {@link #lasting} is zero.
     */
    private Reading readMetric(MetricQuery query, Measurements run) {
        query.prepareForBound(run);
        boolean isOfRunStepOrOperation = query.row().source().compareTo(MetricTable.Source.OPERATIONS) <= 0;
        boolean isTotal = query.row().growth() == MetricTable.Growth.TOTAL && lasting.isZero();
        boolean isOfWholeRun = window.isEmpty() && (isTotal || isOfRunStepOrOperation);
        return isOfWholeRun ? query.read(run) : query.readLast(window.orElse(interval()), run);
    }

    /** The evaluations of the condition while one step waits for it. */
    private final class WaitingCondition implements Condition {
        private final Duration waitStart;
        private Duration nextEvaluationTime;
        private Optional<Duration> trueSince = Optional.empty();
        private boolean isSatisfied;
        private double smallestShortfall = Double.POSITIVE_INFINITY;
        private Duration lastApproachTime;
        private String observation = "";

        WaitingCondition(Duration waitStart) {
            this.waitStart = waitStart;
            this.nextEvaluationTime = waitStart;
            this.lastApproachTime = waitStart;
        }

        @Override
        public String subject() {
            return subject;
        }

        @Override
        public String description() {
            return MetricCondition.this.description();
        }

        @Override
        public boolean holds(Observations run) {
            var now = run.ring().now();
            if (!isSatisfied && now.compareTo(nextEvaluationTime) >= 0) {
                evaluate(run.measurements());
                // Evaluate again after one interval, or earlier if the wait expires or the comparison has lasted.
                var candidateTimes = new TreeSet<>(List.of(now.plus(interval())));
                within.ifPresent(limit -> candidateTimes.add(waitStart.plus(limit)));
                trueSince.ifPresent(start -> candidateTimes.add(start.plus(lasting)));
                nextEvaluationTime = requireNonNull(candidateTimes.higher(now));
            }
            return isSatisfied;
        }

        /** Compares the metric with the bound, and tracks for how long the comparison has been true. */
        private void evaluate(Measurements run) {
            var query = query(run.table());
            var reading = readMetric(query, run);
            if (!reading.hasValue()) {
                // A window without a request neither confirms nor interrupts the comparison.
                boolean hasSeenValue = smallestShortfall != Double.POSITIVE_INFINITY;
                if (!hasSeenValue) {
                    observation = reading.detail();
                }
                return;
            }
            double shortfall = shortfall(query, reading);
            if (shortfall < smallestShortfall) {
                smallestShortfall = shortfall;
                lastApproachTime = run.now();
                observation = "the closest value was " + query.metric().format(reading.value());
            }
            if (!isMet(shortfall)) {
                trueSince = Optional.empty();
                return;
            }
            trueSince = trueSince.or(() -> Optional.of(run.now()));
            isSatisfied = run.now().minus(trueSince.get()).compareTo(lasting) >= 0;
            observation = "it was true for a shorter time";
        }

        @Override
        public Optional<Duration> nextEvaluation() {
            return Optional.of(nextEvaluationTime);
        }

        /**
         * Returns whether waiting is still worthwhile: either the wait has a time limit, or the metric has recently
         * come closer to the bound, as a shrinking backlog does.
         */
        @Override
        public boolean isImminent(Observations run) {
            var end = lastApproachTime.plus(lasting).plus(STAGNATION_MAX);
            return within.isPresent() || run.ring().now().compareTo(end) < 0;
        }

        @Override
        public boolean hasExpired(Duration now) {
            return within.isPresent() && now.compareTo(waitStart.plus(within.get())) >= 0;
        }

        @Override
        public String observation() {
            return observation;
        }
    }
}
