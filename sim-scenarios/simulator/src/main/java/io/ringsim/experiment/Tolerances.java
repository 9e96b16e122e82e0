package io.ringsim.experiment;

import io.ringsim.input.BadInputException;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricSelection;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The amounts by which metrics may get worse than in a baseline, as given by {@code --tolerance}. */
public final class Tolerances {
    public static final String DESCRIPTION =
            "How much worse a metric may get, for example 5%% (default: 10%%), or clients.p99=25%% or streamed=off for single metrics.";

    private static final Pattern OPTION = Pattern.compile("(?:(.+)=)?(?:(\\d+(?:\\.\\d+)?)%|off)");
    static final double DEFAULT_PERCENT = 10;

    /**
     * The metrics that are compared by default, in addition to the durations of operations. The durations of the run and
     * of its steps are not compared, because the timeline dictates them.
     */
    private static final List<String> DEFAULT_METRICS =
            List.of("streamed", "disk_used.peak", "clients.p50", "clients.p99", "clients.error_rate");

    private record Rule(MetricSelection metrics, double percent) {}

    /** The first rule that matches a metric applies. */
    private final List<Rule> rules = new ArrayList<>();

    private double generalPercent = DEFAULT_PERCENT;

    /**
     * Parses the values of {@code --tolerance}. A value for a metric overrides the general one, and earlier values.
     *
     * @throws BadInputException if a value is malformed, or names none of the known metrics
     */
    public Tolerances(List<String> options, List<Metric> knownMetrics) {
        for (String option : options) {
            var parts = OPTION.matcher(option);
            if (!parts.matches()) {
                throw BadInputException.in(
                        "--tolerance",
                        "'" + option + "' is not a tolerance",
                        "use for example 5%, clients.p99=25% or streamed=off");
            }
            double percent = parts.group(2) == null ? Double.POSITIVE_INFINITY : Double.parseDouble(parts.group(2));
            if (parts.group(1) == null) {
                generalPercent = percent;
            } else {
                var metrics = new MetricSelection(List.of(parts.group(1)));
                metrics.requireMatches(knownMetrics, "--tolerance");
                rules.add(0, new Rule(metrics, percent));
            }
        }
    }

    /** Returns the patterns of the metrics that have their own tolerance. */
    List<String> patterns() {
        return rules.stream().map(rule -> rule.metrics().patterns().get(0)).toList();
    }

    /** Returns the tolerance of a metric in percent, which is infinite if the metric is not compared. */
    double percentFor(Metric metric) {
        for (var rule : rules) {
            if (!rule.metrics().select(List.of(metric)).isEmpty()) {
                return rule.percent();
            }
        }
        boolean isDefault = MetricSelection.isOperationDuration(metric) || DEFAULT_METRICS.contains(metric.name());
        return isDefault ? generalPercent : Double.POSITIVE_INFINITY;
    }
}
