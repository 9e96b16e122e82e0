package io.ringsim.runtime;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Formats durations for people. The notation is that of scenario files and command options, so every result that is not
 * negative can be used as input.
 */
@API(status = API.Status.INTERNAL)
public final class DurationText {
    /** The units below a minute. Each is a thousand times the previous one. */
    private static final List<String> SMALL_UNITS = List.of("ns", "us", "ms", "s");

    private static final int DIGITS_PER_UNIT = 3;
    private static final int SECONDS_SCALE = 9;

    private DurationText() {}

    /**
     * Returns the exact duration: {@code 300us}, {@code 1.5ms}, {@code 5m}, {@code 15m33.438s} or {@code 2d3h}. No unit
     * between the first and the last is skipped: {@code 11h0m21s}.
     */
    public static String of(Duration duration) {
        if (duration.isNegative()) {
            return "-" + of(duration.negated());
        }
        long nanos = duration.toSecondsPart() * 1_000_000_000L + duration.toNanosPart();
        var largeUnits = duration.toDays() > 0 ? duration.toDays() + "d" : "";
        boolean needsMinutes = nanos > 0 || duration.toMinutesPart() > 0;
        boolean needsHours = needsMinutes || duration.toHoursPart() > 0;
        if (duration.toHours() > 0 && needsHours) {
            largeUnits += duration.toHoursPart() + "h";
        }
        if (duration.toMinutes() > 0 && needsMinutes) {
            largeUnits += duration.toMinutesPart() + "m";
        }
        if (nanos == 0) {
            return largeUnits.isEmpty() ? "0s" : largeUnits;
        }
        int scale = largeUnits.isEmpty() ? scaleOf(nanos) : SECONDS_SCALE;
        return largeUnits
                + BigDecimal.valueOf(nanos, scale).stripTrailingZeros().toPlainString()
                + SMALL_UNITS.get(scale / DIGITS_PER_UNIT);
    }

    /** Returns the power of ten of the largest unit, up to seconds, that the nanoseconds fill. */
    private static int scaleOf(long nanos) {
        if (nanos >= 1_000_000_000) {
            return SECONDS_SCALE;
        }
        if (nanos >= 1_000_000) {
            return 2 * DIGITS_PER_UNIT;
        }
        return nanos >= 1_000 ? DIGITS_PER_UNIT : 0;
    }
}
