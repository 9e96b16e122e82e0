package io.ringsim.metric;

import java.time.Duration;
import java.util.Optional;

/**
 * The value of a metric, or the reason why it has none.
 *
 * @param value the value in the metric's unit; NaN if there is none
 * @param detail the origin of the value, such as {@code on n4 at 3m}, which may be empty; or why there is no value
 * @param at the time at which the value was reached, if one instant has it
 */
public record Reading(double value, String detail, Optional<Duration> at) {
    static Reading of(double value) {
        return of(value, "");
    }

    static Reading of(double value, String detail) {
        return new Reading(value, detail, Optional.empty());
    }

    public static Reading none(String reason) {
        return of(Double.NaN, reason);
    }

    public boolean hasValue() {
        return !Double.isNaN(value);
    }
}
