package io.ringsim.metric;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A part of a run, relative to its change: all steps but waits, and all operations. */
public enum Phase {
    BEFORE,
    DURING,
    AFTER,
    /** The only phase of a run without a change. */
    THROUGHOUT;

    /** Returns the periods of the phases, in time order. Some may take no time. */
    public static Map<Phase, Period> periods(Optional<Period> change, Duration end) {
        var periods = new EnumMap<Phase, Period>(Phase.class);
        if (change.isPresent()) {
            periods.put(BEFORE, new Period(Duration.ZERO, change.get().from()));
            periods.put(DURING, change.get());
            periods.put(AFTER, new Period(change.get().until(), end));
        } else {
            periods.put(THROUGHOUT, new Period(Duration.ZERO, end));
        }
        return periods;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns a text such as {@code after the change}. */
    public String describe() {
        return word() + " the change";
    }
}
