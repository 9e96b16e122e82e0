package io.ringsim.metric;

import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A part of a run, relative to the run's change. The change is the time from the first to the last operation or step
 * that is not a wait.
 */
public enum Phase {
    BEFORE,
    DURING,
    AFTER,
    /** The only phase of a run without a change. */
    THROUGHOUT;

    /** The time after a change in which its effects on clients are always measured. */
    public static final Duration RECOVERY_TIME = Duration.ofMinutes(2);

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

    /**
     * Returns shorter periods in which to check a bound as well, because a long phase could average out a violation.
     * They are each change, the recovery time after it, each quiet time between changes, and the time from the first
     * change until each such quiet time.
     */
    static Set<Period> parts(List<Period> changes, Duration end) {
        var parts = new LinkedHashSet<>(changes);
        for (var change : changes) {
            var recovery = new Period(change.until(), change.until().plus(RECOVERY_TIME));
            parts.add(recovery.intersect(new Period(Duration.ZERO, end)));
        }
        var changePeriods = Period.union(changes);
        for (int i = 1; i < changePeriods.size(); i++) {
            var quietFrom = changePeriods.get(i - 1).until();
            parts.add(new Period(quietFrom, changePeriods.get(i).from()));
            parts.add(new Period(changePeriods.get(0).from(), quietFrom));
        }
        parts.removeIf(part -> part.seconds() <= 0);
        return parts;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns a text such as {@code after the change}. */
    public String describe() {
        return word() + " the change";
    }
}
