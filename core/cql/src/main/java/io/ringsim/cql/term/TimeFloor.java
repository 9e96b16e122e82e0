package io.ringsim.cql.term;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.DurationValue;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.TimeText;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.Bytes;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Implements {@code floor}: rounds a time down to a multiple of a duration, counted from the Unix epoch or from a given
 * start time.
 */
final class TimeFloor {
    private static final long NANOS_PER_DAY = 86_400_000_000_000L;
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private TimeFloor() {}

    /**
     * Returns the floor as a date if the time is a date, and otherwise as a timestamp.
     *
     * @param type the type of the time
     * @param values the time, the duration, and optionally the start time
     */
    static Bytes compute(CqlType type, List<Bytes> values) {
        var duration = DurationValue.of(values.get(1));
        boolean isDate = type == SimpleType.DATE || type == SimpleType.INT;
        check(
                !isDate || duration.nanos() == 0,
                "The floor on date values cannot be computed for the " + duration + " duration as precision is below 1"
                        + " day");
        check(
                duration.nanos() % NANOS_PER_MILLI == 0,
                "The floor cannot be computed for the " + duration + " duration as precision is below 1 millisecond");
        check(
                duration.months() >= 0 && duration.days() >= 0 && duration.nanos() >= 0,
                "Negative durations are not supported by the floor function");

        var time = timeOf(type, values.get(0));
        var start = values.size() > 2 ? timeOf(type, values.get(2)) : Instant.EPOCH.atZone(ZoneOffset.UTC);
        check(!start.isAfter(time), "The floor function starting time is greater than the provided time");
        try {
            var floored = floor(time, start, duration);
            return isDate
                    ? ValueText.ofInt(TimeText.dateOf(floored.toLocalDate().toEpochDay()))
                    : Bytes.ofLong(floored.toInstant().toEpochMilli());
        } catch (ArithmeticException | DateTimeException overflow) {
            throw CqlError.invalid(
                    "The floor cannot be computed for the " + duration + " duration: " + overflow.getMessage(),
                    overflow);
        }
    }

    private static ZonedDateTime timeOf(CqlType type, Bytes value) {
        if (type == SimpleType.TIMESTAMP) {
            return Instant.ofEpochMilli(value.longAt(0)).atZone(ZoneOffset.UTC);
        } else if (type == SimpleType.TIMEUUID) {
            return Instant.ofEpochMilli(NativeFunctions.millisOfTimeUuid(value)).atZone(ZoneOffset.UTC);
        }
        return Instant.EPOCH.atZone(ZoneOffset.UTC).plusDays(TimeText.epochDay(ValueText.intOf(value)));
    }

    private static ZonedDateTime floor(ZonedDateTime time, ZonedDateTime start, DurationValue duration) {
        if (duration.months() == 0) {
            long millis = (duration.days() * NANOS_PER_DAY + duration.nanos()) / NANOS_PER_MILLI;
            return millis == 0 ? time : time.minus(ChronoUnit.MILLIS.between(start, time) % millis, ChronoUnit.MILLIS);
        }
        // Months have no fixed length. This estimate ignores the duration's days and nanoseconds, so it may be too
        // high.
        long multiple = ChronoUnit.MONTHS.between(start, time) / duration.months();
        while (addMultiple(start, duration, multiple).isAfter(time)) {
            multiple--;
        }
        return addMultiple(start, duration, multiple);
    }

    private static ZonedDateTime addMultiple(ZonedDateTime start, DurationValue duration, long multiple) {
        return start.plusMonths(duration.months() * multiple)
                .plusDays(duration.days() * multiple)
                .plusNanos(duration.nanos() * multiple);
    }
}
