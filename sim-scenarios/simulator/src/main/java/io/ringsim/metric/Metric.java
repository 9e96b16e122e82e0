package io.ringsim.metric;

import io.ringsim.data.Amounts;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * A quantity that has at most one value per run.
 *
 * @param name the dotted name, such as {@code bootstrap.duration}
 */
public record Metric(String name, Unit unit, Direction direction, String description) {
    /** The direction in which a value improves. */
    public enum Direction {
        LOWER_IS_BETTER,
        HIGHER_IS_BETTER
    }

    /** The unit of a metric's values. */
    public enum Unit {
        SECONDS("_s"),
        MILLISECONDS("_ms"),
        BYTES("_bytes"),
        PERCENT("_percent"),
        COUNT("");

        private final String suffix;

        Unit(String suffix) {
            this.suffix = suffix;
        }
    }

    /** Returns the name with the unit, for CSV and JSON: {@code bootstrap.duration_s}. */
    public String column() {
        return name + unit.suffix;
    }

    /** Returns the metric that has the given {@link #column}. */
    public static Metric ofColumn(String column) {
        var unit = Stream.of(Unit.values())
                .filter(any -> column.endsWith(any.suffix))
                .findFirst()
                .orElseThrow();
        return RunMetrics.metric(column.substring(0, column.length() - unit.suffix.length()), unit);
    }

    /** Formats a value that is not negative, with its unit. */
    public String format(double value) {
        return switch (unit) {
            case SECONDS -> time(value);
            case MILLISECONDS -> time(value / 1e3);
            case BYTES -> Amounts.bytes(Math.round(value));
            case PERCENT ->
                (value > 90 ? BigDecimal.valueOf(100).subtract(rounded(100 - value)) : rounded(value)).toPlainString()
                        + "%";
            case COUNT -> value < 100 ? rounded(value).toPlainString() : Amounts.count(Math.round(value));
        };
    }

    /** Returns a value as a decimal number without an exponent, for CSV. */
    public static String plain(double value) {
        return BigDecimal.valueOf(value)
                .round(new MathContext(15))
                .stripTrailingZeros()
                .toPlainString();
    }

    /** Rounds to three significant digits, or from a minute on to seconds. */
    private static String time(double seconds) {
        return Amounts.duration(
                seconds >= 60
                        ? Duration.ofSeconds(Math.round(seconds))
                        : Duration.ofNanos(rounded(seconds * 1e9).longValue()));
    }

    private static BigDecimal rounded(double value) {
        return BigDecimal.valueOf(value).round(new MathContext(3)).stripTrailingZeros();
    }
}
