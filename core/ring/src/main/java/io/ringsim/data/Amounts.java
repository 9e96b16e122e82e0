package io.ringsim.data;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import org.apiguardian.api.API;

/**
 * Formats quantities for display: {@code 212 GiB}, {@code 3h12m}, {@code 33.3%}, {@code 1,204}.
 */
@API(status = API.Status.INTERNAL)
public final class Amounts {
    private static final String[] BINARY_UNITS = {"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};

    /** Longer durations are formatted in whole days, because their milliseconds could overflow. */
    private static final long EXACT_DAYS_MAX = 1_000_000_000;

    private Amounts() {}

    /** Formats a size with three significant digits: {@code 512 B}, {@code 1.5 GiB}, {@code 212 GiB}. */
    public static String bytes(long bytes) {
        int unit = unitOf(bytes);
        return formatInUnit(unit, bytes) + " " + BINARY_UNITS[unit];
    }

    /** Returns the power of 1024 that leaves one to four digits before the decimal point. */
    private static int unitOf(long bytes) {
        // From 1023.5 on, the number would be rounded to 1024, which is one of the next unit.
        int unit = 0;
        for (double rest = Math.abs((double) bytes); rest >= 1023.5 && unit < BINARY_UNITS.length - 1; rest /= 1024) {
            unit++;
        }
        return unit;
    }

    /** Formats a size in the given power of 1024, without the unit. */
    private static String formatInUnit(int unit, long bytes) {
        return unit == 0 ? Long.toString(bytes) : formatThreeDigits(bytes / Math.pow(1024, unit));
    }

    /**
     * Formats a duration or an elapsed time for a summary. It has three digits below a minute, and whole seconds from
     * then on: {@code 300us}, {@code 250ms}, {@code 12.5s}, {@code 4m32s}, {@code 2d0h53m55s}.
     */
    public static String duration(Duration duration) {
        if (Math.abs(duration.toDays()) > EXACT_DAYS_MAX) {
            return duration.toDays() + "d";
        }
        if (duration.isNegative()) {
            return "-" + duration(duration.negated());
        }
        long seconds = duration.toSeconds();
        if (duration.isZero()) {
            return "0s";
        }
        if (seconds == 0) {
            long micros = duration.toNanos() / 1_000;
            if (micros == 0) {
                return duration.toNanos() + "ns";
            }
            return micros < 1_000 ? micros + "us" : formatThreeDigits(micros / 1e3) + "ms";
        }
        if (seconds < 60) {
            return formatThreeDigits(duration.toMillis() / 1e3) + "s";
        }
        return timestamp(Duration.ofSeconds(seconds));
    }

    /** Formats a predicted duration like a measured one, but without seconds from an hour on: {@code 3h12m}. */
    public static String estimate(Duration duration) {
        return duration(duration.toHours() > 0 ? duration.truncatedTo(ChronoUnit.MINUTES) : duration);
    }

    /** Formats an elapsed time for a log or a trace, with milliseconds: {@code 0.25s}, {@code 3m}, {@code 3h12m5.25s}. */
    public static String timestamp(Duration elapsed) {
        var text = new StringBuilder();
        long millis = elapsed.toMillis();
        for (var unit : List.of(ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES)) {
            long length = unit.getDuration().toMillis();
            // No unit between the first and the last is skipped.
            if (millis >= length || (millis > 0 && !text.isEmpty())) {
                text.append(millis / length)
                        .append(Character.toLowerCase(unit.name().charAt(0)));
                millis %= length;
            }
        }
        return millis == 0 && !text.isEmpty() ? text.toString() : text + decimal(millis / 1e3, 3) + "s";
    }

    /** Formats a fraction as a percentage: {@code 33.3%}. */
    public static String percentage(double fraction) {
        return String.format(Locale.ROOT, "%.1f%%", fraction * 100);
    }

    /** Formats a number with commas as thousands separators. */
    public static String count(long count) {
        var digits = new StringBuilder(Long.toString(count));
        int firstDigit = count < 0 ? 1 : 0;
        for (int index = digits.length() - 3; index > firstDigit; index -= 3) {
            digits.insert(index, ',');
        }
        return digits.toString();
    }

    /** Formats a count with a singular or plural noun: {@code 1 file}, {@code 4 files}. */
    public static String count(long count, String noun) {
        return count(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** Formats a number with at most the given number of decimal places, without trailing zeros. */
    public static String decimal(double value, int digits) {
        long scale = (long) Math.pow(10, digits);
        long scaled = Math.round(Math.abs(value) * scale);
        String sign = value < 0 && scaled > 0 ? "-" : "";
        long fraction = scaled % scale;
        if (fraction == 0) {
            return sign + scaled / scale;
        }

        // Adding the scale and deleting its leading 1 keeps the leading zeros of the fraction.
        var decimals = new StringBuilder(Long.toString(scale + fraction)).deleteCharAt(0);
        while (decimals.charAt(decimals.length() - 1) == '0') {
            decimals.setLength(decimals.length() - 1);
        }
        return sign + scaled / scale + "." + decimals;
    }

    /** Formats a number with three significant digits. The thresholds are where rounding adds a digit. */
    private static String formatThreeDigits(double value) {
        if (Math.abs(value) < 9.995) {
            return decimal(value, 2);
        }
        return decimal(value, Math.abs(value) < 99.95 ? 1 : 0);
    }
}
