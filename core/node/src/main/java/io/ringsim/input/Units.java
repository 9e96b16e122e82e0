package io.ringsim.input;

import io.ringsim.runtime.DurationText;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats sizes, rates, durations, counts and fractions with their units. */
public final class Units {
    /** Matches a number (group 1) and an optional unit (group 2). */
    private static final Pattern QUANTITY =
            Pattern.compile("(\\d[\\d_]*(?:\\.\\d+)?(?:[eE][+-]?\\d{1,2})?)\\s*([A-Za-z%/\u00B5\u03BC]*)");

    private static final Pattern TIME_PART = Pattern.compile("\\s*(\\d[\\d_]*(?:\\.\\d+)?)\\s*([A-Za-z\u00B5\u03BC]+)");
    private static final Pattern RATE_UNIT = Pattern.compile("(?i)(.+)(?:/s|/sec|ps)");
    /** Mb/s and mbps are bits, and MB/s is bytes, but mb/s, Mib/s and bps could be either. */
    private static final Pattern AMBIGUOUS_RATE_UNIT = Pattern.compile("[mgt]b/.*|(\\wi)?b(/|ps).*");

    private static final BigDecimal LONG_MAX = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final String SIZE_PREFIXES = "KMGTPE";
    private static final long BYTES_PER_MEGABIT = 125_000;
    private static final long BYTES_PER_GIGABIT = 125_000_000;

    private static final Map<String, Long> BYTES_BY_UNIT = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private static final Map<String, Long> BITS_PER_SECOND_BY_UNIT = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private static final Map<String, Long> NANOS_BY_UNIT = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private static final Map<String, Long> FACTOR_BY_SUFFIX = new LinkedHashMap<>();

    static {
        BYTES_BY_UNIT.put("B", 1L);
        BYTES_BY_UNIT.put("bytes", 1L);
        for (int i = 0; i < SIZE_PREFIXES.length(); i++) {
            String prefix = SIZE_PREFIXES.substring(i, i + 1);
            BYTES_BY_UNIT.put(prefix + "iB", 1L << (10 * (i + 1)));
            BYTES_BY_UNIT.put((prefix.equals("K") ? "k" : prefix) + "B", Math.round(Math.pow(1000, i + 1)));
        }
        BITS_PER_SECOND_BY_UNIT.put("bit/s", 1L);
        BITS_PER_SECOND_BY_UNIT.put("kbit/s", 1_000L);
        BITS_PER_SECOND_BY_UNIT.put("Mbit/s", 1_000_000L);
        BITS_PER_SECOND_BY_UNIT.put("Gbit/s", 1_000_000_000L);
        BITS_PER_SECOND_BY_UNIT.put("Tbit/s", 1_000_000_000_000L);
        addTime(1L, "ns");
        addTime(1_000L, "us", "\u00B5s", "\u03BCs");
        addTime(1_000_000L, "ms", "msec", "millis", "millisecond", "milliseconds");
        addTime(1_000_000_000L, "s", "sec", "secs", "second", "seconds");
        addTime(60_000_000_000L, "m", "min", "mins", "minute", "minutes");
        addTime(3_600_000_000_000L, "h", "hr", "hrs", "hour", "hours");
        addTime(86_400_000_000_000L, "d", "day", "days");
        FACTOR_BY_SUFFIX.put("", 1L);
        FACTOR_BY_SUFFIX.put("k", 1_000L);
        FACTOR_BY_SUFFIX.put("K", 1_000L);
        FACTOR_BY_SUFFIX.put("M", 1_000_000L);
        FACTOR_BY_SUFFIX.put("G", 1_000_000_000L);
    }

    private Units() {}

    private static void addTime(long nanos, String... units) {
        List.of(units).forEach(unit -> NANOS_BY_UNIT.put(unit, nanos));
    }

    /** Parses a size such as {@code 420GiB}, {@code 1.5 TB} or {@code 512B}, and returns bytes. */
    public static long size(String text) {
        return parseQuantity(text, BYTES_BY_UNIT, /* divisor= */ 1, "size", "420GiB, 24MiB, 1.5TB or 512B");
    }

    /** Parses a size from {@code min} to {@code max} bytes, both inclusive. */
    public static long size(String text, long min, long max) {
        long size = size(text);
        if (size < min || size > max) {
            throw new MalformedTextException(
                    "'" + text + "' is out of range", "use a size from " + formatSize(min) + " to " + formatSize(max));
        }
        return size;
    }

    /**
     * Parses a rate such as {@code 24MiB/s} or {@code 200Mbit/s}, and returns bytes per second; 0 for
     * {@code unlimited}.
     */
    public static long rate(String text) {
        String examples = "24MiB/s, 200Mbit/s, 10Gbit/s or unlimited";
        if (text.equalsIgnoreCase("unlimited")) {
            return 0;
        }
        Matcher matcher = matchQuantity(text, "rate", examples);
        String unit = matcher.group(2);
        Matcher rate = RATE_UNIT.matcher(unit);
        boolean isRateUnit =
                rate.matches() && !AMBIGUOUS_RATE_UNIT.matcher(unit).matches();
        String sizeUnit = isRateUnit ? rate.group(1) : "";
        // Normalizes units such as Mb and Mbits to Mbit/s. They are looked up first, because sizes ignore case.
        String bitRateUnit = sizeUnit.replaceFirst("^([kKmMgGtT])b(its)?$", "$1bit") + "/s";

        long bytesPerSecond;
        if (BITS_PER_SECOND_BY_UNIT.containsKey(bitRateUnit)) {
            bytesPerSecond =
                    parseQuantity(matcher.group(1) + bitRateUnit, BITS_PER_SECOND_BY_UNIT, Byte.SIZE, "rate", examples);
        } else if (BYTES_BY_UNIT.containsKey(sizeUnit)) {
            bytesPerSecond = size(matcher.group(1) + sizeUnit);
        } else {
            throw wrongUnitError(text, unit, "rate", examples);
        }
        if (bytesPerSecond <= 0) {
            throw new MalformedTextException(
                    "the rate '" + text + "' is less than a byte per second", "use unlimited for no limit");
        }
        return bytesPerSecond;
    }

    /** Parses a duration such as {@code 30s}, {@code 300us}, {@code 1h30m} or {@code 2 minutes}. */
    public static Duration time(String text) {
        String examples = "300us, 30s, 5m, 9h, 1h30m or 2d";
        Matcher part = TIME_PART.matcher(text.strip());
        BigDecimal nanos = BigDecimal.ZERO;
        int end = 0;
        while (part.find() && part.start() == end) {
            Long unitNanos = NANOS_BY_UNIT.get(part.group(2));
            if (unitNanos == null) {
                break;
            }
            nanos = nanos.add(parseNumber(part.group(1)).multiply(BigDecimal.valueOf(unitNanos)));
            end = part.end();
        }
        if (end == 0 || end != text.strip().length()) {
            Matcher matcher = matchQuantity(text, "duration", examples);
            throw wrongUnitError(text, matcher.group(2), "duration", examples);
        }
        return Duration.ofNanos(roundToLong(text, nanos, "duration", "106751d, about 292 years"));
    }

    /** Parses a count such as {@code 60}, {@code 20k} or {@code 50M}. */
    public static long count(String text) {
        return parseQuantity(text, FACTOR_BY_SUFFIX, /* divisor= */ 1, "number", "60, 20k or 50M");
    }

    /** Parses a count from {@code min} to {@code max}, both inclusive. */
    public static int count(String text, int min, int max) {
        long count = count(text);
        if (count < min || count > max) {
            throw new MalformedTextException(
                    "'" + text + "' is out of range", "use a number from " + min + " to " + max);
        }
        return (int) count;
    }

    /** Parses {@code true} or {@code false}. */
    public static boolean flag(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new MalformedTextException("'" + text + "' is neither true nor false", "use true or false");
        }
        return text.equals("true");
    }

    /** Parses a fraction between 0 and 1, such as {@code 0.01%} or {@code 0.0001}. */
    public static double fraction(String text) {
        String examples = "0.5% or 0.005, from 0 to 1";
        Matcher matcher = matchQuantity(text, "fraction", examples);
        String unit = matcher.group(2);
        if (!unit.isEmpty() && !unit.equals("%")) {
            throw wrongUnitError(text, unit, "fraction", examples);
        }
        double value = parseNumber(matcher.group(1)).doubleValue() / (unit.isEmpty() ? 1 : 100);
        if (value > 1) {
            throw new MalformedTextException("'" + text + "' is more than 100%", "use a value such as " + examples);
        }
        return value;
    }

    private static long parseQuantity(String text, Map<String, Long> units, int divisor, String kind, String examples) {
        Matcher matcher = matchQuantity(text, kind, examples);
        Long factor = units.get(matcher.group(2));
        if (factor == null) {
            throw wrongUnitError(text, matcher.group(2), kind, examples);
        }
        BigDecimal exact = parseNumber(matcher.group(1)).multiply(BigDecimal.valueOf(factor));
        return roundToLong(text, exact.divide(BigDecimal.valueOf(divisor)), kind, "2^63");
    }

    private static Matcher matchQuantity(String text, String kind, String examples) {
        Matcher matcher = QUANTITY.matcher(text.strip());
        if (!matcher.matches()) {
            throw new MalformedTextException(
                    "'" + text + "' is not a valid " + kind, "use a value such as " + examples);
        }
        return matcher;
    }

    private static MalformedTextException wrongUnitError(String text, String unit, String kind, String examples) {
        if (unit.isEmpty()) {
            return new MalformedTextException(
                    "the " + kind + " '" + text + "' has no unit", "use a value such as " + examples);
        }
        Optional<String> intendedUnit = kind.equals("size")
                ? Suggestion.findClosest(unit, List.copyOf(BYTES_BY_UNIT.keySet()))
                : Optional.empty();
        String suggestion =
                intendedUnit.map(word -> "did you mean " + word + "?").orElse("use a value such as " + examples);
        return new MalformedTextException("'" + unit + "' is not a valid unit for a " + kind, suggestion);
    }

    private static BigDecimal parseNumber(String digits) {
        return new BigDecimal(digits.replace("_", ""));
    }

    private static long roundToLong(String text, BigDecimal exact, String kind, String maximum) {
        if (exact.compareTo(LONG_MAX) > 0) {
            throw new MalformedTextException(
                    "the " + kind + " '" + text + "' is too large", "the maximum is " + maximum);
        }
        return exact.setScale(0, RoundingMode.HALF_UP).longValue();
    }

    /** Formats a number of bytes as the shortest text that {@link #size} parses to the same value. */
    public static String formatSize(long bytes) {
        int power = 0;
        long rest = bytes;
        while (rest != 0 && rest % 1024 == 0) { // a long cannot exceed the last prefix
            rest /= 1024;
            power++;
        }
        return rest + (power == 0 ? "B" : SIZE_PREFIXES.charAt(power - 1) + "iB");
    }

    /** Formats bytes per second as text that {@link #rate} parses to the same value. */
    public static String formatRate(long bytesPerSecond) {
        if (bytesPerSecond == 0) {
            return "unlimited";
        }
        if (bytesPerSecond % BYTES_PER_GIGABIT == 0) {
            return bytesPerSecond / BYTES_PER_GIGABIT + "Gbit/s";
        }
        if (bytesPerSecond % BYTES_PER_MEGABIT == 0) {
            return bytesPerSecond / BYTES_PER_MEGABIT + "Mbit/s";
        }
        return formatSize(bytesPerSecond) + "/s";
    }

    /** Formats a duration as text that {@link #time} parses to the same value. */
    public static String formatDuration(Duration time) {
        return DurationText.of(time);
    }

    /** Formats a fraction as text that {@link #fraction} parses to the same value. */
    public static String formatFraction(double fraction) {
        return BigDecimal.valueOf(fraction).stripTrailingZeros().toPlainString();
    }
}
