package io.ringsim.experiment;

import io.ringsim.input.BadInput;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricSelection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The amounts by which metrics may get worse than in a baseline, as given by {@code --tolerance}. */
public final class Tolerances {
    public static final String DESCRIPTION =
            "How much worse a metric may get, for example 5%% (default: 10%%), or clients.p99=25%% or streamed=off for single metrics.";

    private static final Pattern OPTION = Pattern.compile("(?:(.+)=)?(?:(\\d+(?:\\.\\d+)?)%|off)");
    private static final double DEFAULT_PERCENT = 10;
    private static final List<String> DEFAULT_METRICS =
            List.of("*.duration", "run_time", "streamed", "clients.p50", "clients.p99", "clients.error_rate");

    private record Rule(MetricSelection metrics, double percent) {}

    /** The first rule that matches a metric applies. */
    private final List<Rule> rules = new ArrayList<>();

    /**
     * Parses the values of {@code --tolerance}. A value for a metric overrides the general one, and earlier values.
     *
     * @throws BadInput if a value is malformed, or names none of the known metrics
     */
    public Tolerances(List<String> options, List<Metric> known) {
        double general = DEFAULT_PERCENT;
        for (String option : options) {
            var parts = OPTION.matcher(option);
            if (!parts.matches()) {
                throw BadInput.in(
                        "--tolerance",
                        "'" + option + "' is not a tolerance",
                        "use for example 5%, clients.p99=25% or streamed=off");
            }
            double percent = parts.group(2) == null ? Double.POSITIVE_INFINITY : Double.parseDouble(parts.group(2));
            if (parts.group(1) == null) {
                general = percent;
            } else {
                var metrics = new MetricSelection(List.of(parts.group(1)));
                metrics.requireAmong(known, "--tolerance");
                rules.add(0, new Rule(metrics, percent));
            }
        }
        rules.add(new Rule(new MetricSelection(DEFAULT_METRICS), general));
    }

    /** Describes the change of a metric if it is for the worse and exceeds the tolerance. */
    public Optional<String> regression(RunComparison.Change change) {
        var metric = change.metric();
        int worse = metric.name().matches(".*\\.(availability|requests)") ? -1 : 1;
        if (worse * change.absolute().orElse(0.0) <= 0) {
            return Optional.empty();
        }
        double percent = change.percent().map(Math::abs).orElse(Double.MAX_VALUE); // any increase from zero
        return rules.stream()
                .filter(rule -> !rule.metrics().orAll(List.of(metric)).isEmpty())
                .findFirst()
                .filter(rule -> percent > rule.percent())
                .map(rule -> metric.name() + " changed from "
                        + metric.format(change.first().orElseThrow()) + " to "
                        + metric.format(change.second().orElseThrow()) + ", by more than "
                        + Metric.plain(rule.percent()) + "%");
    }
}
