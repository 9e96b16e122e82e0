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
        var large = duration.toDays() > 0 ? duration.toDays() + "d" : "";
        boolean needsMinutes = nanos > 0 || duration.toMinutesPart() > 0;
        if (duration.toHours() > 0 && (needsMinutes || duration.toHoursPart() > 0)) {
            large += duration.toHoursPart() + "h";
        }
        if (duration.toMinutes() > 0 && needsMinutes) {
            large += duration.toMinutesPart() + "m";
        }
        if (nanos == 0) {
            return large.isEmpty() ? "0s" : large;
        }
        int scale = large.isEmpty() ? scaleOf(nanos) : 9;
        return large
                + BigDecimal.valueOf(nanos, scale).stripTrailingZeros().toPlainString()
                + List.of("ns", "us", "ms", "s").get(scale / 3);
    }

    /** Returns the power of ten of the largest unit, up to seconds, that the nanoseconds fill. */
    private static int scaleOf(long nanos) {
        if (nanos >= 1_000_000_000) {
            return 9;
        }
        if (nanos >= 1_000_000) {
            return 6;
        }
        return nanos >= 1_000 ? 3 : 0;
    }
}
