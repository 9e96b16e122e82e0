package io.ringsim.cql.type;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats CQL dates, times and timestamps. A timestamp without a time zone is interpreted as UTC. */
public final class TimeText {
    /** The stored {@code date} value of 1970-01-01: 2^31 as an unsigned integer. */
    private static final int EPOCH_DAY = Integer.MIN_VALUE;

    private static final long MAX_UNSIGNED_INT = 0xFFFF_FFFFL;
    private static final int MAX_UNSIGNED_INT_DIGITS = 10;

    private static final Pattern INTEGER = Pattern.compile("-?\\d+");

    /** The groups are year, month, day, and the optional time and zone. */
    private static final Pattern TIMESTAMP =
            Pattern.compile("(\\d{4,})-(\\d{2})-(\\d{2})(?:[ T](\\d{1,2}:\\d{2}(?::\\d{2}(?:\\.\\d{1,9})?)?))?"
                    + "\\s*([Zz]|[+-]\\d{2}(?::?\\d{2})?|[A-Za-z]{3,}\\S*)?");

    private static final DateTimeFormatter TIMESTAMP_FORMAT = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final Pattern TIME_OF_DAY = Pattern.compile("(\\d{1,2}):(\\d{1,2}):(\\d{1,2})(?:\\.(\\d{1,9}))?");

    private TimeText() {}

    /**
     * Parses a timestamp literal to milliseconds since the Unix epoch. The literal is either that number, or a date
     * with an optional time and zone.
     */
    static long parseTimestamp(String text) {
        try {
            var parts = TIMESTAMP.matcher(text);
            if (INTEGER.matcher(text).matches()) {
                return Long.parseLong(text);
            } else if (parts.matches()) {
                var time = parts.group(4) == null ? LocalTime.MIDNIGHT : parseLocalTime(parts.group(4));
                var zone = parts.group(5) == null || parts.group(5).equals("z")
                        ? ZoneOffset.UTC
                        : ZoneId.of(parts.group(5), ZoneId.SHORT_IDS);
                return LocalDateTime.of(parseDay(parts), time)
                        .atZone(zone)
                        .toInstant()
                        .toEpochMilli();
            }
        } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
            throw new InvalidValueException("Unable to parse a date/time from '" + text + "'", e);
        }
        throw new InvalidValueException("Unable to parse a date/time from '" + text + "'");
    }

    /**
     * Parses the date part. A day from 29 to 31 that does not exist in the month is clamped to the month's last day.
     */
    private static LocalDate parseDay(Matcher parts) {
        var month = YearMonth.of(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
        int day = ChronoField.DAY_OF_MONTH.checkValidIntValue(Integer.parseInt(parts.group(3)));
        return month.atDay(Math.min(day, month.lengthOfMonth()));
    }

    private static LocalTime parseLocalTime(String text) {
        return LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text);
    }

    public static String formatTimestamp(long millis) {
        return TIMESTAMP_FORMAT.format(Instant.ofEpochMilli(millis));
    }

    /** Parses a {@code date} literal, which is either a date or the stored unsigned day number. */
    static int parseDate(String text) {
        if (INTEGER.matcher(text).matches()) {
            if (!isUnsignedInt(text)) {
                throw new InvalidValueException("Unable to make unsigned int (for date) from: '" + text + "'");
            }
            return (int) Long.parseLong(text);
        }
        try {
            return dateOf(LocalDate.parse(text).toEpochDay());
        } catch (DateTimeException | NumberFormatException e) {
            throw new InvalidValueException("Unable to coerce '" + text + "' to a formatted date (long)", e);
        }
    }

    private static boolean isUnsignedInt(String digits) {
        if (digits.length() > MAX_UNSIGNED_INT_DIGITS) {
            return false;
        }
        long value = Long.parseLong(digits);
        return value >= 0 && value <= MAX_UNSIGNED_INT;
    }

    /** Converts days since 1970-01-01 to the stored {@code date} value. */
    public static int dateOf(long epochDay) {
        return (int) (epochDay - EPOCH_DAY);
    }

    /** Converts a stored {@code date} value to days since 1970-01-01. */
    public static long epochDay(int date) {
        return Integer.toUnsignedLong(date) + EPOCH_DAY;
    }

    /**
     * Parses a {@code time} literal to nanoseconds since midnight. The literal is either that number or a time of day.
     */
    static long parseTime(String text) {
        boolean isNumber = INTEGER.matcher(text).matches();
        try {
            return LocalTime.ofNanoOfDay(isNumber ? Long.parseLong(text) : parseNanoOfDay(text))
                    .toNanoOfDay();
        } catch (DateTimeException | NumberFormatException e) {
            throw new InvalidValueException(
                    isNumber
                            ? "Unable to make long (for time) from: '" + text + "'"
                            : "(TimeType) Unable to coerce '" + text + "' to a formatted time (long)",
                    e);
        }
    }

    private static long parseNanoOfDay(String text) {
        var parts = TIME_OF_DAY.matcher(text);
        if (!parts.matches()) {
            throw new DateTimeException("not a time of day: " + text);
        }
        var fraction = parts.group(4) == null ? "" : parts.group(4);
        return LocalTime.of(
                        Integer.parseInt(parts.group(1)),
                        Integer.parseInt(parts.group(2)),
                        Integer.parseInt(parts.group(3)),
                        Integer.parseInt((fraction + "000000000").substring(0, 9)))
                .toNanoOfDay();
    }

    /**
     * Formats a {@code time} value. Out-of-range values are formatted too, because a bound value is validated only for
     * its size. See Cassandra's {@code TimeSerializer.toString}.
     */
    static String formatTime(long nanos) {
        long seconds = nanos / 1_000_000_000;
        return String.format(
                Locale.ROOT,
                "%02d:%02d:%02d.%09d",
                seconds / 3600,
                seconds / 60 % 60,
                seconds % 60,
                nanos % 1_000_000_000);
    }
}
