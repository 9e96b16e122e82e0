package io.ringsim.experiment;

import io.ringsim.data.Amounts;
import io.ringsim.metric.Metric;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Function;

/** The mean of a metric in a baseline and in a later result, where they have the metric. */
public record MetricChange(Metric metric, Optional<Double> first, Optional<Double> second, Verdict verdict) {
    /** A smaller change would be printed as 0%. */
    private static final double MIN_VISIBLE_PERCENT = 0.05;

    /** The judgement of a change. */
    public enum Verdict {
        /** The metric is not compared, or is not worse by more than its tolerance. */
        ACCEPTED(""),
        TOO_FEW_REQUESTS("undecided, too few requests"),
        WITHIN_NOISE("undecided, within the noise"),
        REGRESSED("regressed");

        final String text;

        Verdict(String text) {
            this.text = text;
        }
    }

    /** Returns the second value minus the first, or empty if one is missing. */
    public Optional<Double> absolute() {
        return first.flatMap(from -> second.map(
                to -> BigDecimal.valueOf(to).subtract(BigDecimal.valueOf(from)).doubleValue()));
    }

    /** Returns the change as a percentage of the first value, or empty if a value is missing or the first is zero. */
    public Optional<Double> percent() {
        return first.filter(from -> from != 0).flatMap(from -> absolute().map(change -> 100 * change / from));
    }

    /** Returns whether the second value is worse than the first. */
    boolean isWorse() {
        double increase = absolute().orElse(0.0);
        return metric.direction() == Metric.Direction.LOWER_IS_BETTER ? increase > 0 : increase < 0;
    }

    String firstText() {
        return first.map(metric::format).orElse("-");
    }

    /** Formats the change with its sign and unit, or returns an empty string if it is missing or negligible. */
    String absoluteText() {
        return percent().isPresent() && percentText().isEmpty() ? "" : formatSigned(absolute(), this::formatAmount);
    }

    private String formatAmount(double value) {
        return metric.format(value).replace("%", " points");
    }

    /** Formats the relative change, or returns an empty string if that is missing or would round to zero. */
    String percentText() {
        return formatSigned(
                percent().filter(percent -> Math.abs(percent) >= MIN_VISIBLE_PERCENT),
                percent -> Amounts.decimal(percent, 1) + "%");
    }

    /** Describes a change that has both values: {@code streamed changed from 2 MiB to 3 MiB (+1 MiB, +50%)}. */
    String describe(String subject) {
        return subject + " changed from " + firstText() + " to " + metric.format(second.orElseThrow()) + " ("
                + formatSigned(absolute(), this::formatAmount) + (percentText().isEmpty() ? "" : ", " + percentText())
                + ")";
    }

    private static String formatSigned(Optional<Double> change, Function<Double, String> format) {
        return change.filter(value -> value != 0)
                .map(value -> (value < 0 ? "-" : "+") + format.apply(Math.abs(value)))
                .orElse("");
    }
}
