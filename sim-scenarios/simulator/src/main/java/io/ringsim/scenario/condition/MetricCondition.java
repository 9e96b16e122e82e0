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
 * @param window the time that each evaluation covers, if it is not the default
 * @param lasting the time for which the comparison must be true
 * @param within the time after which the step stops waiting and is left out; if empty, that fails the run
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

    /** The time without a new approach to the bound after which a run with nothing else to do stops waiting. */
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
        var window = time(words.group(4));
        var lasting = time(words.group(5)).orElse(Duration.ZERO);
        var within = time(words.group(6));
        if (window.orElse(INTERVAL).compareTo(WINDOW_MIN) < 0) {
            throw new MalformedTextException("the window of '" + text + "' is too short", "use at least over 1s");
        }
        if (within.orElse(lasting).compareTo(lasting) < 0) {
            throw new MalformedTextException("'" + text + "' can never be true", "make within at least as long as for");
        }
        return Optional.of(
                new MetricCondition(words.group(1), words.group(2), words.group(3), window, lasting, within));
    }

    private static Optional<Duration> time(@Nullable String text) {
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
        return isMet(shortfall(query, read(query, measurements)));
    }

    private boolean isMet(double shortfall) {
        return shortfall < 0 || (shortfall == 0 && operator.endsWith("="));
    }

    /** Returns the amount by which the metric falls short of the bound; NaN if it has no value. */
    private double shortfall(MetricQuery query, Reading reading) {
        double excess = reading.value() - query.parse(bound);
        return operator.startsWith(">") ? -excess : excess;
    }

    /** By default, a duration covers the whole run. So does a total, such as {@code streamed}, unless it has to last. */
    private Reading read(MetricQuery query, Measurements run) {
        boolean isDuration = query.row().source().compareTo(MetricTable.Source.OPERATIONS) <= 0;
        boolean isTotal = query.row().growth() == MetricTable.Growth.TOTAL && lasting.isZero();
        boolean isOfWholeRun = window.isEmpty() && (isTotal || isDuration);
        return isOfWholeRun ? query.read(run) : query.readLast(window.orElse(interval()), run);
    }

    /** The evaluations of the condition while one step waits for it. */
    private final class WaitingCondition implements Condition {
        private final Duration waitStart;
        private Duration nextEvaluationTime;
        private Optional<Duration> trueSince = Optional.empty();
        private boolean hasHeld;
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
            if (!hasHeld && now.compareTo(nextEvaluationTime) >= 0) {
                evaluate(run.measurements());
                var times = new TreeSet<>(List.of(now.plus(interval())));
                within.ifPresent(limit -> times.add(waitStart.plus(limit)));
                trueSince.ifPresent(start -> times.add(start.plus(lasting)));
                nextEvaluationTime = requireNonNull(times.higher(now));
            }
            return hasHeld;
        }

        private void evaluate(Measurements run) {
            var query = query(run.table());
            var reading = read(query, run);
            if (!reading.hasValue()) {
                // A window without a request neither confirms nor interrupts the comparison.
                if (smallestShortfall == Double.POSITIVE_INFINITY) {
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
            hasHeld = run.now().minus(trueSince.get()).compareTo(lasting) >= 0;
            observation = "it was true for a shorter time";
        }

        @Override
        public Optional<Duration> nextEvaluation() {
            return Optional.of(nextEvaluationTime);
        }

        /** A backlog that is still shrinking, or a disk that is still filling, keeps the run going. */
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
        public String observed() {
            return observation;
        }
    }
}
