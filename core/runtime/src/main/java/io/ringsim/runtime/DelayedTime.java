package io.ringsim.runtime;

/** The total virtual time during which at least one of a set of delays was in effect. Overlaps count once. */
final class DelayedTime {
    private long total;
    private long until;

    /** Returns the delayed time that has elapsed so far, in nanoseconds. */
    long at(long now) {
        return total - Math.max(0, until - now);
    }

    void add(long now, long nanos) {
        long end = Math.max(until, now + nanos);
        total = at(now) + end - now;
        until = end;
    }

    /** Ends the delays in effect no later than the given time, which must not be in the past. */
    void endBy(long time) {
        total = at(time);
        until = Math.min(until, time);
    }
}
