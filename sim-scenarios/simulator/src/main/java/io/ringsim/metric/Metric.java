package io.ringsim.metric;

import io.ringsim.data.Amounts;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Units;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * A measurement of a run, such as the duration of a bootstrap. The page {@code docs/reference/run-metrics.md} lists the
 * built-in metrics. Immutable and thread-safe.
 *
 * @param name the dotted name, such as {@code bootstrap.duration}; two metrics with different units may share it
 * @param unit the unit of the values
 * @param direction whether a baseline counts a higher or a lower value as a regression
 * @param description a short noun phrase, which is the title of plots
 */
@API(status = API.Status.EXPERIMENTAL)
public record Metric(String name, Unit unit, Direction direction, String description) {
    private static final String NUMBER = "\\d+(\\.\\d+)?";

    private static final MathContext DISPLAY_PRECISION = new MathContext(3);

    /** The decimal digits that a double represents exactly. Further digits are rounding noise. */
    private static final MathContext CSV_PRECISION = new MathContext(15);

    /** The direction in which a value improves. */
    public enum Direction {
        /** As for a latency. */
        LOWER_IS_BETTER,
        /** As for a throughput. */
        HIGHER_IS_BETTER
    }

    /** The unit of a metric's values. */
    public enum Unit {
        /** Seconds of virtual time. */
        SECONDS("_s", "5m"),
        /** Milliseconds of virtual time. */
        MILLISECONDS("_ms", "50ms"),
        /** Bytes. */
        BYTES("_bytes", "500GiB"),
        /** Percent: 100 is the whole. */
        PERCENT("_percent", "80%"),
        /** Events per second of virtual time. */
        PER_SECOND("_per_s", "100/s"),
        /** A quotient of two values with the same unit. */
        RATIO("", "1.2"),
        /** A number of things. */
        COUNT("", "10");

        final String suffix;
        final String example;

        Unit(String suffix, String example) {
            this.suffix = suffix;
            this.example = example;
        }
    }

    /** {@return the name with the unit, as in CSV and JSON: <code>bootstrap.duration_s</code>} It is unique. */
    @API(status = API.Status.INTERNAL)
    public String column() {
        return name + unit.suffix;
    }

    /**
     * {@return a value with its unit, rounded for display}
     *
     * @param value a value in the metric's unit
     */
    @API(status = API.Status.INTERNAL)
    public String format(double value) {
        return switch (unit) {
            case SECONDS -> formatTime(value);
            case MILLISECONDS -> formatTime(value / 1e3);
            case BYTES -> Amounts.bytes(Math.round(value));
            case PERCENT -> roundPercent(value).toPlainString() + "%";
            case PER_SECOND -> formatNumber(value) + "/s";
            case RATIO, COUNT -> formatNumber(value);
        };
    }

    /** Parses a value as scenario files write it. Zero needs no unit. */
    double parse(String text) {
        if (text.equals("0")) {
            return 0;
        }
        return switch (unit) {
            case SECONDS -> Units.time(text).toNanos() / 1e9;
            case MILLISECONDS -> Units.time(text).toNanos() / 1e6;
            case BYTES -> (double) Units.size(text);
            case PERCENT -> parseNumber(text, "%");
            case PER_SECOND -> parseNumber(text, "/s");
            case RATIO, COUNT -> parseNumber(text, "");
        };
    }

    private static double parseNumber(String text, String suffix) {
        if (!text.endsWith(suffix)) {
            throw new MalformedTextException("'" + text + "' has no unit", "append " + suffix);
        }
        var number = text.substring(0, text.length() - suffix.length()).strip();
        return number.matches(NUMBER) ? Double.parseDouble(number) : (double) Units.count(number);
    }

    /** Returns a value as a decimal number without an exponent, for CSV. */
    @API(status = API.Status.INTERNAL)
    public static String formatPlain(double value) {
        return BigDecimal.valueOf(value)
                .round(CSV_PRECISION)
                .stripTrailingZeros()
                .toPlainString();
    }

    /** Formats a fraction as a percentage with three significant digits, so that a small error rate is not printed as zero. */
    @API(status = API.Status.INTERNAL)
    public static String formatPercentage(double fraction) {
        return roundPercent(100 * fraction).toPlainString() + "%";
    }

    /** Keeps three digits of the distance from 100 where that is small, so that 99.99 is not printed as 100. */
    private static BigDecimal roundPercent(double value) {
        return value > 99 && value < 100
                ? BigDecimal.valueOf(100).subtract(roundForDisplay(100 - value))
                : roundForDisplay(value);
    }

    private static String formatNumber(double value) {
        return value < 100 ? roundForDisplay(value).toPlainString() : Amounts.count(Math.round(value));
    }

    /** Rounds to three significant digits, or from a minute on to seconds. */
    private static String formatTime(double seconds) {
        return Amounts.duration(
                seconds >= 60
                        ? Duration.ofSeconds(Math.round(seconds))
                        : Duration.ofNanos(roundForDisplay(seconds * 1e9).longValue()));
    }

    private static BigDecimal roundForDisplay(double value) {
        return BigDecimal.valueOf(value).round(DISPLAY_PRECISION).stripTrailingZeros();
    }
}
