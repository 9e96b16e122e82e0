package io.ringsim.cql.type;

import io.ringsim.data.Bytes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A CQL duration. Months, days and nanoseconds are stored separately, because months and days have no fixed length. All
 * three components have the same sign.
 */
public record DurationValue(int months, int days, long nanos) {
    private static final Pattern PART = Pattern.compile("\\G(\\d++)(y|mo|w|d|h|ms|us|\u00B5s|ns|m|s)");
    /** The unit symbols from largest to smallest, which is the order that a literal must follow. */
    private static final List<String> UNITS = List.of("y", "mo", "w", "d", "h", "m", "s", "ms", "us", "ns");

    private static final List<String> UNIT_NAMES = List.of(
            "years",
            "months",
            "weeks",
            "days",
            "hours",
            "minutes",
            "seconds",
            "milliseconds",
            "microseconds",
            "nanoseconds");
    /** The two forms with designators, without the leading P. See Cassandra's {@code Duration#from}. */
    private static final Pattern ISO_DESIGNATORS =
            Pattern.compile("\\d+W|(\\d+Y)?(\\d+M)?(\\d+D)?(T(\\d+H)?(\\d+M)?(\\d+S)?)?");

    private static final Pattern ISO_PART = Pattern.compile("(\\d+)([YMWDHS])");
    private static final Pattern ISO_ALTERNATIVE =
            Pattern.compile("(\\d{4})-(\\d{2})-(\\d{2})T(\\d{2}):(\\d{2}):(\\d{2})");
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /**
     * Parses a duration in one of the formats {@code 1y2mo3d4h}, {@code P1Y2M3DT4H} or {@code P0001-02-03T04:00:00}.
     *
     * @throws InvalidValueException if the text is not a valid duration
     */
    public static DurationValue parse(String text) {
        boolean isNegative = text.startsWith("-");
        var unsigned = isNegative ? text.substring(1) : text;
        try {
            var magnitude =
                    unsigned.startsWith("P") ? parseIso(unsigned.substring(1), text) : parseUnits(unsigned, text);
            return isNegative ? new DurationValue(-magnitude.months, -magnitude.days, -magnitude.nanos) : magnitude;
        } catch (ArithmeticException e) {
            throw new InvalidValueException(invalidDurationMessage(text), e);
        } catch (NumberFormatException e) {
            throw new InvalidValueException(String.valueOf(e.getMessage()), e);
        }
    }

    private static InvalidValueException invalidDuration(String text) {
        return new InvalidValueException(invalidDurationMessage(text));
    }

    private static String invalidDurationMessage(String text) {
        return "Unable to convert '" + text + "' to a duration";
    }

    private static DurationValue parseUnits(String text, String literal) {
        var parts = PART.matcher(text.toLowerCase(Locale.ROOT));
        var sum = new DurationValue(0, 0, 0);
        int end = 0;
        int previousUnit = -1;
        while (parts.find()) {
            int unit = UNITS.indexOf(parts.group(2).replace('\u00B5', 'u'));
            if (unit == previousUnit) {
                throw new InvalidValueException(
                        "Invalid duration. The " + UNIT_NAMES.get(unit) + " are specified multiple times");
            } else if (unit < previousUnit) {
                throw new InvalidValueException("Invalid duration. The " + UNIT_NAMES.get(previousUnit)
                        + " should be after " + UNIT_NAMES.get(unit));
            }
            previousUnit = unit;
            sum = sum.plus(Long.parseLong(parts.group(1)), parts.group(2));
            end = parts.end();
        }
        if (end == 0 || end < text.length()) {
            throw invalidDuration(literal);
        }
        return sum;
    }

    private static DurationValue parseIso(String text, String literal) {
        var alternative = ISO_ALTERNATIVE.matcher(text);
        if (alternative.matches()) {
            var sum = new DurationValue(0, 0, 0);
            var units = new String[] {"y", "mo", "d", "h", "m", "s"};
            for (int i = 0; i < units.length; i++) {
                sum = sum.plus(Long.parseLong(alternative.group(i + 1)), units[i]);
            }
            return sum;
        }
        if (text.isEmpty() || !ISO_DESIGNATORS.matcher(text).matches()) {
            throw invalidDuration(literal);
        }
        int timeStart = text.indexOf('T');
        var parts = ISO_PART.matcher(text);
        var sum = new DurationValue(0, 0, 0);
        while (parts.find()) {
            var unit = parts.group(2).toLowerCase(Locale.ROOT);
            boolean isMonths = unit.equals("m") && (timeStart < 0 || parts.start() < timeStart);
            sum = sum.plus(Long.parseLong(parts.group(1)), isMonths ? "mo" : unit);
        }
        return sum;
    }

    private DurationValue plus(long count, String unit) {
        return switch (unit) {
            case "y" -> plusMonths(count, 12);
            case "mo" -> plusMonths(count, 1);
            case "w" -> plusDays(count, 7);
            case "d" -> plusDays(count, 1);
            case "h" -> plusNanos(count, 3600 * NANOS_PER_SECOND);
            case "m" -> plusNanos(count, 60 * NANOS_PER_SECOND);
            case "s" -> plusNanos(count, NANOS_PER_SECOND);
            case "ms" -> plusNanos(count, 1_000_000);
            case "ns" -> plusNanos(count, 1);
            default -> plusNanos(count, 1_000); // microseconds, which have two spellings
        };
    }

    private DurationValue plusMonths(long count, int monthsPerUnit) {
        return new DurationValue(checkedSum(months, count, monthsPerUnit, "months"), days, nanos);
    }

    private DurationValue plusDays(long count, int daysPerUnit) {
        return new DurationValue(months, checkedSum(days, count, daysPerUnit, "days"), nanos);
    }

    private static int checkedSum(int before, long count, int unitSize, String unit) {
        ValueChecks.check(
                count <= (Integer.MAX_VALUE - before) / unitSize,
                "Invalid duration. The total number of " + unit + " must be less or equal to " + Integer.MAX_VALUE);
        return before + (int) count * unitSize;
    }

    private DurationValue plusNanos(long count, long nanosPerUnit) {
        return new DurationValue(months, days, Math.addExact(nanos, Math.multiplyExact(count, nanosPerUnit)));
    }

    public Bytes toBytes() {
        var buffer = ByteBuffer.allocate(3 * VariableInts.MAX_SIZE);
        writeZigZag(buffer, months);
        writeZigZag(buffer, days);
        writeZigZag(buffer, nanos);
        return Bytes.read(buffer.flip(), buffer.limit());
    }

    public static DurationValue of(Bytes value) {
        var buffer = ByteBuffer.wrap(value.toArray());
        return new DurationValue(readInt(buffer, "months"), readInt(buffer, "days"), readZigZag(buffer));
    }

    private static int readInt(ByteBuffer buffer, String unit) {
        long value = readZigZag(buffer);
        if (value != (int) value) {
            throw new InvalidValueException("The duration " + unit + " must be a 32 bits integer but was: " + value);
        }
        return (int) value;
    }

    /** Writes a signed vint. Zig-zag encoding keeps small negative numbers short. */
    private static void writeZigZag(ByteBuffer buffer, long signed) {
        VariableInts.write(buffer, signed << 1 ^ signed >> 63);
    }

    private static long readZigZag(ByteBuffer buffer) {
        long value = VariableInts.read(buffer);
        return value >>> 1 ^ -(value & 1);
    }

    @Override
    public String toString() {
        var text = new StringBuilder(months < 0 || days < 0 || nanos < 0 ? "-" : "");
        long remainder = appendUnit(text, Math.abs((long) months), 12, "y");
        appendUnit(text, remainder, 1, "mo");
        appendUnit(text, Math.abs((long) days), 1, "d");
        remainder = appendUnit(text, Math.abs(nanos), 3600 * NANOS_PER_SECOND, "h");
        remainder = appendUnit(text, remainder, 60 * NANOS_PER_SECOND, "m");
        remainder = appendUnit(text, remainder, NANOS_PER_SECOND, "s");
        remainder = appendUnit(text, remainder, 1_000_000, "ms");
        remainder = appendUnit(text, remainder, 1_000, "us");
        appendUnit(text, remainder, 1, "ns");
        return text.toString();
    }

    /** Appends the whole units in an amount, if there are any, and returns the remainder. */
    private static long appendUnit(StringBuilder text, long amount, long unitSize, String unit) {
        if (amount >= unitSize) {
            text.append(amount / unitSize).append(unit);
        }
        return amount % unitSize;
    }
}
