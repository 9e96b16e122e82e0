package io.ringsim.scenario;

import java.time.Duration;

/**
 * The limits of a run.
 *
 * @param virtual the virtual time at which the run ends without a verdict
 * @param events the number of events after which the run ends without a verdict
 * @param after the most time that is added after the timeline to measure declared traffic and latencies; it does not count against {@code virtual}
 */
public record Limits(Duration virtual, long events, Duration after) {
    public static final Limits DEFAULTS = new Limits(Duration.ofDays(30), 500_000_000, Duration.ofHours(1));

    /** Returns a copy with other limits of time and events. */
    public Limits withTimeAndEvents(Duration otherVirtual, long otherEvents) {
        return new Limits(otherVirtual, otherEvents, after);
    }
}
